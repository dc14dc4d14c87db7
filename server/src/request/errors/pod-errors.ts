/**
 * Reads error messages about a failed connection or mount.
 */

import { connectionToAddress, isLoopbackHost, parseUrlAddress } from '../line/connection.ts'
import { EXAMPLES, requestProblem } from '../model/problem.ts'
import type { RequestFiles } from '../model/request-files.ts'
import type { DialError, ParsedText } from '../model/written.ts'
import { isClientFailure, readClientError } from './client-errors.ts'
import { isMountError, readMountError } from './mount-errors.ts'

/** Go's url.Error, and its net.OpError. Quotes can be escaped, or lost in a shell. */
const URL_ERROR =
  /\b(?:Get|Head|Post|Put|Patch|Delete) ?\\*"?(https?:\/\/[^\s"\\]{1,2000}?)\\*"?: ?(?:dial ?tcp|context ?deadline|net\/http)/
const DIAL = /\bdial ?tcp[46]? ?(\[[\da-f:.]+\]:\d+|[\w.-]{1,253}:\d+)/
/** Go's net.DNSError, with the name, the resolver and the cause. */
const LOOKUP =
  /\blookup ([\w.-]{1,253})(?: on (\[[\da-f:.]+\]|[\d.]+):\d+)?: ?.{0,200}?(i\/o ?timeout|no such host|connection refused)/
/** kubectl's own wording. */
const REFUSED = /\bThe connection to the server ([\w.-]{1,253}:\d+) was refused/
/** The kubelet sends probes and pulls images, from the network of its node. */
const OF_KUBELET = /\b(?:Liveness|Readiness|Startup) probe (?:failed|errored)|\bFailed to pull image\b|\bErrImagePull\b/
const WEBHOOK = /\bfailed ?calling ?webhook.{0,500}?(https:\/\/[^\s"\\]+)/

const NAME_BOTH_ENDS = `This error names neither end of the connection. Enter both, such as "${EXAMPLES.connection}".`

export const isPodError = (text: string): boolean =>
  isMountError(text) ||
  [URL_ERROR, DIAL, LOOKUP, REFUSED].some(pattern => pattern.test(text)) ||
  readClientError(text) !== undefined

/**
 * Reads a connection or mount error, or returns undefined for any other text. The pod of a mount is looked up in `files`, with
 * `namespace` as the default namespace for workloads.
 */
export function readPodError(
  text: string,
  files: RequestFiles | undefined,
  namespace: string | undefined,
): ParsedText | undefined {
  if (isMountError(text)) return readMountError(text, files, namespace)
  const webhook = parseUrlAddress(WEBHOOK.exec(text)?.[1])
  if (webhook) {
    const connection = connectionToAddress(webhook, { type: 'pod', podName: 'kube-apiserver' }, 0)
    return 'problem' in connection ? connection : { requests: [connection] }
  }
  const error = readDialError(text) ?? readClientError(text)
  if (!error) return isClientFailure(text) ? requestProblem(0, whyNotByPolicy(text) ?? NAME_BOTH_ENDS) : undefined
  const otherCause = whyNotByPolicy(text)
  if (otherCause !== undefined) return requestProblem(0, otherCause)
  return { dialError: error }
}

function readDialError(text: string): DialError | undefined {
  const [looked, dialed, apiServer] = [LOOKUP, DIAL, REFUSED].map(pattern => pattern.exec(text)?.[1])
  if (looked) return { address: { host: looked }, url: undefined, isLookup: true }
  const url = URL_ERROR.exec(text)?.[1] ?? (apiServer && `https://${apiServer}/api`)
  const address = parseUrlAddress(url ?? (dialed && `tcp://${dialed}`))
  return address && { address, url, isLookup: false }
}

/** Returns an explanation if the error's text already rules out a network policy as the cause. */
function whyNotByPolicy(text: string): string | undefined {
  if (OF_KUBELET.test(text))
    return "The kubelet has sent this request from the pod's node, so no policy for pods can block it."
  const [, name, resolver = '', cause] = LOOKUP.exec(text) ?? []
  if (cause === 'no such host')
    return `DNS has answered that ${name} does not exist, so no policy has blocked it. Check the name.`
  if (isLoopbackHost(resolver))
    return `The resolver ${resolver} is a loopback address, which no policy can block. Check /etc/resolv.conf and dnsPolicy.`
  return undefined
}
