/** Looks up the names of a connection in a snapshot. Each result is kept, and a canceled lookup is resumed by the next one. */

import { resolveServerSettings } from '../../analyzers/contract/context.ts'
import type { Participant } from '../../analyzers/contract/reads.ts'
import { toPodsParticipant } from '../../analyzers/contract/reads.ts'
import { analyzerById } from '../../analyzers/index.ts'
import { objectsOfDocument } from '../../analyzers/objects.ts'
import type { ExplainOptions } from '../../api/explanation.ts'
import type { Connection, End, PodsEnd } from '../../api/request.ts'
import { memoize, memoizeByJson, once } from '../../base/memoize.ts'
import type { Task } from '../../base/task.ts'
import { flatMapTask, mapTask, onceTask } from '../../base/task.ts'
import { isPodNameOf } from '../../cluster/find-workload.ts'
import { listVolumeNames } from '../../cluster/pod-claims.ts'
import { readPodSettings } from '../../cluster/read-settings.ts'
import type { Namespace } from '../../cluster/workload.ts'
import { selectsWorkload } from '../../cluster/workload.ts'
import { formatIp } from '../../kubernetes/ip.ts'
import { FILES_NAMESPACE } from '../../objects/applied-to.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { isPodsEnd } from '../../request/line/connection.ts'
import type { FileNetwork, FilePod, FileService, NameLookups, PodsMatch } from '../../request/model/request-files.ts'
import { isChart, toReleaseOptions } from '../../workspace/charts/chart-target.ts'
import type { SourceFile } from '../../workspace/files/source-file.ts'
import type { Cluster } from '../../workspace/snapshot/cluster.ts'
import { getClusterPart } from '../../workspace/snapshot/cluster.ts'
import type { DeclaredParticipant } from '../../workspace/snapshot/declared-participants.ts'
import { listDeclaredParticipants, preloadObjects } from '../../workspace/snapshot/declared-participants.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { admittedPolicies, validatePolicies } from '../../workspace/target-selection/admitted.ts'
import { selectTargets } from '../../workspace/target-selection/clusters.ts'
import { isAssumedNamespace, listPolicyKinds } from '../../workspace/target-selection/contents.ts'
import type { JoinedTargets } from '../../workspace/target-selection/joined-targets.ts'
import { joinTargets } from '../../workspace/target-selection/joined-targets.ts'
import { listTargetsFor, toQueryReleaseOptions } from '../../workspace/target-selection/list.ts'
import { targetWithNames } from '../../workspace/target-selection/open-target.ts'
import { findMatches } from '../../workspace/target-selection/participants.ts'
import {
  isNamespacePolicyChart,
  listNetworkPolicies,
  podsOfService,
  selectsPods,
} from '../../workspace/target-selection/policies.ts'
import { hasAnyParticipant, isSelectedByLabels } from '../../workspace/target-selection/query.ts'
import { findRelated } from '../../workspace/target-selection/related.ts'
import { mayPrintValue } from '../../workspace/target-selection/rendered-charts.ts'
import type { Target } from '../../workspace/targets/target.ts'
import { appliedObjects, isEnabled, isTestData } from '../../workspace/targets/target.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { answerRequest, askCluster } from './answers.ts'
import { readAllowedOutcome } from './conditional-answers.ts'
import { BUILT_IN_NAMESPACES, listKnownNamespaces } from './known-names.ts'
import { chooseVerdictWord } from './verdict.ts'

/** `target` is the one that the user has selected, if any. */
export function createNameLookups(snapshot: Snapshot, target: ExplainOptions['target']): NameLookups {
  const getNamespaces = onceTask(() => listNamespaces(snapshot))
  const getNamespaceNames = onceTask(function* () {
    return yield* collectNamespaceNames(snapshot, yield* getNamespaces())
  })
  const chartSearches = memoize((name: string) => onceTask(() => hasChartWithNamespace(snapshot, name)))
  const podSearches = memoizeByJson((pods: PodsEnd) => onceTask(() => findPods(snapshot, toPodsParticipant(pods))))
  const networks = memoizeByJson(({ namespace, destination }: { namespace: string | undefined; destination: End }) =>
    onceTask(() => describeNetwork(snapshot, destination, { namespace, target })),
  )
  return {
    *hasNamespace(name) {
      return (yield* getNamespaceNames()).has(name) || (yield* chartSearches(name)())
    },
    *findNamespacesWith(labels) {
      return findNamespacesWith(labels, yield* getNamespaces())
    },
    findPods: pods => podSearches(pods)(),
    listObjects: onceTask(function* () {
      const cluster = (yield* targetWithNames(snapshot, {})).cluster().appliedTo(FILES_NAMESPACE)
      return { pods: listFilePods(cluster), services: listServices(cluster) }
    }),
    describeNetwork: (namespace, destination) => networks({ namespace, destination })(),
  }
}

