import type { CheckFormat, CheckReport, View } from '../report.ts'
import { VERSION } from '../version.ts'
import { formatGithubReport } from './github.ts'
import { formatJsonOutput } from './json.ts'
import { formatJunitReport } from './junit.ts'
import { formatSarifReport } from './sarif.ts'
import { formatTextReport } from './text.ts'

/** The formats of `check --format`. */
export const checkFormats = {
  text: formatTextReport,
  json: formatJsonReport,
  sarif: formatSarifReport,
  github: formatGithubReport,
  junit: formatJunitReport,
} satisfies Record<string, CheckFormat>

type CheckFormatName = keyof typeof checkFormats

export const CHECK_FORMATS = Object.keys(checkFormats) as CheckFormatName[]

/** For programs: the problems as the library returns them. */
export function formatJsonReport(
  { kubernetesVersion, problems, files, documents }: CheckReport,
  view: View = { color: false },
): string {
  return formatJsonOutput(
    { whichrule: VERSION, kubernetesVersion, problems, files: files.length, documents: documents() },
    view,
    2,
  )
}
