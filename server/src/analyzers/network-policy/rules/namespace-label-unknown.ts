import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { readClusterHints } from '../../../cluster/hints/hints.ts'
import { NAMESPACE_NAME_LABEL } from '../../../kubernetes/names.ts'
import type { LabelSelector } from '../../../objects/selectors.ts'
import type { Change } from '../../../yaml/change.ts'
import { atKey, atValue, type Place } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { CheckContext } from '../../contract/context.ts'
import { defineRule } from '../../contract/rule.ts'
import type { PolicyContext } from '../analysis/policy-context.ts'
import type { NamespaceLabel } from '../evaluate/namespace-hints.ts'
import { allPolicyRules } from '../model/parts.ts'
import { networkPolicyExample } from './example.ts'

/** Created by the API server and its controllers, with no label except the one that contains their name. */
const BUILT_IN: ReadonlySet<string> = new Set(['default', 'kube-system', 'kube-public', 'kube-node-lease'])

/**
 * Kubernetes reserves these prefixes, and only sets kubernetes.io/metadata.name on a Namespace. The prefix alone is not
 * enough, because platforms set labels such as kubernetes.io/namespace-role on purpose. So the rest of the key must
 * spell one of the API's fields for a namespace's name. Subdomains such as app.kubernetes.io are meant for users to set.
 */
const INVENTED_KEY =
  /^(?!kubernetes\.io\/metadata\.name$)(?:kubernetes|k8s)\.io\/(?:metadata\.|namespace[.-])?name(?:space)?$/

export default defineRule<PolicyContext>()({
  id: 'netpol/namespace-label-unknown',
  severity: 'warning',
  docs: {
    finds:
      'A namespaceSelector for a label that namespaces do not have by default, such as "name" or kubernetes.io/namespace.',
    why:
      'A namespaceSelector matches labels, not names. Every namespace has the label kubernetes.io/metadata.name, but the label "name" exists only if someone added it. If no namespace has that label, the peer selects nothing.\n\n' +
      'For "name", the severity is warning if Kubernetes itself creates the namespace, as with kube-system, or if the checked files define the Namespace without the label. For any other namespace, Whichrule does not know the labels. The selector is then reported as a hint, and only with the preset "tidy".\n\n' +
      'A key that only looks like the label of Kubernetes, such as kubernetes.io/name, kubernetes.io/namespace or k8s.io/metadata.name, is a warning for every namespace. These prefixes are reserved for Kubernetes, which sets no such label.',
    exceptions: [
      'A Namespace in the checked files has the label with the selected value.',
      'The key starts with kubernetes.io/ or k8s.io/, and a "kubectl label namespace" command in the checked files sets it.',
      'The key starts with kubernetes.io/ or k8s.io/, another Namespace in the checked files has that key, and the selected namespace is neither in the files nor created by Kubernetes.',
      "The key does not stand for the namespace's name, as with kubernetes.io/cluster-service, or its prefix has a subdomain, as with app.kubernetes.io/name.",
      'Whichrule does not know the namespace\'s labels, and matchLabels has other labels next to "name". Your platform probably sets all of these labels.',
    ],
    fixes: 'The quick fix replaces the key with kubernetes.io/metadata.name.',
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
    none: 'Namespace "{value}" has no label "{key}" by default, so this only selects it if someone adds the label. Use kubernetes.io/metadata.name, which always exists.',
    known:
      'This does not select namespace "{value}", which has no label "{key}". Use kubernetes.io/metadata.name, which always exists.',
    invented:
      'Kubernetes does not set the label "{key}", so this does not select namespace "{value}" unless someone adds it. Use kubernetes.io/metadata.name.',
  },
  check({ policy, cluster, listTexts }, { report }) {
    const selectors = allPolicyRules(policy).flatMap(({ peers }) => peers.flatMap(peer => peer.namespaceSelector ?? []))
    for (const condition of selectors.flatMap(listNameConditions)) {
      const { key, value, at, change, hasOthers } = condition
      if (hasPlaceholder(value) || mayHaveLabel(condition, cluster, listTexts)) continue
      const isKnown = cluster.namespaces.has(value)
      const isSure = isKnown || BUILT_IN.has(value)
      const isInvented = INVENTED_KEY.test(key)
      // Next to other labels, "name" is part of a platform's own scheme.
      if (!isSure && !isInvented && hasOthers) continue
      const fixes = change ? [{ title: `Select by ${NAMESPACE_NAME_LABEL}`, preferred: isSure, changes: [change] }] : []
      const severity = isSure || isInvented ? {} : ({ severity: 'hint', preset: 'tidy' } as const)
      const messageIfUnknown = isInvented ? 'invented' : 'none'
      report(isKnown ? 'known' : messageIfUnknown, at, { key, value }, { ...severity, fixes })
    }
  },
})

interface NameCondition extends NamespaceLabel {
  at: Place
  /** Undefined if the change would duplicate a key of matchLabels. */
  change: Change | undefined
  hasOthers?: boolean
}

const isNameKey = (key: string): boolean => key === 'name' || INVENTED_KEY.test(key)

/** Lists a selector's conditions that expect a namespace's name in another label than kubernetes.io/metadata.name. */
function listNameConditions({ path, matchLabels, matchExpressions, incomplete }: LabelSelector): NameCondition[] {
  if (incomplete) return []
  const nameLabels = [...matchLabels].filter(([key]) => isNameKey(key))
  const canRename = nameLabels.length === 1 && !matchLabels.has(NAMESPACE_NAME_LABEL)
  const labels = nameLabels.map(([key, value]): NameCondition => {
    const labelPath = [...path, 'matchLabels', key]
    const change: Change | undefined = canRename
      ? { op: 'rename', path: labelPath, to: NAMESPACE_NAME_LABEL }
      : undefined
    return { key, value, at: atKey(labelPath), change, hasOthers: matchLabels.size > 1 }
  })
  const expressions = matchExpressions.flatMap(({ key, operator, values: [value], path }): NameCondition[] => {
    if (!isNameKey(key) || operator !== 'In' || value === undefined) return []
    const keyPath = [...path, 'key']
    return [{ key, value, at: atValue(keyPath), change: { op: 'set', path: keyPath, value: NAMESPACE_NAME_LABEL } }]
  })
  return [...labels, ...expressions]
}

function mayHaveLabel(
  { key, value }: NamespaceLabel,
  cluster: ManifestIndex,
  listTexts: CheckContext['listTexts'],
): boolean {
  const namespaces = [...cluster.namespaces.values()]
  if (namespaces.some(({ labels, incomplete }) => incomplete || labels.get(key) === value)) return true
  if (!INVENTED_KEY.test(key)) return false
  // A team that gives its own Namespaces this label probably also gives it to those that it defines elsewhere.
  const isDefinedElsewhere = !cluster.namespaces.has(value) && !BUILT_IN.has(value)
  if (isDefinedElsewhere && namespaces.some(({ labels }) => labels.has(key))) return true
  return readClusterHints({ listTexts })
    .listNamespaceLabels()
    .some(({ keys, values }) => keys?.includes(key) && (values === 'name' || values?.includes(value) !== false))
}
