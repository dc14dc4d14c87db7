import type { ApiRequest } from '../../../../api/request.ts'
import type { KubernetesObject } from '../../../../objects/object.ts'
import { normalizeRequest, type RequestAttributes } from '../../../../request/model/normalize.ts'
import type { CheckContext } from '../../../contract/context.ts'
import type { RbacIndex } from '../../evaluate/rbac-index.ts'
import { evaluateBucketBinding } from '../../evaluate/sdewan/evaluate-binding.ts'
import type { AnnotationPreview, BucketResult, EvaluatedBinding, GuardedWrite } from '../../evaluate/sdewan/results.ts'
import { allowedBucketPatterns } from '../../evaluate/sdewan/writable.ts'
import type { IndexedRole } from '../../model/model.ts'
import { type Annotation, readBucketAnnotation } from '../../model/sdewan/annotation.ts'
import { type BucketNames, resolveBucketNames, SDEWAN } from '../../model/sdewan/names.ts'
import { previewAnnotation } from './preview.ts'
import { buildAllowedWriteSteps, buildWebhookBindingSteps, buildWebhookStep } from './steps.ts'
import { createLabelLookup, type LabelsOf } from './stored-labels.ts'

export interface BucketEvaluator {
  /** undefined if nothing indicates such a webhook: neither a role with the annotation nor a request for its group. */
  evaluate(request: ApiRequest, rbacAllows: boolean): BucketResult | undefined
  /** The decision if this role were bound to the user; undefined if the webhook would not read its annotation. */
  preview(request: ApiRequest, role: IndexedRole): AnnotationPreview | undefined
}

/**
 * Creates the evaluator that simulates the SD-EWAN label-permission webhook. After RBAC, the webhook allows a write
 * only if an annotation on one of the user's roles lists the object's label value, its "bucket". `guarded` are the
 * objects of the webhook's API group, in which labels are looked up.
 */
export function createBucketEvaluator(
  index: RbacIndex,
  guarded: readonly KubernetesObject[],
  { bucketPermission }: Pick<CheckContext, 'bucketPermission'>,
): BucketEvaluator {
  const names = resolveBucketNames(bucketPermission)
  const annotationByRole = new Map<IndexedRole, Annotation | undefined>()
  const readAnnotation = (role: IndexedRole): Annotation | undefined => {
    if (!annotationByRole.has(role)) annotationByRole.set(role, readBucketAnnotation(role.object, names.annotation))
    return annotationByRole.get(role)
  }
  const hasAnnotatedRoles = index.roles.some(role => readAnnotation(role) !== undefined)
  const labelsOf = createLabelLookup(guarded, names)
  const toGuardedWrite = (apiRequest: ApiRequest) => {
    const request = normalizeRequest(apiRequest)
    // The object's name counts even if it is only in the body of a create request.
    const labels = apiRequest.labels ?? labelsOf({ ...request, name: apiRequest.name ?? '' })
    const { user = '', groups, resource, namespace } = request
    const write: GuardedWrite = { user, groups, resource, namespace, bucket: labels?.[names.label] ?? '', names }
    return { write, labels }
  }
  return {
    evaluate(apiRequest, rbacAllows) {
      const request = normalizeRequest(apiRequest)
      if (!hasAnnotatedRoles && (request.apiGroup !== names.group || !request.resourceRequest)) return undefined
      const earlyResult = decideWithoutLabels(request, rbacAllows, names)
      if (earlyResult) return earlyResult
      const { write, labels } = toGuardedWrite(apiRequest)
      const { bucket, resource } = write
      const previousBucket = formerBucket(apiRequest, labelsOf, names)
      const bindings = index.bindings.flatMap(
        binding => evaluateBucketBinding(binding, write, index, readAnnotation) ?? [],
      )
      // Unknown labels do not matter if the user may write every bucket.
      const wildcardBinding = !labels && bindings.find(evaluation => allowedBucketPatterns(evaluation).includes('*'))
      if (wildcardBinding) return buildWildcardResult(wildcardBinding.roleTitle, resource)
      if (bucket === '') return withBucketChangeNote(unlabelled(names, labels !== undefined), bucket, previousBucket)
      return withBucketChangeNote(evaluateWrite(write, bindings), bucket, previousBucket)
    },
    preview(apiRequest, role) {
      if (decideWithoutLabels(normalizeRequest(apiRequest), true, names)) return undefined
      const { write, labels } = toGuardedWrite(apiRequest)
      return labels && write.bucket === '' ? undefined : previewAnnotation(role, readAnnotation(role), write)
    },
  }
}

/** The label of the stored object that an update changes, if the request or the files show it. */
function formerBucket(given: ApiRequest, labelsOf: LabelsOf, { label }: BucketNames): string | undefined {
  if (given.verb !== 'update' && given.verb !== 'patch') return undefined
  const labels = given.oldLabels ?? (given.labels && labelsOf(normalizeRequest(given)))
  return labels?.[label]
}

/**
 * Adds a note if an allowed update changes the bucket. Only the new label is checked, so a user can take over an object
 * from another bucket.
 */
