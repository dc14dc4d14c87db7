import { parseCidr } from '../../../kubernetes/cidr.ts'
import { atValue } from '../../../yaml/path.ts'
import { defineRule } from '../../contract/rule.ts'
import { createBlockRangeTest } from '../analysis/covers.ts'
import { findEmptyRuleLists } from '../analysis/empty-lists.ts'
import { mayDenyTcpPort } from '../analysis/pod-policies.ts'
import type { PolicyContext } from '../analysis/policy-context.ts'
import { sampleAddressEndpoint } from '../analysis/sample-ends.ts'
import { selectedPods } from '../analysis/selected-pods.ts'
import { opensPort } from '../evaluate/ports.ts'
import { isolatesDirection } from '../model/defaults.ts'
import { addExceptRanges } from '../model/peer-values.ts'
import { networkPolicyExample } from './example.ts'

const ADDRESS = '169.254.169.254/32'
/** The author of a narrower range probably knew that it includes this address. */
const WIDE = 8

export default defineRule<PolicyContext>()({
  id: 'netpol/metadata-reachable',
  preset: 'security',
  severity: 'information',
  docs: {
    finds: 'An egress rule whose address range includes the cloud metadata endpoint.',
    why: 'At 169.254.169.254, most clouds return information about the node, including credentials. A rule for "the internet" is rarely meant to include this address, and an attacker in a pod tries it first. The severity is only information, because the files do not show whether the cluster runs in a cloud.',
    exceptions: [
      'The rule does not allow TCP port 80.',
      'The range is narrower than /8, such as 169.254.0.0/16. Its author probably included the address on purpose.',
      'The policy also has an egress rule without "to" that allows TCP port 80, so excluding the address would not block it.',
      'A deny rule in an admin policy or a Cilium policy blocks the address for all selected pods.',
    ],
    fixes:
      'The quick fix adds 169.254.169.254/32 to "except". The fix is not applied automatically, because some pods get their credentials from this address.',
    bad: networkPolicyExample(
      `podSelector:
  matchLabels:
    app: crawler
policyTypes: [Egress]
egress:
  - to:
      - ipBlock:
          cidr: 0.0.0.0/0`,
      'internet',
    ),
    good: networkPolicyExample(
      `podSelector:
  matchLabels:
    app: crawler
policyTypes: [Egress]
egress:
  - to:
      - ipBlock:
          cidr: 0.0.0.0/0
          except: [169.254.169.254/32]`,
      'internet',
    ),
  },
  messages: {
    reachable:
      'This range includes 169.254.169.254, where most clouds return node credentials. Exclude it unless the pods need them.',
  },
  check(context, { report, memo }) {
    const { policy } = context
    const address = parseCidr(ADDRESS)
    if (policy.incomplete || !address || !isolatesDirection(policy, 'Egress')) return
    const rules = policy.egress.filter(rule => opensPort(rule, 'TCP', 80))
    if (rules.some(({ peers }) => peers.length === 0)) return
    const isDenied = () =>
      selectedPods(context).every(pod =>
        mayDenyTcpPort(pod, 'Egress', sampleAddressEndpoint(address.address), 80, context),
      )
    for (const rule of rules) {
      if (memo(findEmptyRuleLists).has(rule)) continue
      for (const { ipBlock } of rule.peers) {
        if (!ipBlock || (parseCidr(ipBlock.cidr)?.prefix ?? 32) > WIDE || !createBlockRangeTest(ipBlock)(address))
          continue
        if (isDenied()) return
        const fixes = [{ title: `Exclude ${ADDRESS}`, changes: addExceptRanges(ipBlock, [ADDRESS]) }]
        report('reachable', atValue([...ipBlock.path, 'cidr']), {}, { fixes })
      }
    }
  },
})
