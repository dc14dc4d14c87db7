import type { FixPlan } from '../../../../yaml/change.ts'
import { defineRule } from '../../../contract/rule.ts'
import { quoteValue } from '../../../shared/quoting.ts'
import type { RbacContext } from '../../analysis/rbac-context.ts'
import { bucketAnnotationOfRole, createBucketContext } from '../../analysis/sdewan/bucket-context.ts'
import {
  atEntryKey,
  editAnnotationJson,
  jsonTextAt,
  removeBucketEntries,
  replaceJsonSpan,
} from '../../analysis/sdewan/json-edits.ts'
import type { Annotation } from '../../model/sdewan/annotation.ts'
import type { BucketEntry } from '../../model/sdewan/entries.ts'
import { SDEWAN_BACKGROUND } from './background.ts'
import { GOOD_ROLE, guardedRoleExample } from './examples.ts'

export default defineRule<RbacContext>()({
  id: 'sdewan/duplicate-key',
  severity: 'warning',
  docs: {
    finds: 'A key that appears twice in the JSON of an SD-EWAN permission annotation.',
    why: [
      SDEWAN_BACKGROUND,
      'If the JSON has the same key twice, the webhook keeps only the last list. Buckets that are only in the earlier list are not allowed.',
    ].join('\n\n'),
    fixes: 'The quick fix merges the lists of the repeated key into one list.',
    bad: guardedRoleExample(`'{"mwan3rules": ["app-intent"], "mwan3policies": ["*"], "mwan3rules": ["basic"]}'`),
    good: GOOD_ROLE,
  },
  messages: {
    found: 'These label values have no effect: {key} is repeated below, and only the last one counts.',
  },
  check(_, { report, memo }) {
    const annotation = bucketAnnotationOfRole(memo(createBucketContext))
    if (annotation?.state !== 'read' && annotation?.state !== 'misshapen') return
    const reportedKeys = new Set<string>()
    for (const entry of annotation.entries.filter(({ lost, key }) => lost && !reportedKeys.has(key))) {
      if (reportedKeys.has(entry.key)) continue
      reportedKeys.add(entry.key)
      const same = annotation.entries.filter(({ key }) => key === entry.key)
      const last = same.at(-1) ?? entry
      const related = [{ at: atEntryKey(annotation, last), message: 'This one counts.' }]
      report(
        'found',
        atEntryKey(annotation, entry),
        { key: quoteValue(entry.key) },
        { related, fixes: mergeFix(annotation, same) },
      )
    }
  },
})

/** Merges all lists into the first one; [] if one of the values is not a list. */
function mergeFix(annotation: Annotation, same: readonly BucketEntry[]): FixPlan[] {
  const [first, ...others] = same
  if (!first?.list || same.some(({ list }) => !list)) return []
  const valueTexts = same.flatMap(({ values }) => values.map(({ node }) => jsonTextAt(annotation, node)))
  const list = `[${[...new Set(valueTexts)].join(', ')}]`
  const edits = [replaceJsonSpan(first.list, list), ...removeBucketEntries(annotation, others)]
  const title = same.length === 2 ? 'Merge the two lists' : `Merge the ${same.length} lists`
  return [{ title, preferred: true, changes: editAnnotationJson(annotation, edits) }]
}
