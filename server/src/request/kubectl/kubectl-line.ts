import type { ApiRequest, ParsedRequest } from '../../api/request.ts'
import { isGateEnabled } from '../../kubernetes/feature-gates.ts'
import { parseFieldSelector } from '../../kubernetes/field-selector.ts'
import { impersonatedGroups } from '../../kubernetes/identities.ts'
import { findNearestWord } from '../../kubernetes/nearest.ts'
import type { Minor } from '../../kubernetes/version.ts'
import { interpretHttpRequest } from '../line/http-line.ts'
import { parseCanI } from '../line/verb-line.ts'
import { type Arguments, countLeadingFlags, flagValue, isBooleanFlagOn, parseFlags } from '../model/flags.ts'
import { EXAMPLES, type Rejected, requestProblem } from '../model/problem.ts'
import type { RequestFiles } from '../model/request-files.ts'
import { describeUnknownResource } from '../model/resource-words.ts'
import { createUser, defaultUser } from '../model/user.ts'
import type { Word } from '../model/words.ts'
import { withRequestBody } from './body.ts'
import { ALIASES, COMMANDS, type KubectlCommand, SILENT, type StepsByType } from './commands.ts'
import { findTestedConnection, refuseConnectionTest } from './connection-test.ts'
import { flagsOfKubectlCommand, GLOBAL_FLAGS } from './flags.ts'
import { type LineObject, parseKubectlObjects } from './objects.ts'
import { type CommandLine, requestsAfterNotFound, requestsOfSteps, type SentRequest, WRITES } from './steps.ts'

/**
 * Returns the API requests that a kubectl command sends, excluding discovery. For "kubectl auth can-i", returns the
 * request that it asks about. `words` start after "kubectl". The sender is --user, or the default user.
 */
export function parseKubectlLine(
  line: string,
  words: readonly Word[],
  files: RequestFiles | undefined,
  defaultNamespace: string,
  version: Minor,
): ParsedRequest {
  const commandWords = untilPipe(words)
  const endOffset =
    commandWords.length < words.length ? (words[commandWords.length]?.offset ?? line.length) : line.length
  const leadingFlagCount = countLeadingFlags(commandWords, GLOBAL_FLAGS, endOffset)
  if (typeof leadingFlagCount !== 'number') return leadingFlagCount
  const commandMatch = findCommand(commandWords.slice(leadingFlagCount), endOffset)
  if ('problem' in commandMatch) return commandMatch
  const { name, count: nameWordCount } = commandMatch
  const args = parseFlags(
    [...commandWords.slice(0, leadingFlagCount), ...commandWords.slice(leadingFlagCount + nameWordCount)],
    flagsOfKubectlCommand(name),
    endOffset,
  )
  if ('problem' in args) return args
  const user = flagValue(args, '--user')
  const sender = user === undefined ? defaultUser() : createUser(user)
  const namespace = isBooleanFlagOn(args, '--all-namespaces')
    ? ''
    : (flagValue(args, '--namespace') ?? defaultNamespace)
  const commandLine = { user: sender, namespace, args, version }
  if (name === 'auth can-i' && !isBooleanFlagOn(args, '--list'))
    return asAccessReviews(parseCanI(line, args, endOffset, sender, defaultNamespace, files?.resource), commandLine)
  const testedConnection = user === undefined && !args.flags.has('--as') ? findTestedConnection(name, args) : undefined
  if (testedConnection !== undefined && files?.hasAuditPolicy?.() === false)
    return refuseConnectionTest(testedConnection, args.rest[0]?.offset ?? 0)
  const commandRequests =
    rawRequest(name, commandLine, endOffset) ?? listCommandRequests(name, commandLine, endOffset, files)
  if ('problem' in commandRequests) return commandRequests
  const sentRequests = commandRequests.map(sentRequest => ({
    ...sentRequest,
    request: { ...impersonating(sentRequest.request, commandLine), ...(testedConnection && { testedConnection }) },
  }))
  // Requests that kubectl only sends after a 404 are returned separately.
  const afterNotFound = withoutRepetition(sentRequests.filter(sentRequest => sentRequest.isAfterNotFound)).requests
  return {
    ...withoutRepetition(sentRequests.filter(sentRequest => !sentRequest.isAfterNotFound)),
    ...(afterNotFound.length > 0 && { afterNotFound }),
  }
}

