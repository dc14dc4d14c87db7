/** Decides whether a name with a dot means a Service, a replica behind it, or a host outside the cluster. */

import type { End, PodsEnd } from '../../api/request.ts'
import { type Rejected, requestProblem } from '../model/problem.ts'
import type { RequestFiles } from '../model/request-files.ts'

/** The Services of every cluster, as SERVICE.NAMESPACE. */
const BUILT_IN_SERVICES = ['kubernetes.default', 'kube-dns.kube-system']

/** Files without a namespace can be applied to any, but hardly to one of these. */
const TOP_LEVEL_DOMAINS = ['com', 'org', 'net', 'io']

const CLUSTER_SUFFIX = /\.(?:svc|cluster\.local)$/

/** The name of a StatefulSet's pod ends with its ordinal. */
const REPLICA_NAME = /-\d+$/

/**
 * Resolves a lowercase DNS name: "web.shop.svc" and "web.shop" are a Service, "db-0.db.shop" is a pod, and "example.com" is
 * a host. Only a name with "svc" shows by itself what it is. For the others, `files` decide.
 */
export function resolveDnsName(name: string, offset: number, files: RequestFiles | undefined): End | Rejected {
  const [first = '', second = '', third = '', fourth] = name.split('.')
  if (third === 'svc' || BUILT_IN_SERVICES.includes(name)) return { namespace: second, service: first }
  if (fourth === 'svc') return { namespace: third, podName: first }
  if (CLUSTER_SUFFIX.test(name))
    return requestProblem(
      offset,
      `"${name}" is not the DNS name of a Service. Use SERVICE.NAMESPACE.svc, POD.SERVICE.NAMESPACE.svc or NAMESPACE/POD.`,
    )
  if (files?.pods?.(undefined).some(pod => pod.name === name)) return { podName: name }
  return (files && resolveShortName(name, files)) ?? { host: name }
}

/** Resolves a name that a pod's search domains would complete. Returns undefined if nothing in the files suggests that. */
function resolveShortName(name: string, files: RequestFiles): PodsEnd | undefined {
  const labels = name.split('.')
  const namespace = labels.at(-1) ?? ''
  if (labels.length > 3 || (TOP_LEVEL_DOMAINS.includes(namespace) && !files.hasNamespace?.(namespace))) return undefined
  return labels.length === 2 ? resolveServiceName(name, files) : resolveReplicaName(name, files)
}

/** Resolves SERVICE.NAMESPACE, or POD.SERVICE. */
function resolveServiceName(name: string, files: RequestFiles): PodsEnd | undefined {
  const [service = '', namespace = ''] = name.split('.')
  const matches = files.findByName?.(service, namespace) ?? []
  if (matches.some(({ kind, isReleaseName }) => kind === 'Service' && !isReleaseName)) return { namespace, service }
  if (isReplica(service, undefined, files)) return { podName: service }
  return matches.length > 0 || files.hasNamespace?.(namespace) ? { namespace, service, possibleHost: name } : undefined
}

/** Resolves POD.SERVICE.NAMESPACE. */
function resolveReplicaName(name: string, files: RequestFiles): PodsEnd | undefined {
  const [podName = '', service = '', namespace = ''] = name.split('.')
  if (isReplica(podName, namespace, files)) return { namespace, podName }
  const isNamedLikeReplica = REPLICA_NAME.test(podName)
  const isKnownNamespace = files.hasNamespace?.(namespace)
  if (!isNamedLikeReplica && !isKnownNamespace) return undefined
  if (files.findByName?.(service, namespace).some(({ kind, isReleaseName }) => kind === 'Service' && !isReleaseName))
    return { namespace, podName }
  return isNamedLikeReplica && isKnownNamespace ? { namespace, podName, possibleHost: name } : undefined
}

function isReplica(podName: string, namespace: string | undefined, files: RequestFiles): boolean {
  const matches = REPLICA_NAME.test(podName) ? (files.findByName?.(podName, namespace) ?? []) : []
  return matches.some(({ kind, name }) => kind === 'StatefulSet' && name !== podName)
}
