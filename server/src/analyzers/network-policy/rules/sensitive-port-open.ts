import type { FixPlan } from '../../../yaml/change.ts'
import { atEntry } from '../../../yaml/path.ts'
import { defineRule } from '../../contract/rule.ts'
import { findEmptyRuleLists } from '../analysis/empty-lists.ts'
import { findExposedPorts } from '../analysis/exposure.ts'
import type { PolicyContext } from '../analysis/policy-context.ts'
import type { NetworkPolicyRule } from '../model/model.ts'
import { networkPolicyExample } from './example.ts'

const OPEN = `podSelector:
  matchLabels:
    app: db
policyTypes: [Ingress]
ingress:
  - ports:
      - port: 5432`

export default defineRule<PolicyContext>()({
  id: 'netpol/sensitive-port-open',
  preset: 'security',
  severity: 'warning',
  docs: {
    finds: 'A sensitive port, such as a database port, that is open to every pod or to the internet.',
    why: 'A rule without "from" allows every source. An empty namespaceSelector allows every pod, and 0.0.0.0/0 allows every IPv4 address. Many databases and similar servers have no password by default, so one compromised pod is enough to read their data. Whichrule recognizes these servers by their well-known ports.',
    exceptions: [
      'The lint rule netpol/empty-list already warns about an empty list in the same rule.',
      'A deny rule in an admin policy or a Cilium policy blocks these sources.',
      'The result may depend on something that Whichrule cannot evaluate, such as an unrendered template, a patch, a remote chart or a Calico policy.',
    ],
    fixes:
      "The quick fix restricts the rule to the pods of the policy's namespace. It is only offered if the rule has at most one port and one peer. The fix is not applied automatically.",
    bad: networkPolicyExample(OPEN, 'db'),
    good: networkPolicyExample(
      `${OPEN}
    from:
      - podSelector:
          matchLabels:
            app: web`,
      'db',
    ),
  },
  messages: {
    everyone:
      'Without "from", this rule opens {server} (TCP {port}) to every pod and every address. Allow only its clients.',
    internet:
      'This opens {server} (TCP {port}) to addresses anywhere on the internet. Allow only the ranges of its clients.',
    cluster: 'This opens {server} (TCP {port}) to every pod in every namespace. Allow only its clients.',
  },
  check(_, { report, memo }) {
    for (const [rule, { audience, server, port, peer }] of memo(findExposedPorts)) {
      if (memo(findEmptyRuleLists).has(rule)) continue
      report(audience, atEntry((peer ?? rule).path), { server, port }, { fixes: onlyOwnNamespace(rule) })
    }
  },
})

/**
 * Returns a fix that restricts a rule to its own namespace. There is none for several ports or peers: peers apply to
 * all ports, and the other ports may be public on purpose.
 */
function onlyOwnNamespace({ path, ports, peers, peersGiven }: NetworkPolicyRule): FixPlan[] {
  if (ports.length > 1 || peers.length > 1) return []
  const title = 'Allow only pods from this namespace'
  const value = [{ podSelector: {} }]
  return [
    {
      title,
      changes: [
        peersGiven ? { op: 'set', path: [...path, 'from'], value } : { op: 'insert', path, key: 'from', value },
      ],
    },
  ]
}
