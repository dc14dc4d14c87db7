/** Evaluates the parts, bases and state values of one helmfile for one environment (pkg/app/desired_state_file_loader.go). */

import { failAsUnsupported, RenderError, spendSteps } from '../../helm/model/failure.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import { createStruct, type Dict, type Item, isDict, isList, type Value } from '../../helm/model/value.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { SOPS_FIELD } from '../../yaml/sops.ts'
import { attempt } from '../attempt.ts'
import type { Unknown } from '../plan.ts'
import { describeBrokenFile } from '../unknowns.ts'
import { mergeWithinBudget } from '../values-sources.ts'
import { type Part, splitParts } from './parts.ts'
import { addInput, readInput, renderFile, renderTemplate, type Scope } from './render.ts'
import { findValuesFiles, isTemplateFile } from './values-files.ts'
import { dictAt, itemsAt, locateItem, readMap, readStateValuesFile, textAt, textOf } from './yaml-values.ts'

/** In ascending precedence. */
export interface StateValues {
  /** From the top-level "values". */
  defaults: Dict
  ofEnvironment: Dict
  /** From the command line, or from the item of "helmfiles" that includes this file. */
  overrides: Dict
  /** The sources that could not be read. */
  unknown: readonly Unknown[]
}

export const NO_VALUES: StateValues = {
  defaults: new Map(),
  ofEnvironment: new Map(),
  overrides: new Map(),
  unknown: [],
}

export interface State {
  /** The merged parts and bases. */
  spec: Dict
  values: StateValues
}

export interface Loader extends Scope {
  /** The helmfiles and bases that include the current one. */
  parents: readonly ChartFile[]
  /** Set while only the environments and state values are needed. A part that fails is then skipped. */
  isLenient?: boolean
}

/** The dot of a template. */
export function createData({ environment }: Scope, { defaults, ofEnvironment, overrides }: StateValues): Dict {
  const environmentValues = merge(ofEnvironment, overrides)
  const Values = merge(defaults, environmentValues)
  const Environment = createStruct('Environment', { Name: environment, KubeContext: '', Values: environmentValues })
  return createStruct('Data', { Environment, Values, StateValues: Values, Namespace: '' })
}

export const withValues = <S extends Scope>(scope: S, { unknown }: StateValues): S => ({
  ...scope,
  hasUnknownValues: scope.hasUnknownValues || unknown.length > 0,
})

/** In helmfile's merges, null does not replace a value. For bases and "inherit", nor does "", and lists are appended. */
function merge(lower: Dict, upper: Dict, appends = false): Dict {
  spendSteps(lower.size + upper.size)
  const merged = new Map(lower)
  for (const [key, item] of upper) {
    const old = lower.get(key)?.value
    let value: Value = item.value
    if (isDict(old) && isDict(value)) value = merge(old, value, appends)
    else if (appends && isList(old) && isList(value)) value = [...old, ...value]
    if (isList(value)) spendSteps(value.length / 4)
    if (old === undefined || (value !== null && (value !== '' || !appends)))
      merged.set(key, { place: item.place, value })
  }
  return merged
}

export const mergeAppending = (lower: Dict, upper: Dict): Dict => merge(lower, upper, true)

function readValuesFile(scope: Scope, file: ChartFile, getData: () => Dict): Dict {
  if (/\.hcl$/.test(file.path)) failAsUnsupported('HCL')
  addInput(scope, file)
  const rendered = isTemplateFile(file) ? renderFile(scope, file, getData()) : undefined
  const values = rendered ? readMap(rendered.text, rendered) : readStateValuesFile(file)
  if (values.keys().some(hasPlaceholder)) failAsUnsupported('a computed key')
  return new Map([...values].filter(([key]) => key !== SOPS_FIELD))
}

/** Merges a list of files and inline maps. Its templates see `known`, but not the earlier items of the list. */
export function readStateValues(scope: Scope, items: readonly Item[], known: StateValues, skipsMissing: boolean) {
  const unknown: Unknown[] = []
  const layers = items.flatMap(item => {
    if (isDict(item.value)) return [item.value]
    const files = findValuesFiles(scope, item, skipsMissing)
    if (!Array.isArray(files)) unknown.push(files)
    return (Array.isArray(files) ? files : []).flatMap(file => {
      const values = attempt(() => readValuesFile(withValues(scope, known), file, () => createData(scope, known)))
      if (!(values instanceof RenderError)) return [values]
      unknown.push(describeBrokenFile(file, values))
      return []
    })
  })
  return { values: layers.reduce(mergeWithinBudget, new Map()), unknown }
}

export const skipsMissingFiles = (...owners: Dict[]): boolean =>
  /^(?:Warn|Info|Debug)$/.test(owners.map(owner => textAt(owner, 'missingFileHandler')).find(Boolean) ?? '')

