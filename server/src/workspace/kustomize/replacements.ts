/** "replacements" copy a field of one object into others: kustomize 5.8, api/filters/replacement. */

import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoizeByObject, memoizeLast } from '../../base/memoize.ts'
import { changeFieldAt, createScalarNode, withTextFields } from '../../objects/changed-tree.ts'
import { isFinalObject } from '../../objects/object.ts'
import { createReader, type StructReader, structAt } from '../../objects/struct-reader.ts'
import { deref, fieldOf } from '../../yaml/fields.ts'
import { nodeAt } from '../../yaml/locate.ts'
import type { Path } from '../../yaml/path.ts'
import { resolvePlainScalar } from '../../yaml/resolve.ts'
import type { Node, SequenceNode } from '../../yaml/tree.ts'
import { nodeToValue } from '../../yaml/value.ts'
import { type Resource, withNameForgotten, withRoot, withUnknownChange } from '../targets/resource.ts'
import { canFieldMatter } from './field-effects.ts'
import { MAX_PATH_LENGTH } from './json-patch.ts'
import { isPatchTarget } from './patch-target.ts'
import { type Patch, withPatchRecorded } from './read-patches.ts'

/** Applies one item of "replacements" to all resources. `folder` is the kustomization's folder. */
export function applyReplacements(resources: readonly Resource[], patch: Patch, folder: string): readonly Resource[] {
  const { root } = patch
  if (!root) return resources.map(resource => withUnknownChange(resource, folder))
  const replacements = root.type === 'sequence' ? root.items.map(({ value }) => value) : [root]
  return replacements.reduce((currentResources, node) => {
    const value = readSource(createReader(node, []), currentResources)
    const resultCache = getResultCache(node)(value?.key ?? '')
    return currentResources.map(resource => {
      const replacedResource =
        resultCache.get(resource) ?? replaceTargets(resource, createReader(node, []), value?.node, { patch, folder })
      resultCache.set(resource, replacedResource)
      return replacedResource
    })
  }, resources)
}

/** Caches a replacement's results per source value, so that editing an unrelated object rebuilds nothing. */
const getResultCache = memoizeByObject((_: Node) => memoizeLast(() => new WeakMap<Resource, Resource>()))

/**
 * Reads the value that a replacement copies. Returns undefined if it is not known: kustomize fails, or the source is an
 * object that is not read, remote, or a Secret.
 */
function readSource(
  replacement: StructReader,
  resources: readonly Resource[],
): { node: Node; key: string } | undefined {
  const literalValue = replacement.optionalText('sourceValue')
  if (literalValue !== undefined) return { node: createScalarNode(literalValue), key: JSON.stringify(literalValue) }
  const source = structAt(replacement, 'source')
  const [match, ...otherMatches] = resources.filter(
    resource => resource.optional === undefined && matchesSource(resource, source),
  )
  if (!match || otherMatches.length > 0 || match.object.kind === 'Secret' || !isFinalObject(match.object))
    return undefined
  const field = fieldAt(match.object.root, splitPath(source.text('fieldPath') || 'metadata.name'))
  const node = field && partOfField(field, structAt(source, 'options'))
  return node && { node, key: JSON.stringify(nodeToValue(node)) }
}

/**
 * Checks whether a resource matches the source of a replacement. The name must exactly equal a current or earlier name.
 */
function matchesSource({ object, names }: Resource, source: StructReader): boolean {
  const [version = '', group = ''] = (object.apiVersion ?? '').split('/').reverse()
  const fits = (key: string, value: string | undefined) => source.text(key) === '' || source.text(key) === value
  return (
    fits('kind', object.kind) &&
    fits('group', group) &&
    fits('version', version) &&
    names.some(({ name, namespace }) => fits('name', name) && fits('namespace', namespace || 'default'))
  )
}

function partOfField(field: Node, options: StructReader): Node | undefined {
  const delimiter = options.text('delimiter')
  if (delimiter === '') return field
  const part = field.type === 'scalar' ? field.text.split(delimiter)[readIndex(options)] : undefined
  return part === undefined ? undefined : createScalarNode(part)
}

const readIndex = (options: StructReader): number => options.integer('index') ?? 0

/** Splits a field path: "a.[name=x.y].[b.c].d\.e" gives "a", "[name=x.y]", "b.c" and "d.e". */
function splitPath(path: string): string[] {
  const steps = path.match(/\[[^\]]*\]|(?:\\\.|[^.])+/g) ?? []
  return steps.map(step => (/^\[[^=]*\]$/.test(step) ? step.slice(1, -1) : step.replaceAll('\\.', '.')))
}

/** Whether a step such as "0", "*" or "[name=web]" selects an item of a list. In a target, "web" is a regular expression. */
function selectsItem(step: string, item: Node | undefined, index: number, { isPattern = false } = {}): boolean {
  const [, key, wanted = ''] = /^\[([^=]*)=(.*)\]$/.exec(step) ?? []
  if (key === undefined) return step === '*' || step === String(index)
  const field = key === '' ? item : deref(nodeAt(item, [key]))
  return field?.type === 'scalar' && (isPattern ? containsMatch(wanted, field.text) : field.text === wanted)
}

/**
 * Matches a regular expression that consists only of literal text and anchors. Other patterns match nothing, which
 * makes the change unknown.
 */
function containsMatch(pattern: string, text: string): boolean {
  return /^\^?[\w.:/-]*\$?$/.test(pattern) && `^${text}$`.includes(pattern)
}

function fieldAt(start: Node, steps: readonly string[]): Node | undefined {
  let node = deref(start)
  for (const step of steps) {
    const item =
      node?.type === 'sequence' ? node.items.find(({ value }, i) => selectsItem(step, deref(value), i)) : undefined
    node = deref(item ? item.value : nodeAt(node, [step]))
  }
  return node
}

