import type { FixPlan } from '../../../../yaml/change.ts'
import { quoteValue } from '../../../shared/quoting.ts'
import type { Annotation } from '../../model/sdewan/annotation.ts'
import type { BucketEntry, BucketValue } from '../../model/sdewan/entries.ts'
import { findBucketValueFault, type ValueFault } from '../../model/sdewan/label-values.ts'
import { editAnnotationJson, removeBucketValue, replaceJsonSpan } from './json-edits.ts'

/** Why no label value can match, for the end of a sentence. */
export function formatBucketValueFault(fault: ValueFault): string {
  switch (fault.type) {
    case 'empty':
      return 'objects without a label value are not checked'
    case 'blanks':
      return 'label values contain no spaces, and spaces are not trimmed'
    case 'too long':
      return 'a label value has at most 63 characters'
    case 'ends':
      return 'a label value begins and ends with a letter or digit'
    case 'selector':
      return `use only the label value, ${quoteValue(fault.value)}`
    case 'list':
      return `list the values separately; a label value cannot contain a ${fault.separator}`
    case 'character':
      return `a label value cannot contain ${quoteValue(fault.character)}`
  }
}

/** Returns the fix for an annotation value that no label can match. It never removes the only value of a list. */
export function bucketValueFixes(
  annotation: Annotation,
  entry: BucketEntry,
  value: BucketValue,
  fault: ValueFault,
): FixPlan[] {
  const replacements = suggestion(value.pattern ?? '', fault)
  if (replacements === undefined) return []
  const otherPatterns = new Set(entry.values.flatMap(otherValue => (otherValue === value ? [] : [otherValue.pattern])))
  const newPatterns = replacements.filter(pattern => !otherPatterns.has(pattern))
  if (newPatterns.length === 0) {
    const edits = entry.values.length > 1 ? removeBucketValue(entry, value) : []
    return edits.length > 0
      ? [{ title: 'Remove the value', preferred: true, changes: editAnnotationJson(annotation, edits) }]
      : []
  }
  const text = newPatterns.map(pattern => JSON.stringify(pattern)).join(', ')
  const title = newPatterns.length === 1 ? `Change to ${text}` : `Split into ${text}`
  return [{ title, preferred: true, changes: editAnnotationJson(annotation, [replaceJsonSpan(value.node, text)]) }]
}

/** The replacement values; [] to remove the value, undefined if the intention is unclear. */
function suggestion(pattern: string, fault: ValueFault): string[] | undefined {
  switch (fault.type) {
    case 'empty':
      return []
    case 'blanks': {
      const trimmed = pattern.trim()
      if (trimmed === '') return []
      return findBucketValueFault(trimmed) ? undefined : [trimmed]
    }
    case 'selector':
      return [fault.value]
    case 'list':
      return [...new Set(fault.values)]
    default:
      return undefined
  }
}