/** Adds the access review that "kubectl auth can-i" sends to each request that it asks about. */
function asAccessReviews(parsed: ParsedRequest, commandLine: CommandLine): ParsedRequest {
  const [review] = requestsOfSteps(ACCESS_REVIEW, undefined, commandLine)
  if ('problem' in parsed || !review) return parsed
  const sentAs = impersonating(review.request, commandLine)
  const groups = sentAs.actingAs?.groups
  const requests = parsed.requests.map(request => ({
    ...request,
    ...('groups' in request && groups && { groups }),
    sentAs,
  }))
  return { ...parsed, requests }
}

const ACCESS_REVIEW = 'create selfsubjectaccessreviews.authorization.k8s.io'

/** Returns the words before the first shell operator, such as a pipe or a redirection. */
function untilPipe(words: readonly Word[]): Word[] {
  const at = words.findIndex(({ text, quoted }) => !quoted && /^(?:\d?[<>]|[|&;])/.test(text))
  return at < 0 ? [...words] : words.slice(0, at)
}

const NAMES: ReadonlySet<string> = new Set([COMMANDS, SILENT, ALIASES].flatMap(Object.keys))

/**
 * Finds the kubectl command in the first one or two words ("get", "auth can-i"). `count` is the number of its words.
 */
function findCommand(words: readonly Word[], endOffset: number): { name: string; count: number } | Rejected {
  const [first, second] = words
  if (!first) return requestProblem(endOffset, `Enter a kubectl command, for example ${EXAMPLES.kubectl}.`)
  const twoWordName = `${first.text} ${second?.text ?? ''}`
  if (NAMES.has(twoWordName)) return { name: ALIASES[twoWordName] ?? twoWordName, count: 2 }
  if (NAMES.has(first.text)) return { name: first.text, count: 1 }
  const subcommands = [...NAMES].filter(name => name.startsWith(`${first.text} `))
  const unknownWord = subcommands.length > 0 && second ? second : first
  const guess = findNearestWord(unknownWord === second ? twoWordName : first.text, NAMES) ?? subcommands[0]
  const hint = guess === undefined ? 'Example: kubectl get pods.' : `Did you mean "kubectl ${guess}"?`
  return requestProblem(
    unknownWord.offset,
    `"kubectl ${unknownWord === second ? twoWordName : first.text}" is not supported. ${hint}`,
  )
}

const RAW_METHODS: Readonly<Record<string, string>> = { get: 'GET', create: 'POST', replace: 'PUT', delete: 'DELETE' }

/** Builds the request for a command such as "kubectl get --raw /healthz"; undefined if --raw does not apply. */
function rawRequest(command: string, { args, user }: CommandLine, end: number): SentRequest[] | Rejected | undefined {
  const url = args.flags.get('--raw')?.at(-1)
  const method = RAW_METHODS[command]
  if (!url || method === undefined) return undefined
  const request = interpretHttpRequest(user, method, url.text)
  if (!('error' in request)) return [{ request, isMain: true }]
  return requestProblem(
    Math.min(url.offset, end),
    `kube-apiserver answers "${url.text}" with an error (${request.error}). Example: --raw /healthz.`,
  )
}

/**
 * Resolves a command's objects and expands its steps in `COMMANDS` into requests for each object. With
 * --dry-run=client, it stops before the first write.
 */
