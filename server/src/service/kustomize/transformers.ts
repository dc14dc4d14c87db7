import { readerOf } from '../../objects/struct-reader.ts'
import { withLabels } from './labels.ts'
import { canMatter, type Patch } from './patches.ts'
import { type Resource, withRoot, withUnknownChange } from './resource.ts'
import { isTarget } from './target.ts'

/** The resource after an item of "replacements". Only which fields it changes is read. */
export function replaced(resource: Resource, { root }: Patch, folder: string): Resource {
  const replacements = root?.type === 'sequence' ? root.items.map(({ value }) => value) : [root]
  const isChanged = replacements
    .flatMap(one => readerOf(one, []).items('targets'))
    .some(({ node }) => {
      const target = readerOf(node, [])
      const [select, paths] = [target.struct('select'), target.texts('fieldPaths')]
      // Without paths, the name is replaced.
      return (
        select &&
        isTarget(select, resource) !== false &&
        (paths.length === 0 || paths.some(path => canMatter(resource, path)))
      )
    })
  return isChanged || !root ? withUnknownChange(resource, folder) : resource
}

const HARMLESS = ['ImageTagTransformer', 'ReplicaCountTransformer', 'AnnotationsTransformer', 'HashTransformer']

/** The resource after an item of "transformers". */
export function transformed(resource: Resource, { root }: Patch, folder: string): Resource {
  const transformer = readerOf(root, [])
  const [kind, target] = [transformer.text('kind'), transformer.struct('target')]
  if (HARMLESS.includes(kind) || (target && isTarget(target, resource) === false)) return resource
  if (kind !== 'LabelTransformer') return withUnknownChange(resource, folder)
  const paths = transformer
    .items('fieldSpecs')
    .map(({ node }) => readerOf(node, []))
    .flatMap(spec => (isTarget(spec, resource) === false ? [] : [spec.text('path')]))
  if (paths.length === 0) return resource
  if (paths.some(path => path !== 'metadata/labels')) return withUnknownChange(resource, folder)
  const added = [...transformer.textMap('labels')]
  return withRoot(resource, withLabels(resource.object.root, resource.object.kind, [{ to: 'objects', added, folder }]))
}
