import { memoizeByObject } from '../../base/memoize.ts'
import type { Reuse } from '../../base/reuse.ts'
import { changeFieldAt, replaceTexts } from '../../objects/changed-tree.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { isDeepTree } from '../../yaml/deep.ts'
import { keyName } from '../../yaml/key.ts'
import type { Node } from '../../yaml/tree.ts'
import { canFieldMatter } from './patches.ts'
import { createReferenceUpdater, describeRenamings } from './references.ts'
import { type Build, type Resource, withRoot, withUnknownChange } from './resource.ts'

/**
 * The last steps, which kustomize only takes for the outermost folder: it appends hashes, updates references, replaces
 * variables and removes local objects (kustomize 5.7, api/internal/target, makeCustomizedResMap).
 */
export function finishBuild(build: Build, folder: string, reuse: Reuse): Build {
  const { hasVars } = build
  const named = build.resources.map(withHash)
  const finish = reuse(`output ${folder}`, [describeRenamings(named), hasVars], () => {
    const withReferences = createReferenceUpdater(named, folder)
    return memoizeByObject((resource: Resource) => {
      const updated = withReferences(resource)
      return hasVars && mayUseVar(updated) ? withUnknownChange(updated, folder) : updated
    })
  })
  const resources = named.filter(resource => resource.hash === undefined && !resource.object.memo(isLocal)).map(finish)
  return { ...build, resources, generated: build.resources.filter(resource => resource.hash !== undefined) }
}

function withHash(resource: Resource): Resource {
  const { hash, object } = resource
  const append = replaceTexts(name => name + hash)
  return hash ? withRoot(resource, changeFieldAt(object.root, ['metadata', 'name'], append)) : resource
}

function isLocal({ root }: KubernetesObject): boolean {
  const annotations = createReader(root, []).struct('metadata')?.struct('annotations')
  return (annotations?.optionalText('config.kubernetes.io/local-config') ?? 'false') !== 'false'
}

/**
 * Whether the "vars" of kustomize can change an object. Variables such as $(NAME) are not evaluated. So an object is
 * uncertain if it has one in a field that an answer reads.
 */
function mayUseVar(resource: Resource): boolean {
  const { root, kind, document, patches } = resource.object
  if (kind === 'CustomResourceDefinition' || (!patches && !document.text.includes('$('))) return false
  const hasVar = (node: Node, path: string): boolean => {
    if (node.type === 'mapping') return node.entries.some(({ key, value }) => hasVar(value, `${path}/${keyName(key)}`))
    if (node.type === 'sequence') return node.items.some(({ value }, i) => hasVar(value, `${path}/${i}`))
    return node.type === 'scalar' && node.text.includes('$(') && canFieldMatter(resource, path)
  }
  return isDeepTree(root) || hasVar(root, '')
}