function withBucketChangeNote(result: BucketResult, bucket: string, previousBucket: string | undefined): BucketResult {
  if (!result.outcome.allowed || !previousBucket || previousBucket === bucket) return result
  const note = `; it was in bucket ${previousBucket} before, but for an update only the new label is checked`
  const { outcome, steps } = result
  const [first, ...rest] = steps
  return {
    ...result,
    outcome: { ...outcome, reason: outcome.reason + note },
    steps: first ? [{ ...first, reason: first.reason + note }, ...rest] : steps,
  }
}

const WRITES: ReadonlySet<string> = new Set(['create', 'update', 'patch', 'delete', 'deletecollection'])

/**
 * Returns the webhook's result if it does not depend on the object's labels: the webhook is not called, the user is a
 * cluster administrator, or the verb is deletecollection.
 */
function decideWithoutLabels(
  request: RequestAttributes,
  rbacAllows: boolean,
  names: BucketNames,
): BucketResult | undefined {
  const isGuarded = request.apiGroup === names.group
  if (!rbacAllows)
    return buildSimpleResult('rbac', 'not-reached', false, 'not called, because RBAC denies the request', isGuarded)
  const notCalledReason = notCalled(request, names)
  if (notCalledReason !== undefined)
    return buildSimpleResult('not-called', 'not-called', true, notCalledReason, isGuarded)
  const { groups } = request
  if (groups.includes('system:masters') && groups.includes('system:authenticated')) {
    return buildSimpleResult(
      'cluster-admin',
      'allow',
      true,
      'members of system:masters who are also in system:authenticated can write everything',
    )
  }
  if (request.verb !== 'deletecollection') return undefined
  const reason =
    'the admission review of each object has no name, so the webhook cannot fetch the object and returns an error'
  return buildSimpleResult('webhook-error', 'error', false, reason)
}

/** Why the webhook is not called; undefined if it is called. */
function notCalled(
  { apiGroup, resource, subresource, verb }: RequestAttributes,
  names: BucketNames,
): string | undefined {
  if (apiGroup !== names.group) return `the webhook only guards ${names.group}`
  if (!WRITES.has(verb)) return `the webhook is not called for ${verb}, so RBAC alone decides`
  if (subresource !== '') return `the webhook is not called for subresources such as ${resource}/${subresource}`
  return names.resources.includes(resource) ? undefined : `the webhook is not called for ${resource}`
}

/** Builds a result that does not depend on a binding, with one trace step if `isShown`. */
function buildSimpleResult(
  decidedBy: string,
  webhook: BucketResult['outcome']['webhook'],
  allowed: boolean,
  reason: string,
  isShown = true,
): BucketResult {
  const isWebhookCalled = webhook !== 'not-reached' && webhook !== 'not-called'
  const resultIfCalled = allowed ? 'match' : 'no-match'
  const result = isWebhookCalled ? resultIfCalled : 'not-reached'
  return {
    outcome: { allowed, by: decidedBy, rbac: webhook !== 'not-reached', webhook, reason },
    steps: isShown ? [buildWebhookStep(result, reason)] : [],
    depends: false,
  }
}

function buildWildcardResult(role: string, resource: string): BucketResult {
  const result = buildSimpleResult(role, 'allow', true, `${role} allows every bucket of ${resource}`)
  return { ...result, outcome: { ...result.outcome, role } }
}

function unlabelled({ label }: BucketNames, isKnown: boolean): BucketResult {
  const reason = isKnown
    ? `the object has no label ${label}, so RBAC alone decides who can write it`
    : `the object's labels are unknown; without ${label}, RBAC alone decides who can write it`
  const evaluated = buildSimpleResult('unlabelled', 'allow', true, reason)
  return isKnown ? evaluated : { ...evaluated, steps: [buildWebhookStep('depends', reason)], depends: true }
}

/** Checks the user's RoleBindings first, then the ClusterRoleBindings; the first one that allows the write decides. */
function evaluateWrite(write: GuardedWrite, evaluations: readonly EvaluatedBinding[]): BucketResult {
  const { user, resource, bucket, names } = write
  const bindings = [
    ...evaluations.filter(({ binding }) => binding.namespace !== ''),
    ...evaluations.filter(isOfCluster),
  ]
  const decidingIndex = bindings.findIndex(({ result }) => result === 'allows')
  const decidingBinding = bindings[decidingIndex]
  if (decidingBinding) {
    const by = decidingBinding.roleTitle
    const reason = `${by} allows bucket ${bucket} of ${resource}`
    return {
      outcome: { allowed: true, by, role: by, rbac: true, webhook: 'allow', reason },
      steps: buildAllowedWriteSteps(bindings, decidingIndex, reason),
      depends: false,
    }
  }
  const isUncertain = bindings.some(({ result }) => result === 'unknown')
  const reason = `no role bound to ${user} by name has an annotation that allows bucket ${bucket} of ${resource}`
  // The name of a webhook for another group is unknown.
  const message = names.group === SDEWAN.group && { message: `${DENIED}: User(${user}) don't have the permission` }
  return {
    outcome: { allowed: false, by: 'webhook-denied', rbac: true, webhook: 'deny', reason, ...message },
    steps: buildWebhookBindingSteps(bindings, reason, isUncertain),
    depends: isUncertain,
    ...(!isUncertain && { denied: write }),
  }
}

const DENIED = 'admission webhook "validate-sdewan-bucket.akraino.org" denied the request'

const isOfCluster = ({ binding }: EvaluatedBinding): boolean => binding.namespace === ''
