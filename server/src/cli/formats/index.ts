import type { CheckFormat, CheckReport, View } from '../report.ts'
import { VERSION } from '../version.ts'
import { github } from './github.ts'
import { jsonText } from './json.ts'
import { junit } from './junit.ts'
import { sarif } from './sarif.ts'
import { text } from './text.ts'

/** The formats of `check --format`. */
export const checkFormats = { text, json, sarif, github, junit } satisfies Record<string, CheckFormat>

type CheckFormatName = keyof typeof checkFormats

export const CHECK_FORMATS = Object.keys(checkFormats) as CheckFormatName[]

/** For programs: the problems as the library returns them. */
export function json(
  { kubernetesVersion, problems, files, documents }: CheckReport,
  view: View = { color: false },
): string {
  return jsonText(
    { whichrule: VERSION, kubernetesVersion, problems, files: files.length, documents: documents() },
    view,
    2,
  )
}
