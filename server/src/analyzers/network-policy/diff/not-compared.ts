/** Lists the changed policies whose effect is missing from the diff's list of opened and closed connections. */

import type { Doubt } from '../../../api/doubt.ts'
import { NETWORK_POLICY_KINDS } from '../../../cluster/network-policy-kinds.ts'
import { type ObjectChanges, VERSIONS, type Versions } from '../../../objects/changes.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { readObjectMeta } from '../../../objects/object-meta.ts'
import { createReader } from '../../../objects/struct-reader.ts'
import type { OmissionDraft } from '../../contract/diff.ts'
import type { IndexedPolicy } from '../evaluate/policies.ts'
import { hasLearnedNames } from '../evaluate/selection.ts'
import { allPolicyRules } from '../model/parts.ts'
import type { NetworkVersion } from './ends.ts'

type Omissions = OmissionDraft[]

const NOT_EVALUATED: Doubt = { why: 'not-evaluated' }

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
    const reportAt = (subject: string, object: KubernetesObject, path = object.path, doubt = NOT_EVALUATED) => [
      { subject, ...doubt, cause: changes.causes([{ version, object, path }])[0] },
    ]
    const isNewOrGone = (object: KubernetesObject) => !changes.counterpart(version, object)
    const changedUnsupportedPolicies = unsupportedPolicies.filter(({ object }) =>
      version === 'after' ? changes.isChanged(version, object) : isNewOrGone(object),
    )
    const changedPolicies = ciliumAndAdminPolicies.filter(({ object }) => changes.isChanged(version, object))
    const reportLayer7Changes = ({ object, policy, title }: IndexedPolicy) =>
      allPolicyRules(policy)
        .flatMap(({ filters = [] }) => (isNewOrGone(object) ? [] : filters))
        .filter(path => changes.differs({ version, object, path }))
        .flatMap(path =>
          reportAt(`the layer 7 rules of ${title}`, object, path, { ...NOT_EVALUATED, about: 'layer 7 rules' }),
        )
    // An unchanged unknown part can hide the effect of any other change in its policy.
    const reportUnknownParts = ({ object, policy, title }: IndexedPolicy) =>
      (policy.extension?.unknownParts ?? [])
        .filter(({ path }) => version === 'after' || changes.differs({ version, object, path }))
        .flatMap(part => reportAt(title, object, part.path, { ...NOT_EVALUATED, about: part.title }))
    const reportOtherClusters = ({ object, policy, title }: IndexedPolicy) =>
      allPolicyRules(policy)
        .filter(({ peers }) => peers.some(({ target }) => target?.type === 'entity' && target.name === 'cluster-mesh'))
        .filter(({ path }) => changes.differs({ version, object, path }))
        .flatMap(({ path }) =>
          reportAt(title, object, path, { why: 'outside-files', about: 'the other clusters of cluster-mesh' }),
        )
    return [
      ...changedUnsupportedPolicies.flatMap(({ title, object }) =>
        reportAt(title, object, object.path, { ...NOT_EVALUATED, about: 'this kind of policy' }),
      ),
      ...changedPolicies.flatMap(indexed => {
        const doubt = version === 'after' && explainMissingEffect(indexed, lookups)
        return doubt ? reportAt(indexed.title, indexed.object, indexed.object.path, doubt) : []
      }),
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
function explainMissingEffect(indexed: IndexedPolicy, lookups: readonly string[]): Doubt | false {
  const rejection = indexed.policy.extension?.rejection
  if (rejection) return { why: 'rejected', about: 'Cilium', message: rejection }
  return (
    lookups.length === 0 && hasLearnedNames(indexed) && { why: 'missing', about: 'the dns rule that toFQDNs needs' }
  )
}

/** Lists the policies that become a hook which Helm deletes when it has run. Like any hook, they are evaluated as if they stayed. */
export function listNewHooks(objects: readonly KubernetesObject[], changes: ObjectChanges): Omissions {
  return objects
    .filter(object => NETWORK_POLICY_KINDS.includes(object.kind ?? '') && isDeletedHook(object))
    .flatMap(object => {
      const counterpart = changes.counterpart('after', object)
      if (!counterpart || isDeletedHook(counterpart)) return []
      const [cause] = changes.causes([{ version: 'after', object, path: [...object.path, 'metadata', 'annotations'] }])
      return { why: 'not-evaluated', about: 'a hook that Helm deletes after it has run', cause }
    })
}

function isDeletedHook({ root }: KubernetesObject): boolean {
  const { annotations } = readObjectMeta(createReader(root, []))
  return (
    annotations.has('helm.sh/hook') &&
    annotations.get('helm.sh/hook-delete-policy')?.includes('hook-succeeded') === true
  )
}
