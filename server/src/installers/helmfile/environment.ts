/** Evaluates a helmfile and its child helmfiles for one environment. */

import { attemptWithBudget, type Budget, createRenderBudget, RenderError } from '../../helm/model/failure.ts'
import { toJson } from '../../helm/model/format.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import { createDict, type Item, isDict } from '../../helm/model/value.ts'
import { hasPlaceholder, PLACEHOLDER } from '../../yaml/placeholder.ts'
import { attempt } from '../attempt.ts'
import { folderOf } from '../lookup.ts'
import { type Decide, exploreOutcomes } from '../outcomes.ts'
import type { Unknown } from '../plan.ts'
import { describeBrokenFile } from '../unknowns.ts'
import { toUnreadRelease } from '../unread-releases.ts'
import { findNamedCharts } from './charts.ts'
import { isAbort } from './functions.ts'
import { type EvaluatedRelease, readReleases } from './releases.ts'
import {
  type Loader,
  loadState,
  NO_VALUES,
  readStateValues,
  type State,
  type StateValues,
  skipsMissingFiles,
  toCycleError,
} from './state.ts'
import { findValuesFiles } from './values-files.ts'
import { dictAt, itemsAt, locateItem, textOf } from './yaml-values.ts'

export const DEFAULT_ENVIRONMENT = 'default'

export interface Evaluation {
  releases: EvaluatedRelease[]
  unread: Unknown[]
  /** A template stopped with `fail` or `required`. */
  isAborted?: boolean
}

const join = (evaluations: readonly Evaluation[]): Evaluation => ({
  releases: evaluations.flatMap(({ releases }) => releases),
  unread: evaluations.flatMap(({ unread }) => unread),
  isAborted: evaluations.some(({ isAborted }) => isAborted),
})

/** Each chart that the texts name gets a release with unknown values, so that its defaults are not taken as the truth. */
function toUnread(loader: Loader, file: ChartFile, unread: Unknown[]): Evaluation {
  const texts = unread.flatMap(({ text, otherFiles = [] }) => [text, ...otherFiles.map(input => input.text())])
  const folders = new Set(texts.flatMap(text => findNamedCharts(loader, text)))
  const releases = [...folders].map(folder => ({
    release: toUnreadRelease(folder, file, unread),
    sources: [],
    isGuess: true,
  }))
  return { releases, unread }
}

function toFailure(loader: Loader, file: ChartFile, error: RenderError, inputs: Iterable<ChartFile>): Evaluation {
  const broken = error.origin?.file ?? file
  const otherFiles = [...new Set([file, ...inputs])].filter(input => input !== broken)
  const unread = [{ ...describeBrokenFile(broken, error), otherFiles }]
  return { ...toUnread({ ...loader, folder: folderOf(file.path) }, file, unread), isAborted: isAbort(error) }
}

/** These fields of a child decide which of its releases are installed, or what they inherit. */
const UNREAD_CHILD_FIELDS = ['selectors', 'inherits']

function evaluateChild(loader: Loader, parent: ChartFile, { spec, values }: State, item: Item): Evaluation {
  const child = isDict(item.value) ? item.value : createDict({ path: item.value })
  const path = child.get('path') ?? { value: '' }
  const files = findValuesFiles(loader, path, skipsMissingFiles(spec) || textOf(path).includes('*'))
  if (!Array.isArray(files))
    return toUnread(loader, parent, [{ ...files, origin: locateItem(item), text: toJson(item.value) }])
  if (files.some(file => file !== parent && loader.parents.includes(file))) throw toCycleError(item)
  const given = readStateValues(loader, itemsAt(child, 'values'), values, skipsMissingFiles(spec))
  const ofFields = UNREAD_CHILD_FIELDS.filter(key => itemsAt(child, key).length > 0).map(
    (key): Unknown => ({
      title: `the field ${key} of a child helmfile`,
      origin: locateItem(child.get(key)),
      why: 'not-evaluated',
      text: key === 'inherits' ? parent.text() : toJson(child),
      affectsAllObjects: true,
    }),
  )
  const unknown = [...values.unknown, ...given.unknown, ...ofFields]
  const inherited = { ...NO_VALUES, overrides: given.values, unknown }
  return join(files.map(file => (file === parent ? join([]) : evaluateHelmfile(loader, file, inherited))))
}

/** helmfile skips a file that does not declare the environment, unless it declares none and its parent passes values. */
function isSkipped({ spec, values }: State, environment: string): boolean {
  const declared = dictAt(spec, 'environments')
  if (environment === DEFAULT_ENVIRONMENT || declared.has(environment)) return false
  return declared.size > 0 || (values.overrides.size === 0 && values.unknown.length === 0)
}

function evaluateHelmfile(parent: Loader, file: ChartFile, inherited: StateValues): Evaluation {
  const loader = { ...parent, folder: folderOf(file.path), inputs: new Set<ChartFile>() }
  try {
    const evaluation = attempt(() => {
      const state = loadState(loader, file, inherited)
      if (isSkipped(state, loader.environment)) return join([])
      const forChildren = { ...loader, parents: [...loader.parents, file] }
      const children = itemsAt(state.spec, 'helmfiles').map(item => evaluateChild(forChildren, file, state, item))
      return join([...children, { releases: readReleases(loader, file, state), unread: [] }])
    })
    return evaluation instanceof RenderError ? toFailure(loader, file, evaluation, loader.inputs) : evaluation
  } finally {
    for (const input of loader.inputs) parent.inputs.add(input)
  }
}

export const evaluateHelmfiles = (loader: Loader, files: readonly ChartFile[], passed: StateValues): Evaluation =>
  join(files.map(file => evaluateHelmfile(loader, file, passed)))

/** The result for an environment that exceeds a limit. `budget` only pays for finding the charts that its files name. */
export function toLimitFailure(loader: Loader, file: ChartFile, error: RenderError, budget: Budget): Evaluation {
  const failure = attemptWithBudget(budget, () => toFailure(loader, file, error, loader.inputs))
  if (!(failure instanceof RenderError)) return failure
  return { releases: [], unread: [describeBrokenFile(file, error)] }
}

/**
 * The declared environments. "default" always exists, but is rarely used if there are others. A condition on the name can
 * declare one, so the files are also read with an unknown name. If they declare that name, the result has a placeholder.
 */
export function listEnvironments(loader: Loader, files: readonly ChartFile[]): string[] {
  const budget = createRenderBudget()
  const names = files.flatMap(file => {
    const list = (environment: string, decide: Decide) => {
      const lenient = { ...loader, environment, decide, folder: folderOf(file.path), isLenient: true }
      const state = attemptWithBudget(budget, () => loadState({ ...lenient, hasUnknownValues: true }, file, NO_VALUES))
      return state instanceof RenderError ? [] : [...dictAt(state.spec, 'environments').keys()]
    }
    return [list(DEFAULT_ENVIRONMENT, () => false), ...exploreOutcomes(decide => list(PLACEHOLDER, decide)).outcomes]
  })
  const distinct = new Set(names.flat().map(name => (hasPlaceholder(name) ? PLACEHOLDER : name)))
  return distinct.size > 0 ? [...distinct] : [DEFAULT_ENVIRONMENT]
}
