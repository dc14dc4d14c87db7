/** Reads a running cluster with kubectl. It only lists objects, and never Secrets or ConfigMaps. */

import type { Readable } from 'node:stream'
import { JSONParser } from '@streamparser/json'
import type { AnalyzerId } from '../../analyzers/contract/explanation.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { listAnd, listOr } from '../../base/wording.ts'
import { formatMinor, OLDEST } from '../../kubernetes/version.ts'
import type { LiveClusterInfo } from '../../workspace/files/source-file.ts'
import { createUnlistedGap } from '../../workspace/files/unlisted.ts'
import {
  definitionsFromDiscovery,
  parseApiResourcesTable,
  printObjectsAsList,
  type ServedResource,
  type StoredObject,
} from './cluster-text.ts'
import { RenderError, runTool, streamTool } from './run-tool.ts'
import { createObjectTrimmer, describeOmittedDetails } from './stored-pods.ts'

/** Stands for every kind that ends in NetworkPolicy, whichever vendor defines it. */
const NETWORK_POLICIES = '*NetworkPolicy'

/** Pairs of analyzers and the resources that they need. */
const RESOURCES: readonly (readonly [readonly AnalyzerId[], string])[] = [
  [
    ['network-policy', 'csi-driver'],
    'namespaces pods deployments.apps statefulsets.apps daemonsets.apps jobs.batch cronjobs.batch',
  ],
  [
    ['network-policy'],
    `services nodes ciliumcidrgroups.cilium.io ingresses.networking.k8s.io
    httproutes.gateway.networking.k8s.io grpcroutes.gateway.networking.k8s.io
    tlsroutes.gateway.networking.k8s.io tcproutes.gateway.networking.k8s.io
    authorizationpolicies.security.istio.io peerauthentications.security.istio.io ${NETWORK_POLICIES}`,
  ],
  [['rbac', 'csi-driver'], 'serviceaccounts'],
  [
    ['rbac'],
    `roles.rbac.authorization.k8s.io clusterroles.rbac.authorization.k8s.io
    rolebindings.rbac.authorization.k8s.io clusterrolebindings.rbac.authorization.k8s.io`,
  ],
  [['csi-driver'], 'csidrivers.storage.k8s.io storageclasses.storage.k8s.io persistentvolumes persistentvolumeclaims'],
]

/** The kinds that kube-apiserver validates and completes like `whichrule served`. */
const POLICY_KINDS = /^(?:NetworkPolicy|(?:Cluster)?Role(?:Binding)?|ServiceAccount|CSIDriver)$/

export interface ClusterQuestion {
  /** Only their objects are read. Default: all. */
  analyzers?: readonly AnalyzerId[] | undefined
  /** Nothing that the policies apply to is read, such as pods. */
  onlyPolicies?: boolean
  /**
   * Fallback namespaces for resources that the user cannot list cluster-wide. The first readable one is used; the
   * context's namespace is tried last.
   */
  namespaces?: readonly (string | undefined)[] | undefined
}

export interface ClusterObjects {
  text: string
  cluster: LiveClusterInfo
  /** Why some analyzers have no answers. */
  unread: string[]
  /** What was left out of the objects to save memory. */
  omissions: string[]
}

type Kubectl = (...args: string[]) => Promise<string>

/**
 * Lists the objects that a query needs from a kubectl context. Forbidden resources become gaps. Throws if no analyzer
 * is left with enough objects to answer. `signal` stops kubectl.
 */
