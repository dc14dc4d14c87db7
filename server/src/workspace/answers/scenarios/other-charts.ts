/** No file says which charts share a namespace, so the policies of other charts are tried at the ends of a connection. */

import { canSelectLabels, requiresLabel } from '../../../analyzers/network-policy/reads.ts'
import { titleOfTarget } from '../../../api/target-names.ts'
import { DISPLAY_LIMITS } from '../../../base/limits.ts'
import { once } from '../../../base/memoize.ts'
import { concatTask, mapTask, type Task } from '../../../base/task.ts'
import { shortenList } from '../../../base/wording.ts'
import type { Labels } from '../../../objects/selectors.ts'
import { CLUSTER_DNS } from '../../../request/line/well-known-ends.ts'
import { type ChartTarget, isChart, toReleaseOptions } from '../../charts/chart-target.ts'
import { hasNameAsWords } from '../../files/paths.ts'
import { isSamplePath } from '../../project/test-data.ts'
import { ANYWHERE, findDeployedNamespace, listPolicyKinds } from '../../target-selection/contents.ts'
import {
  describeEnd,
  hasNoWorkloads,
  listNetworkPolicies,
  listPeerNamespaces,
  listWrittenNamespaces,
} from '../../target-selection/policies.ts'
import { inOtherNamespace } from '../../target-selection/releases.ts'
import { mentionsNetworkPolicy } from '../../target-selection/rendered-charts.ts'
import { identifyInCluster } from '../../targets/conflicts.ts'
import { without } from '../../targets/group.ts'
import type { ReleaseId } from '../../targets/scenario.ts'
import { areAlternatives, isEntryPoint, type Target } from '../../targets/target.ts'
import type { QueryContext } from '../context.ts'
import { listEndNamespaces, listEnds } from '../ends.ts'
import type { Row } from '../rows.ts'
import { buildScenario, identifyRelease, varyRow } from './build.ts'
import { extendRowName, type NamedScenario, type Trial } from './trials.ts'
import { listValuesOfRelease } from './values-files.ts'

/** Adds each chart that no row has, in the namespaces of the ends. A chart without workloads, or in the configured namespace, is also tried with its values files. */
export function* guessOtherCharts<T>(context: QueryContext<T>, row: Row<T>, { namesRow = false } = {}): Task<Trial[]> {
  const { snapshot, query, options } = context
  const { targets } = row.cluster
  // Flux and Argo CD say which charts they install.
  if (targets.some(isEntryPoint)) return []
  // A configuration's namespace is for all charts, unlike -n.
  const configured = snapshot.settings.isNamespaceChosen ? undefined : options.namespace
  const type = configured === undefined ? 'other target' : 'chart in the configured namespace'
  const ends = listEnds(query, targets)
  const ofEnds = listEndNamespaces(targets, ends).filter(name => name !== CLUSTER_DNS.namespace)
  const labels = once(() => ends.flatMap(end => describeEnd(end, targets).labels))
  // A list has put its charts into one namespace without any evidence.
  const unplaced = query.type === 'list' ? targets.filter(isChart).filter(chart => !chart.hasOwnNamespace) : []
  const others = [...(yield* renderOtherCharts(context)), ...unplaced]
  const sources = others.length > 0 ? [...targets, ...(yield* snapshot.targets()).built, ...others] : []
  const named = [...listWrittenNamespaces(sources), ...listPeerNamespaces(sources)]
  const listNamespaces = (neighbor: ChartTarget) => {
    const { chart, namespace } = neighbor
    // If policies name a namespace after a chart, that is where it is.
    const homes = named.filter(name => hasNameAsWords(name, chart.name))
    const places = configured ? [configured] : ofEnds.filter(name => homes.length === 0 || homes.includes(name))
    return places.filter(name => name !== namespace || !unplaced.includes(neighbor))
  }
  const nameOf = ({ path }: Target) => titleOfTarget(snapshot.nameOf(path))
  function* listIn(namespace: string, neighbor: ChartTarget, paths: readonly string[]): Task<NamedScenario[]> {
    const added: ReleaseId = { ...identifyRelease(neighbor), namespace, ...toValuesOf(paths) }
    const scenario = varyRow(context, row, { type: 'add', added })
    const [release] = (yield* buildScenario(context, scenario)).targets
    const [name = '', ...files] = [neighbor.path, ...paths].map(snapshot.nameOf).map(titleOfTarget)
    const placed = query.type === 'list' ? `${name} in namespace ${namespace}` : name
    const rest = namesRow ? shortenList(without(targets, [neighbor]).map(nameOf), { most: DISPLAY_LIMITS.names }) : []
    const title = [...(unplaced.includes(neighbor) ? rest : [row.name]), placed, ...files].reduce(extendRowName)
    // A request tries a chart without workloads as an omitted target, in place of the policies that have the same names.
    const kept =
      query.type === 'list' && hasNoWorkloads(neighbor) && !neighbor.plan && paths.length === 0 ? [] : targets
    return release && fitsBeside(release, kept) ? [{ type, title, scenario }] : []
  }
  return yield* concatTask(others, function* (neighbor) {
    const namespaces = listNamespaces(neighbor)
    if (namespaces.length === 0) return []
    const files = hasNoWorkloads(neighbor) || configured ? yield* listValuesOfRelease(neighbor, snapshot) : []
    const valuesFiles = [...(maySelectAnEnd(neighbor, labels()) ? [[]] : []), ...files.map(({ path }) => [path])]
    return valuesFiles.flatMap(paths => namespaces.map(namespace => () => listIn(namespace, neighbor, paths)))
  })
}

const toValuesOf = (valuesFiles: readonly string[]): Partial<ReleaseId> =>
  valuesFiles.length > 0 ? { valuesFiles } : { onlyKinds: listPolicyKinds('network-policy') }

/** Renders the network policies of the charts that no row has, and whose namespace nothing states. */
function* renderOtherCharts<T>({ snapshot, selection, query, options }: QueryContext<T>): Task<ChartTarget[]> {
  const used = selection.clusters.flatMap(({ targets }) => targets.map(({ path }) => path))
  const others = (yield* snapshot.targets()).charts.filter(
    ({ path, chart, definition, plan }) =>
      !used.includes(path) &&
      !selection.clusters.every(({ targets }) => targets.some(target => areAlternatives(target, { plan }))) &&
      definition.namespace === undefined &&
      used.some(usedPath => !isSamplePath(`${path}/`, snapshot.settings, usedPath)) &&
      mentionsNetworkPolicy(chart),
  )
  return yield* mapTask(others, chart =>
    chart.deploy({
      ...inOtherNamespace(chart, query.participants, toReleaseOptions(options)),
      onlyKinds: listPolicyKinds('network-policy'),
    }),
  )
}

/** Most charts only have policies for their own pods, and these need not be tried. */
function maySelectAnEnd(release: ChartTarget, labels: readonly Labels[]): boolean {
  return listNetworkPolicies(release).some(
    policy =>
      findDeployedNamespace(policy, release) === ANYWHERE &&
      (!requiresLabel(policy) || labels.some(each => canSelectLabels(policy, each))),
  )
}

/** Helm refuses a release whose policy already exists, so that chart is not in this namespace. */
function fitsBeside(release: Target, targets: readonly Target[]): boolean {
  const taken = new Set(targets.flatMap(listNetworkPolicies).map(identifyInCluster))
  const identities = listNetworkPolicies(release).map(identifyInCluster)
  return identities.length > 0 && !identities.some(identity => identity !== undefined && taken.has(identity))
}
