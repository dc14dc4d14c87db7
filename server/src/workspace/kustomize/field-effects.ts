import type { Resource } from '../targets/resource.ts'

/** Fields that no rule or answer reads. */
const FIELDS_WITHOUT_EFFECT = /ontainers[./].*?[./]resources\b|^.?spec[./]replicas/

/** Whether an answer can depend on a field, whose path has slashes or dots. Annotations only matter on roles and StorageClasses. */
export function canFieldMatter({ object: { kind = '' } }: Resource, path: string): boolean {
  if (FIELDS_WITHOUT_EFFECT.test(path.slice(0, 200))) return false
  return /Role$|^StorageClass$/.test(kind) || !/metadata[./]annotations/.test(path)
}
