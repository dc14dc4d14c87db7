/** What the rules run on: each object as each deployment builds it, with the clusters that it is compared with. */
import type { CheckOptions } from '../api/problem.ts'
import { groupBy } from '../base/group-by.ts'
import { memoize, memoizeByObject, once } from '../base/memoize.ts'
import { mapTask, runSync, type Task, taskOf } from '../base/task.ts'
import type { Gap } from '../cluster/gap.ts'
import type { KubernetesObject } from '../objects/object.ts'
import type { SourceDocument } from '../objects/source-documents.ts'
import { choiceOf, isFileOf, type ReleaseChoice } from './charts/chart-deployment.ts'
import { type CheckedRelease, checkedReleases } from './charts/checked-release.ts'
import type { Cluster } from './cluster.ts'
import type { Deployment } from './deployment.ts'
import { deployerKindOf } from './gitops/kinds.ts'
import { hasDirective } from './kustomize/directives.ts'
import { nameOf } from './kustomize/resource.ts'
import type { Snapshot } from './snapshot.ts'
import { objectsIn, type SourceFile } from './source-file.ts'

export interface BuiltObject {
  object: KubernetesObject
  /** The path of its deployment; undefined in a plain file. */
  overlay: string | undefined
  /** If its deployment is a chart. */
  release?: CheckedRelease
  /** Its own deployment. Only these objects can contradict it. All plain files that can share a cluster count as one. */
  own(): Cluster
  /** With all deployments that can share a cluster with it. Only what these also lack is missing. */
  shared(): Cluster
  /** The same with charts, which are all rendered for this, and without the gaps that only concern their own deployment. */
  withCharts(): Task<Cluster>
}

/** The objects that are built from a document, that a patch in it changes, or that have lines from it. */
export function* builtFrom(snapshot: Snapshot, source: SourceDocument, options: CheckOptions): Task<BuiltObject[]> {
  const path = snapshot.files.get(source.uri)?.path ?? ''
  const { charts } = yield* snapshot.deployments()
  const choice = choiceOf(options)
  const releases = yield* mapTask(
    charts().filter(chart => isFileOf(chart, path)),
    chart => checkedReleases(chart, choice, path),
  )
  const { deployment: name } = options
  return snapshot
    .memo(createFinder)(source, releases, choice)
    .filter(({ overlay }) => typeof name !== 'string' || overlay === undefined || snapshot.nameOf(overlay) === name)
}

const resourcesByDocument = memoizeByObject(({ resources }: Deployment) =>
  groupBy(
    resources.flatMap(resource => {
      // A patch can be written in an object that is patched itself.
      const written = new Set([resource.object])
      for (const { patches = [] } of written) for (const { object } of patches) written.add(object)
      const documents = [...written].flatMap(({ outer, rendered }) => (rendered ? [...rendered.documents()] : [outer]))
      return Array.from(new Set(documents), document => ({ document, resource }))
    }),
    ({ document }) => document,
  ),
)

/** Whether a cluster has the objects that are switched off: all, none, or those with this `optional`. */
type SwitchedOn = boolean | string

/** Whether a gap says which namespaces it concerns. */
const hasPlace = ({ namespace, near, isClusterWide = false }: Gap): boolean =>
  isClusterWide || (namespace ?? near) !== undefined

