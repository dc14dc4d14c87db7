/**
 * Finds the release of a chart that a question tells. No file states it, so this is a heuristic.
 *
 * The question names the account blog/diary-notes, and the chart is called notes:
 *
 * 1. The default release, in the namespace blog, has the account "notes". That is not the one.
 * 2. A release with the name "zq0x" has the account "zq0x-notes". This shows where the chart prints its release name.
 * 3. So the release is "diary". It is rendered, and it is taken because it has more of the question than the default one.
 */

import type { Participant } from '../../analyzers/reads.ts'
import { isNamedParticipant } from '../../analyzers/reads.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { WORKLOAD_KINDS } from '../../cluster/pod-places.ts'
import { findNearestWord } from '../../kubernetes/nearest.ts'
import type { ChartTarget, InstallableChart, ReleaseOptions } from '../charts/chart-target.ts'
import { readObjectName } from '../kustomize/resource.ts'
import { listPolicyKinds } from './contents.ts'
import { findMatchesInAnyNamespace, listDeclaredParticipants, listPossibleNames } from './participants.ts'
import { listNetworkPolicies } from './policies.ts'
import { hasParticipant, isAccountOrPods, isSelectedByLabels } from './query.ts'

/** A release name that shows where templates put theirs. It is short, because they cut names at 63 characters. */
const PROBE = 'zq0x'

const countParticipants = (release: ChartTarget, participants: readonly Participant[]): number =>
  participants.filter(participant => hasParticipant(release, participant)).length

/** Users and groups are named by people, and not after a release. */
export const canBeNamedAfterRelease = (participant: Participant): boolean =>
  isNamedParticipant(participant) && isAccountOrPods(participant)

/**
 * One release of each chart. Many templates name something just like their release, so a name is only made up for a
 * participant that nothing else has. It goes to the charts that then have the most participants, with the shortest name.
 */
export function* chooseReleases(
  charts: readonly InstallableChart[],
  participants: readonly Participant[],
  releaseOptions: ReleaseOptions,
  isKnown: (participant: Participant) => boolean,
): Task<ChartTarget[]> {
  const named = participants.filter(isNamedParticipant)
  const defaults = yield* mapTask(charts, chart => deployForParticipants(chart, participants, releaseOptions))
  const missing = named
    .filter(participant => canBeNamedAfterRelease(participant) && !isKnown(participant))
    .filter(participant => !defaults.some(release => hasParticipant(release, participant)))
  if (missing.length === 0) return defaults
  // An end that other files define is outside the chart, so it does not name the release.
  const inCharts = participants.filter(participant => !isKnown(participant))
  const renamed = yield* mapTask(charts, chart => chooseRelease(chart, inCharts, releaseOptions))
  const explaining = renamed
    .filter(release => countParticipants(release, missing) > 0)
    .sort((a, b) => countParticipants(b, named) - countParticipants(a, named) || a.release.length - b.release.length)
  const [first] = explaining
  const best = explaining.filter(
    release =>
      release.release === first?.release && countParticipants(release, named) === countParticipants(first, named),
  )
  const releases = defaults.map((byDefault, i) => {
    const release = renamed[i] ?? byDefault
    // A chart that has one participant under any name can still get its release from the labels of another.
    return best.includes(release) || countParticipants(byDefault, named) > 0 ? release : byDefault
  })
  const alternatives = yield* mapTask(best, release => {
    const chart = charts[renamed.indexOf(release)] as InstallableChart
    return findAlternativeRelease(chart, release, { missing, participants }, releaseOptions)
  })
  return [...releases, ...alternatives.flat()]
}

/**
 * Finds the release that the other end of a connection names, if either end could name it. A name with a part that the chart
 * adds, such as blog-redis, is better evidence than a bare name, and then needs no alternative.
 */
