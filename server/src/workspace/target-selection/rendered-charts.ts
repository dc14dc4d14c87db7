/**
 * Decides which charts to render fully for a query, because a repository can have a hundred. Charts that may have a
 * participant are rendered first. The other charts are tested for relevance by rendering only the templates that can
 * print a kind that the query reads.
 */

import type { Participant } from '../../analyzers/reads.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { isNamespaced } from '../../objects/applied-to.ts'
import type { ChartTarget, InstallableChart, ReleaseOptions } from '../charts/chart-target.ts'
import { isEnabled, isEntryPoint, type Target } from '../target.ts'
import type { ReadTest } from './conflicts.ts'
import { ANYWHERE, findDeployedNamespace, listPolicyKinds } from './contents.ts'
import { findMatches, findMatchesInAnyNamespace } from './participants.ts'
import {
  hasAnyParticipant,
  hasParticipant,
  isAboutEverything,
  isAccountOrPods,
  mayHaveParticipant,
  type Query,
} from './query.ts'
import { findRelated } from './related.ts'
import { canBeNamedAfterRelease, chooseRelease, chooseReleases } from './releases.ts'
import { createReadTest, createRelevanceTest, readsAllObjects } from './relevance.ts'

export interface ChartSearch {
  charts: readonly InstallableChart[]
  /** The targets that are not charts. */
  built: readonly Target[]
  /** The charts that are selected, or that contain the open file. */
  needed: readonly InstallableChart[]
  /** True if the user selected a target, or a target other than a chart contains the open file. */
  isNarrowed: boolean
}

/**
 * Renders one release of each chart that can affect a query. Rendering is slow, so charts are taken in three stages:
 *
 * 1. The charts that the user has selected or opened.
 * 2. The charts whose text mentions a participant, such as the name of the service account.
 * 3. All other charts if a participant is still missing; otherwise only the charts that add a relevant role or policy.
 */
export function* renderChartsFor(
  query: Query,
  releaseOptions: ReleaseOptions,
  search: ChartSearch,
): Task<ChartTarget[]> {
  const { charts, needed } = search
  if (charts.length === 0) return []
  const builtTargets = search.built.filter(isEnabled)
  const participants = query.participants.map(participant => withKnownNamespace(participant, builtTargets))

  const neededCharts = charts.filter(chart => needed.includes(chart))
  const neededReleases = yield* mapTask(neededCharts, chart => chooseRelease(chart, participants, releaseOptions))
  const knownTargets = [...builtTargets, ...neededReleases]
  const isFound = (participant: Participant) => knownTargets.some(target => mayDefineParticipant(target, participant))
  const render = (batch: readonly InstallableChart[]) => chooseReleases(batch, participants, releaseOptions, isFound)

  const otherCharts = query.skipsCharts ? [] : charts.filter(chart => !needed.includes(chart))
  const likelyCharts = otherCharts.filter(chart => chart.isNamed || mentionsParticipant(chart, participants))
  const likelyReleases = yield* render(likelyCharts)

  const targets = [...knownTargets, ...likelyReleases]
  if (needsAllCharts(query, targets, search)) return [...neededReleases, ...(yield* render(otherCharts))]
  const remainingCharts = otherCharts.filter(chart => !likelyCharts.includes(chart))
  const relevantReleases = yield* findRelevantReleases(
    remainingCharts,
    targets,
    { ...query, participants },
    releaseOptions,
  )
  return [...neededReleases, ...likelyReleases, ...relevantReleases]
}

/** Checks whether a target defines a participant, or is an entry point whose unread sources may define it. */
const mayDefineParticipant = (target: Target, participant: Participant): boolean =>
  hasParticipant(target, participant) || (isEntryPoint(target) && mayHaveParticipant(target, participant))

/** Renders the charts that contribute to an answer about these targets. */
function* findRelevantReleases(
  charts: readonly InstallableChart[],
  targets: readonly Target[],
  query: Query,
  releaseOptions: ReleaseOptions,
): Task<ChartTarget[]> {
  const { analyzer, participants } = query
  // Nearly every chart has a ClusterRole, and that does not make it a part of the cluster that the user has chosen.
  if (analyzer === 'rbac' && readsAllObjects(query)) return []
  const createTest = (candidates: readonly Target[]) => ({
    isRelated: createReleaseTest(query, createReadTest([...targets, ...candidates], query)),
  })
  const kinds = listPolicyKinds(analyzer)
  return (yield* findRelated({ charts, built: [], kinds, participants, releaseOptions, createTest })).releases
}

