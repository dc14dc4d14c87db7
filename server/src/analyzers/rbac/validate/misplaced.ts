import type { KubernetesObject } from '../../../objects/object.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import type { Path } from '../../../yaml/path.ts'
import type { FindMisplaced, Misplaced } from '../../validation/unknown-field.ts'
import { inferRbacKind } from '../model/kind-of.ts'

/** Keys of roles and bindings that are in the wrong place, or belong to another kind. */
export const findMisplacedRbacKey: FindMisplaced = (object, path) => {
  const key = String(path.at(-1))
  const place = path
    .slice(0, -1)
    .filter(step => typeof step === 'string')
    .join('.')
  if (place === '') return atTop(object, key)
  if (place === 'roleRef') return inRoleRef(object, path, key)
  if (place === 'subjects' && key === 'apiVersion') return versionOf(object, path)
  if (place === 'rules') return inRule(key)
  if (place === 'aggregationRule' && (key === 'matchLabels' || key === 'matchExpressions')) {
    return { advice: 'It belongs in an entry of "clusterRoleSelectors".', fixes: [] }
  }
  return undefined
}

/** Returns advice for a top-level key that this RBAC kind does not have, such as `rules` in a binding. */
function atTop(object: KubernetesObject, key: string): Misplaced | undefined {
  const kind = inferRbacKind(object)
  if (key === 'aggregationRule')
    return { advice: `Only a ClusterRole can aggregate others, and this is a ${kind}.`, fixes: [] }
  if (key === 'rules') return { advice: 'Rules belong in a Role or ClusterRole, a separate object.', fixes: [] }
  if (key === 'roleRef' || key === 'subjects') {
    return { advice: `"${key}" belongs in a RoleBinding or ClusterRoleBinding, a separate object.`, fixes: [] }
  }
  return key === 'spec'
    ? { advice: `A ${kind} has no "spec": move its fields to the top level.`, fixes: [] }
    : undefined
}

function inRoleRef(object: KubernetesObject, path: Path, key: string): Misplaced | undefined {
  if (key === 'apiVersion') return versionOf(object, path)
  if (key !== 'namespace') return undefined
  const advice =
    inferRbacKind(object) === 'RoleBinding'
      ? "A Role is always in the binding's own namespace."
      : 'A ClusterRole is not in a namespace.'
  return { advice, fixes: [removal(object, path)] }
}

/** apiVersion is not needed, because the default of apiGroup is correct. */
const versionOf = (object: KubernetesObject, path: Path): Misplaced => ({
  advice: 'Use "apiGroup", without a version, or leave it out.',
  fixes: [removal(object, path)],
})

const removal = (object: KubernetesObject, path: Path): FixPlan => ({
  title: `Remove "${path.at(-1)}"`,
  preferred: true,
  changes: [{ op: 'remove', path: [...object.path, ...path] }],
})

function inRule(key: string): Misplaced | undefined {
  if (key !== 'namespace' && key !== 'namespaces') return undefined
  return { advice: 'Rules have no "namespaces": the binding decides where they apply.', fixes: [] }
}
