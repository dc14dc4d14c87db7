/**
 * Withholds the fixes and repairs that would complete one half of a rule, peer or port. The mistake was then probably the
 * dash of that item, and the edit would hide it in a valid policy that allows more. For example, moving `- egress:` out of
 * the ingress rules leaves `- {}`, which admits everyone.
 */

import type { Finding } from '../../analyzers/contract/finding.ts'
import { findAnalyzer } from '../../analyzers/find-analyzer.ts'
import { analyzers } from '../../analyzers/index.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { supportedObjects } from '../../workspace/snapshot/supported-objects.ts'
import type { FixPlan } from '../../yaml/change.ts'
import type { YamlDocument } from '../../yaml/document.ts'
import { editsForChanges } from '../../yaml/edit/edit.ts'
import { lineAt } from '../../yaml/lines.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { parseDocument } from '../../yaml/parse/parse-document.ts'
import { applySpanEdits, type SpanEdit } from '../../yaml/span-edit.ts'

/**
 * Whether a finding must get no fix, because one of its moves or removals would complete half of an item. Its other fixes
 * keep the same dash, and Enter would apply the first of them.
 */
export function mustWithholdFixes(object: KubernetesObject, { apiServer, fixes = [] }: Finding): boolean {
  // The severity does not tell an error from a lint finding, because it can be configured.
  if (!apiServer?.fatal || !findAnalyzer(object, analyzers)?.listHalfItems) return false
  const { document } = object
  return fixes
    .filter(movesOrRemoves)
    .some(({ changes }) => completesHalfItem(document, editsForChanges(document, changes)))
}

const movesOrRemoves = ({ changes }: FixPlan): boolean =>
  changes.some(({ op }) => op === 'moveEntry' || op === 'remove')

/**
 * Whether half of an item starts in the first edited line afterwards. Later lines do not count, so a whole section can move,
 * whatever its rules allow.
 */
export function completesHalfItem(document: YamlDocument, edits: readonly SpanEdit[]): boolean {
  if (edits.length === 0) return false
  const result = parseDocument(applySpanEdits(document.text, edits), { templates: true })
  const firstOffset = edits.reduce((first, { span }) => Math.min(first, span.start), document.text.length)
  // An edit that starts with a line break is about the next line.
  const firstLine = lineAt(result.lineStarts, firstOffset + 1)
  // A selector that the author wrote as `{}` is open on purpose, unlike one that the edits have emptied.
  const hasEmptiedMapping = countEmptyBraces(result) > countEmptyBraces(document)
  return supportedObjects('', { document: result, index: 0, offset: 0, line: 0 })
    .flatMap(({ object, analyzer }) => analyzer.listHalfItems?.(object) ?? [])
    .filter(({ hasSelectorWithEmptyBraces }) => !hasSelectorWithEmptyBraces || hasEmptiedMapping)
    .flatMap(({ path }) => nodeAt(result.root, path) ?? [])
    .some(({ start }) => lineAt(result.lineStarts, start) === firstLine)
}

/** Counts in the text, because a document that needs a repair has no reliable tree. */
const countEmptyBraces = ({ text }: YamlDocument): number => text.split('{}').length - 1
