/** What the text of a name with a dot shows about it, without any files. */

import type { Connection, HostEnd } from '../../api/request.ts'
import { type Rejected, requestProblem } from '../model/problem.ts'
import type { WrittenEnd } from '../model/written.ts'

/** The Services of every cluster, as SERVICE.NAMESPACE. */
const BUILT_IN_SERVICES = ['kubernetes.default', 'kube-dns.kube-system']

/** Files without a namespace can be applied to any, but hardly to one of these. */
export const NEVER_NAMESPACES = ['com', 'org', 'net', 'io']

/** Public names have these endings, or the two letters of a country. */
const PUBLIC_ENDINGS = [...NEVER_NAMESPACES, 'edu', 'gov', 'info', 'app', 'dev']

const CLUSTER_SUFFIX = /\.(?:svc|cluster\.local)$/

/** The name of a StatefulSet's pod ends with its ordinal. */
export const REPLICA_NAME = /-\d+$/

/** Reads a lowercase DNS name. As in DNS, no search domain completes a name that is absolute, which means that it had a final dot. */
export function parseDnsName(name: string, isAbsolute: boolean, offset: number): WrittenEnd | Rejected {
  const [first = '', second = '', third, fourth] = name.split('.')
  if (third === 'svc' || (BUILT_IN_SERVICES.includes(name) && !isAbsolute))
    return { type: 'service', namespace: second, service: first }
  if (fourth === 'svc') return { type: 'DNS name', dnsName: name }
  if (CLUSTER_SUFFIX.test(name))
    return requestProblem(
      offset,
      `"${name}" is not the DNS name of a Service. Use SERVICE.NAMESPACE.svc, POD.SERVICE.NAMESPACE.svc or NAMESPACE/POD.`,
    )
  return isAbsolute ? { type: 'host', host: name, isAbsolute } : { type: 'DNS name', dnsName: name }
}

/** Returns the namespace that a name has if it is SERVICE.NAMESPACE, or REPLICA.SERVICE.NAMESPACE. */
export function readPossibleNamespace(name: string): string | undefined {
  const [first = '', ...rest] = name.split('.')
  return rest.length === 1 || (rest.length === 2 && REPLICA_NAME.test(first)) ? rest.at(-1) : undefined
}

/** Whether a name is in the cluster or a host if the files do not tell, as "collector.telemetry" is, but not "example.de". */
export function hasTwoReadings(name: string): boolean {
  const ending = readPossibleNamespace(name)
  if (ending === undefined) return false
  const isCountry = ending.length === 2 && ending !== 'db'
  return !isCountry && !PUBLIC_ENDINGS.includes(ending)
}

/** Formats a host so that it is read as one again. */
export const formatHost = ({ host, isAbsolute }: HostEnd): string =>
  isAbsolute || hasTwoReadings(host) ? `${host}.` : host

/** Lists the names of a connection that can be in the cluster or a host. */
export const listPossibleHosts = ({ from, to }: Connection): string[] =>
  [from, to].flatMap(end => (end.type === 'pod' || end.type === 'service' ? (end.possibleHost ?? []) : []))
