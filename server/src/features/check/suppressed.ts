import type { Finding } from '../../analyzers/contract/finding.ts'
import type { Range } from '../../api/text.ts'
import { isTerraformFile } from '../../base/file-names.ts'
import { ruleIds } from '../../rules/index.ts'
import type { StreamDocument, YamlDocument } from '../../yaml/document.ts'
import { lineAt } from '../../yaml/lines.ts'
import type { LocatedFinding } from './problems.ts'
import type { SuppressionNote } from './suppression/notes.ts'
import { applySuppressions } from './suppression/suppress.ts'

/** Applies the document's "disable" comments to its problems, and finds problems in these comments. */
export function applyDisableComments(
  { document, line }: StreamDocument,
  findings: readonly LocatedFinding[],
): { kept: LocatedFinding[]; notes: Finding[] } {
  const { kept, notes } = applySuppressions(
    document.comments,
    offset => lineAt(document.lineStarts, offset),
    findings,
    {
      rule: ({ finding }) => finding.rule,
      lines: ({ object, range }) =>
        isTerraformFile(object.uri) ? listLinesOfBlock(range, document) : [range.start.line - line],
      text: document.text,
      ruleIds,
    },
  )
  return { kept: kept.filter(located => isShown(located, kept, findings)), notes: notes.map(toFinding) }
}

/** In Terraform, a problem covers a whole block. A comment can be above any of its lines, or above its resource. */
function listLinesOfBlock({ start, end }: Range, { text, lineStarts }: YamlDocument): number[] {
  const resourceStart = `\n${text}`.lastIndexOf('\nresource', lineStarts[start.line])
  const ownLines = Array.from({ length: end.line - start.line + 1 }, (_, i) => start.line + i)
  return resourceStart < 0 ? ownLines : [lineAt(lineStarts, resourceStart), ...ownLines]
}

/** A fallback takes the place of the finding that a comment accepts, so that a rule still reports one finding of an object. */
function isShown(
  located: LocatedFinding,
  kept: readonly LocatedFinding[],
  findings: readonly LocatedFinding[],
): boolean {
  if (!located.finding.isFallback) return true
  const isAlike = ({ finding, object }: LocatedFinding) =>
    finding.rule === located.finding.rule && object.path.join() === located.object.path.join()
  const rivals = kept.filter(isAlike)
  const hasAccepted = findings.filter(isAlike).length > rivals.length
  return hasAccepted && rivals[0] === located && rivals.every(({ finding }) => finding.isFallback)
}

const toFinding = ({ span, fix, ...note }: SuppressionNote): Finding => ({
  ...note,
  at: { path: [], part: 'value', span },
  ...(fix && { fixes: [{ title: fix.title, preferred: true, changes: [], edits: [fix] }] }),
})
