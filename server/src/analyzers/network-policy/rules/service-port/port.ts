import type { Service, ServicePort, Workload } from '../../../../cluster/workload.ts'
import { selectsAll } from '../../../../objects/selectors.ts'
import { atValue } from '../../../../yaml/path.ts'
import { defineCheck } from '../../../rule.ts'
import { protocolOfPort } from '../../defaults.ts'
import { opensPort } from '../../evaluate/ports.ts'
import { targetPortNumber } from '../../lint/route-targets.ts'
import type { Peer, PolicyPort } from '../../model.ts'
import { allPolicyRules } from '../../parts.ts'
import type { PolicyContext } from '../../policy-context.ts'
import { destinationsOfRule, selectsWholeNamespace } from '../../selected-pods.ts'

export default defineCheck<PolicyContext>()({
  messages: {
    spare:
      'Port {port} has no effect: it is the port of Service "{name}". This rule already allows {target}, the port of its pods.',
    service: 'Port {port} never matches: it is the port of Service "{name}". Use {target}, the port of its pods.',
  },
  check(target, { report }) {
    for (const rule of allPolicyRules(target.policy)) {
      if (rule.incomplete || target.policy.podSelector.incomplete) continue
      if (rule.direction === 'Egress' && rule.ports.length > 1 && rule.peers.some(isEveryPod)) continue
      const wanted = rule.ports.filter(({ port, endPort }) => typeof port === 'number' && endPort === undefined)
      if (wanted.length === 0) continue
      const pods = destinationsOfRule(rule, target)
      if (pods.some(({ incomplete }) => incomplete)) continue
      const wide = selectsWholeNamespace(rule, target)
      const forwarded = forwardedPorts(pods, target)
      for (const port of wanted) {
        const portMapping = mapped(port, pods, forwarded)
        // Other pods of the namespace may listen on the port.
        if (!portMapping || (wide && opensPort(rule, protocolOfPort(port), portMapping.target))) continue
        const path = [...port.path, 'port']
        const fix = {
          title: `Change to ${portMapping.target}`,
          preferred: !wide,
          changes: [{ op: 'set' as const, path, value: portMapping.target }],
        }
        const data = { port: Number(port.port), name: portMapping.service.name, target: portMapping.target }
        if (opensPort(rule, protocolOfPort(port), portMapping.target))
          report('spare', atValue(path), data, { severity: 'hint' })
        else report('service', atValue(path), data, { ...(wide && { severity: 'information' }), fixes: [fix] })
      }
    }
  },
})

const isEveryPod = ({ namespaceSelector, podSelector }: Peer): boolean =>
  namespaceSelector !== undefined &&
  [namespaceSelector, podSelector].every(selector => !selector || selectsAll(selector))

interface Mapped {
  service: Service
  target: number
}

interface Forwarded {
  service: Service
  port: ServicePort
  /** undefined: the pod has no port with this name. */
  target: number | undefined
}

/** The ports of all Services that select one of the pods. Many policies are for the same pods. */
function forwardedPorts(pods: readonly Workload[], { cluster, lookup }: PolicyContext): readonly Forwarded[] {
  const known = cluster.memo(newForwarded)
  const forwarded =
    known.get(pods) ??
    pods.flatMap(pod =>
      lookup
        .services(pod.namespace, pod.labels)
        .filter(service => isBehind(pod, service))
        .flatMap(service => service.ports.map(port => ({ service, port, target: targetPortNumber(port, pod) }))),
    )
  known.set(pods, forwarded)
  return forwarded
}

const newForwarded = () => new WeakMap<readonly Workload[], readonly Forwarded[]>()

function mapped(wanted: PolicyPort, pods: readonly Workload[], forwarded: readonly Forwarded[]): Mapped | undefined {
  const protocol = protocolOfPort(wanted)
  const isWanted = (candidatePort: { port: number; protocol: string }) =>
    candidatePort.port === wanted.port && candidatePort.protocol === protocol
  if (pods.some(({ ports }) => ports.some(isWanted))) return undefined
  if (forwarded.some(({ target, port }) => target === wanted.port && port.protocol === protocol)) return undefined
  const forwarding = forwarded.find(({ port, target }) => isWanted(port) && target !== undefined)
  return forwarding?.target === undefined ? undefined : { service: forwarding.service, target: forwarding.target }
}

function isBehind({ labels }: Workload, { selector, incomplete }: Service): boolean {
  if (incomplete || selector.size === 0) return false
  for (const [key, value] of selector) if (labels.get(key) !== value) return false
  return true
}
