import { defineRule } from '../../contract/rule.ts'
import { findLeftoverMetadata } from '../analysis/annotations/left-overs.ts'
import type { RbacContext } from '../analysis/rbac-context.ts'
import { clusterRoleExample } from './annotation-examples.ts'

export default defineRule<RbacContext>()({
  id: 'rbac/annotation-left-over',
  preset: 'tidy',
  severity: 'hint',
  docs: {
    finds: 'Generated metadata that was copied from a cluster into a file.',
    why: 'The output of "kubectl get -o yaml" contains labels and annotations that tools have added. Examples are kubectl\'s last-applied-configuration, Argo CD\'s tracking ID, and the label that marks the default roles of Kubernetes. In a manifest, these values are out of date or wrong.',
    exceptions: [
      'The label kubernetes.io/bootstrapping is on one of the default roles of Kubernetes, where it belongs.',
    ],
    fixes: 'The quick fix removes the label or annotation.',
    bad: clusterRoleExample('annotations:', '  kubectl.kubernetes.io/last-applied-configuration: "{}"'),
    good: clusterRoleExample(),
  },
  messages: {
    'last-applied':
      'kubectl sets this annotation on each apply. In a file it contains old values, which can make a later apply change the wrong fields.',
    bootstrapping:
      'Only the default roles of Kubernetes have this label. It was probably copied from a cluster: remove it.',
    tracking:
      'This Argo CD tracking ID belongs to another object. It was probably copied from a cluster: remove it, because Argo CD sets its own.',
    local: '{key} is for internal use by kustomize or kpt and has no effect in a cluster.',
    deprecated:
      '{key} is deprecated in Kubernetes 1.32 and later. Use separate namespaces to limit which Secrets pods can mount.',
  },
  check({ model }, { report, version }) {
    for (const { type, at, key } of findLeftoverMetadata(model, version)) {
      const changes = [{ op: 'remove' as const, path: at.path }]
      const fixes = type === 'deprecated' ? [] : [{ title: `Remove ${key}`, preferred: true, changes }]
      report(type, at, { key }, { fixes, ...(type === 'bootstrapping' && { tags: ['unnecessary'] }) })
    }
  },
})
