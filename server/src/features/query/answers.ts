/** The answers to a request, with paths in the objects instead of ranges. */

import type { Analyzer } from '../../analyzers/analyzer.ts'
import type { ExplainContext } from '../../analyzers/context.ts'
import type { AnalyzerId, ExplanationDraft, StepDraft } from '../../analyzers/explanation.ts'
import { analyzers } from '../../analyzers/index.ts'
import { emptyProvenance } from '../../api/answer-notes.ts'
import type { ExplainOptions } from '../../api/explanation.ts'
import type { Request } from '../../api/request.ts'
import type { AnswerProvenance } from '../../api/target.ts'
import { groupBy } from '../../base/group-by.ts'
import { memoize, memoizeByObject, once } from '../../base/memoize.ts'
import { prefilter } from '../../base/prefilter.ts'
import { completedTask, mapTask, type Task } from '../../base/task.ts'
import { FILES_NAMESPACE } from '../../objects/applied-to.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { isLoopbackConnection } from '../../request/connection.ts'
import { askSnapshot, type SnapshotAnswer } from '../../workspace/answers/ask.ts'
import type { SnapshotQuery } from '../../workspace/answers/context.ts'
import { hasObjectWithoutNamespace, listRequestNamespaces } from '../../workspace/answers/target-namespaces.ts'
import { type Cluster, createCluster, policyObjects } from '../../workspace/cluster.ts'
import { resolveServerSettings, resolveVersionRange } from '../../workspace/options.ts'
import { withServerVersion } from '../../workspace/server-version.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { preloadWritten } from '../../workspace/snapshot.ts'
import { findStoredCluster } from '../../workspace/source-file.ts'
import type { SupportedObject } from '../../workspace/supported-objects.ts'
import { listParticipants } from '../../workspace/target-selection/participants.ts'
import {
  describeAlternatives,
  readAllowedOutcome,
  serializeAllowedPorts,
  withConditions,
  withoutPolicies,
  withRejection,
} from './conditional-answers.ts'
import { withEvidence, withoutVerdict } from './unfounded-answers.ts'
import { formatAnswer, formatVerdict } from './verdict.ts'

export interface AnswerOptions extends ExplainOptions, Pick<ExplainContext, 'isBrief'> {
  /** The analyzers that answer. Default: all. */
  asked?: readonly Analyzer[]
  /** The audit policies that answer. Default: all in the snapshot. */
  auditPolicies?: readonly SupportedObject[]
}

/** An answer, and what it says about its targets. */
export type DeployedAnswer = ExplanationDraft & { about(): Task<AnswerProvenance> }

/** The analyzers that answer a request, in the order of their answers. */
export function findAnsweringAnalyzers(request: Request): AnalyzerId[] {
  if ('volume' in request) return ['csi-driver']
  return 'verb' in request ? ['audit-policy', 'rbac'] : ['network-policy']
}

/**
 * Asks each analyzer that can answer the request. Audit policies answer on their own, and the others for a target.
 */
export function* answerRequest(request: Request, snapshot: Snapshot, options: AnswerOptions): Task<DeployedAnswer[]> {
  const asked = (options.asked ?? analyzers).filter(
    ({ id }) => findAnsweringAnalyzers(request).includes(id) && !snapshot.memo(findStoredCluster)?.lacks.includes(id),
  )
  const answersByAnalyzer = yield* mapTask(asked, analyzer =>
    (analyzer.relations ? askTargets : askAuditPolicies)(request, analyzer, snapshot, options),
  )
  // Next to an audit policy, "denied" is only of interest if the files have anything about RBAC.
  const isAudited = answersByAnalyzer.some(([first]) => first?.kind === 'audit-policy')
  const hasObjects = (analyzer: Analyzer) => snapshot.written().deployed(analyzer).objects.length > 0
  const answers = asked.flatMap((analyzer, i) =>
    isAudited && analyzer.relations && !hasObjects(analyzer) ? [] : (answersByAnalyzer[i] ?? []),
  )
  // Whoever pastes a 403 asks why it was denied, so that comes before the level at which it was logged.
  const isAudit = ({ kind }: DeployedAnswer) => Number(kind === 'audit-policy')
  return 'wasDenied' in request && request.wasDenied ? answers.toSorted((a, b) => isAudit(a) - isAudit(b)) : answers
}

/**
 * One analyzer's answer from the targets that the request is about. A pasted denial is evidence that overrides
 * gaps. Without any such target there is no verdict. Otherwise gaps and disagreeing alternatives turn it into
 * "depends".
 */
