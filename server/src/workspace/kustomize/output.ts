import { memoizeByObject } from '../../base/memoize.ts'
import type { Reuse } from '../../base/reuse.ts'
import { readTokenSecret } from '../../cluster/account-use.ts'
import { readCloudAccess } from '../../cluster/cloud-identities.ts'
import { changeFieldAt, replaceTexts } from '../../objects/changed-tree.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { isDeepTree } from '../../yaml/deep.ts'
import { keyName } from '../../yaml/key.ts'
import type { Node } from '../../yaml/tree.ts'
import { type Build, type Resource, withRoot, withUnknownChange } from '../targets/resource.ts'
import { canFieldMatter } from './field-effects.ts'
import { createReferenceUpdater, serializeRenamings } from './references.ts'

/**
 * Runs the final steps that kustomize applies only to the outermost kustomization: appends hashes, updates references
 * and removes local-config objects (kustomize 5.7, api/internal/target, makeCustomizedResMap). Objects that use "vars"
 * are marked as having an unknown change.
 */
export function finishBuild(build: Build, folder: string, reuse: Reuse): Build {
  const { vars = [] } = build
  const hashedResources = build.resources.map(resource => (resource.hash ? withHash(resource) : resource))
  const finish = reuse(`output ${folder}`, [serializeRenamings(hashedResources), ...vars], () => {
    // kustomize never sees a file that is left out, so its objects only rename references in other such files.
    const includedResources = hashedResources.filter(({ optional }) => optional === undefined)
    const updateIncluded = createReferenceUpdater(includedResources, folder)
    const updateLeftOut = createReferenceUpdater(hashedResources, folder)
    return memoizeByObject((resource: Resource) => {
      const updatedResource = resource.optional === undefined ? updateIncluded(resource) : updateLeftOut(resource)
      return vars.length > 0 && mayUseVar(updatedResource, vars)
        ? withUnknownChange(updatedResource, folder)
        : updatedResource
    })
  })
  const resources = hashedResources.filter(resource => !isData(resource) && !resource.object.memo(isLocal)).map(finish)
  return { ...build, resources, generated: build.resources.filter(isData) }
}

/** Generated ConfigMaps and Secrets are returned separately, apart from a Secret that gets the token of an account, and aws-auth. */
const isData = ({ hash, object }: Resource): boolean =>
  hash !== undefined && !object.memo(readTokenSecret) && !(hash === '' && object.memo(readCloudAccess))

/** Gives a generated object the name by which other objects reference it. The hash is a placeholder. */
export const withHash = memoizeByObject((resource: Resource): Resource => {
  const { hash, object } = resource
  const append = replaceTexts(name => name + hash)
  return hash ? withRoot(resource, changeFieldAt(object.root, ['metadata', 'name'], append)) : resource
})

function isLocal({ root }: KubernetesObject): boolean {
  const annotations = createReader(root, []).struct('metadata')?.struct('annotations')
  return (annotations?.optionalText('config.kubernetes.io/local-config') ?? 'false') !== 'false'
}

/**
 * Checks whether an object has a kustomize variable such as $(NAME) in a field that a query reads. "vars" are not
 * evaluated, so such an object is uncertain.
 */
function mayUseVar(resource: Resource, vars: readonly string[]): boolean {
  const { root, kind, document, patches } = resource.object
  if (kind === 'CustomResourceDefinition' || (!patches && !document.text.includes('$('))) return false
  const hasVar = (node: Node, path: string): boolean => {
    if (node.type === 'mapping') return node.entries.some(({ key, value }) => hasVar(value, `${path}/${keyName(key)}`))
    if (node.type === 'sequence') return node.items.some(({ value }, i) => hasVar(value, `${path}/${i}`))
    return (
      node.type === 'scalar' && vars.some(name => node.text.includes(`$(${name})`)) && canFieldMatter(resource, path)
    )
  }
  return isDeepTree(root) || hasVar(root, '')
}