export async function readCluster(
  context: string,
  question: ClusterQuestion,
  signal?: AbortSignal,
): Promise<ClusterObjects> {
  const kubectl: Kubectl = (...args) => runTool('kubectl', [...args, `--context=${context}`], signal)
  // This call runs before the parallel calls, because it can trigger a login.
  const apiResources = parseApiResourcesTable(
    await kubectl('api-resources', '--no-headers').catch(recoverPartialOutput),
  )
  const servedResources = apiResources.filter(
    ({ isBuiltIn, kind }) => !question.onlyPolicies || (isBuiltIn && POLICY_KINDS.test(kind)),
  )
  const neededResources = RESOURCES.flatMap(([dependentAnalyzers, names]) => {
    const analyzers = dependentAnalyzers.filter(analyzer => question.analyzers?.includes(analyzer) ?? true)
    const resourceNames = analyzers.length > 0 ? names.split(/\s+/) : []
    return resourceNames.flatMap(name =>
      servedResources
        .filter(served => (name === NETWORK_POLICIES ? served.kind.endsWith('NetworkPolicy') : served.name === name))
        .map(resource => ({ ...resource, analyzers })),
    )
  })
  const [version, contextNamespace] = await Promise.all([
    readVersion(kubectl),
    kubectl('config', 'view', '--minify', '--output=jsonpath={..namespace}'),
  ])
  const fallbackNamespaces = [
    ...new Set([...(question.namespaces ?? []), contextNamespace || 'default'].flatMap(namespace => namespace || [])),
  ]
  const lists = await readLists(neededResources, fallbackNamespaces, (...args) =>
    getObjects([...args, `--context=${context}`], signal),
  )
  // No answer can do without the namespaced resources of Kubernetes itself.
  const forbiddenResources = lists.flatMap(({ objects, resource }) =>
    !objects && isEssential(resource) ? resource : [],
  )
  const blockedAnalyzers = neededResources.flatMap(resource =>
    forbiddenResources.includes(resource) ? resource.analyzers : [],
  )
  const namespaceText = lists.find(({ namespace }) => namespace)?.namespace ?? listOr(fallbackNamespaces)
  const failureMessages = forbiddenResources[0]
    ? [`Its user cannot list ${listAnd(forbiddenResources.map(pluralKind))} in namespace ${namespaceText}.`]
    : []
  if (
    forbiddenResources[0] &&
    neededResources.every(({ analyzers }) => analyzers.every(analyzer => blockedAnalyzers.includes(analyzer)))
  )
    throw new RenderError('the objects for this question cannot be read.', failureMessages[0])
  const objects = lists.flatMap(list => list.objects ?? [])
  const { text, places } = printObjectsAsList([...objects, ...definitionsFromDiscovery(servedResources)])
  const gaps = gapsOf(lists, context)
  return {
    text,
    unread: failureMessages,
    omissions: describeOmittedDetails(objects),
    cluster: { context, namespace: contextNamespace || undefined, version, lacks: blockedAnalyzers, places, gaps },
  }
}

const isEssential = ({ namespaced, isBuiltIn }: ServedResource): boolean => namespaced && isBuiltIn

/** "NetworkPolicies" */
const pluralKind = ({ kind, plural }: ServedResource): string =>
  plural.replace(/./g, (letter, i) => (kind[i]?.toLowerCase() === letter ? kind[i] : letter))

/**
 * Recovers the partial output of "kubectl api-resources". It fails if an aggregated API such as metrics is down, but no
 * answer needs those APIs.
 */
function recoverPartialOutput(error: unknown): string {
  if (error instanceof RenderError && error.output !== '') return error.output
  throw error
}

/**
 * Reads the cluster's minor version. Ignores provider suffixes, as in v1.34.1-eks-113cf36, and prefers the
 * --emulated-version.
 */
async function readVersion(kubectl: Kubectl): Promise<string> {
  const { serverVersion: server } = parseOutput<{ serverVersion?: Record<string, string> }>(
    await kubectl('version', '--output=json'),
  )
  const minor = Number.parseInt(server?.emulationMinor || server?.minor || server?.gitVersion?.split('.')[1] || '', 10)
  if (Number.isNaN(minor)) throw new RenderError('kubectl did not print the version of the cluster.')
  return formatMinor(Math.max(minor, OLDEST))
}

const NOT_JSON = 'kubectl did not print JSON.'

function parseOutput<T>(output: string): T {
  try {
    return JSON.parse(output) ?? {}
  } catch {
    throw new RenderError(NOT_JSON)
  }
}

/**
 * Runs "kubectl get", and returns undefined if that is forbidden. The objects are trimmed while they arrive, because the output
 * for a large cluster does not fit into memory.
 */
