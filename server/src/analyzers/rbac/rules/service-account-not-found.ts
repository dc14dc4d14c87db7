import { mayBeInGap } from '../../../cluster/gap.ts'
import { isDns1123Subdomain } from '../../../kubernetes/names.ts'
import { hasUnknownChanges, type KubernetesObject } from '../../../objects/object.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { atKey, atValue, type Path } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { bindingExample, joinDocuments } from '../../access-lists/examples.ts'
import { areInOneFile } from '../../contract/context.ts'
import { defineRule } from '../../contract/rule.ts'
import type { RbacContext } from '../analysis/rbac-context.ts'
import { isNameTypo, isNameVariant } from '../analysis/similar-names.ts'
import { indexKnownAccounts, type KnownAccount } from '../analysis/subjects/known-accounts.ts'
import { getDeployedRbacIndex } from '../evaluate/deployed-index.ts'
import type { RbacIndex } from '../evaluate/rbac-index.ts'
import { isBindingModel, type Subject } from '../model/model.ts'

const ACCOUNT = `apiVersion: v1
kind: ServiceAccount
metadata:
  name: shop-operator
  namespace: shop
`

export default defineRule<RbacContext>()({
  id: 'rbac/service-account-not-found',
  severity: 'warning',
  docs: {
    finds: 'A binding for a missing service account, while a similar service account has no binding.',
    why: 'Kubernetes does not check whether the service account in a binding exists. If the subject has the wrong name or namespace, the service account that you meant does not get the role. The requests of its pods are then denied.',
    exceptions: [
      'No service account in your files has the same or a similar name. The service account may be created elsewhere.',
      'The similar service account already has a binding.',
      "The subject's name or namespace is a template expression whose value Whichrule does not know.",
      'A ServiceAccount with that name is in your files, but has no namespace. It may get the right namespace from "kubectl apply -n".',
    ],
    fixes: "The quick fix changes the subject's name or namespace to match the existing service account.",
    bad: joinDocuments(ACCOUNT, bindingExample('{kind: ServiceAccount, name: shop-operators, namespace: shop}')),
    good: joinDocuments(ACCOUNT, bindingExample('{kind: ServiceAccount, name: shop-operator, namespace: shop}')),
  },
  messages: {
    namespace: 'This grants nothing to {name}: in {source} that service account is in {other}, not in {namespace}.',
    near: '{Source} {has} no service account {name} in {namespace}. Did you mean {other}?',
  },
  check({ model, object, context }, { report }) {
    if (!context.deployed || !isBindingModel(model) || hasUnknownChanges(object)) return
    const { areTogether = areInOneFile } = context
    const known = context.deployed().memo(indexKnownAccounts)
    for (const subject of model.subjects) {
      const { name, path } = subject
      const namespace = subject.namespace || model.metadata.namespace
      if (!isCertain(subject, namespace) || mayBeInGap(context.deployed().cluster, ['ServiceAccount'], namespace))
        continue
      const same = known.named(name)
      if (same.some(account => account.namespace === namespace || isUnknownText(account.namespace))) continue
      const similar = [
        ...same,
        ...findSimilar(name, known.in(namespace), otherObject => areTogether(object, otherObject)),
      ]
      const [suggestion, second] = similar.filter(account => !isBound(account, getDeployedRbacIndex(object, context)))
      if (!suggestion) continue
      const related = [
        {
          at: atKey([...suggestion.object.path, 'metadata', 'name']),
          message: suggestion.title,
          object: suggestion.object,
        },
      ]
      const isMoved = suggestion.name === name
      const fix = isMoved ? setNamespace(subject, suggestion.namespace) : setTo([...path, 'name'], suggestion.name)
      report(
        isMoved ? 'namespace' : 'near',
        atValue(isMoved ? namespacePath(subject) : [...path, 'name']),
        { name, namespace, other: isMoved ? suggestion.namespace : suggestion.name },
        { related, fixes: second ? [] : [{ ...fix, preferred: true }] },
      )
    }
  },
})

/**
 * Checks whether the account already has a binding. If so, the unresolved subject probably means a different account.
 */
const isBound = ({ name, namespace }: KnownAccount, { boundUser }: RbacIndex): boolean =>
  boundUser(`system:serviceaccount:${namespace}:${name}`).length > 0

const isUnknownText = (text: string): boolean => text === '' || hasPlaceholder(text)

const isCertain = ({ kind, name, incomplete }: Subject, namespace: string): boolean =>
  kind === 'ServiceAccount' && !incomplete && name !== 'default' && !isUnknownText(name) && !isUnknownText(namespace)

/**
 * Finds the accounts whose name differs by a typo, a prefix or a suffix. An application's accounts often share a
 * prefix, so a prefix or suffix only counts if the namespace has exactly one account.
 */
const findSimilar = (
  writtenName: string,
  accounts: readonly KnownAccount[],
  isDeployedTogether: (otherObject: KubernetesObject) => boolean,
): KnownAccount[] =>
  accounts
    .filter(
      ({ name, object }) =>
        isNameTypo(writtenName, name) ||
        (accounts.length === 1 && isNameVariant(writtenName, name) && isDeployedTogether(object)),
    )
    // Never suggest an invalid name, because that account itself must be renamed.
    .filter(({ name }) => isDns1123Subdomain(name))

const namespacePath = ({ path, namespace }: Subject): Path => [...path, namespace === '' ? 'name' : 'namespace']

const setTo = (path: Path, value: string): FixPlan => ({
  title: `Change to "${value}"`,
  changes: [{ op: 'set', path, value }],
})

function setNamespace({ path, namespace }: Subject, value: string): FixPlan {
  if (namespace !== '') return setTo([...path, 'namespace'], value)
  return {
    title: `Add namespace: ${value}`,
    changes: [{ op: 'insert', path, key: 'namespace', value }],
  }
}
