/** Compares the inputs of a gap (a source that could not be read), such as the version and values of a remote chart. */

import { fileNameOfPath } from '../../base/file-names.ts'
import type { Gap, GapInput } from '../../cluster/gap.ts'
import type { Release, ValuesLayer } from '../../helm/model/types.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { deref, fieldsOf } from '../../yaml/fields.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { parseDocument } from '../../yaml/parse/parse-document.ts'
import { parseStream } from '../../yaml/parse/stream.ts'
import type { Path } from '../../yaml/path.ts'
import { elidePlaceholders, hasPlaceholder } from '../../yaml/placeholder.ts'
import { hasSameValue } from '../../yaml/same-content.ts'
import type { Entry, Node } from '../../yaml/tree.ts'
import { listNodes } from '../../yaml/walk.ts'

/**
 * The only input whose old and new text a diff prints. For other inputs it prints only the keys, because values can be
 * secret.
 */
export const VERSION = 'version'

export const versionInput = (text: string): GapInput => ({ name: VERSION, text })

export const sourceInput = (text: string): GapInput => ({ name: 'chart', title: 'the repository or the name', text })

export const releaseInput = (namespace: string, name: string): GapInput => ({
  name: 'release',
  title: 'the release name or namespace',
  text: `${namespace}/${name}`,
})

/** A file that is compared as a whole, such as a patch. */
export const fileInput = (name: string, path: string, text = ''): GapInput => ({ name, title: name, path, text })

export const valuesTextInput = (yaml: string, path?: string): GapInput => ({ name: '', yaml, path })

/** Returns the fields of a gap that say which chart was not read. A chart such as app-template has many releases. */
export function identifyChart(chart: string | undefined, release: string): Pick<Gap, 'subject' | 'isChart'> {
  const name = fileNameOfPath(chart ?? '')
  const subject = name === '' ? `release ${release}` : `chart ${name}${name === release ? '' : ` (${release})`}`
  return { subject: elidePlaceholders(subject), isChart: true }
}

export const fieldInputs = (object: KubernetesObject, path: Path, keys: readonly string[]): GapInput[] =>
  keys.map(name => ({ name, node: nodeAt(object.root, [...path, name]) }))

/** One argument of --set can have several assignments: a=1,b=2. */
const NEXT_ASSIGNMENT = /(?<!\\),(?=[\w.\\[\]/-]+=[^=])/