function addValues(loader: Loader, spec: Dict, known: StateValues): StateValues {
  const environment = dictAt(dictAt(spec, 'environments'), loader.environment)
  const items = [...itemsAt(environment, 'values'), ...itemsAt(environment, 'secrets')]
  const defaults = readStateValues(loader, itemsAt(spec, 'values'), known, skipsMissingFiles(spec))
  const isFallback = textAt(environment, 'mergeStrategy') === 'fallback'
  if (isFallback) items.reverse()
  const declared = readStateValues(loader, items, known, skipsMissingFiles(environment, spec))
  // The first file wins then, but its templates and nulls have further rules.
  if (isFallback)
    declared.unknown.push({
      title: "the environment's mergeStrategy",
      text: '',
      why: 'not-evaluated',
      origin: locateItem(environment.get('mergeStrategy')),
    })
  return {
    defaults: mergeWithinBudget(known.defaults, defaults.values),
    ofEnvironment: merge(known.ofEnvironment, declared.values),
    overrides: known.overrides,
    unknown: [...known.unknown, ...defaults.unknown, ...declared.unknown],
  }
}

export const toCycleError = (item: Item): RenderError =>
  new RenderError('a helmfile includes itself', 'limit', locateItem(item))

/** The paths in a base are relative to the file that includes it, so the folder stays the same. */
function addBases(loader: Loader, spec: Dict, values: StateValues): Dict {
  const bases = itemsAt(spec, 'bases').map(item => {
    const file = loader.lookup.fileAt(loader.lookup.join(loader.folder, textOf(item)))
    if (file && loader.parents.includes(file)) throw toCycleError(item)
    if (file) return loadState(loader, file, values).spec
    if (loader.isLenient) return new Map()
    throw new RenderError('a base is not in these files', 'unsupported', locateItem(item))
  })
  return [...bases, spec].reduce(mergeAppending)
}

function renderPart(loader: Loader, part: Part, values: StateValues): Dict {
  const template = part.template()
  if (template instanceof RenderError) throw template
  const rendered = renderTemplate(withValues(loader, values), template, createData(loader, values))
  return readMap(rendered.text, rendered)
}

/** A draft that tolerates missing keys finds the values of the part. The unknown conditions can then still change them. */
function renderWithOwnValues(loader: Loader, part: Part, values: StateValues): Dict {
  const drafter = { ...loader, isLenient: true, hasUnknownValues: true, decide: () => false }
  const draft = attempt(() => renderPart(drafter, part, values))
  const render = (spec: Dict) => renderPart(loader, part, addValues(loader, addBases(drafter, spec, values), values))
  return render(render(isDict(draft) ? draft : new Map()))
}

/**
 * Version 1 only renders .gotmpl files, and only with the values of earlier parts. Version 0 renders each file, and also
 * with the values of the same part. Both are in use, so the likelier one is tried first.
 */
function readPart(loader: Loader, file: ChartFile, part: Part, values: StateValues): Dict {
  const asPlain = () => part.plain()
  const asVersion1 = () => attempt(() => renderPart(loader, part, values))
  const asVersion0 = () => attempt(() => renderWithOwnValues(loader, part, values))
  const isVersion1 = !/^environments:/m.test(part.text) || !/^releases:/m.test(part.text)
  const ofTemplate = isVersion1 ? [asVersion1, asVersion0] : [asVersion0]
  const ofText = isTemplateFile(file) ? ofTemplate : [asVersion0, asPlain]
  const errors: RenderError[] = []
  for (const read of part.text.includes('{{') ? ofText : [asPlain]) {
    const result = read()
    if (!(result instanceof RenderError)) return result
    errors.push(result)
  }
  if (loader.isLenient) return new Map()
  throw errors[0]
}

/** In a later part, these lists replace those of earlier parts. */
const REPLACED_LISTS = ['releases', 'helmfiles']

export function loadState(parent: Loader, file: ChartFile, inherited: StateValues): State {
  const loader = { ...parent, parents: [...parent.parents, file] }
  readInput(loader, file)
  let state: State = { spec: new Map(), values: inherited }
  for (const part of splitParts(file)) {
    spendSteps(50 + loader.parents.length + part.text.length / 64)
    if (loader.isLenient && !/^(?:environments|values|bases):/m.test(part.text)) continue
    const spec = addBases(loader, readPart(loader, file, part, state.values), state.values)
    if (spec.keys().some(hasPlaceholder) && !loader.isLenient) failAsUnsupported('a computed key')
    for (const key of REPLACED_LISTS) if (itemsAt(spec, key).length > 0) state.spec.delete(key)
    state = { spec: mergeAppending(state.spec, spec), values: addValues(loader, spec, state.values) }
  }
  return state
}
