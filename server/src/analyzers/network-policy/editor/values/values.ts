import { parseCidr } from '../../../../kubernetes/cidr.ts'
import { containsCidr } from '../../../../kubernetes/cidr-set.ts'
import type { KubernetesObject } from '../../../../objects/object.ts'
import { deref } from '../../../../yaml/fields.ts'
import { nodeAt } from '../../../../yaml/locate.ts'
import type { Path } from '../../../../yaml/path.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import type { Editing, KeySuggestion, ValueSuggestion } from '../../../contract/editing.ts'
import { type ClusterContext, createPolicyContext, type PolicyContext } from '../../analysis/policy-context.ts'
import { readNetworkPolicyObject } from '../../evaluate/policy-of.ts'
import { suggestExistingLabelKeys, suggestExistingLabelValues } from './labels.ts'
import { suggestPolicyPorts } from './ports.ts'
import { findSelectorPlace, listSelectableObjects, type SelectorPlace } from './selectable-objects.ts'

/** Suggested values, from the pods and namespaces in the files. */
export const suggestNetworkPolicyValues: Editing['values'] = (object, { path }, context) => {
  const relativePath = path.slice(object.path.length)
  const [topLevelKey, nestedKey] = relativePath
  if (topLevelKey !== 'spec' && !(topLevelKey === 'metadata' && nestedKey === 'namespace')) return []
  const policyContext = createPolicyContext(object, readNetworkPolicyObject(object, context), context)
  if (topLevelKey === 'metadata') return namespaceSuggestions(policyContext)
  if (relativePath.at(-1) === 'port' && relativePath.at(-3) === 'ports') return suggestPolicyPorts(policyContext, path)
  if (relativePath.at(-2) === 'ipBlock' && relativePath.at(-1) === 'cidr') return CIDRS
  if (relativePath.at(-3) === 'ipBlock' && relativePath.at(-2) === 'except')
    return exceptions(writtenTextAt(object, [...path.slice(0, -2), 'cidr']))
  return suggestSelectorValues(object, path, findSelectorPlace(policyContext.policy, path), policyContext)
}

/** Suggested label keys for matchLabels. */
export const suggestNetworkPolicyKeys: Editing['keys'] = (object, { path }, context) => {
  const policyContext = createPolicyContext(object, readNetworkPolicyObject(object, context), context)
  return suggestMatchLabelsKeys(findSelectorPlace(policyContext.policy, path), policyContext)
}

export function suggestMatchLabelsKeys(
  place: SelectorPlace | undefined,
  context: ClusterContext | undefined,
): KeySuggestion[] {
  if (place?.rest.length !== 2 || place.rest[0] !== 'matchLabels') return []
  return suggestExistingLabelKeys(context ? listSelectableObjects(place, context) : [], place.of)
}

/** Suggests existing labels inside a selector: a value in matchLabels, or the key or values of an expression. */
export function suggestSelectorValues(
  object: KubernetesObject,
  path: Path,
  place: SelectorPlace | undefined,
  context: ClusterContext | undefined,
): ValueSuggestion[] {
  if (!place) return []
  const [selectorField, keyOrIndex, expressionField] = place.rest
  const labeledObjects = context ? listSelectableObjects(place, context) : []
  if (selectorField === 'matchLabels' && typeof keyOrIndex === 'string')
    return suggestExistingLabelValues(labeledObjects, keyOrIndex)
  if (selectorField !== 'matchExpressions') return []
  if (expressionField === 'key') {
    return suggestExistingLabelKeys(labeledObjects, place.of).map(({ key, ...details }) => ({ ...details, value: key }))
  }
  return expressionField === 'values'
    ? suggestExistingLabelValues(labeledObjects, writtenTextAt(object, [...path.slice(0, -2), 'key']))
    : []
}

function writtenTextAt({ document }: KubernetesObject, path: Path): string {
  const node = deref(nodeAt(document.root, path))
  return node?.type === 'scalar' ? node.text : ''
}

const PRIVATE: readonly ValueSuggestion[] = ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16', 'fc00::/7'].map(
  value => ({
    value,
    detail: 'private addresses',
  }),
)

/** Ranges that many policies use. */
export const CIDRS: ValueSuggestion[] = [
  { value: '0.0.0.0/0', detail: 'every IPv4 address' },
  { value: '::/0', detail: 'every IPv6 address' },
  ...PRIVATE,
]

const EXCEPTIONS: readonly ValueSuggestion[] = [
  { value: '169.254.169.254/32', detail: 'cloud metadata, including node credentials' },
  ...PRIVATE,
]

/** Common exceptions inside a range. */
function exceptions(cidr: string): ValueSuggestion[] {
  const outer = parseCidr(cidr)
  return EXCEPTIONS.filter(({ value }) => {
    const inner = parseCidr(value)
    return outer && inner && containsCidr(outer, inner) && outer.prefix < inner.prefix
  })
}

/** Namespaces in the files, those with the most workloads first. */
function namespaceSuggestions({ cluster, lookup }: PolicyContext): ValueSuggestion[] {
  const names = [...new Set([...lookup.namespaces, ...cluster.namespaces.keys()])].filter(name => !hasPlaceholder(name))
  const workloadCounts = names.map(name => ({ name, count: cluster.workloadsIn(name).length }))
  workloadCounts.sort((a, b) => b.count - a.count || (a.name < b.name ? -1 : 1))
  return [
    ...workloadCounts.map(({ name, count }) => ({
      value: name,
      ...(count > 0 && { detail: `${count} workload${count > 1 ? 's' : ''}` }),
    })),
    ...['default', 'kube-system'].filter(name => !names.includes(name)).map(value => ({ value })),
  ]
}