/** A comma after a text can be a part of a password, so a later key is only shown if it has a boolean. */
function inputsOfSetArgument(argument: string): GapInput[] {
  const inputs = argument.split(NEXT_ASSIGNMENT).map(text => ({ name: text.replace(/[=[].*/s, ''), text }))
  const [firstText, ...laterTexts] = inputs.filter(({ text }) => !/^[^=]*=(?:true|false)$/.test(text))
  const shownName = `a key after ${firstText?.name} in the same --set`
  return inputs.map(input => (laterTexts.includes(input) ? { ...input, shownName } : input))
}

export function inputsOfValues(layers: readonly ValuesLayer[]): GapInput[] {
  return layers.flatMap((layer): GapInput | GapInput[] => {
    if ('file' in layer) return valuesTextInput(layer.file.text(), layer.file.path)
    if ('root' in layer) return { name: '', node: layer.root, path: layer.originOf([])?.file.path }
    return inputsOfSetArgument(layer.set)
  })
}

/** What a release sets itself, without the defaults of its chart. */
export const inputsOfReleaseValues = ({ defaults = [], values }: Release): GapInput[] =>
  inputsOfValues([...defaults.map(file => ({ file })), ...values])

/** Flattens a gap into a list of cache dependencies that can be compared by identity. */
export const identityOfGap = ({ title, subject, why, about, message, cause, scope, inputs = [] }: Gap): unknown[] => [
  JSON.stringify([title, subject, why, about, message, cause, scope]),
  ...inputs.flatMap(input => Object.values(input).flat()),
]

/** The keys whose values differ, such as "image.tag". A list counts as one value. */
export function findChangedInputKeys(before: readonly GapInput[], after: readonly GapInput[]): string[] {
  // Comparing the text of a values file is much faster than parsing it.
  if (before.length === after.length && before.every((input, i) => isSameText(input, after[i]))) return []
  const old = collectValuesByPath(before)
  const current = collectValuesByPath(after)
  return [...new Set([...current.keys(), ...old.keys()])]
    .filter(key => !isSameValues(old.get(key), current.get(key)))
    .sort()
}

/** Returns the inputs that have each key. */
export function groupInputsByKey(inputs: readonly GapInput[]): Map<string, GapInput[]> {
  const leaves = inputs.flatMap(input => leavesOfInput(input).map(({ path }) => ({ path, input })))
  return new Map(
    Array.from(
      Map.groupBy(leaves, ({ path }) => path),
      ([path, same]) => [path, same.map(({ input }) => input)],
    ),
  )
}

export const hasOnlyEmptyMaps = (key: string, inputs: readonly GapInput[]): boolean =>
  (collectValuesByPath(inputs).get(key) ?? []).every(value => typeof value === 'object' && value.type === 'mapping')

/** The keys whose last value is a placeholder, or a list with one. */
export function listUnknownKeys(inputs: readonly GapInput[]): string[] {
  const isUnknown = (value: Node | string) =>
    typeof value === 'string'
      ? hasPlaceholder(value)
      : listNodes(value).some(node => node.type === 'scalar' && hasPlaceholder(node.text))
  return [...collectValuesByPath(inputs)].flatMap(([key, values]) => (isUnknown(values.at(-1) ?? '') ? key : []))
}

/** The keys that are true in `before`, and not in `after`. */
export function findDisabledKeys(before: readonly GapInput[], after: readonly GapInput[]): string[] {
  const [old, current] = [collectValuesByPath(before), collectValuesByPath(after)]
  const isTrue = (values: readonly (Node | string)[] = []) => {
    const last = values.at(-1)
    return typeof last === 'string' ? last.endsWith('=true') : last?.type === 'scalar' && last.value === true
  }
  return [...old.keys()].filter(key => isTrue(old.get(key)) && !isTrue(current.get(key)))
}

const isSameText = (a: GapInput, b: GapInput | undefined): boolean =>
  !('node' in a) && JSON.stringify({ ...a, offset: 0 }) === JSON.stringify({ ...b, offset: 0 })

const isSameValues = (a: readonly (Node | string)[] = [], b: readonly (Node | string)[] = []): boolean =>
  a.length === b.length && a.every((value, i) => isSameValue(value, b[i]))

const isSameValue = (a: Node | string, b: Node | string | undefined): boolean =>
  typeof a === 'object' && typeof b === 'object' ? hasSameValue(a, b) : a === b

/**
 * Flattens the settings of an unreadable source, such as a remote chart's version and values, into a map by dotted
 * path, so that a diff can compare them. Several inputs can set the same path, so each path has a list.
 */
function collectValuesByPath(inputs: readonly GapInput[]): Map<string, (Node | string)[]> {
  const leaves = inputs.flatMap(input =>
    leavesOfInput(input).filter(({ path }) => input.only?.some(step => path.split('.').includes(step)) ?? true),
  )
  return new Map(
    Array.from(
      Map.groupBy(leaves, ({ path }) => path),
      ([path, leavesAtPath]) => [path, leavesAtPath.map(({ value }) => value)],
    ),
  )
}

interface Leaf {
  path: string
  value: Node | string
}

function leavesOfInput(input: GapInput): Leaf[] {
  if ('text' in input) return [{ path: input.name, value: input.text }]
  if ('node' in input) return listLeaves(input.name, input.node)
  if ('fileText' in input) return listDocuments(input.fileText).map(value => ({ path: input.name, value }))
  const { root, problems } = parseDocument(input.yaml)
  return problems.length > 0 ? [{ path: input.name || 'values', value: input.yaml }] : listLeaves(input.name, root)
}

const listDocuments = (text: string): (Node | string)[] =>
  parseStream(text).documents.flatMap(({ document }) =>
    document.template || document.problems.length > 0 ? document.text : (document.root ?? []),
  )

/**
 * Flattens a tree into its scalars and lists, with their paths. Aliases and merge keys are resolved, which is safe
 * because the parser limits aliases.
 */
function listLeaves(name: string, root: Node | undefined): Leaf[] {
  const nodes = root ? [{ path: name, node: root }] : []
  const leaves: Leaf[] = []
  for (const { path, node } of nodes) {
    const value = deref(node) ?? node
    // Keep an empty map as a leaf, because it can be meaningful, as in "podSelector: {}". At the root it just means no
    // values.
    const isEmptyMap = value.type === 'mapping' && value.entries.length === 0 && path !== ''
    if (value.type !== 'mapping' || isEmptyMap) leaves.push({ path, value })
    else if (value.entries.some(lacksColon)) leaves.push({ path: path || 'values', value })
    else
      for (const field of fieldsOf(value).all)
        nodes.push({ path: [path, field.key].filter(Boolean).join('.'), node: field.value })
  }
  return leaves
}

/** Error recovery reads a line without a colon as a key, but it can be a part of a password. */
const lacksColon = ({ key, value }: Entry): boolean => value.start === key.end && key.end > key.start
