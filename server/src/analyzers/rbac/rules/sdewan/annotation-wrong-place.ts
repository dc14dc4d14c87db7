import type { KubernetesObject } from '../../../../objects/object.ts'
import type { FixPlan } from '../../../../yaml/change.ts'
import { deref, fieldOf, fieldsOf } from '../../../../yaml/fields.ts'
import { atKey, type Path } from '../../../../yaml/path.ts'
import { joinDocuments } from '../../../access-lists/examples.ts'
import { defineCheck, defineRule } from '../../../contract/rule.ts'
import { quoteIfNeeded } from '../../../shared/quoting.ts'
import type { RbacContext } from '../../analysis/rbac-context.ts'
import { type BucketContext, createBucketContext } from '../../analysis/sdewan/bucket-context.ts'
import { findMisplacedAnnotations, type MisplacedAnnotation } from '../../analysis/sdewan/misplaced-annotations.ts'
import { moveMetadataEntry } from '../../analysis/sdewan/move-annotation.ts'
import { isNearName } from '../../analysis/sdewan/near-names.ts'
import { serializePathKey } from '../../analysis/sdewan/superseded.ts'
import { isRoleModel } from '../../model/model.ts'
import { mappingAtKey } from '../../model/sdewan/annotation.ts'
import { SDEWAN_BACKGROUND } from './background.ts'
import { GOOD_ROLE, guardedObjectExample } from './examples.ts'

const misplaced = defineCheck<RbacContext>()({
  messages: {
    holder: 'The permission is lost: metadata has no field {key}. Use "annotations".',
    entry: 'The permission is rejected or dropped here. Move it to metadata.annotations.',
    object: 'This annotation has no effect on a {kind}. It belongs on a Role or ClusterRole.',
    guarded: 'This annotation belongs on a Role or ClusterRole. On a guarded object, set the bucket in the {label}.',
  },
  check(context, { report, memo }) {
    const bucket = memo(createBucketContext)
    const { names, annotation } = bucket
    for (const misplacement of findMisplacedAnnotations(context.object, names)) {
      const apiServer = context.verdicts.get(serializePathKey(misplacement.path))
      const extra = { fixes: misplacedFixes(context.object, misplacement), ...(apiServer && { apiServer }) }
      const message = misplacement.type === 'holder' ? 'holder' : 'entry'
      report(
        message,
        atKey(misplacement.path),
        { key: String(misplacement.path.at(-1)) },
        { ...extra, severity: 'error' },
      )
    }
    if (!annotation || isRoleModel(context.model)) return
    const { model } = context
    if (model.kind === 'GuardedObject') report('guarded', atKey(annotation.path), { label: `label ${names.label}` })
    else report('object', atKey(annotation.path), { kind: model.kind })
  },
})

function misplacedFixes(object: KubernetesObject, misplacement: MisplacedAnnotation): FixPlan[] {
  const metadata = mappingAtKey(object.root, 'metadata')
  const annotations = metadata && deref(fieldOf(metadata, 'annotations')?.value)
  const { path, holder } = misplacement
  if (misplacement.type === 'entry') {
    const isTaken = annotations?.type === 'mapping' && fieldOf(annotations, String(path.at(-1))) !== undefined
    if (!metadata || isTaken) return []
    return [
      {
        title: 'Move to metadata.annotations',
        preferred: true,
        changes: moveMetadataEntry(object, 'annotations', path),
      },
    ]
  }
  if (annotations !== undefined) return []
  if (holder === 'metadata') {
    return [{ title: 'Rename to annotations', preferred: true, changes: [{ op: 'rename', path, to: 'annotations' }] }]
  }
  if (!metadata || path.at(-1) !== 'annotations') return []
  const changes = [{ op: 'moveEntry' as const, path, to: [...object.path, 'metadata'] }]
  return [{ title: 'Move to metadata.annotations', preferred: true, changes }]
}

const misspelled = defineCheck<RbacContext>()({
  messages: {
    near: 'This role allows no bucket: the webhook ignores {key}. Did you mean {right}?',
    label: 'This role allows no bucket: {key} is the label for guarded objects. On a role, use {right}.',
  },
  check(_, { report, memo }) {
    const bucket = memo(createBucketContext)
    const right = bucket.names.annotation
    const misspellings = misspelledAnnotations(bucket)
    for (const { path, key, isLabel } of misspellings) {
      const changes = [{ op: 'rename' as const, path, to: right }]
      const fixes = misspellings.length === 1 ? [{ title: `Rename to ${right}`, preferred: true, changes }] : []
      report(isLabel ? 'label' : 'near', atKey(path), { key: quoteIfNeeded(key), right }, { fixes })
    }
  },
})

interface Misspelled {
  path: Path
  key: string
  /** Whether it is the name of the label. */
  isLabel: boolean
}

/**
 * Finds a role's annotations that were meant as SD-EWAN's permission annotation. Either the key is misspelled, or it is
 * the key of the bucket label and has JSON as its value. Returns none if the role also has the correct annotation.
 */
function misspelledAnnotations({ role, context, names, annotation }: BucketContext): Misspelled[] {
  const annotations = mappingAtKey(mappingAtKey(context.object.root, 'metadata'), 'annotations')
  if (!role || !annotations || annotation) return []
  return fieldsOf(annotations).all.flatMap(({ key, value }) => {
    const node = deref(value)
    const isJson = node?.type === 'scalar' && node.text.trimStart().startsWith('{')
    const isLabel = isNearName(key, names.label) || key === names.label
    if (!isNearName(key, names.annotation) && !(isLabel && isJson)) return []
    return [{ key, path: [...context.object.path, 'metadata', 'annotations', key], isLabel }]
  })
}

const bucketAsAnnotation = defineCheck<RbacContext>()({
  messages: {
    found:
      'RBAC alone decides who can write this object: the bucket has no effect as an annotation. Move it to metadata.labels.',
  },
  check(context, { report, memo }) {
    const { names } = memo(createBucketContext)
    const { model, object } = context
    if (model.kind !== 'GuardedObject' || !model.metadata.annotations.has(names.label)) return
    const path = [...object.path, 'metadata', 'annotations', names.label]
    const fixes = model.metadata.labels.has(names.label)
      ? []
      : [{ title: 'Move to metadata.labels', preferred: true, changes: moveMetadataEntry(object, 'labels', path) }]
    report('found', atKey(path), {}, { fixes })
  },
})

export default defineRule<RbacContext>()({
  id: 'sdewan/annotation-wrong-place',
  severity: 'warning',
  docs: {
    finds:
      'A permission annotation or bucket label that the SD-EWAN webhook ignores, because it is misplaced or misspelled.',
    why: [
      SDEWAN_BACKGROUND,
      "The webhook only reads the annotation from a Role or ClusterRole, and only under its exact name. A role without the annotation allows no bucket. Likewise, the webhook only reads an object's bucket from the label, and not from an annotation. If the label is missing, RBAC alone decides who can write the object.",
    ].join('\n\n'),
    fixes: 'The quick fix corrects the key, or moves the entry to the annotations or labels of the same object.',
    bad: joinDocuments(
      GOOD_ROLE.replace('sdewan-bucket-type-permission', 'sdewan-bucket-type-permissions'),
      guardedObjectExample('  annotations:\n    sdewan-bucket-type: app-intent\n'),
    ),
    good: joinDocuments(GOOD_ROLE, guardedObjectExample('  labels:\n    sdewan-bucket-type: app-intent\n')),
  },
  checks: [misplaced, misspelled, bucketAsAnnotation],
})
