/** Finds the charts that a question is about, with the release name and the namespace that it tells. */

import { mapTask, type Task } from '../../base/task.ts'
import { findNearestWord } from '../../kubernetes/nearest.ts'
import type { ChartDeployment, InstallableChart, ReleaseChoice } from '../charts/chart-deployment.ts'
import { hasTarget, isProgramTarget, isSelectedByLabels } from './question.ts'
import {
  findSimilarMembers,
  isNamedTarget,
  listDeploymentMembers,
  listPossibleNames,
  type QueryTarget,
} from './targets.ts'

/** A release name that shows where templates put theirs. It is short, because they cut names at 63 characters. */
const PROBE = 'zq0x'

const countIn = (release: ChartDeployment, targets: readonly QueryTarget[]): number =>
  targets.filter(target => hasTarget(release, target)).length

/**
 * Only an account or an end that is in the chart tells its namespace, or the request of a person. A chart that has none of them
 * stays in the first namespace of the question, where a dependency that it lacks may have them.
 */
export function* deployForTargets(
  chart: InstallableChart,
  targets: readonly QueryTarget[],
  choice: ReleaseChoice,
): Task<ChartDeployment> {
  if (choice.namespace !== undefined) return yield* chart.deploy(choice)
  const isPerson = targets.some(({ type }) => type === 'user')
  const placed = targets.filter(target => target.namespace && (isProgramTarget(target) || isPerson))
  const first = yield* chart.deploy({ ...choice, namespace: placed[0]?.namespace })
  const inChart = targets
    .filter(isProgramTarget)
    .filter(target => findSimilarMembers(target, first).length > 0 || isSelectedByLabels(target, first))
  return inChart.length === 0
    ? first
    : yield* chart.deploy({ ...choice, namespace: inChart.find(({ namespace }) => namespace)?.namespace })
}

/** The release name that turns a text of the probe into this one. */
function releaseIn(text: string, probed: string): string[] {
  const [before = '', after, ...more] = probed.split(PROBE)
  const fits = after !== undefined && more.length === 0 && text.startsWith(before) && text.endsWith(after)
  const release = fits ? text.slice(before.length, text.length - after.length) : ''
  return /^[a-z\d](?:[a-z\d.-]{0,51}[a-z\d])?$/.test(release) ? [release] : []
}

/** The release names that would explain a target, the shortest first. */
function candidatesFor(target: QueryTarget, probe: ChartDeployment, { chart }: InstallableChart): string[] {
  // The helper that "helm create" writes leaves out the name of the chart if the release has it already.
  const releasesIn = (text: string, probed: string) => [
    ...releaseIn(text, probed),
    ...[chart.name, ...chart.dependencies].flatMap(name =>
      releaseIn(text, probed.replace(`${PROBE}-${name}`, PROBE)).filter(release =>
        `-${release}-`.includes(`-${name}-`),
      ),
    ),
  ]
  const members = listDeploymentMembers(probe).filter(({ type }) => type === target.type)
  const byName = listPossibleNames(target).flatMap(name => members.flatMap(member => releasesIn(name, member.name)))
  const byLabel = Object.entries(target.labels ?? {}).flatMap(([key, value]) =>
    members.flatMap(member => releasesIn(value, member.labels?.get(key) ?? '')),
  )
  return [...new Set([...byName, ...byLabel])].sort((a, b) => a.length - b.length)
}

/** Pods that a controller starts are in no template, but have labels of the release: "release=blog". */
const hasLabelOf = (deployment: ChartDeployment, { labels = {} }: QueryTarget, probe: ChartDeployment): boolean =>
  Object.entries(labels).some(
    ([key, value]) =>
      listDeploymentMembers(probe).some(member => member.labels?.get(key)?.includes(PROBE)) &&
      listDeploymentMembers(deployment).some(member => member.labels?.get(key) === value),
  )

/**
 * The release that explains most of the targets. An account that the default values switch off, such as "vault-csi", could also be
 * the main account of a release with that whole name. The release with the shorter name is the more likely one.
 */
