/** Chooses the deployments that a question is about. */

import type { ExplainOptions } from '../../api/explanation.ts'
import { memoize, once } from '../../base/memoize.ts'
import { createReuse } from '../../base/reuse.ts'
import { mapTask, onceTask, type Task } from '../../base/task.ts'
import { NETWORK_POLICY_KINDS } from '../../cluster/network-policy-kinds.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { embeddedIn, embeddedObjects } from '../built-objects.ts'
import { choiceOf, type InstallableChart, isFileOf } from '../charts/chart-deployment.ts'
import type { Cluster } from '../cluster.ts'
import { combine, identityOf } from '../combinations.ts'
import type { Deployment } from '../deployment.ts'
import type { Deployments } from '../deployments.ts'
import { folderPath, pathOf } from '../kustomize/kustomization.ts'
import { nameOf, type Resource } from '../kustomize/resource.ts'
import type { Snapshot } from '../snapshot.ts'
import { releaseFor, releasesWith } from './releases.ts'
import { homesOf, isNamed, membersFor, membersOf, type Subject } from './subjects.ts'

/** Deployments that share a cluster. */
export interface Selection {
  deployments: readonly Deployment[]
  /** The optional parts that are switched on. */
  parts: readonly string[]
  /** Each object, with the path of the deployment or the optional part that has to be applied to get it. */
  sources: ReadonlyMap<KubernetesObject, string>
  cluster(): Cluster
}

type Sets = readonly (readonly Deployment[])[]

/** The snapshot with the deployment that a question defines. */
export const snapshotFor = (snapshot: Snapshot, { deployment }: ExplainOptions): Snapshot =>
  typeof deployment === 'object' ? snapshot.withDefinitions([deployment]) : snapshot

/** The selections to compare for a question. Each contains the subjects, if any deployment does. */
export function* selectionsFor(
  snapshot: Snapshot,
  subjects: readonly Subject[],
  options: ExplainOptions,
): Task<Selection[]> {
  const found = yield* snapshot.deployments()
  const open = options.openFile === undefined ? undefined : pathOf(options.openFile)
  const chosen = yield* chosenBy(snapshot, found, subjects, options)
  const isDeployed = chosen.length === 0 || chosen.some(one => found.deployed.includes(one))
  const built = isDeployed ? found.deployed : found.all.filter(one => !found.deployed.includes(one))
  const isAlone = chosen.some(({ source }) => source === 'chart') || (isDeployed && built.some(isEntryPoint))
  const charts = isAlone ? [] : yield* joiningCharts(found.charts(), built, subjects, options)
  const all = [...new Set([...chosen, ...built, ...charts])]
  const sets: Sets = all.some(({ source }) => source === 'chart')
    ? yield* setsOf(snapshot, all)
    : isDeployed && all.every(isEntryPoint) && all.length > 0
      ? all.map(one => [one])
      : found.sets
  const allowed = sets.filter(set => set.some(one => (chosen.length > 0 ? chosen : all).includes(one)))
  const named = subjects.filter(isNamed).map(subject => all.filter(one => membersFor(subject, one).length > 0))
  const scores = allowed.map(set => named.filter(homes => homes.some(one => set.includes(one))).length)
  const best = Math.max(...scores)
  const asked = allowed.length > 0 ? allowed.filter((_, i) => scores[i] === best) : [[]]
  // The sets are only some of the possible ones, so none may have all subjects.
  const addable = chosen.length > 0 ? [] : all.filter(one => !isEntryPoint(one))
  const homes = asked.length === sets.length && sets.length === 1 ? [] : subjects.map(one => homesOf(one, addable))
  const dropped = options.deployment === undefined ? all.filter(one => asked.every(set => !set.includes(one))) : []
  const meant = dropped.filter(one => subjects.some(subject => hasOnlyPoliciesFor(subject, one, asked.flat())))
  return [...asked, ...(meant.length > 0 ? asked.map(set => [...set, ...meant]) : [])].map(set => {
    const added = homes.flatMap(some => (some.some(one => set.includes(one)) ? [] : some.slice(0, 1)))
    const deployments = [...new Set([...added, ...set])]
    return select(snapshot, deployments, neededParts(deployments, subjects, open))
  })
}

