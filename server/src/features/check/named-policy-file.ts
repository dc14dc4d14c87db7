/** The file that --audit-policy-file names has to be a policy, even if it would be a valid manifest of another kind. */

import type { Finding } from '../../analyzers/finding.ts'
import { isManifestFileName } from '../../base/file-names.ts'
import { createReader, isUnsetNode } from '../../objects/struct-reader.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { SupportedObject } from '../../workspace/supported-objects.ts'
import type { StreamDocument } from '../../yaml/document.ts'
import { deref, fieldOf } from '../../yaml/fields.ts'
import { parseFirstDocument } from '../../yaml/open-file.ts'

const isWholePolicy = ({ analyzer, object }: SupportedObject): boolean =>
  analyzer.id === 'audit-policy' && object.index + object.path.length + object.outerPath.length === 0

const nameOf = (uri: string): string => uri.slice(uri.lastIndexOf('/') + 1)

const isEmpty = ({ document }: StreamDocument): boolean => isUnsetNode(deref(document.root))

/**
 * Reports a file that a kube-apiserver names as its audit policy, but that has none. It is called for the first
 * document of a file. Other files are only read if it has no policy that kube-apiserver can find.
 */
export function namedPolicyFindings(
  uri: string,
  supported: readonly SupportedObject[],
  snapshot: Snapshot,
  onLookUp?: () => void,
): Finding[] {
  const file = snapshot.files.get(uri)
  const documents = file?.stream().documents ?? []
  const fault = faultOf(documents, supported.some(isWholePolicy))
  if (!file || fault === undefined) return []
  onLookUp?.()
  if (!snapshot.project().isPlain(file.path) || !snapshot.memo(mentionsPolicyFlag)) return []
  const { policies } = snapshot.written()
  const servers = policies.flatMap(({ analyzer, object }) =>
    analyzer.auditSetup?.readsAsPolicy(object, uri) ? object.uri : [],
  )
  const isOtherPolicy = (policy: SupportedObject) =>
    policy.object.uri !== uri &&
    (servers.includes(policy.object.uri)
      ? policy.analyzer.id === 'audit-policy'
      : isWholePolicy(policy) && nameOf(policy.object.uri) === nameOf(uri))
  if (servers[0] === undefined || policies.some(isOtherPolicy)) return []
  const { start = 0, end = 0 } = documents[0]?.document.root ?? {}
  return [
    {
      rule: 'apiserver/decode',
      severity: 'error',
      message: `kube-apiserver does not start: ${nameOf(servers[0])} names this file as the audit policy, but ${fault}.`,
      at: { path: [], part: 'value', span: { start, end } },
      apiServer: { type: 'Decode', path: '', stage: 'decode', fatal: true },
    },
  ]
}

/** It spares parsing all files because one is empty. */
const mentionsPolicyFlag = ({ files }: Snapshot): boolean =>
  [...files.values()].some(file => isManifestFileName(file.path) && file.text().includes('audit-policy-file'))

/** Rules without a header and a ConfigMap without data are of no use as manifests, so they are meant as the policy. */
function isUseless({ document }: StreamDocument): boolean {
  const root = deref(document.root)
  if (root?.type !== 'mapping') return false
  const object = createReader(root, [])
  if (!object.given('kind')) return root.entries.length === 1 && fieldOf(root, 'rules') !== undefined
  return object.text('kind') === 'ConfigMap' && !object.given('data') && !object.given('binaryData')
}

/** A manifest without any policy only has the same name. Syntax errors are reported anyway. */
function faultOf(documents: readonly StreamDocument[], isPolicy: boolean): string | undefined {
  const [first] = documents
  if (!first || first.document.problems.length > 0 || first.document.template) return undefined
  const { text } = first.document
  if (isPolicy) {
    const isBrokenJson = text.trimStart().startsWith('{') && parseFirstDocument(text).document.problems.length > 0
    return isBrokenJson ? 'it is not valid JSON, although it starts with "{"' : undefined
  }
  if (documents.every(isEmpty)) return 'it is empty'
  if (documents.length === 1 && isUseless(first)) return 'it is not a Policy'
  if (!documents.some(({ document }) => document.text.includes('audit.k8s.io/'))) return undefined
  return isEmpty(first) ? 'its first document is empty' : 'its first document is not a Policy'
}
