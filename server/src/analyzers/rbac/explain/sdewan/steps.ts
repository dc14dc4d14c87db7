import { atKey, atValue, type Place } from '../../../../yaml/path.ts'
import type { StepDraft } from '../../../contract/explanation.ts'
import { formatValueMismatch, quoteIfNeeded } from '../../../shared/quoting.ts'
import { entryAllowsBucket } from '../../evaluate/sdewan/evaluate-binding.ts'
import type { BindingResult, EvaluatedBinding, EvaluatedEntry } from '../../evaluate/sdewan/results.ts'

const LABEL = 'Webhook'

const TOP: Place = { path: [], part: 'value' }

/** A step that shows only its result. */
export const buildWebhookStep = (result: StepDraft['result'], reason: string): StepDraft => ({
  label: LABEL,
  result,
  reason,
  at: TOP,
})

/** Builds the webhook's trace for an allowed write. Bindings after `decidingIndex` are shown as not checked. */
export function buildAllowedWriteSteps(
  bindings: readonly EvaluatedBinding[],
  decidingIndex: number,
  reason: string,
): StepDraft[] {
  const checkedSteps = bindings.slice(0, decidingIndex + 1).map(evaluatedBindingStep)
  const skippedSteps = bindings.slice(decidingIndex + 1).map(
    ({ binding }): StepDraft => ({
      role: 'policy',
      subject: LABEL,
      label: binding.title,
      result: 'not-reached',
      reason: 'not checked',
      object: binding.object,
      at: atKey([...binding.model.path, 'roleRef']),
    }),
  )
  return [
    {
      ...buildWebhookStep('match', reason),
      role: 'group',
      ...locateRoleRef(bindings[decidingIndex]),
      steps: [...checkedSteps, ...skippedSteps],
    },
  ]
}

/** Builds the webhook's trace for a write that no binding is known to allow. */
export function buildWebhookBindingSteps(
  bindings: readonly EvaluatedBinding[],
  reason: string,
  depends: boolean,
): StepDraft[] {
  const result = depends ? 'depends' : 'no-match'
  return [
    {
      ...buildWebhookStep(result, reason),
      role: 'group',
      ...locateRoleRef(bindings[0]),
      steps: bindings.map(evaluatedBindingStep),
    },
  ]
}

const locateRoleRef = (evaluated: EvaluatedBinding | undefined): Pick<StepDraft, 'object' | 'at'> =>
  evaluated
    ? { object: evaluated.binding.object, at: atKey([...evaluated.binding.model.path, 'roleRef']) }
    : { at: TOP }

/** The webhook's result for a binding, in words that follow its name. */
const REASONS: Readonly<Record<BindingResult, (evaluated: EvaluatedBinding) => string>> = {
  allows: ({ roleTitle }) => `grants ${roleTitle}`,
  'no role': ({ roleTitle }) => `the webhook looks for ${roleTitle}, which is not in these files`,
  'cluster role': ({ roleTitle }) =>
    `for a RoleBinding, the webhook looks for ${roleTitle}, not for the annotated ClusterRole`,
  'no annotation': ({ roleTitle }) => `${roleTitle} has no annotation`,
  unreadable: ({ roleTitle }) => `the annotation of ${roleTitle} is not valid and is ignored`,
  unknown: ({ roleTitle }) => `a template fills in the annotation of ${roleTitle}`,
  'other namespace': ({ roleTitle }) => `${roleTitle} applies only to objects in its own namespace`,
  'no entry': ({ roleTitle }) => `no entry of ${roleTitle} matches`,
  'no namespace': () =>
    "names the service account without a namespace: unlike RBAC, the webhook does not use the binding's own",
  group: () => 'is for a group, and the webhook only looks for the user name',
}

/** Results for bindings whose role might allow the write, if it were read or applied here. */
const NEAR: ReadonlySet<BindingResult> = new Set([
  'cluster role',
  'other namespace',
  'group',
  'no namespace',
  'unreadable',
])