export function* chooseRelease(
  chart: InstallableChart,
  targets: readonly QueryTarget[],
  choice: ReleaseChoice,
): Task<ChartDeployment> {
  let best = yield* tellRelease(chart, targets, choice)
  const { name: chartName } = chart.chart
  const accounts = targets.filter(({ type, name }) => type === 'account' && name?.includes(`${chartName}-`))
  const isExplained = countIn(best, accounts) === accounts.length && !best.release.includes(`${chartName}-`)
  if (accounts.length === 0 || isExplained) return best
  for (const set of yield* best.accountSwitches()) {
    const candidate = yield* tellRelease(chart, targets, { ...choice, set })
    const gain = countIn(candidate, accounts) - countIn(best, accounts)
    const isShorter = countIn(candidate, accounts) > 0 && candidate.release.length < best.release.length
    if (gain > 0 || (gain === 0 && isShorter)) best = candidate
  }
  return best
}

/**
 * Guesses the release name from the targets. If several releases explain as many targets, it is the one named like the
 * chart, or the shortest name.
 */
function* tellRelease(
  chart: InstallableChart,
  targets: readonly QueryTarget[],
  choice: ReleaseChoice,
): Task<ChartDeployment> {
  let best = yield* deployForTargets(chart, targets, choice)
  const named = targets.filter(canBeNamedAfterRelease)
  if (chart.definition.release !== undefined || countIn(best, named) === named.length) return best
  const probe = yield* chart.deploy({ kubernetesVersion: choice.kubernetesVersion, release: PROBE, set: choice.set })
  const scoreOf = (release: ChartDeployment) =>
    named.reduce(
      (sum, target) => sum + (countIn(release, [target]) || (hasLabelOf(release, target, probe) ? 0.25 : 0)),
      0,
    )
  const candidates = named.map(target => candidatesFor(target, probe, chart))
  const votesFor = (release: string) => candidates.filter(releaseNames => releaseNames.includes(release)).length
  // "shop-db" and "shop-wbe" could be releases, but next to the workloads shop-db and shop-web they are not.
  const names = listDeploymentMembers(best).map(({ name }) => name)
  const isMisspelled = ({ name }: QueryTarget) =>
    name !== undefined && (names.includes(name) || findNearestWord(name, names))
  const likely = named.flatMap(
    (target, i) => candidates[i]?.filter(release => votesFor(release) > 1 || !isMisspelled(target)) ?? [],
  )
  const ranked = [...new Set(likely)].sort((a, b) => votesFor(b) - votesFor(a) || a.length - b.length)
  const fixed = named.filter(target => findSimilarMembers(target, probe).length > 0).length
  for (const release of ranked) {
    if (votesFor(release) + fixed <= scoreOf(best)) break
    const deployment = yield* deployForTargets(chart, targets, { ...choice, release })
    if (scoreOf(deployment) > scoreOf(best)) best = deployment
  }
  return best
}

/** Users and groups are named by people, and not after a release. */
export const canBeNamedAfterRelease = (target: QueryTarget): boolean => isNamedTarget(target) && isProgramTarget(target)

/**
 * One release of each chart. Many templates name something just like their release, so a release name is only made up for a
 * target that nothing else has, and only for the charts that explain the most targets with the shortest name.
 */
export function* chooseReleases(
  charts: readonly InstallableChart[],
  targets: readonly QueryTarget[],
  choice: ReleaseChoice,
  isKnown: (target: QueryTarget) => boolean,
): Task<ChartDeployment[]> {
  const named = targets.filter(isNamedTarget)
  const byDefault = yield* mapTask(charts, chart => deployForTargets(chart, targets, choice))
  const unknown = named.filter(
    target =>
      canBeNamedAfterRelease(target) && !isKnown(target) && !byDefault.some(release => hasTarget(release, target)),
  )
  if (unknown.length === 0) return byDefault
  const told = yield* mapTask(charts, chart => chooseRelease(chart, targets, choice))
  const explaining = told.filter(release => countIn(release, unknown) > 0)
  const [best] = explaining.toSorted(
    (a, b) => countIn(b, named) - countIn(a, named) || a.release.length - b.release.length,
  )
  const isBest = (release: ChartDeployment) =>
    best !== undefined &&
    explaining.includes(release) &&
    release.release === best.release &&
    countIn(release, named) === countIn(best, named)
  // A chart that has one target under any name can still get its release from the labels of another.
  return told.map((release, i) =>
    isBest(release) || countIn(byDefault[i] ?? release, named) > 0 ? release : (byDefault[i] ?? release),
  )
}
