/**
 * Finds the release of a chart that a question tells. No file states it, so this is a heuristic.
 *
 * The question names the account blog/diary-notes, and the chart is called notes:
 *
 * 1. The default release, in the namespace blog, has the account "notes". That is not the one.
 * 2. A release with the name "zq0x" has the account "zq0x-notes". This shows where the chart prints its release name.
 * 3. So the release is "diary". It is rendered, and it is taken because it has more of the question than the default one.
 */

import type { Subject } from '../../analyzers/reads.ts'
import { isNamedSubject } from '../../analyzers/reads.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { WORKLOAD_KINDS } from '../../cluster/pod-places.ts'
import { findNearestWord } from '../../kubernetes/nearest.ts'
import type { ChartTarget, InstallableChart, ReleaseOptions } from '../charts/chart-target.ts'
import { readObjectName } from '../kustomize/resource.ts'
import { listPolicyKinds } from './contents.ts'
import { listNetworkPolicies } from './policies.ts'
import { hasSubject, isProgram, isSelectedByLabels } from './query.ts'
import { findMatchesInAnyNamespace, listDeclaredSubjects, listPossibleNames } from './subjects.ts'

/** A release name that shows where templates put theirs. It is short, because they cut names at 63 characters. */
const PROBE = 'zq0x'

const countSubjects = (release: ChartTarget, subjects: readonly Subject[]): number =>
  subjects.filter(subject => hasSubject(release, subject)).length

/** Users and groups are named by people, and not after a release. */
export const canBeNamedAfterRelease = (subject: Subject): boolean => isNamedSubject(subject) && isProgram(subject)

/**
 * One release of each chart. Many templates name something just like their release, so a name is only made up for a
 * subject that nothing else has. It goes to the charts that then have the most subjects, with the shortest name.
 */