function evaluatedBindingStep(evaluation: EvaluatedBinding): StepDraft {
  const { binding, result } = evaluation
  const annotationAllowsBucket = evaluation.entries.some(entryAllowsBucket)
  const isNearMiss =
    result === 'cluster role' ||
    result === 'unreadable' ||
    (NEAR.has(result) && annotationAllowsBucket) ||
    evaluation.entries.some(({ near }) => near)
  return {
    role: 'policy',
    subject: LABEL,
    label: binding.title,
    result: toStepResult(result, result === 'allows'),
    reason: REASONS[result](evaluation) + (isNearMiss ? ' (near miss)' : ''),
    object: binding.object,
    at: atKey([...binding.model.path, 'roleRef']),
    ...(isNearMiss && { near: true as const, brief: REASONS[result](evaluation) }),
    ...(evaluation.role && evaluation.annotation && { steps: [roleStep(evaluation)] }),
  }
}

function roleStep({ role, roleTitle, annotation, entries, result, binding }: EvaluatedBinding): StepDraft {
  const allowsBucket = entries.some(entryAllowsBucket)
  const effect = allowsBucket ? 'the annotation allows the bucket' : 'the annotation does not allow the bucket'
  const fault = result === 'unreadable' ? 'not valid' : 'ignored'
  return {
    role: 'policy',
    label: roleTitle,
    result: toStepResult(result, allowsBucket),
    reason: annotation?.grants ? effect : fault,
    object: role?.object ?? binding.object,
    at: atKey(annotation?.path ?? []),
    steps: entries.map(entry => buildBucketEntryStep(entry, annotation)),
  }
}

function toStepResult(bindingResult: BindingResult, isMatch: boolean): StepDraft['result'] {
  if (bindingResult === 'unknown') return 'depends'
  return isMatch ? 'match' : 'no-match'
}

/**
 * Builds the trace step for one annotation entry, such as "mwan3rules": ["app-*"], with a child step for each value.
 */
export function buildBucketEntryStep(evaluated: EvaluatedEntry, annotation: EvaluatedBinding['annotation']): StepDraft {
  const { entry, write, fits: valueMatches, near: isNearMiss } = evaluated
  const at = (span: { start: number; end: number }, jsonPath = entry.inside): Place =>
    annotation?.at(jsonPath, span) ?? atValue([])
  const isAllowed = entryAllowsBucket(evaluated)
  const reason = describeEntryMatch(evaluated)
  return {
    role: 'rule',
    label: quoteIfNeeded(entry.key),
    result: isAllowed ? 'match' : 'no-match',
    reason: isNearMiss ? `${reason} (near miss)` : reason,
    ...(isNearMiss && { near: true as const, brief: reason }),
    at: at(entry.node.key),
    ...(valueMatches && {
      steps: entry.values.map(
        ({ pattern, node, inside: jsonPath }, i): StepDraft => ({
          label: quoteIfNeeded(pattern ?? ''),
          result: valueMatches[i] ? 'match' : 'no-match',
          reason: valueMatches[i] ? 'matches the bucket' : formatBucketMismatch([pattern ?? ''], write.bucket),
          at: at(node, jsonPath),
        }),
      ),
    }),
  }
}

function describeEntryMatch(evaluated: EvaluatedEntry): string {
  const { entry, write, keyFits } = evaluated
  if (entry.lost) return 'the key is repeated below, and only the last one counts'
  if (!keyFits) return `is for ${formatValueMismatch([entry.key], write.resource, 'resource')}`
  if (entryAllowsBucket(evaluated)) return 'matches the resource and the bucket'
  const patterns = entry.values.map(({ pattern }) => pattern ?? '')
  return formatBucketMismatch(patterns, write.bucket)
}

const formatBucketMismatch = (patterns: readonly string[], bucket: string): string =>
  patterns.length === 0 ? 'lists no buckets' : `allows ${formatValueMismatch(patterns, bucket, 'bucket')}`
