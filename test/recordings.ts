/** What the real kubectl prints. `npm run test:cluster` checks that it is current, so other tests do not need it. */
import { readFileSync } from 'node:fs'
import { root } from '../scripts/paths.ts'
import type { SourceText } from '../server/src/index.ts'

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
