/** Decides whether the files suggest that a namespace has a label which its manifest, or the convention for its name, rules out. */

import { listAnd, NAMES_LIMIT, shortenList } from '../../../base/wording.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { readClusterHints } from '../../../cluster/hints/hints.ts'
import type { StatedLabel } from '../../../cluster/hints/namespace-labels.ts'
import { NAMESPACE_NAME_LABEL } from '../../../kubernetes/names.ts'
import type { LabelSelector } from '../../../objects/selectors.ts'
import { APP_NAME_LABEL, type PodEndpoint } from './endpoint.ts'

export interface LabelHint {
  /** "setup.sh:3" */
  source: string
  sentence: string
}

export interface NamespaceLabel {
  key: string
  value: string
}

/** By convention, these labels repeat a namespace's name, or a part of it. So shop does not have name=monitoring. */
const NAME_KEYS = ['name', APP_NAME_LABEL]

const fitsName = (value: string, namespace: string): boolean => value.includes(namespace) || namespace.includes(value)

/** Lists the labels of a selector that a pod's namespace is taken to lack. */
export function listRuledOutLabels({ matchLabels }: LabelSelector, pod: PodEndpoint): NamespaceLabel[] {
  const labels = Array.from(matchLabels, ([key, value]) => ({ key, value }))
  return pod.isNamespaceAssumed
    ? labels.filter(({ key, value }) => NAME_KEYS.includes(key) && !fitsName(value, pod.namespace))
    : labels.filter(({ key, value }) => pod.namespaceLabels.get(key) !== value)
}

export function findLabelHint(label: NamespaceLabel, pod: PodEndpoint, cluster: ManifestIndex): LabelHint | undefined {
  const { key, value } = label
  if (key === NAMESPACE_NAME_LABEL) return undefined
  const source = readClusterHints(cluster)
    .listNamespaceLabels()
    .find(stated => mayGiveLabel(stated, label, pod))?.place
  if (source) return { source, sentence: `${source} may give namespace ${pod.namespace} the label ${key}=${value}` }
  return pod.isNamespaceAssumed ? findSharedName(label, cluster) : undefined
}

function mayGiveLabel(stated: StatedLabel, { key, value }: NamespaceLabel, pod: PodEndpoint): boolean {
  const { namespaces, keys, values, isCommand } = stated
  if (keys?.includes(key) === false) return false
  if (values === 'name' ? value !== pod.namespace : values?.includes(value) === false) return false
  const isNamed = namespaces === 'all' || namespaces?.includes(pod.namespace)
  // A command that only has variables would make every namespace uncertain.
  if (pod.isNamespaceAssumed) return isNamed ?? keys !== undefined
  return isCommand && keys !== undefined && (isNamed ?? values === 'name')
}

/** One Namespace with another name explains whom a selector means. Several show that the label names a group. */
function findSharedName({ key, value }: NamespaceLabel, { namespaces }: ManifestIndex): LabelHint | undefined {
  const names = [...namespaces.values()].filter(({ labels }) => labels.get(key) === value).map(({ name }) => name)
  if (names.length < 2 || names.every(name => fitsName(value, name))) return undefined
  const source = `${listAnd(shortenList(names, NAMES_LIMIT))} share ${key}=${value}`
  return { source, sentence: `The namespaces ${source}, so others may also have that label` }
}
