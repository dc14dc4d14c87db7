/** Reads the key of an event without a JSON parser. The text is in Latin-1, which is the fastest decoding. */

import { toListedName } from '../../request/document/event-key.ts'

export const fromBytes = (text: string): string => Buffer.from(text, 'latin1').toString()

export const toBytes = (text: string): string => Buffer.from(text).toString('latin1')

const BEGINNING = '{"kind":"Event","apiVersion":"audit.k8s.io/'
const TEXT = String.raw`"[^"\\]*(?:\\.[^"\\]*)*"`
/** Without escapes, so that the text is also the value. */
const PLAIN = String.raw`"([^"\\]*)"`
const ASCII = String.raw`"([ !#-[\]-~]*)"`

/** An event up to objectRef as kube-apiserver writes it: the fields are always in this order. */
const EVENT = new RegExp(
  [
    String.raw`${BEGINNING}\w+","level":${PLAIN},"auditID":${TEXT},"stage":${PLAIN}`,
    String.raw`,"requestURI":"(/[^"\\?]*)(?:\?[^"\\]*(?:\\.[^"\\]*)*)?","verb":${PLAIN}`,
    String.raw`,"user":\{(?:"username":${PLAIN})?(?:,?"uid":${TEXT})?(?:,?"groups":\[((?:"[^"\\]*",?)*)\])?`,
    String.raw`(?:,?"extra":\{(?:${TEXT}|[^"{}])*\})?\}`,
    String.raw`(?:,"sourceIPs":\[(?:${TEXT},?)*\])?(?:,"userAgent":${TEXT})?`,
    String.raw`(?:,"objectRef":\{"resource":${PLAIN}(?:,"namespace":${PLAIN})?(?:,"name":${ASCII})?`,
    `(?:,"uid":${TEXT})?(?:,"apiGroup":${PLAIN})?(?:,"apiVersion":${TEXT})?(?:,"resourceVersion":${TEXT})?`,
    String.raw`(?:,"subresource":${PLAIN})?\})?,"re(?:sponse|quest)`,
  ].join(''),
  'y',
)

function matchEvent(json: string): RegExpExecArray | null {
  EVENT.lastIndex = 0
  try {
    return EVENT.exec(json)
  } catch {
    // Millions of repetitions overflow the stack of a regular expression.
    return null
  }
}

/** Searches for the end of the key, because a rare first letter is found much faster. */
function hasAuditId(json: string, start: number): boolean {
  for (let at = json.indexOf('ID"', start); at >= 0; at = json.indexOf('ID"', at + 1))
    if (json.endsWith('"audit', at)) return true
  return false
}

/**
 * The fast path: extracts an event's key with a regular expression. Returns undefined if the line needs a JSON parser.
 */
export function readKeyQuickly(json: string, names: ReadonlySet<string>): string | undefined {
  const match = matchEvent(json)
  // Only the start is read, which does not show that another event follows in the line.
  if (!match || hasAuditId(json, EVENT.lastIndex)) return undefined
  const [, level, stage, path = '', verb, user = '', groups = '', resource, namespace, name, apiGroup, subresource] =
    match
  if (resource === undefined && path.includes('%')) return undefined
  // The namespace in objectRef can be from the body, which the policy did not see.
  if (namespace && !path.includes('/namespaces/')) return undefined
  const userJson = user === '' && groups === '' ? 'null' : `"${user}","groups":[${groups}]`
  const resourceOrPathJson =
    resource === undefined
      ? `"path":"${path}"`
      : `"resource":"${resource}","subresource":"${subresource ?? ''}","apiGroup":"${apiGroup ?? ''}","namespace":"${namespace ?? ''}","name":"${toListedName(names, name)}"`
  return `{"level":"${level}","stage":"${stage}","request":{"user":${userJson},"verb":"${verb}",${resourceOrPathJson}}}`
}
