/**
 * Infers a chart's release name and namespace from a query. No file states them, so this is a heuristic.
 *
 * For example, the query names the service account blog/diary-notes, and the chart is named notes:
 *
 * 1. The default release in the namespace blog has the account "notes", which does not match.
 * 2. A probe release named "zq0x" has the account "zq0x-notes". This shows where the chart prints the release name.
 * 3. So the release must be "diary". It wins because it has more of the query's participants than the default release.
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

/**
 * A marker release name that reveals where templates print the release name. It is short, because templates truncate
 * names to 63 characters.
 */
const PROBE = 'zq0x'

const countParticipants = (release: ChartTarget, participants: readonly Participant[]): number =>
  participants.filter(participant => hasParticipant(release, participant)).length

/**
 * Checks whether a participant's name or labels can derive from a release name. This is never true for users and
 * groups.
 */
export const canBeNamedAfterRelease = (participant: Participant): boolean =>
  isNamedParticipant(participant) && isAccountOrPods(participant)

/**
 * Chooses a release name for each chart. For example, a query about the pods blog-redis implies the release "blog" of
 * the chart redis. Many charts would match any name, so a name is only inferred for a participant that is not found
 * otherwise. If either end of a connection could name the release, both releases are returned.
 */
export function* chooseReleases(
  charts: readonly InstallableChart[],
  participants: readonly Participant[],
  releaseOptions: ReleaseOptions,
  isDefinedElsewhere: (participant: Participant) => boolean,
): Task<ChartTarget[]> {
  const namedParticipants = participants.filter(isNamedParticipant)
  const defaultReleases = yield* mapTask(charts, chart => deployForParticipants(chart, participants, releaseOptions))
  const missingParticipants = namedParticipants
    .filter(participant => canBeNamedAfterRelease(participant) && !isDefinedElsewhere(participant))
    .filter(participant => !defaultReleases.some(release => hasParticipant(release, participant)))
  if (missingParticipants.length === 0) return defaultReleases

  // An end that other files define is outside the chart, so it does not name the release.
  const chartParticipants = participants.filter(participant => !isDefinedElsewhere(participant))
  const inferredReleases = yield* mapTask(charts, chart => chooseRelease(chart, chartParticipants, releaseOptions))
  const bestReleases = findBestReleases(inferredReleases, missingParticipants, namedParticipants)
  const releases = defaultReleases.map((defaultRelease, i) => {
    const inferredRelease = inferredReleases[i] ?? defaultRelease
    // A chart that already has one participant can still get its release name from another participant's labels.
    return bestReleases.includes(inferredRelease) || countParticipants(defaultRelease, namedParticipants) > 0
      ? inferredRelease
      : defaultRelease
  })

  const alternatives = yield* mapTask(bestReleases, release => {
    const chart = charts[inferredReleases.indexOf(release)] as InstallableChart
    return findAlternativeRelease(chart, release, { missing: missingParticipants, participants }, releaseOptions)
  })
  return [...releases, ...alternatives.flat()]
}

/** Among the releases that have a missing participant, keeps those with the most participants and then the shortest name. */
function findBestReleases(
  releases: readonly ChartTarget[],
  missingParticipants: readonly Participant[],
  participants: readonly Participant[],
): ChartTarget[] {
  const score = (release: ChartTarget) => countParticipants(release, participants)
  const rankedReleases = releases
    .filter(release => countParticipants(release, missingParticipants) > 0)
    .sort((a, b) => score(b) - score(a) || a.release.length - b.release.length)
  const [bestRelease] = rankedReleases
  return rankedReleases.filter(
    candidate => candidate.release === bestRelease?.release && score(candidate) === score(bestRelease),
  )
}

/**
 * Finds a second release, named after the other end of a connection, if either end could be the release name. No
 * alternative is needed if the first end matched with a part that the chart adds, as in blog-redis, because that is
 * stronger evidence than a bare name.
 */
