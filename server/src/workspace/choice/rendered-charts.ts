/**
 * Decides which charts are rendered for a question. A repository can have a hundred, and only rendering shows what one has.
 * So this is a heuristic: a search of their texts comes first, and all are only rendered if that leaves the question open.
 */

import { memoizeByObject } from '../../base/memoize.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { CLUSTER_WIDE_KINDS, NETWORK_POLICY_KINDS } from '../../cluster/network-policy-kinds.ts'
import { type ChartDeployment, type InstallableChart, isChart, type ReleaseChoice } from '../charts/chart-deployment.ts'
import { type Deployment, isEntryPoint, isSwitchedOn } from '../deployment.ts'
import { readObjectName } from '../kustomize/resource.ts'
import { RBAC_KINDS } from './alternatives.ts'
import { appliedObjects } from './contents.ts'
import { findReferredRoles } from './joiners.ts'
import { describeEnd } from './policies.ts'
import {
  type ClusterQuestion,
  hasAnyTarget,
  hasTarget,
  isAboutEverything,
  isProgramTarget,
  mayHaveTarget,
} from './question.ts'
import { canBeNamedAfterRelease, chooseRelease, chooseReleases, deployForTargets } from './releases.ts'
import { findTargetMembers, listTargetGroups, type QueryTarget } from './targets.ts'

export interface ChartSearch {
  charts: readonly InstallableChart[]
  /** The deployments that are not charts. */
  built: readonly Deployment[]
  /** The charts that are selected, or that contain the open file. */
  needed: readonly InstallableChart[]
  /** Another deployment is selected, or contains the open file. */
  isNarrowed: boolean
}

/**
 * Returns one release of each chart that can matter: the selected and open charts, those whose text mentions what the
 * question names, and those that can add a role or policy to them.
 */
export function* renderChartsFor(
  question: ClusterQuestion,
  choice: ReleaseChoice,
  search: ChartSearch,
): Task<ChartDeployment[]> {
  const { charts, needed } = search
  if (charts.length === 0) return []
  const built = search.built.filter(isSwitchedOn)
  const targets = question.targets.map(target => withKnownNamespace(target, built))
  const isKnown = (target: QueryTarget) =>
    built.some(
      deployment => hasTarget(deployment, target) || (isEntryPoint(deployment) && mayHaveTarget(deployment, target)),
    )

  const neededReleases = yield* mapTask(
    charts.filter(chart => needed.includes(chart)),
    chart => chooseRelease(chart, targets, choice),
  )
  const isInNeeded = (target: QueryTarget) => neededReleases.some(release => hasTarget(release, target))
  const others = question.skipsCharts ? [] : charts.filter(chart => !needed.includes(chart))
  const render = function* (wantedCharts: readonly InstallableChart[]) {
    return [
      ...neededReleases,
      ...(yield* chooseReleases(wantedCharts, targets, choice, target => isKnown(target) || isInNeeded(target))),
    ]
  }

  const mentioning = others.filter(chart => chart.isNamed || mentionsTarget(chart, targets))
  const likelyReleases = yield* render(mentioning)
  if (needsAllCharts(question, [...built, ...likelyReleases], search)) return yield* render(others)
  const canJoin = createJoinerSearch([...built, ...likelyReleases], question)
  const joiners = others.filter(chart => !mentioning.includes(chart) && canJoin(chart))
  return [...likelyReleases, ...(yield* mapTask(joiners, chart => deployForTargets(chart, targets, choice)))]
}

/**
 * A chart has no namespace of its own. If the question names none either, and the other files have the workload in exactly
 * one, the chart is installed there. In "default", its copy of the workload would escape the policies of those files.
 */
function withKnownNamespace(target: QueryTarget, built: readonly Deployment[]): QueryTarget {
  if (target.namespace !== undefined || target.name === undefined || !isProgramTarget(target)) return target
  const members = built.flatMap(deployment => findTargetMembers(target, deployment))
  const [namespace, ...further] = new Set(members.map(member => member.namespace).filter(name => name !== ''))
  return further.length === 0 ? { ...target, namespace } : target
}