/** Lists the Namespaces as they are built, because kustomize can rename and label them. Those of charts are read as written. */
function* listNamespaces({ files, project, targets }: Snapshot): Task<Namespace[]> {
  const builtObjects = (yield* targets()).built.filter(isEnabled).flatMap(appliedObjects)
  const templates = [...files.values()].filter(
    file => project().charts.isOfChart(file.path) && /\bkind: *Namespace\b/.test(file.text()),
  )
  return [...builtObjects, ...(yield* flatMapTask(templates, listObjectsOfFile))]
    .flatMap(object => (object.kind === 'Namespace' ? getClusterPart(object).namespaces : []))
    .filter(({ name }) => !hasPlaceholder(name))
}

function* collectNamespaceNames(snapshot: Snapshot, namespaces: readonly Namespace[]): Task<ReadonlySet<string>> {
  const { built } = yield* snapshot.targets()
  yield* preloadObjects(built)
  return new Set([
    ...BUILT_IN_NAMESPACES,
    ...(yield* flatMapTask(built, listKnownNamespaces)),
    ...namespaces.map(({ name }) => name),
    ...(snapshot.settings.targets ?? []).flatMap(({ namespace }) => namespace ?? []),
  ])
}

/** Checks whether a chart names a namespace, as in a namespaceSelector. Only charts with that word are rendered. */
function* hasChartWithNamespace(snapshot: Snapshot, name: string): Task<boolean> {
  for (const chart of (yield* snapshot.targets()).charts) {
    yield
    if (!mayPrintValue(chart, name)) continue
    if (listKnownNamespaces(yield* chart.deploy(toReleaseOptions({}))).includes(name)) return true
  }
  return false
}

/** Lists the targets that a connection with these pods would be compared with. Charts get the releases that the pods suggest. */
function* listTargetsWith(
  snapshot: Snapshot,
  participants: Participant[],
  namespace?: string,
): Task<readonly Target[]> {
  return (yield* listTargetsFor(snapshot, { analyzer: 'network-policy', participants }, { namespace })).targets
}

function* findPods(snapshot: Snapshot, pods: Participant): Task<PodsMatch[]> {
  const targets = yield* listTargetsWith(snapshot, [pods])
  return yield* flatMapTask(targets, target =>
    findMatches(pods, target).map(match => ({
      kind: match.kind ?? 'Service',
      name: match.name,
      namespace: isFixedNamespace(match.namespace, target) ? match.namespace : undefined,
      account: match.account,
      isReleaseName: isChart(target) && target.release === match.name && !match.name.includes(target.chart.name),
      labels: match.labels,
      listPortNames: () => listPortNames(match, targets),
    })),
  )
}

const isFixedNamespace = (namespace: string, target: Target): boolean =>
  namespace !== '' && !isAssumedNamespace(namespace, target) && !hasPlaceholder(namespace)

/** Lists the names of the ports of a workload and its Services, or of a Service and its pods. */
function listPortNames(match: DeclaredParticipant, targets: readonly Target[]): string[] {
  const services = targets.flatMap(listDeclaredParticipants).filter(service => selectsPods(service, match))
  return [match, ...services, ...podsOfService(match, targets)].flatMap(({ ports = [] }) =>
    ports.map(({ name }) => name),
  )
}

function findNamespacesWith(wanted: Record<string, string>, namespaces: readonly Namespace[]): string[] {
  const matches = namespaces.filter(({ labels }) =>
    Object.entries(wanted).every(([key, value]) => labels.get(key) === value),
  )
  return [...new Set(matches.map(({ name }) => name))]
}

export const listObjectsOfFile = (file: SourceFile): KubernetesObject[] =>
  file.documents().flatMap(({ uri, document }) => objectsOfDocument(uri, document))

const writtenNamespace = (namespace: string) => (namespace === FILES_NAMESPACE ? undefined : namespace)

export const listFilePods = ({ manifests }: Cluster): FilePod[] =>
  manifests.workloads.map(workload => ({
    namespace: writtenNamespace(workload.namespace),
    name: workload.name,
    isNamed: name => name === workload.name || isPodNameOf(name, workload),
    ports: workload.ports.map(({ port }) => port),
    texts: once(() =>
      readPodSettings(workload, name => manifests.findConfigMap(workload.namespace, name)).map(({ text }) => text),
    ),
    volumes: once(() => listVolumeNames(workload, manifests.storage)),
    services: once(() =>
      manifests.services.filter(service => selectsWorkload(service, workload)).map(({ name }) => name),
    ),
  }))

const listServices = ({ manifests }: Cluster): FileService[] =>
  manifests.services.map(({ namespace, name, ports, addresses }) => ({
    namespace: writtenNamespace(namespace),
    name,
    ports: ports.filter(({ protocol }) => ['', 'TCP'].includes(protocol)).map(({ port }) => port),
    addresses: addresses.map(formatIp),
  }))

