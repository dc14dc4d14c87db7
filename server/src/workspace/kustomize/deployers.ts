import { groupBy } from '../../base/group-by.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { Reuse } from '../../base/reuse.ts'
import { isDns1123Label } from '../../kubernetes/names.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { readerOf, type StructReader } from '../../objects/struct-reader.ts'
import { type Kustomization, pathOf, withFolders } from './kustomization.ts'

/** A Kustomization of Flux or an Application of Argo CD, which changes a folder's objects before it applies them. */
export interface GitOpsSource {
  object: KubernetesObject
  /** From the root of a repository, which may be another one. */
  path: string
  changes: StructReader
}

export const mayHaveDeployer = (text: string): boolean =>
  text.includes('kustomize.toolkit.fluxcd.io/') || (text.includes('argoproj.io/') && text.includes('kustomize'))

export function readDeployers(object: KubernetesObject): GitOpsSource[] {
  if (object.outerPath.length > 0 || !/^(?:kustomize\.toolkit\.fluxcd|argoproj)\.io\//.test(object.apiVersion ?? ''))
    return []
  const own = readerOf(object.root, []).struct('spec')
  const spec = object.kind === 'ApplicationSet' ? own?.struct('template')?.struct('spec') : own
  if (!spec) return []
  if (object.kind === 'Kustomization') return [{ object, path: pathIn(spec), changes: spec }]
  return [spec.struct('source'), ...spec.items('sources').map(({ node, path }) => readerOf(node, path))].flatMap(
    source => {
      const changes = source?.struct('kustomize')
      return source && changes ? [{ object, path: pathIn(source), changes }] : []
    },
  )
}

/** A path with a placeholder can be any folder below the part before it. */
function pathIn(source: StructReader): string {
  const steps = pathOf('.', source.text('path')).split('/')
  const end = steps.findIndex(step => /[^\w. @-]/.test(step))
  return (end < 0 ? steps : steps.slice(0, end)).join('/')
}

/** The namespace that replaces that of the folder's kustomization; "" if there is none. */
const targetIn = (changes: StructReader): string => changes.text('targetNamespace') || changes.text('namespace')

interface Overlays {
  overlays: readonly Kustomization[]
  deployers(): readonly GitOpsSource[]
  kustomizationAt(folder: string): Kustomization | undefined
}

/** The overlays, each in the namespace that Flux or Argo CD moves it to, if that is certain. */
export function withTargetNamespaces(
  { overlays, deployers, kustomizationAt }: Overlays,
  reuse: Reuse,
): Kustomization[] {
  if (overlays.length === 0) return []
  // One such as "./deploy" often means another repository.
  const named = deployers().filter(({ path }) => path.includes('/'))
  const deployersOf = groupBy(named, deployer => foldersOf(deployer).map(kustomizationAt).find(Boolean))
  return overlays.map(overlay => {
    const [namespace, ...others] = new Set(deployersOf.get(overlay)?.map(({ changes }) => targetIn(changes)))
    if (!namespace || others.length > 0 || !isDns1123Label(namespace)) return overlay
    return reuse(`target ${overlay.folder}`, [overlay, namespace], () => ({ ...overlay, namespace }))
  })
}

/** A path starts at the root of the repository, which is one of the folders around the deployer. */
const foldersOf = memoizeByObject(({ object, path }: GitOpsSource) =>
  ['.', ...withFolders(pathOf(object.uri, '..'))].map(root => pathOf(root, path)),
)