function listCommandRequests(
  name: string,
  line: CommandLine,
  endOffset: number,
  files: RequestFiles | undefined,
): SentRequest[] | Rejected {
  const noRequestsMessage = `kubectl ${name} sends no requests`
  const command = COMMANDS[name]
  if (!command) return requestProblem(endOffset, `${noRequestsMessage}: ${SILENT[name]}.`)
  // A command that takes no objects runs its steps once, with undefined as the object.
  const objects =
    command.names === 'nothing' ? [undefined] : parseKubectlObjects(name, command, line.args, endOffset, files)
  if ('problem' in objects) return objects
  const unknownResource = objects.find(object => object?.isUnknown || object?.resource === '*')?.resource
  if (unknownResource !== undefined) {
    const errorOffset = line.args.positional.find(({ text }) => text.includes(unknownResource))?.offset ?? endOffset
    return requestProblem(errorOffset, describeUnknownResource(unknownResource))
  }
  if (objects.some(object => object?.many) && !canSelect(command, line.args)) {
    return requestProblem(endOffset, `kubectl ${name} needs a name: TYPE/NAME.`)
  }
  const steps = stepsOf(command, line.args)
  // --dry-run without a value is a deprecated spelling of --dry-run=client.
  const isClientDryRun = isGiven(line.args, '--dry-run=client') || isGiven(line.args, '--dry-run=true')
  const sentRequests = objects.flatMap(object => {
    const commandObject = object && applyFieldSelectorName(object, line.args)
    const requests = steps.flatMap(stepsByType =>
      requestsOfSteps(stepsFor(stepsByType, commandObject), commandObject, line),
    )
    const firstWriteIndex = isClientDryRun ? requests.findIndex(({ request }) => WRITES.has(request.verb)) : -1
    const requestsWithBodies = (firstWriteIndex < 0 ? requests : requests.slice(0, firstWriteIndex)).map(
      sentRequest => ({
        ...sentRequest,
        request: withRequestBody(sentRequest.request, command, commandObject, line.args, files),
      }),
    )
    return [...requestsWithBodies, ...requestsAfterNotFound(command, requestsWithBodies, commandObject, line)]
  })
  return sentRequests.length > 0 ? sentRequests : requestProblem(endOffset, `${noRequestsMessage} with these flags.`)
}

const canSelect = ({ selects }: KubectlCommand, { flags }: Arguments): boolean =>
  selects === 'always' ||
  (selects === 'by flag' && ['--selector', '--all', '--field-selector'].some(flag => flags.has(flag)))

function stepsOf({ sends, instead = {}, also = {} }: KubectlCommand, args: Arguments): StepsByType[] {
  const given = (table: Readonly<Record<string, StepsByType>>) =>
    Object.entries(table).flatMap(([flag, steps]) => (isGiven(args, flag) ? [steps] : []))
  return [given(instead)[0] ?? sends, ...given(also)]
}

/**
 * Evaluates a flag condition from `COMMANDS`: "--watch" requires the flag to be enabled, and "--wait=false" requires
 * that exact value.
 */
function isGiven(args: Arguments, flag: string): boolean {
  const [name = '', value] = flag.split('=')
  return value === undefined ? isBooleanFlagOn(args, name) : flagValue(args, name) === value
}

function stepsFor(steps: StepsByType, object: LineObject | undefined): string {
  if (typeof steps === 'string') return steps
  const type = object ? object.resource + (object.apiGroup && `.${object.apiGroup}`) : ''
  return Object.entries(steps).find(([types]) => types.split(' ').includes(type))?.[1] ?? steps[''] ?? ''
}

/** For a list, kube-apiserver uses `--field-selector metadata.name=x` as the name. */
function applyFieldSelectorName(object: LineObject, args: Arguments): LineObject {
  const terms = object.many ? parseFieldSelector(flagValue(args, '--field-selector') ?? '') : undefined
  const name = terms?.find(({ field, operator }) => field === 'metadata.name' && operator === '=')?.value
  return name === undefined ? object : { ...object, name }
}

/**
 * Applies --as and --as-group. Authorization evaluates the impersonated user, while the audit policy sees the sender.
 */
function impersonating(request: ApiRequest, line: CommandLine): ApiRequest {
  const { args, version } = line
  const name = flagValue(args, '--as')
  if (name === undefined) return request
  const groups = args.flags.get('--as-group')?.map(({ text }) => text)
  const { sentAs } = request
  return {
    ...request,
    actingAs: {
      name,
      groups: impersonatedGroups(name, groups, isGateEnabled('ConstrainedImpersonation', version, {})),
    },
    ...(sentAs && { sentAs: impersonating(sentAs, line) }),
  }
}

/**
 * Deduplicates requests and finds the index of the main request. A request stays optional only if all of its
 * occurrences are optional.
 */
function withoutRepetition(sent: readonly SentRequest[]): { requests: ApiRequest[]; main?: number } {
  const keyOf = (request: ApiRequest) => JSON.stringify({ ...request, isOptional: undefined })
  const requests = new Map<string, ApiRequest>()
  for (const { request } of sent) {
    if (!request.isOptional || !requests.has(keyOf(request))) requests.set(keyOf(request), request)
  }
  const main = sent.find(({ isMain }) => isMain)?.request
  const at = main ? [...requests.keys()].indexOf(keyOf(main)) : 0
  return { requests: [...requests.values()], ...(at > 0 && { main: at }) }
}
