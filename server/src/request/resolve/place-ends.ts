/** Gives the namespace that the user chose with -n to the ends of a connection that name none. */

import type { End, ParsedRequest, PodsEnd, Request } from '../../api/request.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { isPodsEnd, nameOfEnd, namespaceOfEnd } from '../line/connection.ts'
import { isWellKnownName } from '../line/well-known-ends.ts'
import { ANY_NAMESPACE } from '../model/normalize.ts'
import type { NameLookups } from '../model/request-files.ts'

/**
 * Makes "web -> db" with `-n prod` mean prod/web and prod/db. It runs before targets are chosen, so that the overlay of
 * another namespace does not answer. The namespace of a configuration must not be passed: it does not narrow a question.
 */
export function* placeEnds(
  parsed: ParsedRequest,
  namespace: string | undefined,
  lookups: NameLookups | undefined,
): Task<ParsedRequest> {
  if ('problem' in parsed || !isOneNamespace(namespace) || !lookups) return parsed
  return { ...parsed, requests: yield* mapTask(parsed.requests, request => placeRequest(request, namespace, lookups)) }
}

/** Like `placeEnds`, for the one end that `reach --workload` names. */
export function* placeOnlyEnd(end: PodsEnd, namespace: string | undefined, lookups: NameLookups): Task<PodsEnd> {
  if (!isOneNamespace(namespace) || !isBare(end)) return end
  const namespaces = yield* findNamespacesOf(end, namespace, lookups)
  return namespaces.some(candidate => candidate !== namespace) ? { ...end, namespace } : end
}

const isOneNamespace = (namespace: string | undefined): namespace is string =>
  !!namespace && namespace !== ANY_NAMESPACE

const isBare = (end: End): end is PodsEnd =>
  isPodsEnd(end) && end.namespace === undefined && !(end.type === 'pod' && isWellKnownName({ name: nameOfEnd(end) }))

function* placeRequest(request: Request, namespace: string, lookups: NameLookups): Task<Request> {
  if (!('from' in request) || request.isPasted) return request
  const { from, to } = request
  const ofSource = yield* findNamespacesOf(from, namespace, lookups)
  const ofDestination = yield* findNamespacesOf(to, namespace, lookups)
  const isThere = (end: End, namespaces: readonly string[]) =>
    isBare(end) ? namespaces.includes(namespace) : namespaceOfEnd(end) === namespace
  const isAnyEndThere = isThere(from, ofSource) || isThere(to, ofDestination)
  const chosen = { namespace, isAnyEndThere }
  const source = placeEnd(from, ofSource, ofDestination, chosen)
  // As in DNS, a host without a dot is a Service in the source's namespace.
  if (to.type === 'service' && isBare(to) && !to.hasUnknownNamespace && isPodsEnd(from))
    return { ...request, from: source, to: source === from ? to : { ...to, namespace: namespaceOfEnd(source) } }
  return { ...request, from: source, to: placeEnd(to, ofDestination, ofSource, chosen) }
}

/** Places one end. `namespaces` are those in which the files have it, and `ofOtherEnd` those of the other end. */
function placeEnd(
  end: End,
  namespaces: readonly string[],
  ofOtherEnd: readonly string[],
  { namespace, isAnyEndThere }: { namespace: string; isAnyEndThere: boolean },
): End {
  // An end that the files have nowhere else is in that namespace anyway.
  if (!isBare(end) || namespaces.every(candidate => candidate === namespace)) return end
  // A namespace that has both ends is another environment, so its end does not stand in for a missing one.
  const isOfOtherEnvironment = namespaces.every(candidate => ofOtherEnd.includes(candidate))
  if (namespaces.includes(namespace) || !isAnyEndThere || isOfOtherEnvironment) return { ...end, namespace }
  // The end stays where it is, and the headline then shows that this is not the chosen namespace.
  return new Set(namespaces).size === 1 ? { ...end, namespace: namespaces[0] } : end
}

/** Lists the namespaces in which the files have an end's name or labels. Objects without one are in `chosenNamespace`. */
function* findNamespacesOf(end: End, chosenNamespace: string, lookups: NameLookups): Task<string[]> {
  if (!isPodsEnd(end) || isWellKnownName({ name: nameOfEnd(end), namespace: end.namespace })) return []
  const matches = yield* lookups.findPods({ ...end, namespace: undefined })
  return matches.filter(({ isReleaseName }) => !isReleaseName).map(match => match.namespace ?? chosenNamespace)
}