function createFinder(snapshot: Snapshot) {
  const { all, deployed, charts, sets, layout } = runSync(snapshot.deployments())
  const isAsWritten =
    snapshot.project().charts.folders.size === 0 &&
    all.every(({ source, gaps }) => source === 'files' && gaps.length === 0)
  // A component is never applied alone, so if nothing takes it in, it is checked as it is written.
  const overlays = all.filter(
    ({ source, path }) => source !== 'files' && !snapshot.project().kustomizationAt(path)?.isComponent,
  )
  const byPath = new Map(all.flatMap(one => (one.source === 'files' ? [[one.path, one]] : [])))
  const numbered: Deployment[] = []
  const numberOf = memoize((one: Deployment) => numbered.push(one) - 1)
  for (const one of all) numberOf(one)

  const clusterOf = memoize((key: string): Cluster => {
    const [list, switchedOn, isWide] = JSON.parse(key) as [number[], SwitchedOn, boolean]
    const resources = list
      .flatMap(i => numbered[i]?.resources ?? [])
      .filter(({ optional }) => switchedOn === true || optional === undefined || optional === switchedOn)
    return snapshot.reader.read(
      [...resources.map(({ object }) => object), ...snapshot.memo(embeddedObjects)],
      key,
      layout,
      list.flatMap(i => numbered[i]?.gaps ?? []).filter(gap => !isWide || hasPlace(gap)),
    )
  })
  const clusterWith = (some: readonly Deployment[], switchedOn: SwitchedOn = true): Cluster =>
    isAsWritten && some.length === all.length
      ? snapshot.written()
      : clusterOf(JSON.stringify([some.map(numberOf), switchedOn, false]))
  // Otherwise, one remote resource anywhere in the files would hide everything that is missing.
  const widerClusterWith = (some: readonly Deployment[]): Cluster =>
    some.every(({ gaps }) => gaps.every(hasPlace))
      ? clusterWith(some)
      : clusterOf(JSON.stringify([some.map(numberOf), true, true]))

  const clustersFor = memoize((deployment: Deployment) => {
    const isChart = deployment.source === 'chart'
    const companions = once(() => {
      const together = new Set([deployment, ...sets.filter(set => set.includes(deployment)).flat()])
      return isChart ? [deployment] : all.filter(one => together.has(one))
    })
    const isPlain = deployment.source === 'files'
    const own = memoize((switchedOn: SwitchedOn) =>
      isPlain ? clusterWith(companions().filter(one => one.source === 'files')) : clusterWith([deployment], switchedOn),
    )
    function* withCharts(choice: ReleaseChoice): Task<Cluster> {
      const releases = yield* mapTask(isChart ? [] : charts(), chart => checkedReleases(chart, choice))
      return widerClusterWith([
        ...(isChart ? all : releases.flat().map(({ deployment }) => deployment)),
        ...companions(),
      ])
    }
    const shared = once(() => clusterWith(companions()))
    // An entry point has its charts. What none reaches can still be applied to any of their clusters.
    if (deployed[0]?.source !== 'entry point') return { own, shared, withCharts }
    const withEntryPoints = once(() =>
      widerClusterWith([...(deployed.includes(deployment) ? [] : deployed), ...companions()]),
    )
    return { own, shared, withCharts: () => taskOf(withEntryPoints()) }
  })

  return (source: SourceDocument, releases: readonly CheckedRelease[][], choice: ReleaseChoice): BuiltObject[] => {
    const builtIn = (deployment: Deployment, object: KubernetesObject, optional?: string): BuiltObject => {
      // The parts that one kustomization leaves out usually belong together, but not those of a whole cluster.
      const switchedOn = optional !== undefined && (deployment.source !== 'entry point' || optional)
      const { own, shared, withCharts } = clustersFor(deployment)
      const overlay = deployment.source === 'files' ? undefined : deployment.path
      return { object, overlay, own: () => own(switchedOn), shared, withCharts: () => withCharts(choice) }
    }
    const path = snapshot.files.get(source.uri)?.path ?? ''
    const plain = snapshot.project().isPlain(path) && (byPath.get(path) ?? byPath.get(path.replace(/\/?[^/]*$/, '')))
    const { document } = source.document
    const builtBy = (deployment: Deployment) =>
      (resourcesByDocument(deployment).get(document) ?? []).flatMap(({ resource: { object, optional } }) =>
        // A patch is not at fault for what it would do to an object that its kustomization does not take in.
        optional !== undefined && object.outer !== document ? [] : builtIn(deployment, object, optional),
      )
    // An object is checked in the first release of its chart that has it.
    const rendered = releases.flatMap(ofChart => {
      const built = ofChart.flatMap(release => builtBy(release.deployment).map(one => ({ ...one, release })))
      const same = groupBy(built, ({ object }) => JSON.stringify([object.kind, nameOf(object)]))
      return [...same.values()].flatMap(some => some.filter(({ release }) => release === some[0]?.release))
    })
    if (!plain) return [...overlays.flatMap(builtBy), ...rendered]
    const objects = objectsIn(source).filter(one => one.outerPath.length === 0 && !hasDirective(one))
    return [...objects.map(object => builtIn(plain, object)), ...rendered]
  }
}

/** No file shows where the objects in a string are applied, so they count for every cluster. */
export function embeddedObjects({ files, project }: Snapshot): KubernetesObject[] {
  const { isOfChart } = project().charts
  return [...files.values()].flatMap(file => (isOfChart(file.path) ? [] : embeddedIn(file)))
}

export const embeddedIn = memoizeByObject((file: SourceFile) => {
  const deployers = new Set(file.objects().flatMap(one => (deployerKindOf(one) ? one.outer : [])))
  // The values of a chart are not objects.
  return file.objects().filter(({ outer, outerPath }) => outerPath.length > 0 && !deployers.has(outer))
})
