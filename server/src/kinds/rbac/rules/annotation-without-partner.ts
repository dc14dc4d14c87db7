import { deref, fieldOf } from '../../../yaml/fields.ts'
import { atKey } from '../../../yaml/path.ts'
import { defineRule } from '../../rule.ts'
import { annotationsOf } from '../annotations/annotations-of.ts'
import { accountExample } from '../annotations/examples.ts'
import { knownAnnotation } from '../annotations/table.ts'
import type { RbacContext } from '../rbac-context.ts'

export default defineRule<RbacContext>()({
  id: 'rbac/annotation-without-partner',
  severity: 'warning',
  docs: {
    finds: 'An annotation that has no effect because a related annotation or label is missing.',
    why: 'The settings of an AWS role, the weight of a Helm hook and the name of a Helm release are read only together with the annotation that they belong to. Helm adopts an object only if both release annotations and the label app.kubernetes.io/managed-by: Helm are set.',
    ignores: 'For the settings of a Helm hook the severity is information, because Helm still installs the object.',
    fixes: 'Adds the label.',
    bad: accountExample('eks.amazonaws.com/token-expiration: "86400"'),
    good: accountExample(
      'eks.amazonaws.com/role-arn: arn:aws:iam::123456789012:role/uploads',
      'eks.amazonaws.com/token-expiration: "86400"',
    ),
  },
  messages: {
    partner: '{key} has no effect without {needs}.',
    label: 'Helm cannot adopt this object: the label app.kubernetes.io/managed-by: Helm is missing.',
    list: 'helm.sh/resource-policy has no effect here, because Helm does not read it inside a List.',
  },
  check({ model, object }, { report }) {
    const { metadata } = model
    if (metadata.partial) return
    const all = annotationsOf(model)
    for (const { key, path } of all) {
      const needs = knownAnnotation(key)?.needs
      if (needs === undefined || metadata.annotations.has(needs)) continue
      report('partner', atKey(path), { key, needs }, { severity: needs === 'helm.sh/hook' ? 'information' : 'warning' })
    }
    const release = all.find(({ key }) => key === RELEASE)
    if (release && metadata.annotations.has(RELEASE_NAMESPACE) && metadata.labels.get(MANAGED_BY) !== 'Helm') {
      const labels = [...metadata.path, 'labels']
      const isThere = metadata.labels.has(MANAGED_BY)
      const changes = isThere
        ? [{ op: 'set' as const, path: [...labels, MANAGED_BY], value: 'Helm' }]
        : metadata.labels.size > 0
          ? [{ op: 'insert' as const, path: labels, key: MANAGED_BY, value: 'Helm' }]
          : [{ op: 'insert' as const, path: metadata.path, key: 'labels', value: { [MANAGED_BY]: 'Helm' } }]
      report('label', atKey(release.path), {}, { fixes: [{ title: `Add ${MANAGED_BY}: Helm`, changes }] })
    }
    const policy = all.find(({ key }) => key === 'helm.sh/resource-policy')
    const outer = deref(object.document.root)
    const isInList = object.path.length > 0 && outer?.type === 'mapping' && fieldOf(outer, 'items') !== undefined
    if (policy && isInList) report('list', atKey(policy.path))
  },
})

const RELEASE = 'meta.helm.sh/release-name'
const RELEASE_NAMESPACE = 'meta.helm.sh/release-namespace'
const MANAGED_BY = 'app.kubernetes.io/managed-by'
