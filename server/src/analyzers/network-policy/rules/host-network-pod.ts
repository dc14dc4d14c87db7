import type { Workload } from '../../../cluster/workload.ts'
import { selectsAll } from '../../../objects/selectors.ts'
import { atKey } from '../../../yaml/path.ts'
import { joinDocuments } from '../../access-lists/examples.ts'
import { defineRule } from '../../contract/rule.ts'
import type { PolicyContext } from '../analysis/policy-context.ts'
import { podsMatchingPeer, selectedWorkloads } from '../analysis/selected-pods.ts'
import { allPolicyRules } from '../model/parts.ts'
import { allowEntityAdvice } from '../model/words.ts'
import { networkPolicyExample, WEB_DEPLOYMENT } from './example.ts'

export default defineRule<PolicyContext>()({
  id: 'netpol/host-network-pod',
  preset: 'security',
  severity: 'warning',
  docs: {
    finds: 'A podSelector that selects only pods with hostNetwork.',
    why:
      "A pod with hostNetwork uses its node's addresses, and most network plugins cannot tell the pod's traffic from the node's traffic. With these plugins, policies neither restrict such a pod nor recognize it as a peer.\n\n" +
      'To allow such a pod as a peer, try an ipBlock with the node addresses. With Cilium, use the entities "host" and "remote-node" in a Cilium policy instead.',
    exceptions: [
      'The podSelector is empty, so it selects all pods.',
      'The podSelector also matches pods that do not use hostNetwork.',
    ],
    bad: joinDocuments(
      networkPolicyExample(`podSelector:
  matchLabels:
    app: agent
policyTypes: [Ingress]
ingress:
  - from:
      - podSelector: {}`),
      `apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: agent
  namespace: shop
spec:
  selector:
    matchLabels:
      app: agent
  template:
    metadata:
      labels:
        app: agent
    spec:
      hostNetwork: true
      containers:
        - name: agent
          image: agent
`,
    ),
    good: joinDocuments(
      networkPolicyExample(`podSelector:
  matchLabels:
    app: web
policyTypes: [Ingress]
ingress:
  - from:
      - podSelector: {}`),
      `apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: agent
  namespace: shop
spec:
  selector:
    matchLabels:
      app: agent
  template:
    metadata:
      labels:
        app: agent
    spec:
      hostNetwork: true
      containers:
        - name: agent
          image: agent
`,
      WEB_DEPLOYMENT,
    ),
  },
  messages: {
    selected: 'Most network plugins do not apply policies to {kind} "{name}", because it uses hostNetwork.',
    peer: 'Most network plugins do not match {kind} "{name}" by label, because it uses hostNetwork. {advice}.',
  },
  check(context, { report }) {
    const { policy } = context
    const selectedHostPod = selectsAll(policy.podSelector) ? undefined : hostOnly(selectedWorkloads(context))
    if (selectedHostPod) report('selected', atKey(policy.podSelector.path), nameOf(selectedHostPod))
    const advice = context.index.isCilium
      ? allowEntityAdvice('host and remote-node')
      : 'Try an ipBlock with the node addresses'
    for (const peer of allPolicyRules(policy).flatMap(({ peers }) => peers)) {
      const { podSelector } = peer
      const peerHostPod =
        podSelector && !selectsAll(podSelector) ? hostOnly(podsMatchingPeer(peer, context)) : undefined
      if (peerHostPod && podSelector) report('peer', atKey(podSelector.path), { ...nameOf(peerHostPod), advice })
    }
  },
})

const hostOnly = (workloads: readonly Workload[]): Workload | undefined =>
  workloads.every(({ hostNetwork, incomplete }) => hostNetwork && !incomplete) ? workloads[0] : undefined

const nameOf = ({ kind, name }: Workload) => ({ kind, name })
