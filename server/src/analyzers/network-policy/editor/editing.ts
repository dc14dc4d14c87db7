import type { ConnectionOutcome } from '../../../api/explanation.ts'
import type { Editing } from '../../contract/editing.ts'
import type { ExplanationDraft } from '../../contract/explanation.ts'
import { formatShortList, unquoted } from '../../shared/quoting.ts'
import { listExampleConnections } from './examples.ts'
import { listNetworkPolicyHints } from './hints.ts'
import { networkPolicyHover } from './hover.ts'
import { outlineNetworkPolicy } from './outline.ts'
import { listNetworkRefactorings } from './refactorings.ts'
import { listConnectionValues } from './request-values.ts'
import { CONDITION, TEMPLATES } from './templates.ts'
import { suggestNetworkPolicyKeys, suggestNetworkPolicyValues } from './values/values.ts'

const SELECTORS: readonly string[] = [
  'spec.podSelector',
  ...['spec.ingress.from', 'spec.egress.to'].flatMap(peer => [`${peer}.podSelector`, `${peer}.namespaceSelector`]),
]

/** The content of new objects and lists, by schema path. The lines go below the key. */
const SNIPPETS: Readonly<Record<string, string>> = {
  'spec.ingress': '- from:\n    - $1',
  'spec.egress': '- to:\n    - $1',
  'spec.ingress.ports': '- port: $1',
  'spec.egress.ports': '- port: $1',
  ...Object.fromEntries(SELECTORS.map(selector => [`${selector}.matchExpressions`, CONDITION])),
}

/** The editor features for NetworkPolicies. */
export const editing: Partial<Editing> = {
  hover: networkPolicyHover,
  refactorings: listNetworkRefactorings,
  values: suggestNetworkPolicyValues,
  keys: suggestNetworkPolicyKeys,
  selectsByLabels: true,
  outline: outlineNetworkPolicy,
  snippets: () => SNIPPETS,
  templates: TEMPLATES,
  examples: listExampleConnections,
  requestValues: listConnectionValues,
  answer,
  hints: listNetworkPolicyHints,
}

/** Shown at the end of a line: "denied at ingress · db/from-shop", "allowed · rule 2 of shop/web". */
function answer(explanation: ExplanationDraft): string {
  if (explanation.kind !== 'network-policy') return explanation.reason().text
  const { outcome } = explanation
  if (outcome.allowed === 'depends') return `depends on ${formatShortList(outcome.dependsOn, unquoted)}`
  return outcome.allowed ? allowed(outcome) : denied(outcome)
}

function allowed({ byPolicies, defaultAllow }: ConnectionOutcome): string {
  const rules = byPolicies
    .filter(({ effect }) => effect === 'allow')
    .map(({ policy, rule = 0 }) => `rule ${rule + 1} of ${policy}`)
  if (rules.length > 0) return `allowed · ${formatShortList([...new Set(rules)], unquoted)}`
  return defaultAllow.length === 2 ? 'allowed · no policy applies' : 'allowed'
}

function denied({ egress, ingress, byPolicies }: ConnectionOutcome): string {
  const sides = [egress === 'denied' ? 'at egress' : '', ingress === 'denied' ? 'at ingress' : ''].filter(Boolean)
  const by = byPolicies.filter(({ effect }) => effect === 'isolate' || effect === 'deny').map(({ policy }) => policy)
  return `denied ${sides.join(' and ')} · ${formatShortList([...new Set(by)], unquoted)}`
}
