import { changeFieldAt, type FieldChange, withTextFields } from '../../objects/changed-tree.ts'
import type { AddedLabels, KubernetesObject } from '../../objects/object.ts'
import type { MappingNode } from '../../yaml/tree.ts'
import { ANNOTATION_FIELDS, changeFields, LABEL_FIELDS } from './field-specs.ts'

/** Each level includes those before it: labels for selectors are also added to pod templates and to objects. */
const LEVELS = ['objects', 'templates', 'selectors'] as const

/**
 * Adds a kustomization's labels to `root`, the content of `object`: to its metadata, and, as far as each set asks for
 * it, to pod templates and selectors.
 */
export function withAddedLabels(
  root: MappingNode,
  object: KubernetesObject,
  labels: readonly AddedLabels[],
): MappingNode {
  return LEVELS.reduce((before, level, i) => {
    const pairs = labels.flatMap(({ to, added }) => (i <= LEVELS.indexOf(to) ? added : []))
    return pairs.length === 0 ? before : changeFields(before, object, LABEL_FIELDS[level], addPairs(pairs))
  }, root)
}

type Pairs = AddedLabels['added']

/** Adds "commonAnnotations" to an object's metadata and to its templates. */
export const withAddedAnnotations = (root: MappingNode, object: KubernetesObject, pairs: Pairs): MappingNode =>
  pairs.length === 0 ? root : changeFields(root, object, ANNOTATION_FIELDS, addPairs(pairs))

const addPairs =
  (pairs: Pairs): FieldChange =>
  old =>
    old === undefined || old.type === 'mapping' ? withTextFields(old, pairs) : old

export const withMetadata = (root: MappingNode, key: string, added: Pairs): MappingNode =>
  added.length === 0
    ? root
    : changeFieldAt(root, ['metadata', key], old => withTextFields(old?.type === 'mapping' ? old : undefined, added))

/**
 * Checks whether a later label set overrides a label in fewer places than an earlier set added it to. The result is
 * then unknown: kustomize 5.8 also changes other places that share the YAML node, which depends on its processing
 * order.
 */
export const overridesLabelsInPart = (earlier: readonly AddedLabels[], later: readonly AddedLabels[]): boolean =>
  later.some(({ to, added }) =>
    earlier
      .filter(labels => LEVELS.indexOf(labels.to) > LEVELS.indexOf(to))
      .some(labels => labels.added.some(([key, value]) => added.some(pair => pair[0] === key && pair[1] !== value))),
  )
