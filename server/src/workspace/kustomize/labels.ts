import { changeFieldAt, withTextFields } from '../../objects/changed-tree.ts'
import type { AddedLabels } from '../../objects/object.ts'
import type { MappingNode } from '../../yaml/tree.ts'

/** Where kustomize adds labels: kustomize 5.7, builtinpluginconsts/commonlabels.go. */
const LABELS = [
  { of: 'objects', at: 'metadata.labels' },
  { of: 'templates', at: 'spec.template.metadata.labels' },
  { of: 'templates', at: 'spec.jobTemplate.spec.template.metadata.labels' },
  { of: 'selectors', at: 'spec.selector', kind: 'Service' },
  // Selectors without matchLabels stay as they are.
  { of: 'selectors', at: 'spec.podSelector.matchLabels', onlyIfPresent: true },
  { of: 'selectors', at: 'spec.ingress.from.podSelector.matchLabels', onlyIfPresent: true },
  { of: 'selectors', at: 'spec.egress.to.podSelector.matchLabels', onlyIfPresent: true },
] as const

/** Each level includes those before it: labels for selectors are also added to pod templates and to objects. */
const LEVELS = ['objects', 'templates', 'selectors']

/**
 * Adds a kustomization's labels to an object: to its metadata, and, as far as each set asks for it, to pod templates
 * and selectors.
 */
export function withAddedLabels(
  root: MappingNode,
  kind: string | undefined,
  labels: readonly AddedLabels[],
): MappingNode {
  let labeledRoot = root
  for (const labelField of LABELS) {
    const labelSets = labels.filter(({ to }) => LEVELS.indexOf(labelField.of) <= LEVELS.indexOf(to))
    if (labelSets.length === 0 || ('kind' in labelField && labelField.kind !== kind)) continue
    if (labelField.of === 'templates')
      labeledRoot = changeFieldAt(labeledRoot, labelField.at.split('.').slice(0, -1), metadata =>
        metadata?.type === 'mapping' ? metadata : withTextFields(undefined, []),
      )
    labeledRoot = changeFieldAt(labeledRoot, labelField.at.split('.'), oldLabels => {
      const isEmpty = oldLabels === undefined || (oldLabels.type === 'scalar' && oldLabels.value === null)
      if (isEmpty && 'onlyIfPresent' in labelField) return oldLabels
      const newLabels = labelSets.flatMap(labelSet => labelSet.added)
      if (isEmpty) return withTextFields(undefined, newLabels)
      return oldLabels.type === 'mapping' ? withTextFields(oldLabels, newLabels) : oldLabels
    })
  }
  return labeledRoot
}

export const withMetadata = (root: MappingNode, key: string, added: AddedLabels['added']): MappingNode =>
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
