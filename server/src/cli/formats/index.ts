import { VERSION } from '../arguments/version.ts'
import {
  type CheckFormat,
  type CheckReport,
  type ExpectationResult,
  statusOfExpectation,
  type View,
} from '../check/report.ts'
import { withoutConfidentialFixes } from './confidential.ts'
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
  { kubernetesVersion, problems, texts, files, documents, expectations, assumedEmpty }: CheckReport,
  view: View = { color: false },
): string {
  return formatJsonOutput(
    {
      whichrule: VERSION,
      kubernetesVersion,
      problems: withoutConfidentialFixes(problems, texts),
      files: files.length,
      documents: documents(),
      ...(expectations.length > 0 && { expectations: expectations.map(toJsonExpectation) }),
      ...(assumedEmpty.length > 0 && { assumedEmpty }),
    },
    view,
    2,
  )
}

function toJsonExpectation(expectation: ExpectationResult) {
  const { problem, ...fields } = expectation
  return { ...fields, status: statusOfExpectation(expectation) }
}
