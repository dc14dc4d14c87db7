/** The engine skips files by a search for words, and by their size. A changed file is parsed to verify that. */

import { resolve } from 'node:path'
import type { SourceText } from '../../api/text.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { once } from '../../base/memoize.ts'
import { isReadByAnswers } from '../../features/diff/account.ts'
import { mapVersions, otherVersion, VERSIONS } from '../../objects/changes.ts'
import { createSnapshot } from '../../workspace/snapshot.ts'
import { fileOfText, type SourceFile, wholeFile } from '../../workspace/source-file.ts'
import { mayBeManifest } from '../../workspace/supported-objects.ts'
import type { FileGroup } from '../group.ts'
import type { ReadVersions } from './both-versions.ts'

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

/** Finds the changed files in the snapshots that have objects which the engine does not see. Paths are absolute. */
export function findFilesWithUnreadObjects(versions: ReadVersions): { path: string; reason: string }[] {
  const texts = mapVersions(version => new Map(versions[version].groups.flatMap(listTexts)))
  return VERSIONS.flatMap(version =>
    [...texts[version]].flatMap(([uri, text]) => {
      const reason = texts[otherVersion(version)].get(uri) === text ? undefined : explainUnreadObjects({ uri, text })
      return reason === undefined ? [] : { path: resolve(versions.baseline.cwd, uri), reason }
    }),
  )
}

/** Lists the files and bases of a group. A file with bytes is only there for Helm. */
const listTexts = ({ files, around }: FileGroup): [uri: string, text: string][] => [
  ...files.map(({ uri, text }): [string, string] => [uri, text]),
  ...around.filter(({ bytes }) => bytes === undefined).map((file): [string, string] => [file.uri, file.text()]),
]
