import { findPodPath } from '../../../cluster/pod-places.ts'
import type { Workload } from '../../../cluster/workload.ts'
import { findNearestWord } from '../../../kubernetes/nearest.ts'
import { readObjectMeta } from '../../../objects/object-meta.ts'
import { createReader, type StructReader } from '../../../objects/struct-reader.ts'
import type { Change } from '../../../yaml/change.ts'
import { deref, fieldOf } from '../../../yaml/fields.ts'
import { atKey } from '../../../yaml/path.ts'
import { defineCheck, defineRule } from '../../contract/rule.ts'
import { listRbacAnnotations } from '../analysis/annotations/annotations-of.ts'
import { findKnownAnnotation, isOnlyForAccounts, KNOWN_ANNOTATIONS, MISTAKEN } from '../analysis/annotations/table.ts'
import type { RbacContext } from '../analysis/rbac-context.ts'
import { moveMetadataEntry } from '../analysis/sdewan/move-annotation.ts'
import { accountExample, clusterRoleExample } from './annotation-examples.ts'

const misspelled = defineCheck<RbacContext>()({
  messages: {
    found: '{key} has no effect. Did you mean {suggestion}?',
  },
  check({ model }, { report }) {
    const annotations = listRbacAnnotations(model)
    for (const { key, path } of annotations) {
      if (findKnownAnnotation(key) || OTHERS.has(key)) continue
      const suggestion = MISTAKEN.get(key)?.key ?? findNearestWord(key, NAMES)
      if (suggestion === undefined) continue
      const isThere = annotations.some(annotation => annotation.key === suggestion)
      const changes = [{ op: 'rename' as const, path, to: suggestion }]
      const fixes = isThere ? [] : [{ title: `Rename to ${suggestion}`, preferred: true, changes }]
      report('found', atKey(path), { key, suggestion }, { fixes })
    }
  },
})

const NAMES = KNOWN_ANNOTATIONS.map(({ key }) => key).filter(key => !key.endsWith('.'))

/** Correct names that resemble others. */
const OTHERS: ReadonlySet<string> = new Set(['argocd.argoproj.io/hooks-enabled'])

const wrongKind = defineCheck<RbacContext>()({
  messages: {
    found: '{key} has no effect on a {kind}. It belongs on {belongs}.',
    use: 'azure.workload.identity/use has no effect here: version 1.0 and later of the webhook reads it on pods. It belongs in the pod template.',
  },
  check({ model }, { report }) {
    for (const { key, path, holder } of listRbacAnnotations(model)) {
      const known = findKnownAnnotation(key)
      if (!known || known.label || known.on.includes(holder)) continue
      // On the account itself, it only repeats the name.
      const isHarmless = key === 'kubernetes.io/service-account.name' && holder === 'ServiceAccount'
      report(
        'found',
        atKey(path),
        { key, belongs: known.belongs, kind: holder },
        { severity: isHarmless ? 'hint' : 'warning' },
      )
    }
    if (model.kind !== 'ServiceAccount' || !model.metadata.labels.has(USE)) return
    report('use', atKey([...model.metadata.path, 'labels', USE]), {}, { severity: 'hint' })
  },
})

const USE = 'azure.workload.identity/use'

const labelAsAnnotation = defineCheck<RbacContext>()({
  messages: {
    found: '{key} has no effect as an annotation. It is a label and belongs on {belongs}.',
  },
  check({ model, object }, { report }) {
    for (const { key, path, holder } of listRbacAnnotations(model)) {
      const known = findKnownAnnotation(key)
      if (!known?.label) continue
      const canMove = known.on.includes(holder) && !model.metadata.labels.has(key)
      const fixes = canMove
        ? [{ title: 'Move to metadata.labels', preferred: true, changes: moveMetadataEntry(object, 'labels', path) }]
        : []
      report('found', atKey(path), { key, belongs: known.belongs }, { fixes })
    }
  },
})

