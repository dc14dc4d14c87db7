import type { Finding } from '../../analyzers/contract/finding.ts'
import { ruleIds } from '../../rules/index.ts'
import type { StreamDocument } from '../../yaml/document.ts'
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
      line: ({ range }) => range.start.line - line,
      text: document.text,
      ruleIds,
    },
  )
  return { kept, notes: notes.map(toFinding) }
}

const toFinding = ({ span, fix, ...note }: SuppressionNote): Finding => ({
  ...note,
  at: { path: [], part: 'value', span },
  ...(fix && { fixes: [{ title: fix.title, preferred: true, changes: [], edits: [fix] }] }),
})
