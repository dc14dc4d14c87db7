/** Reads helmfiles: one plan for each environment. Nothing is executed, and no environment variable is read. */

import { formatCount } from '../../base/wording.ts'
import { attemptWithBudget, createRenderBudget, RenderError, spendSteps } from '../../helm/model/failure.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import { canBecomeText, PLACEHOLDER } from '../../yaml/placeholder.ts'
import { splitByContext } from '../contexts.ts'
import { type Answers, areAnswersCurrent, folderOf, Lookup, nameOf } from '../lookup.ts'
import { exploreOutcomes } from '../outcomes.ts'
import type { InstalledRelease, InstallerFiles, InstallerReader, InstallPlan, Unknown } from '../plan.ts'
import { locateText } from '../unevaluated-text.ts'
import { distinctUnknowns } from '../unknowns.ts'
import { listHelmfileCalls } from './command-lines.ts'
import {
  DEFAULT_ENVIRONMENT,
  type Evaluation,
  evaluateHelmfiles,
  listEnvironments,
  toLimitFailure,
} from './environment.ts'
import { mergeGuesses, mergeOutcomes } from './merge-outcomes.ts'
import { listFlagValues, type PassedFlags } from './passed-flags.ts'
import { listPassedValues } from './passed-values.ts'
import type { EvaluatedRelease } from './releases.ts'
import { addInput } from './render.ts'
import { type Loader, NO_VALUES } from './state.ts'
import { toPlaceholderValues } from './unknown-values.ts'

const HELMFILE = /(?:^|\/)helmfile(?:\.d\/[^/]+)?\.ya?ml(?:\.gotmpl)?$/

/** A helmfile, or the files of a folder helmfile.d. */
type Root = readonly [ChartFile, ...ChartFile[]]

/** Whether a command's -f can mean the file, or its folder. The folder in which the command runs is unknown. */
function namesFile(call: PassedFlags, { path }: ChartFile): boolean {
  const tails = listFlagValues(call, 'file').map(value => value.replace(/^(?:[.\ue000]*\/)+|\/$/g, ''))
  const fits = (tail: string) =>
    [path, folderOf(path)].some(each => canBecomeText(`${PLACEHOLDER}/${tail}`, `/${each}`))
  return tails.some(tail => /\w/.test(tail.replace(/\.ya?ml.*/, '')) && fits(tail))
}

function findRoots(files: readonly ChartFile[], calls: readonly PassedFlags[]): Root[] {
  const isNamed = (file: ChartFile) =>
    /\.(?:ya?ml|gotmpl)$/.test(file.path) &&
    /^(?:releases|helmfiles|bases):/m.test(file.text()) &&
    !/^(?:resources|kind):/m.test(file.text()) &&
    calls.some(call => namesFile(call, file))
  const helmfiles = files.filter(file => HELMFILE.test(file.path) || (calls.length > 0 && isNamed(file)))
  const depthOf = ({ path }: ChartFile) => path.split('/').length
  helmfiles.sort((a, b) => depthOf(a) - depthOf(b) || (a.path < b.path ? -1 : 1))
  const groups = Map.groupBy(helmfiles, ({ path }) =>
    /(?:^|\/)helmfile\.d$/.test(folderOf(path)) ? folderOf(path) : path,
  )
  return [...groups.values()].flatMap(([first, ...rest]): Root[] => (first ? [[first, ...rest]] : []))
}

