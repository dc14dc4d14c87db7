import type { KubernetesObject } from '../../objects/object.ts'
import { readerOf, type StructReader } from '../../objects/struct-reader.ts'
import { changeAll, createBudget } from './budget.ts'
import { pathOf, titleOf } from './kustomization.ts'
import { patched, readPatches } from './patches.ts'
import { type Build, nameOf, type Resource, withUnknownChange } from './resource.ts'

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
export const targetIn = (changes: StructReader): string => changes.text('targetNamespace') || changes.text('namespace')

const OF_ALL_OBJECTS = ['namePrefix', 'nameSuffix', 'commonLabels', 'components']

/** Marks what deployers change. The files do not show whether a path means this repository, so the result is not known. */
export function withDeployers<T extends Build & { path: string }>(
  units: readonly T[],
  all: readonly GitOpsSource[],
): T[] {
  const canSpend = createBudget()

  function deployed(unit: T, deployer: GitOpsSource): T {
    const { object, path, changes } = deployer
    if (path !== '' && !`/${unit.path}/`.includes(`/${path}/`) && !path.endsWith(`/${unit.path}`)) return unit
    const file = pathOf(object.uri)
    const unknown = (one: Resource) => (one.object.changedBy === undefined ? withUnknownChange(one, file) : one)
    const missing = unit.missing ?? (changes.given('components') ? `the components of ${titleOf(file)}` : undefined)
    const open = () => ({ ...unit, missing, resources: unit.resources.map(unknown) })
    if (!canSpend(5 * unit.resources.length) || OF_ALL_OBJECTS.some(key => changes.given(key))) return open()
    let resources = unit.resources.map(one => (isMovedOrLabeled(one, changes) ? unknown(one) : one))
    for (const patch of readPatches(deployer, 'patches', () => [], changes)) {
      const next = changeAll(resources, patch, canSpend, one =>
        patched(one, patch, file) === one ? one : unknown(one),
      )
      if (!next) return open()
      resources = next
    }
    return { ...unit, resources }
  }

  return units.map(unit => all.reduce(deployed, unit))
}

/** Answers about objects without a namespace already depend on it. */
function isMovedOrLabeled({ object }: Resource, changes: StructReader): boolean {
  if (changes.given('commonMetadata') && ['Namespace', 'Pod', 'ClusterRole'].includes(object.kind ?? '')) return true
  const target = targetIn(changes)
  const subjects = readerOf(object.root, [])
    .items('subjects')
    .map(({ node }) => readerOf(node, []).text('namespace'))
  const own = nameOf(object)[object.kind === 'Namespace' ? 'name' : 'namespace']
  return target !== '' && [own, ...subjects].some(one => one !== '' && one !== target)
}
