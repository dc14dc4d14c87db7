/** Reads a role as the set of its permissions, and a binding as the set of its subjects. */

import { memoize } from '../../../base/memoize.ts'
import { mapVersions, otherVersion, type Version, type Versions } from '../../../objects/changes.ts'
import { type Fields, readPolicyFields, serializeUnordered, toFields, toList } from '../../../objects/policy-fields.ts'
import type { ChangedPolicy } from '../../contract/diff.ts'
import { createRuleSplitter, findChangedPolicies, type PolicyItem, type SetReader } from '../../shared/policy-sets.ts'
import type { RbacIndex } from '../evaluate/rbac-index.ts'
import { createSelectableTest } from './outside-aggregation.ts'

/** `bucketAnnotation` is the only annotation that limits a role. */
export function findChangedRolesAndBindings(indexes: Versions<RbacIndex>, bucketAnnotation: string): ChangedPolicy[] {
  const policies = mapVersions(version =>
    [...indexes[version].roles, ...indexes[version].bindings.filter(({ cloudGrant }) => !cloudGrant)].map(
      ({ object }) => object,
    ),
  )
  return findChangedPolicies(policies, version => createRbacSetReader(version, indexes, bucketAnnotation))
}

function createRbacSetReader(version: Version, indexes: Versions<RbacIndex>, bucketAnnotation: string): SetReader {
  const isSelectable = createSelectableTest(indexes)

  function listRoleItems({ rules, aggregationRule, kind }: Fields, { labels, annotations }: Fields): PolicyItem[] {
    const split = createRuleSplitter(toList(rules), RULE_LISTS)
    const selectedLabels = Object.entries(toFields(labels)).filter(
      ([key]) => kind === 'ClusterRole' && isSelectable(key),
    )
    const settings = { aggregationRule, buckets: toFields(annotations)[bucketAnnotation] }
    const values = [settings, ...selectedLabels.map(label => label.join('=')), ...toList(rules).flatMap(split)]
    return values.map(value => ({ value }))
  }

  // A bound role that the other version lacks may have been renamed, so its content stands for its name.
  const identifyRole = memoize((namespace: string) =>
    memoize((name: string) => {
      const role = indexes[version].role(namespace, name)
      if (!role || indexes[otherVersion(version)].role(namespace, name)) return name
      const { content, metadata } = role.object.memo(readPolicyFields)
      const isBound = indexes[version].bindingsOf(role).length > 0
      return content && isBound ? serializeUnordered(listRoleItems(content, metadata)) : name
    }),
  )

  return (content, metadata) => {
    const { rules, aggregationRule, subjects, roleRef, ...rest } = content
    const namespace = String(content.kind).startsWith('Cluster') ? '' : String(metadata.namespace ?? '')
    if (!String(content.kind).endsWith('Binding')) {
      const scope = { ...rest, namespace, role: identifyRole(namespace)(String(metadata.name)) }
      return { scope, listItems: () => listRoleItems(content, metadata) }
    }
    const { kind: roleKind, name } = toFields(roleRef)
    const role = identifyRole(roleKind === 'Role' ? namespace : '')(String(name))
    return {
      scope: { ...rest, namespace, roleKind, role },
      listItems: () => toList(subjects).map(subject => ({ value: withDefaults(toFields(subject), namespace) })),
    }
  }
}

const RULE_LISTS = ['verbs', 'apiGroups', 'resources', 'resourceNames', 'nonResourceURLs']

/** A subject's API group follows from its kind. Only an account has a namespace, by default that of the binding. */
const withDefaults = ({ kind, name, namespace }: Fields, bindingNamespace: string): Fields => ({
  kind,
  name,
  namespace: kind === 'ServiceAccount' ? namespace || bindingNamespace : undefined,
})