function* findAlternativeRelease(
  chart: InstallableChart,
  release: ChartTarget,
  { missing, participants }: { missing: readonly Participant[]; participants: readonly Participant[] },
  releaseOptions: ReleaseOptions,
): Task<ChartTarget[]> {
  const inRelease = missing.find(participant => hasParticipant(release, participant))
  const otherEnd = missing.find(participant => !hasParticipant(release, participant))
  if (!inRelease || !otherEnd) return []
  const probe = yield* chart.deploy({ ...releaseOptions, release: PROBE, namespace: undefined })
  if (readReleaseNames(inRelease, probe, hasAddedPart).includes(release.release)) return []
  const alternative = yield* findNamedRelease(
    chart,
    participants.filter(participant => participant !== inRelease),
    releaseOptions,
  )
  const isNamedByOther = alternative.release !== release.release && hasParticipant(alternative, otherEnd)
  return isNamedByOther ? [alternative] : []
}

/** Whether a name or label of the probe has more than the release name, as "zq0x-redis" does. */
const hasAddedPart = (probed: string): boolean => probed !== PROBE

/**
 * The release of one chart that has the most participants, with the values that switch them on. The account "vault-csi" can be
 * one that the chart vault disables, or the main account of a release with that whole name. The shorter name wins.
 */
export function* chooseRelease(
  chart: InstallableChart,
  participants: readonly Participant[],
  releaseOptions: ReleaseOptions,
): Task<ChartTarget> {
  const { withDefaultValues, components, kinds, toggles } = yield* searchToggles(chart, participants, releaseOptions)
  const compare = (a: ChartTarget, b: ChartTarget, counted = participants) =>
    countParticipants(b, counted) - countParticipants(a, counted) || a.release.length - b.release.length
  const enabled = yield* mapTask(toggles, function* (set) {
    // Most switches are for other components, which the few templates of these kinds already show.
    const trial = yield* findNamedRelease(chart, participants, { ...releaseOptions, set, onlyKinds: kinds })
    const isBetter = countParticipants(trial, components) > 0 && compare(trial, withDefaultValues, components) < 0
    return isBetter ? yield* findNamedRelease(chart, participants, { ...releaseOptions, set }) : []
  })
  const [best = withDefaultValues] = [withDefaultValues, ...enabled.flat()]
    .filter(release => countParticipants(release, components) > 0)
    .sort(compare)
  return best
}

/** The participants that are named like components of the chart, and the values that may switch them on if it lacks one. */
function* searchToggles(chart: InstallableChart, participants: readonly Participant[], releaseOptions: ReleaseOptions) {
  const withDefaultValues = yield* findNamedRelease(chart, participants, releaseOptions)
  const components = participants.filter(participant => isNamedLikeComponent(participant, chart))
  const isNamedLikeRelease = withDefaultValues.release.includes(`${chart.chart.name}-`)
  const unexplained = components.find(
    participant => isNamedLikeRelease || !hasParticipant(withDefaultValues, participant),
  )
  const kinds = unexplained?.type === 'account' ? ACCOUNT_KINDS : WORKLOAD_KINDS
  const { release, namespace } = withDefaultValues
  const result = unexplained
    ? yield* chart.findToggles({ ...releaseOptions, release, namespace }, kinds)
    : { toggles: [], isCut: false }
  return { ...result, withDefaultValues, components, kinds }
}

const isNamedLikeComponent = (participant: Participant, { chart }: InstallableChart): boolean =>
  isAccountOrPods(participant) && participant.name?.includes(`${chart.name}-`) === true

/** The charts whose values may switch a missing participant on, although `chooseRelease` has found none that do. */
export function* listChartsWithCutSearch(
  charts: readonly InstallableChart[],
  missing: readonly Participant[],
  participants: readonly Participant[],
  releaseOptions: ReleaseOptions,
): Task<InstallableChart[]> {
  const candidates = charts.filter(chart => missing.some(participant => isNamedLikeComponent(participant, chart)))
  const searches = yield* mapTask(candidates, chart => searchToggles(chart, participants, releaseOptions))
  return candidates.filter((_, i) => searches[i]?.isCut)
}

