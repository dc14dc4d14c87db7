/** Converts edits of built objects to edits of the files that they are built from. */
import type { ObjectEdit } from '../../analyzers/remedy.ts'
import { groupBy } from '../../base/group-by.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { Deployment } from '../../workspace/deployment.ts'
import { type Kustomization, pathOf } from '../../workspace/kustomize/kustomization.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { placesForChanges } from './changes.ts'
import { type FileEdit, isInFolder } from './file-edit.ts'
import { placesForObjects } from './new-objects.ts'

export interface Placement {
  edits: FileEdit[]
  /** It changes a base, although overlays that were not read can use it, or writes the names of one overlay there. */
  isInBase: boolean
}

/** The ways to write all edits, the best first. */
export function placements(
  edits: readonly ObjectEdit[],
  snapshot: Snapshot,
  deployments: readonly Deployment[],
): Placement[] {
  const all = [...groupBy(edits, one => ('object' in one ? one.object : one)).values()].map(same => {
    const [edit] = same as [ObjectEdit]
    const object = 'object' in edit ? edit.object : edit.near[0]
    const overlays = object ? kustomizationsAbove(object, snapshot, deployments) : []
    const changes = same.flatMap(one => ('object' in one ? one.changes : []))
    const places =
      'object' in edit ? placesForChanges(edit.object, changes, snapshot) : placesForObjects(edit, overlays, snapshot)
    const top = 'values' in edit || snapshot.settings.deployments ? overlays.at(-1) : undefined
    return places
      .filter(({ length }) => length > 0)
      .map(edits => ({ edits, isInBase: edits.some(({ uri }) => top && !isInFolder(uri, top.folder)) }))
      .toSorted((a, b) => Number(a.isInBase) - Number(b.isInBase))
  })
  if (all.some(({ length }) => length === 0)) return []
  return Array.from({ length: Math.max(...all.map(({ length }) => length)) }, (_, i) => {
    const chosen = all.flatMap(places => places[i] ?? places.slice(-1))
    return { edits: chosen.flatMap(one => one.edits), isInBase: chosen.some(one => one.isInBase) }
  })
}

/** The innermost first. */
function kustomizationsAbove(
  { uri }: KubernetesObject,
  snapshot: Snapshot,
  deployments: readonly Deployment[],
): Kustomization[] {
  const project = snapshot.project()
  const paths = new Set(deployments.flatMap(({ files }) => (files.has(pathOf(uri)) ? [...files] : [])))
  const all = [...paths].flatMap(path => {
    const found = project.kustomizationAt(pathOf(path, '..'))
    return found && pathOf(found.object.uri) === path ? found : []
  })
  const sizes = new Map(all.map(one => [one, project.filesFor(one)]))
  const takesIn = (one: Kustomization) =>
    sizes.get(one)?.some(file => typeof file === 'object' && 'uri' in file && file.uri === uri)
  return all.filter(takesIn).toSorted((a, b) => (sizes.get(a)?.length ?? 0) - (sizes.get(b)?.length ?? 0))
}
