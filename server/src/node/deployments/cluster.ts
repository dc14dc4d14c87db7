/** Reads a running cluster with kubectl. It only lists objects, and never Secrets or ConfigMaps. */
import type { AnalyzerId } from '../../analyzers/explanation.ts'
import { groupBy } from '../../base/group-by.ts'
import { listAnd } from '../../base/wording.ts'
import { formatMinor, OLDEST } from '../../kubernetes/version.ts'
import type { StoredCluster } from '../../workspace/source-file.ts'
import { definitionsOf, parseResources, printObjects, type ServedResource, type StoredObject } from './cluster-text.ts'
import { RenderError, runTool } from './run-tool.ts'

/** The resources that answers need, after the analyzers that need them. */
const RESOURCES: readonly (readonly [readonly AnalyzerId[], string])[] = [
  [
    ['network-policy', 'csi-driver'],
    'namespaces pods deployments.apps statefulsets.apps daemonsets.apps jobs.batch cronjobs.batch',
  ],
  [
    ['network-policy'],
    `services ingresses.networking.k8s.io networkpolicies.networking.k8s.io
    httproutes.gateway.networking.k8s.io grpcroutes.gateway.networking.k8s.io
    tlsroutes.gateway.networking.k8s.io tcproutes.gateway.networking.k8s.io
    ciliumnetworkpolicies.cilium.io ciliumclusterwidenetworkpolicies.cilium.io
    networkpolicies.crd.projectcalico.org globalnetworkpolicies.crd.projectcalico.org
    networkpolicies.crd.antrea.io clusternetworkpolicies.crd.antrea.io
    adminnetworkpolicies.policy.networking.k8s.io baselineadminnetworkpolicies.policy.networking.k8s.io
    clusternetworkpolicies.policy.networking.k8s.io`,
  ],
  [['rbac', 'csi-driver'], 'serviceaccounts'],
  [
    ['rbac'],
    `roles.rbac.authorization.k8s.io clusterroles.rbac.authorization.k8s.io
    rolebindings.rbac.authorization.k8s.io clusterrolebindings.rbac.authorization.k8s.io`,
  ],
  [['csi-driver'], 'csidrivers.storage.k8s.io storageclasses.storage.k8s.io persistentvolumes persistentvolumeclaims'],
]

export interface ClusterQuestion {
  /** Only their objects are read. Default: all. */
  analyzers?: readonly AnalyzerId[] | undefined
  /** Where to read what the user cannot list in all namespaces. Default: the namespace of the context. */
  namespace?: string | undefined
}

export interface ClusterObjects {
  text: string
  cluster: StoredCluster
  /** Why some analyzers have no answers, in the words of kubectl. */
  unread: string[]
}

type Kubectl = (...args: string[]) => Promise<string>

/** `signal` ends kubectl. */
export async function readCluster(
  context: string,
  question: ClusterQuestion,
  signal?: AbortSignal,
): Promise<ClusterObjects> {
  const kubectl: Kubectl = (...args) => runTool('kubectl', [...args, `--context=${context}`], signal)
  // This call is alone, because it can make the user log in.
  const served = parseResources(await kubectl('api-resources', '--no-headers').catch(incompleteNames))
  const needed = RESOURCES.flatMap(([users, names]) => {
    const analyzers = users.filter(one => question.analyzers?.includes(one) ?? true)
    const own = analyzers.length > 0 ? names.split(/\s+/) : []
    return own.flatMap(name => served.filter(one => one.name === name).map(resource => ({ ...resource, analyzers })))
  })
  const [version, lists] = await Promise.all([readVersion(kubectl), readLists(needed, question, kubectl)])
  // No answer can do without the namespaced resources of Kubernetes itself.
  const failed = lists.filter(({ error, resource }) => error && resource.namespaced && resource.isBuiltIn)
  const lacks = needed.flatMap(one => (failed.some(({ resource }) => resource === one) ? one.analyzers : []))
  const unread = failed.map(({ error }) => error?.details).join('\n')
  if (failed[0] && needed.every(({ analyzers }) => analyzers.every(one => lacks.includes(one))))
    throw new RenderError(failed[0].error?.message ?? '', unread)
  const { text, places } = printObjects([...lists.flatMap(({ objects }) => objects), ...definitionsOf(served)])
  return { text, unread: failed[0] ? [unread] : [], cluster: { version, lacks, places, gaps: gapsOf(lists, context) } }
}

