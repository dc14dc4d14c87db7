/** Returns advice for an unknown key that follows the syntax of a NetworkPolicy or of another API version. */
import { canDifferFromText, type KubernetesObject } from '../../../../objects/object.ts'
import { createReader } from '../../../../objects/struct-reader.ts'
import type { Change, FixPlan, Json } from '../../../../yaml/change.ts'
import { deref } from '../../../../yaml/fields.ts'
import { nodeAt } from '../../../../yaml/locate.ts'
import type { Path } from '../../../../yaml/path.ts'
import type { Node } from '../../../../yaml/tree.ts'
import type { Finding } from '../../../contract/finding.ts'
import type { FindMisplaced, Misplaced } from '../../../validation/unknown-field.ts'
import { findMisplacedInSelector, isFieldUnset, jsonAtPath } from '../misplaced.ts'

export const findMisplacedAdminKey: FindMisplaced = (object, path) => {
  const key = String(path.at(-1))
  const parent = String(path.slice(0, -1).findLast(step => typeof step === 'string'))
  if (/^(?:namespaces|nodes|\w+Selector)$/.test(parent)) return findMisplacedInLabelSelector(object, path, key)
  if (/^(?:subject|from|to)$/.test(parent)) return findMisplacedInPeer(object, path, key)
  if (!/^(?:in|e)gress$/.test(parent)) return undefined
  const dropped = 'Other clients drop it, so the rule matches all ports.'
  if (key === 'protocols') return { advice: `${dropped} Use "ports".`, fixes: [] }
  return key === 'ports' ? { advice: `${dropped} Use "protocols".`, fixes: planProtocolsFix(object, path) } : undefined
}

function findMisplacedInLabelSelector(object: KubernetesObject, path: Path, key: string): Misplaced | undefined {
  const isRemoved = key === 'sameLabels' || key === 'notSameLabels'
  const misplaced = isRemoved
    ? { advice: 'It was removed from the API.', fixes: [] }
    : findMisplacedInSelector(object, path, key)
  return misplaced && { ...misplaced, advice: `Other clients drop it, so this selects more. ${misplaced.advice}` }
}

/** Returns advice and fixes for a NetworkPolicy key, such as podSelector, in an admin policy's subject or peer. */
function findMisplacedInPeer(object: KubernetesObject, path: Path, key: string): Misplaced | undefined {
  if (key === 'ipBlock' || key === 'networks')
    return { advice: 'Only egress rules can match addresses, with "networks".', fixes: [] }
  if (key !== 'namespaceSelector' && key !== 'podSelector') return undefined
  const parent = path.slice(0, -1)
  const peerPath = [...object.path, ...parent]
  const has = (field: string) => !isFieldUnset(object, path, field)
  if (has('pods')) return undefined
  if (!has('podSelector')) {
    const changes: Change[] = [{ op: 'rename', path: [...peerPath, key], to: 'namespaces' }]
    const fixes = has('namespaces') ? [] : [{ title: 'Rename to "namespaces"', preferred: true, changes }]
    return { advice: 'Use "namespaces".', fixes }
  }
  // In a NetworkPolicy, a podSelector alone means the policy's own namespace.
  const selectorKeys = ['namespaceSelector', 'podSelector'].filter(has)
  const value = {
    namespaceSelector: {},
    ...Object.fromEntries(selectorKeys.map(field => [field, jsonAtPath(object, [...parent, field])])),
  }
  const fix: FixPlan = {
    title: `Move into "pods"${has('namespaceSelector') ? '' : ' (in all namespaces)'}`,
    preferred: key === 'namespaceSelector',
    changes: [
      ...selectorKeys.map((field): Change => ({ op: 'remove', path: [...peerPath, field] })),
      { op: 'insert', path: peerPath, key: 'pods', value },
    ],
  }
  return { advice: 'It belongs in "pods".', fixes: has('namespaces') || canDifferFromText(object) ? [] : [fix] }
}

/** Plans the fix that converts a `ports` list to `protocols`. There is no fix unless every item can be converted. */
function planProtocolsFix(object: KubernetesObject, path: Path): FixPlan[] {
  const list = deref(nodeAt(object.root, path))
  if (list?.type !== 'sequence' || canDifferFromText(object) || !isFieldUnset(object, path, 'protocols')) return []
  const items = list.items.map(({ value }) => toProtocol(value))
  if (!items.every(item => item !== undefined)) return []
  const at = [...object.path, ...path]
  const changes = items.map((value, i): Change => ({ op: 'set', path: [...at, i], value }))
  return [
    {
      title: 'Convert to "protocols"',
      preferred: true,
      changes: [...changes, { op: 'rename', path: at, to: 'protocols' }],
    },
  ]
}

/** Converts a v1alpha1 or NetworkPolicy port to an item of `protocols`. */
function toProtocol(node: Node): Json | undefined {
  const item = createReader(node, [])
  if (item.given('namedPort')) return { destinationNamedPort: item.text('namedPort') }
  const port = item.struct('portNumber') ?? item.struct('portRange') ?? item
  const start = port.integer('port') ?? port.integer('start')
  const end = port.integer('end') ?? port.integer('endPort')
  const protocol = (port.text('protocol') || 'TCP').toLowerCase()
  if (start === undefined || port.incomplete() || !['tcp', 'udp', 'sctp'].includes(protocol)) return undefined
  return {
    [protocol]: { destinationPort: end === undefined || end === start ? { number: start } : { range: { start, end } } },
  }
}

/** Adds the fix for `destinationPort: 80`. */
export function withPortFix({ document }: KubernetesObject, finding: Finding): Finding {
  const { path } = finding.at
  const isPort = finding.apiServer?.type === 'Decode' && path.at(-1) === 'destinationPort'
  const node = isPort ? deref(nodeAt(document.root, path)) : undefined
  if (node?.type !== 'scalar' || typeof node.value !== 'number') return finding
  const changes: Change[] = [{ op: 'set', path, value: { number: node.value } }]
  return { ...finding, fixes: [{ title: `Change to number: ${node.value}`, preferred: true, changes }] }
}
