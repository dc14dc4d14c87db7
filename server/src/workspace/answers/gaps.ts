/** What a build could not follow, as far as it can change an answer. */

import type { AnalyzerId } from '../../analyzers/explanation.ts'
import type { ConnectionOutcome } from '../../api/explanation.ts'
import type { Request } from '../../api/request.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { formatMore } from '../../base/wording.ts'
import type { Gap } from '../../cluster/gap.ts'
import { isWorkload } from '../../cluster/pod-places.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { ChosenCluster } from '../choice/chosen-cluster.ts'
import type { ClusterChoice } from '../choice/clusters.ts'
import { KINDS_READ, listPolicyKinds } from '../choice/contents.ts'
import { formatFolderTitle } from '../kustomize/kustomization.ts'
import { readObjectName } from '../kustomize/resource.ts'
import { describeUnlisted } from '../unlisted.ts'
import type { ClusterQuery, ComparedAnswer, Condition } from './compare.ts'
import { findRelevantGaps, isNearSubjects, type QueryWithOutcome } from './relevant-gaps.ts'

const listChangedObjects = memoizeByObject(({ sources }: ChosenCluster) =>
  [...sources.keys()].filter(object => object.changedBy !== undefined),
)

/** The objects with changes that only kustomize knows, as far as they can matter to the answers of an analyzer. */
function findUncertainObjects(
  cluster: ChosenCluster,
  { analyzer, subjects, request }: QueryWithOutcome,
): KubernetesObject[] {
  if (listChangedObjects(cluster).length === 0) return []
  // The pods of a Service can have any name. If a workload has that of the Service, they are taken to be its pods.
  const services = subjects.flatMap(({ type, name }) => {
    const named =
      type === 'pods' ? [...cluster.sources.keys()].filter(object => readObjectName(object).name === name) : []
    return named.some(isWorkload) ? [] : named.filter(({ kind }) => kind === 'Service')
  })
  const isSubject = (object: KubernetesObject) =>
    subjects.length === 0 ||
    subjects.some(({ name }) => name?.includes(readObjectName(object).name)) ||
    (object.kind !== 'Service' &&
      services.some(service => readObjectName(service).namespace === readObjectName(object).namespace))
  const { always = [], named } = KINDS_READ[analyzer] ?? {}
  const isElsewhere = (object: KubernetesObject) =>
    object.kind === 'Namespace' &&
    request &&
    subjects.every(({ namespace }) => namespace && namespace !== readObjectName(object).name)
  return listChangedObjects(cluster).filter(
    object => (always.includes(object.kind ?? '') && !isElsewhere(object)) || (named?.(object) && isSubject(object)),
  )
}

interface GapQuery<T>
  extends Pick<ClusterQuery<T>, 'decidingObjects'>,
    Omit<QueryWithOutcome, 'analyzer' | 'connection'> {
  analyzer: { id: AnalyzerId }
  isFinal?(value: T): boolean
  connectionOf?(value: T): ConnectionOutcome | undefined
}

/** For each cluster, what is unknown and can change its answer. */
export function findGapConditions<T>(
  { clusters, isComplete }: Pick<ClusterChoice, 'clusters' | 'isComplete'>,
  answer: ComparedAnswer<T>,
  { analyzer, subjects, request, isFinal, connectionOf, decidingObjects }: GapQuery<T>,
): Condition[][] {
  return clusters.map((cluster, i) => {
    if (!isComplete) return [{ reason: 'further combinations of deployments (too many to try)' }]
    const { value, values } = answer.byCluster[i] ?? answer
    const connection = connectionOf?.(value)
    const subjectsInCluster = subjects.filter(({ name }) => !connection?.hosts?.includes(name ?? ''))
    const query = { analyzer: analyzer.id, subjects: subjectsInCluster, request, connection }
    const uncertain = findUncertainObjects(cluster, query).filter(object => canApplyTo(object, request))
    // Further objects cannot change a final answer, but a change of the objects that decide it can.
    if (isFinal?.(value)) return describeGap(uncertain.length > 0 ? values.flatMap(decidingObjects) : [], undefined)
    return describeUnknowns(cluster, uncertain, query)
  })
}

/** One condition for the uncertain objects of a cluster and its gaps together. */
function describeUnknowns(
  { deployments }: ChosenCluster,
  uncertain: readonly KubernetesObject[],
  query: QueryWithOutcome,
): Condition[] {
  const gaps = findRelevantGaps(deployments, listPolicyKinds(query.analyzer), query)
  const unlisted = gaps.flatMap(gap => gap.unlisted ?? [])
  if (uncertain.length === 0 && gaps.length > 0 && unlisted.length === gaps.length) return [describeUnlisted(unlisted)]
  // An object that is only uncertain because of missing values is covered by the gap for these values.
  const missingValues = new Set(deployments.flatMap(deployment => deployment.gaps.flatMap(gap => gap.values ?? [])))
  const relevantObjects = uncertain.filter(
    object =>
      !missingValues.has(object.changedBy ?? '') || (gaps.length === 0 && isNearSubjects(object, deployments, query)),
  )
  const needsDownload = gaps.some(({ remote }) => remote)
  return describeGap(relevantObjects, summarizeGaps(gaps)).map(condition => ({ ...condition, needsDownload }))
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
function describeGap(objects: readonly KubernetesObject[], otherReason: string | undefined): Condition[] {
  const changed = objects.find(({ changedBy }) => changedBy !== undefined)
  const reason = changed
    ? `the changes that ${formatFolderTitle(changed.changedBy ?? '')} makes to ${changed.kind} ${readObjectName(changed).name}`
    : otherReason
  return reason === undefined ? [] : [{ reason }]
}
