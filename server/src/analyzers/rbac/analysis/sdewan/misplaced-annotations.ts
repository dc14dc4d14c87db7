import { editDistance } from '../../../../kubernetes/nearest.ts'
import type { KubernetesObject } from '../../../../objects/object.ts'
import { deref, fieldOf, fieldsOf } from '../../../../yaml/fields.ts'
import type { Path } from '../../../../yaml/path.ts'
import type { MappingNode } from '../../../../yaml/tree.ts'
import { mappingAtKey } from '../../model/sdewan/annotation.ts'
import type { BucketNames } from '../../model/sdewan/names.ts'

/** The permission annotation in a place where it is not read. */
export type MisplacedAnnotation =
  /** metadata.labels['sdewan-…'], metadata['sdewan-…'], or similar at the root. */
  | { type: 'entry'; path: Path; holder: 'labels' | 'metadata' | 'root' }
  /** metadata.Annotations, or annotations at the root, with the annotation inside. */
  | { type: 'holder'; path: Path; holder: 'metadata' | 'root' }

/**
 * Finds the permission annotation outside metadata.annotations. `holder` is the mapping that contains the wrong key.
 */
export function findMisplacedAnnotations({ root, path }: KubernetesObject, names: BucketNames): MisplacedAnnotation[] {
  const metadata = mappingAtKey(root, 'metadata')
  const metadataPath = [...path, 'metadata']
  const misplacements: MisplacedAnnotation[] = []
  if (metadata) {
    if (hasAnnotationKey(mappingAtKey(metadata, 'labels'), names)) {
      misplacements.push({ type: 'entry', path: [...metadataPath, 'labels', names.annotation], holder: 'labels' })
    }
    if (hasAnnotationKey(metadata, names))
      misplacements.push({ type: 'entry', path: [...metadataPath, names.annotation], holder: 'metadata' })
    misplacements.push(...holdersIn(metadata, metadataPath, 'metadata', names))
  }
  if (hasAnnotationKey(root, names))
    misplacements.push({ type: 'entry', path: [...path, names.annotation], holder: 'root' })
  return [...misplacements, ...holdersIn(root, path, 'root', names)]
}

const hasAnnotationKey = (mapping: MappingNode | undefined, { annotation }: BucketNames): boolean =>
  mapping !== undefined && fieldOf(mapping, annotation) !== undefined

/** Mappings that contain the annotation and have a misspelled "annotations" as their key, or are at the root. */
function holdersIn(
  mapping: MappingNode,
  path: Path,
  holder: 'metadata' | 'root',
  names: BucketNames,
): MisplacedAnnotation[] {
  return fieldsOf(mapping).all.flatMap(({ key, value }): MisplacedAnnotation[] => {
    const inside = deref(value)
    if (inside?.type !== 'mapping' || !isNearlyAnnotations(key) || !hasAnnotationKey(inside, names)) return []
    return key === 'annotations' && holder === 'metadata' ? [] : [{ type: 'holder', path: [...path, key], holder }]
  })
}

const isNearlyAnnotations = (key: string): boolean => editDistance(key.toLowerCase(), 'annotations', 2) !== undefined
