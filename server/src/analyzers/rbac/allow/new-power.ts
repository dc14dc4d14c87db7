/** Decides whether the files show that a service account needs a write or a Secret in all namespaces. */

import type { GrantedRule } from '../../../api/request.ts'
import { fileNameOfPath } from '../../../base/file-names.ts'
import { isTemplateOutput } from '../../../objects/object.ts'
import { nodeAt } from '../../../yaml/locate.ts'
import { isClusterScopedItem } from '../analysis/cluster-scoped.ts'
import { isReadVerb } from '../analysis/verbs.ts'
import type { Grantee } from '../evaluate/rbac-index.ts'
import { type IndexedRole, type PolicyRule, toPolicyRule } from '../model/model.ts'

/** Clients that otherwise only read also write these, so they do not show that an account manages objects. */
const BOOKKEEPING = ['events', 'leases']

/** Whether the rules would give the account its first write, or its first Secret, in all namespaces. */
export function isNewClusterWidePower(rules: readonly GrantedRule[], { user, index }: Grantee): boolean {
  const held = index
    .boundUser(user)
    .flatMap(({ binding }) => (binding.namespace === '' ? index.grantedRules(binding) : []))
    .map(({ rule }) => rule)
  return rules.map(toPolicyRule).some(wanted => {
    if (isForSecrets(wanted) && !held.some(isForSecrets)) return true
    // An Event belongs in the namespace of the object that it is about.
    if (!isWrite(wanted) || wanted.resources.every(resource => resource === 'events')) return false
    return !held.some(rule => isWrite(rule) && rule.resources.some(item => isPrecedent(item, rule, wanted)))
  })
}

const isForSecrets = ({ apiGroups, resources }: PolicyRule): boolean =>
  apiGroups.some(group => ['', '*'].includes(group)) && resources.some(item => ['secrets', '*'].includes(item))

const isWrite = ({ verbs }: PolicyRule): boolean => !verbs.every(isReadVerb)

const isPrecedent = (item: string, rule: PolicyRule, wanted: PolicyRule): boolean =>
  wanted.resources.includes(item) || (!BOOKKEEPING.includes(item) && !isClusterScopedItem(rule, item))

/** controller-gen writes role.yaml, with sorted verbs in block style. An operator reconciles objects in all namespaces. */
export function mayBeFromMarkers({ object, model }: IndexedRole): boolean {
  const hasGeneratedVerbs = ({ path, verbs }: PolicyRule) => {
    const node = nodeAt(object.document.root, [...path, 'verbs'])
    return node?.type === 'sequence' && !node.flow && verbs.toSorted().join() === verbs.join()
  }
  return fileNameOfPath(object.uri) === 'role.yaml' && !isTemplateOutput(object) && model.rules.every(hasGeneratedVerbs)
}
