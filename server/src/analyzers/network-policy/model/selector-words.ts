import { PHRASES_LIMIT, shortenList } from '../../../base/wording.ts'
import { NAMESPACE_NAME_LABEL } from '../../../kubernetes/names.ts'
import { FILES_NAMESPACE } from '../../../objects/applied-to.ts'
import type { LabelSelector, SelectorRequirement } from '../../../objects/selectors.ts'
import { displayText, hasPlaceholder } from '../../../yaml/placeholder.ts'
import { formatShortList, joinShortList, quoteIfNeeded } from '../../shared/quoting.ts'
import type { Peer } from './model.ts'

/** "pods with app=web and a label tier", "every pod" */
export function formatPodSelector(selector: LabelSelector): string {
  const wanted = wordsOf(selector)
  return wanted.length === 0 ? 'every pod' : `pods with ${formatAll(wanted)}`
}

/** "namespaces with team=ops", "namespace shop", "every namespace" */
export function formatNamespaceSelector(selector: LabelSelector): string {
  const [first, ...others] = conditionsOf(selector)
  const names = others.length === 0 && !selector.incomplete ? namespaceNames(first) : undefined
  if (names) return `namespace${names.length > 1 ? 's' : ''} ${joinShortList(names, 'and')}`
  const wanted = wordsOf(selector)
  return wanted.length === 0 ? 'every namespace' : `namespaces with ${formatAll(wanted)}`
}

/** One condition on one label, whichever way it is written. */
export type LabelCondition = Pick<SelectorRequirement, 'key' | 'operator' | 'values'>

const conditionsOf = ({ matchLabels, matchExpressions }: LabelSelector): LabelCondition[] => [
  ...Array.from(matchLabels, ([key, value]) => ({ key, operator: 'In', values: [value] })),
  ...matchExpressions,
]

/** Returns the namespace names if the condition selects by kubernetes.io/metadata.name. */
const namespaceNames = (condition: LabelCondition | undefined): readonly string[] | undefined =>
  condition?.key === NAMESPACE_NAME_LABEL && condition.operator === 'In' && condition.values.length > 0
    ? condition.values
    : undefined

/** "…" for conditions that a template fills in. */
function wordsOf(selector: LabelSelector): string[] {
  const conditions = conditionsOf(selector)
  const words = conditions.map(formatLabelCondition)
  return selector.incomplete && !conditions.some(isTemplated) ? [...words, '…'] : words
}

const isTemplated = ({ key, operator, values }: LabelCondition): boolean =>
  [key, operator, ...values].some(hasPlaceholder)

const formatAll = (wanted: readonly string[]): string => shortenList(wanted, PHRASES_LIMIT).join(' and ')

/** Formats a condition as a phrase that follows "pods with": "app=web", "no label tier". */
export function formatLabelCondition({ key, operator, values }: LabelCondition): string {
  const label = quoteIfNeeded(key)
  switch (operator) {
    case 'In':
      return values.length === 1
        ? `${label}=${quoteIfNeeded(values[0] ?? '')}`
        : `${label} in (${formatShortList(values)})`
    case 'NotIn':
      return values.length === 1
        ? `${label} other than ${quoteIfNeeded(values[0] ?? '')}`
        : `${label} not in (${formatShortList(values)})`
    case 'Exists':
      return `a label ${label}`
    case 'DoesNotExist':
      return `no label ${label}`
    default:
      return `${label} ${quoteIfNeeded(operator)}`
  }
}

/** One condition as a sentence: "The label app must be web." */
export function describeLabelCondition({ key, operator, values }: LabelCondition): string {
  const label = `The label ${quoteIfNeeded(key)}`
  switch (operator) {
    case 'In':
      return `${label} must be ${joinShortList(values, 'or')}.`
    case 'NotIn':
      return `${label} must not be ${joinShortList(values, 'or')}. Objects without this label also match.`
    case 'Exists':
      return `${label} must exist, with any value.`
    case 'DoesNotExist':
      return `${label} must not exist.`
    default:
      return `${quoteIfNeeded(operator)} is not an operator, so nothing matches.`
  }
}

/** Names the pods that a peer's selectors match: "pods with app=web in shop", "every pod in namespaces with team=ops". */
export function formatPeerPods({ podSelector, namespaceSelector }: Peer, policyNamespace: string): string {
  const podsText = podSelector ? formatPodSelector(podSelector) : 'every pod'
  if (namespaceSelector) return `${podsText} in ${formatNamespaceSelector(namespaceSelector)}`
  return `${podsText} in ${policyNamespace === FILES_NAMESPACE ? "the policy's namespace" : displayText(policyNamespace)}`
}
