import type { Path } from '../yaml/path.ts'
import { createReader, type StructReader } from './struct-reader.ts'

/**
 * metav1.LabelSelector after decoding. Objects must meet all conditions; without conditions, every object matches. Strings
 * that a template fills in contain the placeholder mark (yaml/placeholder.ts).
 */
export interface LabelSelector {
  /** The path from the root of the document. */
  path: Path
  matchLabels: Labels
  matchExpressions: SelectorRequirement[]
  /** A template may add conditions, or a part is unreadable, so it is unknown what it selects. */
  incomplete: boolean
}

export interface SelectorRequirement {
  path: Path
  key: string
  /** In, NotIn, Exists, DoesNotExist; as written, "" if missing. */
  operator: string
  values: string[]
  incomplete: boolean
}

export type Labels = ReadonlyMap<string, string>

/** Whether there are no conditions, so that it selects everything. */
export const selectsAll = ({ matchLabels, matchExpressions, incomplete }: LabelSelector): boolean =>
  matchLabels.size === 0 && matchExpressions.length === 0 && !incomplete

/** Whether an object with these labels is selected: LabelSelectorAsSelector and Requirement.Matches of apimachinery. */
export const selectsLabels = (selector: LabelSelector, labels: Labels): boolean => {
  for (const [key, value] of selector.matchLabels) if (labels.get(key) !== value) return false
  return selector.matchExpressions.every(requirement => meetsRequirement(labels, requirement))
}

/** Tests one condition. A missing label is "not in" every list; an unknown operator matches nothing. */
export function meetsRequirement(
  labels: Labels,
  { key, operator, values }: Pick<SelectorRequirement, 'key' | 'operator' | 'values'>,
): boolean {
  const value = labels.get(key)
  switch (operator) {
    case 'In':
      return value !== undefined && values.includes(value)
    case 'NotIn':
      return value === undefined || !values.includes(value)
    case 'Exists':
      return value !== undefined
    case 'DoesNotExist':
      return value === undefined
    default:
      return false
  }
}

export function readLabelSelector(reader: StructReader): LabelSelector {
  const matchLabels = reader.textMap('matchLabels')
  const requirements = reader.items('matchExpressions').map(item => readRequirement(createReader(item.node, item.path)))
  return {
    path: reader.path,
    matchLabels,
    matchExpressions: requirements,
    incomplete: reader.incomplete() || requirements.some(({ incomplete }) => incomplete),
  }
}

function readRequirement(reader: StructReader): SelectorRequirement {
  return {
    path: reader.path,
    key: reader.text('key'),
    operator: reader.text('operator'),
    values: reader.texts('values'),
    incomplete: reader.incomplete(),
  }
}

export const createEqualsRequirement = (key: string, value: string): SelectorRequirement => ({
  path: [],
  key,
  operator: 'In',
  values: [value],
  incomplete: false,
})
