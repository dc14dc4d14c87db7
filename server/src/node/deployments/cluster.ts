import type { AnalyzerId } from '../../analyzers/explanation.ts'
import { RenderError, runTool } from './run-tool.ts'

/**
 * The resources that answers need, by what they are about. Without one of them, an answer could be wrong, so all of its
 * group are left out. Never Secrets and ConfigMaps.
 */
const RESOURCES: readonly (readonly [AnalyzerId, readonly string[]])[] = [
  [
    'network-policy',
    [
      'namespaces',
      'pods',
      'services',
      'deployments.apps',
      'statefulsets.apps',
      'daemonsets.apps',
      'jobs.batch',
      'cronjobs.batch',
      'ingresses.networking.k8s.io',
      'httproutes.gateway.networking.k8s.io',
      'grpcroutes.gateway.networking.k8s.io',
      'tlsroutes.gateway.networking.k8s.io',
      'tcproutes.gateway.networking.k8s.io',
      'networkpolicies.networking.k8s.io',
      'ciliumnetworkpolicies.cilium.io',
      'ciliumclusterwidenetworkpolicies.cilium.io',
      'networkpolicies.crd.projectcalico.org',
      'globalnetworkpolicies.crd.projectcalico.org',
      'networkpolicies.crd.antrea.io',
      'clusternetworkpolicies.crd.antrea.io',
      'adminnetworkpolicies.policy.networking.k8s.io',
      'baselineadminnetworkpolicies.policy.networking.k8s.io',
      'clusternetworkpolicies.policy.networking.k8s.io',
    ],
  ],
  [
    'rbac',
    [
      'serviceaccounts',
      'roles.rbac.authorization.k8s.io',
      'clusterroles.rbac.authorization.k8s.io',
      'rolebindings.rbac.authorization.k8s.io',
      'clusterrolebindings.rbac.authorization.k8s.io',
    ],
  ],
  [
    'csi-driver',
    ['csidrivers.storage.k8s.io', 'storageclasses.storage.k8s.io', 'persistentvolumes', 'persistentvolumeclaims'],
  ],
]

interface ClusterObjects {
  text: string
  /** What could not be read, in the words of kubectl. */
  unread: string[]
  /** The analyzers that need these objects. */
  lacks: readonly AnalyzerId[]
}

/** The objects of a running cluster. kubectl only reads, and `signal` ends it. */
export async function readCluster(context: string, signal?: AbortSignal): Promise<ClusterObjects> {
  const kubectl = (...args: string[]) => runTool('kubectl', [...args, `--context=${context}`], signal)
  const served = await kubectl('api-resources', '--verbs=list', '--output=name').catch(incompleteNames)
  const isServed = (name: string): boolean => served.split('\n').includes(name)
  const outputs: string[] = []
  const problems: RenderError[] = []
  const lacks: AnalyzerId[] = []
  for (const [analyzer, group] of RESOURCES) {
    const names = group.filter(isServed)
    if (names.length === 0) continue
    try {
      outputs.push(await kubectl('get', names.join(), '--all-namespaces', '--output=yaml'))
    } catch (error) {
      if (!(error instanceof RenderError) || signal?.aborted) throw error
      problems.push(error)
      lacks.push(analyzer)
    }
  }
  if (problems[0] && outputs.length === 0) throw problems[0]
  return {
    text: outputs.join('---\n'),
    unread: problems.map(({ details }) => details),
    lacks,
  }
}

/** kubectl also fails if it lacks an API that another server provides, such as metrics. These contain nothing of ours. */
function incompleteNames(error: unknown): string {
  if (error instanceof RenderError && error.output !== '') return error.output
  throw error
}

/** The names of the contexts that kubectl knows; none without kubectl. */
export const clusterContexts = async (): Promise<string[]> =>
  (await runTool('kubectl', ['config', 'get-contexts', '--output=name']).catch(() => '')).split('\n').filter(Boolean)
