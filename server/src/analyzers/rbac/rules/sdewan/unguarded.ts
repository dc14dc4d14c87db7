import { DISPLAY_LIMITS } from '../../../../base/limits.ts'
import type { KubernetesObject } from '../../../../objects/object.ts'
import type { Change, FixPlan } from '../../../../yaml/change.ts'
import { fieldsOf } from '../../../../yaml/fields.ts'
import { atKey, type Path } from '../../../../yaml/path.ts'
import { joinDocuments } from '../../../access-lists/examples.ts'
import { defineCheck, defineRule } from '../../../contract/rule.ts'
import { quoteIfNeeded } from '../../../shared/quoting.ts'
import type { RbacContext } from '../../analysis/rbac-context.ts'
import { createBucketCluster } from '../../analysis/sdewan/bucket-cluster.ts'
import { bucketAnnotationOfRole, createBucketContext } from '../../analysis/sdewan/bucket-context.ts'
import { atEntryKey } from '../../analysis/sdewan/json-edits.ts'
import { isNearName } from '../../analysis/sdewan/near-names.ts'
import { mappingAtKey } from '../../model/sdewan/annotation.ts'
import { suggestPlural } from '../../model/sdewan/names.ts'
import { isMatchAllPattern } from '../../model/sdewan/pattern.ts'
import { SDEWAN_BACKGROUND } from './background.ts'
import { GOOD_ROLE, guardedObjectExample, guardedRoleExample } from './examples.ts'

const allowsAll = defineCheck<RbacContext>()({
  messages: {
    found: 'This role allows every bucket of every guarded resource. Only the operator needs that.',
  },
  check({ model }, { report, memo }) {
    const bucket = memo(createBucketContext)
    const annotation = bucketAnnotationOfRole(bucket)
    const isAll = bucket.entries.some(
      ({ entry }) =>
        isMatchAllPattern(entry.key) && entry.values.some(({ pattern }) => isMatchAllPattern(pattern ?? '')),
    )
    if (!annotation?.grants || !isAll || model.metadata.name === OPERATOR_ROLE) return
    report('found', atKey(annotation.path))
  },
})

/** The role that the manifests of the SD-EWAN operator create for it. */
const OPERATOR_ROLE = 'sdewan-manager-role'

const unlabeledObject = defineCheck<RbacContext>()({
  messages: {
    missing: 'RBAC alone decides who can write this object: it has no label {label}.',
    near: 'RBAC alone decides who can write this object: the webhook ignores the label {key}. Did you mean {label}?',
  },
  check(context, { report, memo }) {
    const { names } = memo(createBucketContext)
    const { model } = context
    const clusterContext = memo(createBucketCluster)
    if (model.kind !== 'GuardedObject' || model.incomplete || !clusterContext || !clusterContext.isUsed) return
    const resource = suggestPlural(model.of, names)
    const { labels, annotations } = model.metadata
    const isReportedElsewhere = annotations.has(names.label) || annotations.has(names.annotation)
    if (resource === undefined || !names.resources.includes(resource) || labels.get(names.label) || isReportedElsewhere)
      return
    const label = names.label
    const near = nearLabel(context.object, label)
    if (near) {
      const changes = [{ op: 'rename' as const, path: near, to: label }]
      const fixes = [{ title: `Rename to ${label}`, preferred: true, changes }]
      const key = quoteIfNeeded(String(near.at(-1)))
      report('near', atKey(near), { key, label }, { severity: 'warning', fixes })
    } else {
      const fixes = labelFixes(context.object, label, clusterContext.permitted(resource))
      report('missing', atKey([...context.object.path, 'metadata']), { label }, { fixes })
    }
  },
})

/** A label of the object that was intended as the bucket. */
function nearLabel({ root, path }: KubernetesObject, label: string): Path | undefined {
  const labels = mappingAtKey(mappingAtKey(root, 'metadata'), 'labels')
  const labelField = labels && fieldsOf(labels).all.find(({ key }) => isNearName(key, label))
  return labelField && [...path, 'metadata', 'labels', labelField.key]
}

/** Offers each bucket separately, because only the author knows which one is intended. */
function labelFixes({ root, path }: KubernetesObject, label: string, buckets: readonly string[]): FixPlan[] {
  const labels = mappingAtKey(mappingAtKey(root, 'metadata'), 'labels')
  const metadata = [...path, 'metadata']
  return buckets.slice(0, DISPLAY_LIMITS.items).map(bucket => {
    const added: Change = labels
      ? { op: 'insert', path: [...metadata, 'labels'], key: label, value: bucket }
      : { op: 'insert', path: metadata, key: 'labels', value: { [label]: bucket } }
    return { title: `Add the label ${label}: ${bucket}`, changes: [added] }
  })
}

const notRegistered = defineCheck<RbacContext>()({
  severity: 'warning',
  messages: {
    found:
      'This entry has no effect: the webhook is never called for {resource}, because its configuration lists {singular}, which does not exist.',
  },
  check(_, { report, memo }) {
    const bucket = memo(createBucketContext)
    const annotation = bucketAnnotationOfRole(bucket)
    for (const { entry, fault } of bucket.entries) {
      if (!annotation || fault?.type !== 'unguarded') continue
      const { resource } = fault
      report('found', atEntryKey(annotation, entry), {
        resource: quoteIfNeeded(resource),
        singular: resource.replace(/s$/, ''),
      })
    }
  },
})

export default defineRule<RbacContext>()({
  id: 'sdewan/unguarded',
  severity: 'information',
  docs: {
    finds: 'Write access that the SD-EWAN webhook does not restrict by bucket.',
    why: [
      SDEWAN_BACKGROUND,
      'If an object\'s bucket label is missing, empty or misspelled, RBAC alone decides who can write the object. The webhook also never checks sdewanapplications, because its configuration misspells that resource as "sdewanapplication". Finally, the annotation {"*": ["*"]} allows every bucket of every resource, so it restricts nothing.',
    ].join('\n\n'),
    exceptions: [
      'The role that allows every bucket is sdewan-manager-role. The SD-EWAN operator needs this role to update finalizers.',
      'An object has no bucket label, but no role in your files has the permission annotation either.',
    ],
    fixes:
      'The quick fix corrects a misspelled label. If the label is missing, the quick fixes offer to add it with one of the buckets that your roles allow.',
    bad: joinDocuments(guardedRoleExample(`'{"*": ["*"]}'`), guardedObjectExample('')),
    good: joinDocuments(GOOD_ROLE, guardedObjectExample('  labels:\n    sdewan-bucket-type: app-intent\n')),
  },
  checks: [allowsAll, unlabeledObject, notRegistered],
})
