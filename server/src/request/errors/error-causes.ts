import type { ErrorCause } from '../../api/request.ts'
import { fileNameOfPath } from '../../base/file-names.ts'
import { type Rejected, requestProblem } from '../model/problem.ts'
import type { ObjectError, RequestFiles } from '../model/request-files.ts'
import { parseObjectError } from './object-error.ts'

const UNREADABLE_POLICY =
  "kube-apiserver cannot read the file in --audit-policy-file. Check the path, and that a volume mounts it into kube-apiserver's pod."

/**
 * Locates the cause of a pasted error about a rejected CSIDriver or audit policy in the files. Returns undefined if the
 * text is not such an error.
 */
export function explainObjectError(
  text: string,
  files: RequestFiles | undefined,
  kubernetesVersion: string | undefined,
): Rejected | undefined {
  const error = parseObjectError(text)
  if (!error) return undefined
  const causes = preferNamedFile(files?.findCauses?.(error, kubernetesVersion) ?? [], error)
  if (causes.length === 0) return requestProblem(0, describeMissingObject(error))
  const sentences = causes.map(
    ({ uri, range, message }) => `${fileNameOfPath(uri)}:${range.start.line + 1}: ${message}`,
  )
  return { problem: { ...requestProblem(0, sentences.join(' ')).problem, causes } }
}

/** Keeps the causes in the file that the error names, if there are any. On a node, a file often has another name. */
function preferNamedFile(causes: readonly ErrorCause[], error: ObjectError): ErrorCause[] {
  const inNamedFile = causes.filter(
    ({ uri }) => error.type === 'audit-policy' && fileNameOfPath(uri) === error.fileName,
  )
  return inNamedFile.length > 0 ? inNamedFile : [...causes]
}

function describeMissingObject(error: ObjectError): string {
  if (error.type === 'immutable')
    return `${error.kind} "${error.name}" is not in these files. To change an immutable field, delete and recreate the ${error.kind}.`
  return error.isUnreadable
    ? UNREADABLE_POLICY
    : 'These files have no audit policy that kube-apiserver rejects. Check the Kubernetes version, and compare the file on the node with them.'
}
