/**
 * All encrypted values are the same placeholder to a comparison. A policy's own values are compared by their text, and this
 * finds the others that can change an answer: the labels of a workload, and Helm values that a chart prints.
 */

import type { Versions } from '../../objects/changes.ts'
import { canDifferForPolicies, hasEncryptedValues, type KubernetesObject } from '../../objects/object.ts'
import { deployerKindOf } from '../../workspace/files/deployers.ts'
import type { SourceFile } from '../../workspace/files/source-file.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import type { Target } from '../../workspace/targets/target.ts'
import type { YamlDocument } from '../../yaml/document.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { listNodes } from '../../yaml/walk.ts'

const listCiphertexts = ({ root, hasCiphertext }: YamlDocument): string[] =>
  hasCiphertext ? listNodes(root).flatMap(node => (node.type === 'scalar' && node.ciphertext) || []) : []

/** Lists the documents of an existing file that have a new encrypted value. SOPS keeps the text of unchanged values. */
function listReencryptedDocuments(file: SourceFile, before: Snapshot): YamlDocument[] {
  const oldFile = before.files.get(file.uri)
  if (!oldFile || !file.text().includes('ENC[')) return []
  const listDocuments = (version: SourceFile) => version.stream().documents.map(({ document }) => document)
  const oldTexts = new Set(listDocuments(oldFile).flatMap(listCiphertexts))
  return listDocuments(file).filter(document => listCiphertexts(document).some(text => !oldTexts.has(text)))
}

/** Whether a file has a changed encrypted value that can affect an answer, although no policy in the file contains it. */
export function hasHiddenEncryptedChange(
  file: SourceFile,
  { before, after }: Versions<Snapshot>,
  targets: readonly Target[],
  isRead: (object: KubernetesObject) => boolean,
): boolean {
  const isUnknown = (object: KubernetesObject) => isRead(object) && canDifferForPolicies(object)
  const hasUnknownOutput = ({ files, resources }: Target) =>
    files.has(file.path) &&
    resources.some(
      ({ object }) => object.rendered && after.reader.policyOf(object) && hasPlaceholder(object.document.text),
    )
  return listReencryptedDocuments(file, before).some(document => {
    const objects = file.objects().filter(({ outer, kind }) => outer === document && kind !== undefined)
    const hasHelmValues = objects.length === 0 || objects.some(object => deployerKindOf(object))
    if (hasHelmValues) return targets.some(hasUnknownOutput)
    return objects.some(object => hasEncryptedValues(object) && !after.reader.policyOf(object) && isUnknown(object))
  })
}
