import { memoizeByObject } from '../../../base/memoize.ts'
import {
  createEqualsRequirement,
  type LabelSelector,
  type Labels,
  meetsRequirement,
  type SelectorRequirement,
  selectsLabels,
} from '../../../objects/selectors.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { blameEncryption, type Condition, dependsOnTemplate, type Truth } from '../../contract/truth.ts'
import { quoteValue } from '../../shared/quoting.ts'

/** Labels of a pod or namespace, and what is unknown about them. */
export interface Labeled {
  title: string
  labels: Labels
  /** The object is in no file, so it may also have other labels. */
  unknown: boolean
  /** A template may add labels. */
  incomplete: boolean
  /** SOPS has encrypted values of the object, so placeholders in its labels come from no template. */
  isEncrypted?: boolean
  /** The label keys whose presence and value are unknown, regardless of `labels`. */
  openKeys?: readonly string[]
  /**
   * The open keys that are certainly present, each mapped to the prefix of its value. The rest of the value is an
   * unknown number.
   */
  numberedLabels?: Labels | undefined
}

/**
 * Matches a selector against partly known labels. Returns a boolean if unknown labels and templates cannot change the
 * result, and otherwise the conditions for a match.
 */
export function matchSelector(selector: LabelSelector, podOrNamespace: Labeled, isTemplate = false): Truth {
  // Fast path: most pairs of a pod and a selector fail on a known label.
  for (const [key, value] of selector.matchLabels) {
    const actualValue = podOrNamespace.labels.get(key)
    if (actualValue === undefined || actualValue === value || hasPlaceholder(actualValue) || hasPlaceholder(value))
      break
    if (!podOrNamespace.openKeys?.includes(key)) return false
  }
  const undecidedRequirements: SelectorRequirement[] = []
  let isTemplateDependent = isTemplate && selector.incomplete
  for (const condition of conditionsOf(selector)) {
    const actualValue = podOrNamespace.labels.get(condition.key)
    const mayHaveLabel = actualValue === undefined && (podOrNamespace.unknown || podOrNamespace.incomplete)
    if (
      (actualValue !== undefined && hasPlaceholder(actualValue)) ||
      condition.values.some(hasPlaceholder) ||
      (isTemplate && condition.incomplete)
    )
      isTemplateDependent = true
    else if (podOrNamespace.openKeys?.includes(condition.key)) {
      const narrowedRequirement = narrowRequirement(condition, podOrNamespace.numberedLabels?.get(condition.key))
      if (narrowedRequirement === false) return false
      if (narrowedRequirement !== true) undecidedRequirements.push(narrowedRequirement)
    } else if (mayHaveLabel && podOrNamespace.unknown) undecidedRequirements.push(condition)
    else if (mayHaveLabel) isTemplateDependent = true
    else if (!meetsRequirement(podOrNamespace.labels, condition)) return false
  }
  if (undecidedRequirements.length === 0 && !isTemplateDependent) return true
  const isAsWritten = selectsLabels(selector, podOrNamespace.labels)
  const conditions = [
    ...(undecidedRequirements.length > 0 ? [conditionOn(podOrNamespace, undecidedRequirements, isAsWritten)] : []),
    ...(isTemplateDependent ? dependsOnTemplate(isAsWritten) : []),
  ]
  return podOrNamespace.isEncrypted ? blameEncryption(conditions) : conditions
}

/**
 * Narrows a requirement on a label whose value is `prefix` plus an unknown number, such as a StatefulSet's pod name.
 * With "db-", `In [db-0, web]` becomes `In [db-0]`, and `In [web]` is false. Without a prefix, nothing is known.
 */
function narrowRequirement(
  requirement: SelectorRequirement,
  prefix: string | undefined,
): SelectorRequirement | boolean {
  if (prefix === undefined) return requirement
  const values = requirement.values.filter(
    value => value.startsWith(prefix) && /^\d+$/.test(value.slice(prefix.length)),
  )
  if (values.length > 0) return { ...requirement, values }
  return requirement.operator === 'NotIn' || requirement.operator === 'Exists'
}

const conditionsOf = memoizeByObject(
  ({ matchLabels, matchExpressions }: LabelSelector): Requirements => [
    ...Array.from(matchLabels, ([key, value]) => createEqualsRequirement(key, value)),
    ...matchExpressions,
  ],
)

function formatNeeded({ key, operator, values }: SelectorRequirement): string {
  if (operator === 'In') return `${key}=${values[0] ?? ''}`
  if (operator === 'NotIn') return `no ${key}=${values[0] ?? ''}`
  return operator === 'Exists' ? `a label ${quoteValue(key)}` : `no label ${quoteValue(key)}`
}

type Requirements = readonly SelectorRequirement[]

function conditionOn({ title }: Labeled, needed: Requirements, isAsWritten: boolean): Condition {
  const holds = () => `${title} has ${needed.map(formatNeeded).join(', ')}`
  return { on: `the labels of ${title}`, holds, isAsWritten }
}
