/**
 * Combines the two checks of a Helm template: the rendered output is checked with the chart's other objects, and the
 * template text is checked in isolation.
 */
import type { Finding } from '../../analyzers/finding.ts'
import { joinShortList } from '../../analyzers/quoting.ts'
import { groupBy } from '../../base/group-by.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { findDocumentBranches } from '../../workspace/answers/template-conditions.ts'
import type { BuiltObject } from '../../workspace/built-objects.ts'
import type { SourceFile } from '../../workspace/source-file.ts'
import type { YamlDocument } from '../../yaml/document.ts'
import { lineAt, lineStartsOf } from '../../yaml/lines.ts'
import { nodeAt, spanOfPlace } from '../../yaml/locate.ts'
import { atValue } from '../../yaml/path.ts'
import { createBranchFinder } from '../../yaml/template/branches.ts'
import { findTemplateParts } from '../../yaml/template/find-parts.ts'
import type { SourceFinding } from './object-findings.ts'

/**
 * Adds the rendering assumptions (enabled toggles, unset values) to a finding in Helm output, and lowers its severity
 * if they make it uncertain.
 */
export function withRenderingNote(finding: Finding, { object, release }: BuiltObject): Finding {
  const { toggles = [], hasDefaultValues } = release ?? {}
  const isUnset = finding.apiServer && hasDefaultValues && hasEmptyOutput(object, finding)
  const notes = [
    ...(isUnset ? ['A value is empty here unless the user of the chart sets it.'] : []),
    ...(toggles.length > 0 ? [`Checked with ${joinShortList(toggles, 'and', argument => argument)}.`] : []),
  ]
  // Helm accepts duplicate keys. kustomize does not, and Flux passes Helm's output through kustomize.
  const isRepeated = finding.rule === 'yaml/duplicate-key'
  // The chart may expect other values to be set together with the toggles.
  const isUnsure = finding.severity === 'error' && (isRepeated || toggles.length > 0)
  const noted = { ...finding, message: [finding.message, ...notes].join(' ') }
  if (isUnset) return { ...noted, severity: 'information' }
  return isUnsure ? { ...noted, severity: 'warning' } : noted
}

/**
 * Checks whether an advisory finding is about a scalar that the chart's user still has to fill in. Such advice would be
 * premature.
 */
export function isAboutUnsetValue(finding: Finding, { object, release }: BuiltObject): boolean {
  if (finding.apiServer || !object.rendered || !release?.hasDefaultValues) return false
  return nodeAt(object.document.root, finding.at.path)?.type === 'scalar' && hasEmptyOutput(object, finding)
}

/** Checks whether any line of the finding's value comes from a template line whose actions all rendered as empty. */
function hasEmptyOutput({ document, rendered }: KubernetesObject, { at }: Finding): boolean {
  // A missing field is reported at the first line of its mapping.
  const { start, end } = at.span ?? spanOfPlace(document.root, atValue(at.path))
  return Array.from(document.text.slice(start, end).matchAll(/\S.*/g)).some(({ index }) => {
    const written = rendered?.sourceOf({ start: start + index, end: start + index + 1 })
    const line = written ? getLineText(written.object.document, written.span.start) : ''
    const literal = findTemplateParts(line).reduceRight(
      (rest, part) => rest.slice(0, part.start) + rest.slice(part.end),
      line,
    )
    return literal !== line && withoutBlanks(literal) === withoutBlanks(getLineText(document, start + index))
  })
}

const withoutBlanks = (line: string): string => line.replaceAll(/[\s"']/g, '')

const lineStarts = memoizeByObject(({ text }: YamlDocument) => lineStartsOf(text))

function getLineText(document: YamlDocument, offset: number): string {
  const starts = lineStarts(document)
  const line = lineAt(starts, offset)
  return document.text.slice(starts[line], starts[line + 1])
}

export const findStartOffset = ({ object, finding: { at } }: SourceFinding): number =>
  (at.span ?? spanOfPlace(object.document.root, at)).start

const ABOUT_VERSIONS = ['apiserver/no-kind-match', 'rbac/resource-not-served']

/**
 * Checks whether a finding about an unserved API is inside a block that tests .Capabilities. Such a block may be meant
 * for other Kubernetes versions, so only its rendered output is checked for removed APIs.
 */
export function isForOtherVersions(report: SourceFinding, file: SourceFile): boolean {
  const { document, outer } = report.object
  if (!ABOUT_VERSIONS.includes(report.finding.rule)) return false
  return /capabilities/i.test(
    createBranchFinder(document.text, findDocumentBranches(file).get(outer) ?? [])(findStartOffset(report)).join(),
  )
}

/**
 * Returns a key that matches findings in a template's text with findings in its output. It uses the line rather than
 * the offset, because an action and its output start at different columns.
 */
export const identifyLine = (report: SourceFinding): string =>
  `${report.finding.rule} ${report.object.outerPath} ${lineAt(lineStarts(report.object.document), findStartOffset(report))}`

/**
 * Merges the findings in a template's text (`written`) with those in its output (`printed`). `alone` has the findings
 * of the output without other objects. If the other objects resolve or change such a finding, the matching finding in
 * the text is dropped or changed as well.
 */
export function mergeRenderedFindings(
  written: readonly SourceFinding[],
  printed: readonly SourceFinding[],
  alone: readonly SourceFinding[],
): SourceFinding[] {
  const [byLine, aloneByLine] = [groupBy(printed, identifyLine), groupBy(alone, identifyLine)]
  const merged = written.flatMap(report => {
    const find = (reportsByLine: typeof byLine) => {
      const same = reportsByLine.get(identifyLine(report)) ?? []
      return same.find(otherReport => findStartOffset(otherReport) === findStartOffset(report)) ?? same[0]
    }
    const [inCluster, inIsolation] = [find(byLine)?.finding, find(aloneByLine)?.finding]
    if (!inIsolation || (inCluster?.message === inIsolation.message && inCluster.severity === inIsolation.severity))
      return report
    // Only findings in the template text have fixes.
    return inCluster ? { ...report, finding: { ...inCluster, at: report.finding.at, fixes: report.finding.fixes } } : []
  })
  const lines = new Set(written.map(identifyLine))
  // Deduplicate, because several objects can include the same named template.
  const others = groupBy(
    printed.filter(report => !lines.has(identifyLine(report))),
    report => `${findStartOffset(report)} ${report.finding.message}`,
  )
  return [...merged, ...[...others.values()].flatMap(same => same.slice(0, 1))]
}