export function* chooseReleases(
  charts: readonly InstallableChart[],
  subjects: readonly Subject[],
  releaseOptions: ReleaseOptions,
  isKnown: (subject: Subject) => boolean,
): Task<ChartTarget[]> {
  const named = subjects.filter(isNamedSubject)
  const defaults = yield* mapTask(charts, chart => deployForSubjects(chart, subjects, releaseOptions))
  const missing = named
    .filter(subject => canBeNamedAfterRelease(subject) && !isKnown(subject))
    .filter(subject => !defaults.some(release => hasSubject(release, subject)))
  if (missing.length === 0) return defaults
  // An end that other files define is outside the chart, so it does not name the release.
  const inCharts = subjects.filter(subject => !isKnown(subject))
  const renamed = yield* mapTask(charts, chart => chooseRelease(chart, inCharts, releaseOptions))
  const explaining = renamed
    .filter(release => countSubjects(release, missing) > 0)
    .sort((a, b) => countSubjects(b, named) - countSubjects(a, named) || a.release.length - b.release.length)
  const [first] = explaining
  const best = explaining.filter(
    release => release.release === first?.release && countSubjects(release, named) === countSubjects(first, named),
  )
  const releases = defaults.map((byDefault, i) => {
    const release = renamed[i] ?? byDefault
    // A chart that has one subject under any name can still get its release from the labels of another.
    return best.includes(release) || countSubjects(byDefault, named) > 0 ? release : byDefault
  })
  const alternatives = yield* mapTask(best, release => {
    const chart = charts[renamed.indexOf(release)] as InstallableChart
    return findAlternativeRelease(chart, release, { missing, subjects }, releaseOptions)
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
  { missing, subjects }: { missing: readonly Subject[]; subjects: readonly Subject[] },
  releaseOptions: ReleaseOptions,
): Task<ChartTarget[]> {
  const inRelease = missing.find(subject => hasSubject(release, subject))
  const otherEnd = missing.find(subject => !hasSubject(release, subject))
  if (!inRelease || !otherEnd) return []
  const probe = yield* chart.deploy({ ...releaseOptions, release: PROBE, namespace: undefined })
  if (readReleaseNames(inRelease, probe, hasAddedPart).includes(release.release)) return []
  const alternative = yield* findNamedRelease(
    chart,
    subjects.filter(subject => subject !== inRelease),
    releaseOptions,
  )
  const isNamedByOther = alternative.release !== release.release && hasSubject(alternative, otherEnd)
  return isNamedByOther ? [alternative] : []
}

/** Whether a name or label of the probe has more than the release name, as "zq0x-redis" does. */
const hasAddedPart = (probed: string): boolean => probed !== PROBE

/**
 * The release of one chart that has the most subjects, with the values that switch them on. The account "vault-csi" can be
 * one that the chart vault switches off, or the main account of a release with that whole name. The shorter name wins.
 */
export function* chooseRelease(
  chart: InstallableChart,
  subjects: readonly Subject[],
  releaseOptions: ReleaseOptions,
): Task<ChartTarget> {
  const { withDefaultValues, components, kinds, switches } = yield* searchSwitches(chart, subjects, releaseOptions)
  const compare = (a: ChartTarget, b: ChartTarget, counted = subjects) =>
    countSubjects(b, counted) - countSubjects(a, counted) || a.release.length - b.release.length
  const switchedOn = yield* mapTask(switches, function* (set) {
    // Most switches are for other components, which the few templates of these kinds already show.
    const trial = yield* findNamedRelease(chart, subjects, { ...releaseOptions, set, onlyKinds: kinds })
    const isBetter = countSubjects(trial, components) > 0 && compare(trial, withDefaultValues, components) < 0
    return isBetter ? yield* findNamedRelease(chart, subjects, { ...releaseOptions, set }) : []
  })
  const [best = withDefaultValues] = [withDefaultValues, ...switchedOn.flat()]
    .filter(release => countSubjects(release, components) > 0)
    .sort(compare)
  return best
}

/** The subjects that are named like components of the chart, and the values that may switch them on if it lacks one. */
function* searchSwitches(chart: InstallableChart, subjects: readonly Subject[], releaseOptions: ReleaseOptions) {
  const withDefaultValues = yield* findNamedRelease(chart, subjects, releaseOptions)
  const components = subjects.filter(subject => isNamedLikeComponent(subject, chart))
  const isNamedLikeRelease = withDefaultValues.release.includes(`${chart.chart.name}-`)
  const unexplained = components.find(subject => isNamedLikeRelease || !hasSubject(withDefaultValues, subject))
  const kinds = unexplained?.type === 'account' ? ACCOUNT_KINDS : WORKLOAD_KINDS
  const { release, namespace } = withDefaultValues
  const result = unexplained
    ? yield* chart.findSwitches({ ...releaseOptions, release, namespace }, kinds)
    : { switches: [], isCut: false }
  return { ...result, withDefaultValues, components, kinds }
}

const isNamedLikeComponent = (subject: Subject, { chart }: InstallableChart): boolean =>
  isProgram(subject) && subject.name?.includes(`${chart.name}-`) === true

/** The charts whose values may switch a missing subject on, although `chooseRelease` has found none that do. */
export function* listChartsWithCutSearch(
  charts: readonly InstallableChart[],
  missing: readonly Subject[],
  subjects: readonly Subject[],
  releaseOptions: ReleaseOptions,
): Task<InstallableChart[]> {
  const candidates = charts.filter(chart => missing.some(subject => isNamedLikeComponent(subject, chart)))
  const searches = yield* mapTask(candidates, chart => searchSwitches(chart, subjects, releaseOptions))
  return candidates.filter((_, i) => searches[i]?.isCut)
}

const ACCOUNT_KINDS = ['ServiceAccount']

/**
 * The first release that has more subjects than the default one. Otherwise it is the first whose pods have a label of a
 * subject, or the default one.
 */
function* findNamedRelease(
  chart: InstallableChart,
  subjects: readonly Subject[],
  releaseOptions: ReleaseOptions,
): Task<ChartTarget> {
  const byDefault = yield* deployForSubjects(chart, subjects, releaseOptions)
  const named = subjects.filter(canBeNamedAfterRelease)
  const defaultCount = countSubjects(byDefault, named)
  if (chart.definition.release !== undefined || defaultCount === named.length) return byDefault
  const probe = yield* chart.deploy({ ...releaseOptions, release: PROBE, namespace: undefined })
  const missing = named.filter(subject => !hasSubject(byDefault, subject))
  let withLabel: ChartTarget | undefined
  for (const name of listReleaseNames(named, byDefault, probe)) {
    const release = yield* deployForSubjects(chart, subjects, { ...releaseOptions, release: name })
    const count = countSubjects(release, named)
    if (count > defaultCount) return release
    if (count === defaultCount && missing.some(subject => hasReleaseLabel(release, subject, probe)))
      withLabel ??= release
  }
  return withLabel ?? byDefault
}

/**
 * The names to try: those that both subjects tell, then those to which the chart adds a part, then the rest. In each group, the
 * shortest comes first.
 */
function listReleaseNames(subjects: readonly Subject[], byDefault: ChartTarget, probe: ChartTarget): string[] {
  const namesBySubject = new Map(subjects.map(subject => [subject, readReleaseNames(subject, probe)]))
  const byLength = (names: readonly string[]) => names.toSorted((a, b) => a.length - b.length)
  const [ofFirst = [], ofSecond = []] = namesBySubject.values()
  const ofBoth = ofFirst.filter(name => ofSecond.includes(name))
  // A name that only one subject tells would take the other one away.
  const needsDefaultName = (subject: Subject) =>
    hasSubject(byDefault, subject) && findMatchesInAnyNamespace(subject, probe).length === 0
  const telling = subjects.some(needsDefaultName) ? [] : subjects.filter(subject => !isMisspelled(subject, byDefault))
  const ofOne = telling.flatMap(subject => namesBySubject.get(subject) ?? [])
  const withAddedPart = telling.flatMap(subject => readReleaseNames(subject, probe, hasAddedPart))
  return [...new Set([ofBoth, withAddedPart, ofOne].flatMap(byLength))]
}

/** "shop-db" and "shop-wbe" could be releases, but next to the workloads shop-db and shop-web they are not. "my-shop-web" is. */
function isMisspelled({ name }: Subject, byDefault: ChartTarget): boolean {
  if (name === undefined) return false
  const defaultNames = listDeclaredSubjects(byDefault).map(declared => declared.name)
  if (defaultNames.includes(name)) return true
  const hasPrefix = defaultNames.some(defaultName => name.endsWith(`-${defaultName}`))
  return !hasPrefix && findNearestWord(name, defaultNames) !== undefined
}

/** The release names that would give an object of the chart the name or a label of the subject. */
function readReleaseNames(subject: Subject, probe: ChartTarget, isCounted = (_probed: string) => true): string[] {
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
  const declarations = listDeclaredSubjects(probe).filter(({ type }) => type === subject.type)
  const byName = listPossibleNames(subject).flatMap(name =>
    declarations.filter(declared => isCounted(declared.name)).flatMap(declared => readNames(name, declared.name)),
  )
  const byLabel = Object.entries(subject.labels ?? {}).flatMap(([key, value]) =>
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
const hasReleaseLabel = (release: ChartTarget, { labels = {} }: Subject, probe: ChartTarget): boolean =>
  Object.entries(labels).some(
    ([key, value]) =>
      listDeclaredSubjects(probe).some(declared => declared.labels?.get(key)?.includes(PROBE)) &&
      listDeclaredSubjects(release).some(declared => declared.labels?.get(key) === value),
  )

/**
 * Installs a chart into the namespace that the question tells: that of an account or an end in the chart, or that of a
 * person's request. A chart that has no subject goes into the first namespace of the question, where a dependency that it
 * lacks may have one.
 */
export function* deployForSubjects(
  chart: InstallableChart,
  subjects: readonly Subject[],
  releaseOptions: ReleaseOptions,
): Task<ChartTarget> {
  if (releaseOptions.namespace !== undefined) return yield* chart.deploy(releaseOptions)
  const isPerson = subjects.some(({ type }) => type === 'user')
  const namespace = subjects.find(subject => subject.namespace && (isProgram(subject) || isPerson))?.namespace
  const release = yield* chart.deploy({ ...releaseOptions, namespace })
  const inChart = subjects
    .filter(isProgram)
    .filter(subject => findMatchesInAnyNamespace(subject, release).length > 0 || isSelectedByLabels(subject, release))
  if (inChart.length > 0)
    return yield* chart.deploy({ ...releaseOptions, namespace: inChart.find(subject => subject.namespace)?.namespace })
  if (namespace === undefined || !hasNetworkPolicyIn(namespace, release)) return release
  // A chart that prints a policy for each tenant is not installed into a tenant's namespace.
  const elsewhere = inOtherNamespace(chart, subjects, releaseOptions)
  const policies = yield* chart.deploy({ ...elsewhere, onlyKinds: listPolicyKinds('network-policy') })
  return hasNetworkPolicyIn(namespace, policies) ? yield* chart.deploy(elsewhere) : release
}

const hasNetworkPolicyIn = (namespace: string, release: ChartTarget): boolean =>
  listNetworkPolicies(release).some(policy => readObjectName(policy).namespace === namespace)

/** A release in a namespace that the question does not name. What it has in one that is named, the chart has written. */
export function inOtherNamespace(
  { chart }: InstallableChart,
  subjects: readonly Subject[],
  releaseOptions: ReleaseOptions,
): ReleaseOptions {
  const isDefaultNamed = subjects.some(({ namespace }) => namespace === 'default')
  return { ...releaseOptions, namespace: releaseOptions.namespace ?? (isDefaultNamed ? chart.name : 'default') }
}
