import { resolveServerSettings } from '../../analyzers/contract/context.ts'
import { type Participant, toPodsParticipant } from '../../analyzers/contract/reads.ts'
import { analyzerById, analyzers } from '../../analyzers/index.ts'
import { objectsOfDocument } from '../../analyzers/objects.ts'
import { locateErrorCauses } from '../../analyzers/shared/error-causes.ts'
import type { ExplainOptions } from '../../api/explanation.ts'
import type { Connection, End } from '../../api/request.ts'
import { memoize, once } from '../../base/memoize.ts'
import { runSync } from '../../base/task.ts'
import { isPodNameOf } from '../../cluster/find-workload.ts'
import { listVolumeNames } from '../../cluster/pod-claims.ts'
import { readAccessObject } from '../../cluster/read-access.ts'
import { readPodTexts } from '../../cluster/read-containers.ts'
import type { Definition } from '../../cluster/read-definition.ts'
import type { Namespace } from '../../cluster/workload.ts'
import { selectsWorkload } from '../../cluster/workload.ts'
import { formatIp } from '../../kubernetes/ip.ts'
import { findResourceInGroup, isBuiltInGroup } from '../../kubernetes/resources.ts'
import { resolveVersionRange } from '../../kubernetes/version.ts'
import { FILES_NAMESPACE } from '../../objects/applied-to.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { readObjectMeta } from '../../objects/object-meta.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { SIGNING_REQUEST } from '../../request/kubectl/body.ts'
import { isPodsEnd } from '../../request/line/connection.ts'
import type {
  FileNetwork,
  FileObject,
  FilePod,
  FileService,
  NameMatch,
  RequestFiles,
} from '../../request/model/request-files.ts'
import { type FindResource, guessResourcePlural } from '../../request/model/resource-words.ts'
import { isChart, toReleaseOptions } from '../../workspace/charts/chart-target.ts'
import { findLiveClusterInfo, type SourceFile } from '../../workspace/files/source-file.ts'
import { type Cluster, getClusterPart } from '../../workspace/snapshot/cluster.ts'
import { type QueryScope, snapshotForQuery } from '../../workspace/snapshot/query-snapshot.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { findMeantUser } from '../../workspace/target-selection/account-names.ts'
import { admittedPolicies } from '../../workspace/target-selection/admitted.ts'
import { selectTargets } from '../../workspace/target-selection/clusters.ts'
import { type JoinedTargets, joinTargets } from '../../workspace/target-selection/joined-targets.ts'
import { listTargetsFor } from '../../workspace/target-selection/list.ts'
import { openTarget, targetWithNames } from '../../workspace/target-selection/open-target.ts'
import { findMatches } from '../../workspace/target-selection/participants.ts'
import { hasAnyParticipant } from '../../workspace/target-selection/query.ts'
import { mayPrintValue } from '../../workspace/target-selection/rendered-charts.ts'
import { appliedObjects, isEnabled, isTestData, type Target } from '../../workspace/targets/target.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { answerRequest, askCluster } from './answers.ts'
import { readAllowedOutcome } from './conditional-answers.ts'
import { BUILT_IN_NAMESPACES, listKnownNamespaces } from './known-names.ts'
import { chooseVerdictWord } from './verdict.ts'

/**
 * Returns the lookups that the request parser uses. They are lazy, so files are only read if a request names a file, a
 * user or a custom resource.
 */
export const getRequestFiles = (snapshot: Snapshot, scope: QueryScope = {}): RequestFiles =>
  snapshotForQuery(snapshot, scope).memo(readRequestFiles)

/**
 * Like `getRequestFiles`, but also resolves the custom resources of the open chart. The editor does not parse the
 * templates of other charts.
 */
export function getOpenRequestFiles(snapshot: Snapshot, options: ExplainOptions): RequestFiles {
  const files = getRequestFiles(snapshot, options)
  if (options.openFile === undefined || snapshot.project().charts.folders.size === 0) return files
  const open = once(() => runSync(openTarget(snapshot, options)))
  const resource = createResourceFinder(
    () => open().objects(),
    () => open().cluster().manifests.definitions,
  )
  return { ...files, resource: (word, group) => resource(word, group) ?? files.resource(word, group) }
}