const ACCOUNT_KINDS = ['ServiceAccount']

/**
 * The first release that has more participants than the default one. Otherwise it is the first whose pods have a label of a
 * participant, or the default one.
 */
function* findNamedRelease(
  chart: InstallableChart,
  participants: readonly Participant[],
  releaseOptions: ReleaseOptions,
): Task<ChartTarget> {
  const byDefault = yield* deployForParticipants(chart, participants, releaseOptions)
  const named = participants.filter(canBeNamedAfterRelease)
  const defaultCount = countParticipants(byDefault, named)
  if (chart.definition.release !== undefined || defaultCount === named.length) return byDefault
  const probe = yield* chart.deploy({ ...releaseOptions, release: PROBE, namespace: undefined })
  const missing = named.filter(participant => !hasParticipant(byDefault, participant))
  let withLabel: ChartTarget | undefined
  for (const name of listReleaseNames(named, byDefault, probe)) {
    const release = yield* deployForParticipants(chart, participants, { ...releaseOptions, release: name })
    const count = countParticipants(release, named)
    if (count > defaultCount) return release
    if (count === defaultCount && missing.some(participant => hasReleaseLabel(release, participant, probe)))
      withLabel ??= release
  }
  return withLabel ?? byDefault
}

/**
 * The names to try: those that both participants tell, then those to which the chart adds a part, then the rest. In each group, the
 * shortest comes first.
 */
function listReleaseNames(participants: readonly Participant[], byDefault: ChartTarget, probe: ChartTarget): string[] {
  const namesByParticipant = new Map(
    participants.map(participant => [participant, readReleaseNames(participant, probe)]),
  )
  const byLength = (names: readonly string[]) => names.toSorted((a, b) => a.length - b.length)
  const [ofFirst = [], ofSecond = []] = namesByParticipant.values()
  const ofBoth = ofFirst.filter(name => ofSecond.includes(name))
  // A name that only one participant tells would take the other one away.
  const needsDefaultName = (participant: Participant) =>
    hasParticipant(byDefault, participant) && findMatchesInAnyNamespace(participant, probe).length === 0
  const telling = participants.some(needsDefaultName)
    ? []
    : participants.filter(participant => !isMisspelled(participant, byDefault))
  const ofOne = telling.flatMap(participant => namesByParticipant.get(participant) ?? [])
  const withAddedPart = telling.flatMap(participant => readReleaseNames(participant, probe, hasAddedPart))
  return [...new Set([ofBoth, withAddedPart, ofOne].flatMap(byLength))]
}

/** "shop-db" and "shop-wbe" could be releases, but next to the workloads shop-db and shop-web they are not. "my-shop-web" is. */
function isMisspelled({ name }: Participant, byDefault: ChartTarget): boolean {
  if (name === undefined) return false
  const defaultNames = listDeclaredParticipants(byDefault).map(declared => declared.name)
  if (defaultNames.includes(name)) return true
  const hasPrefix = defaultNames.some(defaultName => name.endsWith(`-${defaultName}`))
  return !hasPrefix && findNearestWord(name, defaultNames) !== undefined
}

