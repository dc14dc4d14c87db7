import { joinDocuments } from '../../../access-lists/examples.ts'
import { defineRule } from '../../../contract/rule.ts'
import type { PolicyContext } from '../../analysis/policy-context.ts'
import { networkPolicyExample, WEB_DEPLOYMENT, webServiceExample } from '../example.ts'
import apiClient from './api-client.ts'
import apiServer from './api-server.ts'
import incoming from './incoming.ts'

const example = (from: string, to: string): string =>
  joinDocuments(
    networkPolicyExample(`podSelector: {}
policyTypes: [Ingress, Egress]
ingress:
  - ${from}
egress:
  - to:
      - ${to}
    ports:
      - port: 6443`),
    WEB_DEPLOYMENT,
    webServiceExample('LoadBalancer'),
  )

export default defineRule<PolicyContext>()({
  id: 'netpol/caller-blocked',
  severity: 'warning',
  docs: {
    finds:
      'A policy that blocks infrastructure traffic, such as connections from an ingress controller or to kube-apiserver.',
    why: 'Ingress controllers, clients outside the cluster, Prometheus and kube-apiserver need a rule like any other source. Without it, visitors get timeouts, alerts never fire, and a webhook can block every change that it should check. A pod may need kube-apiserver if its service account has a role and the token is mounted. It certainly does if a flag also enables leader election. Selectors do not match kube-apiserver, which has the address of a node, and most network plugins do not match its cluster IP. "kubectl get endpointslice kubernetes -n default" shows the addresses and the port to allow. Ingresses, Gateway routes, OpenShift Routes, exposed Services, monitors, webhooks and APIServices are checked.',
    exceptions: [
      'Ports that a rule opens to an address range or to pods that may be the caller, and results that templates, patches, remote sources or policies of other engines can change. A deny rule for kube-apiserver counts as intended, and a role of the account "default" does not show that a pod needs kube-apiserver. The severity is information if only a role suggests that a pod calls kube-apiserver; if the port is open to all pods of the same namespace, where Prometheus may run, or a controller if the namespace has an exposed Service or a pod with hostNetwork; if another port of an exposed Service is open; if the port is open to pods through which kube-apiserver may connect, as with Konnectivity; and if an egress rule for port 443 may be meant for pods.',
    ],
    fixes:
      'Opens the port to the namespace of a Prometheus object in the checked files, or else to every source. For kube-apiserver, allows TCP 443 and 6443 to every destination, or in a policy of Cilium to the entity kube-apiserver. Not applied automatically.',
    bad: example('from:\n      - podSelector: {}', 'namespaceSelector: {}'),
    good: example('ports:\n      - port: 8080', 'ipBlock:\n          cidr: 192.0.2.8/29'),
  },
  checks: [incoming, apiServer, apiClient],
})