/**
 * Creates the lookups for the request parser: the manifest of "kubectl apply -f", custom resources, pods, Services and
 * service accounts.
 */
function readRequestFiles(snapshot: Snapshot): RequestFiles {
  const { files, writtenObjects, written } = snapshot
  const cluster = snapshot.memo(findLiveClusterInfo)
  const clusterIn = memoize((namespace: string | undefined) =>
    runSync(targetWithNames(snapshot, { namespace })).cluster().appliedTo(FILES_NAMESPACE),
  )
  const findByName = memoize((name: string) =>
    memoize((namespace: string) =>
      findNameMatches(snapshot, { type: 'pods', name, namespace: namespace || undefined }),
    ),
  )
  const getNetwork = memoize((namespace: string | undefined) =>
    memoize((destination: string) => describeNetwork(snapshot, namespace, JSON.parse(destination))),
  )
  const resource = createResourceFinder(writtenObjects, () => written().manifests.definitions)
  return {
    objectsAt: path => objectsAt(path, [...files.values()], listObjectsOfFile),
    objectsOfKind: kind =>
      [...files.values()]
        .filter(file => file.text().includes(kind))
        .flatMap(file =>
          listObjectsOfFile(file).flatMap(object => (object.kind === kind && toFileObject(object)) || []),
        ),
    namespacesWith: labels => findNamespacesWith(labels, snapshot.memo(listNamespaces)),
    pods: memoize(namespace => listPods(clusterIn(namespace))),
    services: once(() => listServices(clusterIn(undefined))),
    hasNamespace: memoize(
      name => snapshot.memo(collectNamespaceNames).has(name) || hasChartWithNamespace(snapshot, name),
    ),
    findByName: (name, namespace = '') => findByName(name)(namespace),
    network: (namespace, destination) => getNetwork(namespace)(JSON.stringify(destination)),
    findCauses(error, kubernetesVersion) {
      const causesIn = ({ policies }: Cluster) =>
        policies.flatMap(policy =>
          locateErrorCauses(policy, error, resolveVersionRange(kubernetesVersion, policy.object).to),
        )
      // Prefer built objects, which have the values from patches and charts. Fall back to the files, because the
      // selected targets may lack the object.
      const deployedCauses = causesIn(clusterIn(undefined))
      return deployedCauses.length > 0 ? deployedCauses : causesIn(written())
    },
    resource: Object.assign(resource, { version: cluster && resolveVersionRange(cluster.version).to }),
    namespace: cluster?.namespace,
    user: (name, namespace) => findMeantUser(name, snapshot, namespace),
  }
}

/** Lists the Namespaces as they are built, because kustomize can rename and label them. Those of charts are read as written. */
function listNamespaces({ files, project, targets }: Snapshot): Namespace[] {
  const templates = [...files.values()].filter(
    file => project().charts.isOfChart(file.path) && /\bkind: *Namespace\b/.test(file.text()),
  )
  const builtObjects = runSync(targets()).built.filter(isEnabled).flatMap(appliedObjects)
  return [...builtObjects, ...templates.flatMap(listObjectsOfFile)]
    .flatMap(object => (object.kind === 'Namespace' ? getClusterPart(object).namespaces : []))
    .filter(({ name }) => !hasPlaceholder(name))
}

function collectNamespaceNames(snapshot: Snapshot): ReadonlySet<string> {
  return new Set([
    ...BUILT_IN_NAMESPACES,
    ...runSync(snapshot.targets()).built.flatMap(listKnownNamespaces),
    ...snapshot.memo(listNamespaces).map(({ name }) => name),
    ...(snapshot.settings.targets ?? []).flatMap(({ namespace }) => namespace ?? []),
  ])
}

/** Checks whether a chart names a namespace, as in a namespaceSelector. Only charts with that word are rendered. */
function hasChartWithNamespace(snapshot: Snapshot, name: string): boolean {
  const charts = runSync(snapshot.targets()).charts.filter(chart => mayPrintValue(chart, name))
  return charts.some(chart => listKnownNamespaces(runSync(chart.deploy(toReleaseOptions({})))).includes(name))
}

