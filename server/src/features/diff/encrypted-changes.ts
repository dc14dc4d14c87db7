/**
 * All encrypted values are the same placeholder to a comparison. A policy's own values are compared by their text, and this
 * finds the others that can change an answer: the labels of a workload, and Helm values that a chart prints.
 */

import type { Versions } from '../../objects/changes.ts'
import { canDifferForPolicies, hasEncryptedValues, type KubernetesObject } from '../../objects/object.ts'
import { installedChartOf } from '../../workspace/charts/install.ts'
import { deployerKindOf } from '../../workspace/files/deployers.ts'
import type { SourceFile } from '../../workspace/files/source-file.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import type { Target } from '../../workspace/targets/target.ts'
import type { YamlDocument } from '../../yaml/document.ts'
import { keyName } from '../../yaml/key.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { listNodes } from '../../yaml/walk.ts'
import { type Field, listAccessFields, listFields } from './inputs/access-fields.ts'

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
    if (listNewKeys(document, file, before).some(name => isVariableOfAccess(name, targets, after, isRead))) return true
    return objects.some(object => hasEncryptedValues(object) && !after.reader.policyOf(object) && isUnknown(object))
  })
}

/** Lists the keys of a document whose encrypted value is new. Flux takes its variables from those of a Secret or ConfigMap. */
function listNewKeys({ root }: YamlDocument, file: SourceFile, before: Snapshot): string[] {
  const oldText = before.files.get(file.uri)?.text() ?? ''
  return listNodes(root)
    .flatMap(node => (node.type === 'mapping' ? node.entries : []))
    .filter(({ value }) => value.type === 'scalar' && value.ciphertext && !oldText.includes(value.ciphertext))
    .flatMap(({ key }) => keyName(key) ?? [])
}

/** Whether a policy or a workload's identity has the variable, or a release whose chart prints an unknown value into a policy. */
function isVariableOfAccess(
  name: string,
  targets: readonly Target[],
  { reader }: Snapshot,
  isRead: (object: KubernetesObject) => boolean,
): boolean {
  const hasVariable = (text: string) =>
    text
      .split(`\${${name}`)
      .slice(1)
      .some(rest => !/^\w/.test(rest))
  const objects = targets.flatMap(({ resources }) => resources.map(({ object }) => object))
  const isUnknownPolicy = (object: KubernetesObject) => reader.policyOf(object) && hasPlaceholder(object.document.text)
  return objects
    .filter(object => hasVariable(object.document.text) && isRead(object))
    .some(object => {
      if (reader.policyOf(object))
        return listFields(object).some(field => !isDescriptive(field) && hasVariable(field.text))
      if (!deployerKindOf(object)) return listAccessFields(object).some(({ text }) => hasVariable(text))
      return objects.some(
        printed => installedChartOf(printed)?.inlineValues?.object.outer === object.outer && isUnknownPolicy(printed),
      )
    })
}

const isDescriptive = ({ name }: Field): boolean => /^metadata\.(?:labels|annotations)\./.test(name)
