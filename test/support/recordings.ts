/**
 * The folder with recorded kubectl output, so that most tests do not need kubectl. `npm run test:cluster` checks that
 * the recordings are current.
 */
import { readFileSync } from 'node:fs'
import { root } from '../../scripts/paths.ts'
import type { SourceText } from '../../server/src/index.ts'

export const RECORDINGS = `${root}/test/cases/rendered`

/** The file for a name in words. */
export const recordingFile = (name: string): string =>
  `${name
    .toLowerCase()
    .match(/[a-z0-9]+/g)
    ?.join('-')}.yaml`

export function readRecording(name: string): SourceText {
  const uri = recordingFile(name)
  return { uri, text: readFileSync(`${RECORDINGS}/${uri}`, 'utf8') }
}
