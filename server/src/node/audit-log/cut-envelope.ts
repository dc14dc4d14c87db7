/** Cuts an envelope that is too large for memory into smaller ones of the same shape. */

import { scanJsonObject } from '../../request/document/scan-json.ts'

/** An event or a review must stay in one piece, also if its body has a long list. */
const BODY_KEY = /^"(?:requestObject|responseObject|protoPayload|request)"/i

/**
 * Cuts the start of an object in its outermost list whose complete items have more than `minBytes`. `{"a":[1,2,3` becomes
 * the piece `{"a":[1,2]}` and the rest `{"a":[3`. Returns undefined without such a list, or if the object is complete.
 */
export function cutEnvelope(bytes: Buffer, minBytes: number): { piece: Buffer; rest: Buffer } | undefined {
  const text = bytes.toString('latin1')
  const scan = text.startsWith('{') ? scanJsonObject(text, 0) : undefined
  if (scan?.type !== 'incomplete') return undefined
  let [opening, closing] = ['', '']
  for (const [depth, bracket] of scan.open.entries()) {
    const latest = scan.latest[depth] ?? bracket
    const isList = text[bracket] === '['
    // Without line breaks, the lines of the rest keep their numbers.
    const key = isList ? '' : text.slice(latest, scan.open[depth + 1] ?? latest).replaceAll('\n', '')
    if (BODY_KEY.test(key)) return undefined
    opening += text[bracket] + key
    closing = (isList ? ']' : '}') + closing
    if (isList && latest - bracket > minBytes)
      return {
        piece: Buffer.concat([bytes.subarray(0, latest), Buffer.from(closing)]),
        rest: Buffer.concat([Buffer.from(opening, 'latin1'), bytes.subarray(latest + 1)]),
      }
  }
  return undefined
}
