/**
 * Looks up the ends of a connection in the files, and decides what is true for every installation: whether a name means a host,
 * a Service or pods. What differs between installations, such as labels and ports, is left to the evaluation of each.
 */

import type { ConnectionRequest, End, PodsEnd, Request } from '../../api/request.ts'
import type { Task } from '../../base/task.ts'
import { completedTask, runSync } from '../../base/task.ts'
import { NAMESPACE_NAME_LABEL } from '../../kubernetes/names.ts'
import { endOfKind, formatEnd, isPodsEnd, parseConnectionEnd, withDefaultProtocol } from '../line/connection.ts'
import { WELL_KNOWN_ENDS } from '../line/well-known-ends.ts'
import { EXACT_LABEL, OTHER } from '../model/normalize.ts'
import type { Rejected } from '../model/problem.ts'
import { requestProblem } from '../model/problem.ts'
import type { FileNetwork, NameLookups } from '../model/request-files.ts'
import type { WrittenConnection, WrittenEnd } from '../model/written.ts'
import { resolveDnsName } from './dns-names.ts'

const NO_NETWORK: FileNetwork = {
  pods: [],
  services: [],
  hasGaps: false,
  screen: () => completedTask(true),
  hasPolicyCharts: () => completedTask(false),
  isAllowed: () => completedTask(true),
}

export const NO_FILES: NameLookups = {
  hasNamespace: () => completedTask(false),
  findNamespacesWith: () => completedTask([]),
  findPods: () => completedTask([]),
  listObjects: () => completedTask(NO_NETWORK),
  describeNetwork: () => completedTask(NO_NETWORK),
}

export function* resolveConnection(
  { portOffset = 0, ...written }: WrittenConnection,
  lookups: NameLookups,
): Task<ConnectionRequest | Rejected> {
  const from = yield* resolveWrittenEnd(written.from, lookups)
  if ('problem' in from) return from
  const to = yield* resolveWrittenEnd(written.to, lookups, from)
  if ('problem' in to) return to
  const connection = { ...written, from, to }
  if (written.portName !== undefined) {
    const message = yield* describeUnknownPortName(written.portName, to, lookups)
    return message === undefined ? connection : requestProblem(portOffset, message)
  }
  if (written.to.type !== 'well-known name') return connection
  const { listensOn } = (yield* findWellKnownEnd(written.to.wellKnownName, lookups)) ?? {}
  return { ...connection, ...withDefaultProtocol(written, listensOn) }
}

/** Resolves one end. `source` is the other end of a destination. */
export function* resolveWrittenEnd(written: WrittenEnd, lookups: NameLookups, source?: End): Task<End | Rejected> {
  if (written.type === 'DNS name') return yield* resolveDnsName(written.dnsName, lookups)
  if (written.type === 'bare host') return resolveBareHost(written.bareHost, source)
  if (written.type === 'labeled namespace') return yield* resolveLabeledNamespace(written, lookups)
  if (written.type === 'well-known name')
    return (
      (yield* findWellKnownEnd(written.wellKnownName, lookups))?.end ?? { type: 'pod', podName: written.wellKnownName }
    )
  if (written.type === 'kind or namespace') {
    const { kindOrNamespace: namespace, kind, name } = written
    return (yield* lookups.hasNamespace(namespace)) ? { type: 'pod', namespace, podName: name } : endOfKind(kind, name)
  }
  return isPodsEnd(written) ? yield* resolvePods(written, lookups) : written
}

/** Parses a source or destination such as "shop/web" without looking it up in the files. Returns undefined for invalid text. */
export function readEndWithoutFiles(text: string): End | undefined {
  return runSync(readEnd(text, NO_FILES))
}

/** Parses and resolves one end. Returns undefined if the text is not an end. */
export function* readEnd(text: string, lookups: NameLookups): Task<End | undefined> {
  const written = parseConnectionEnd({ text, offset: 0, quoted: false })
  const end = 'problem' in written ? written : yield* resolveWrittenEnd(written, lookups)
  return 'problem' in end ? undefined : end
}

/** A document or a caller of the library can give a DNS name as `podName`. */
function* resolvePods(end: PodsEnd, lookups: NameLookups): Task<End | Rejected> {
  if (end.type === 'pod' && end.namespace === undefined && end.podName.includes('.')) {
    const written = parseConnectionEnd({ text: end.podName, offset: 0, quoted: false })
    return 'problem' in written ? written : yield* resolveWrittenEnd(written, lookups)
  }
  return (yield* isUnnamedNamespace(end.namespace, lookups)) ? { ...end, hasUnnamedNamespace: true } : end
}

