/** Decides whether a name with a dot means a Service, a replica behind it, or a host outside the cluster. */

import type { End, PodsEnd } from '../../api/request.ts'
import type { Task } from '../../base/task.ts'
import { hasTwoReadings, NEVER_NAMESPACES, REPLICA_NAME } from '../line/dns-names.ts'
import type { NameLookups, PodsMatch } from '../model/request-files.ts'

/** Resolves a lowercase DNS name: "web.shop" is a Service, "db-0.db.shop" is a pod, and "example.com" is a host. */
export function* resolveDnsName(name: string, lookups: NameLookups): Task<End> {
  const [podName = '', , namespace = '', fourth] = name.split('.')
  if (fourth === 'svc') return (yield* findPodBehindService(name, lookups)) ?? { type: 'pod', namespace, podName }
  const { pods } = yield* lookups.listObjects()
  if (pods.some(pod => pod.name === name)) return { type: 'pod', podName: name }
  return (yield* resolveShortName(name, lookups)) ?? { type: 'host', host: name }
}

/** Resolves a name that a pod's search domains would complete. Returns undefined if it is a host. */
function* resolveShortName(name: string, lookups: NameLookups): Task<PodsEnd | undefined> {
  const labels = name.split('.')
  const namespace = labels.at(-1) ?? ''
  if (labels.length > 3) return undefined
  if (NEVER_NAMESPACES.includes(namespace) && !(yield* lookups.hasNamespace(namespace))) return undefined
  return yield* (labels.length === 2 ? resolveServiceName : resolveReplicaName)(name, lookups)
}

/** Resolves SERVICE.NAMESPACE, or POD.SERVICE. */
function* resolveServiceName(name: string, lookups: NameLookups): Task<PodsEnd | undefined> {
  const [service = '', namespace = ''] = name.split('.')
  const matches = yield* lookups.findPods({ type: 'service', namespace, service })
  if (matches.some(isService)) return { type: 'service', namespace, service }
  if (REPLICA_NAME.test(service) && (yield* hasReplica({ podName: service }, lookups)))
    return { type: 'pod', podName: service }
  const mayBeService = hasTwoReadings(name) || matches.length > 0 || (yield* lookups.hasNamespace(namespace))
  return mayBeService ? { type: 'service', namespace, service, possibleHost: name } : undefined
}

/** Resolves POD.SERVICE.NAMESPACE. A name such as "api.shop.de" is a host, even if a chart has a Service "shop". */
function* resolveReplicaName(name: string, lookups: NameLookups): Task<PodsEnd | undefined> {
  const [podName = '', , namespace = ''] = name.split('.')
  const isKnownNamespace = yield* lookups.hasNamespace(namespace)
  const isNamedLikeReplica = REPLICA_NAME.test(podName)
  if (!isKnownNamespace && !isNamedLikeReplica && !(yield* hasReplica({ namespace, podName }, lookups)))
    return undefined
  const mayBePod = isNamedLikeReplica && (isKnownNamespace || hasTwoReadings(name))
  const possiblePod: PodsEnd | undefined = mayBePod
    ? { type: 'pod', namespace, podName, possibleHost: name }
    : undefined
  return (yield* findPodBehindService(name, lookups)) ?? possiblePod
}

/** Finds the pod in POD.SERVICE.NAMESPACE. If no workload has such pods, it is one of the Service's. */
function* findPodBehindService(name: string, lookups: NameLookups): Task<PodsEnd | undefined> {
  const [podName = '', service = '', namespace = ''] = name.split('.')
  if (yield* hasReplica({ namespace, podName }, lookups)) return { type: 'pod', namespace, podName }
  return (yield* lookups.findPods({ type: 'service', namespace, service })).some(isService)
    ? { type: 'service', namespace, service }
    : undefined
}

const isService = ({ kind, isReleaseName }: PodsMatch): boolean => kind === 'Service' && !isReleaseName

/** Checks whether a workload creates a pod with this name, as the StatefulSet "db" does for "db-0". */
function* hasReplica(pod: { namespace?: string; podName: string }, lookups: NameLookups): Task<boolean> {
  return (
    pod.podName.includes('-') &&
    (yield* lookups.findPods({ type: 'pod', ...pod })).some(({ name }) => name !== pod.podName)
  )
}
