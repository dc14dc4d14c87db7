/** Lists the changed policies whose effect is missing from the diff's list of opened and closed connections. */

import { NETWORK_POLICY_KINDS } from '../../../cluster/network-policy-kinds.ts'
import { formatKindAndName, type ObjectChanges, VERSIONS, type Versions } from '../../../objects/changes.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { readObjectMeta } from '../../../objects/object-meta.ts'
import { createReader } from '../../../objects/struct-reader.ts'
import type { DiffDraft } from '../../contract/diff.ts'
import type { IndexedPolicy } from '../evaluate/policies.ts'
import { hasLearnedNames } from '../evaluate/selection.ts'
import { allPolicyRules } from '../model/parts.ts'
import type { NetworkVersion } from './ends.ts'

type Omissions = NonNullable<DiffDraft['notCompared']>

/**
 * Lists the policy changes that a diff of connections cannot show: policies of unsupported engines, Cilium policies
 * that have no effect or unknown parts, layer 7 rules, and other clusters.
 */
export function listUncomparedPolicies(versions: Versions<NetworkVersion>, changes: ObjectChanges): Omissions {
  return VERSIONS.flatMap(version => {
    const {
      others: unsupportedPolicies,
      adminAndCiliumPolicies: ciliumAndAdminPolicies,
      lookups,
    } = versions[version].evaluator.index
    const reportAt = (reason: string | false, object: KubernetesObject, path = object.path) =>
      reason ? [{ reason, cause: changes.causes([{ version, object, path }])[0] }] : []
    const isNewOrGone = (object: KubernetesObject) => !changes.counterpart(version, object)
    const changedUnsupportedPolicies = unsupportedPolicies.filter(({ object }) =>
      version === 'after' ? changes.isChanged(version, object) : isNewOrGone(object),
    )
    const changedPolicies = ciliumAndAdminPolicies.filter(({ object }) => changes.isChanged(version, object))
    const reportLayer7Changes = ({ object, policy, title }: IndexedPolicy) =>
      allPolicyRules(policy)
        .flatMap(({ filters = [] }) => (isNewOrGone(object) ? [] : filters))
        .filter(path => changes.differs({ version, object, path }))
        .flatMap(path => reportAt(`the layer 7 rules of ${title}`, object, path))
    // An unchanged unknown part can hide the effect of any other change in its policy.
    const reportUnknownParts = ({ object, policy, title }: IndexedPolicy) =>
      (policy.extension?.unknownParts ?? [])
        .filter(({ path }) => version === 'after' || changes.differs({ version, object, path }))
        .flatMap(part => reportAt(`${part.title} of ${title}`, object, part.path))
    const reportOtherClusters = ({ object, policy, title }: IndexedPolicy) =>
      allPolicyRules(policy)
        .filter(({ peers }) => peers.some(({ target }) => target?.type === 'entity' && target.name === 'cluster-mesh'))
        .filter(({ path }) => changes.differs({ version, object, path }))
        .flatMap(({ path }) => reportAt(`the other clusters of cluster-mesh in ${title}`, object, path))
    return [
      ...changedUnsupportedPolicies.flatMap(({ title, object }) => reportAt(title, object)),
      ...changedPolicies.flatMap(indexed =>
        reportAt(version === 'after' && describeMissingEffect(indexed, lookups), indexed.object),
      ),
      ...[reportLayer7Changes, reportUnknownParts, reportOtherClusters].flatMap(report =>
        changedPolicies.flatMap(report),
      ),
    ]
  })
}

/**
 * Describes why a Cilium policy has no effect: Cilium rejects it, or its toFQDNs lacks a dns rule. The cluster can have
 * a dns rule that is not in the files.
 */
function describeMissingEffect(indexed: IndexedPolicy, lookups: readonly string[]): string | false {
  const rejection = indexed.policy.extension?.rejection
  if (rejection) return `${indexed.title} (Cilium rejects it, because ${rejection})`
  return lookups.length === 0 && hasLearnedNames(indexed) && `toFQDNs of ${indexed.title} (no dns rule in these files)`
}

/** Lists the policies that become a hook which Helm deletes when it has run. Like any hook, they are evaluated as if they stayed. */
export function listNewHooks(objects: readonly KubernetesObject[], changes: ObjectChanges): Omissions {
  return objects
    .filter(object => NETWORK_POLICY_KINDS.includes(object.kind ?? '') && isDeletedHook(object))
    .flatMap(object => {
      const counterpart = changes.counterpart('after', object)
      if (!counterpart || isDeletedHook(counterpart)) return []
      const [cause] = changes.causes([{ version: 'after', object, path: [...object.path, 'metadata', 'annotations'] }])
      return { reason: `${formatKindAndName(object)}, which becomes a hook that Helm deletes`, cause }
    })
}

function isDeletedHook({ root }: KubernetesObject): boolean {
  const { annotations } = readObjectMeta(createReader(root, []))
  return (
    annotations.has('helm.sh/hook') &&
    annotations.get('helm.sh/hook-delete-policy')?.includes('hook-succeeded') === true
  )
}
