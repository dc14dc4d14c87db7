/** Finds the gaps that can change an answer. */

import type { AnalyzerId } from '../../analyzers/explanation.ts'
import type { GapQuestion, Subject } from '../../analyzers/reads.ts'
import { isNamedSubject } from '../../analyzers/reads.ts'
import type { ConnectionOutcome } from '../../api/explanation.ts'
import type { Request } from '../../api/request.ts'
import { canScopeHold, type Gap, IN_ALL_NAMESPACES, scopeOfDestination } from '../../cluster/gap.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { readObjectName } from '../kustomize/resource.ts'
import type { Target } from '../target.ts'
import { READS } from '../target-selection/contents.ts'
import { findMatches, listDeclaredSubjects, targetsContaining } from '../target-selection/subjects.ts'

export interface QueryWithOutcome {
  analyzer: AnalyzerId
  subjects: readonly Subject[]
  /** Absent for a list. */
  request?: Request | undefined
  /** The answer without the gaps. */
  connection?: ConnectionOutcome | undefined
}

/**
 * The gaps that can change an answer. `kinds` are those that the answer reads. A gap whose name is a part of a subject's
 * name is likely the cause, and comes first.
 */
export function findRelevantGaps(targets: readonly Target[], kinds: readonly string[], query: QueryWithOutcome): Gap[] {
  const { analyzer, subjects } = query
  if (targets.every(({ gaps }) => gaps.length === 0)) return []
  const candidates = settleScopes(targets, subjects).filter(
    gap =>
      canScopeHold(gap.scope, { kinds }) && (gap.cause.type !== 'dependency' || canHaveSubject(gap, subjects, targets)),
  )
  const question: GapQuestion = {
    ...query,
    namespacesOf: subject => listPossibleNamespaces(subject, targets),
    listPodNamespaces: () =>
      targets
        .flatMap(listDeclaredSubjects)
        .flatMap(({ type, namespace }) => (type === 'pods' && namespace !== '' ? namespace : [])),
  }
  const gaps = READS[analyzer]?.findDecidingGaps(candidates, question) ?? candidates
  const isLikely = ({ object }: Gap) =>
    object && subjects.some(({ name }) => name?.includes(readObjectName(object).name || '/'))
  return [...gaps.filter(isLikely), ...gaps.filter(gap => !isLikely(gap))]
}

/**
 * Whether an object whose values are unknown can matter: it is in a namespace of the question, or it is cluster-scoped and
 * its text names a subject.
 */
export function isNearSubjects(object: KubernetesObject, targets: readonly Target[], query: QueryWithOutcome): boolean {
  const { subjects, request } = query
  const namespace = readObjectName(object)[object.kind === 'Namespace' ? 'name' : 'namespace']
  if (subjects.length === 0) return true
  if (namespace === '') return subjects.some(({ name }) => name && object.document.text.includes(name))
  if (request && 'verb' in request) return namespace === request.namespace
  const namespaces = subjects.flatMap(subject => listPossibleNamespaces(subject, targets))
  return canScopeHold(scopeOfDestination(namespace), { namespaces })
}

/** "" means any namespace. */
function listPossibleNamespaces(subject: Subject, targets: readonly Target[]): string[] {
  if (subject.namespace) return [subject.namespace]
  const namespaces = targets.flatMap(target => findMatches(subject, target)).map(({ namespace }) => namespace)
  return namespaces.length > 0 ? namespaces : ['']
}

/**
 * Whether a gap can contain what the question names. A missing dependency of a chart is only a gap for its own
 * workloads and accounts, which no file shows.
 */
function canHaveSubject(gap: Gap, subjects: readonly Subject[], targets: readonly Target[]): boolean {
  const named = subjects.filter(isNamedSubject)
  const isUnknown = (subject: Subject) => targets.every(target => findMatches(subject, target).length === 0)
  return (
    named.length === 0 ||
    named.some(
      subject =>
        ['account', 'pods'].includes(subject.type) &&
        canScopeHold(gap.scope, { namespaces: [subject.namespace ?? ''] }) &&
        isUnknown(subject),
    )
  )
}

/**
 * Settles the scopes of the gaps whose namespace the files do not name. What the question names must come from somewhere, so
 * if no target has it, such a gap can be anywhere. Otherwise it stays with the objects around it.
 */
function settleScopes(targets: readonly Target[], subjects: readonly Subject[]): Gap[] {
  const targetsBySubject = subjects
    .filter(subject => subject.namespace || isNamedSubject(subject))
    .map(subject => targetsContaining(subject, targets))
  const areSubjectsKnown = targetsBySubject.length > 0 && targetsBySubject.every(({ length }) => length > 0)
  const inAllNamespaces = (gap: Gap): Gap => ({ ...gap, scope: { ...gap.scope, ...IN_ALL_NAMESPACES } })
  return targets.flatMap(target =>
    target.gaps.flatMap(gap => {
      const { type } = gap.scope.namespaces
      if (type === 'destination' || type === 'all') return gap
      if (!areSubjectsKnown) return inAllNamespaces(gap)
      if (type === 'nearby') return gap
      return targetsBySubject.some(containing => containing.includes(target)) ? inAllNamespaces(gap) : []
    }),
  )
}
