import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import { atEntry } from '../../../../yaml/path.ts'
import { defineCheck } from '../../../contract/rule.ts'
import type { PolicyContext } from '../../analysis/policy-context.ts'
import { API_SERVER_ENTITY } from '../../evaluate/api-server.ts'
import { namespaceOfPolicy } from '../../model/defaults.ts'
import { allowEntityAdvice } from '../../model/words.ts'
import { allowCallerFixes, formatBlockedPorts, missingIngressPlace } from './allow-caller.ts'

export default defineCheck<PolicyContext>()({
  messages: {
    outside:
      'Clients outside the cluster cannot connect to {kind} Service "{name}": no rule allows their addresses on {ports}.',
    prometheus: '{kind} "{name}" gets no metrics from "{pod}": no rule allows Prometheus on {ports}.',
    apiServer: '{kind} "{name}" fails: no rule allows kube-apiserver to reach "{pod}" on {ports}.',
    controller:
      '{kind} "{name}" fails for Service "{service}": no rule allows the ingress controller to reach these pods on {ports}.',
    relayed:
      '{kind} "{name}" fails unless kube-apiserver connects through a pod: selectors do not match its node. {advice} on {ports}.',
    inside: '{kind} "{name}" only works if {caller} runs in this namespace: no rule allows other sources on {ports}.',
  },
  check(context, { report }) {
    for (const blocked of context.blockedRoutes(context, namespaceOfPolicy(context.policy))) {
      const { route, backend, pod, isOpenInside, isPartlyOpen } = blocked
      const { caller, kind, name, object } = route
      const data = {
        kind,
        name,
        pod: pod.name,
        service: backend.service,
        ports: formatBlockedPorts(blocked),
        advice: context.index.isCilium ? allowEntityAdvice(`the entity ${API_SERVER_ENTITY}`) : 'Allow its addresses',
        caller: caller === 'prometheus' ? 'Prometheus' : 'its controller',
      }
      const message =
        caller === 'controller' ? `This sends requests to Service "${backend.service}".` : 'This needs the connection.'
      const mayWork = isOpenInside
        ? caller !== 'controller' || hasEntrance(context.cluster, pod.namespace)
        : caller === 'outside' && isPartlyOpen
      const inside = caller === 'apiServer' ? 'relayed' : 'inside'
      report(isOpenInside ? inside : caller, missingIngressPlace(context), data, {
        ...(mayWork && { severity: 'information' }),
        related: [{ object, at: atEntry(backend.path), message }],
        fixes: allowCallerFixes(blocked, context),
      })
    }
  },
})

/**
 * Checks whether a namespace accepts traffic from outside the cluster, which suggests that it may host an ingress
 * controller.
 */
const hasEntrance = (cluster: ManifestIndex, namespace: string): boolean =>
  cluster.servicesIn(namespace).some(({ type }) => type === 'LoadBalancer' || type === 'NodePort') ||
  cluster.workloadsIn(namespace).some(({ hostNetwork }) => hostNetwork)
