import type { ApiRequest } from '../../api/request.ts'
import type { Minor } from '../../kubernetes/version.ts'
import { type Arguments, flagValue } from '../flags.ts'
import { type NamedTarget, resolveResourceName } from '../resource-words.ts'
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
  /** Whether the command is for this request. */
  isMain: boolean
  isAfterNotFound?: boolean
}

/** The requests of `steps`, in their order; `about` is undefined for a command without objects. */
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

/** What the command also sends if it gets the object and does not find it. */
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

function requestOf(
  step: string[],
  about: LineObject | undefined,
  line: CommandLine,
  isSent: boolean,
): ApiRequest | undefined {
  const [word = '', what = '', ...how] = step
  const usual = verbFor(word, about)
  if (usual === undefined) return undefined
  const place = requestNamespace(how, about, line)
  if (what === '..' && (place === '' || place === 'default')) return undefined
  const requestTarget =
    what === '..'
      ? { ...parseKubectlObject(`namespaces/${place}`), subresource: '' }
      : commandTarget(what, how, about, line)
  const { apiGroup, resource, subresource, labels } = requestTarget
  const webSocketSince = WEB_SOCKET_SINCE.get(subresource)
  const verb = usual === 'get' && webSocketSince && line.version < webSocketSince ? 'create' : usual
  // The name of a new object is only in the body.
  const name = isSent && verb === 'create' && subresource === '' ? '' : requestTarget.name
  const namespace = namespaceFor(requestTarget, verb, name, place)
  return {
    ...{ ...line.user, isResourceRequest: true, verb, apiGroup, resource, subresource, namespace, name },
    ...(how.includes('-A') && verb !== 'list' && { hasUnknownNamespace: true }),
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
  return word !== 'find' ? word : about?.many ? 'list' : undefined
}

type CommandTarget = Pick<LineObject, 'name' | 'labels'> & NamedTarget & { subresource: string }

function commandTarget(
  what: string,
  how: readonly string[],
  about: LineObject | undefined,
  { args }: CommandLine,
): CommandTarget {
  if (what.startsWith('--')) return { ...parseKubectlObject(flagValue(args, what) ?? ''), subresource: '' }
  const [plural = '', subresource = ''] = what.split('/')
  if (plural === '.*' && about) return { ...about, name: '', subresource: '' }
  if (plural === '.' && about) {
    return { ...about, subresource: subresource || (flagValue(args, '--subresource') ?? '') }
  }
  const flag = how.find(word => word.startsWith('--'))
  const isNamed = flag !== undefined || how.includes('.')
  const name = (flag && flagValue(args, flag)) ?? (isNamed ? about?.name : '')
  return { ...resolveResourceName(plural), subresource, name: name ?? '' }
}

/** The namespace for namespaced targets. */
function requestNamespace(how: readonly string[], about: LineObject | undefined, { namespace }: CommandLine): string {
  if (how.includes('-A')) return ''
  if (how.includes('in')) return how.at(-1) ?? ''
  return about && !how.includes('-n') ? namespaceFor(about, 'get', about.name, about.namespace ?? namespace) : namespace
}

/** The namespace of a request for one Namespace is its own name, but a list or watch of it has none. */
function namespaceFor(namedTarget: NamedTarget, verb: string, name: string, namespace: string): string {
  if (namedTarget.apiGroup === '' && namedTarget.resource === 'namespaces')
    return verb === 'list' || verb === 'watch' ? '' : name
  return namedTarget.namespaced ? namespace : ''
}
