import { memoizeByObject } from '../../../base/memoize.ts'
import { type LabelSelector, type Labels, meets, type SelectorRequirement } from '../../../objects/selectors.ts'
import { hasHole } from '../../../yaml/placeholder.ts'
import { quoteValue } from '../../quoting.ts'
import { type Answer, type Condition, FILLED_IN } from './answer.ts'

/** Labels of a pod or namespace, and what is unknown about them. */
export interface Labeled {
  title: string
  labels: Labels
  /** No file shows it, so it may have other labels, too. */
  unknown: boolean
  /** A template may add labels. */
  partial: boolean
  /** The labels that it may have or lack, whatever `labels` says. */
  openKeys?: readonly string[]
}

/** Whether a selector matches, whatever the labels are that the files do not show. A template may add conditions to it. */
export function judgeSelector(selector: LabelSelector, labeled: Labeled, isTemplate = false): Answer {
  const needed: SelectorRequirement[] = []
  let isFilledIn = isTemplate && selector.partial
  const conditions = conditionsOf(selector)
  for (const condition of conditions) {
    const had = labeled.labels.get(condition.key)
    const isOpenLabel = had === undefined && (labeled.unknown || labeled.partial)
    if ((had !== undefined && hasHole(had)) || condition.values.some(hasHole) || (isTemplate && condition.partial))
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
  partial: false,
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
