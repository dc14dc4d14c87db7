import { defineRule } from '../../../contract/rule.ts'
import { quoteValue } from '../../../shared/quoting.ts'
import type { RbacContext } from '../../analysis/rbac-context.ts'
import { bucketAnnotationOfRole, createBucketContext } from '../../analysis/sdewan/bucket-context.ts'
import { editAnnotationJson, removeBucketValue } from '../../analysis/sdewan/json-edits.ts'
import { isNullNode } from '../../model/sdewan/entries.ts'
import { isMatchAllPattern } from '../../model/sdewan/pattern.ts'
import { SDEWAN_BACKGROUND } from './background.ts'
import { GOOD_ROLE, guardedRoleExample } from './examples.ts'

export default defineRule<RbacContext>()({
  id: 'sdewan/no-effect',
  severity: 'hint',
  tags: ['unnecessary'],
  docs: {
    finds: 'A redundant label value in an SD-EWAN permission annotation.',
    why: [
      SDEWAN_BACKGROUND,
      'A value is redundant if its list already has the same value, or has "*", which allows every bucket. A null is also redundant, because the webhook reads it as an empty string, which matches no bucket.',
    ].join('\n\n'),
    fixes:
      'The quick fix removes the redundant value. If you did not mean to allow every bucket, remove the "*" yourself instead.',
    bad: guardedRoleExample(`'{"mwan3rules": ["app-intent", "app-intent"], "mwan3policies": ["basic", "*"]}'`),
    good: GOOD_ROLE,
  },
  messages: {
    null: 'null allows nothing: the webhook reads it as an empty label value, which no guarded object has.',
    repeated: '{value} is already in this list and has no effect here.',
    shadowed: '{value} has no effect: "*" in the same list allows every label value.',
  },
  check(_, { report, memo }) {
    const bucket = memo(createBucketContext)
    const annotation = bucketAnnotationOfRole(bucket)
    if (!annotation) return
    for (const { entry } of bucket.entries) {
      const allowsAll = entry.values.some(({ pattern }) => isMatchAllPattern(pattern ?? ''))
      const seen = new Set<string>()
      for (const item of entry.values) {
        const { pattern = '', inside, node } = item
        const value = quoteValue(pattern)
        const reportAs = (message: 'null' | 'repeated' | 'shadowed', title: string, preferred: boolean) => {
          const changes = editAnnotationJson(annotation, removeBucketValue(entry, item))
          report(message, annotation.at(inside, node), { value }, { fixes: [{ title, preferred, changes }] })
        }
        if (isNullNode(node)) reportAs('null', 'Remove null', true)
        else if (seen.has(pattern)) reportAs('repeated', `Remove ${value} (duplicate)`, true)
        else if (allowsAll && pattern !== '' && !isMatchAllPattern(pattern))
          reportAs('shadowed', `Remove ${value}`, false)
        if (pattern !== '') seen.add(pattern)
      }
    }
  },
})
