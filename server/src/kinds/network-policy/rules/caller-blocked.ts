import { atEntry } from '../../../yaml/path.ts'
import { joinDocuments } from '../../access-lists/examples.ts'
import { defineRule } from '../../rule.ts'
import { allowCaller, blockedPorts, ingressPlace } from '../allow-caller.ts'
import { namespaceOf } from '../defaults.ts'
import { networkPolicyExample, WEB_DEPLOYMENT, webService } from '../example.ts'
import type { PolicyContext } from '../policy-context.ts'

const example = (rule: string): string =>
  joinDocuments(
    networkPolicyExample(`podSelector: {}
policyTypes: [Ingress]
ingress:
  - ${rule}`),
    WEB_DEPLOYMENT,
    webService('LoadBalancer'),
  )

export default defineRule<PolicyContext>()({
  id: 'netpol/caller-blocked',
  severity: 'warning',
  docs: {
    finds:
      'Pods that do not accept the connections of their LoadBalancer or NodePort Service, ServiceMonitor, PodMonitor, admission webhook, conversion webhook or APIService.',
    why: 'Clients outside the cluster, Prometheus and kube-apiserver need a rule like any other source. Without it, visitors get timeouts, alerts never fire, and a webhook can block every change that it should check.',
    ignores:
      'Ports that a rule opens to any address range, or to pods that may be the caller; results that templates, patches or policies of other engines can change. If another port of an exposed Service is open, the severity is information.',
    fixes:
      'Opens the port to the namespace of Prometheus, or to every source for the other callers. Not applied automatically.',
    bad: example('from:\n      - podSelector: {}'),
    good: example('ports:\n      - port: 8080'),
  },
  messages: {
    outside:
      'Clients outside the cluster cannot connect to {kind} Service "{name}": no rule allows their addresses on {ports}.',
    prometheus: '{kind} "{name}" gets no metrics from "{pod}": no rule allows Prometheus on {ports}.',
    apiServer: '{kind} "{name}" fails: no rule allows kube-apiserver to reach "{pod}" on {ports}.',
  },
  check(review, { report }) {
    for (const blocked of review.blockedRoutes(review, namespaceOf(review.policy))) {
      const { caller, kind, name, object } = blocked.route
      if (caller === 'controller') continue
      const data = { kind, name, pod: blocked.pod.name, ports: blockedPorts(blocked) }
      report(caller, ingressPlace(review), data, {
        ...(caller === 'outside' && blocked.isPartlyOpen && { severity: 'information' }),
        related: [{ object, at: atEntry(blocked.backend.path), message: 'This needs the connection.' }],
        fixes: allowCaller(blocked, review),
      })
    }
  },
})
