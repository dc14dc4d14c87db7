/** Resolves the options that define or select a target: --helm, --kustomize, --context and --target. */

import { dirname, relative, resolve } from 'node:path'
import { findTargetsByShortName } from '../../api/target-names.ts'
import { runSync } from '../../base/task.ts'
import { ITEMS_LIMIT, listOr, shortenList } from '../../base/wording.ts'
import { CONFIG_FILE } from '../../config/config.ts'
import type { Target } from '../../config/targets.ts'
import { findNearestWord } from '../../kubernetes/nearest.ts'
import { createPathCheck, type OutsideError } from '../../node/files/boundary.ts'
import { type ConfigFile, createConfigFinder, withForwardSlashes } from '../../node/files/configuration.ts'
import { folderPath } from '../../workspace/files/paths.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { pathsOfTarget } from '../../workspace/targets/target.ts'
import { CommandError } from '../arguments/command.ts'
import type { Terminal } from '../terminal/terminal.ts'

export interface NamedTarget extends Target {
  /** For a configured target, the paths that point outside of its repository. */
  outside?: ReadonlyMap<string, OutsideError> | undefined
}

/** The values of these options, and of --namespace. */
export interface TargetValues extends Omit<NamedTarget, 'name' | 'kustomize'> {
  kustomize?: readonly string[]
  target?: string | undefined
  external?: boolean
}

export const definesTarget = ({ kustomize, helm, context }: TargetValues): boolean =>
  (kustomize ?? helm ?? context) !== undefined

/** Checks whether the objects come from kubectl or Helm. */
export const isExternalTarget = ({ external, context }: TargetValues): boolean => !!external || context !== undefined

/** Without a PATH, a command reads the current folder, unless an option names its input. */
export const pathsOrDefault = (paths: readonly string[], values: TargetValues = {}): readonly string[] =>
  paths.length === 0 && !definesTarget(values) ? ['.'] : paths

/** The option that defines a target, for messages. */
export const formatTargetOption = (target: Target): string => `--${formatTargetSource(target)}`

/** "helm charts/shop" */
export function formatTargetSource({ kustomize, helm, context }: Target): string {
  if (context !== undefined) return `context ${context}`
  return `${helm === undefined ? 'kustomize' : 'helm'} ${(helm ?? kustomize) || '.'}`
}

/** Rebases a target's paths from `folder` to the current folder, which file URIs are relative to. */
function rebaseTargetPaths(folder: string, target: NamedTarget, cwd: string): NamedTarget {
  const { kustomize, helm, values } = target
  const place = (path: string) => withForwardSlashes(relative(cwd, resolve(cwd, folder, path)))
  return {
    ...target,
    ...(kustomize !== undefined && { kustomize: place(kustomize) }),
    ...(helm !== undefined && { helm: place(helm) }),
    ...(values && { values: values.map(place) }),
  }
}

export function listConfiguredTargets(file: ConfigFile | undefined, cwd: string): NamedTarget[] {
  return Object.entries(file?.config.targets ?? {}).map(([name, written]) => {
    const target = rebaseTargetPaths(dirname(file?.uri ?? ''), { ...written, name }, cwd)
    const outside = pathsOfTarget(target).flatMap(path => {
      const problem = file?.checkPath(resolve(cwd, path))
      return problem ? [[path, problem] as const] : []
    })
    return { ...target, outside: new Map(outside) }
  })
}

/** Returns a function that finds the configuration of a file. `named` are the absolute paths on the command line. */
export const createCliConfigFinder = (
  { cwd, fail, tree, configTree = tree }: Terminal,
  named: readonly string[] = [],
) => createConfigFinder(cwd, fail, createPathCheck(configTree, { cwd, named }), configTree)

/**
 * Expands --target NAME to the options of that target in .whichrule.yaml, if it is defined there. Explicit options take
 * precedence.
 */