function* findAlternativeRelease(
  chart: InstallableChart,
  release: ChartTarget,
  { missing, participants }: { missing: readonly Participant[]; participants: readonly Participant[] },
  releaseOptions: ReleaseOptions,
): Task<ChartTarget[]> {
  const matchedEnd = missing.find(participant => hasParticipant(release, participant))
  const otherEnd = missing.find(participant => !hasParticipant(release, participant))
  if (!matchedEnd || !otherEnd) return []
  const probe = yield* chart.deploy({ ...releaseOptions, release: PROBE, namespace: undefined })
  if (readReleaseNames(matchedEnd, probe, hasAddedPart).includes(release.release)) return []
  const alternative = yield* findNamedRelease(
    chart,
    participants.filter(participant => participant !== matchedEnd),
    releaseOptions,
  )
  const isNamedByOther = alternative.release !== release.release && hasParticipant(alternative, otherEnd)
  return isNamedByOther ? [alternative] : []
}

/** Checks whether a name or label in the probe release contains more than the release name, as "zq0x-redis" does. */
const hasAddedPart = (probed: string): boolean => probed !== PROBE

/**
 * Guesses the release name and --set arguments with which a chart defines the query's service accounts and pods
 * (participants). A name that contains "CHART-" may belong to a component that is off by default: "vault-csi" can come
 * from the release "vault" with csi.enabled=true, or from a release named "vault-csi". The release that defines the
 * most participants wins, and then the shorter release name.
 */
export function* chooseRelease(
  chart: InstallableChart,
  participants: readonly Participant[],
  releaseOptions: ReleaseOptions,
): Task<ChartTarget> {
  const {
    withDefaultValues: defaultValuesRelease,
    components: componentParticipants,
    kinds,
    toggles: setArgumentLists,
  } = yield* searchToggles(chart, participants, releaseOptions)
  const compareBestFirst = (a: ChartTarget, b: ChartTarget, countedParticipants = participants) =>
    countParticipants(b, countedParticipants) - countParticipants(a, countedParticipants) ||
    a.release.length - b.release.length
  const toggledReleases = yield* mapTask(setArgumentLists, function* (setArguments) {
    // Most arguments enable unrelated components. Rule them out cheaply by rendering only ServiceAccounts or workloads.
    const partialRelease = yield* findNamedRelease(chart, participants, {
      ...releaseOptions,
      set: setArguments,
      onlyKinds: kinds,
    })
    const isBetter =
      countParticipants(partialRelease, componentParticipants) > 0 &&
      compareBestFirst(partialRelease, defaultValuesRelease, componentParticipants) < 0
    return isBetter ? yield* findNamedRelease(chart, participants, { ...releaseOptions, set: setArguments }) : []
  })
  // Only releases that define a participant named like a component compete. If there is none, keep the default values.
  const [bestRelease = defaultValuesRelease] = [defaultValuesRelease, ...toggledReleases.flat()]
    .filter(release => countParticipants(release, componentParticipants) > 0)
    .sort(compareBestFirst)
  return bestRelease
}

/**
 * Finds the query's service accounts and pods that are named like components of the chart ("vault-csi" for vault). If
 * the default values do not produce one, or only under a release name such as "vault-csi", also searches for --set
 * arguments (`toggles`) that may enable it. `isCut` is true if that search stopped early.
 */
function* searchToggles(chart: InstallableChart, participants: readonly Participant[], releaseOptions: ReleaseOptions) {
  const withDefaultValues = yield* findNamedRelease(chart, participants, releaseOptions)
  const components = participants.filter(participant => isNamedLikeComponent(participant, chart))
  const isReleaseNamedLikeComponent = withDefaultValues.release.includes(`${chart.chart.name}-`)
  const participantToEnable = components.find(
    participant => isReleaseNamedLikeComponent || !hasParticipant(withDefaultValues, participant),
  )
  const kinds = participantToEnable?.type === 'account' ? ACCOUNT_KINDS : WORKLOAD_KINDS
  const { release, namespace } = withDefaultValues
  const result = participantToEnable
    ? yield* chart.findToggles({ ...releaseOptions, release, namespace }, kinds)
    : { toggles: [], isCut: false }
  return { ...result, withDefaultValues, components, kinds }
}

const isNamedLikeComponent = (participant: Participant, { chart }: InstallableChart): boolean =>
  isAccountOrPods(participant) && participant.name?.includes(`${chart.name}-`) === true

