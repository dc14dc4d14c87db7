import { RULE_SETTINGS } from '../../server/src/config/config.ts'
import { listRuleKeys } from '../../server/src/config/json-schema.ts'
import type { RulePage } from '../../server/src/rules/rule-page.ts'

interface Manifest {
  contributes: { configuration: { properties: Record<string, object> }[] }
}

/** package.json with every rule in the setting `whichrule.rules`, so that VS Code completes and checks the ids. */
export function manifestWithRules(text: string, rules: readonly RulePage[]): string {
  const manifest = JSON.parse(text) as Manifest
  const keys = listRuleKeys(rules.filter(({ exampleFile }) => exampleFile === undefined))
  const schema = {
    additionalProperties: { type: 'string', enum: RULE_SETTINGS },
    propertyNames: { enum: keys.map(({ id }) => id), enumDescriptions: keys.map(({ description }) => description) },
  }
  for (const { properties } of manifest.contributes.configuration) {
    const setting = properties['whichrule.rules']
    if (setting) properties['whichrule.rules'] = { ...setting, ...schema }
  }
  return `${JSON.stringify(manifest, null, 2)}\n`
}
