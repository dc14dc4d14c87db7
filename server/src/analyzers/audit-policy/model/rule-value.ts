import type { Json } from '../../../yaml/change.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { AuditRule } from './model.ts'
import { entryFields, ruleFields } from './schema.ts'

/** The YAML value of a rule, with its fields in the usual order; undefined if a template fills in a part. */
export function auditRuleToJson(rule: AuditRule): { [key: string]: Json } | undefined {
  const resources = rule.resources.map(entry => fieldsSet(entry, entryFields))
  const value = fieldsSet({ ...rule, resources }, ruleFields)
  return rule.incomplete || hasPlaceholder(JSON.stringify(value)) ? undefined : value
}

/** The fields that are set, in the order of the schema. */
const fieldsSet = (model: object, fields: object): { [key: string]: Json } =>
  Object.fromEntries(
    Object.keys(fields)
      .map((field): [string, Json] => [field, model[field as keyof typeof model]])
      .filter(([, value]) => value !== undefined && !(Array.isArray(value) && value.length === 0)),
  )