function* askTargets(request: Request, analyzer: Analyzer, snapshot: Snapshot, options: AnswerOptions) {
  const question = createQuestion(request, analyzer, options)
  const answer = yield* askSnapshot(snapshot, question, options)
  const { rejected } = answer
  const about = function* () {
    const described = yield* answer.provenance()
    const inferred = 'from' in request ? (request.assumption ?? []) : []
    return { ...described, assumptions: [inferred, described.assumptions].flat() }
  }
  const value =
    answer.value.length > 0 ? answer.value : yield* answerWithoutObjects(request, analyzer, snapshot, answer, options)
  const withAbout = (drafts: readonly ExplanationDraft[]) => drafts.map(draft => ({ ...draft, about }))
  const noteRejection = (drafts: ExplanationDraft[]) => (rejected ? withRejection(drafts, rejected) : drafts)
  if (question.isObserved) return withAbout(noteRejection(value).map(draft => withEvidence(draft, answer, snapshot)))
  if (answer.hasNoTarget && !question.isFinal?.(value))
    return withAbout(value.map(draft => withoutVerdict(draft, question.participants, answer, snapshot)))
  const shown = [{ ...answer, value }, ...('volume' in request ? answer.alternatives : [])]
  const drafts = shown.flatMap(({ value, conditions }) => value.map(draft => withConditions(draft, conditions)))
  const { wordFor } = question
  const named = drafts.map(draft => ({
    ...draft,
    reason: () => (wordFor && describeAlternatives(answer.byName(), wordFor)) ?? draft.reason(),
  }))
  return withAbout(noteRejection(named))
}

/**
 * The answer for a cluster that has no policy of the kind. If nothing can be built, the files are all that is known.
 * The text of a chart says nothing about its objects.
 */
function* answerWithoutObjects(
  request: Request,
  analyzer: Analyzer,
  snapshot: Snapshot,
  { conditions, hasNoTarget }: SnapshotAnswer<unknown>,
  options: AnswerOptions,
): Task<ExplanationDraft[]> {
  if (conditions.length === 0 && !hasNoTarget) return []
  const written = yield* askWritten(request, analyzer, snapshot.memo(writtenPolicies)(analyzer), options)
  return snapshot.project().charts.folders.size > 0 ? written.flatMap(withoutPolicies) : written
}

/**
 * Describes a request for `askSnapshot`: how to ask one cluster, when two answers are the same, and which to show. An
 * answer that differs from what holds without any policy weighs most, because it has a rule to point to.
 */
function createQuestion(
  request: Request,
  analyzer: Analyzer,
  options: AnswerOptions,
): SnapshotQuery<ExplanationDraft[]> {
  const common = {
    analyzer,
    request,
    participants: listParticipants(request),
    ask: (cluster: Cluster) => explainIn(cluster, analyzer, options)(request),
    namespaces: listRequestNamespaces(request),
    decidingObjects: (answers: ExplanationDraft[]) =>
      answers.flatMap(answer =>
        isByDefault(answer) ? [] : [answer.object, ...listStepObjects(answer.trace(), 'match')],
      ),
  }
  if ('volume' in request) {
    const verdictsOf = (answers: ExplanationDraft[]) => answers.map(answer => formatVerdict(answer).verdict).join('\n')
    return {
      ...common,
      isSame: (a, b) => verdictsOf(a) === verdictsOf(b),
      weightOf: answers => answers.length,
    }
  }
  // Without roles nothing is allowed, and without policies everything is.
  const isAllowedByDefault = analyzer.id === 'network-policy'
  const defaultWord = isAllowedByDefault ? 'allowed' : 'denied'
  const resultOf = ([first]: ExplanationDraft[]) => readAllowedOutcome(first) ?? isAllowedByDefault
  return {
    ...common,
    wordFor: ([first]) => (first ? formatAnswer(first) : defaultWord),
    isSame: (a, b) => resultOf(a) === resultOf(b) && serializeAllowedPorts(a[0]) === serializeAllowedPorts(b[0]),
    weightOf: answers =>
      answers.length === 0 ? 0 : 1 + [isAllowedByDefault, 'depends', !isAllowedByDefault].indexOf(resultOf(answers)),
    denyingObjects: answers => answers.flatMap(answer => listStepObjects(answer.trace(), 'no-match')),
    connectionOf: ([first]) => (first?.kind === 'network-policy' ? first.outcome : undefined),
    // Further roles and bindings take no permission away, and no policy blocks loopback.
    isFinal: drafts =>
      resultOf(drafts) === true && (!isAllowedByDefault || ('from' in request && isLoopbackConnection(request))),
    isObserved: 'wasDenied' in request && request.wasDenied ? answers => resultOf(answers) !== true : undefined,
  }
}

/** No policy selects the pods, so the object of the answer is an arbitrary one, and does not decide. */
const isByDefault = (answer: ExplanationDraft): boolean =>
  answer.kind === 'network-policy' && answer.outcome.allowed === true && answer.outcome.byPolicies.length === 0