/**
 * Creates a predicate for releases that have an object that the query reads, or that declare a participant in any
 * namespace.
 */
function createReleaseTest(query: Query, isRead: ReadTest): (release: Target) => boolean {
  const hasFixedScope: ReadTest = (object, release) =>
    !isNamespaced(object) || findDeployedNamespace(object, release) !== ANYWHERE
  // A query that reads every object of a kind would match most charts. It only counts objects that are cluster-scoped
  // or have a namespace that is known without guessing.
  const readsByKind = readsAllObjects(query) || query.analyzer === 'csi-driver'
  const isRelevant = createRelevanceTest(
    query,
    (object, release) => isRead(object, release) && (!readsByKind || hasFixedScope(object, release)),
  )
  return release =>
    isRelevant(release) ||
    query.participants.some(participant => findMatchesInAnyNamespace(participant, release).length > 0)
}

/**
 * Fills in a participant's missing namespace if the built targets have the participant in exactly one namespace. Charts
 * are then installed there. In "default", a chart's copy of the workload would escape the policies of those targets.
 */
function withKnownNamespace(participant: Participant, built: readonly Target[]): Participant {
  if (participant.namespace !== undefined || participant.name === undefined || !isAccountOrPods(participant))
    return participant
  const matches = built.flatMap(target => findMatches(participant, target))
  const [namespace, ...further] = new Set(matches.map(match => match.namespace).filter(name => name !== ''))
  return further.length === 0 ? { ...participant, namespace } : participant
}

/**
 * Checks whether all charts must be rendered: a service account or pod of the query is not in `targets` yet, or neither
 * the query, the user's selection nor the open file hints at which charts matter.
 */
function needsAllCharts(
  query: Query,
  targets: readonly Target[],
  { needed: selectedOrOpenCharts, isNarrowed }: ChartSearch,
): boolean {
  const isAnyParticipantFound = targets.some(target => hasAnyParticipant(target, query))
  if (isAboutEverything(query) && !query.participants.some(canBeNamedAfterRelease)) {
    // A list of permissions or connections needs the charts even if Flux or Argo CD takes precedence, because it names
    // them as not shown.
    const isList = query.analyzer !== undefined && query.request === undefined
    return (
      !isAnyParticipantFound &&
      !isNarrowed &&
      selectedOrOpenCharts.length === 0 &&
      (isList || !targets.some(isEntryPoint))
    )
  }
  const isMissing = (participant: Participant) =>
    !targets.some(
      target =>
        hasParticipant(target, participant) || (isEntryPoint(target) && mayHaveParticipant(target, participant)),
    )
  // Once one participant is found, do not search for pods in kube-system, which every cluster has, or for pods given
  // only by labels.
  const canBeAbsent = ({ namespace, name }: Participant) =>
    isAnyParticipantFound && (namespace === 'kube-system' || name === undefined)
  return query.participants
    .filter(canBeNamedAfterRelease)
    .some(participant => isMissing(participant) && !canBeAbsent(participant))
}

/**
 * Guesses from a chart's text whether it has a participant. Either the name appears in the chart, for example after
 * "name:" or "fullName:", or the participant's name or a label contains the chart's name.
 */
function mentionsParticipant(chart: InstallableChart, participants: readonly Participant[]): boolean {
  return participants.some(participant => {
    const { name = '', labels = {} } = participant
    if (!isAccountOrPods(participant)) return name !== '' && hasText(chart, name)
    const isWritten = name !== '' && hasText(chart, `ame: ${name}\n`)
    return isWritten || [name, ...Object.values(labels)].some(text => text.includes(chart.chart.name))
  })
}

const hasText = (chart: InstallableChart, word: string): boolean => searchedText(chart).includes(word)

/**
 * Returns a chart's templates and values, normalized for searching: no comments or quotes, and a line break after each
 * value.
 */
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
