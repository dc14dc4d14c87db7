import { escapeMarkdown } from '../../../../base/markdown.ts'
import type { Workload } from '../../../../cluster/workload.ts'
import type { KubernetesObject } from '../../../../objects/object.ts'
import { readObjectMeta } from '../../../../objects/object-meta.ts'
import { type LabelSelector, readLabelSelector, selectsLabels } from '../../../../objects/selectors.ts'
import { createReader } from '../../../../objects/struct-reader.ts'
import { nodeAt } from '../../../../yaml/locate.ts'
import type { Path } from '../../../../yaml/path.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import type { CheckContext } from '../../../contract/context.ts'
import type { Editing } from '../../../contract/editing.ts'
import { type ClusterContext, createClusterContext } from '../../analysis/policy-context.ts'
import { createEndpointCache } from '../../analysis/selected-pods.ts'
import { findSelectedNamespaces } from '../../evaluate/lookup.ts'
import { withCiliumLabels } from '../../evaluate/peer.ts'
import { readPolicyNamespace } from '../../evaluate/policies.ts'
import { isDroppedByCilium, NAMESPACE_KEY, splitEndpointSelector, withoutSource } from '../../model/cilium/labels.ts'
import { createEmptySelector } from '../../model/model.ts'
import { formatNamespaceSelector, formatPodSelector } from '../../model/selector-words.ts'
import { isClusterWide } from '../../validate/cilium/analyze.ts'
import { formatMatchesInFiles, shortWorkloadTitle, workloadTitle } from '../found.ts'
import { formatPolicyNamespace } from '../peer-words.ts'
import { suggestExistingLabelKeys, suggestExistingLabelValues } from '../values/labels.ts'
import { type LabeledObject, listSelectableObjects } from '../values/selectable-objects.ts'
import { CIDRS } from '../values/values.ts'
import { TEMPLATES } from './templates.ts'

const PORTS = `- ports:\n    - port: "$1"\n      protocol: \${2|TCP,UDP,ANY|}`

const SNIPPETS = Object.fromEntries(
  ['spec', 'specs'].flatMap(spec =>
    ['ingress', 'egress', 'ingressDeny', 'egressDeny'].map(section => [`${spec}.${section}.toPorts`, PORTS]),
  ),
)

export const editing: Partial<Editing> = {
  templates: TEMPLATES,
  snippets: () => SNIPPETS,
  selectsByLabels: true,
  hover(object, { path }, context) {
    const selector = findPodSelector(object, path)
    return selector && escapeMarkdown(describeSelector(selector, object, clusterContextOf(context)))
  },
  keys(object, { path }, context) {
    const selector = findPodSelector(object, path)
    const isLabel = selector?.rest.length === 2 && selector.rest[0] === 'matchLabels'
    return isLabel ? suggestExistingLabelKeys(listLabeledObjects(selector, context), 'pods') : []
  },
  values(object, { path }, context) {
    if (path.at(-1) === 'cidr' || /CIDR$/.test(String(path.at(-2)))) return CIDRS
    const selector = findPodSelector(object, path)
    if (!selector) return []
    const labeledObjects = listLabeledObjects(selector, context)
    const [field, label, expressionField] = selector.rest
    if (expressionField === 'key')
      return suggestExistingLabelKeys(labeledObjects, 'pods').map(({ key, ...details }) => ({ ...details, value: key }))
    const expression = createReader(nodeAt(object.document.root, path.slice(0, -2)), [])
    const key = field === 'matchLabels' ? String(label) : expression.text('key')
    return suggestExistingLabelValues(labeledObjects, withoutSource(key))
  },
}

const clusterContextOf = ({ deployed }: CheckContext) => deployed?.().memo(createClusterContext)

/** A selector of pods, and a position in it. */
interface PodSelector {
  pods: LabelSelector
  /** The policy's own namespace, or a selector of namespaces. */
  within: string | LabelSelector
  /** False for the endpointSelector of a namespaced policy. */
  canSelectNamespaces: boolean
  /** The path inside the selector: ["matchLabels", "app"]. */
  rest: Path
}

/** Finds the selector that contains `path`: endpointSelector, or an item of fromEndpoints or toEndpoints. */
function findPodSelector(object: KubernetesObject, path: Path): PodSelector | undefined {
  const last = path.findIndex((step, i) => step === 'endpointSelector' || /^\w+Endpoints$/.test(String(path[i - 1])))
  if (last < 0) return undefined
  const selectorPath = path.slice(0, last + 1)
  const node = nodeAt(object.root, selectorPath.slice(object.path.length))
  const { podSelector, namespaceSelector, entity } = splitEndpointSelector(
    readLabelSelector(createReader(node, selectorPath)),
  )
  if (entity !== undefined) return undefined
  const canSelectNamespaces = isClusterWide(object) || path[last] !== 'endpointSelector'
  const defaultScope = isClusterWide(object) ? createEmptySelector(selectorPath) : readPolicyNamespace(object)
  const within = (canSelectNamespaces && namespaceSelector) || defaultScope
  return { pods: podSelector, within, canSelectNamespaces, rest: path.slice(last + 1) }
}

/** "Selects pods with app=web in namespace shop. In these files: Deployment web." */
function describeSelector(
  selector: PodSelector,
  object: KubernetesObject,
  context: ClusterContext | undefined,
): string {
  const { pods, within } = selector
  const isOwnNamespace = typeof within === 'string'
  const metadata = readObjectMeta(createReader(object.root, object.path))
  const namespaces = isOwnNamespace ? formatPolicyNamespace({ metadata }) : formatNamespaceSelector(within)
  const sentence = `Selects ${formatPodSelector(pods)} in ${namespaces}.`
  const isTemplated = pods.incomplete || (isOwnNamespace && hasPlaceholder(within))
  if (!context || context.cluster.workloads.length === 0 || isTemplated) return sentence
  const titles = listSelectedWorkloads(selector, context).map(isOwnNamespace ? shortWorkloadTitle : workloadTitle)
  return `${sentence} ${formatMatchesInFiles(titles.length > 0 ? titles : ['no workload'])}`
}

/** A hostNetwork pod counts as its node, so no selector matches it. */
function listSelectedWorkloads({ pods, within }: PodSelector, { cluster, lookup }: ClusterContext): Workload[] {
  const namespaces = typeof within === 'string' ? [within] : findSelectedNamespaces(within, lookup, cluster)
  const endpointOf = cluster.memo(createEndpointCache)
  return namespaces
    .flatMap(namespace => cluster.workloadsIn(namespace))
    .filter(workload => !workload.hostNetwork && selectsLabels(pods, withCiliumLabels(endpointOf(workload)).labels))
}

/** Lists the pods in the selector's namespaces with the labels that Cilium keeps, and the namespaces that it can name. */
function listLabeledObjects({ within, canSelectNamespaces, rest }: PodSelector, check: CheckContext): LabeledObject[] {
  const context = clusterContextOf(check)
  const pods = (context ? listSelectableObjects({ of: 'pods', within, rest }, context) : []).map(pod => ({
    ...pod,
    labels: new Map([...pod.labels].filter(([key]) => !isDroppedByCilium(key))),
  }))
  if (!canSelectNamespaces) return pods
  const names = new Set([...(context?.lookup.namespaces ?? []), ...(context?.cluster.namespaces.keys() ?? [])])
  const namespaces = [...names.add('kube-system')].map(name => ({
    labels: new Map([[NAMESPACE_KEY, name]]),
    title: `namespace ${name}`,
  }))
  return [...namespaces, ...pods]
}
