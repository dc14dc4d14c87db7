import { type SchemaOf, schemaAt, structSchema } from '../../../objects/schema-terms.ts'
import type { Path } from '../../../yaml/path.ts'
import type { AuditRule, GroupResources } from '../model/model.ts'
import { entryFields, ruleFields } from '../model/schema.ts'

/** The fields with a string or a list of strings. */
type TextsOf<Fields> = {
  [Field in keyof Fields]: Fields[Field] extends SchemaOf<string> | SchemaOf<string[]> ? Field : never
}[keyof Fields]

export type RuleField = TextsOf<typeof ruleFields> | TextsOf<typeof entryFields>

/** The place of a string in a rule. */
export interface RulePlace {
  field: RuleField
  rule: AuditRule
  /** The enclosing `resources` entry, if any. */
  entry: GroupResources | undefined
}

const RULE = structSchema('', ruleFields)
const ENTRY = structSchema('', entryFields)

/**
 * Resolves a path within a rule, such as "verbs[0]" or "resources[1].group". Returns undefined unless the field is a
 * string or a list of strings.
 */
export function findAuditRulePlace(rule: AuditRule, [name, at, inner]: Path): RulePlace | undefined {
  const entry = name === 'resources' && typeof at === 'number' ? rule.resources[at] : undefined
  const field = entry ? inner : name
  if (typeof field !== 'string') return undefined
  const { type, items } = schemaAt(entry ? ENTRY : RULE, [field]) ?? {}
  const isText = (items?.type ?? type)?.[0] === 'string'
  return isText ? { field: field as RuleField, rule, entry } : undefined
}
