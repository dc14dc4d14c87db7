/** Finds the charts that a question is about, with the release name and the namespace that it tells. */

import { mapTask, type Task } from '../../base/task.ts'
import { nearest } from '../../kubernetes/nearest.ts'
import type { ChartDeployment, InstallableChart, ReleaseChoice } from '../charts/chart-deployment.ts'
import { isNamed, membersFor, membersLike, membersOf, namesFor, type Subject } from './subjects.ts'

/** A release name that shows where templates put theirs. It is short, because they cut names at 63 characters. */
const PROBE = 'zq0x'

const countIn = (deployment: ChartDeployment, subjects: readonly Subject[]): number =>
  subjects.filter(one => membersFor(one, deployment).length > 0).length

/** The release in the namespace of a subject that it contains, or else of the first one. */
function* deployFor(chart: InstallableChart, subjects: readonly Subject[], choice: ReleaseChoice) {
  const likely = choice.namespace ?? subjects.find(one => one.namespace)?.namespace
  const first = yield* chart.deploy({ ...choice, namespace: likely })
  const told = subjects.find(
    one => one.namespace && membersLike(one, first).some(({ namespace }) => namespace === first.namespace),
  )
  return told && choice.namespace === undefined ? yield* chart.deploy({ ...choice, namespace: told.namespace }) : first
}

/** The release name that turns a text of the probe into this one. */
function releaseIn(text: string, probed: string): string[] {
  const [before = '', after, ...more] = probed.split(PROBE)
  const fits = after !== undefined && more.length === 0 && text.startsWith(before) && text.endsWith(after)
  const release = fits ? text.slice(before.length, text.length - after.length) : ''
  return /^[a-z\d](?:[a-z\d.-]{0,51}[a-z\d])?$/.test(release) ? [release] : []
}

/** The release names that would explain a subject, the shortest first. */
function candidatesFor(subject: Subject, probe: ChartDeployment, { chart }: InstallableChart): string[] {
  // The helper that "helm create" writes leaves out the name of the chart if the release has it already.
  const releasesIn = (text: string, probed: string) => [
    ...releaseIn(text, probed),
    ...[chart.name, ...chart.dependencies].flatMap(name =>
      releaseIn(text, probed.replace(`${PROBE}-${name}`, PROBE)).filter(release =>
        `-${release}-`.includes(`-${name}-`),
      ),
    ),
  ]
  const members = membersOf(probe).filter(({ type }) => type === subject.type)
  const byName = namesFor(subject).flatMap(name => members.flatMap(one => releasesIn(name, one.name)))
  const byLabel = Object.entries(subject.labels ?? {}).flatMap(([key, value]) =>
    members.flatMap(one => releasesIn(value, one.labels?.get(key) ?? '')),
  )
  return [...new Set([...byName, ...byLabel])].sort((a, b) => a.length - b.length)
}

/** Pods that a controller starts are in no template, but have labels of the release: "release=blog". */
const hasLabelOf = (deployment: ChartDeployment, { labels = {} }: Subject, probe: ChartDeployment): boolean =>
  Object.entries(labels).some(
    ([key, value]) =>
      membersOf(probe).some(one => one.labels?.get(key)?.includes(PROBE)) &&
      membersOf(deployment).some(one => one.labels?.get(key) === value),
  )