async function getObjects(
  args: readonly string[],
  signal: AbortSignal | undefined,
): Promise<StoredObject[] | undefined> {
  const objects: StoredObject[] = []
  const trim = createObjectTrimmer()
  // A path such as namespaces/shop prints one object instead of a List.
  const parser = new JSONParser({ paths: [args[0]?.includes('/') ? '$' : '$.items.*'], keepStack: false })
  parser.onValue = ({ value }) => void objects.push(trim(value))
  async function read(stdout: Readable): Promise<void> {
    for await (const chunk of stdout) parser.write(chunk)
  }
  parser.onError = () => {
    throw new RenderError(NOT_JSON)
  }
  try {
    await streamTool('kubectl', ['get', ...args, '--output=json'], read, {
      seconds: INPUT_LIMITS.toolSeconds.list,
      signal,
    })
  } catch (error) {
    if (error instanceof RenderError && error.details.includes('(Forbidden)')) return undefined
    throw error
  }
  if (!parser.isEnded) throw new RenderError(NOT_JSON)
  return objects
}

interface List {
  resource: ServedResource
  /** undefined if the user cannot list them. */
  objects: StoredObject[] | undefined
  /** The only namespace that was read. */
  namespace?: string
}

/**
 * Lists all resources with one kubectl call. If that is forbidden, falls back to one call per resource, and then to a
 * single namespace.
 */
async function readLists(
  resources: readonly ServedResource[],
  namespaces: readonly string[],
  getUnlessForbidden: (...args: string[]) => Promise<StoredObject[] | undefined>,
): Promise<List[]> {
  const combinedList = await getUnlessForbidden(resources.map(({ name }) => name).join(), '--all-namespaces')
  if (combinedList)
    return resources.map(resource => ({
      resource,
      objects: combinedList.filter(object => isOf(resource, object)),
    }))
  const clusterWideLists: List[] = await Promise.all(
    resources.map(async resource => ({
      resource,
      objects: await getUnlessForbidden(resource.name, '--all-namespaces'),
    })),
  )
  const retryInNamespace = async (namespace: string, list: List): Promise<List> => {
    const { resource, objects } = list
    // A role in a namespace can allow to get the Namespace itself.
    const args = resource.namespaced ? [resource.name, `--namespace=${namespace}`] : [`namespaces/${namespace}`]
    const namespaceResult =
      !objects && (resource.namespaced || resource.name === 'namespaces') && (await getUnlessForbidden(...args))
    return namespaceResult ? { resource, objects: namespaceResult, namespace } : list
  }
  for (const namespace of namespaces) {
    const lists = await Promise.all(clusterWideLists.map(list => retryInNamespace(namespace, list)))
    if (lists.some(list => list.namespace !== undefined)) return lists
  }
  return clusterWideLists
}

const isOf = ({ apiVersion, kind }: ServedResource, object: StoredObject): boolean =>
  object.kind === kind && object.apiVersion?.replace(/[^/]*$/, '') === apiVersion.replace(/[^/]*$/, '')

/**
 * Describes the parts of a live cluster that are unknown (gaps), because the user cannot list a resource, or can only
 * list it in one namespace. Each gap names the kinds that it affects.
 */
function gapsOf(lists: readonly List[], context: string): LiveClusterInfo['gaps'] {
  const singleNamespaceLists = lists.filter(({ namespace }) => namespace !== undefined)
  const listedNamespace = singleNamespaceLists[0]?.namespace
  const forbiddenResources = lists.filter(({ objects }) => !objects).map(({ resource }) => resource)
  // The labels of other namespaces are unknown like those of any Namespace that is not in the files.
  const kinds = singleNamespaceLists.flatMap(({ resource: { kind } }) => (kind === 'Namespace' ? [] : kind))
  const singular = `object outside of namespace ${listedNamespace}`
  const plural = `objects outside of namespace ${listedNamespace}`
  return [
    ...forbiddenResources.map(resource =>
      createUnlistedGap(
        { context, singular: resource.kind, plural: pluralKind(resource) },
        // Like the labels of a Namespace, the policy of a network plugin can change any answer about a connection.
        [!resource.isBuiltIn && resource.kind.endsWith('NetworkPolicy') ? 'Namespace' : resource.kind],
      ),
    ),
    ...(listedNamespace === undefined
      ? []
      : [createUnlistedGap({ context, singular, plural }, kinds, listedNamespace)]),
  ]
}

/** The names of the contexts that kubectl knows; none without kubectl. */
export const listKubectlContexts = async (): Promise<string[]> =>
  (await runTool('kubectl', ['config', 'get-contexts', '--output=name']).catch(() => '')).split('\n').filter(Boolean)
