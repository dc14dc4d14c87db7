import type { FixPlan } from '../../../../yaml/change.ts'
import { defineRule } from '../../../contract/rule.ts'
import { joinShortList, quoteValue, unquoted } from '../../../shared/quoting.ts'
import type { RbacContext } from '../../analysis/rbac-context.ts'
import {
  type BucketContext,
  bucketAnnotationOfRole,
  createBucketContext,
} from '../../analysis/sdewan/bucket-context.ts'
import { atEntryKey, editAnnotationJson, removeBucketEntry, replaceJsonSpan } from '../../analysis/sdewan/json-edits.ts'
import type { Annotation } from '../../model/sdewan/annotation.ts'
import type { BucketEntry } from '../../model/sdewan/entries.ts'
import { resourcesMatchingKeys } from '../../model/sdewan/keys.ts'
import { SDEWAN_BACKGROUND } from './background.ts'
import { GOOD_ROLE, guardedRoleExample } from './examples.ts'

export default defineRule<RbacContext>()({
  id: 'sdewan/key-matches-nothing',
  severity: 'warning',
  docs: {
    finds: 'A key in an SD-EWAN permission annotation that matches none of the resources that the webhook checks.',
    why: [
      SDEWAN_BACKGROUND,
      'The webhook compares each key with the lowercase plural of the requested resource, without its API group or subresource. It does not trim spaces, and only * and ? are wildcards. A key that matches no resource causes no error, but its entry allows nothing.',
    ].join('\n\n'),
    fixes:
      "The quick fix corrects the key, or removes the entry if the correct key already exists. If the new key also matches resources that the role's rules do not list, the fix's title says so, and the fix is not applied automatically.",
    bad: guardedRoleExample(`'{"Mwan3Rule": ["app-intent"], "mwan3polices": ["app-intent"], "mwan3.*": ["basic"]}'`),
    good: GOOD_ROLE,
  },
  messages: {
    whitespace: '{key} matches nothing because it contains a space. Use {suggestion}.',
    case: '{key} matches nothing: keys are case-sensitive. Use {suggestion}.',
    singular: '{key} matches nothing: keys are lowercase plurals. Use {suggestion}.',
    group: '{key} matches nothing: leave out the API group. Use {suggestion}.',
    subresource: '{key} matches nothing: the webhook is not called for subresources. Use {suggestion}.',
    glob: '{key} matches nothing: only * and ? are wildcards, and "{character}" is matched literally.',
    typo: '{key} matches no guarded resource. Did you mean {suggestion}?',
    unknown: '{key} matches no guarded resource, so the entry allows nothing.',
  },
  check(_, { report, memo }) {
    const bucket = memo(createBucketContext)
    const annotation = bucketAnnotationOfRole(bucket)
    if (!annotation) return
    for (const { entry, fault } of bucket.entries) {
      if (!fault || fault.type === 'unguarded') continue
      const { type, suggestion, character = '' } = fault
      const data = { key: quoteValue(entry.key), suggestion: quoteValue(suggestion[0] ?? ''), character }
      report(type, atEntryKey(annotation, entry), data, { fixes: keyFixes(bucket, annotation, entry, suggestion) })
    }
  },
})

/**
 * Returns the fix that replaces a wrong key with the suggested keys, each with the entry's values. If they all exist
 * already, the fix removes the entry.
 */
function keyFixes(
  bucket: BucketContext,
  annotation: Annotation,
  entry: BucketEntry,
  suggestion: readonly string[],
): FixPlan[] {
  if (suggestion.length === 0) return []
  const newKeys = suggestion.filter(key => !bucket.keys.has(key))
  if (newKeys.length === 0)
    return [
      {
        title: 'Remove the entry',
        preferred: true,
        changes: editAnnotationJson(annotation, removeBucketEntry(annotation, entry)),
      },
    ]
  // Several keys would repeat a value of the wrong type.
  if (newKeys.length > 1 && annotation.state !== 'read') return []
  const { key, value } = entry.node
  const colonAndValue = annotation.text.slice(key.end, value.end)
  const changes = editAnnotationJson(annotation, [
    replaceJsonSpan(key, newKeys.map(suggestedKey => JSON.stringify(suggestedKey)).join(`${colonAndValue}, `)),
  ])
  const title =
    newKeys.length === 1 ? `Change to "${newKeys[0]}"` : `Change to the keys ${joinShortList(newKeys, 'and', unquoted)}`
  // The webhook also applies the annotation to writes that other roles of the user allow.
  const preferred = resourcesMatchingKeys(newKeys, bucket.names).every(resource => bucket.namedResources.has(resource))
  return [{ title: preferred ? title : `${title} (allows resources outside this role's rules)`, preferred, changes }]
}