/** Lists the targets that a connection with these pods would be compared with. Charts get the releases that the pods suggest. */
const listTargetsWith = (snapshot: Snapshot, participants: Participant[], namespace?: string): readonly Target[] =>
  runSync(listTargetsFor(snapshot, { analyzer: 'network-policy', participants }, { namespace })).targets

function findNameMatches(snapshot: Snapshot, pods: Participant): NameMatch[] {
  return listTargetsWith(snapshot, [pods]).flatMap(target =>
    findMatches(pods, target).map(({ kind = 'Service', name }) => ({
      kind,
      name,
      isReleaseName: isChart(target) && target.release === name && !name.includes(target.chart.name),
    })),
  )
}

function findNamespacesWith(wanted: Record<string, string>, namespaces: readonly Namespace[]): string[] {
  const matches = namespaces.filter(({ labels }) =>
    Object.entries(wanted).every(([key, value]) => labels.get(key) === value),
  )
  return [...new Set(matches.map(({ name }) => name))]
}

const listObjectsOfFile = (file: SourceFile): KubernetesObject[] =>
  file.documents().flatMap(({ uri, document }) => objectsOfDocument(uri, document))

const writtenNamespace = (namespace: string) => (namespace === FILES_NAMESPACE ? undefined : namespace)

const listPods = ({ manifests }: Cluster): FilePod[] =>
  manifests.workloads.map(workload => ({
    namespace: writtenNamespace(workload.namespace),
    name: workload.name,
    isNamed: name => name === workload.name || isPodNameOf(name, workload),
    texts: once(() => readPodTexts(workload).containers.flatMap(({ texts }) => texts.map(({ text }) => text))),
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

/**
 * Returns the workloads and Services that an error about `destination` can be about. The parser uses them to infer the ends
 * that an error such as "dial tcp" does not name.
 */
function describeNetwork(snapshot: Snapshot, namespace: string | undefined, destination: End): FileNetwork {
  const participants = isPodsEnd(destination) ? [toPodsParticipant(destination)] : []
  const targets = listTargetsWith(snapshot, participants, namespace).filter(isEnabled)
  const deployedTargets = targets.every(isTestData) ? targets : targets.filter(target => !isTestData(target))
  const allTargets = joinTargets(snapshot, deployedTargets, [])
  const cluster = allTargets.read().appliedTo(namespace ?? FILES_NAMESPACE)
  const query = { analyzer: 'network-policy', participants } as const
  const installations = once(() => runSync(selectTargets(snapshot, query, { namespace })).clusters)
  return {
    pods: listPods(cluster).filter(pod => !hasPlaceholder(`${pod.namespace}/${pod.name}`)),
    services: listServices(cluster),
    hasGaps: cluster.manifests.gaps.length > 0,
    screen(connection) {
      const sources = isPodsEnd(connection.from) ? [toPodsParticipant(connection.from)] : []
      const withSource = installations().filter(({ targets }) =>
        targets.some(target => hasAnyParticipant(target, { participants: sources })),
      )
      const results = [allTargets, ...withSource].map(joined => evaluateIn(joined, connection, namespace))
      return results.includes(false) ? false : (results.find(result => result === 'depends') ?? true)
    },
    isAllowed(connection) {
      const [answer] = runSync(answerRequest(connection, snapshot, { namespace }))
      const headlines = answer ? (answer.table ?? [answer.leaning ?? chooseVerdictWord(answer)]) : []
      return headlines.every(({ word, likely = word }) => likely === 'Allowed')
    },
  }
}

function evaluateIn(joined: JoinedTargets, connection: Connection, namespace: string | undefined): boolean | 'depends' {
  const analyzer = analyzerById('network-policy')
  const { accepted } = admittedPolicies(joined.read(), analyzer, resolveServerSettings({}))
  const [answer] = runSync(askCluster(connection, analyzer, accepted, { namespace }))
  return readAllowedOutcome(answer) ?? true
}

function objectsAt<T extends { uri: string }>(
  path: string,
  files: readonly T[],
  read: (file: T) => readonly KubernetesObject[],
): FileObject[] | undefined {
  const matchingFiles = files.filter(({ uri }) => endsWithPath(uri, path))
  return matchingFiles.length === 0
    ? undefined
    : matchingFiles.flatMap(file => read(file).flatMap(object => toFileObject(object) ?? []))
}

/**
 * Creates a function that resolves a custom resource name through the CRDs in the files. It falls back to resources
 * that roles list under exactly one API group.
 */
function createResourceFinder(
  objects: () => readonly KubernetesObject[],
  definitions: () => readonly Definition[],
): FindResource {
  const listResourcesInRoles = once(() => objects().flatMap(object => listNamedResources(object)))
  return (word, group) => {
    const lowercaseName = word.toLowerCase()
    const matchingCrd = definitions().find(
      definition =>
        (group === undefined || definition.group === group) &&
        (definition.resource === lowercaseName || definition.names.includes(lowercaseName)),
    )
    if (matchingCrd)
      return { apiGroup: matchingCrd.group, resource: matchingCrd.resource, namespaced: matchingCrd.namespaced }
    if (group !== undefined) return undefined
    const candidates = listResourcesInRoles().filter(
      ({ resource }) => resource === lowercaseName || resource === guessResourcePlural(lowercaseName),
    )
    const [first] = candidates
    if (!first || candidates.some(candidate => candidate.group !== first.group)) return undefined
    const { namespaced = true } = findResourceInGroup(first.group, first.resource) ?? {}
    return { apiGroup: first.group, resource: first.resource, namespaced }
  }
}

/** The custom resources that a role names. */
function listNamedResources(object: KubernetesObject): { group: string; resource: string }[] {
  const access = readAccessObject(object)
  if (!access || !('rules' in access)) return []
  return access.rules.flatMap(({ apiGroups, resources }) =>
    apiGroups
      .filter(group => group !== '*' && !hasPlaceholder(group) && !isBuiltInGroup(group))
      .flatMap(group => resources.map(resource => ({ group, resource }))),
  )
}

/**
 * Checks whether a path typed by the user matches a file: "rules/web.yaml" and "./rules/web.yaml" match the end of its
 * URI, and "rules" and "rules/" match the end of its folder.
 */
function endsWithPath(uri: string, path: string): boolean {
  const filePath = decoded(uri).replaceAll('\\', '/')
  const folder = filePath.slice(0, Math.max(filePath.lastIndexOf('/'), 0))
  const asked = path.replaceAll('\\', '/').replace(/^(?:\.\/)+|\/$/g, '')
  const end = asked.startsWith('/') ? asked : `/${asked}`
  return asked !== '' && [filePath, folder].some(place => place === asked || place.endsWith(end))
}

function decoded(uri: string): string {
  try {
    return decodeURIComponent(uri)
  } catch {
    return uri
  }
}

/**
 * Converts an object to the form that "kubectl apply -f" would send. Returns undefined if it lacks an apiVersion or
 * kind, or is embedded in a string.
 */
function toFileObject(object: KubernetesObject): FileObject | undefined {
  const { apiVersion, kind, root, path, outerPath } = object
  if (apiVersion === undefined || kind === undefined || outerPath.length > 0) return undefined
  const reader = createReader(root, path)
  const { name, namespace, labels, ownerReferences: owners } = readObjectMeta(reader)
  const apiGroup = groupOf(apiVersion)
  const signerName = kind === SIGNING_REQUEST ? reader.struct('spec')?.text('signerName') : undefined
  const ownerReferences = owners.map(({ apiVersion, kind, name, blockOwnerDeletion }) => ({
    apiGroup: groupOf(apiVersion),
    kind,
    name,
    blockOwnerDeletion,
  }))
  const body = {
    ...analyzers.find(({ group }) => group === apiGroup)?.storage?.readBody?.(object),
    ...(signerName && !hasPlaceholder(signerName) && { signerName }),
    ...(owners.length > 0 && { ownerReferences }),
  }
  return { apiGroup, kind, name, namespace, labels: Object.fromEntries(labels), body }
}

const groupOf = (apiVersion: string): string => apiVersion.slice(0, Math.max(apiVersion.indexOf('/'), 0))
