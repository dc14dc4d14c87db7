/** What the rules run on: each object as each deployment builds it, with the clusters that it is compared with. */

import type { CheckOptions } from '../api/problem.ts'
import { groupBy } from '../base/group-by.ts'
import { memoize, memoizeByObject, once } from '../base/memoize.ts'
import { mapTask, runSync, type Task } from '../base/task.ts'
import type { Gap } from '../cluster/gap.ts'
import type { KubernetesObject } from '../objects/object.ts'
import type { SourceDocument } from '../objects/source-documents.ts'
import { isChart, isFileOfChart, type ReleaseChoice, toReleaseChoice } from './charts/chart-deployment.ts'
import { type CheckedRelease, listCheckedReleases } from './charts/checked-release.ts'
import { isAsWritten } from './choice/candidate.ts'
import type { Cluster } from './cluster.ts'
import type { Deployment } from './deployment.ts'
import { isEntryPoint, isSwitchedOn } from './deployment.ts'
import { findApplicationObjects } from './gitops/read-applications.ts'
import { hasPatchDirective } from './kustomize/directives.ts'
import { readObjectName } from './kustomize/resource.ts'
import type { Snapshot } from './snapshot.ts'
import { listDocumentObjects } from './source-file.ts'

export interface BuiltObject {
  object: KubernetesObject
  /** The path of its deployment; undefined in a plain file. */
  overlay: string | undefined
  /** If its deployment is a chart. */
  release?: CheckedRelease
  /** Its own deployment. Only these objects can contradict it. All plain files that can share a cluster count as one. */
  deploymentCluster(): Cluster
  /** With all deployments that can share a cluster with it. Only what these also lack is missing. */
  shared(): Cluster
  /** The same with charts, which are all rendered for this, and without the gaps that only concern their own deployment. */
  withCharts(): Task<Cluster>
}