const withoutPartner = defineCheck<RbacContext>()({
  messages: {
    partner: '{key} has no effect without {needs}.',
    label: 'Helm cannot adopt this object: the label app.kubernetes.io/managed-by: Helm is missing.',
    list: 'helm.sh/resource-policy has no effect here, because Helm does not read it inside a List.',
  },
  check({ model, object }, { report }) {
    const { metadata } = model
    if (metadata.incomplete || metadata.hasUnknownAnnotations) return
    const annotations = listRbacAnnotations(model)
    for (const { key, path } of annotations) {
      const needs = findKnownAnnotation(key)?.needs
      if (needs === undefined || metadata.annotations.has(needs)) continue
      report('partner', atKey(path), { key, needs }, { severity: needs === 'helm.sh/hook' ? 'information' : 'warning' })
    }
    const release = annotations.find(({ key }) => key === RELEASE)
    if (release && metadata.annotations.has(RELEASE_NAMESPACE) && metadata.labels.get(MANAGED_BY) !== 'Helm') {
      const changes = [setManagedByHelm(metadata)]
      report('label', atKey(release.path), {}, { fixes: [{ title: `Add ${MANAGED_BY}: Helm`, changes }] })
    }
    const policy = annotations.find(({ key }) => key === 'helm.sh/resource-policy')
    const outer = deref(object.document.root)
    const isInList = object.path.length > 0 && outer?.type === 'mapping' && fieldOf(outer, 'items') !== undefined
    if (policy && isInList) report('list', atKey(policy.path))
  },
})

function setManagedByHelm({ path, labels }: RbacContext['model']['metadata']): Change {
  if (labels.has(MANAGED_BY)) return { op: 'set', path: [...path, 'labels', MANAGED_BY], value: 'Helm' }
  if (labels.size > 0) return { op: 'insert', path: [...path, 'labels'], key: MANAGED_BY, value: 'Helm' }
  return { op: 'insert', path, key: 'labels', value: { [MANAGED_BY]: 'Helm' } }
}

const RELEASE = 'meta.helm.sh/release-name'
const RELEASE_NAMESPACE = 'meta.helm.sh/release-namespace'
const MANAGED_BY = 'app.kubernetes.io/managed-by'

const rule = defineRule<RbacContext>()({
  id: 'rbac/annotation-without-effect',
  severity: 'warning',
  docs: {
    finds: 'A well-known annotation that no tool reads as written, for example because it is on the wrong object.',
    why: [
      'kube-apiserver stores any annotation, but each tool looks for an exact key on a particular kind of object. For example, the annotation for a cloud identity works on a ServiceAccount, but not on a role, a pod or a Deployment. The keys for ClusterRole aggregation work only as labels.',
      'Some annotations also need a second annotation on the same object. For example, helm.sh/hook-weight has no effect without helm.sh/hook.',
    ].join('\n\n'),
    exceptions: [
      'The annotation is on a pod, and its tool reads it from pods as well as from service accounts. An example is eks.amazonaws.com/token-expiration.',
    ],
    fixes:
      "The quick fix corrects the annotation's key, moves the annotation to metadata.labels, or adds the label that Helm needs to adopt the object.",
    bad: [
      accountExample(
        'iam.gke.io/gcp-serviceaccount: uploads@shop.iam.gserviceaccount.com',
        'eks.amazonaws.com/token-expiration: "86400"',
      ),
      clusterRoleExample('annotations:', '  rbac.authorization.k8s.io/aggregate-to-view: "true"'),
    ].join('---\n'),
    good: [
      accountExample('iam.gke.io/gcp-service-account: uploads@shop.iam.gserviceaccount.com'),
      clusterRoleExample('labels:', '  rbac.authorization.k8s.io/aggregate-to-view: "true"'),
    ].join('---\n'),
  },
  checks: [misspelled, wrongKind, labelAsAnnotation, withoutPartner],
})

export default rule

/** The same rule for the metadata of a workload, of its pods, and of the jobs of a CronJob. */
export const annotationsOnWorkload = defineRule<Workload>()({
  ...rule,
  messages: {
    found: '{key} has no effect on a {holder}. It belongs on {belongs}.',
  },
  check({ object, kind }, { report }) {
    const steps = findPodPath(object) ?? []
    let reader: StructReader | undefined = createReader(object.root, object.path)
    for (let depth = 0; reader; depth++) {
      const step: string | undefined = steps[depth]
      const isPod = step === undefined
      const templateKind = isPod ? 'pod template' : 'job template'
      const holder = depth === 0 ? kind : templateKind
      const { annotations, path } = readObjectMeta(reader)
      for (const key of annotations.keys()) {
        const known = findKnownAnnotation(key)
        if (!known || known.label || (known.isReadOnPods ? isPod : !isOnlyForAccounts(known))) continue
        report('found', atKey([...path, 'annotations', key]), { key, holder, belongs: known.belongs })
      }
      reader = isPod ? undefined : reader.struct(step)
    }
  },
})
