import { memoize } from '../../../../base/memoize.ts'
import { listAnd } from '../../../../base/wording.ts'
import type { IndexedRole, PolicyRule } from '../../model/model.ts'
import { readBucketAnnotation } from '../../model/sdewan/annotation.ts'
import type { BucketNames } from '../../model/sdewan/names.ts'
import { grantsWrites, ruleHasGuardedGroup } from '../../model/sdewan/own-resources.ts'
import type { RbacIndex } from '../rbac-index.ts'
import { evaluateBucketBinding } from './evaluate-binding.ts'
import type { EvaluatedBinding } from './results.ts'

/** How the webhook limits a rule that is granted in a namespace ("" for all): "writable buckets: ward and lab". */
export type BucketLimits = (rule: PolicyRule, namespace: string) => string[]

/**
 * Returns a function that describes which buckets the user can write with a rule. The annotations of all the user's
 * roles count, not only the annotation of the rule's own role.
 */
export function createBucketLimits(
  user: string,
  groups: readonly string[],
  index: RbacIndex,
  names: BucketNames,
): BucketLimits {
  if (groups.includes('system:masters') && groups.includes('system:authenticated')) return () => []
  const readAnnotation = memoize((role: IndexedRole) => readBucketAnnotation(role.object, names.annotation))
  const hasAnnotatedRoles = index.roles.some(role => readAnnotation(role) !== undefined)
  const resourceEvaluations = names.resources.map(resource => ({
    resource,
    bindings: index.bindings.flatMap(binding => {
      const write = { user, groups, resource, namespace: binding.namespace, bucket: '', names }
      return evaluateBucketBinding(binding, write, index, readAnnotation) ?? []
    }),
  }))
  return (rule, namespace) => {
    if (
      !grantsWrites(rule) ||
      !(hasAnnotatedRoles ? ruleHasGuardedGroup(rule, names) : rule.apiGroups.includes(names.group))
    )
      return []
    const ruleEvaluations = resourceEvaluations.filter(
      ({ resource }) => rule.resources.includes(resource) || rule.resources.includes('*'),
    )
    const evaluationsByBuckets = Map.groupBy(ruleEvaluations, ({ bindings }) => formatBuckets(bindings, namespace))
    return Array.from(evaluationsByBuckets, ([buckets, evaluations]) => {
      const coversWholeRule = evaluations.length === rule.resources.length && !rule.resources.includes('*')
      return `writable buckets${coversWholeRule ? '' : ` of ${listAnd(evaluations.map(({ resource }) => resource))}`}: ${buckets}`
    })
  }
}

export const UNKNOWN_BUCKETS = 'what a template fills in'

function formatBuckets(bindings: readonly EvaluatedBinding[], namespace: string): string {
  const buckets = bindings.flatMap(evaluated => {
    const patterns = evaluated.result === 'unknown' ? [UNKNOWN_BUCKETS] : allowedBucketPatterns(evaluated)
    const where = evaluated.binding.namespace
    if (where === '' || where === namespace) return patterns
    return namespace === '' ? patterns.map(pattern => `${pattern} (in ${where})`) : []
  })
  return buckets.length === 0 ? 'none' : listAnd([...new Set(buckets)])
}

/** The patterns of all buckets that the binding allows for the judged resource. */
export const allowedBucketPatterns = ({ result, entries }: EvaluatedBinding): string[] =>
  result === 'allows' || result === 'no entry'
    ? entries.flatMap(({ entry, keyFits }) => (keyFits ? entry.values.flatMap(({ pattern }) => pattern || []) : []))
    : []