/** Whether a namespace is "other", and so stands for one that no file has. */
export function* isUnnamedNamespace(namespace: string | undefined, lookups: NameLookups): Task<boolean> {
  return namespace === OTHER && !(yield* lookups.hasNamespace(OTHER))
}

/** As in cluster DNS, a host without a dot is a Service in the source's namespace. */
function resolveBareHost(name: string, source: End | undefined): PodsEnd {
  if (!source || !isPodsEnd(source)) return { type: 'pod', podName: name }
  const { namespace, hasUnnamedNamespace } = source
  return {
    type: 'service',
    ...(namespace !== undefined && { namespace }),
    service: name,
    ...(hasUnnamedNamespace && { hasUnnamedNamespace }),
  }
}

/**
 * If a Namespace in the files has these labels, the end is in it, so that its policies apply too. Otherwise the end is in a
 * namespace that no file has.
 */
function* resolveLabeledNamespace(
  { labelsOfNamespace: namespaceLabels, pods, offset }: Extract<WrittenEnd, { type: 'labeled namespace' }>,
  lookups: NameLookups,
): Task<PodsEnd | Rejected> {
  const [namespace, ...others] = yield* lookups.findNamespacesWith(namespaceLabels)
  if (others.length > 0)
    return requestProblem(
      offset,
      `Several namespaces have these labels, such as ${namespace} and ${others[0]}. Name one of them.`,
    )
  if (namespace !== undefined) return { ...pods, namespace }
  const name = namespaceLabels[NAMESPACE_NAME_LABEL]
  if (name !== undefined) return { ...pods, namespace: name, namespaceLabels }
  // The policies of a real namespace "other" must not apply.
  const unusedName = (yield* lookups.hasNamespace(OTHER)) ? `${OTHER}-unnamed` : OTHER
  return { ...pods, namespace: unusedName, hasUnnamedNamespace: true, namespaceLabels }
}

/** Looks up a name such as "dns". A workload or Service of that name in the files takes precedence. */
function* findWellKnownEnd(name: string, lookups: NameLookups) {
  const wellKnown = WELL_KNOWN_ENDS.get(name)
  const { pods, services } = yield* lookups.listObjects()
  const isComponent = (namespace: string | undefined) => !!namespace && namespace === wellKnown?.namespace
  const isTaken = [...pods, ...services].some(object => object.name === name && !isComponent(object.namespace))
  return isTaken ? undefined : wellKnown
}

/** Returns the message for a port's name that no installation of the destination has. Without files, any name is accepted. */
function* describeUnknownPortName(name: string, destination: End, lookups: NameLookups): Task<string | undefined> {
  if (lookups === NO_FILES && isPodsEnd(destination)) return undefined
  const matches = isPodsEnd(destination) ? yield* lookups.findPods(destination) : []
  const names = [...new Set(matches.flatMap(match => match.listPortNames()))].filter(Boolean)
  if (names.includes(name)) return undefined
  const title = formatEnd(destination)
  return names.length > 0
    ? `${title} has no port named "${name}". Use a number, or one of its names: ${names.join(', ')}.`
    : `No file shows a named port of ${title}. Use a number from 1 to 65535 in place of "${name}".`
}

/**
 * Prepares the ends of a pasted connection to be written as a line with the same meaning. In a line, a flow's labels
 * are a selector, and the name of a host can be that of a Service.
 */
export function* withTypedEnds(request: Request, lookups: NameLookups = NO_FILES): Task<Request> {
  if (!('from' in request)) return request
  return { ...request, from: yield* toTypedEnd(request.from, lookups), to: yield* toTypedEnd(request.to, lookups) }
}

function* toTypedEnd(end: End, lookups: NameLookups): Task<End> {
  if (end.type === 'host')
    return (yield* resolveDnsName(end.host, lookups)).type === 'host' ? end : { ...end, isAbsolute: true }
  if ((end.type !== 'pod' && end.type !== 'workload') || !end.podLabels) return end
  const { namespace, podLabels } = end
  const workloads = yield* lookups.findPods({ type: 'selector', namespace, podLabels })
  const hasFurtherLabels = workloads.some(({ labels }) => labels && labels.size > Object.keys(podLabels).length)
  return hasFurtherLabels ? { ...end, podLabels: { ...podLabels, ...EXACT_LABEL } } : end
}
