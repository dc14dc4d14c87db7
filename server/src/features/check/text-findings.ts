/** The problems of a document's text, which keep kubectl or kube-apiserver from reading its objects. */

import type { Analyzer } from '../../analyzers/analyzer.ts'
import { hasWordsOfSupportedObject } from '../../analyzers/find-analyzer.ts'
import type { Finding } from '../../analyzers/finding.ts'
import { analyzers } from '../../analyzers/index.ts'
import type { CheckOptions } from '../../api/problem.ts'
import { isForcedAuditPolicy } from '../../workspace/supported-objects.ts'
import type { StreamDocument } from '../../yaml/document.ts'
import { searchedTextOf } from '../../yaml/schemas.ts'
import { missingSeparatorFindings } from './missing-separator.ts'
import { reportNotAMapping, syntaxFindings } from './syntax.ts'

/**
 * The findings about the text of a document, such as syntax errors. `analyzer` is that of the document's object.
 * Documents that have nothing to do with supported objects have none.
 */
export function textFindings(place: StreamDocument, options: CheckOptions, analyzer: Analyzer | undefined): Finding[] {
  const hasSupported = analyzer !== undefined
  const forced = isForcedAuditPolicy(place, options)
  if (hasSupported || forced || (mentionsUs(place) && !isInComment(place))) {
    const findings = syntaxFindings(place.document)
    if (findings.length > 0) return findings
  }
  if (forced) return hasSupported ? [] : [reportNotAMapping(place.document)]
  // kube-apiserver only reads the first document of an audit policy, so a separator would not help there.
  const mayHaveSeveral = hasSupported
    ? analyzer.id !== 'audit-policy'
    : hasWordsOfSupportedObject(searchedTextOf(place.document), analyzers)
  return mayHaveSeveral ? missingSeparatorFindings(place.document) : []
}

/** The text cannot be read, but names a supported group with a version, and no kind that is unsupported. */
function mentionsUs({ document }: StreamDocument): boolean {
  const text = searchedTextOf(document)
  return analyzers.some(
    ({ group, kinds: names }) =>
      text.includes(`${group}/v`) &&
      text.replaceAll(`.${group}/`, '').includes(`${group}/v`) &&
      (names.some(name => text.includes(name)) || !text.includes('kind:')),
  )
}

/** A comment of Helm can contain "---", and then it starts and ends in different documents. */
const isInComment = ({ document: { text } }: StreamDocument): boolean =>
  text.includes('/*') ? /^\{\{\/\*\s*$/m.test(text) && !text.includes('*/') : /^\*\/\}\}/m.test(text)