/** kubectl also fails if it lacks an API that another server provides, such as metrics. These contain nothing of ours. */
function incompleteNames(error: unknown): string {
  if (error instanceof RenderError && error.output !== '') return error.output
  throw error
}

/** Providers add to the version, as in v1.34.1-eks-113cf36. With --emulated-version, the server acts like an older one. */
async function readVersion(kubectl: Kubectl): Promise<string> {
  const { serverVersion: server } = parseOutput<{ serverVersion?: Record<string, string> }>(
    await kubectl('version', '--output=json'),
  )
  const minor = Number.parseInt(server?.emulationMinor || server?.minor || server?.gitVersion?.split('.')[1] || '', 10)
  if (Number.isNaN(minor)) throw new RenderError('kubectl did not print the version of the cluster.')
  return formatMinor(Math.max(minor, OLDEST))
}

function parseOutput<T>(output: string): T {
  try {
    return JSON.parse(output) ?? {}
  } catch {
    throw new RenderError('kubectl did not print JSON.')
  }
}

interface List {
  resource: ServedResource
  objects: StoredObject[]
  /** The only namespace that was read. */
  namespace?: string
  error?: RenderError
}

/** One call reads everything. Only a user who cannot do that needs calls for each resource. */
async function readLists(
  needed: readonly ServedResource[],
  question: ClusterQuestion,
  kubectl: Kubectl,
): Promise<List[]> {
  const get = (...args: string[]) =>
    kubectl('get', ...args, '--output=json').then(
      output => parseOutput<StoredObject & { items?: StoredObject[] }>(output),
      (error: unknown) => {
        if (error instanceof RenderError && error.details.includes('(Forbidden)')) return error
        throw error
      },
    )
  const all = await get(needed.map(({ name }) => name).join(), '--all-namespaces')
  if (!(all instanceof RenderError))
    return needed.map(resource => ({ resource, objects: all.items?.filter(one => isOf(resource, one)) ?? [] }))
  const namespace =
    question.namespace ??
    ((await kubectl('config', 'view', '--minify', '--output=jsonpath={..namespace}')) || 'default')
  return Promise.all(
    needed.map(async (resource): Promise<List> => {
      const whole = await get(resource.name, '--all-namespaces')
      if (!(whole instanceof RenderError)) return { resource, objects: whole.items ?? [] }
      // A role in a namespace can allow to get the Namespace itself.
      const own =
        resource.name === 'namespaces'
          ? await get(`namespaces/${namespace}`)
          : resource.namespaced && (await get(resource.name, `--namespace=${namespace}`))
      if (!own || own instanceof RenderError) return { resource, objects: [], error: whole }
      return { resource, objects: own.items ?? [own], namespace }
    }),
  )
}

const isOf = ({ apiVersion, kind }: ServedResource, object: StoredObject): boolean =>
  object.kind === kind && object.apiVersion?.replace(/[^/]*$/, '') === apiVersion.replace(/[^/]*$/, '')

function gapsOf(lists: readonly List[], context: string): StoredCluster['gaps'] {
  const partial = lists.filter(({ namespace }) => namespace !== undefined)
  const outside = partial[0]?.namespace
  const missing = lists.filter(({ error }) => error).map(({ resource }) => resource)
  // The labels of other namespaces are unknown like those of any Namespace that is not in the files.
  const kinds = partial.flatMap(({ resource: { kind } }) => (kind === 'Namespace' ? [] : kind))
  return [
    ...(outside === undefined ? [] : [{ reason: `the objects outside of namespace ${outside}`, kinds, outside }]),
    ...Array.from(groupBy(missing, ({ group }) => group).values(), some => ({
      reason: `the objects of kind ${listAnd(some.map(({ kind }) => kind))}`,
      // Like the labels of a Namespace, the policy of a network plugin can change any answer about a connection.
      kinds: some.map(({ kind, isBuiltIn }) => (!isBuiltIn && kind.endsWith('NetworkPolicy') ? 'Namespace' : kind)),
    })),
  ].map(gap => ({ ...gap, reason: `${gap.reason} that ${context} cannot list`, isClusterWide: true }))
}

/** The names of the contexts that kubectl knows; none without kubectl. */
export const clusterContexts = async (): Promise<string[]> =>
  (await runTool('kubectl', ['config', 'get-contexts', '--output=name']).catch(() => '')).split('\n').filter(Boolean)
