import { enumeration, list, type Schema, struct, text, textMap, texts } from './schema-terms.ts'

/** The operators of matchExpressions. They are case-sensitive. */
export const OPERATOR_WORDS: Readonly<Record<string, string>> = {
  In: 'The object has the label, with one of these values.',
  NotIn: 'The object does not have the label, or has it with another value.',
  Exists: 'The object has the label, with any value.',
  DoesNotExist: 'The object does not have the label.',
}

export const selectorRequirement = struct('A condition for one label.', {
  key: text('The label key.'),
  operator: enumeration('How the label is compared.', OPERATOR_WORDS),
  values: texts('Required for In and NotIn, not allowed for Exists and DoesNotExist.', 'A label value.'),
})

/** metav1.LabelSelector. `description` describes what is selected, and the meaning of {} and of a missing selector. */
export const labelSelector = (description: string, requirement: Schema = selectorRequirement): Schema =>
  struct(description, {
    matchLabels: textMap('Labels that the object must have, with exactly these values.', 'The label value.'),
    matchExpressions: list('Conditions that the object must all meet, in addition to matchLabels.', requirement),
  })
