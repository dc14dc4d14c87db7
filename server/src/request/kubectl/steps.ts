import type { ApiRequest } from '../../api/request.ts'
import type { Minor } from '../../kubernetes/version.ts'
import { type Arguments, flagValue } from '../model/flags.ts'
import { type ResolvedResource, resolveResourceName } from '../model/resource-words.ts'
import type { User } from '../model/user.ts'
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
 * Expands steps such as "get ., *patch ./scale" into requests, in order. "." is `commandObject`. "*" marks the main
 * request, "?" a request that may be denied, and "!" an extra authorization check for the previous request. See
 * `RequestSteps` for the full notation.
 */
export function requestsOfSteps(
  steps: RequestSteps,
  commandObject: LineObject | undefined,
  line: CommandLine,
): SentRequest[] {
  const sentRequests: SentRequest[] = []
  for (const step of steps.split(', ')) {
    const [, marks = '', words = '', versionBound, minor, onlyIf] = STEP.exec(step) ?? []
    // Skips a step whose "(before 1.35)" or "(since 1.31)" excludes this kubectl version.
    if (versionBound && line.version < Number(minor) !== (versionBound === 'before')) continue
    const request = requestOf(words.split(' '), commandObject, line, !marks.includes('!'))
    if (!request) continue
    const sentAs = marks.includes('!') && sentRequests.at(-1)?.request
    const details = {
      ...(marks.includes('?') && { isOptional: true }),
      ...(onlyIf && { onlyIf }),
      ...(sentAs && { sentAs }),
    }
    sentRequests.push({ request: { ...request, ...details }, isMain: marks.includes('*') })
  }
  return sentRequests
}

/** Returns the extra requests that kubectl sends if getting the object returns 404. */
export function requestsAfterNotFound(
  { afterNotFound: notFoundSteps = NAMESPACE_CHECK }: KubectlCommand,
  sentRequests: readonly SentRequest[],
  commandObject: LineObject | undefined,
  line: CommandLine,
): SentRequest[] {
  const getsObject = sentRequests.some(
    ({ request }) =>
      request.verb === 'get' &&
      request.resource === commandObject?.resource &&
      !request.subresource &&
      !request.isOptional,
  )
  if (!getsObject || commandObject?.many || notFoundSteps === '') return []
  return requestsOfSteps(notFoundSteps, commandObject, line).map(sentRequest => ({
    ...sentRequest,
    isAfterNotFound: true,
  }))
}

const STEP = /^([*?!]*)(.*?)(?: \((?:(before|since) 1\.(\d+)|if (.*))\))?$/

/**
 * Builds the request for one step, such as ["list", "pods", "-A"], or returns undefined if the step does not apply.
 * `isSent` is false for a step that kube-apiserver only authorizes, as part of another request.
 */
function requestOf(
  step: string[],
  commandObject: LineObject | undefined,
  line: CommandLine,
  isSent: boolean,
): ApiRequest | undefined {
  const [verbWord = '', resourceWord = '', ...modifiers] = step
  const stepVerb = verbFor(verbWord, commandObject)
  if (stepVerb === undefined) return undefined
  const stepNamespace = requestNamespace(modifiers, commandObject, line)
  // ".." is the object's Namespace. It is not requested for "default", or if there is no namespace.
  if (resourceWord === '..' && (stepNamespace === '' || stepNamespace === 'default')) return undefined
  const requestTarget =
    resourceWord === '..'
      ? { ...parseKubectlObject(`namespaces/${stepNamespace}`), subresource: '' }
      : commandTarget(resourceWord, modifiers, commandObject, line)
  const { apiGroup, resource, subresource, labels } = requestTarget
  const webSocketSince = WEB_SOCKET_SINCE.get(subresource)
  const verb = stepVerb === 'get' && webSocketSince && line.version < webSocketSince ? 'create' : stepVerb
  // The name of a new object is only in the body.
  const name = isSent && verb === 'create' && subresource === '' ? '' : requestTarget.name
  const namespace = namespaceFor(requestTarget, verb, name, stepNamespace)
  return {
    ...line.user,
    isResourceRequest: true,
    verb,
    apiGroup,
    resource,
    subresource,
    namespace,
    name,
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

/**
 * Resolves the resource part of a step to a resource and a name: "." is `commandObject`, "./scale" its subresource,
 * ".*" all objects of its type, "--from" the object in that flag, and "pods" another resource.
 */
function commandTarget(
  resourceWord: string,
  modifiers: readonly string[],
  commandObject: LineObject | undefined,
  { args }: CommandLine,
): CommandTarget {
  if (resourceWord.startsWith('--'))
    return { ...parseKubectlObject(flagValue(args, resourceWord) ?? ''), subresource: '' }
  const [plural = '', subresource = ''] = resourceWord.split('/')
  if (plural === '.*' && commandObject) return { ...commandObject, name: '', subresource: '' }
  if (plural === '.' && commandObject) {
    return { ...commandObject, subresource: subresource || (flagValue(args, '--subresource') ?? '') }
  }
  const nameFlag = modifiers.find(word => word.startsWith('--'))
  const isNamed = nameFlag !== undefined || modifiers.includes('.')
  const name = (nameFlag && flagValue(args, nameFlag)) ?? (isNamed ? commandObject?.name : '')
  return { ...resolveResourceName(plural), subresource, name: name ?? '' }
}

/**
 * Resolves the namespace that a step uses if its resource is namespaced. The modifier "-A" means all namespaces (""),
 * "in NAME" a fixed namespace, and "-n" the command line's. The default is the object's namespace.
 */
function requestNamespace(
  modifiers: readonly string[],
  commandObject: LineObject | undefined,
  { namespace }: CommandLine,
): string {
  if (modifiers.includes('-A')) return ''
  if (modifiers.includes('in')) return modifiers.at(-1) ?? ''
  return commandObject && !modifiers.includes('-n')
    ? namespaceFor(commandObject, 'get', commandObject.name, commandObject.namespace ?? namespace)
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
