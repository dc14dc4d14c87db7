import { atEntry } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { bindingExample } from '../../access-lists/examples.ts'
import { defineRule } from '../../contract/rule.ts'
import type { RbacContext } from '../analysis/rbac-context.ts'
import { suggestAccount } from '../analysis/subjects/known-accounts.ts'
import { isCertainSubject } from '../analysis/subjects/set-subject.ts'
import { isBindingModel } from '../model/model.ts'

export default defineRule<RbacContext>()({
  id: 'rbac/namespace-without-effect',
  preset: 'tidy',
  severity: 'hint',
  tags: ['unnecessary'],
  docs: {
    finds: 'A namespace on a subject or object that is not namespaced.',
    why: 'Users and groups do not belong to a namespace, so RBAC ignores the "namespace" of such a subject. kube-apiserver also silently drops metadata.namespace from a ClusterRole or ClusterRoleBinding. In both cases, the namespace looks like a restriction, but restricts nothing.',
    exceptions: ['The namespace is a template expression whose value Whichrule does not know.'],
    fixes: 'The quick fix removes the namespace.',
    bad: bindingExample('{kind: User, name: alice, namespace: shop}'),
    good: bindingExample('{kind: User, name: alice}'),
  },
  messages: {
    subject: 'This namespace has no effect: a {kind} is not in a namespace.',
    object: 'kube-apiserver drops this namespace, because a {kind} is cluster-scoped: {effect}.',
  },
  check(context, { report }) {
    const { model } = context
    const { kind, metadata } = model
    const remove = (path: (string | number)[]) => [
      { title: 'Remove the namespace', preferred: true, changes: [{ op: 'remove' as const, path }] },
    ]
    const isCluster = kind === 'ClusterRole' || kind === 'ClusterRoleBinding'
    if (isCluster && metadata.namespace !== '' && !hasPlaceholder(metadata.namespace)) {
      const path = [...metadata.path, 'namespace']
      const effect =
        kind === 'ClusterRole' ? 'the role exists for the whole cluster' : 'the binding grants access in all namespaces'
      report('object', atEntry(path), { kind, effect }, { fixes: remove(path) })
    }
    for (const subject of isBindingModel(model) ? model.subjects.filter(isCertainSubject) : []) {
      if (subject.kind === 'ServiceAccount' || subject.namespace === '' || hasPlaceholder(subject.namespace)) continue
      if (subject.kind !== 'User' && subject.kind !== 'Group') continue
      // The intended subject is a service account, which has a namespace: rbac/wrong-subject-kind reports it.
      if (isBindingModel(model) && suggestAccount(context, model, subject)) continue
      const path = [...subject.path, 'namespace']
      report('subject', atEntry(path), { kind: subject.kind }, { fixes: remove(path) })
    }
  },
})