/** The release names that would give an object of the chart the name or a label of the participant. */
function readReleaseNames(
  participant: Participant,
  probe: ChartTarget,
  isCounted = (_probed: string) => true,
): string[] {
  const { chart } = probe
  // The helper that "helm create" writes leaves out the name of the chart if the release has it already.
  const readNames = (text: string, probed: string) => [
    ...readReleaseName(text, probed),
    ...[chart.name, ...chart.dependencies].flatMap(name =>
      readReleaseName(text, probed.replace(`${PROBE}-${name}`, PROBE)).filter(release =>
        `-${release}-`.includes(`-${name}-`),
      ),
    ),
  ]
  const declarations = listDeclaredParticipants(probe).filter(({ type }) => type === participant.type)
  const byName = listPossibleNames(participant).flatMap(name =>
    declarations.filter(declared => isCounted(declared.name)).flatMap(declared => readNames(name, declared.name)),
  )
  const byLabel = Object.entries(participant.labels ?? {}).flatMap(([key, value]) =>
    declarations
      .map(declared => declared.labels?.get(key) ?? '')
      .filter(isCounted)
      .flatMap(probed => readNames(value, probed)),
  )
  return [...new Set([...byName, ...byLabel])]
}

/** "diary-notes" and "zq0x-notes" to ["diary"]; none if no release name turns the second into the first. */
function readReleaseName(text: string, probed: string): string[] {
  const [before = '', after, ...more] = probed.split(PROBE)
  const fits = after !== undefined && more.length === 0 && text.startsWith(before) && text.endsWith(after)
  const release = fits ? text.slice(before.length, text.length - after.length) : ''
  return /^[a-z\d](?:[a-z\d.-]{0,51}[a-z\d])?$/.test(release) ? [release] : []
}

/** Pods that a controller starts are in no template, but have labels of the release: "release=blog". */
const hasReleaseLabel = (release: ChartTarget, { labels = {} }: Participant, probe: ChartTarget): boolean =>
  Object.entries(labels).some(
    ([key, value]) =>
      listDeclaredParticipants(probe).some(declared => declared.labels?.get(key)?.includes(PROBE)) &&
      listDeclaredParticipants(release).some(declared => declared.labels?.get(key) === value),
  )

/**
 * Installs a chart into the namespace that the question tells: that of an account or an end in the chart, or that of a
 * person's request. A chart that has no participant goes into the first namespace of the question, where a dependency that it
 * lacks may have one.
 */
export function* deployForParticipants(
  chart: InstallableChart,
  participants: readonly Participant[],
  releaseOptions: ReleaseOptions,
): Task<ChartTarget> {
  if (releaseOptions.namespace !== undefined) return yield* chart.deploy(releaseOptions)
  const isPerson = participants.some(({ type }) => type === 'user')
  const namespace = participants.find(
    participant => participant.namespace && (isAccountOrPods(participant) || isPerson),
  )?.namespace
  const release = yield* chart.deploy({ ...releaseOptions, namespace })
  const inChart = participants
    .filter(isAccountOrPods)
    .filter(
      participant =>
        findMatchesInAnyNamespace(participant, release).length > 0 || isSelectedByLabels(participant, release),
    )
  if (inChart.length > 0)
    return yield* chart.deploy({
      ...releaseOptions,
      namespace: inChart.find(participant => participant.namespace)?.namespace,
    })
  if (namespace === undefined || !hasNetworkPolicyIn(namespace, release)) return release
  // A chart that prints a policy for each tenant is not installed into a tenant's namespace.
  const elsewhere = inOtherNamespace(chart, participants, releaseOptions)
  const policies = yield* chart.deploy({ ...elsewhere, onlyKinds: listPolicyKinds('network-policy') })
  return hasNetworkPolicyIn(namespace, policies) ? yield* chart.deploy(elsewhere) : release
}

const hasNetworkPolicyIn = (namespace: string, release: ChartTarget): boolean =>
  listNetworkPolicies(release).some(policy => readObjectName(policy).namespace === namespace)

/** A release in a namespace that the question does not name. What it has in one that is named, the chart has written. */
export function inOtherNamespace(
  { chart }: InstallableChart,
  participants: readonly Participant[],
  releaseOptions: ReleaseOptions,
): ReleaseOptions {
  const isDefaultNamed = participants.some(({ namespace }) => namespace === 'default')
  return { ...releaseOptions, namespace: releaseOptions.namespace ?? (isDefaultNamed ? chart.name : 'default') }
}