const createLoader = (lookup: Lookup, environment: string, commands: readonly PassedFlags[] = []): Loader => ({
  lookup,
  environment,
  commands,
  inputs: new Set(),
  decidingInputs: new Set(),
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
  sharedInputs: ReadonlySet<ChartFile>,
): InstalledRelease {
  const files = listEditableFiles(evaluated)
  const editable = files.findLast(({ key }) => usesByKey.get(key)?.length === 1) ?? files.at(-1)
  const { unknown, decidingInputs } = evaluated.release
  return {
    ...evaluated.release,
    decidingInputs: decidingInputs && [...sharedInputs, ...decidingInputs],
    unknown: distinctUnknowns(unknown),
    editableFile: editable?.path,
  }
}

/** A command is for each environment, unless it names one. */
const isForEnvironment = (call: PassedFlags, name: string): boolean =>
  name === PLACEHOLDER || canBecomeText(listFlagValues(call, 'environment').at(-1) ?? PLACEHOLDER, name)

function evaluateWithCalls(root: Root, loader: Loader, calls: readonly PassedFlags[]): Evaluation {
  const scope = { ...loader, folder: folderOf(root[0].path) }
  const ofState = calls.flatMap(call => listPassedValues(scope, call, true))
  const overrides = toPlaceholderValues(ofState.flatMap(({ keys }) => keys ?? []))
  const passed = { ...NO_VALUES, overrides, unknown: ofState.filter(({ keys }) => !keys) }
  const explored = exploreOutcomes(decide => evaluateHelmfiles({ ...loader, decide }, root, passed))
  // The result only has the layers of the first outcome.
  for (const { release } of explored.outcomes.slice(1).flatMap(({ releases }) => releases))
    for (const layer of release.values) if ('file' in layer) addInput(loader, layer.file)
  const result = mergeOutcomes(explored)
  const unknown = [
    // The placeholders say what these can change. A diff needs their text.
    ...ofState.flatMap(source => (source.keys ? { ...source, keys: [] } : [])),
    ...calls.flatMap(call => listPassedValues(scope, call, false)),
  ]
  spendSteps(result.releases.length * unknown.length)
  for (const { release } of result.releases) release.unknown = [...release.unknown, ...unknown]
  return result
}

/** The commands in `possible` can be for the helmfile, and those in `intended` most likely are. */
type Calls = Record<'possible' | 'intended', readonly PassedFlags[]>

function readRoot(root: Root, lookup: Lookup, { possible, intended }: Calls): InstallPlan[] {
  const [file] = root
  const [budget, reserve] = [createRenderBudget(), createRenderBudget()]
  budget.message = `the helmfile takes more than ${formatCount(budget.steps)} steps to evaluate`
  const evaluations = listEnvironments(createLoader(lookup, DEFAULT_ENVIRONMENT), root).map(name => {
    const loader = createLoader(
      lookup,
      name,
      intended.filter(call => isForEnvironment(call, name)),
    )
    const calls = possible.filter(call => call.flags.length > 0 && isForEnvironment(call, name))
    for (const input of [...root, ...calls.map(call => call.file)]) addInput(loader, input)
    const result = attemptWithBudget(budget, () => evaluateWithCalls(root, loader, calls))
    const evaluation = result instanceof RenderError ? toLimitFailure(loader, file, result, reserve) : result
    return { ...evaluation, releases: mergeGuesses(evaluation.releases), loader, calls }
  })
  // Its conditions can need an environment or a value that was not found.
  const mayHaveReleases = file.text().includes('{{') && file.text().includes('chart:')
  const isEmpty = mayHaveReleases && evaluations.every(({ releases }) => releases.length === 0)
  const ofEmpty: Unknown[] = isEmpty
    ? [{ title: file.path, why: 'not-evaluated', message: 'its templates give no release', text: file.text() }]
    : []
  const uses = evaluations.flatMap(({ releases }) => [
    ...new Set(releases.flatMap(listEditableFiles).map(({ key }) => key)),
  ])
  const usesByKey = Map.groupBy(uses, key => key)
  return evaluations.map(({ loader: { environment, inputs, decidingInputs }, releases, unread, calls }) => ({
    name: environment === DEFAULT_ENVIRONMENT ? file.path : `${file.path}@${environment.replace(PLACEHOLDER, 'other')}`,
    alternatives: file.path,
    tool: 'helmfile',
    replacesDefaults: true,
    file,
    inputs: [...inputs].flatMap(input => (input === file ? [] : input.path)),
    releases: releases.map(release => finishRelease(release, usesByKey, decidingInputs)),
    unread: unread.length > 0 ? distinctUnknowns(unread) : ofEmpty,
    calls: calls.map(call => ({
      title: 'a helmfile command',
      origin: locateText(call.file, 'helmfile '),
      text: listFlagValues(call, 'environment').join(),
    })),
  }))
}

const cache = new WeakMap<ChartFile, { keys: readonly object[]; answers: Answers; plans: InstallPlan[] }>()

/** The reader runs after each keystroke. It returns the same objects until a file that it looked for changes. */
function readRootOnce(root: Root, files: InstallerFiles, calls: Calls): InstallPlan[] {
  const known = cache.get(root[0])
  const keys = [...root, ...calls.possible, ...calls.intended]
  const isSame = known?.keys.length === keys.length && known.keys.every((key, i) => key === keys[i])
  if (isSame && areAnswersCurrent(known.answers, files)) return known.plans
  const lookup = new Lookup(files)
  const plans = readRoot(root, lookup, calls).flatMap(splitByContext)
  cache.set(root[0], { keys, answers: lookup.answers, plans })
  return plans
}

/** Whether a command without -f is next to a helmfile, or its file names the helmfile's folder. */
function isNear({ file }: PassedFlags, [{ path }]: Root): boolean {
  const folder = folderOf(path).replace(/\/?helmfile\.d$/, '')
  return folderOf(file.path) === folder || (folder !== '' && file.text().includes(nameOf(folder)))
}

export const readHelmfiles: InstallerReader = files => {
  const included = new Set<string>()
  const calls = listHelmfileCalls(files)
  const roots = findRoots(files.files, calls)
  // A command that names none of them can be for each.
  const placed = new Set(calls.filter(call => roots.some(([file]) => namesFile(call, file))))
  const results = roots.flatMap(root => {
    if (root.some(({ path }) => included.has(path))) return []
    const possible = calls.filter(call => !placed.has(call) || namesFile(call, root[0]))
    const isIntended = (call: PassedFlags) =>
      placed.has(call) || isNear(call, root) || (root === roots[0] && !roots.some(each => isNear(call, each)))
    const plans = readRootOnce(root, files, {
      possible,
      intended: possible.filter(call => call.variables && isIntended(call)),
    })
    for (const { inputs } of plans) for (const path of inputs) included.add(path)
    return plans
  })
  // A helmfile can also be included by one that comes later.
  return results.filter(({ file }) => !included.has(file.path))
}
