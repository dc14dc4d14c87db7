import { joinDocuments } from '../../../access-lists/examples.ts'
import { defineRule } from '../../../contract/rule.ts'
import type { PolicyContext } from '../../analysis/policy-context.ts'
import missingDnsRule from '../cilium/missing-dns-rule.ts'
import { networkPolicyExample, WEB_DEPLOYMENT } from '../example.ts'
import noDnsRule from './no-dns-rule.ts'
import noEgressRules from './no-egress-rules.ts'
import udpOnly from './udp-only.ts'

const TO_WEB = `podSelector: {}
policyTypes: [Egress]
egress:
  - to:
      - podSelector:
          matchLabels:
            app: web
    ports:
      - port: 8080`

const TO_DNS = `
  - to:
      - namespaceSelector:
          matchLabels:
            kubernetes.io/metadata.name: kube-system
        podSelector:
          matchLabels:
            k8s-app: kube-dns
    ports:
      - port: 53
        protocol: UDP
      - port: 53
        protocol: TCP`

export default defineRule<PolicyContext>()({
  id: 'netpol/dns-blocked',
  severity: 'warning',
  docs: {
    finds: "A policy that keeps its pods from using the cluster's DNS.",
    why:
      "Pods that are isolated for egress can only reach the destinations that a rule allows, and the cluster DNS is no exception. A rule that allows a database is of little use if the database's name does not resolve. DNS uses UDP, and TCP for large responses. A port without a protocol allows only TCP.\n\n" +
      'Deny rules can also block DNS. In an admin policy, such as a ClusterNetworkPolicy, a Deny rule for 0.0.0.0/0 also matches the DNS pods. In a Cilium policy, an egress deny rule isolates the pods, so all egress that no rule allows is blocked.\n\n' +
      "Cilium's toFQDNs allows nothing unless a policy for the same pods has rules.dns, because Cilium learns the addresses of names through that dns rule. A missing dns rule is reported once: at the rule that opens port 53, or at toFQDNs if no rule opens that port.\n\n" +
      'The severity is information if only TCP is missing, or if the pods may not need DNS. For example, the policy has no egress rules, or allows only IP addresses and kube-apiserver. The severity is also information if other policies allow DNS for most of the selected pods, or if the checked files contain no workload and no other policy in the namespace.',
    exceptions: [
      'The policy is a default deny: it has no rules, and selects all pods of the namespace.',
      'The policy blocks all ingress and all egress of its pods.',
      'A rule allows port 53 to a destination that Whichrule does not know. That destination may be a custom DNS server.',
      'The dns rule that toFQDNs needs may be in a source that Whichrule has not read, such as a remote chart. The missing dns rule is still reported if a rule in the checked files opens port 53 for these pods.',
    ],
    fixes:
      'The quick fix adds the missing part: an egress rule for the DNS pods in kube-system, the other protocol for the DNS port, or a Cilium dns rule for all names. Of these fixes, "whichrule check --fix --unsafe" only applies the fix that adds TCP next to UDP.',
    bad: joinDocuments(networkPolicyExample(TO_WEB), WEB_DEPLOYMENT),
    good: joinDocuments(networkPolicyExample(TO_WEB + TO_DNS), WEB_DEPLOYMENT),
  },
  checks: [noDnsRule, noEgressRules, udpOnly, missingDnsRule],
})
