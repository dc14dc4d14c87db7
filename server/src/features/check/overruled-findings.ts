/**
 * Drops the errors in a template's text that its output disproves. The text is parsed with a guess for each action, which is wrong
 * if an action prints YAML syntax or removes an indentation. Lines that no release prints keep their errors.
 */

import type { Finding } from '../../analyzers/contract/finding.ts'
import { memoize, once } from '../../base/memoize.ts'
import type { Task } from '../../base/task.ts'
import type { SourceDocument } from '../../objects/source-documents.ts'
import { type BuiltObject, findBuiltObjects } from '../../workspace/built-objects.ts'
import type { YamlDocument } from '../../yaml/document.ts'
import { lineAt } from '../../yaml/lines.ts'
import type { CheckSettings } from './check-settings.ts'
import type { SourceFinding } from './object-findings.ts'
import { findStartOffset } from './rendered-findings.ts'

/** Drops a syntax error whose line is a part of valid output. */
export function* withoutValidOutput(
  findings: Finding[],
  { uri, document: { document } }: SourceDocument,
  settings: CheckSettings,
): Task<Finding[]> {
  const { snapshot } = settings
  const source = findings.length > 0 && document.template ? snapshot?.sourceDocument(uri, document) : undefined
  if (!snapshot || !source) return findings
  const isPrinted = createPrintedTest(document, yield* findBuiltObjects(snapshot, source, settings))
  return findings.filter(({ rule, at: { span } }) => rule !== 'yaml/syntax' || !span || !isPrinted(span.start))
}

/** Drops an error of kube-apiserver in a printed line, if the output has no finding of that rule. */
export function withoutAcceptedOutput(
  textFindings: readonly SourceFinding[],
  outputFindings: readonly Pick<SourceFinding, 'finding'>[],
  document: YamlDocument,
  builds: readonly BuiltObject[],
): SourceFinding[] {
  // An audit policy, or an object in a ConfigMap, is printed without being checked.
  const isPrintedAs = memoize((apiVersion: string | undefined) =>
    createPrintedTest(
      document,
      builds.filter(({ object }) => object.apiVersion === apiVersion && object.outerPath.length === 0),
    ),
  )
  const outputRules = new Set(outputFindings.map(({ finding }) => finding.rule))
  const isOverruled = (report: SourceFinding) =>
    report.finding.apiServer &&
    report.analyzer.storage !== undefined &&
    report.object.document === document &&
    !outputRules.has(report.finding.rule) &&
    isPrintedAs(report.object.apiVersion)(findStartOffset(report))
  return textFindings.filter(report => !isOverruled(report))
}

/** Returns a test for whether the line at an offset of a template is in one of the rendered objects. */
function createPrintedTest(document: YamlDocument, builds: readonly BuiltObject[]): (offset: number) => boolean {
  const toLine = (offset: number) => lineAt(document.lineStarts, offset)
  const printedLines = once(() => {
    const sources = builds.flatMap(({ object }) => object.rendered?.sourceLines() ?? [])
    return new Set(sources.filter(({ object }) => object.outer === document).map(({ span }) => toLine(span.start)))
  })
  return offset => printedLines().has(toLine(offset))
}
