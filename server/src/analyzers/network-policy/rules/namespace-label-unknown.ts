import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { NAMESPACE_NAME_LABEL } from '../../../kubernetes/names.ts'
import type { LabelSelector } from '../../../objects/selectors.ts'
import type { Change } from '../../../yaml/change.ts'
import { atKey, atValue, type Place } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { defineRule } from '../../contract/rule.ts'
import type { PolicyContext } from '../analysis/policy-context.ts'
import { allPolicyRules } from '../model/parts.ts'
import { networkPolicyExample } from './example.ts'

/** Created by the API server and its controllers, with no label except the one that contains their name. */
const BUILT_IN: ReadonlySet<string> = new Set(['default', 'kube-system', 'kube-public', 'kube-node-lease'])

export default defineRule<PolicyContext>()({
  id: 'netpol/namespace-label-unknown',
  severity: 'warning',
  docs: {
    finds: 'A namespaceSelector for the label "name", which namespaces do not have by default.',
    why:
      'A namespaceSelector matches labels, not names. Every namespace has the label kubernetes.io/metadata.name, but the label "name" exists only if someone added it. If no namespace has that label, the peer selects nothing.\n\n' +
      'The severity is warning if Kubernetes itself creates the namespace, as with kube-system, or if the checked files define the Namespace without the label. For any other namespace, Whichrule does not know the labels. The selector is then reported as a hint, and only with the preset "tidy".',
    exceptions: [
      'A Namespace in the checked files has the label "name" with the selected value.',
      'Whichrule does not know the namespace\'s labels, and matchLabels has other labels next to "name". Your platform probably sets all of these labels.',
    ],
    fixes: 'The quick fix replaces the key "name" with kubernetes.io/metadata.name.',
    bad: networkPolicyExample(
      `podSelector: {}
policyTypes: [Ingress]
ingress:
  - from:
      - namespaceSelector:
          matchLabels:
            name: kube-system`,
      'metrics',
    ),
    good: networkPolicyExample(
      `podSelector: {}
policyTypes: [Ingress]
ingress:
  - from:
      - namespaceSelector:
          matchLabels:
            kubernetes.io/metadata.name: kube-system`,
      'metrics',
    ),
  },
  messages: {
    none: 'Namespace "{value}" has no label "name" by default, so this only selects it if someone adds the label. Use kubernetes.io/metadata.name, which always exists.',
    known:
      'This does not select namespace "{value}", which has no label "name". Use kubernetes.io/metadata.name, which always exists.',
  },
  check({ policy, cluster }, { report }) {
    const selectors = allPolicyRules(policy).flatMap(({ peers }) => peers.flatMap(peer => peer.namespaceSelector ?? []))
    for (const { value, at, change, hasOthers } of selectors.flatMap(nameConditions)) {
      if (hasPlaceholder(value) || mayHaveNameLabel(value, cluster)) continue
      const isKnown = cluster.namespaces.has(value)
      const isSure = isKnown || BUILT_IN.has(value)
      // Next to other labels, "name" is part of a platform's own scheme.
      if (!isSure && hasOthers) continue
      const fix = { title: `Select by ${NAMESPACE_NAME_LABEL}`, preferred: isSure, changes: [change] }
      const severity = isSure ? {} : ({ severity: 'hint', preset: 'tidy' } as const)
      report(isKnown ? 'known' : 'none', at, { value }, { ...severity, fixes: [fix] })
    }
  },
})

interface UnknownLabelValue {
  value: string
  at: Place
  change: Change
  hasOthers?: boolean
}

/** Lists a selector's conditions on the label "name", each with the change to kubernetes.io/metadata.name. */
function nameConditions({ path, matchLabels, matchExpressions, incomplete }: LabelSelector): UnknownLabelValue[] {
  if (incomplete) return []
  const label = matchLabels.get('name')
  const labelPath = [...path, 'matchLabels', 'name']
  const labels: UnknownLabelValue[] =
    label === undefined
      ? []
      : [
          {
            value: label,
            hasOthers: matchLabels.size > 1,
            at: atKey(labelPath),
            change: { op: 'rename', path: labelPath, to: NAMESPACE_NAME_LABEL },
          },
        ]
  const expressions = matchExpressions.flatMap((requirement): UnknownLabelValue[] => {
    const [value] = requirement.values
    if (requirement.key !== 'name' || requirement.operator !== 'In' || value === undefined) return []
    const key = [...requirement.path, 'key']
    return [{ value, at: atValue(key), change: { op: 'set', path: key, value: NAMESPACE_NAME_LABEL } }]
  })
  return [...labels, ...expressions]
}

function mayHaveNameLabel(value: string, { namespaces }: ManifestIndex): boolean {
  for (const { labels, incomplete } of namespaces.values()) if (incomplete || labels.get('name') === value) return true
  return false
}
