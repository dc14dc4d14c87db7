/**
 * By default, SOPS encrypts every value of a file, also the kind. It never encrypts keys, so they still show whether the
 * object is a role, a binding or a policy. Such an object cannot be evaluated, and is a gap.
 */

import { type Gap, type GapScope, IN_ALL_NAMESPACES, IN_TARGET, scopeOfDestination } from '../../cluster/gap.ts'
import { CILIUM_KINDS, NETWORK_POLICY_KINDS } from '../../cluster/network-policy-kinds.ts'
import { hasEncryptedType, type KubernetesObject } from '../../objects/object.ts'
import { createReader, type StructReader, structAt } from '../../objects/struct-reader.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { SOPS_FIELD } from '../../yaml/sops.ts'
import { resolvePath } from '../files/paths.ts'
import { fieldInputs } from './gap-inputs.ts'
import { nameSource } from './source-name.ts'

interface Shape {
  noun: string
  kinds: readonly string[]
  matches(fields: StructReader): boolean
  /** Whether such an object only affects its own namespace. A binding can name the accounts of any namespace. */
  isNamespaced?: true
}

const hasAnyKey = (fields: StructReader, ...keys: string[]): boolean => fields.keys().some(key => keys.includes(key))

const hasSpecKey = (fields: StructReader, ...keys: string[]): boolean =>
  [structAt(fields, 'spec'), ...fields.structs('specs')].some(spec => hasAnyKey(spec, ...keys))

const hasTrafficRules = (fields: StructReader): boolean =>
  ['ingress', 'egress', 'ingressDeny', 'egressDeny'].some(key => structAt(fields, 'spec').items(key).length > 0)

/** The rules of an audit policy have a level. */
const isRoleRule = (rule: StructReader): boolean => rule.given('verbs') && !rule.given('level')

/** The first shape that matches counts. */
const SHAPES: readonly Shape[] = [
  { noun: 'binding', kinds: ['RoleBinding', 'ClusterRoleBinding'], matches: fields => hasAnyKey(fields, 'roleRef') },
  {
    noun: 'role',
    kinds: ['Role', 'ClusterRole'],
    matches: fields => hasAnyKey(fields, 'aggregationRule') || fields.structs('rules').some(isRoleRule),
  },
  {
    noun: 'network policy',
    kinds: ['NetworkPolicy'],
    matches: fields => hasSpecKey(fields, 'podSelector', 'policyTypes'),
    isNamespaced: true,
  },
  { noun: 'network policy', kinds: CILIUM_KINDS.kinds, matches: fields => hasSpecKey(fields, 'endpointSelector') },
  { noun: 'network policy', kinds: NETWORK_POLICY_KINDS, matches: hasTrafficRules },
  {
    noun: 'CSIDriver',
    kinds: ['CSIDriver'],
    matches: fields => hasSpecKey(fields, 'attachRequired', 'podInfoOnMount', 'volumeLifecycleModes', 'fsGroupPolicy'),
  },
]

/** Returns a gap for an object whose apiVersion or kind is encrypted, if it has the keys of a policy, role or binding. */
export function readEncryptedPolicy(object: KubernetesObject): Gap | undefined {
  if (!hasEncryptedType(object)) return undefined
  const fields = createReader(object.root, [])
  const kind = fields.text('kind')
  const shape = SHAPES.find(({ kinds, matches }) => (hasPlaceholder(kind) || kinds.includes(kind)) && matches(fields))
  if (!shape) return undefined
  const fileName = resolvePath(object.uri).split('/').at(-1) ?? ''
  return {
    id: `encrypted ${shape.noun} ${fileName}`,
    title: `the ${shape.noun}`,
    subject: `a ${shape.noun}`,
    cause: { type: 'encrypted' },
    name: nameSource({ type: 'encrypted', fileName }),
    scope: { ...(shape.isNamespaced ? scopeOfNamespace(fields) : IN_ALL_NAMESPACES), kinds: shape.kinds },
    inputs: fieldInputs(
      object,
      [],
      fields.keys().filter(key => key !== SOPS_FIELD),
    ),
    object,
  }
}

function scopeOfNamespace(fields: StructReader): GapScope {
  const namespace = structAt(fields, 'metadata').text('namespace')
  return namespace === '' ? IN_TARGET : scopeOfDestination(namespace, IN_ALL_NAMESPACES)
}
