import { memoizeByObject } from '../../../base/memoize.ts'
import { type LabelSelector, type Labels, meets, type SelectorRequirement } from '../../../objects/selectors.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { quoteValue } from '../../quoting.ts'
import { type Condition, FILLED_IN, type Truth } from '../../truth.ts'

/** Labels of a pod or namespace, and what is unknown about them. */
export interface Labeled {
  title: string
  labels: Labels
  /** No file shows it, so it may have other labels, too. */
  unknown: boolean
  /** A template may add labels. */
  incomplete: boolean
  /** The labels that it may have or lack, whatever `labels` says. */
  openKeys?: readonly string[]
}

/** Whether a selector matches, whatever the labels are that the files do not show. A template may add conditions to it. */
export function evaluateSelector(selector: LabelSelector, labeled: Labeled, isTemplate = false): Truth {
  const needed: SelectorRequirement[] = []
  let isFilledIn = isTemplate && selector.incomplete
  const conditions = conditionsOf(selector)
  for (const condition of conditions) {
    const had = labeled.labels.get(condition.key)
    const isOpenLabel = had === undefined && (labeled.unknown || labeled.incomplete)
    if (
      (had !== undefined && hasPlaceholder(had)) ||
      condition.values.some(hasPlaceholder) ||
      (isTemplate && condition.incomplete)
    )
      isFilledIn = true
    else if (labeled.openKeys?.includes(condition.key)) needed.push(condition)
    else if (isOpenLabel && labeled.unknown) needed.push(condition)
    else if (isOpenLabel) isFilledIn = true
    else if (!meets(labeled.labels, condition)) return false
  }
  if (needed.length === 0) return !isFilledIn || [FILLED_IN]
  const ofLabels = conditionOn(labeled, needed, conditions)
  return isFilledIn ? [ofLabels, FILLED_IN] : [ofLabels]
}

const conditionsOf = memoizeByObject(
  ({ matchLabels, matchExpressions }: LabelSelector): Requirements => [
    ...Array.from(matchLabels, ([key, value]) => equalTo(key, value)),
    ...matchExpressions,
  ],
)

const equalTo = (key: string, value: string): SelectorRequirement => ({
  path: [],
  key,
  operator: 'In',
  values: [value],
  incomplete: false,
})

function neededInWords({ key, operator, values }: SelectorRequirement): string {
  if (operator === 'In') return `${key}=${values[0] ?? ''}`
  if (operator === 'NotIn') return `no ${key}=${values[0] ?? ''}`
  return operator === 'Exists' ? `a label ${quoteValue(key)}` : `no label ${quoteValue(key)}`
}

type Requirements = readonly SelectorRequirement[]

/** Names usually contain a label's value: prometheus-main-0 has app=prometheus. */
function conditionOn({ title }: Labeled, needed: Requirements, conditions: Requirements): Condition {
  const isLikely = conditions.some(({ operator, values }) =>
    operator === 'In' ? values.some(value => value !== '' && title.includes(value)) : operator !== 'Exists',
  )
  const holds = () => `${title} has ${needed.map(neededInWords).join(', ')}`
  return { on: `the labels of ${title}`, holds, isLikely }
}
