import { type FieldError, forbiddenError, invalidValueError, requiredError } from '../kubernetes/field-error.ts'
import { isLabelKey, isLabelValue } from '../kubernetes/names.ts'
import { atEntry, atKey, atValue } from '../yaml/path.ts'
import { hasPlaceholder } from '../yaml/placeholder.ts'
import { OPERATOR_WORDS } from './label-selector-schema.ts'
import type { LabelSelector, SelectorRequirement } from './selectors.ts'

export type SelectorFault =
  | { fault: 'label-key'; key: string }
  | { fault: 'label-value'; value: string }
  | { fault: 'operator-unknown'; requirement: SelectorRequirement }
  | { fault: 'values-missing'; requirement: SelectorRequirement }
  | { fault: 'values-forbidden'; requirement: SelectorRequirement }

export type SelectorError = FieldError & SelectorFault

/**
 * Mirrors ValidateLabelSelector of apimachinery, pkg/apis/meta/v1/validation/validation.go. `path` is the selector's
 * field path in messages. Kubernetes only checks the values of matchExpressions in 1.26 and later.
 */
export function validateSelector(
  selector: LabelSelector,
  path: string,
  { values: checksValues }: { values: boolean },
): SelectorError[] {
  return [
    ...validateLabels(selector.matchLabels, [...selector.path, 'matchLabels'], `${path}.matchLabels`),
    ...selector.matchExpressions.flatMap((requirement, i) => {
      const requirementPath = `${path}.matchExpressions[${i}]`
      return [
        ...operatorErrors(requirement, requirementPath),
        ...keyErrors(requirement, requirementPath),
        ...(checksValues ? valueErrors(requirement, requirementPath) : []),
      ]
    }),
  ]
}

/** ValidateLabels: every error has the path of the whole map. */
export function validateLabels(
  labels: ReadonlyMap<string, string>,
  at: LabelSelector['path'],
  path: string,
): (FieldError & Extract<SelectorFault, { fault: 'label-key' | 'label-value' }>)[] {
  return [...labels].flatMap(([key, value]) => [
    ...(isLabelKey(key)
      ? []
      : [{ fault: 'label-key' as const, key, type: 'Invalid' as const, path, at: atKey([...at, key]) }]),
    ...(isLabelValue(value) || hasPlaceholder(value)
      ? []
      : [{ fault: 'label-value' as const, value, type: 'Invalid' as const, path, at: atValue([...at, key]) }]),
  ])
}

const WITH_VALUES = ['In', 'NotIn']

function operatorErrors(requirement: SelectorRequirement, path: string): SelectorError[] {
  const { operator, values, incomplete } = requirement
  const at = [...requirement.path, 'values']
  if (!Object.hasOwn(OPERATOR_WORDS, operator)) {
    if (hasPlaceholder(operator) || (operator === '' && incomplete)) return []
    const place = operator === '' ? atEntry(requirement.path) : atValue([...requirement.path, 'operator'])
    const error = invalidValueError(`${path}.operator`, place, operator, 'not a valid selector operator')
    return [{ fault: 'operator-unknown', requirement, ...error }]
  }
  if (WITH_VALUES.includes(operator)) {
    if (values.length > 0 || incomplete) return []
    const error = requiredError(
      `${path}.values`,
      atEntry(requirement.path),
      "must be specified when `operator` is 'In' or 'NotIn'",
    )
    return [{ fault: 'values-missing', requirement, ...error }]
  }
  if (values.length === 0) return []
  const error = forbiddenError(
    `${path}.values`,
    atKey(at),
    "may not be specified when `operator` is 'Exists' or 'DoesNotExist'",
  )
  return [{ fault: 'values-forbidden', requirement, ...error }]
}

function keyErrors({ key, path: at, incomplete }: SelectorRequirement, path: string): SelectorError[] {
  if (isLabelKey(key) || hasPlaceholder(key) || (key === '' && incomplete)) return []
  const place = key === '' ? atEntry(at) : atValue([...at, 'key'])
  return [{ fault: 'label-key', key, type: 'Invalid', path: `${path}.key`, at: place }]
}

const valueErrors = ({ values, path: at }: SelectorRequirement, path: string): SelectorError[] =>
  values.flatMap((value, i) =>
    isLabelValue(value) || hasPlaceholder(value)
      ? []
      : [
          {
            fault: 'label-value',
            value,
            type: 'Invalid',
            path: `${path}.values[${i}]`,
            at: atValue([...at, 'values', i]),
          },
        ],
  )
