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
    why:
      'Ingress controllers, clients outside the cluster, Prometheus and kube-apiserver need an ingress rule like any other source. Without that rule, visitors get timeouts, alerts never fire, and an unreachable webhook can block every change that it should check. Whichrule infers these callers from Ingresses, Gateway routes, OpenShift Routes, exposed Services, Prometheus monitors, webhook configurations and APIServices.\n\n' +
      'Pods that call kube-apiserver need an egress rule for it. Selectors do not match kube-apiserver, because it has the address of a node, and most network plugins do not match its cluster IP. "kubectl get endpointslice kubernetes -n default" shows the addresses and the port to allow.\n\n' +
      'Whichrule assumes that a pod may call kube-apiserver if its service account has a role and the token is mounted. Blocked egress is then reported with the severity information. The severity is warning if a container flag also enables leader election, or if an egress rule is clearly meant for kube-apiserver but does not match it.\n\n' +
      "Blocked ingress has the severity information if the caller may still get through. For example, the port is open to all pods of the namespace, and Prometheus or the ingress controller may run there. Or the port is open to pods that may relay kube-apiserver's connections, as Konnectivity does. The severity is also information if an exposed Service has another port that is open.",
    exceptions: [
      'An ingress rule opens the port to an ipBlock, or to pods that may be the caller.',
      'A deny rule in an admin policy or a Cilium policy blocks egress to kube-apiserver. Whichrule assumes that this is intended.',
      'The only sign that a pod calls kube-apiserver is a role of the service account "default", which many pods share.',
      'The result may depend on something that Whichrule cannot evaluate, such as an unrendered template, a patch, a remote chart or a Calico policy.',
    ],
    fixes:
      "For blocked ingress, the quick fix opens the port to every source. If the caller is Prometheus and the checked files contain a Prometheus object, the fix opens the port only to that object's namespace. For blocked egress, the quick fix allows kube-apiserver's ports (by default TCP 443 and 6443) to every destination. In a Cilium policy, it allows these ports only to the entity kube-apiserver. These fixes are not applied automatically.",
    bad: example('from:\n      - podSelector: {}', 'namespaceSelector: {}'),
    good: example('ports:\n      - port: 8080', 'ipBlock:\n          cidr: 192.0.2.8/29'),
  },
  checks: [incoming, apiServer, apiClient],
})
