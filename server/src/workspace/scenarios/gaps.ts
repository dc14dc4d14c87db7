/** What a build could not follow, as far as it can change an answer. */

import type { AnalyzerId } from '../../analyzers/explanation.ts'
import type { ConnectionOutcome } from '../../api/explanation.ts'
import type { Request } from '../../api/request.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { formatMore } from '../../base/wording.ts'
import type { Gap } from '../../cluster/gap.ts'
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

const listChangedObjects = memoizeByObject(({ sources }: ClusterCandidate) =>
  [...sources.keys()].filter(object => object.changedBy !== undefined),
)

/** The objects with changes that only kustomize knows, as far as they can matter to the answers of an analyzer. */
function findUncertainObjects(candidate: ClusterCandidate, { analyzer, targets, request }: Asked): KubernetesObject[] {
  if (listChangedObjects(candidate).length === 0) return []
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
  return listChangedObjects(candidate).filter(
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
  { clusters, isComplete }: Pick<ClusterChoice, 'clusters' | 'isComplete'>,
  answer: Answer<T>,
  { analyzer, targets, request, isFinal, connectionOf, decidingObjects }: GapQuestion<T>,
): Assumption[][] {
  return clusters.map((candidate, i) => {
    if (!isComplete) return [{ reason: 'further combinations of deployments (too many to try)' }]
    const { value, values } = answer.cases[i] ?? answer
    const connection = connectionOf?.(value)
    const targetsInCluster = targets.filter(({ name }) => !connection?.hosts?.includes(name ?? ''))
    const asked = { analyzer: analyzer.id, targets: targetsInCluster, request, connection }
    const uncertain = findUncertainObjects(candidate, asked).filter(object => canApplyTo(object, request))
    // Further objects cannot change a final answer, but a change of the objects that decide it can.
    if (isFinal?.(value)) return describeGap(uncertain.length > 0 ? values.flatMap(decidingObjects) : [], undefined)
    return describeUnknowns(candidate, uncertain, asked)
  })
}

/** One assumption for the uncertain objects of a candidate and its gaps together. */
function describeUnknowns(
  { deployments }: ClusterCandidate,
  uncertain: readonly KubernetesObject[],
  asked: Asked,
): Assumption[] {
  const gaps = findDecisiveGaps(deployments, listPolicyKinds(asked.analyzer), asked)
  const unlisted = gaps.flatMap(gap => gap.unlisted ?? [])
  if (uncertain.length === 0 && gaps.length > 0 && unlisted.length === gaps.length) return [describeUnlisted(unlisted)]
  // An object that is only uncertain because of missing values is covered by the gap for these values.
  const missingValues = new Set(deployments.flatMap(deployment => deployment.gaps.flatMap(gap => gap.values ?? [])))
  const relevantObjects = uncertain.filter(
    object =>
      !missingValues.has(object.changedBy ?? '') ||
      (gaps.length === 0 && isNearAskedTargets(object, deployments, asked)),
  )
  const needsDownload = gaps.some(({ remote }) => remote)
  return describeGap(relevantObjects, summarizeGaps(gaps)).map(assumption => ({ ...assumption, needsDownload }))
}

function summarizeGaps(gaps: readonly Gap[]): string | undefined {
  const [first, ...further] = new Set(gaps.map(({ reason }) => reason))
  if (further.length === 0) return first
  return `${first} and ${further.length === 1 ? further[0] : formatMore(further.length, 'gap')}`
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
