/** Reads the audit policy that the user has chosen for a comparison with logs. */

import { fileNameOfPath } from '../../base/file-names.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { decodeText } from '../../node/files/decode.ts'
import { describeSystemError, readStream } from '../../node/files/read-file.ts'
import { resolvePath } from '../../workspace/files/paths.ts'
import { fileOfText } from '../../workspace/files/source-file.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { isObject } from '../connection/params.ts'
import type { Session } from '../session/session.ts'

export interface ChosenPolicy {
  /** It also has the chosen file, which can be outside of the workspace. */
  snapshot: Snapshot
  auditPolicy?: string
  /** A sentence, if the file cannot be read. */
  problem?: string
}

export async function readAuditPolicyParam(
  params: unknown,
  snapshot: Snapshot,
  { host }: Session,
): Promise<ChosenPolicy> {
  const { auditPolicy } = isObject(params) ? params : {}
  if (typeof auditPolicy === 'string') return { snapshot, auditPolicy }
  const { uri } = isObject(auditPolicy) ? auditPolicy : {}
  if (typeof uri !== 'string' || !host.logs) return { snapshot }
  if (snapshot.files.has(uri)) return { snapshot, auditPolicy: uri }
  try {
    const { text } = decodeText(await readStream(host.logs.open(uri), INPUT_LIMITS.smallFileBytes))
    return { snapshot: snapshot.withFiles([[uri, fileOfText({ uri, text })]]), auditPolicy: uri }
  } catch (error) {
    return { snapshot, problem: `${fileNameOfPath(resolvePath(uri))} cannot be read: ${describeSystemError(error)}.` }
  }
}
