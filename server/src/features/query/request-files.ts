import { analyzers } from '../../analyzers/index.ts'
import { locateErrorCauses } from '../../analyzers/shared/error-causes.ts'
import type { ExplainOptions } from '../../api/explanation.ts'
import { folderOfPath } from '../../base/file-names.ts'
import { memoize, memoizeByJson, once } from '../../base/memoize.ts'
import { runSync } from '../../base/task.ts'
import { listOr } from '../../base/wording.ts'
import { groupOfApiVersion } from '../../cluster/pod-places.ts'
import { readAccessObject } from '../../cluster/read-access.ts'
import type { Definition } from '../../cluster/read-definition.ts'
import { findResourceInGroup, isBuiltInGroup } from '../../kubernetes/resources.ts'
import { resolveVersionRange } from '../../kubernetes/version.ts'
import { FILES_NAMESPACE } from '../../objects/applied-to.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { readObjectMeta } from '../../objects/object-meta.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { SIGNING_REQUEST } from '../../request/kubectl/body.ts'
import { findWorkloadsOfKind } from '../../request/line/kind-and-name.ts'
import { toChosenNamespace } from '../../request/model/normalize.ts'
import type { FileObject, NameLookups, PodsMatch, RequestFiles } from '../../request/model/request-files.ts'
import { type FindResource, guessResourcePlural } from '../../request/model/resource-words.ts'
import type { MeantUser } from '../../request/model/user.ts'
import { findLiveClusterInfo } from '../../workspace/files/source-file.ts'
import type { Cluster } from '../../workspace/snapshot/cluster.ts'
import { type QueryScope, snapshotForQuery } from '../../workspace/snapshot/query-snapshot.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { findMeantUser } from '../../workspace/target-selection/account-names.ts'
import { openTarget, targetWithNames } from '../../workspace/target-selection/open-target.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { hasAuditPolicy } from './answers.ts'
import { createNameLookups, listFilePods, listObjectsOfFile } from './name-lookups.ts'

/**
 * Returns the lookups that the request parser uses. They are lazy, so files are only read if a request names a file, a
 * user or a custom resource.
 */
export const getRequestFiles = (snapshot: Snapshot, scope: QueryScope = {}): RequestFiles =>
  snapshotForQuery(snapshot, scope).memo(memoizeRequestFiles)({ target: scope.target })

const memoizeRequestFiles = (snapshot: Snapshot) =>
  memoizeByJson(({ target }: QueryScope) => readRequestFiles(snapshot, target))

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
 * Creates the lookups for a request: the manifest of "kubectl apply -f", custom resources, pods, Services and service accounts.
 */
function readRequestFiles(snapshot: Snapshot, target: QueryScope['target']): RequestFiles {
  const { files, writtenObjects, written } = snapshot
  const cluster = snapshot.memo(findLiveClusterInfo)
  const clusterIn = memoize((namespace: string | undefined) =>
    runSync(targetWithNames(snapshot, { namespace })).cluster().appliedTo(FILES_NAMESPACE),
  )
  const names = createNameLookups(snapshot, target)
  const resource = createResourceFinder(writtenObjects, () => written().manifests.definitions)
  return {
    objectsAt: path => objectsAt(path, [...files.values()], listObjectsOfFile),
    objectsOfKind: kind =>
      [...files.values()]
        .filter(file => file.text().includes(kind))
        .flatMap(file =>
          listObjectsOfFile(file).flatMap(object => (object.kind === kind && toFileObject(object)) || []),
        ),
    pods: memoize(namespace => listFilePods(clusterIn(namespace))),
    hasAuditPolicy: () => hasAuditPolicy(snapshot),
    names,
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
    user: (name, namespace) => resolveUser(name, namespace, snapshot, names),
  }
}

/** Resolves the argument of --as. "deploy/web" is the account of that workload, and is refused if it has several. */
function resolveUser(text: string, namespace: string | undefined, snapshot: Snapshot, names: NameLookups): MeantUser {
  const accounts = new Set(
    findWorkloadsOfKind(text, namespace, names).map(workload => formatAccountOf(workload, namespace)),
  )
  const [account = text] = accounts
  if (accounts.size > 1)
    return { user: text, doubt: `${text} runs as ${listOr([...accounts])}. Name one of them, as in --as ${account}.` }
  return findMeantUser(account, snapshot, word => runSync(names.hasNamespace(word)), namespace)
}

/** Every namespace has the account "default", so that name is not enough to find it. */
function formatAccountOf({ account = 'default', namespace }: PodsMatch, requestNamespace: string | undefined): string {
  if (namespace === undefined && account !== 'default') return account
  return `${namespace ?? toChosenNamespace(requestNamespace || undefined) ?? 'default'}/${account}`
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
    const candidates = listResourcesInRoles()
      .filter(candidate => group === undefined || candidate.group === group)
      .filter(({ resource }) => resource === lowercaseName || resource === guessResourcePlural(lowercaseName))
    const [first] = candidates
    if (!first || candidates.some(candidate => candidate.group !== first.group)) return undefined
    const { namespaced = true } = findResourceInGroup(first.group, first.resource) ?? {}
    return { apiGroup: first.group, resource: first.resource, namespaced }
  }
}

/** The custom resources that a role names. Excludes "*", which kubectl sends unchanged, in the core group. */
function listNamedResources(object: KubernetesObject): { group: string; resource: string }[] {
  const access = readAccessObject(object)
  if (!access || !('rules' in access)) return []
  return access.rules.flatMap(({ apiGroups, resources }) =>
    apiGroups
      .filter(group => group !== '*' && !hasPlaceholder(group) && !isBuiltInGroup(group))
      .flatMap(group => resources.filter(resource => resource !== '*').map(resource => ({ group, resource }))),
  )
}

/**
 * Checks whether a path typed by the user matches a file: "rules/web.yaml" and "./rules/web.yaml" match the end of its
 * URI, and "rules" and "rules/" match the end of its folder.
 */
function endsWithPath(uri: string, path: string): boolean {
  const filePath = decoded(uri).replaceAll('\\', '/')
  const folder = folderOfPath(filePath)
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
  const apiGroup = groupOfApiVersion(apiVersion)
  const signerName = kind === SIGNING_REQUEST ? reader.struct('spec')?.text('signerName') : undefined
  const ownerReferences = owners.map(({ apiVersion, kind, name, blockOwnerDeletion }) => ({
    apiGroup: groupOfApiVersion(apiVersion),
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