/** Whether any chart can have what the question is about. */
function needsAllCharts(
  question: ClusterQuestion,
  deployments: readonly Deployment[],
  { needed, isNarrowed }: ChartSearch,
): boolean {
  const hasAny = deployments.some(deployment => hasAnyTarget(deployment, question))
  if (isAboutEverything(question) && !question.targets.some(canBeNamedAfterRelease))
    return !hasAny && !isNarrowed && needed.length === 0 && !deployments.some(isEntryPoint)
  const isMissing = (target: QueryTarget) =>
    !deployments.some(
      deployment => hasTarget(deployment, target) || (isEntryPoint(deployment) && mayHaveTarget(deployment, target)),
    )
  // Every cluster has pods in kube-system, and others can be known by their labels alone.
  const canBeAbsent = ({ namespace, name }: QueryTarget) =>
    hasAny && (namespace === 'kube-system' || name === undefined)
  return question.targets.filter(canBeNamedAfterRelease).some(target => isMissing(target) && !canBeAbsent(target))
}

/**
 * Whether the text of a chart suggests that it has a target. A name is written in the chart, as after "name:" or
 * "fullName:", or it is made from the name of the chart, like most labels.
 */
function mentionsTarget(chart: InstallableChart, targets: readonly QueryTarget[]): boolean {
  return targets.some(target => {
    const { name = '', labels = {} } = target
    if (!isProgramTarget(target)) return name !== '' && hasText(chart, name)
    const isWritten = name !== '' && hasText(chart, `ame: ${name}\n`)
    return isWritten || [name, ...Object.values(labels)].some(text => text.includes(chart.chart.name))
  })
}

/** Whether the text of a chart suggests that it adds something to an answer about these deployments. */
function createJoinerSearch(
  deployments: readonly Deployment[],
  question: ClusterQuestion,
): (chart: InstallableChart) => boolean {
  const { analyzer, targets, request } = question
  const prints = (chart: InstallableChart, kinds: readonly string[]) =>
    kinds.some(kind => hasText(chart, `kind: ${kind}`))
  const mentions = (chart: InstallableChart, words: readonly string[]) =>
    words.some(word => word !== '' && hasText(chart, word))
  const names = targets.flatMap(({ name }) => name ?? [])
  if (analyzer === 'csi-driver') return chart => prints(chart, ['CSIDriver', 'StorageClass'])
  if (analyzer === 'rbac') {
    const defined = new Set(
      deployments
        .filter(deployment => hasAnyTarget(deployment, question))
        .flatMap(appliedObjects)
        .map(object => `${object.kind} ${readObjectName(object).name}`),
    )
    const roles = [...findReferredRoles(deployments, question)].filter(
      role => !defined.has(`Role ${role}`) && !defined.has(`ClusterRole ${role}`),
    )
    const words = [
      ...names,
      ...listTargetGroups(targets, request),
      ...roles.flatMap(role => [`name: ${role}`, `aggregate-to-${role}`]),
    ]
    return chart =>
      prints(chart, RBAC_KINDS) && (mentions(chart, words) || roles.some(role => role.includes(chart.chart.name)))
  }
  const plain = deployments.filter(deployment => !isChart(deployment))
  const ends = request ? targets.map(target => describeEnd(target, plain)) : []
  const labels = ends.flatMap(end => end.labels.flatMap(pairs => [...pairs].map(([key, value]) => `${key}: ${value}`)))
  const namespaces = targets.flatMap(({ namespace }) => (namespace ? `namespace: ${namespace}` : []))
  return chart =>
    prints(chart, CLUSTER_WIDE_KINDS) ||
    (prints(chart, NETWORK_POLICY_KINDS) && mentions(chart, [...labels, ...namespaces]))
}

const hasText = (chart: InstallableChart, word: string): boolean => searchedText(chart).includes(word)

/** The templates and values, without comments and quotes, and with a line break after each value. */
const searchedText = memoizeByObject(({ chart }: InstallableChart): string =>
  chart.files
    .filter(({ path }) => /(?:^|\/)(?:templates\/.*(?<!NOTES\.txt)|values\.yaml)$/.test(path))
    .map(file =>
      file
        .text()
        .replace(/^[ \t]*#.*|["'\r]/gm, '')
        .replace(/ ?[,}]/g, '\n'),
    )
    .join('\n'),
)
