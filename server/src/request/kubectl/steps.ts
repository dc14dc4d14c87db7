import type { ApiRequest } from '../../api/request.ts'
import type { Minor } from '../../kubernetes/version.ts'
import { type Arguments, flagValue } from '../flags.ts'
import { type ResolvedResource, resolveResourceName } from '../resource-words.ts'
import type { User } from '../user.ts'
import { type KubectlCommand, NAMESPACE_CHECK, type RequestSteps } from './commands.ts'
import { type LineObject, parseKubectlObject } from './objects.ts'

/** What a step needs from the line in addition to its object. */
export interface CommandLine {
  user: User
  /** The value of -n, or "default"; "" with -A. */
  namespace: string
  args: Arguments
  /** The version of kubectl. */
  version: Minor
}

export interface SentRequest {
  request: ApiRequest
  /** Whether this request is the command's purpose, as opposed to a supporting lookup. */
  isMain: boolean
  isAfterNotFound?: boolean
}

/**
 * Expands the `RequestSteps` notation into requests, in order. `about` is the object that the command operates on, if
 * any.
 */
export function requestsOfSteps(steps: RequestSteps, about: LineObject | undefined, line: CommandLine): SentRequest[] {
  const sent: SentRequest[] = []
  for (const step of steps.split(', ')) {
    const [, marks = '', words = '', bound, minor, onlyIf] = STEP.exec(step) ?? []
    if (bound && line.version < Number(minor) !== (bound === 'before')) continue
    const request = requestOf(words.split(' '), about, line, !marks.includes('!'))
    if (!request) continue
    const sentAs = marks.includes('!') && sent.at(-1)?.request
    const details = {
      ...(marks.includes('?') && { isOptional: true }),
      ...(onlyIf && { onlyIf }),
      ...(sentAs && { sentAs }),
    }
    sent.push({ request: { ...request, ...details }, isMain: marks.includes('*') })
  }
  return sent
}

/** Returns the extra requests that kubectl sends if getting the object returns 404. */
export function requestsAfterNotFound(
  { afterNotFound = NAMESPACE_CHECK }: KubectlCommand,
  sent: readonly SentRequest[],
  about: LineObject | undefined,
  line: CommandLine,
): SentRequest[] {
  const getsObject = sent.some(
    ({ request }) =>
      request.verb === 'get' && request.resource === about?.resource && !request.subresource && !request.isOptional,
  )
  if (!getsObject || about?.many || afterNotFound === '') return []
  return requestsOfSteps(afterNotFound, about, line).map(sentRequest => ({ ...sentRequest, isAfterNotFound: true }))
}

const STEP = /^([*?!]*)(.*?)(?: \((?:(before|since) 1\.(\d+)|if (.*))\))?$/

/**
 * Builds the request for one step, or returns undefined if the step does not apply. `isSent` is false for "!" steps,
 * which are only authorized.
 */
function requestOf(
  step: string[],
  about: LineObject | undefined,
  line: CommandLine,
  isSent: boolean,
): ApiRequest | undefined {
  const [word = '', what = '', ...modifiers] = step
  const usual = verbFor(word, about)
  if (usual === undefined) return undefined
  const place = requestNamespace(modifiers, about, line)
  if (what === '..' && (place === '' || place === 'default')) return undefined
  const requestTarget =
    what === '..'
      ? { ...parseKubectlObject(`namespaces/${place}`), subresource: '' }
      : commandTarget(what, modifiers, about, line)
  const { apiGroup, resource, subresource, labels } = requestTarget
  const webSocketSince = WEB_SOCKET_SINCE.get(subresource)
  const verb = usual === 'get' && webSocketSince && line.version < webSocketSince ? 'create' : usual
  // The name of a new object is only in the body.
  const name = isSent && verb === 'create' && subresource === '' ? '' : requestTarget.name
  const namespace = namespaceFor(requestTarget, verb, name, place)
  return {
    ...{ ...line.user, isResourceRequest: true, verb, apiGroup, resource, subresource, namespace, name },
    ...(modifiers.includes('-A') && verb !== 'list' && { hasUnknownNamespace: true }),
    // Server-side apply has the name in its URL, so the check for "create" sees it.
    ...(verb === 'create' && subresource === '' && name !== '' && { isNameAuthorized: true }),
    ...(labels && WRITES.has(verb) && { labels }),
    // A denied WebSocket is an UpgradeFailureError, after which kubectl opens a SPDY connection with POST.
    ...(verb === 'get' && webSocketSince && { fallbackVerb: 'create' }),
  }
}

/** The first version that opens these connections with GET (WebSocket) instead of POST (SPDY). */
const WEB_SOCKET_SINCE: ReadonlyMap<string, Minor> = new Map([
  ['exec', 30],
  ['attach', 30],
  ['portforward', 31],
])

/** These send or delete an object with its labels. */
export const WRITES: ReadonlySet<string> = new Set(['create', 'update', 'patch', 'delete'])

function verbFor(word: string, about: LineObject | undefined): string | undefined {
  if (word === 'read') return about?.many ? 'list' : 'get'
  if (word === 'find') return about?.many ? 'list' : undefined
  return word
}

type CommandTarget = Pick<LineObject, 'name' | 'labels'> & ResolvedResource & { subresource: string }

/** Resolves the resource part of a step, such as ".", "./scale", "pods" or "--from", to a resource and a name. */
function commandTarget(
  what: string,
  modifiers: readonly string[],
  about: LineObject | undefined,
  { args }: CommandLine,
): CommandTarget {
  if (what.startsWith('--')) return { ...parseKubectlObject(flagValue(args, what) ?? ''), subresource: '' }
  const [plural = '', subresource = ''] = what.split('/')
  if (plural === '.*' && about) return { ...about, name: '', subresource: '' }
  if (plural === '.' && about) {
    return { ...about, subresource: subresource || (flagValue(args, '--subresource') ?? '') }
  }
  const flag = modifiers.find(word => word.startsWith('--'))
  const isNamed = flag !== undefined || modifiers.includes('.')
  const name = (flag && flagValue(args, flag)) ?? (isNamed ? about?.name : '')
  return { ...resolveResourceName(plural), subresource, name: name ?? '' }
}

/** Resolves the namespace that a step uses if its resource is namespaced. */
function requestNamespace(
  modifiers: readonly string[],
  about: LineObject | undefined,
  { namespace }: CommandLine,
): string {
  if (modifiers.includes('-A')) return ''
  if (modifiers.includes('in')) return modifiers.at(-1) ?? ''
  return about && !modifiers.includes('-n')
    ? namespaceFor(about, 'get', about.name, about.namespace ?? namespace)
    : namespace
}

/**
 * Returns the request's namespace attribute: "" for cluster-scoped resources, and the object's own name for a
 * Namespace, except in a list or watch.
 */
function namespaceFor(namedTarget: ResolvedResource, verb: string, name: string, namespace: string): string {
  if (namedTarget.apiGroup === '' && namedTarget.resource === 'namespaces')
    return verb === 'list' || verb === 'watch' ? '' : name
  return namedTarget.namespaced ? namespace : ''
}
