import { memoize } from '../../../../base/memoize.ts'
import type { Service } from '../../../../cluster/workload.ts'
import { type Cidr, containsIp, parseCidr } from '../../../../kubernetes/cidr.ts'
import type { Change, FixPlan, Json } from '../../../../yaml/change.ts'
import { atValue } from '../../../../yaml/path.ts'
import { defineCheck } from '../../../contract/rule.ts'
import type { PolicyContext } from '../../analysis/policy-context.ts'
import { namespaceOfPolicy, protocolOfPort } from '../../model/defaults.ts'
import type { NetworkPolicyRule, Peer } from '../../model/model.ts'
import { buildPodPeer } from '../../model/peer-values.ts'

/** A range with this prefix length or a longer one was written for the addresses in it. */
const NARROW = 24

export default defineCheck<PolicyContext>()({
  messages: {
    endpoints:
      '{cidr} contains the cluster IP of Service "{service}", which most network plugins never match. Allow the addresses and ports of its endpoints.',
    service:
      '{cidr} contains the cluster IP of Service "{service}", which most network plugins never match. Allow its pods with a podSelector.',
  },
  check({ policy, cluster }, { report }) {
    const podsOf = memoize(({ selector, namespace }: Service) =>
      buildPodPeer(selector, namespace, namespaceOfPolicy(policy)),
    )
    const peers = policy.egress.flatMap(rule => rule.peers.map(peer => ({ rule, peer })))
    for (const { rule, peer } of peers) {
      const { ipBlock } = peer
      const cidr = ipBlock && parseCidr(ipBlock.cidr)
      if (!ipBlock || !cidr || !isNarrow(cidr)) continue
      const service = cluster.services.find(({ clusterIPs }) => clusterIPs.some(ip => containsIp(cidr, ip)))
      if (!service) continue
      const data = { cidr: cidr.text, service: `${service.namespace}/${service.name}` }
      const fixes = selectServicePodsFixes(service, rule, peer, podsOf)
      report(service.selector.size > 0 ? 'service' : 'endpoints', atValue([...ipBlock.path, 'cidr']), data, { fixes })
    }
  },
})

const isNarrow = ({ family, prefix }: Cidr): boolean => prefix >= (family === 4 ? NARROW : 120)

/**
 * Returns a fix that replaces an ipBlock with the Service's selector, and its ports with the targetPorts. There is no
 * fix if that would change the ports for other peers.
 */
function selectServicePodsFixes(
  service: Service,
  rule: NetworkPolicyRule,
  { path }: Peer,
  podsOf: (service: Service) => Json,
): FixPlan[] {
  const { selector, name, incomplete } = service
  const ports = changedPorts(service, rule)
  if (incomplete || rule.incomplete || selector.size === 0 || (ports.length > 0 && rule.peers.length > 1)) return []
  const changes: Change[] = [{ op: 'set', path, value: podsOf(service) }, ...ports]
  return [{ title: `Select the pods of Service ${name}`, changes }]
}

/** Replaces the Service's ports with those of its pods. */
const changedPorts = ({ ports }: Service, rule: NetworkPolicyRule): Change[] =>
  rule.ports.flatMap(port => {
    const shown = ports.find(
      servicePort => servicePort.port === port.port && servicePort.protocol === protocolOfPort(port),
    )
    const targetPort = shown?.targetPort
    if (targetPort === undefined || targetPort === port.port) return []
    return [{ op: 'set', path: [...port.path, 'port'], value: targetPort }]
  })
