/** Reads helmfiles: one plan for each environment. Nothing is executed, and no environment variable is read. */

import { groupBy } from '../../base/group-by.ts'
import { attemptWithBudget, type Budget, createRenderBudget, RenderError } from '../../helm/model/failure.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import { splitByContext } from '../contexts.ts'
import { type Answers, areAnswersCurrent, folderOf, Lookup } from '../lookup.ts'
import { distinctUnknowns, exploreOutcomes } from '../outcomes.ts'
import type { InstalledRelease, InstallerFiles, InstallerReader, InstallPlan } from '../plan.ts'
import { DEFAULT_ENVIRONMENT, evaluateHelmfiles, listEnvironments, toLimitFailure } from './environment.ts'
import { mergeOutcomes } from './merge-outcomes.ts'
import type { EvaluatedRelease } from './releases.ts'
import type { Loader } from './state.ts'

const HELMFILE = /(?:^|\/)helmfile(?:\.d\/[^/]+)?\.ya?ml(?:\.gotmpl)?$/

/** A helmfile, or the files of a folder helmfile.d. */
type Root = readonly [ChartFile, ...ChartFile[]]

function findRoots(files: readonly ChartFile[]): Root[] {
  const helmfiles = files.filter(({ path }) => HELMFILE.test(path))
  const depthOf = ({ path }: ChartFile) => path.split('/').length
  helmfiles.sort((a, b) => depthOf(a) - depthOf(b) || (a.path < b.path ? -1 : 1))
  const groups = groupBy(helmfiles, ({ path }) => (/(?:^|\/)helmfile\.d$/.test(folderOf(path)) ? folderOf(path) : path))
  return [...groups.values()].flatMap(([first, ...rest]): Root[] => (first ? [[first, ...rest]] : []))
}

const createLoader = (lookup: Lookup, environment: string): Loader => ({
  lookup,
  environment,
  inputs: new Set(),
  decide: () => true,
  folder: '',
  hasUnknownValues: false,
  parents: [],
})

const listEditableFiles = ({ release, sources }: EvaluatedRelease) =>
  sources.flatMap(({ editableFile: path }) => (path ? { path, key: `${release.name} ${path}` } : []))

/** Prefers the last values file that no other environment uses for the release. */
function finishRelease(
  evaluated: EvaluatedRelease,
  usesByKey: ReadonlyMap<string, readonly string[]>,
): InstalledRelease {
  const files = listEditableFiles(evaluated)
  const editable = files.findLast(({ key }) => usesByKey.get(key)?.length === 1) ?? files.at(-1)
  return { ...evaluated.release, unknown: distinctUnknowns(evaluated.release.unknown), editableFile: editable?.path }
}

function evaluateEnvironment(root: Root, loader: Loader, budget: Budget, reserve: Budget) {
  const result = attemptWithBudget(budget, () =>
    mergeOutcomes(exploreOutcomes(decide => evaluateHelmfiles({ ...loader, decide }, root))),
  )
  if (!(result instanceof RenderError)) return { ...result, loader }
  for (const file of root) loader.inputs.add(file)
  return { ...toLimitFailure(loader, root[0], result, reserve), loader }
}

function readRoot(root: Root, lookup: Lookup): InstallPlan[] {
  const [file] = root
  const [budget, reserve] = [createRenderBudget(), createRenderBudget()]
  const evaluations = listEnvironments(createLoader(lookup, DEFAULT_ENVIRONMENT), root, budget).map(name =>
    evaluateEnvironment(root, createLoader(lookup, name), budget, reserve),
  )
  const uses = evaluations.flatMap(({ releases }) => [
    ...new Set(releases.flatMap(listEditableFiles).map(({ key }) => key)),
  ])
  const usesByKey = groupBy(uses, key => key)
  return evaluations.map(({ loader: { environment, inputs }, releases, unread }) => ({
    name: environment === DEFAULT_ENVIRONMENT ? file.path : `${file.path}@${environment}`,
    alternatives: file.path,
    tool: 'helmfile',
    replacesDefaults: true,
    file,
    inputs: [...inputs].flatMap(input => (input === file ? [] : input.path)),
    releases: releases.map(release => finishRelease(release, usesByKey)),
    unread: distinctUnknowns(unread),
  }))
}

const cache = new WeakMap<ChartFile, { root: Root; answers: Answers; plans: InstallPlan[] }>()

/** The reader runs after each keystroke. It returns the same objects until a file that it looked for changes. */
function readRootOnce(root: Root, files: InstallerFiles): InstallPlan[] {
  const known = cache.get(root[0])
  const isSameRoot = known?.root.length === root.length && known.root.every((file, i) => file === root[i])
  if (isSameRoot && areAnswersCurrent(known.answers, files)) return known.plans
  const lookup = new Lookup(files)
  const plans = readRoot(root, lookup).flatMap(splitByContext)
  cache.set(root[0], { root, answers: lookup.answers, plans })
  return plans
}

export const readHelmfiles: InstallerReader = files => {
  const included = new Set<string>()
  const results = findRoots(files.files).flatMap(root => {
    if (root.some(({ path }) => included.has(path))) return []
    const plans = readRootOnce(root, files)
    for (const { inputs } of plans) for (const path of inputs) included.add(path)
    return plans
  })
  // A helmfile can also be included by one that comes later.
  return results.filter(({ file }) => !included.has(file.path))
}
