import { folderOf } from '../../../workloads/release.ts'
import type { Change, FixPlan } from '../../../yaml/change.ts'
import { hasHole } from '../../../yaml/hole.ts'
import { atKey } from '../../../yaml/path.ts'
import { joinDocuments } from '../../access-lists/examples.ts'
import { defineRule } from '../../rule.ts'
import { networkPolicyExample, WEB_DEPLOYMENT } from '../example.ts'
import type { PolicyContext } from '../policy-context.ts'
import { selectedWorkloads } from '../selected-pods.ts'

export default defineRule<PolicyContext>()({
  id: 'netpol/namespace-missing',
  severity: 'hint',
  docs: {
    finds: 'A policy without a namespace, next to workloads that have one.',
    why: "The policy is created in kubectl's current namespace and selects pods only there. Applied elsewhere, the same file protects other pods, or none.",
    ignores:
      'Policies partly written by a template. Policies whose pods have no namespace either or are not in the same folder, because the namespace is then chosen when they are applied.',
    fixes:
      'Adds the namespace of the selected pods, if the checked files have them in only one. Not applied automatically.',
    bad: joinDocuments(
      `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: deny-ingress
spec:
  podSelector: {}
  policyTypes: [Ingress]
`,
      WEB_DEPLOYMENT,
    ),
    good: networkPolicyExample(
      `podSelector: {}
policyTypes: [Ingress]`,
      'deny-ingress',
    ),
  },
  messages: {
    missing: 'Without a namespace, this policy protects pods in whatever namespace it is applied to.',
  },
  check(review, { report }) {
    const { policy } = review
    const { metadata, partial } = policy
    if (partial || metadata.partial || metadata.namespace !== '' || metadata.name === '') return
    if (selectedWorkloads(review).length > 0) return
    const found = namespacesOfPods(review)
    if (found.length > 0)
      report('missing', atKey([...policy.path, 'metadata']), {}, { fixes: whereItsPodsAre(found, review) })
  },
})

const namespacesOfPods = ({ policy, object, lookup }: PolicyContext): string[] =>
  lookup.namespaces.filter(name =>
    lookup.workloads(name, policy.podSelector).some(one => folderOf(one.object) === folderOf(object)),
  )

/** A fix only if exactly one namespace in the checked files has pods that the policy selects. */
function whereItsPodsAre(found: readonly string[], { policy }: PolicyContext): FixPlan[] {
  const { podSelector, metadata } = policy
  const [value] = found
  if (value === undefined || found.length > 1 || hasHole(value) || podSelector.partial) return []
  const changes: Change[] = [{ op: 'insert', path: metadata.path, key: 'namespace', value }]
  return [{ title: `Add namespace: ${value} (where its pods are)`, changes }]
}
