/** Decides whether a name with a dot means a Service, a replica behind it, or a host outside the cluster. */

import type { End, PodsEnd } from '../../api/request.ts'
import { type Rejected, requestProblem } from '../model/problem.ts'
import type { NameMatch, RequestFiles } from '../model/request-files.ts'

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
  if (fourth === 'svc') return (files && findPodBehindService(name, files)) ?? { namespace: third, podName: first }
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
  if (matches.some(isService)) return { namespace, service }
  if (REPLICA_NAME.test(service) && hasPod(service, undefined, files)) return { podName: service }
  return matches.length > 0 || files.hasNamespace?.(namespace) ? { namespace, service, possibleHost: name } : undefined
}

/** Resolves POD.SERVICE.NAMESPACE. A name such as "api.shop.de" is a host, even if a chart has a Service "shop". */
function resolveReplicaName(name: string, files: RequestFiles): PodsEnd | undefined {
  const [podName = '', , namespace = ''] = name.split('.')
  const isKnownNamespace = files.hasNamespace?.(namespace)
  const isNamedLikeReplica = REPLICA_NAME.test(podName)
  if (!isKnownNamespace && !isNamedLikeReplica && !hasPod(podName, namespace, files)) return undefined
  const possiblePod = isNamedLikeReplica && isKnownNamespace ? { namespace, podName, possibleHost: name } : undefined
  return findPodBehindService(name, files) ?? possiblePod
}

/** Finds the pod in POD.SERVICE.NAMESPACE. If no workload has such pods, it is one of the Service's. */
function findPodBehindService(name: string, files: RequestFiles): PodsEnd | undefined {
  const [podName = '', service = '', namespace = ''] = name.split('.')
  if (hasPod(podName, namespace, files)) return { namespace, podName }
  return files.findByName?.(service, namespace).some(isService) ? { namespace, service } : undefined
}

const isService = ({ kind, isReleaseName }: NameMatch): boolean => kind === 'Service' && !isReleaseName

/** Checks whether a workload creates a pod with this name, as the StatefulSet "db" does for "db-0". */
const hasPod = (podName: string, namespace: string | undefined, files: RequestFiles): boolean =>
  podName.includes('-') && (files.findByName?.(podName, namespace) ?? []).some(({ name }) => name !== podName)