/** The release that explains most of the subjects. If several do, the one named like the chart, or the shortest name. */
export function* releaseFor(
  chart: InstallableChart,
  subjects: readonly Subject[],
  choice: ReleaseChoice,
): Task<ChartDeployment> {
  let best = yield* deployFor(chart, subjects, choice)
  const named = subjects.filter(isOfRelease)
  if (chart.definition.release !== undefined || countIn(best, named) === named.length) return best
  const probe = yield* chart.deploy({ kubernetesVersion: choice.kubernetesVersion, release: PROBE })
  const scoreOf = (one: ChartDeployment) =>
    named.reduce((sum, subject) => sum + (countIn(one, [subject]) || (hasLabelOf(one, subject, probe) ? 0.25 : 0)), 0)
  const candidates = named.map(subject => candidatesFor(subject, probe, chart))
  const votesFor = (release: string) => candidates.filter(some => some.includes(release)).length
  // "shop-db" and "shop-wbe" could be releases, but next to the workloads shop-db and shop-web they are not.
  const names = membersOf(best).map(({ name }) => name)
  const isMisspelled = ({ name }: Subject) => name !== undefined && (names.includes(name) || nearest(name, names))
  const likely = named.flatMap(
    (one, i) => candidates[i]?.filter(release => votesFor(release) > 1 || !isMisspelled(one)) ?? [],
  )
  const ranked = [...new Set(likely)].sort((a, b) => votesFor(b) - votesFor(a) || a.length - b.length)
  const fixed = named.filter(one => membersLike(one, probe).length > 0).length
  for (const release of ranked) {
    if (votesFor(release) + fixed <= scoreOf(best)) break
    const deployment = yield* deployFor(chart, subjects, { ...choice, release })
    if (scoreOf(deployment) > scoreOf(best)) best = deployment
  }
  return best
}

/** Users and groups are named by people, and not after a release. */
const isOfRelease = (subject: Subject): boolean => isNamed(subject) && ['account', 'pods'].includes(subject.type)

const isIn = (all: readonly ChartDeployment[], subject: Subject): boolean =>
  all.some(one => countIn(one, [subject]) > 0)

/**
 * The releases of the charts that contain a subject. `isKnown`: another deployment has it. No release name is made up for such a
 * subject, because many templates name something just like their release.
 */
export function* releasesWith(
  charts: readonly InstallableChart[],
  subjects: readonly Subject[],
  choice: ReleaseChoice,
  isKnown: (subject: Subject) => boolean,
): Task<ChartDeployment[]> {
  const wanted = subjects.filter(isOfRelease)
  const texts = wanted.flatMap(({ name = '', labels = {} }) => [name, ...Object.values(labels)])
  const users = subjects.flatMap(one => (isOfRelease(one) ? [] : (one.name ?? [])))
  // A repository can have a hundred charts. If those that the question spells out explain its names, no other is rendered.
  const likely = charts.filter(
    ({ chart, definition }) =>
      texts.some(text => text.includes(chart.name)) ||
      users.some(name => definition.values || definition.set || chart.files.some(file => file.text().includes(name))),
  )
  const found = yield* releasesAmong(likely, subjects, choice, isKnown)
  const isExplained =
    found.length > 0 && wanted.every(one => one.name === undefined || isKnown(one) || isIn(found, one))
  return isExplained || wanted.length === 0 ? found : yield* releasesAmong(charts, subjects, choice, isKnown)
}

function* releasesAmong(
  ...[charts, subjects, choice, isKnown]: Parameters<typeof releasesWith>
): Task<ChartDeployment[]> {
  const named = subjects.filter(isNamed)
  const asNamed = yield* mapTask(charts, chart => deployFor(chart, subjects, choice))
  const found = asNamed.filter(one => countIn(one, named) > 0)
  const unknown = named.filter(one => isOfRelease(one) && !isKnown(one) && !isIn(found, one))
  if (unknown.length === 0) return found
  const told = yield* mapTask(charts, chart => releaseFor(chart, subjects, choice))
  const [best] = told
    .filter(one => countIn(one, unknown) > 0)
    .sort((a, b) => countIn(b, named) - countIn(a, named) || a.release.length - b.release.length)
  const equals = told.filter(
    one => one.release === best?.release && countIn(one, unknown) > 0 && countIn(one, named) === countIn(best, named),
  )
  // A chart that has one subject under any name can still get its release from the labels of another.
  const others = told.filter(
    one =>
      found.some(({ path }) => path === one.path) &&
      named.some(subject => isIn([one], subject) && !isIn(equals, subject)),
  )
  return [...new Set([...equals, ...others])]
}
