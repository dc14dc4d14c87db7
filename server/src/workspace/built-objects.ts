/** What the rules run on: each object as each deployment builds it, with the clusters that it is compared with. */
import { groupBy } from '../base/group-by.ts'
import { memoize, memoizeByObject, once } from '../base/memoize.ts'
import { runSync } from '../base/task.ts'
import type { KubernetesObject } from '../objects/object.ts'
import type { SourceDocument } from '../objects/source-documents.ts'
import type { Cluster } from './cluster.ts'
import type { Deployment } from './deployments.ts'
import { hasDirective } from './kustomize/directives.ts'
import type { Snapshot } from './snapshot.ts'
import { objectsIn, type SourceFile } from './source-file.ts'

export interface BuiltObject {
  object: KubernetesObject
  /** The path of its overlay; undefined in a plain file. */
  overlay: string | undefined
  /** Its own deployment. Only these objects can contradict it. All plain files that can share a cluster count as one. */
  own(): Cluster
  /** With all deployments that can share a cluster with it. Only what these also lack is missing. */
  shared(): Cluster
}

/** The objects that are built from a document, or that a patch in it changes. */
export const builtFrom = (snapshot: Snapshot, source: SourceDocument): BuiltObject[] =>
  snapshot.memo(createFinder)(source)

const resourcesByDocument = memoizeByObject(({ resources }: Deployment) =>
  groupBy(
    resources.flatMap(resource => {
      const { outer, patches = [] } = resource.object
      return Array.from(new Set([outer, ...patches.map(({ object }) => object.outer)]), document => ({
        document,
        resource,
      }))
    }),
    ({ document }) => document,
  ),
)

function createFinder(snapshot: Snapshot): (source: SourceDocument) => BuiltObject[] {
  const { all, sets, layout } = runSync(snapshot.deployments())
  const hasOverlays = all.some(({ source }) => source === 'kustomization')
  // A component is never applied alone, so if nothing takes it in, it is checked as it is written.
  const overlays = all.filter(
    ({ source, path }) => source === 'kustomization' && !snapshot.project().kustomizationAt(path)?.isComponent,
  )
  const byPath = new Map(all.flatMap(one => (one.source === 'files' ? [[one.path, one]] : [])))
  const numbers = new Map(all.map((one, i) => [one, i]))

  const clusterOf = memoize((key: string): Cluster => {
    const [list, isWhole] = JSON.parse(key) as [number[], boolean]
    const resources = list.flatMap(i => all[i]?.resources ?? []).filter(one => isWhole || one.optional === undefined)
    return snapshot.reader.read(
      [...resources.map(({ object }) => object), ...snapshot.memo(embeddedObjects)],
      key,
      layout,
    )
  })
  const clusterWith = (some: readonly Deployment[], isWhole = true): Cluster =>
    !hasOverlays && some.length === all.length
      ? snapshot.written()
      : clusterOf(JSON.stringify([some.map(one => numbers.get(one)), isWhole]))

  const clustersFor = memoize((deployment: Deployment) => {
    const companions = once(() => {
      const together = new Set([deployment, ...sets.filter(set => set.includes(deployment)).flat()])
      return all.filter(one => together.has(one))
    })
    const isPlain = deployment.source === 'files'
    const own = memoize((isOptional: boolean) =>
      isPlain ? clusterWith(companions().filter(one => one.source === 'files')) : clusterWith([deployment], isOptional),
    )
    return { own, shared: once(() => clusterWith(companions())) }
  })

  return source => {
    const path = snapshot.files.get(source.uri)?.path ?? ''
    const plain = snapshot.project().isPlain(path) && (byPath.get(path) ?? byPath.get(path.replace(/\/?[^/]*$/, '')))
    if (plain) {
      const { own, shared } = clustersFor(plain)
      const objects = objectsIn(source).filter(one => one.outerPath.length === 0 && !hasDirective(one))
      return objects.map(object => ({ object, overlay: undefined, own: () => own(false), shared }))
    }
    const { document } = source.document
    return overlays.flatMap(deployment =>
      (resourcesByDocument(deployment).get(document) ?? []).flatMap(({ resource: { object, optional } }) => {
        // A patch is not at fault for what it would do to an object that its kustomization does not take in.
        if (optional !== undefined && object.outer !== document) return []
        const { own, shared } = clustersFor(deployment)
        return { object, overlay: deployment.path, own: () => own(optional !== undefined), shared }
      }),
    )
  }
}

/** No file shows where the objects in a string are applied, so they count for every cluster. */
export const embeddedObjects = ({ files }: Snapshot): KubernetesObject[] => [...files.values()].flatMap(embeddedIn)

const embeddedIn = memoizeByObject((file: SourceFile) => file.objects().filter(({ outerPath }) => outerPath.length > 0))