export function expandTargetOption<V extends TargetValues>(values: V, terminal: Terminal): V {
  if (values.target === undefined) return values
  if (definesTarget(values)) throw new CommandError('--target cannot be used with --kustomize, --helm or --context.')
  const targets = listConfiguredTargets(createCliConfigFinder(terminal)({ path: undefined }), terminal.cwd)
  const { kustomize, name, ...defined } = targets.find(({ name }) => name === values.target) ?? {}
  return { ...defined, ...(kustomize !== undefined && { kustomize: [kustomize] }), ...values }
}

/**
 * Converts --kustomize, --helm and --context to target definitions. Throws if an option lacks the option that it
 * depends on.
 */
export function targetsFromOptions(optionValues: TargetValues, cwd: string): NamedTarget[] {
  const {
    kustomize = [],
    helm,
    values,
    set,
    apiVersions,
    release,
    context,
    namespace,
    target: name,
    external,
    outside,
  } = optionValues
  const helmOnlyOption = (['values', 'set', 'release'] as const).find(key => optionValues[key] !== undefined)
  if (helm === undefined && helmOnlyOption) throw new CommandError(`--${helmOnlyOption} needs --helm CHART.`)
  if (external && helm === undefined && kustomize.length === 0)
    throw new CommandError('--external needs --kustomize DIR or --helm CHART.')
  return [
    ...kustomize.map(kustomize => ({ name, kustomize })),
    ...(helm === undefined ? [] : [{ name, helm, values, set, apiVersions, release, namespace }]),
    ...(context === undefined ? [] : [{ name, context }]),
  ].map(definition => rebaseTargetPaths('.', { ...definition, outside }, cwd))
}

/** The name of each target, by its path. No chart is rendered for this. */
function namesIn(snapshot: Snapshot): Map<string, string> {
  const { built, charts } = runSync(snapshot.targets())
  return new Map([...built, ...charts].map(({ path }) => [path, snapshot.nameOf(path)]))
}

/**
 * Keeps the file groups that contain the chart or overlay that --target names, by name, short name or path, and adds its name.
 * A kustomization that is only part of other targets becomes the group's one target. Throws if no group has the name.
 * Without --target, keeps all groups.
 */
export function filterGroupsByTarget<T extends { snapshot: Snapshot }>(
  groups: readonly T[],
  targetOption: string | undefined,
): (T & { target?: string })[] {
  if (targetOption === undefined) return [...groups]
  const matchingGroups = groups.flatMap(group => {
    const names = namesIn(group.snapshot)
    const target = [...names.values()].includes(targetOption) ? targetOption : names.get(folderPath(targetOption))
    return target === undefined ? withKustomizationAsTarget(group, folderPath(targetOption)) : { ...group, target }
  })
  if (matchingGroups.length > 0) return matchingGroups
  const names = groups.flatMap(({ snapshot }) => [...namesIn(snapshot).values()])
  const [match, ...otherMatches] = new Set(findTargetsByShortName(targetOption, names))
  if (match !== undefined && otherMatches.length === 0) return filterGroupsByTarget(groups, match)
  if (match !== undefined)
    throw new CommandError(
      `--target ${targetOption} can mean ${listOr(shortenList([match, ...otherMatches], ITEMS_LIMIT))}. Pass one of these names.`,
    )
  const guess = findNearestWord(targetOption, names)
  const hint = guess === undefined ? '"whichrule targets" lists them.' : `Did you mean ${guess}?`
  throw new CommandError(`no target ${targetOption} in these files or in ${CONFIG_FILE}. ${hint}`)
}

function withKustomizationAsTarget<T extends { snapshot: Snapshot }>(group: T, folder: string) {
  const { snapshot } = group
  if (!snapshot.project().kustomizationAt(folder)) return []
  return [
    {
      ...group,
      snapshot: snapshot.withDefinitions([{ kustomize: folder }], 'selected'),
      target: snapshot.nameOf(folder),
    },
  ]
}
