/**
 * Decides which charts are rendered whole for a question. A repository can have a hundred. Those that may have a participant
 * come first. Of all others, only the templates that can print a kind which the answer reads are rendered, to see
 * whether they are relevant.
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
  /** Another target is selected, or contains the open file. */
  isNarrowed: boolean
}

/**
 * Returns one release of each chart that can matter: the selected and open charts, those whose text mentions what the
 * question names, and those that can add a role or policy to them.
 */
export function* renderChartsFor(
  query: Query,
  releaseOptions: ReleaseOptions,
  search: ChartSearch,
): Task<ChartTarget[]> {
  const { charts, needed } = search
  if (charts.length === 0) return []
  const built = search.built.filter(isEnabled)
  const participants = query.participants.map(participant => withKnownNamespace(participant, built))
  const isKnown = (participant: Participant) =>
    built.some(
      target =>
        hasParticipant(target, participant) || (isEntryPoint(target) && mayHaveParticipant(target, participant)),
    )

  const neededReleases = yield* mapTask(
    charts.filter(chart => needed.includes(chart)),
    chart => chooseRelease(chart, participants, releaseOptions),
  )
  const isInNeeded = (participant: Participant) => neededReleases.some(release => hasParticipant(release, participant))
  const others = query.skipsCharts ? [] : charts.filter(chart => !needed.includes(chart))
  const render = function* (wantedCharts: readonly InstallableChart[]) {
    return [
      ...neededReleases,
      ...(yield* chooseReleases(
        wantedCharts,
        participants,
        releaseOptions,
        participant => isKnown(participant) || isInNeeded(participant),
      )),
    ]
  }

  const mentioning = others.filter(chart => chart.isNamed || mentionsParticipant(chart, participants))
  const likelyReleases = yield* render(mentioning)
  if (needsAllCharts(query, [...built, ...likelyReleases], search)) return yield* render(others)
  const remaining = others.filter(chart => !mentioning.includes(chart))
  const relevant = yield* findRelevantReleases(
    remaining,
    [...built, ...likelyReleases],
    { ...query, participants },
    releaseOptions,
  )
  return [...likelyReleases, ...relevant]
}

/** The releases of the charts that add something to an answer about these targets. */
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

/** Tests whether a release has an object that the answer reads, or binds one of its participants. */
function createReleaseTest(query: Query, isRead: ReadTest): (release: Target) => boolean {
  const isOutsideRelease: ReadTest = (object, release) =>
    !isNamespaced(object) || findDeployedNamespace(object, release) !== ANYWHERE
  const readsByKind = readsAllObjects(query) || query.analyzer === 'csi-driver'
  const isRelevant = createRelevanceTest(
    query,
    (object, release) => isRead(object, release) && (!readsByKind || isOutsideRelease(object, release)),
  )
  return release =>
    isRelevant(release) ||
    query.participants.some(participant => findMatchesInAnyNamespace(participant, release).length > 0)
}

/**
 * A chart has no namespace of its own. If the question names none either, and the other files have the workload in exactly
 * one, the chart is installed there. In "default", its copy of the workload would escape the policies of those files.
 */
function withKnownNamespace(participant: Participant, built: readonly Target[]): Participant {
  if (participant.namespace !== undefined || participant.name === undefined || !isAccountOrPods(participant))
    return participant
  const matches = built.flatMap(target => findMatches(participant, target))
  const [namespace, ...further] = new Set(matches.map(match => match.namespace).filter(name => name !== ''))
  return further.length === 0 ? { ...participant, namespace } : participant
}

/** Whether any chart can have what the question is about. */
function needsAllCharts(query: Query, targets: readonly Target[], { needed, isNarrowed }: ChartSearch): boolean {
  const hasAny = targets.some(target => hasAnyParticipant(target, query))
  if (isAboutEverything(query) && !query.participants.some(canBeNamedAfterRelease)) {
    // A list names the charts that lose to an entry point.
    const isList = query.analyzer !== undefined && query.request === undefined
    return !hasAny && !isNarrowed && needed.length === 0 && (isList || !targets.some(isEntryPoint))
  }
  const isMissing = (participant: Participant) =>
    !targets.some(
      target =>
        hasParticipant(target, participant) || (isEntryPoint(target) && mayHaveParticipant(target, participant)),
    )
  // Every cluster has pods in kube-system, and others can be known by their labels alone.
  const canBeAbsent = ({ namespace, name }: Participant) =>
    hasAny && (namespace === 'kube-system' || name === undefined)
  return query.participants
    .filter(canBeNamedAfterRelease)
    .some(participant => isMissing(participant) && !canBeAbsent(participant))
}

/**
 * Whether the text of a chart suggests that it has a participant. A name is written in the chart, as after "name:" or
 * "fullName:", or it is made from the name of the chart, like most labels.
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