/**
 * Lists the charts in which the toggle search stopped early, so that untried values may still enable a missing
 * participant.
 */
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
 * Tries the candidate release names, and returns the first release with more participants than the default release.
 * Falls back to the first release whose pods share a release label with a participant, and then to the default release.
 */
function* findNamedRelease(
  chart: InstallableChart,
  participants: readonly Participant[],
  releaseOptions: ReleaseOptions,
): Task<ChartTarget> {
  const defaultRelease = yield* deployForParticipants(chart, participants, releaseOptions)
  const namedParticipants = participants.filter(canBeNamedAfterRelease)
  const defaultCount = countParticipants(defaultRelease, namedParticipants)
  if (chart.definition.release !== undefined || defaultCount === namedParticipants.length) return defaultRelease
  // Rendering with a marker name reveals where the chart prints the release name.
  const probe = yield* chart.deploy({ ...releaseOptions, release: PROBE, namespace: undefined })
  const missingParticipants = namedParticipants.filter(participant => !hasParticipant(defaultRelease, participant))
  let labelMatchedRelease: ChartTarget | undefined
  for (const name of listReleaseNames(namedParticipants, defaultRelease, probe)) {
    const release = yield* deployForParticipants(chart, participants, { ...releaseOptions, release: name })
    const count = countParticipants(release, namedParticipants)
    if (count > defaultCount) return release
    if (count === defaultCount && missingParticipants.some(participant => hasReleaseLabel(release, participant, probe)))
      labelMatchedRelease ??= release
  }
  return labelMatchedRelease ?? defaultRelease
}

/**
 * Lists the release names that the query's service accounts or pods imply, best first: names implied by both ends of a
 * connection, names that the chart extends ("blog" for blog-redis), and then the rest. Within each group, shorter names
 * come first. `probe` is the chart rendered with a marker as its release name.
 */
function listReleaseNames(
  participants: readonly Participant[],
  defaultRelease: ChartTarget,
  probe: ChartTarget,
): string[] {
  const namesByParticipant = new Map(
    participants.map(participant => [participant, readReleaseNames(participant, probe)]),
  )
  const sortByLength = (names: readonly string[]) => names.toSorted((a, b) => a.length - b.length)
  const [firstNames = [], secondNames = []] = namesByParticipant.values()
  const sharedNames = firstNames.filter(name => secondNames.includes(name))
  // If one participant only exists under the default release name, a name implied by the other participant would lose
  // that match.
  const needsDefaultName = (participant: Participant) =>
    hasParticipant(defaultRelease, participant) && findMatchesInAnyNamespace(participant, probe).length === 0
  const namingParticipants = participants.some(needsDefaultName)
    ? []
    : participants.filter(participant => !isMisspelled(participant, defaultRelease))
  const individualNames = namingParticipants.flatMap(participant => namesByParticipant.get(participant) ?? [])
  const affixedNames = namingParticipants.flatMap(participant => readReleaseNames(participant, probe, hasAddedPart))
  return [...new Set([sharedNames, affixedNames, individualNames].flatMap(sortByLength))]
}

/**
 * Checks whether a participant's name equals or nearly matches a name in the default release, so that it must not be
 * read as a release name. With the workloads shop-db and shop-web, this is true for "shop-db" and the typo "shop-wbe",
 * but not for the prefixed "my-shop-web".
 */
function isMisspelled({ name }: Participant, byDefault: ChartTarget): boolean {
  if (name === undefined) return false
  const defaultNames = listDeclaredParticipants(byDefault).map(declared => declared.name)
  if (defaultNames.includes(name)) return true
  const hasPrefix = defaultNames.some(defaultName => name.endsWith(`-${defaultName}`))
  return !hasPrefix && findNearestWord(name, defaultNames) !== undefined
}

/**
 * Lists the release names under which the chart would produce the name or a label of a service account or pod. `probe`
 * is the chart rendered with the marker name `PROBE`. If it has "PROBE-redis", the pod "blog-redis" gives "blog".
 */
