/** The names of targets in text. JSON, the configuration and `--target` also have the full names. */

import { listFirstTexts } from '../base/wording.ts'

/** A Terraform installation is named after one of its files, which has no more to do with it than the others. */
const TERRAFORM_FILE = /\/[^/@:]+\.(?:tf|tofu)(?:\.json)?(?=$|[@:])/

/** "infra@prod" for "infra/main.tf@prod". */
export const titleOfTarget = (name: string): string =>
  name === '.' ? 'the current folder' : name.replace(TERRAFORM_FILE, '')

/** The targets or installations in one line of an answer. */
export const TARGETS_IN_LINE = 3

/** A list of at most this length is read at a glance, and keeps its folders. */
const SHORT_LIST = 48

/** Lists at most three targets or installations: "overlays/dev, overlays/prod and 5 more". */
export function formatTargetNames(names: readonly string[]): string {
  const titles = names.map(titleOfTarget)
  const isShort = titles.slice(0, TARGETS_IN_LINE).join(', ').length <= SHORT_LIST
  return listFirstTexts(isShort ? titles : distinguishTargets(names), {
    most: TARGETS_IN_LINE,
    kept: TARGETS_IN_LINE - 1,
  })
}

/** Each step keeps the mark before it. */
const splitSteps = (name: string): string[] => name.split(/(?=[/@:])/)

/** Leaves out the steps that all names start or end with: "dev" and "prod" for envs/dev/addons and envs/prod/addons. */
export function distinguishTargets(names: readonly string[]): string[] {
  const titles = [...new Set(names)].map(titleOfTarget)
  // The name of a row can be a phrase: "web with values-prod.yaml".
  if (titles.length < 2 || titles.some(name => name.includes(' '))) return titles
  let lists = titles.map(splitSteps)
  const isShared = (index: number) => lists.every(steps => steps.length > 1 && steps.at(index) === lists[0]?.at(index))
  while (isShared(0)) lists = lists.map(steps => steps.slice(1))
  while (isShared(-1)) lists = lists.map(steps => steps.slice(0, -1))
  return lists.map(steps => steps.join('').replace(/^[/@:]/, ''))
}

/** Finds the targets that a short name can mean: by their title, or else by some whole steps of it. */
export function findTargetsByShortName(shortName: string, names: readonly string[]): string[] {
  const exact = names.filter(name => titleOfTarget(name) === shortName)
  const toPath = (name: string) => `/${name.replace(/[@:]/g, '/')}/`
  return exact.length > 0 ? exact : names.filter(name => toPath(titleOfTarget(name)).includes(toPath(shortName)))
}

/**
 * Whether a diff needs no name for the targets of a change, because the changed file's path already shows the only one.
 * For example, charts/shop/templates/role.yaml shows charts/shop, but not which of its values files has the change.
 */
export const isTargetEvident = (targets: readonly string[], path: string | undefined): boolean =>
  targets.length === 1 &&
  targets.every(
    target => ['', '.'].includes(target) || `${path}/`.startsWith(`${titleOfTarget(target).replace(/:[^/]*$/, '')}/`),
  )
