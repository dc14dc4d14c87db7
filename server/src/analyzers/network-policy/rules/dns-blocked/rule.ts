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
    why: 'Pods that are isolated for egress reach only what a rule allows, and the cluster DNS runs in pods too. A rule for a database is of little use if its name does not resolve. DNS uses UDP, and TCP for large responses. A port without a protocol is TCP only. In a policy for administrators, a Deny rule for 0.0.0.0/0 also matches the DNS pods. In a policy of Cilium, a deny rule also isolates the pods. Its toFQDNs allows nothing unless a policy for the same pods has rules.dns, through which Cilium learns the addresses. This is reported once, at the rule that opens port 53, or else at toFQDNs.',
    exceptions: [
      'A default deny for the whole namespace, a policy that blocks both directions completely, and rules for port 53 with unknown peers, which may be a custom DNS server. The severity is information if only TCP is missing, if the policy has no egress rules or only rules for addresses and kube-apiserver, if other policies allow DNS for most of the pods, or if the files contain nothing else of the namespace. If no rule opens port 53, toFQDNs is not reported while a remote chart or another unknown source may have the dns rule. If only its own policy opens the port, it is then information.',
    ],
    fixes:
      'Adds a rule for the DNS pods in kube-system, the missing protocol, or a dns rule for all names. Only TCP next to UDP is a preferred fix.',
    bad: joinDocuments(networkPolicyExample(TO_WEB), WEB_DEPLOYMENT),
    good: joinDocuments(networkPolicyExample(TO_WEB + TO_DNS), WEB_DEPLOYMENT),
  },
  checks: [noDnsRule, noEgressRules, udpOnly, missingDnsRule],
})