interface Origin {
  patch: Patch
  folder: string
}

/**
 * Writes the value of a kustomize replacement into the fields of a resource that it targets. If the value or the
 * selection is not known, and the field can matter to an answer, the resource is marked as changed in an unknown way.
 */
function replaceTargets(
  resource: Resource,
  replacement: StructReader,
  value: Node | undefined,
  origin: Origin,
): Resource {
  let currentResource = resource
  for (const patchTarget of replacement.structs('targets')) {
    const isSelected = isSelectedBy(patchTarget, currentResource)
    if (isSelected === false) continue
    const paths = patchTarget.given('fieldPaths') ? patchTarget.texts('fieldPaths') : ['metadata.name']
    for (const path of paths) {
      currentResource = withPatchRecorded(currentResource, origin.patch, {
        folder: origin.folder,
        operation: path,
        paths: [splitPath(path).map(step => (/^\d+$/.test(step) ? Number(step) : step))],
      })
      const updatedResource =
        isSelected && value
          ? withField(currentResource, splitPath(path), value, structAt(patchTarget, 'options'), origin)
          : undefined
      currentResource =
        updatedResource ??
        (canFieldMatter(currentResource, path) ? withUnknownChange(currentResource, origin.folder) : currentResource)
    }
  }
  return currentResource
}

/**
 * Checks whether a resource matches "select" and no item of "reject". Returns undefined if that cannot be evaluated.
 */
function isSelectedBy(patchTarget: StructReader, resource: Resource): boolean | undefined {
  const select = patchTarget.struct('select')
  const isSelected = select ? isPatchTarget(select, resource, { byAnyName: true }) : false
  const rejections = patchTarget.structs('reject').map(reject => isPatchTarget(reject, resource, { byAnyName: true }))
  if (isSelected === false || rejections.includes(true)) return false
  return rejections.includes(undefined) ? undefined : isSelected
}

/** The state of writing one value to all fields that a path selects. */
interface Writing {
  value: Node
  options: StructReader
  /** The paths of the fields written so far. */
  paths: Path[]
}

/**
 * Writes a value at a field path of a resource. Returns undefined if kustomize would fail, or would create a list item,
 * which is unsupported.
 */
function withField(
  resource: Resource,
  steps: readonly string[],
  value: Node,
  options: StructReader,
  { patch }: Origin,
): Resource | undefined {
  const writing: Writing = { value, options, paths: [] }
  const root = steps.length <= MAX_PATH_LENGTH ? writeBelow(resource.object.root, steps, [], writing) : undefined
  if (root?.type !== 'mapping') return undefined
  const origins = writing.paths.map(path => ({ path, object: patch.object, at: patch.at }))
  return withNameForgotten(resource, withRoot(resource, root, [...(resource.object.patches ?? []), ...origins]))
}

/** Writes a replacement's value into a tree. `path` is the path of `node`, and `steps` is the remaining path. */
function writeBelow(node: Node | undefined, steps: readonly string[], path: Path, writing: Writing): Node | undefined {
  const [step, ...rest] = steps
  if (node === undefined && writing.options.bool('create') !== true) return undefined
  if (step === undefined) {
    writing.paths.push(path)
    return createNewValue(node, writing.value, writing.options)
  }
  if (node?.type === 'sequence') return writeIntoItems(node, [step, ...rest], path, writing)
  const mapping = node ?? withTextFields(undefined, [])
  const isStepOfList = /^(?:\[|\*$|\d+$)/.test(step)
  if (mapping.type !== 'mapping' || isStepOfList) return undefined
  const child = writeBelow(deref(fieldOf(mapping, step)?.value), rest, [...path, step], writing)
  return child && changeFieldAt(mapping, [step], () => child)
}

/**
 * Writes a replacement's value into the list items that a step selects. Returns undefined if no item is selected, or if
 * one of them cannot be written.
 */
function writeIntoItems(list: SequenceNode, [step, ...rest]: [string, ...string[]], path: Path, writing: Writing) {
  const values = list.items.map(({ value }, i) =>
    selectsItem(step, deref(value), i, { isPattern: true })
      ? writeBelow(deref(value), rest, [...path, i], writing)
      : value,
  )
  if (values.includes(undefined) || values.every((value, i) => value === list.items[i]?.value)) return undefined
  return { ...list, items: list.items.map((item, i) => ({ ...item, value: values[i] ?? item.value })) }
}

/**
 * Creates the node that a replacement writes. An existing string stays a string. Otherwise a scalar's type is inferred
 * from its text.
 */
function createNewValue(old: Node | undefined, value: Node, options: StructReader): Node | undefined {
  if (value.type !== 'scalar') return old?.type === 'scalar' || options.text('delimiter') !== '' ? undefined : value
  if (old !== undefined && old.type !== 'scalar') return undefined
  const text = withPart(old?.text ?? '', value.text, options)
  if (text.length > INPUT_LIMITS.substitutedLength) return undefined
  return typeof old?.value === 'string'
    ? createScalarNode(text, old)
    : { ...createScalarNode(text, old), value: resolvePlainScalar(text) }
}

/**
 * Replaces one delimited part of a string, following the options "delimiter" and "index". An index out of range
 * prepends or appends the part.
 */
function withPart(old: string, part: string, options: StructReader): string {
  const delimiter = options.text('delimiter')
  if (delimiter === '') return part
  const parts = old.split(delimiter)
  const index = readIndex(options)
  return (index < 0 ? [part, ...parts] : parts.toSpliced(index, 1, part)).join(delimiter)
}