/** Returns the workloads and Services that an error about `destination` can be about, to infer the ends that it does not name. */
function* describeNetwork(snapshot: Snapshot, destination: End, options: ExplainOptions): Task<FileNetwork> {
  const { namespace } = options
  const participants = isPodsEnd(destination) ? [toPodsParticipant(destination)] : []
  const targets = (yield* listTargetsWith(snapshot, participants, namespace)).filter(isEnabled)
  const deployedTargets = targets.every(isTestData) ? targets : targets.filter(target => !isTestData(target))
  yield* preloadObjects(deployedTargets)
  const policyCharts = yield* findPolicyCharts(snapshot, deployedTargets, participants, namespace)
  const allTargets = joinTargets(snapshot, [...deployedTargets, ...policyCharts], [])
  const cluster = allTargets.read().appliedTo(namespace ?? FILES_NAMESPACE)
  const select = onceTask(() => selectTargets(snapshot, { analyzer: 'network-policy', participants }, { namespace }))
  function* listClustersWithSource({ from }: Connection): Task<JoinedTargets[]> {
    const sources = isPodsEnd(from) ? [toPodsParticipant(from)] : []
    return (yield* select()).clusters.filter(({ targets }) =>
      targets.some(target => hasAnyParticipant(target, { participants: sources })),
    )
  }
  return {
    pods: listFilePods(cluster).filter(pod => !hasPlaceholder(`${pod.namespace}/${pod.name}`)),
    services: listServices(cluster),
    hasGaps: cluster.manifests.gaps.length > 0,
    *screen(connection) {
      const withSource = yield* listClustersWithSource(connection)
      // Without a request, no chart is selected for its policies.
      const withPolicies =
        policyCharts.length > 0
          ? withSource.map(({ targets, parts }) => joinTargets(snapshot, [...targets, ...policyCharts], parts))
          : []
      const results = yield* mapTask([allTargets, ...withSource, ...withPolicies], joined =>
        evaluateIn(joined, connection, namespace),
      )
      return results.includes(false) ? false : (results.find(result => result === 'depends') ?? true)
    },
    hasPolicyCharts: onceTask(() => hasNamespacePolicyCharts(snapshot, participants, namespace)),
    *isAllowed(connection) {
      const [answer] = yield* answerRequest(connection, snapshot, options)
      const headlines = answer ? (answer.table ?? [answer.leaning ?? chooseVerdictWord(answer)]) : []
      return headlines.every(({ word, likely = word }) => likely === 'Allowed')
    },
  }
}

/** Finds the further charts whose policies select a workload of `targets`. As for a typed request, each goes into its namespace. */
function* findPolicyCharts(
  snapshot: Snapshot,
  targets: readonly Target[],
  participants: readonly Participant[],
  namespace: string | undefined,
): Task<Target[]> {
  const charts = (yield* snapshot.targets()).charts.filter(chart => !targets.some(({ path }) => path === chart.path))
  const workloads = targets
    .flatMap(listDeclaredParticipants)
    .flatMap(({ type, namespace, labels }): Participant[] =>
      labels ? [{ type, namespace, labels: Object.fromEntries(labels) }] : [],
    )
  const findSelected = (release: Target) =>
    isChart(release) && listNetworkPolicies(release).length > 0
      ? workloads.find(pods => isSelectedByLabels(pods, release))
      : undefined
  const releaseOptions = toQueryReleaseOptions(snapshot, { namespace })
  const { releases } = yield* findRelated({
    charts,
    built: [],
    kinds: listPolicyKinds('network-policy'),
    participants,
    releaseOptions,
    createTest: () => ({ isRelated: release => findSelected(release) !== undefined }),
  })
  return yield* mapTask(releases, function* (release) {
    const chart = charts.find(({ path }) => path === release.path)
    const ofWorkload = findSelected(release)?.namespace
    return chart && ofWorkload
      ? yield* chart.deploy({ ...releaseOptions, namespace: namespace ?? ofWorkload })
      : release
  })
}

/** Whether a chart has no workloads, and a policy such as a default deny. */
function* hasNamespacePolicyCharts(
  snapshot: Snapshot,
  participants: readonly Participant[],
  namespace: string | undefined,
): Task<boolean> {
  const { charts } = yield* snapshot.targets()
  const { releases } = yield* findRelated({
    charts,
    built: [],
    kinds: listPolicyKinds('network-policy'),
    participants,
    releaseOptions: toReleaseOptions({ namespace }),
    createTest: () => ({ isRelated: isNamespacePolicyChart }),
  })
  return releases.length > 0
}

function* evaluateIn(
  joined: JoinedTargets,
  connection: Connection,
  namespace: string | undefined,
): Task<boolean | 'depends'> {
  const analyzer = analyzerById('network-policy')
  const server = resolveServerSettings({})
  yield* validatePolicies(joined.read(), analyzer, server)
  const { accepted } = admittedPolicies(joined.read(), analyzer, server)
  const [answer] = yield* askCluster(connection, analyzer, accepted, { namespace })
  return readAllowedOutcome(answer) ?? true
}
