/** Recognizes the files that a generator writes. An edit of such a file is lost at the generator's next run. */

import { isGoFile, isGoSource } from '../../base/file-names.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { isIgnoredInRepository } from '../../workspace/dependents/configurations.ts'
import type { SourceFile } from '../../workspace/files/source-file.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { findGeneratedRole, hasMarkersWithoutRole, looksGenerated } from '../markers/generated-roles.ts'

/** The "generated ... DO NOT EDIT" comment of Go's tools, or of `flux bootstrap`. */
const GENERATED_LINE = /^\W*(?:Code|This manifest was) generated .*DO NOT EDIT/m

/** Other tools have their own words. "Do not edit the names below" is only about a part of the file. */
const GENERATED_COMMENT = /do not (?:edit|modify)(?! the (?!file))|(?:\bis|#) auto-?generated/i

/** The first line that is not a comment, "---" or empty. */
const CONTENT_LINE = /^(?!---)[ \t]*[^#\s]/m

/** Whether a file says that it is generated. Only the comments at its top are about the whole file. */
export function isMarkedAsGenerated(uri: string, { files }: Snapshot): boolean {
  const text = files.get(uri)?.text() ?? ''
  const topComments = text.slice(0, CONTENT_LINE.exec(text)?.index)
  return GENERATED_LINE.test(text) || GENERATED_COMMENT.test(topComments)
}

/** Whether an object is in a generated file. controller-gen does not mark the file of a role. */
export const isInGeneratedFile = (object: KubernetesObject, snapshot: Snapshot): boolean =>
  isMarkedAsGenerated(object.uri, snapshot) ||
  looksGenerated(object, snapshot) ||
  findGeneratedRole(object, snapshot) !== undefined

/**
 * Whether controller-gen probably writes a role from markers that an edit cannot follow: they were not read, or no longer
 * resemble the role. A role that only has the generator's layout is maintained by hand.
 */
export function lacksItsMarkers(role: KubernetesObject, snapshot: Snapshot): boolean {
  if (!looksGenerated(role, snapshot) || findGeneratedRole(role, snapshot)) return false
  if (hasMarkersWithoutRole(snapshot)) return true
  const workTree = snapshot.settings.findWorkTree?.(role.uri)
  const readNames = new Set(Array.from(snapshot.files.keys(), uri => workTree?.nameOf(uri)))
  const files = workTree?.listFiles() ?? []
  const hasMarkers = ({ path, text }: SourceFile) =>
    isGoFile(path) && isGoSource(path) && text().includes('kubebuilder:rbac')
  return files.some(file => !readNames.has(file.path) && hasMarkers(file) && !isIgnoredInRepository(file.path, files))
}
