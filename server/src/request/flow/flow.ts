/** The model of a Hubble flow, shared by the text and JSON parsers. */

import type { Entity } from '../../api/request.ts'
import { formatEnd, parseConnectionEnd, parseProtocolAndPort, withDefaultProtocol } from '../line/connection.ts'
import type { Rejected } from '../model/problem.ts'
import type { Word } from '../model/words.ts'
import type { WrittenConnection, WrittenEnd } from '../model/written.ts'

/** One packet, from its sender to its receiver. */
export interface Flow {
  source: FlowEnd
  destination: FlowEnd
  /** As Hubble writes it, such as TCP or ICMPv4. */
  protocol: string
  isReply: boolean
  /**
   * What the policies did. 'audited' means that only Cilium's audit mode let the packet pass. Undefined for other drops,
   * and for a forwarded packet that may be a reply, because its destination may be the client.
   */
  verdict: 'forwarded' | 'audited' | 'dropped' | undefined
}

export interface FlowEnd {
  /** NAMESPACE/POD, NAMESPACE/KIND/NAME, a DNS name or an address. */
  name: string
  /** "" if the flow has none. */
  port: string
  /** Cilium's reserved identities, such as "world". A node can also be "kube-apiserver". */
  identities: readonly string[]
  podLabels?: Record<string, string> | undefined
  namespaceLabels?: Record<string, string> | undefined
}

/**
 * Checks whether a policy denied the flow. Replies do not count: policies are stateful, so a dropped reply means that
 * the connection is no longer tracked.
 */
export const isDeniedFlow = ({ verdict, isReply }: Flow): boolean =>
  (verdict === 'dropped' || verdict === 'audited') && !isReply

/** Checks whether the packet passed the policies, or their audit mode. */
const isPassedFlow = ({ verdict }: Flow): boolean => verdict === 'forwarded' || verdict === 'audited'

/** The connection that a packet belongs to. */
export function connectionOfFlow(flow: Flow): WrittenConnection | Rejected {
  const [client, server] = flow.isReply ? [flow.destination, flow.source] : [flow.source, flow.destination]
  const service = parseProtocolAndPort([flow.protocol, server.port].filter(text => text !== '').map(toWord))
  if ('problem' in service) return service
  const from = endOf(client)
  if ('problem' in from) return from
  const to = endOf(server)
  if ('problem' in to) return to
  const outcome = { ...(isDeniedFlow(flow) && { wasDenied: true }), ...(isPassedFlow(flow) && { wasAllowed: true }) }
  return { from, to, ...withDefaultProtocol(service), isPasted: true, usesCilium: true, ...outcome }
}

const toWord = (text: string): Word => ({ text, offset: 0, quoted: false })

const ENTITIES: readonly Entity[] = ['host', 'remote-node', 'ingress']

/**
 * Converts an endpoint of a Hubble flow to a connection's source or destination. A pod name loses its generated suffix,
 * so that it matches the workload in the files.
 */
function endOf({ name, identities, podLabels, namespaceLabels }: FlowEnd): WrittenEnd | Rejected {
  if (identities.includes('kube-apiserver')) return { type: 'pod', podName: 'kube-apiserver' }
  // Hubble always starts with the namespace, and no file can make a host of the world a Service.
  const qualifiedName = name.replace(/^([^/]+)\/([^/]+)$/, '$1/pod/$2')
  const end = parseConnectionEnd(toWord(qualifiedName))
  if ('problem' in end) return end
  if (end.type === 'DNS name' && identities.includes('world')) return { type: 'host', host: end.dnsName }
  if (end.type === 'address') {
    const entity = ENTITIES.find(candidate => identities.includes(candidate))
    return { ...end, ...(entity && { entity }) }
  }
  if (end.type !== 'pod' && end.type !== 'workload') return end
  const podName = end.type === 'pod' && { podName: end.podName.replace(REVISION_SUFFIX, '') }
  return {
    ...end,
    ...podName,
    ...(podLabels && { podLabels }),
    ...(namespaceLabels && { namespaceLabels }),
  }
}

/** The characters of the names that Kubernetes generates (k8s.io/apimachinery pkg/util/rand). */
const GENERATED = '[bcdfghjklmnpqrstvwxz2456789]'

/** A Deployment adds a hash to the names of its pods, and a CronJob the time. The rest is the name of the workload. */
const REVISION_SUFFIX = new RegExp(`-(?:${GENERATED}{8,10}|\\d{8,11})-${GENERATED}{5}$`)

/**
 * The suffix of a DaemonSet's or Job's pods. It is ignored only for deduplication, because real names such as
 * "apache-httpd" also match.
 */
const RANDOM_SUFFIXES = new RegExp(`-${GENERATED}{5}(?= )`, 'g')

/** Returns a deduplication key that is equal for all flows between two workloads on one port. */
export const flowKey = ({ from, to, protocol, port }: WrittenConnection): string =>
  `${nameOf(from)} ${nameOf(to)} ${protocol} ${port}`.replace(RANDOM_SUFFIXES, '-*')

function nameOf(end: WrittenEnd): string {
  const isNamed = end.type === 'pod' || end.type === 'workload' || end.type === 'address'
  return isNamed ? formatEnd(end) : JSON.stringify(end)
}

/** Like `flowKey`, but also distinguishes the flows' verdicts, and the labels that policies select. */
export function labeledFlowKey(connection: WrittenConnection): string {
  const { from, to, wasAllowed, wasDenied } = connection
  const labels = [from, to].map(end =>
    end.type === 'pod' || end.type === 'workload' ? [end.podLabels, end.namespaceLabels] : [],
  )
  return JSON.stringify([flowKey(connection), wasAllowed, wasDenied, labels])
}
