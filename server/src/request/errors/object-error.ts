/**
 * Parses errors in which kube-apiserver rejects a CSIDriver or an audit policy. They contain no request to explain, so
 * the result is used to locate the cause in the files.
 */

import type { ObjectError } from '../model/request-files.ts'

/** kubectl prints "The CSIDriver", and other clients add the group. Quotes can be escaped, or lost in a shell. */
const INVALID_DRIVER = /\bCSIDriver(?:\.storage\.k8s\.io)? ?\\*"?([\w.-]{1,253}?)\\*"? ?is ?invalid/
const IMMUTABLE_FIELD = /\b(spec\.\w{1,40}): ?Invalid ?value:(?:(?!Invalid ?value).){0,300}?field ?is ?immutable/g
const AUDIT_POLICY = /\bloading ?audit ?policy ?file\b/
const AUDIT_FILE = /(?:from ?file|file ?path) ?\\*"?([^\s"\\:]{1,1000})/
const UNREADABLE_FILE = /\bfailed ?to ?read ?file/

/** Reads what an error says about a rejected object; undefined if the text is not such an error. */
export function parseObjectError(text: string): ObjectError | undefined {
  if (AUDIT_POLICY.test(text)) {
    const fileName = AUDIT_FILE.exec(text)?.[1]?.split('/').at(-1)
    return { type: 'audit-policy', fileName, isUnreadable: UNREADABLE_FILE.test(text) }
  }
  const name = INVALID_DRIVER.exec(text)?.[1]
  if (name === undefined) return undefined
  const fields = Array.from(text.matchAll(IMMUTABLE_FIELD), ([, field = '']) => field)
  return fields.length > 0 ? { type: 'immutable', kind: 'CSIDriver', name, fields } : undefined
}