/** The objects of the steps with this result, as far as all steps above them have it too. */
const listStepObjects = (steps: readonly StepDraft[], wanted: StepDraft['result']): KubernetesObject[] =>
  steps.flatMap(({ result, object, steps: inner = [] }) =>
    result === wanted ? [...(object ? [object] : []), ...listStepObjects(inner, wanted)] : [],
  )

/**
 * Asks the audit policies in the files. An audit policy is not applied to a cluster, so each answers on its own. The
 * flags of kube-apiserver add to its answer.
 */
function* askAuditPolicies(request: Request, analyzer: Analyzer, snapshot: Snapshot, options: AnswerOptions) {
  const { auditPolicies } = options
  if (!auditPolicies && !snapshot.memo(hasPolicies)(analyzer)) return []
  yield
  yield* preloadWritten(snapshot)
  const cluster = auditPolicies ? clusterWith(auditPolicies)(snapshot) : snapshot.memo(writtenPolicies)(analyzer)
  const sentAs = 'verb' in request ? request.sentAs : undefined
  return (yield* askWritten(sentAs ?? request, analyzer, cluster, options)).map((answer): DeployedAnswer => {
    const added = once(() => analyzers.flatMap(otherAnalyzer => completeAnswer(otherAnalyzer, answer, snapshot)))
    return {
      ...answer,
      trace: () => [...answer.trace(), ...added()],
      about: () => completedTask(emptyProvenance()),
    }
  })
}

function completeAnswer(analyzer: Analyzer, answer: ExplanationDraft, snapshot: Snapshot): StepDraft[] {
  const objects = analyzer.auditSetup ? snapshot.written().deployed(analyzer).objects : []
  return objects.length > 0 ? (analyzer.auditSetup?.traceDestinations(objects, answer) ?? []) : []
}

/** An audit policy in another object can omit its apiVersion. */
const AUDIT_RULE = /\blevel[\\"']*: *[\\"']*(?:None|Metadata|Request|[{$])/i

const mayHavePolicy = prefilter((text: string, { group }: Analyzer) => text.includes(group) || AUDIT_RULE.test(text))

/** It spares building all targets for a repository without audit policies. */
const hasPolicies = ({ files, reader }: Snapshot) =>
  memoize((analyzer: Analyzer) =>
    [...files.values()]
      .filter(file => mayHavePolicy(file.text(), analyzer))
      .some(file => file.objects().some(object => reader.policyOf(object)?.analyzer === analyzer)),
  )

const writtenPolicies = (snapshot: Snapshot) =>
  memoize((analyzer: Analyzer) => {
    const { policies, manifests } = snapshot.written()
    const ofAnalyzer = policies
      .filter(policy => policy.analyzer === analyzer)
      .map(policy => withServerVersion(policy, () => policies))
    return createCluster(ofAnalyzer, manifests)
  })

const clusterWith = memoizeByObject((policies: readonly SupportedObject[]) =>
  memoizeByObject((snapshot: Snapshot) => createCluster(policies, snapshot.written().manifests)),
)

function askWritten(request: Request, analyzer: Analyzer, cluster: Cluster, options: AnswerOptions) {
  const [likely = FILES_NAMESPACE] = hasObjectWithoutNamespace(cluster) ? listRequestNamespaces(request) : []
  return explainIn(cluster.appliedTo(options.namespace ?? likely), analyzer, options)(request)
}

type Explainer = ReturnType<Analyzer['questions']['explain']>

/** The evaluator is kept with the cluster, so a second request does not read the objects again. */
function explainIn(cluster: Cluster, analyzer: Analyzer, options: AnswerOptions): Explainer {
  const { kubernetesVersion, isBrief = false } = options
  const { gates, bucketPermission } = resolveServerSettings(options)
  return cluster.memo(createExplainers)(analyzer)(
    JSON.stringify({ kubernetesVersion, gates, bucketPermission, isBrief }),
  )
}

/** Prepares an evaluator for a cluster, once for each analyzer and each JSON of settings. */
const createExplainers = (cluster: Cluster) =>
  memoize((analyzer: Analyzer) =>
    memoize((settings: string): Explainer => {
      const { kubernetesVersion, ...context } = JSON.parse(settings)
      // Policies for different clusters can be in one folder, and each answers by the version of its own.
      const versionOf = (object?: KubernetesObject) => resolveVersionRange(kubernetesVersion, object).to
      const groups = groupBy(policyObjects(cluster), versionOf)
      const explainers = Array.from(groups.size > 0 ? groups : [[versionOf(), []] as const], ([version, objects]) =>
        analyzer.questions.explain(objects, {
          ...context,
          version,
          cluster: cluster.manifests,
          anyPolicy: cluster.anyPolicy,
        }),
      )
      return function* (request) {
        return (yield* mapTask(explainers, explain => explain(request))).flat()
      }
    }),
  )
