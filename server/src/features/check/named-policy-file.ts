/** The file that --audit-policy-file names has to be a policy, even if it would be a valid manifest of another kind. */

import type { Finding } from '../../analyzers/contract/finding.ts'
import { fileNameOfPath, isManifestFileName } from '../../base/file-names.ts'
import { createReader, isUnsetNode } from '../../objects/struct-reader.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import type { SupportedObject } from '../../workspace/snapshot/supported-objects.ts'
import type { StreamDocument } from '../../yaml/document.ts'
import { deref, fieldOf } from '../../yaml/fields.ts'
import { parseFirstDocument } from '../../yaml/parse/open-file.ts'

const isWholePolicy = ({ analyzer, object }: SupportedObject): boolean =>
  analyzer.id === 'audit-policy' && object.index + object.path.length + object.outerPath.length === 0

const isEmpty = ({ document }: StreamDocument): boolean => isUnsetNode(deref(document.root))

/**
 * Reports a file that --audit-policy-file refers to but that is not a loadable audit policy. Called for a file's first
 * document. Other files are only read if this file fails the local check.
 */
export function namedPolicyFindings(
  uri: string,
  supported: readonly SupportedObject[],
  snapshot: Snapshot,
  onCrossDocumentRead?: () => void,
): Finding[] {
  const file = snapshot.files.get(uri)
  const documents = file?.stream().documents ?? []
  const fault = describePolicyFileError(documents, supported.some(isWholePolicy))
  if (!file || fault === undefined) return []
  onCrossDocumentRead?.()
  if (!snapshot.project().isPlain(file.path) || !snapshot.memo(mentionsPolicyFlag)) return []
  const { policies } = snapshot.written()
  const apiServerUris = policies.flatMap(({ analyzer, object }) =>
    analyzer.auditSetup?.readsAsPolicy(object, uri) ? object.uri : [],
  )
  const mayBeMeantInstead = (policy: SupportedObject) =>
    policy.object.uri !== uri &&
    (apiServerUris.includes(policy.object.uri)
      ? policy.analyzer.id === 'audit-policy'
      : isWholePolicy(policy) && fileNameOfPath(policy.object.uri) === fileNameOfPath(uri))
  if (apiServerUris[0] === undefined || policies.some(mayBeMeantInstead)) return []
  const { start = 0, end = 0 } = documents[0]?.document.root ?? {}
  return [
    {
      rule: 'apiserver/decode',
      severity: 'error',
      message: `kube-apiserver does not start: ${fileNameOfPath(apiServerUris[0])} names this file as the audit policy, but ${fault}.`,
      at: { path: [], part: 'value', span: { start, end } },
      apiServer: { type: 'Decode', path: '', stage: 'decode', fatal: true },
    },
  ]
}

/** Searches the file texts for the flag. This cheap check avoids parsing all files just because one file is empty. */
const mentionsPolicyFlag = ({ files }: Snapshot): boolean =>
  files.values().some(file => isManifestFileName(file.path) && file.text().includes('audit-policy-file'))

/**
 * Checks for bare "rules" without a kind, or a ConfigMap without data. Neither is useful as a manifest, so the file was
 * probably meant as the audit policy.
 */
function isLikelyMeantAsPolicy({ document }: StreamDocument): boolean {
  const root = deref(document.root)
  if (root?.type !== 'mapping') return false
  const object = createReader(root, [])
  if (!object.given('kind')) return root.entries.length === 1 && fieldOf(root, 'rules') !== undefined
  return object.text('kind') === 'ConfigMap' && !object.given('data') && !object.given('binaryData')
}

/**
 * Returns why kube-apiserver cannot load a file as its audit policy. Returns undefined for syntax errors, which are
 * reported elsewhere, and for unrelated manifests, which probably just share the file name.
 */
function describePolicyFileError(documents: readonly StreamDocument[], isPolicy: boolean): string | undefined {
  const [first] = documents
  if (!first || first.document.problems.length > 0 || first.document.template) return undefined
  const { text } = first.document
  if (isPolicy) {
    const isBrokenJson = text.trimStart().startsWith('{') && parseFirstDocument(text).document.problems.length > 0
    return isBrokenJson ? 'it is not valid JSON, although it starts with "{"' : undefined
  }
  if (documents.every(isEmpty)) return 'it is empty'
  if (documents.length === 1 && isLikelyMeantAsPolicy(first)) return 'it is not a Policy'
  if (!documents.some(({ document }) => document.text.includes('audit.k8s.io/'))) return undefined
  return isEmpty(first) ? 'its first document is empty' : 'its first document is not a Policy'
}
