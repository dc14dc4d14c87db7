/**
 * The engine skips files with a keyword prefilter and a size limit. This parses a changed file fully, to verify that no
 * object was missed.
 */

import type { SourceText } from '../../api/text.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { once } from '../../base/memoize.ts'
import { isReadByAnswers } from '../../features/diff/account.ts'
import { mayBeManifest } from '../../workspace/files/manifests.ts'
import { fileOfText, type SourceFile, wholeFile } from '../../workspace/files/source-file.ts'
import { createSnapshot } from '../../workspace/snapshot/snapshot.ts'

const emptySnapshot = once(() => createSnapshot([], {}))

/** Counts the objects that an answer reads. */
function countRelevantObjects(file: SourceFile): number {
  const snapshot = emptySnapshot()
  return file.objects().filter(object => snapshot.reader.policyOf(object) || isReadByAnswers(object, snapshot)).length
}

/** Returns why the engine may miss an object of a text, or undefined if it reads all of them. */
export function explainUnreadObjects(source: SourceText): string | undefined {
  if (source.text.length > INPUT_LIMITS.changedFileLength && !mayBeManifest(source)) return 'is too large to be parsed'
  const file = fileOfText(source)
  const hasUnreadObjects = countRelevantObjects(wholeFile(file)) > countRelevantObjects(file)
  return hasUnreadObjects ? 'has an object in an unusual notation' : undefined
}