/** The objects that are built from a document, that a patch in it changes, or that have lines from it. */
export function* findBuiltObjects(
  snapshot: Snapshot,
  source: SourceDocument,
  options: CheckOptions,
): Task<BuiltObject[]> {
  const path = snapshot.files.get(source.uri)?.path ?? ''
  const { charts, cover } = yield* snapshot.deployments()
  yield* cover()
  const choice = toReleaseChoice(options)
  const releases = yield* mapTask(
    charts.filter(chart => isFileOfChart(chart, path)),
    chart => listCheckedReleases(chart, choice, path),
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
      // Tracing each line of an output takes long, and a CRD has thousands, but no problems.
      const isChecked = resource.object.kind !== 'CustomResourceDefinition'
      const documents = [...written].flatMap(({ outer, rendered }) =>
        rendered && isChecked ? [...rendered.documents()] : [outer],
      )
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
  const { built, charts, cover } = runSync(snapshot.deployments())
  const { groups, layout } = runSync(cover())
  // A component is never applied alone, so if nothing takes it in, it is checked as it is written.
  const overlays = built.filter(
    ({ source, path }) => source !== 'files' && !snapshot.project().kustomizationAt(path)?.isComponent,
  )
  const plainByFile = new Map(
    built.flatMap(deployment =>
      deployment.source === 'files' ? Array.from(deployment.files, path => [path, deployment] as const) : [],
    ),
  )
  const entryPoints = built.filter(isEntryPoint).filter(isSwitchedOn)
  const numbers = new Map(built.map((deployment, i) => [deployment, i]))
  const numberOf = (deployment: Deployment) => numbers.get(deployment) ?? numbers.set(deployment, numbers.size).size - 1
  const known = new Map<string, Cluster>()

  /** `isWide` leaves out the gaps without a place. One remote resource anywhere would otherwise hide everything that is missing. */
  function clusterWith(deployments: readonly Deployment[], switchedOn: SwitchedOn = true, isWide = false): Cluster {
    const allGaps = deployments.flatMap(deployment => deployment.gaps)
    const gaps = isWide ? allGaps.filter(hasPlace) : allGaps
    const key = JSON.stringify([deployments.map(numberOf), switchedOn, gaps.length])
    const read = () => {
      const resources = deployments
        .flatMap(deployment => deployment.resources)
        .filter(({ optional }) => switchedOn === true || optional === undefined || optional === switchedOn)
      const objects = [
        ...resources.map(({ object }) => object),
        ...deployments.flatMap(({ embedded = [] }) => embedded),
      ]
      return isAsWritten(snapshot, objects, gaps)
        ? snapshot.written()
        : snapshot.reader.read(objects, key, layout, gaps)
    }
    const cluster = known.get(key) ?? read()
    known.set(key, cluster)
    return cluster
  }

  const companionsIn = memoize((indexes: string) => {
    const together = new Set((JSON.parse(indexes) as number[]).flatMap(index => groups[index] ?? []))
    const companions = built.filter(deployment => together.has(deployment))
    const plain = companions.filter(({ source }) => source === 'files')
    return { companions, shared: once(() => clusterWith(companions)), plain: once(() => clusterWith(plain)) }
  })
  const groupSets = groups.map(group => new Set(group))

  const clustersFor = memoize((deployment: Deployment) => {
    const indexes = groupSets.flatMap((group, index) => (group.has(deployment) ? index : []))
    const alone = once(() => clusterWith([deployment]))
    const { companions, shared, plain } =
      indexes.length > 0
        ? companionsIn(JSON.stringify(indexes))
        : { companions: [deployment], shared: alone, plain: alone }
    const deploymentCluster = memoize((switchedOn: SwitchedOn) =>
      deployment.source === 'files' ? plain() : clusterWith([deployment], switchedOn),
    )
    function* withCharts(choice: ReleaseChoice): Task<Cluster> {
      // An entry point has its charts. What none reaches can still be applied to any of their clusters.
      if (entryPoints.includes(deployment)) return clusterWith(companions, true, true)
      if (entryPoints.length > 0) return clusterWith([...entryPoints, ...companions], true, true)
      if (isChart(deployment)) return clusterWith([...built, deployment], true, true)
      const releases = (yield* mapTask(charts, chart => listCheckedReleases(chart, choice))).flat()
      return clusterWith([...releases.map(release => release.deployment), ...companions], true, true)
    }
    return { own: deploymentCluster, shared, withCharts }
  })

  return (source: SourceDocument, releases: readonly CheckedRelease[][], choice: ReleaseChoice): BuiltObject[] => {
    const builtIn = (deployment: Deployment, object: KubernetesObject, optional?: string): BuiltObject => {
      // The parts that one kustomization leaves out usually belong together, but not those of a whole cluster.
      const switchedOn = optional !== undefined && (deployment.source !== 'entry point' || optional)
      const { own: deploymentCluster, shared, withCharts } = clustersFor(deployment)
      const overlay = deployment.source === 'files' ? undefined : deployment.path
      return {
        object,
        overlay,
        deploymentCluster: () => deploymentCluster(switchedOn),
        shared,
        withCharts: () => withCharts(choice),
      }
    }
    const path = snapshot.files.get(source.uri)?.path ?? ''
    const plain = plainByFile.get(path)
    const { document } = source.document
    const builtBy = (deployment: Deployment) =>
      (resourcesByDocument(deployment).get(document) ?? []).flatMap(({ resource: { object, optional } }) =>
        // A patch is not at fault for what it would do to an object that its kustomization does not take in.
        optional !== undefined && object.outer !== document ? [] : builtIn(deployment, object, optional),
      )
    // An object is checked in the first release of its chart that has it.
    const rendered = releases.flatMap(ofChart => {
      const built = ofChart.flatMap(release => builtBy(release.deployment).map(build => ({ ...build, release })))
      const same = groupBy(built, ({ object }) => JSON.stringify([object.kind, readObjectName(object)]))
      return [...same.values()].flatMap(builds => builds.filter(({ release }) => release === builds[0]?.release))
    })
    if (!plain) return [...overlays.flatMap(builtBy), ...rendered]
    const objects = listDocumentObjects(source).filter(
      object => object.outerPath.length === 0 && !hasPatchDirective(object),
    )
    const installed =
      findApplicationObjects(plain).length > 0 ? builtBy(plain).filter(({ object }) => object.rendered) : []
    return [...objects.map(object => builtIn(plain, object)), ...installed, ...rendered]
  }
}
