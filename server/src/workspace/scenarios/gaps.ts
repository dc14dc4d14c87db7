/** What a build could not follow, as far as it can change an answer. */

import type { AnalyzerId } from '../../analyzers/explanation.ts'
import type { ConnectionOutcome } from '../../api/explanation.ts'
import type { Request } from '../../api/request.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { isWorkload } from '../../cluster/pod-places.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { ClusterCandidate } from '../choice/candidate.ts'
import type { ClusterChoice } from '../choice/clusters.ts'
import { KINDS_READ, listPolicyKinds } from '../choice/contents.ts'
import { formatFolderTitle } from '../kustomize/kustomization.ts'
import { readObjectName } from '../kustomize/resource.ts'
import { describeUnlisted } from '../unlisted.ts'
import type { Answer, Question } from './across.ts'
import { type Asked, findDecisiveGaps, isNearAskedTargets } from './decisive-gaps.ts'
import type { Assumption } from './scenario.ts'

const allChanged = memoizeByObject(({ sources }: ClusterCandidate) =>
  [...sources.keys()].filter(object => object.changedBy !== undefined),
)

/** The objects with changes that only kustomize knows, as far as they can matter to the answers of an analyzer. */
function changedIn(candidate: ClusterCandidate, { analyzer, targets, request }: Asked): KubernetesObject[] {
  if (allChanged(candidate).length === 0) return []
  // The pods of a Service can have any name. If a workload has that of the Service, they are taken to be its pods.
  const services = targets.flatMap(({ type, name }) => {
    const named =
      type === 'pods' ? [...candidate.sources.keys()].filter(object => readObjectName(object).name === name) : []
    return named.some(isWorkload) ? [] : named.filter(({ kind }) => kind === 'Service')
  })
  const isSubject = (object: KubernetesObject) =>
    targets.length === 0 ||
    targets.some(({ name }) => name?.includes(readObjectName(object).name)) ||
    (object.kind !== 'Service' &&
      services.some(service => readObjectName(service).namespace === readObjectName(object).namespace))
  const { always = [], named } = KINDS_READ[analyzer] ?? {}
  const isElsewhere = (object: KubernetesObject) =>
    object.kind === 'Namespace' &&
    request &&
    targets.every(({ namespace }) => namespace && namespace !== readObjectName(object).name)
  return allChanged(candidate).filter(
    object => (always.includes(object.kind ?? '') && !isElsewhere(object)) || (named?.(object) && isSubject(object)),
  )
}

interface GapQuestion<T> extends Pick<Question<T>, 'decidingObjects'>, Omit<Asked, 'analyzer' | 'connection'> {
  analyzer: { id: AnalyzerId }
  isFinal?(value: T): boolean
  connectionOf?(value: T): ConnectionOutcome | undefined
}

/** For each candidate, what is unknown and can change its answer. */
export function findGapAssumptions<T>(
  { clusters: asked, isComplete }: Pick<ClusterChoice, 'clusters' | 'isComplete'>,
  answer: Answer<T>,
  { analyzer, targets, request, isFinal, connectionOf, decidingObjects }: GapQuestion<T>,
): Assumption[][] {
  return asked.map((candidate, i) => {
    const { value, values } = answer.cases[i] ?? answer
    const connection = connectionOf?.(value)
    const pods = targets.filter(({ name }) => !connection?.hosts?.includes(name ?? ''))
    const question = { analyzer: analyzer.id, targets: pods, request, connection }
    const changed = changedIn(candidate, question).filter(object => canApplyTo(object, request))
    if (!isComplete) return [{ reason: 'further combinations of deployments (too many to try)' }]
    if (isFinal?.(value)) return describeGap(changed.length > 0 ? values.flatMap(decidingObjects) : [], undefined)
    const gaps = findDecisiveGaps(candidate.deployments, listPolicyKinds(analyzer.id), question)
    const unlisted = gaps.flatMap(gap => gap.unlisted ?? [])
    if (changed.length === 0 && gaps.length > 0 && unlisted.length === gaps.length) return [describeUnlisted(unlisted)]
    const [first, ...others] = new Set(gaps.map(({ reason }) => reason))
    const more = others.length === 1 ? others[0] : `${others.length} more gaps`
    const unknown = new Set(
      candidate.deployments.flatMap(deployment => deployment.gaps.flatMap(gap => gap.values ?? [])),
    )
    const relevantChanges = changed.filter(
      object =>
        !unknown.has(object.changedBy ?? '') ||
        (gaps.length === 0 && isNearAskedTargets(object, candidate.deployments, question)),
    )
    const needsDownload = gaps.some(({ remote }) => remote)
    return describeGap(relevantChanges, others.length > 0 ? `${first} and ${more}` : first).map(unknown => ({
      ...unknown,
      needsDownload,
    }))
  })
}

/** Whatever is changed in a Role or a RoleBinding, it only applies in a namespace. */
const canApplyTo = ({ kind }: KubernetesObject, request: Request | undefined): boolean =>
  !(request && 'verb' in request && !request.namespace && (kind === 'Role' || kind === 'RoleBinding'))

/** An unknown change of one of the objects, or else the other reason. */
function describeGap(objects: readonly KubernetesObject[], otherReason: string | undefined): Assumption[] {
  const changed = objects.find(({ changedBy }) => changedBy !== undefined)
  const reason = changed
    ? `the changes that ${formatFolderTitle(changed.changedBy ?? '')} makes to ${changed.kind} ${readObjectName(changed).name}`
    : otherReason
  return reason === undefined ? [] : [{ reason }]
}
