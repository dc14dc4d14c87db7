/** Quick fixes for selectors that match nothing. */

import type { Workload } from '../../../../cluster/workload.ts'
import { isLabelKey, isLabelValue } from '../../../../kubernetes/names.ts'
import type { AddedLabels } from '../../../../objects/object.ts'
import type { LabelSelector } from '../../../../objects/selectors.ts'
import { createReader } from '../../../../objects/struct-reader.ts'
import type { FixPlan } from '../../../../yaml/change.ts'
import { formatShortList, unquoted } from '../../../shared/quoting.ts'
import type { Peer } from '../../model/model.ts'
import { formatLabelEntry, type Label, type LabelTypo, writeTypoCorrection } from './label-typo.ts'

export const correctTypoFix = (typo: LabelTypo): FixPlan => ({
  title: `Select ${formatLabelEntry(typo.meant)}`,
  preferred: true,
  changes: [writeTypoCorrection(typo)],
})

/** The labels of the pods that the workload's own selector has. A Job has no selector, so all labels count. */
export function listSelectingLabels({ object, labels }: Workload): Label[] {
  const selector = createReader(object.root, object.path).struct('spec')?.struct('selector')?.textMap('matchLabels')
  return [...labels].filter(([key]) => !selector?.size || selector.has(key))
}

/** Replaces the labels of a selector with those of a workload. */
export function selectWorkloadFixes({ path, matchExpressions }: LabelSelector, workload: Workload): FixPlan[] {
  const labels = listSelectingLabels(workload)
  const isValid = labels.every(([key, value]) => isLabelKey(key) && isLabelValue(value))
  if (labels.length === 0 || !isValid || matchExpressions.length > 0) return []
  const changes = [{ op: 'set' as const, path: [...path, 'matchLabels'], value: Object.fromEntries(labels) }]
  return [{ title: `Select ${labels.map(formatLabelEntry).join(', ')}`, changes }]
}

/** '"app: web", "tier: front"', or "no labels". */
export const formatLabelsPhrase = (labels: readonly Label[]): string =>
  labels.length === 0
    ? 'no labels'
    : formatShortList(
        labels.map(label => `"${formatLabelEntry(label)}"`),
        unquoted,
      )

/**
 * Returns the fix that stops kustomize from adding labels to selectors. Its changes apply to the kustomization, not the
 * policy.
 */
export const spareSelectorsFixes = ({ source }: AddedLabels): FixPlan[] =>
  source ? [{ title: 'Do not add the labels to selectors', changes: source.selectorOptOutEdits }] : []

/**
 * Returns the fix that rewrites a podSelector as matchExpressions without the added labels. kustomize only changes
 * matchLabels.
 */
export function useExpressionsFix({ path, podSelector }: Peer, addedLabels: ReadonlyMap<string, string>): FixPlan {
  const { matchLabels = new Map(), matchExpressions = [] } = podSelector ?? {}
  const value = [
    ...matchExpressions.map(({ key, operator, values }) => ({ key, operator, ...(values.length > 0 && { values }) })),
    ...[...matchLabels]
      .filter(([key]) => !addedLabels.has(key))
      .map(([key, value]) => ({ key, operator: 'In', values: [value] })),
  ]
  const changes = [{ op: 'set' as const, path: [...path, 'podSelector'], value: { matchExpressions: value } }]
  return { title: 'Use matchExpressions, which kustomize does not change', preferred: true, changes }
}
