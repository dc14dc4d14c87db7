/** Converts edits of built objects to edits of the files that they are built from. */
import type { NewObjects, ObjectEdit } from '../../analyzers/remedy.ts'
import { groupBy } from '../../base/group-by.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { readerOf } from '../../objects/struct-reader.ts'
import { prefixOf } from '../../workspace/charts/find-charts.ts'
import type { Deployment } from '../../workspace/deployment.ts'
import { type Kustomization, pathOf } from '../../workspace/kustomize/kustomization.ts'
import { nameOf } from '../../workspace/kustomize/resource.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { FoundObstacle } from './attempt.ts'
import { placesForChanges } from './changes.ts'
import { type FileEdit, isInFolder } from './file-edit.ts'
import { valuesFilesOf } from './named-values.ts'
import { placesForObjects } from './new-objects.ts'

export interface Placement {
  edits: FileEdit[]
  /** It changes a base or a chart, although overlays that were not read can use it, or writes the names of one overlay there. */
  isInBase: boolean
}

/** The ways to write all edits, the best first. */
export function placements(edits: readonly ObjectEdit[], snapshot: Snapshot, found: FoundObstacle): Placement[] {
  const all = [...groupBy(edits, one => ('object' in one ? one.object : one)).values()].map(same => {
    const [edit] = same as [ObjectEdit]
    const changes = same.flatMap(one => ('object' in one ? one.changes : []))
    return ('object' in edit ? [[edit.object]] : neighborsFor(edit, found, snapshot)).flatMap(near => {
      const [object] = near
      if (!object) return []
      const overlays = kustomizationsAbove(object, snapshot, found.deployments)
      const places =
        'object' in edit
          ? placesForChanges(object, changes, snapshot)
          : placesForObjects({ ...edit, near }, overlays, snapshot)
      const isNamed = snapshot.settings.deployments !== undefined
      const top = 'values' in edit || isNamed ? overlays.at(-1) : undefined
      const below = isNamed
        ? overlays.filter(({ folder }) => top && folder.startsWith(prefixOf(top.folder)) && folder !== top.folder)
        : []
      const values = isNamed ? valuesFilesOf(object) : []
      const isInBase = ({ uri }: FileEdit) =>
        top
          ? !isInFolder(uri, top.folder) || below.some(({ folder }) => isInFolder(uri, folder))
          : values.length > 0 && !values.includes(pathOf(uri))
      return places
        .filter(({ length }) => length > 0)
        .map(edits => ({ edits, isInBase: edits.some(isInBase) }))
        .toSorted((a, b) => Number(a.isInBase) - Number(b.isInBase))
    })
  })
  if (all.some(({ length }) => length === 0)) return []
  return Array.from({ length: Math.max(...all.map(({ length }) => length)) }, (_, i) => {
    const chosen = all.flatMap(places => places[i] ?? places.slice(-1))
    return { edits: chosen.flatMap(one => one.edits), isInBase: chosen.some(one => one.isInBase) }
  })
}

/** Overlays build different objects from the same text. */
const hasObject = ({ resources }: Deployment, object: KubernetesObject): boolean =>
  resources.some(({ object: own }) => {
    if (own.uri !== object.uri || own.index !== object.index) return false
    const [a, b] = [nameOf(own), nameOf(object)]
    return a.name === b.name && ['', b.namespace].includes(a.namespace)
  })

/** The last resort is what else is written for the namespace, such as a HelmRelease. */
function neighborsFor({ values, near }: NewObjects, { deployments, chosen }: FoundObstacle, snapshot: Snapshot) {
  const isOfUser = ({ uri }: KubernetesObject) => !snapshot.project().fileAt(pathOf(uri))?.download
  const namespace = values.map(({ metadata }) => ('namespace' in metadata ? metadata.namespace : undefined))[0]
  const [first] = near
  const writtenIn = (all: readonly Deployment[]) =>
    all.flatMap(({ resources }) =>
      resources.flatMap(({ object, optional }) => (optional === undefined && isOfUser(object) ? object : [])),
    )
  const isElsewhere = namespace === undefined && first && !chosen.some(one => hasObject(one, first))
  const wanted = namespace ?? (first && nameOf(first).namespace)
  const other = writtenIn(deployments.filter(({ source }) => source === 'entry point')).find(
    one => !one.rendered && nameOf(one)[one.kind === 'Namespace' ? 'name' : 'namespace'] === wanted,
  )
  return [
    isElsewhere ? writtenIn(chosen).slice(0, 1) : [],
    near.filter(isOfUser),
    other && !near.includes(other) ? [other] : [],
  ]
}

/** The innermost first. */
function kustomizationsAbove(
  object: KubernetesObject,
  snapshot: Snapshot,
  deployments: readonly Deployment[],
): Kustomization[] {
  const project = snapshot.project()
  const { uri } = object
  const homes = deployments.filter(one => hasObject(one, object))
  const paths = new Set(
    (homes.length > 0 ? homes : deployments).flatMap(({ files }) => (files.has(pathOf(uri)) ? [...files] : [])),
  )
  const all = [...paths].flatMap(path => {
    const found = project.kustomizationAt(pathOf(path, '..'))
    return found && pathOf(found.object.uri) === path ? found : []
  })
  const sizes = new Map(all.map(one => [one, project.filesFor(one)]))
  const takesIn = (one: Kustomization) =>
    sizes.get(one)?.some(file => typeof file === 'object' && 'uri' in file && file.uri === uri)
  const above = all.filter(takesIn)
  // One entry point can apply several overlays of a base.
  const namespaceOf = (one: Kustomization) => readerOf(one.object.root, []).text('namespace')
  const { namespace } = nameOf(object)
  const isSet = namespace !== '' && above.some(one => namespaceOf(one) === namespace)
  return above
    .filter(one => !isSet || ['', namespace].includes(namespaceOf(one)))
    .toSorted((a, b) => (sizes.get(a)?.length ?? 0) - (sizes.get(b)?.length ?? 0))
}
