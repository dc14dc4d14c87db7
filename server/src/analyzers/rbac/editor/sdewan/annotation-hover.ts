import { codeInTable, inlineCode, joinParagraphs } from '../../../../base/markdown.ts'
import type { KubernetesObject } from '../../../../objects/object.ts'
import type { Spot } from '../../../../yaml/spot.ts'
import type { CheckContext } from '../../../contract/context.ts'
import { formatShortList } from '../../../shared/quoting.ts'
import { type Annotation, readBucketAnnotation } from '../../model/sdewan/annotation.ts'
import { isGuardedObject } from '../../model/sdewan/guarded-object.ts'
import { evaluateBucketKey } from '../../model/sdewan/keys.ts'
import { type BucketNames, resolveBucketNames } from '../../model/sdewan/names.ts'
import { isMatchAllPattern } from '../../model/sdewan/pattern.ts'

/** The hover of the permission annotation's key, or of the label's key on a guarded object. */
export function bucketNameHover(
  object: KubernetesObject,
  { path, part }: Omit<Spot, 'span'>,
  { bucketPermission }: CheckContext,
): string | undefined {
  const names = resolveBucketNames(bucketPermission)
  const [rootKey, metadataKey, key, ...rest] = path.slice(object.path.length)
  if (rootKey !== 'metadata' || rest.length > 0 || part !== 'key') return undefined
  if (isGuardedObject(object, names)) {
    return metadataKey === 'labels' && key === names.label ? formatLabel(names) : undefined
  }
  if (metadataKey !== 'annotations' || key !== names.annotation) return undefined
  const annotation = readBucketAnnotation(object, names.annotation)
  return annotation && joinParagraphs(GENERAL, formatAnnotation(annotation, names))
}

const GENERAL =
  'Lists, for each resource, the label values of the objects that this role can write. A webhook checks the label after RBAC, for create, update, patch and delete, but never for reads. The webhook counts only bindings to users and service accounts, not to groups.'

const formatLabel = ({ label, annotation }: BucketNames): string =>
  `The value of this label is the object's bucket. A webhook allows writes only for users whose roles allow this bucket in ${inlineCode(annotation)}. Without ${inlineCode(label)}, RBAC alone decides who can write the object.`

function formatAnnotation(annotation: Annotation, names: BucketNames): string {
  const { state, grants } = annotation
  if (state === 'unknown') return 'A template fills in the annotation.'
  if (state === 'absent') return 'The annotation is empty and allows nothing.'
  if (!grants) return 'The annotation is not valid, so the webhook ignores all of it.'
  const lines = [...grants].map(([key, values]) => {
    const { matched: matchedResources } = evaluateBucketKey(key, names)
    const resourcesText = matchedResources.length === 0 ? 'no resource' : formatShortList(matchedResources, codeInTable)
    return `| ${codeInTable(key)} | ${resourcesText} | ${formatLabelValues(values)} |`
  })
  return lines.length === 0
    ? 'The annotation is empty and allows nothing.'
    : ['| key | resources | label values |', '| --- | --- | --- |', ...lines].join('\n')
}

function formatLabelValues(values: readonly string[]): string {
  if (values.some(isMatchAllPattern)) return 'every label value'
  return values.length === 0 ? 'nothing' : formatShortList(values, codeInTable)
}
