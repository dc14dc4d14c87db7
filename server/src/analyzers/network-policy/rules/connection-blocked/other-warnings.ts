import { NEWEST } from '../../../../kubernetes/version.ts'
import { matchPeers } from '../../evaluate/peer.ts'
import type { IndexedPolicy } from '../../evaluate/policies.ts'
import type { TrafficSide } from '../../evaluate/selection.ts'
import { targetPortNumber } from '../../lint/route-targets.ts'
import type { PolicyContext } from '../../policy-context.ts'
import servicePortRule from '../service-port/rule.ts'
import { type Denial, toCautiousEndpoint, type WantedConnection } from './denials.ts'

/** Whether another rule already warns about the reason why the policies of one end deny a connection. */
export const isExplainedByOtherWarning = (
  { policies, side }: Denial,
  connection: WantedConnection,
  context: PolicyContext,
): boolean => policies.some(indexed => hasServicePortWarning(indexed, side, connection, context))

/** Whether netpol/service-port warns about a port that was written for this connection. */
function hasServicePortWarning(
  indexed: IndexedPolicy,
  side: TrafficSide,
  { from, to, port, service }: WantedConnection,
  context: PolicyContext,
): boolean {
  const { policy, object } = indexed
  const peer = toCautiousEndpoint(side === 'ingress' ? from : to, context)
  const servicePorts = service.ports.filter(servicePort => targetPortNumber(servicePort, to) === port.port)
  const paths = policy[side]
    .filter(rule => matchPeers(rule, peer, indexed) !== false)
    .flatMap(rule => rule.ports)
    .filter(written => servicePorts.some(servicePort => servicePort.port === written.port))
    .map(written => [...written.path, 'port'].join())
  if (paths.length === 0) return false
  const findings = servicePortRule.run({ ...context, policy, object }, NEWEST)
  return findings.some(({ severity, at }) => severity === 'warning' && paths.includes(at.path.join()))
}
