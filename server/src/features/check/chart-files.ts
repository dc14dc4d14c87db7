/** Adjusts findings in a chart's source files, whose text differs from the rendered output. */
import { listAnd } from '../../base/wording.ts'
import { findDocumentBranches } from '../../workspace/answers/template-conditions.ts'
import { isNamedByTemplate } from '../../workspace/charts/named-files.ts'
import type { SourceFile } from '../../workspace/files/source-file.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { createBranchFinder } from '../../yaml/template/branches.ts'
import type { SourceFinding } from './object-findings.ts'
import { findStartOffset, identifyLine } from './rendered-findings.ts'

/**
 * Checks whether a finding is about a missing field in a file that a template loads. The template can merge the file
 * with others, so only the rendered object is checked for missing fields.
 */
export function isMissingInMergedFile(report: SourceFinding, file: SourceFile, { project }: Snapshot): boolean {
  const { analyzer, finding, object } = report
  if (!finding.apiServer || !analyzer.storage) return false
  const isMissingField = finding.at.path.length === object.path.length || !nodeAt(object.document.root, finding.at.path)
  return isMissingField && isNamedByTemplate(file.path, project().charts)
}

/**
 * Appends the enclosing template conditions to an error that appears in the template text but in no rendered output.
 * The conditions show which value makes the chart invalid.
 */
export function withConditionNote(
  report: SourceFinding,
  renderedReports: readonly SourceFinding[],
  file: SourceFile,
): SourceFinding {
  const { finding, object } = report
  if (
    !finding.apiServer ||
    renderedReports.some(renderedReport => identifyLine(renderedReport) === identifyLine(report))
  )
    return report
  const blocks = createBranchFinder(
    object.document.text,
    findDocumentBranches(file).get(object.outer) ?? [],
  )(findStartOffset(report))
  const values = blocks
    .filter(block => /^(?:if|with) /.test(block))
    .flatMap(block => block.match(/\.Values(?:\.\w+)+/g) ?? [])
  // In "and .Values.rbac .Values.rbac.create", the first only guards the second.
  const conditions = [...new Set(values)].filter(value => !values.some(longer => longer.startsWith(`${value}.`)))
  if (conditions.length === 0) return report
  return {
    ...report,
    finding: { ...finding, message: `${finding.message} The line depends on ${listAnd(conditions)}.` },
  }
}
