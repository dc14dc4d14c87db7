import { memoizeByObject, once } from '../../../../base/memoize.ts'
import { findIdentityMistake, type IdentityList } from '../../../access-lists/identities.ts'
import type { AuditRule } from '../../model/model.ts'
import {
  listAuditOperations,
  listEquivalentRequests,
  type Operation,
  parseTypicalRequest,
  type TypicalRequest,
} from './operations.ts'

/**
 * A user or group and a namespace sampled from a rule with level None. The built-in sample requests use only a few
 * users and namespaces, so they would miss such a rule.
 */
export interface NamedScope {
  rule: AuditRule
  /** The user or group; undefined if the rule is for everyone. */
  name: string | undefined
  /** "--as alice --as-group developers" */
  flags: string
  namespace: string | undefined
}

/** The users and groups of the administrator's kubeconfig in kubeadm, K3s, OpenShift and RKE. */
export const isAdministrator = (name = ''): boolean =>
  /^(?:kubernetes-admin|kube[:-]admin|system:(?:admin|masters)|(?:kubeadm|system):cluster-admins)$/.test(name)

/**
 * Checks whether the name can be an ordinary user or group. "system:" is reserved for Kubernetes components. Wildcards
 * and misspelled system names have separate diagnostics.
 */
const isAssignable = (list: IdentityList, name: string): boolean =>
  /^(?!system:)\w[\w@.:/-]*$/.test(name) && !findIdentityMistake(list, name)

/**
 * Returns a scope for each rule with level None that lists an administrator, an ordinary user or group, or a namespace.
 */
export const findNamedScopes = memoizeByObject((rules: readonly AuditRule[]): NamedScope[] =>
  rules
    .filter(({ level, nonResourceURLs }) => level === 'None' && nonResourceURLs.length === 0)
    .flatMap(rule => {
      const [user, group] = (['users', 'userGroups'] as const).map(
        list => rule[list].find(isAdministrator) ?? rule[list].find(name => isAssignable(list, name)),
      )
      const namespace = rule.namespaces.find(name => /^[a-z0-9][a-z0-9-]*$/.test(name))
      const flags = `--as ${user ?? 'alice'}${group ? ` --as-group ${group}` : ''}`
      const isForOthers = !user && rule.users.length > 0
      return !isForOthers && (user || group || namespace) ? [{ rule, name: user ?? group, flags, namespace }] : []
    }),
)

/**
 * The sample resource requests of a human user. `words` is the action's text, split around the namespace so that it can
 * be replaced.
 */
const actionsOfPerson = once(() =>
  listAuditOperations().flatMap(operation =>
    listEquivalentRequests(operation)
      .filter(({ sender, request }) => sender === 'person' && request.resource)
      .map(({ action, request }) => ({ operation, action, request, words: action.split(/(?<=-n )\S+/) })),
  ),
)

const actionsInOneNamespace = once(() =>
  actionsOfPerson().filter(
    ({ operation, words }, i, actions) =>
      actions.findIndex(otherAction => otherAction.operation === operation && `${otherAction.words}` === `${words}`) ===
      i,
  ),
)

/**
 * Rewrites the built-in sample requests of a human user for another user ("--as bob") and, if given, another namespace.
 * The samples are not parsed again, because this can run for thousands of rules.
 */
export function listScopeRequests({
  flags: userFlags,
  namespace,
}: NamedScope): { operation: Operation; request: TypicalRequest }[] {
  const [sample] = parseTypicalRequest('list pods', 'person', userFlags)
  if (!sample) return []
  const { user, groups } = sample.request
  return (namespace ? actionsInOneNamespace() : actionsOfPerson()).map(typicalAction => {
    // `words` is the request's text split at its namespace, so a single item means that it names no namespace.
    const newNamespace = typicalAction.words.length > 1 ? namespace : undefined
    const action = newNamespace ? typicalAction.words.join(newNamespace) : typicalAction.action
    const request = {
      ...typicalAction.request,
      user,
      groups,
      namespace: newNamespace ?? typicalAction.request.namespace,
    }
    return {
      operation: typicalAction.operation,
      request: { text: `${action} ${userFlags}`, action, sender: 'person', request },
    }
  })
}