/**
 * Network policies for a namespace in which a deployment has no pods are meant for those of another one, even if the two
 * define a common object.
 */
function hasOnlyPoliciesFor(subject: Subject, deployment: Deployment, others: readonly Deployment[]): boolean {
  if (subject.type !== 'pods') return false
  const homes = others.flatMap(one => membersFor(subject, one)).map(({ namespace }) => namespace)
  const isPolicyIn = (namespace: string) => (one: Resource) =>
    one.optional === undefined &&
    NETWORK_POLICY_KINDS.includes(one.object.kind ?? '') &&
    nameOf(one.object).namespace === namespace
  return [...new Set(homes)].some(
    namespace =>
      namespace !== '' &&
      deployment.resources.some(isPolicyIn(namespace)) &&
      !membersOf(deployment).some(one => one.kind !== undefined && one.namespace === namespace),
  )
}

const isEntryPoint = ({ source }: Deployment): boolean => source === 'entry point'

/** The deployments that the user has named, or that contain the open file. None if there is no such choice. */
export function* chosenBy(
  snapshot: Snapshot,
  found: Deployments,
  subjects: readonly Subject[],
  options: ExplainOptions,
) {
  const { deployment, openFile } = options
  const name =
    typeof deployment === 'object' ? (deployment.name ?? deployment.helm ?? deployment.kustomize) : deployment
  const open = openFile === undefined ? undefined : pathOf(openFile)
  if (name === undefined && open === undefined) return []
  const isCalled = ({ path }: { path: string }) => path === folderPath(name ?? '') || snapshot.nameOf(path) === name
  const isChosen = (one: Deployment) => (name === undefined ? one.files.has(open ?? '') : isCalled(one))
  const built = (found.deployed.some(isChosen) ? found.deployed : found.all).filter(isChosen)
  if (built.length > 0 && (name === undefined || !found.charts().some(isCalled))) return built
  const charts = found.charts().filter(one => (name === undefined ? isFileOf(one, open ?? '') : isCalled(one)))
  return yield* mapTask(charts, function* (chart): Task<Deployment> {
    const release = yield* releaseFor(chart, subjects, choiceOf(options))
    const template = release.silent.find(({ path }) => path === open)
    return (template && (yield* release.withTemplate(template))?.deployment) ?? release
  })
}

/** A chart joins if the question names something in it. If it names nothing that any deployment has, all are asked. */
function* joiningCharts(
  charts: readonly InstallableChart[],
  built: readonly Deployment[],
  subjects: readonly Subject[],
  options: ExplainOptions,
): Task<Deployment[]> {
  if (charts.length === 0) return []
  const isKnown = (subject: Subject) => built.some(one => membersFor(subject, one).length > 0)
  // A user that no other deployment knows can still get permissions as one of all users.
  const isStranger = subjects.some(({ type }) => type === 'user') && !subjects.some(isKnown)
  const implied: Subject[] = isStranger ? [{ type: 'group', name: 'system:authenticated' }] : []
  const named = yield* releasesWith(charts, [...subjects, ...implied], choiceOf(options), isKnown)
  const isOnlySource = built.every(one => membersOf(one).length === 0)
  const isAllAsked = named.length === 0 && (isOnlySource || !subjects.some(isNamed))
  const others = charts.filter(
    ({ path, isNamed }) => (isAllAsked || isNamed) && !named.some(release => release.path === path),
  )
  return [...named, ...(yield* mapTask(others, chart => releaseFor(chart, subjects, choiceOf(options))))]
}

