import { formatQuantity, listAnd } from '../../../server/src/base/wording.ts'
import type { CheckWorkspaceResult } from '../../../server/src/lsp/protocol.ts'

export const hasProblems = ({ errors, warnings, informational }: CheckWorkspaceResult): boolean =>
  errors + warnings + informational > 0

/** "Checked 12 files: 1 error and 2 warnings. 1 file was not read." */
export const summarizeCheck = (result: CheckWorkspaceResult): string =>
  [describeProblems(result), ...describeOmissions(result)].join(' ')

function describeProblems({ files, errors, warnings, informational }: CheckWorkspaceResult): string {
  if (files === 0) return 'There are no files to check.'
  const counts = [
    ...(errors > 0 ? [formatQuantity(errors, 'error')] : []),
    ...(warnings > 0 ? [formatQuantity(warnings, 'warning')] : []),
    ...(informational > 0 ? [formatQuantity(informational, 'informational problem')] : []),
  ]
  return `Checked ${formatQuantity(files, 'file')}: ${counts.length > 0 ? listAnd(counts) : 'no problems'}.`
}

function describeOmissions({ unread, incomplete, hasTooManyFiles }: CheckWorkspaceResult): string[] {
  const sentences: string[] = []
  if (unread.length > 0) sentences.push(`${formatQuantity(unread.length, 'file')} could not be read.`)
  sentences.push(...describeIncomplete(incomplete))
  if (hasTooManyFiles) sentences.push('The workspace has too many files to check the others. Use "whichrule check".')
  return sentences
}

/** Names the first incomplete target and its first cause, and counts the other targets. */
function describeIncomplete([first, ...others]: CheckWorkspaceResult['incomplete']): string[] {
  if (!first) return []
  const [cause, ...otherCauses] = first.gaps
  const more = otherCauses.length > 0 ? `, and ${formatQuantity(otherCauses.length, 'more source')}` : ''
  const sentence = `${first.name} was checked without ${cause}${more}.`
  if (others.length === 0) return [sentence]
  return [sentence, `${formatQuantity(others.length, 'more target')} could only be checked in part.`]
}

/** One line for each file and each gap that was not checked; '' if there are none. */
export const listOmissions = ({ unread, incomplete }: CheckWorkspaceResult, toPath: (uri: string) => string): string =>
  [
    ...unread.map(({ uri, reason }) => `${toPath(uri)} was not read: ${reason}.\n`),
    ...incomplete.flatMap(({ name, gaps }) => gaps.map(gap => `${name} is incomplete without ${gap}.\n`)),
  ].join('')