function readReleaseNames(
  participant: Participant,
  probe: ChartTarget,
  acceptsProbeText = (_probeText: string) => true,
): string[] {
  const { chart } = probe
  // The fullname helper from "helm create" omits the chart name if the release name already contains it.
  const readNames = (text: string, probeText: string) => [
    ...readReleaseName(text, probeText),
    ...[chart.name, ...chart.dependencies].flatMap(name =>
      readReleaseName(text, probeText.replace(`${PROBE}-${name}`, PROBE)).filter(release =>
        `-${release}-`.includes(`-${name}-`),
      ),
    ),
  ]
  const declarations = listDeclaredParticipants(probe).filter(({ type }) => type === participant.type)
  const byName = listPossibleNames(participant).flatMap(name =>
    declarations
      .filter(declaration => acceptsProbeText(declaration.name))
      .flatMap(declaration => readNames(name, declaration.name)),
  )
  const byLabel = Object.entries(participant.labels ?? {}).flatMap(([key, value]) =>
    declarations
      .map(declaration => declaration.labels?.get(key) ?? '')
      .filter(acceptsProbeText)
      .flatMap(probeText => readNames(value, probeText)),
  )
  return [...new Set([...byName, ...byLabel])]
}

/**
 * Extracts a release name by matching `text` against its probed form: "diary-notes" and "zq0x-notes" give ["diary"].
 * Returns an empty list if no valid release name matches.
 */
function readReleaseName(text: string, probed: string): string[] {
  const [before = '', after, ...more] = probed.split(PROBE)
  const fits = after !== undefined && more.length === 0 && text.startsWith(before) && text.endsWith(after)
  const release = fits ? text.slice(before.length, text.length - after.length) : ''
  return /^[a-z\d](?:[a-z\d.-]{0,51}[a-z\d])?$/.test(release) ? [release] : []
}

/**
 * Checks whether a participant has a label that the chart derives from the release name, such as "release=blog". This
 * identifies pods that a controller creates and no template defines.
 */
const hasReleaseLabel = (release: ChartTarget, { labels = {} }: Participant, probe: ChartTarget): boolean =>
  Object.entries(labels).some(
    ([key, value]) =>
      listDeclaredParticipants(probe).some(declared => declared.labels?.get(key)?.includes(PROBE)) &&
      listDeclaredParticipants(release).some(declared => declared.labels?.get(key) === value),
  )

/**
 * Renders a chart in the namespace that the query implies: the namespace of a service account or pod in the chart, or
 * of a human user's request. A chart without any participant goes into the query's first namespace, because a missing
 * dependency may provide a participant there.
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
  const chartParticipants = participants
    .filter(isAccountOrPods)
    .filter(
      participant =>
        findMatchesInAnyNamespace(participant, release).length > 0 || isSelectedByLabels(participant, release),
    )
  if (chartParticipants.length > 0)
    return yield* chart.deploy({
      ...releaseOptions,
      namespace: chartParticipants.find(participant => participant.namespace)?.namespace,
    })
  if (namespace === undefined || !hasNetworkPolicyIn(namespace, release)) return release
  // A chart that prints a policy for each tenant is not installed into a tenant's namespace.
  const otherNamespaceOptions = inOtherNamespace(chart, participants, releaseOptions)
  const policies = yield* chart.deploy({ ...otherNamespaceOptions, onlyKinds: listPolicyKinds('network-policy') })
  return hasNetworkPolicyIn(namespace, policies) ? yield* chart.deploy(otherNamespaceOptions) : release
}

const hasNetworkPolicyIn = (namespace: string, release: ChartTarget): boolean =>
  listNetworkPolicies(release).some(policy => readObjectName(policy).namespace === namespace)

/**
 * Returns options that install a chart in a namespace that the query does not name. If an object still ends up in one
 * of the query's namespaces, the chart sets that namespace explicitly.
 */
export function inOtherNamespace(
  { chart }: InstallableChart,
  participants: readonly Participant[],
  releaseOptions: ReleaseOptions,
): ReleaseOptions {
  const isDefaultNamed = participants.some(({ namespace }) => namespace === 'default')
  return { ...releaseOptions, namespace: releaseOptions.namespace ?? (isDefaultNamed ? chart.name : 'default') }
}
