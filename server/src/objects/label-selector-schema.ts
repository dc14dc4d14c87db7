import {
  enumSchema,
  listSchema,
  type Schema,
  structSchema,
  textListSchema,
  textMapSchema,
  textSchema,
} from './schema-terms.ts'

/** The operators of matchExpressions. They are case-sensitive. */
export const OPERATOR_WORDS: Readonly<Record<string, string>> = {
  In: 'The object has the label, with one of these values.',
  NotIn: 'The object does not have the label, or has it with another value.',
  Exists: 'The object has the label, with any value.',
  DoesNotExist: 'The object does not have the label.',
}

export const selectorRequirement = structSchema('A condition for one label.', {
  key: textSchema('The label key.'),
  operator: enumSchema('How the label is compared.', OPERATOR_WORDS),
  values: textListSchema('Required for In and NotIn, not allowed for Exists and DoesNotExist.', 'A label value.'),
})

/** metav1.LabelSelector. `description` describes what is selected, and the meaning of {} and of a missing selector. */
export const labelSelectorSchema = (description: string, requirement: Schema = selectorRequirement): Schema =>
  structSchema(description, {
    matchLabels: textMapSchema('Labels that the object must have, with exactly these values.', 'The label value.'),
    matchExpressions: listSchema(
      'Conditions on labels. The object must meet all of them, in addition to matchLabels.',
      requirement,
    ),
  })
