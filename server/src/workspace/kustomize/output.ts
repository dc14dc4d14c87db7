import { memoizeByObject } from '../../base/memoize.ts'
import type { Reuse } from '../../base/reuse.ts'
import { changedAt, replaceTexts, withTexts } from '../../objects/changed-tree.ts'
import { createObject, type KubernetesObject } from '../../objects/object.ts'
import { readerOf } from '../../objects/struct-reader.ts'
import { isDeep } from '../../yaml/deep.ts'
import { keyName } from '../../yaml/key.ts'
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import type { Node } from '../../yaml/tree.ts'
import type { Kustomization } from './kustomization.ts'
import { canMatter } from './patches.ts'
import { createReferenceUpdater, describeRenamings } from './references.ts'
import { type Build, type Resource, toResource, withRoot, withUnknownChange } from './resource.ts'

const GENERATORS = { configMapGenerator: 'ConfigMap', secretGenerator: 'Secret' }

/** Only the names of generated objects matter, because roles can list them. */
export const generatedBy = memoizeByObject(({ object }: Kustomization): Resource[] => {
  const written = readerOf(object.root, [])
  return Object.entries(GENERATORS).flatMap(([key, kind]) =>
    written.items(key).flatMap(({ node }) => {
      const item = readerOf(node, [])
      if (['merge', 'replace'].includes(item.text('behavior'))) return []
      const names = ['name', 'namespace'].map(field => [field, item.text(field)] as const)
      const root = changedAt(withTexts(undefined, []), ['metadata'], () => withTexts(undefined, names))
      const options = [written.struct('generatorOptions'), item.struct('options')]
      const hash = options.some(one => one?.bool('disableNameSuffixHash')) ? '' : `-${PLACEHOLDER}`
      return [{ ...toResource(createObject({ ...object, apiVersion: 'v1', kind, root })), hash }]
    }),
  )
})

/** What kustomize only does for the outermost folder: kustomize 5.7, api/internal/target, makeCustomizedResMap. */
export function toOutput(build: Build, folder: string, reuse: Reuse): Build {
  const { hasVars } = build
  const named = build.resources.map(withHash)
  const finish = reuse(`output ${folder}`, [describeRenamings(named), hasVars], () => {
    const withReferences = createReferenceUpdater(named, folder)
    return memoizeByObject((resource: Resource) => {
      const one = withReferences(resource)
      return hasVars && mayUseVar(one) ? withUnknownChange(one, folder) : one
    })
  })
  const resources = named.filter(one => one.hash === undefined && !one.object.memo(isLocal)).map(finish)
  return { ...build, resources }
}

function withHash(resource: Resource): Resource {
  const { hash, object } = resource
  const append = replaceTexts(name => name + hash)
  return hash ? withRoot(resource, changedAt(object.root, ['metadata', 'name'], append)) : resource
}

function isLocal({ root }: KubernetesObject): boolean {
  const annotations = readerOf(root, []).struct('metadata')?.struct('annotations')
  return (annotations?.optionalText('config.kubernetes.io/local-config') ?? 'false') !== 'false'
}

function mayUseVar(resource: Resource): boolean {
  const { root, kind, document, patches } = resource.object
  if (kind === 'CustomResourceDefinition' || (!patches && !document.text.includes('$('))) return false
  const hasVar = (node: Node, path: string): boolean => {
    if (node.type === 'mapping') return node.entries.some(({ key, value }) => hasVar(value, `${path}/${keyName(key)}`))
    if (node.type === 'sequence') return node.items.some(({ value }, i) => hasVar(value, `${path}/${i}`))
    return node.type === 'scalar' && node.text.includes('$(') && canMatter(resource, path)
  }
  return isDeep(root) || hasVar(root, '')
}
