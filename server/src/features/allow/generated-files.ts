/** Recognizes the files that a generator writes. An edit of such a file is lost at the generator's next run. */

import type { KubernetesObject } from '../../objects/object.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { findGeneratedRole, looksGenerated } from '../markers/generated-roles.ts'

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
