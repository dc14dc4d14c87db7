import { formatMinor, NEWEST, OLDEST } from '../kubernetes/version.ts'
import { PRESETS } from '../rules/presets.ts'
import type { RulePage } from '../rules/rule-page.ts'
import { hasFixedSeverity } from '../rules/severity.ts'
import { CONFIG_FILE, type Config, RULE_SETTINGS } from './config.ts'
import { EXPECTATION_EXAMPLE } from './expectations.ts'
import { SOURCE_EXAMPLE, settings } from './settings.ts'
import { TARGET_EXAMPLES } from './targets.ts'

/** JSON Schema (draft 7) of the configuration file, for editors. It describes what settings.ts accepts. */
export function buildConfigSchema(rules: readonly RulePage[]): object {
  const values = valueSchemas(rules)
  const properties = Object.entries(settings).map(([key, { description }]) => [
    key,
    { description, ...values[key as keyof Config] },
  ])
  return {
    $schema: 'http://json-schema.org/draft-07/schema#',
    title: `Whichrule's configuration, ${CONFIG_FILE}`,
    type: ['object', 'null'],
    additionalProperties: false,
    properties: Object.fromEntries(properties),
  }
}

/** The keys of "rules", with their descriptions. */
export const listRuleKeys = (rules: readonly RulePage[]): { id: string; description: string }[] =>
  rules.filter(({ id }) => !hasFixedSeverity(id)).map(rule => ({ id: rule.id, description: describeRuleKey(rule) }))

const describeRuleKey = ({ docs, preset, severity }: RulePage): string =>
  `${docs.finds} (default: ${severity}${preset ? ` with the preset ${preset}` : ''})`

const VERSION = 'v?1\\.[0-9]{1,3}(\\.[0-9]{1,4})?'

const TARGET_KEYS = Object.fromEntries(
  Object.entries(TARGET_EXAMPLES).map(([key, example]) => [
    key,
    typeof example === 'string'
      ? { type: ['string', 'null'], minLength: 1, examples: [example] }
      : { type: ['array', 'null'], items: { type: 'string', minLength: 1, examples: example } },
  ]),
)

function valueSchemas(rules: readonly RulePage[]): { [K in keyof Config]-?: object } {
  return {
    kubernetesVersion: {
      type: ['string', 'number', 'null'],
      pattern: `^${VERSION}(-${VERSION})?$`,
      examples: [formatMinor(NEWEST), `${formatMinor(OLDEST)}-${formatMinor(NEWEST)}`],
    },
    featureGates: { type: ['object', 'null'], additionalProperties: { type: 'boolean' } },
    namespace: { type: ['string', 'null'], pattern: '^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$', examples: ['shop'] },
    presets: { anyOf: [{ type: ['array', 'null'], items: { enum: PRESETS } }, { enum: PRESETS }] },
    rules: {
      type: ['object', 'null'],
      additionalProperties: false,
      properties: Object.fromEntries(
        listRuleKeys(rules).map(({ id, description }) => [id, { description, enum: RULE_SETTINGS }]),
      ),
    },
    bucketPermission: {
      type: ['object', 'null'],
      additionalProperties: false,
      properties: {
        annotation: {
          type: ['string', 'null'],
          minLength: 1,
          description: 'The annotation of Roles and ClusterRoles.',
        },
        label: { type: ['string', 'null'], minLength: 1, description: 'The label of the guarded objects.' },
        group: { type: ['string', 'null'], minLength: 1, description: 'The API group of the guarded objects.' },
        resources: {
          type: ['array', 'null'],
          items: { type: 'string', minLength: 1 },
          description: 'The plural names of the guarded resources.',
        },
      },
    },
    targets: {
      type: ['object', 'null'],
      additionalProperties: { type: ['object', 'null'], additionalProperties: false, properties: TARGET_KEYS },
    },
    expect: { type: ['array', 'null'], items: { type: 'string', minLength: 1, examples: [EXPECTATION_EXAMPLE] } },
    operations: {
      type: ['object', 'null'],
      additionalProperties: {
        type: ['string', 'array'],
        minLength: 1,
        items: { type: 'string', minLength: 1 },
        examples: ['get secrets stripe -n payments --as alice'],
      },
    },
    ignore: { type: ['array', 'null'], items: { type: 'string', minLength: 1, pattern: '^[^!]' } },
    assumeEmpty: { type: ['array', 'null'], items: { type: 'string', minLength: 1, examples: [SOURCE_EXAMPLE] } },
  }
}
