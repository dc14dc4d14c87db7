import type { ApiRequest, ParsedRequest } from '../../api/request.ts'
import { isGateEnabled } from '../../kubernetes/feature-gates.ts'
import { parseFieldSelector } from '../../kubernetes/field-selector.ts'
import { impersonatedGroups } from '../../kubernetes/identities.ts'
import { findNearestWord } from '../../kubernetes/nearest.ts'
import type { Minor } from '../../kubernetes/version.ts'
import { withRequestBody } from '../body.ts'
import { type Arguments, countLeadingFlags, flagValue, isBooleanFlagOn, parseFlags } from '../flags.ts'
import { interpretHttpRequest } from '../http-line.ts'
import { EXAMPLES, type Rejected, requestProblem } from '../problem.ts'
import { describeUngroupedResource } from '../resource-words.ts'
import { createUser, defaultUser } from '../user.ts'
import { parseCanI } from '../verb-line.ts'
import type { Word } from '../words.ts'
import { ALIASES, COMMANDS, type KubectlCommand, SILENT, type StepsByType } from './commands.ts'
import { flagsOfKubectlCommand, GLOBAL_FLAGS } from './flags.ts'
import { type LineObject, parseKubectlObjects, type RequestFiles } from './objects.ts'
import { type CommandLine, requestsAfterNotFound, requestsOfSteps, type SentRequest, WRITES } from './steps.ts'

/**
 * Returns the API requests that a kubectl command sends, excluding discovery. For "kubectl auth can-i", returns the
 * request that it asks about. `words` start after "kubectl". The sender is --user, or the default user. `current` is
 * the namespace to use if -n is absent.
 */
export function parseKubectlLine(
  line: string,
  words: readonly Word[],
  files: RequestFiles | undefined,
  current: string,
  version: Minor,
): ParsedRequest {
  const commandWords = untilPipe(words)
  const end = commandWords.length < words.length ? (words[commandWords.length]?.offset ?? line.length) : line.length
  const leading = countLeadingFlags(commandWords, GLOBAL_FLAGS, end)
  if (typeof leading !== 'number') return leading
  const commandMatch = findCommand(commandWords.slice(leading), end)
  if ('problem' in commandMatch) return commandMatch
  const { name, count } = commandMatch
  const args = parseFlags(
    [...commandWords.slice(0, leading), ...commandWords.slice(leading + count)],
    flagsOfKubectlCommand(name),
    end,
  )
  if ('problem' in args) return args
  const user = flagValue(args, '--user')
  const sender = user === undefined ? defaultUser() : createUser(user)
  const namespace = isBooleanFlagOn(args, '--all-namespaces') ? '' : (flagValue(args, '--namespace') ?? current)
  const sending = { user: sender, namespace, args, version }
  if (name === 'auth can-i' && !isBooleanFlagOn(args, '--list')) {
    const asked = parseCanI(line, args, end, sender, current, files?.resource)
    const [review] = requestsOfSteps(ACCESS_REVIEW, undefined, sending)
    if ('problem' in asked || !review) return asked
    const sentAs = impersonating(review.request, sending)
    const groups = sentAs.actingAs?.groups
    return {
      requests: asked.requests.map(request => ({
        ...request,
        ...('groups' in request && groups && { groups }),
        sentAs,
      })),
    }
  }
  const sent = rawRequest(name, sending, end) ?? listCommandRequests(name, sending, end, files)
  if ('problem' in sent) return sent
  const sentRequests = sent.map(sentRequest => ({
    ...sentRequest,
    request: impersonating(sentRequest.request, sending),
  }))
  const afterNotFound = withoutRepetition(sentRequests.filter(sentRequest => sentRequest.isAfterNotFound)).requests
  return {
    ...withoutRepetition(sentRequests.filter(sentRequest => !sentRequest.isAfterNotFound)),
    ...(afterNotFound.length > 0 && { afterNotFound }),
  }
}

const ACCESS_REVIEW = 'create selfsubjectaccessreviews.authorization.k8s.io'

/** Returns the words before the first shell operator, such as a pipe or a redirection. */
function untilPipe(words: readonly Word[]): Word[] {
  const at = words.findIndex(({ text, quoted }) => !quoted && /^(?:\d?[<>]|[|&;])/.test(text))
  return at < 0 ? [...words] : words.slice(0, at)
}

const NAMES: ReadonlySet<string> = new Set([COMMANDS, SILENT, ALIASES].flatMap(Object.keys))

/** The name of the command, and the number of its words. */
function findCommand(words: readonly Word[], end: number): { name: string; count: number } | Rejected {
  const [first, second] = words
  if (!first) return requestProblem(end, `Enter a kubectl command, for example ${EXAMPLES.kubectl}.`)
  const two = `${first.text} ${second?.text ?? ''}`
  if (NAMES.has(two)) return { name: ALIASES[two] ?? two, count: 2 }
  if (NAMES.has(first.text)) return { name: first.text, count: 1 }
  const subcommands = [...NAMES].filter(name => name.startsWith(`${first.text} `))
  const unknownWord = subcommands.length > 0 && second ? second : first
  const guess = findNearestWord(unknownWord === second ? two : first.text, NAMES) ?? subcommands[0]
  const hint = guess === undefined ? 'Example: kubectl get pods.' : `Did you mean "kubectl ${guess}"?`
  return requestProblem(
    unknownWord.offset,
    `"kubectl ${unknownWord === second ? two : first.text}" is not supported. ${hint}`,
  )
}

const RAW_METHODS: Readonly<Record<string, string>> = { get: 'GET', create: 'POST', replace: 'PUT', delete: 'DELETE' }

/** "kubectl get --raw /healthz" */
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
  end: number,
  files: RequestFiles | undefined,
): SentRequest[] | Rejected {
  const nothing = `kubectl ${name} sends no requests`
  const command = COMMANDS[name]
  if (!command) return requestProblem(end, `${nothing}: ${SILENT[name]}.`)
  const objects = command.names === 'nothing' ? [undefined] : parseKubectlObjects(name, command, line.args, end, files)
  if ('problem' in objects) return objects
  const unknown = objects.find(object => object?.isUnknown)?.resource
  if (unknown !== undefined) {
    const at = line.args.positional.find(({ text }) => text.includes(unknown))?.offset ?? end
    return requestProblem(at, describeUngroupedResource(unknown))
  }
  if (objects.some(object => object?.many) && !canSelect(command, line.args)) {
    return requestProblem(end, `kubectl ${name} needs a name: TYPE/NAME.`)
  }
  const steps = stepsOf(command, line.args)
  const isDry = isGiven(line.args, '--dry-run=client')
  const sent = objects.flatMap(object => {
    const about = object && applyFieldSelectorName(object, line.args)
    const requests = steps.flatMap(byType => requestsOfSteps(stepsFor(byType, about), about, line))
    const write = isDry ? requests.findIndex(({ request }) => WRITES.has(request.verb)) : -1
    const requestsWithBodies = (write < 0 ? requests : requests.slice(0, write)).map(sentRequest => ({
      ...sentRequest,
      request: withRequestBody(sentRequest.request, command, about, line.args, files),
    }))
    return [...requestsWithBodies, ...requestsAfterNotFound(command, requestsWithBodies, about, line)]
  })
  return sent.length > 0 ? sent : requestProblem(end, `${nothing} with these flags.`)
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
