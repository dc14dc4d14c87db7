/** Finds the gaps that can change an answer. */

import type { AnalyzerId } from '../../analyzers/explanation.ts'
import type { GapQuestion, Subject } from '../../analyzers/reads.ts'
import { isNamedSubject } from '../../analyzers/reads.ts'
import type { ConnectionOutcome } from '../../api/explanation.ts'
import type { Request } from '../../api/request.ts'
import { canScopeHold, type Gap, IN_ALL_NAMESPACES, scopeOfDestination } from '../../cluster/gap.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { READS } from '../choice/contents.ts'
import { deploymentsContaining, findMatches, listDeclaredSubjects } from '../choice/subjects.ts'
import type { Deployment } from '../deployment.ts'
import { readObjectName } from '../kustomize/resource.ts'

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
export function findRelevantGaps(
  deployments: readonly Deployment[],
  kinds: readonly string[],
  query: QueryWithOutcome,
): Gap[] {
  const { analyzer, subjects } = query
  if (deployments.every(({ gaps }) => gaps.length === 0)) return []
  const candidates = settleScopes(deployments, subjects).filter(
    gap =>
      canScopeHold(gap.scope, { kinds }) &&
      (gap.cause.type !== 'dependency' || canHaveSubject(gap, subjects, deployments)),
  )
  const question: GapQuestion = {
    ...query,
    namespacesOf: subject => listPossibleNamespaces(subject, deployments),
    listPodNamespaces: () =>
      deployments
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
export function isNearSubjects(
  object: KubernetesObject,
  deployments: readonly Deployment[],
  query: QueryWithOutcome,
): boolean {
  const { subjects, request } = query
  const namespace = readObjectName(object)[object.kind === 'Namespace' ? 'name' : 'namespace']
  if (subjects.length === 0) return true
  if (namespace === '') return subjects.some(({ name }) => name && object.document.text.includes(name))
  if (request && 'verb' in request) return namespace === request.namespace
  const namespaces = subjects.flatMap(subject => listPossibleNamespaces(subject, deployments))
  return canScopeHold(scopeOfDestination(namespace), { namespaces })
}

/** "" means any namespace. */
function listPossibleNamespaces(subject: Subject, deployments: readonly Deployment[]): string[] {
  if (subject.namespace) return [subject.namespace]
  const namespaces = deployments
    .flatMap(deployment => findMatches(subject, deployment))
    .map(({ namespace }) => namespace)
  return namespaces.length > 0 ? namespaces : ['']
}

/**
 * Whether a gap can contain what the question names. A missing dependency of a chart is only a gap for its own
 * workloads and accounts, which no file shows.
 */
function canHaveSubject(gap: Gap, subjects: readonly Subject[], deployments: readonly Deployment[]): boolean {
  const named = subjects.filter(isNamedSubject)
  const isUnknown = (subject: Subject) => deployments.every(deployment => findMatches(subject, deployment).length === 0)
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
 * if no deployment has it, such a gap can be anywhere. Otherwise it stays with the objects around it.
 */
function settleScopes(deployments: readonly Deployment[], subjects: readonly Subject[]): Gap[] {
  const deploymentsBySubject = subjects
    .filter(subject => subject.namespace || isNamedSubject(subject))
    .map(subject => deploymentsContaining(subject, deployments))
  const areSubjectsKnown = deploymentsBySubject.length > 0 && deploymentsBySubject.every(({ length }) => length > 0)
  const inAllNamespaces = (gap: Gap): Gap => ({ ...gap, scope: { ...gap.scope, ...IN_ALL_NAMESPACES } })
  return deployments.flatMap(deployment =>
    deployment.gaps.flatMap(gap => {
      const { type } = gap.scope.namespaces
      if (type === 'destination' || type === 'all') return gap
      if (!areSubjectsKnown) return inAllNamespaces(gap)
      if (type === 'nearby') return gap
      return deploymentsBySubject.some(containing => containing.includes(deployment)) ? inAllNamespaces(gap) : []
    }),
  )
}
