import { analyzers } from '../analyzers/index.ts'
import { apiServerRules } from './api-server.ts'
import { configRules } from './config.ts'
import { expectRules } from './expect.ts'
import { helmRules } from './helm.ts'
import { internalRules } from './internal.ts'
import { kustomizeRules } from './kustomize.ts'
import { markerRules } from './markers.ts'
import type { RulePage } from './rule-page.ts'
import { suppressionRules } from './suppression.ts'
import { yamlRules } from './yaml.ts'

/** All rules in the order of the documentation: advice first, then what the API server reports. */
export const rulePages: readonly RulePage[] = [
  ...analyzers.flatMap(analyzer => analyzer.rules),
  ...markerRules,
  ...expectRules,
  ...apiServerRules,
  ...yamlRules,
  ...helmRules,
  ...kustomizeRules,
  ...configRules,
  ...suppressionRules,
  ...internalRules,
]

const pagesById = new Map(rulePages.map(rule => [rule.id, rule]))

export const ruleIds: ReadonlySet<string> = new Set(pagesById.keys())

export const ruleById = (id: string): RulePage | undefined => pagesById.get(id)
