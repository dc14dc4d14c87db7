import { deref } from '../../../../yaml/fields.ts'
import { atKey } from '../../../../yaml/path.ts'
import { defineCheck, defineRule } from '../../../contract/rule.ts'
import { quoteValue } from '../../../shared/quoting.ts'
import type { RbacContext } from '../../analysis/rbac-context.ts'
import { bucketAnnotationOfRole, createBucketContext } from '../../analysis/sdewan/bucket-context.ts'
import { atEntryKey, editAnnotationJson, removeBucketEntry } from '../../analysis/sdewan/json-edits.ts'
import { bucketValueFixes, formatBucketValueFault } from '../../analysis/sdewan/value-words.ts'
import { isNullNode } from '../../model/sdewan/entries.ts'
import { findBucketValueFault } from '../../model/sdewan/label-values.ts'
import { SDEWAN_BACKGROUND } from './background.ts'
import { GOOD_ROLE, guardedRoleExample } from './examples.ts'

const impossibleValue = defineCheck<RbacContext>()({
  messages: {
    found: 'No label value can match {value}: {fault}.',
  },
  check(_, { report, memo }) {
    const bucket = memo(createBucketContext)
    const annotation = bucketAnnotationOfRole(bucket)
    if (!annotation) return
    for (const { entry } of bucket.entries) {
      for (const value of entry.values) {
        const { pattern, inside, node } = value
        const fault = pattern === undefined || isNullNode(node) ? undefined : findBucketValueFault(pattern)
        if (!fault || pattern === undefined) continue
        const fixes = bucketValueFixes(annotation, entry, value, fault)
        report(
          'found',
          annotation.at(inside, node),
          { value: quoteValue(pattern), fault: formatBucketValueFault(fault) },
          { fixes },
        )
      }
    }
  },
})

const emptyList = defineCheck<RbacContext>()({
  messages: {
    found: '{key} has no label values, so the entry allows nothing.',
  },
  check(_, { report, memo }) {
    const bucket = memo(createBucketContext)
    const annotation = bucketAnnotationOfRole(bucket)
    if (!annotation) return
    for (const { entry } of bucket.entries) {
      if (entry.values.length > 0 || (!entry.list && !isNullNode(entry.node.value))) continue
      const changes = editAnnotationJson(annotation, removeBucketEntry(annotation, entry))
      // Without its only entry the annotation would be empty.
      const fixes = bucket.entries.length > 1 ? [{ title: 'Remove the entry', preferred: true, changes }] : []
      report('found', atEntryKey(annotation, entry), { key: quoteValue(entry.key) }, { fixes })
    }
  },
})

const emptyAnnotation = defineCheck<RbacContext>()({
  messages: {
    found:
      'The annotation has no effect: {what} allows no bucket. The JSON must map resources to lists of label values.',
  },
  check(_, { report, memo }) {
    const annotation = bucketAnnotationOfRole(memo(createBucketContext))
    if (!annotation) return
    const root = deref(annotation.json)
    const isEmpty = annotation.state === 'read' && annotation.entries.length === 0
    if (annotation.state === 'absent' || isEmpty) {
      const emptyJson = root?.type === 'mapping' ? '{}' : 'null'
      const what = annotation.text === '' ? 'an empty string' : emptyJson
      report('found', atKey(annotation.path), { what })
    }
  },
})

export default defineRule<RbacContext>()({
  id: 'sdewan/value-never-matches',
  severity: 'warning',
  docs: {
    finds: "An entry in an SD-EWAN permission annotation that can never match an object's label.",
    why: [
      SDEWAN_BACKGROUND,
      'The webhook compares each string in the annotation\'s lists with the value of the bucket label. A label value has at most 63 letters, digits, "-", "_" and ".", and starts and ends with a letter or digit. So strings such as "sdewan-bucket-type=basic" or "basic,app-intent" never match. An empty list or an empty annotation also allows no bucket.',
    ].join('\n\n'),
    fixes:
      'The quick fix shortens "label=value" to the value, splits a string that has several values, or removes spaces, empty values and empty entries.',
    bad: guardedRoleExample(`'{"mwan3rules": ["sdewan-bucket-type=app-intent"], "mwan3policies": []}'`),
    good: GOOD_ROLE,
  },
  checks: [impossibleValue, emptyList, emptyAnnotation],
})