/** A part that is switched off is switched on if it is open, or if only it has a subject. */
export function neededParts(
  deployments: readonly Deployment[],
  subjects: readonly Subject[],
  open: string | undefined,
) {
  const ofSubjects = subjects.flatMap(subject => {
    const members = subject.type === 'pods' ? deployments.flatMap(one => membersFor(subject, one)) : []
    return members.every(({ optional }) => optional !== undefined) ? (members[0]?.optional ?? []) : []
  })
  const ofFile = (open === undefined ? [] : deployments).flatMap(({ resources }) =>
    resources.flatMap(({ object, optional }) =>
      optional !== undefined && pathOf(object.uri) === open ? optional : [],
    ),
  )
  return [...new Set([...ofSubjects, ...ofFile])]
}

/** What is made of the same deployments is kept with the snapshot, so that a second question reads no object again. */
const cacheOf = (_: Snapshot) => {
  let count = 0
  const numberOf = memoize((_: Deployment) => count++)
  const reuse = createReuse()
  return <T>(deployments: readonly Deployment[], key: string, make: () => T): T =>
    reuse(`${deployments.map(numberOf)} ${key}`, [], make)
}

const setsOf = (snapshot: Snapshot, all: readonly Deployment[]): Task<Sets> =>
  snapshot.memo(cacheOf)(all, 'sets', () =>
    onceTask(function* () {
      return (yield* combine(all)).sets.map(set => set.flatMap(index => all[index] ?? []))
    }),
  )()

/** Everything at once, even deployments that exclude each other. */
export const selectTogether = (snapshot: Snapshot, all: readonly Selection[]): Selection =>
  select(snapshot, [...new Set(all.flatMap(one => one.deployments))], [])

/** `parts`: the optional ones that are switched on. */
export const select = (snapshot: Snapshot, deployments: readonly Deployment[], parts: readonly string[]): Selection =>
  snapshot.memo(cacheOf)(deployments, JSON.stringify(parts), () => {
    const sources = sourcesIn(deployments, parts)
    const gaps = deployments.flatMap(one => one.gaps)
    const read = () =>
      snapshot.reader.read([...sources.keys(), ...embeddedFor(snapshot, deployments)], '', createReuse(), gaps)
    const count = deployments.reduce(
      (sum, { source, resources }) => sum + (source === 'files' ? resources.length : NaN),
      0,
    )
    const isAsWritten = count === sources.size && gaps.length === 0 && count === snapshot.writtenObjects().length
    return { deployments, parts, sources, cluster: isAsWritten ? snapshot.written : once(read) }
  })

/** What no entry point reaches is not in its cluster. */
function embeddedFor(snapshot: Snapshot, deployments: readonly Deployment[]): KubernetesObject[] {
  if (!deployments.some(isEntryPoint)) return snapshot.memo(embeddedObjects)
  const { fileAt, charts } = snapshot.project()
  const paths = [...new Set(deployments.flatMap(({ files }) => [...files]))].filter(path => !charts.isOfChart(path))
  return paths.flatMap(path => fileAt(path) ?? []).flatMap(embeddedIn)
}

/** If several deployments have an object, the first counts, and optional parts come last. */
function sourcesIn(deployments: readonly Deployment[], parts: readonly string[]): Selection['sources'] {
  const sources = new Map<KubernetesObject, string>()
  const owners = new Map<string | undefined, string>()
  const add = ({ object, optional }: Resource, { path }: Deployment) => {
    const [identity, source] = [object.memo(identityOf), optional ?? path]
    if (identity !== undefined && (owners.get(identity) ?? source) !== source) return
    owners.set(identity, source)
    sources.set(object, source)
  }
  for (const deployment of deployments)
    for (const one of deployment.resources) if (one.optional === undefined) add(one, deployment)
  for (const deployment of deployments)
    for (const one of deployment.resources)
      if (one.optional !== undefined && parts.includes(one.optional)) add(one, deployment)
  return sources
}
