import type { ConnectionOutcome } from '../../../api/explanation.ts'
import type { Connection, Request } from '../../../api/request.ts'
import { memoize, once } from '../../../base/memoize.ts'
import { flatMapTask, type Task } from '../../../base/task.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { isAnyPod } from '../../../request/line/connection.ts'
import type { ExplainContext } from '../../contract/context.ts'
import { type ExplanationDraft, type StepDraft, withNotes } from '../../contract/explanation.ts'
import { listNameMistakeReasons } from '../../shared/unknown-names.ts'
import { createEvaluator } from '../evaluate/evaluator.ts'
import { indexPolicies, policiesByNamespace } from '../evaluate/policies.ts'
import { indexPolicyPlaces, type PolicyPlaces } from '../evaluate/policy-places.ts'
import type { NetworkPolicy } from '../model/model.ts'
import { evaluateAnyPort } from './any-port.ts'
import { withLikelyLabels } from './likely-labels.ts'
import { describeOppositeVerdicts, type Reevaluate } from './opposite-assumptions.ts'
import { isOnlyDnsBlocked, otherCausesOfFailure } from './other-causes.ts'
import { type EvaluatedConnection, evaluateConnection } from './outcome.ts'
import type { AdjustPod } from './resolve-ends.ts'
import { type SuggestedConnection, suggestConnections } from './suggested-ends.ts'
import { buildSideStep } from './trace/side-step.ts'
import { listDenyingPolicies, policyAllows } from './trace/side-words.ts'
import { describeConnectionVerdict, describeDenialCause, findDecidingSides, type ShownCase } from './trace/verdict.ts'
import { findUnknownEnds, suggestLabeledPods, withSuggestedEnds } from './unknown-ends.ts'

/**
 * Returns a function that evaluates and explains a connection request. If the request omits a namespace, each candidate
 * namespace is evaluated, and one answer is chosen. The result is empty if the cluster has no objects.
 */
export function createConnectionExplainer(
  objects: readonly KubernetesObject[],
  read: (object: KubernetesObject) => NetworkPolicy,
  { cluster }: ExplainContext,
): (request: Request) => Task<ExplanationDraft[]> {
  const objectsIn = policiesByNamespace(objects)
  const readOnce = memoize(read)
  const evaluator = createEvaluator(indexPolicies(objectsIn, readOnce, cluster))
  const places = once(() => indexPolicyPlaces(objects, readOnce, evaluator.index))
  const readNamespaces = new Set<string>()
  const evaluate = (connection: Connection, adjustPod?: AdjustPod): EvaluatedConnection => {
    const { protocol = 'TCP', port } = connection
    if (port === undefined) return evaluateAnyPort(connection, evaluator, cluster, adjustPod)
    return evaluateConnection({ ...connection, protocol, port }, evaluator, cluster, adjustPod)
  }
  return function* (request) {
    if (!isConnection(request)) return []
    const answers: AnswerForNamespace[] = []
    for (const { connection, condition, assumptions } of suggestConnections(request, cluster, places())) {
      // Reading thousands of policies takes longer than evaluating them.
      for (const end of [connection.from, connection.to]) {
        if (!('namespace' in end) || end.namespace === undefined || readNamespaces.has(end.namespace)) continue
        yield* flatMapTask(objectsIn(end.namespace), object => [readOnce(object)])
        readNamespaces.add(end.namespace)
      }
      answers.push({ connection, evaluated: evaluate(connection), condition, assumptions })
      yield
    }
    const chosenAnswer = chooseAnswer(answers)
    const object = chosenAnswer && (findDecidingObject(chosenAnswer.evaluated) ?? objects[0] ?? findAnyObject(cluster))
    if (!object) return []
    const draft = explanationOf(request, chosenAnswer, { evaluate, object, cluster, places: places() })
    const isDnsBlocked = () => isOnlyDnsBlocked(chosenAnswer.evaluated, evaluator, cluster)
    const notes = () => [
      ...otherCausesOfFailure(chosenAnswer.evaluated, isDnsBlocked()),
      ...chosenAnswer.assumptions,
      ...chosenAnswer.notes,
    ]
    return [{ ...draft, isDnsBlocked, reason: () => withNotes(draft.reason(), ...notes()) }]
  }
}

/** The answer if the ends are in the namespaces that `condition` names. */
interface AnswerForNamespace extends SuggestedConnection {
  evaluated: EvaluatedConnection
}

/**
 * Picks the answer to show if the ends can be in several namespaces. The last answer is the least informative (a
 * namespace without policies), so an answer that differs from it wins. `condition` is "" if all answers agree.
 */
function chooseAnswer(answers: readonly AnswerForNamespace[]): (AnswerForNamespace & { notes: string[] }) | undefined {
  const fallbackAnswer = answers.at(-1)
  if (!fallbackAnswer) return undefined
  const differingAnswer = answers.find(({ evaluated }) => resultOf(evaluated) !== resultOf(fallbackAnswer.evaluated))
  if (differingAnswer) return { ...differingAnswer, notes: [] }
  const isDecidedByPolicies = ({ evaluated }: AnswerForNamespace) => evaluated.outcome.byPolicies.length > 0
  const answerWithPolicies = isDecidedByPolicies(fallbackAnswer) ? undefined : answers.find(isDecidedByPolicies)
  if (!answerWithPolicies) return { ...fallbackAnswer, condition: '', notes: [] }
  return {
    ...answerWithPolicies,
    condition: '',
    notes: [`This is the reason if ${answerWithPolicies.condition}; elsewhere, the answer is the same`],
  }
}

const isConnection = (request: Request): request is Connection => 'from' in request && 'to' in request

const resultOf = ({ outcome }: EvaluatedConnection): string => JSON.stringify([outcome.allowed, outcome.ports])

interface ExplanationContext {
  evaluate(connection: Connection, adjustPod?: AdjustPod): EvaluatedConnection
  /** The object that the answer is attributed to. */
  object: KubernetesObject
  cluster: ManifestIndex
  places: PolicyPlaces
}

/**
 * Builds the explanation for the chosen answer. The verdict becomes "depends" if a name looks mistaken or the namespace
 * matters.
 */
function explanationOf(request: Connection, answer: AnswerForNamespace, context: ExplanationContext): ExplanationDraft {
  const { evaluated, connection, condition } = answer
  const { evaluate, object, cluster } = context
  const unknownEnds = findUnknownEnds(
    withResolvedNamespaceEnds(request, connection),
    evaluated.resolvedConnection,
    cluster,
  )
  const uncertainties = [
    ...listNameMistakeReasons(unknownEnds),
    ...(condition ? ['the namespace that the request means'] : []),
  ]
  const outcome: ConnectionOutcome =
    uncertainties.length > 0
      ? { ...evaluated.outcome, allowed: 'depends', dependsOn: [...uncertainties, ...evaluated.outcome.dependsOn] }
      : evaluated.outcome
  const getShownCase = once(() => chooseShownCase(answer, context))
  return {
    kind: 'network-policy',
    object,
    reason() {
      const doLabelsMatter = [evaluated.egress, evaluated.ingress].some(({ verdict }) => verdict === 'depends')
      const decides = doLabelsMatter || condition !== ''
      const unknown = unknownEnds
        .map(end => suggestLabeledPods(end, request[end.side], connection[end.side], context))
        .filter(({ mayBeUnread, meantPods }) => decides || meantPods || !mayBeUnread)
      const names = { unknown, meant: withSuggestedEnds(request, unknown), decides }
      const reevaluate: Reevaluate = adjustPod => evaluate(connection, adjustPod)
      const oppositeVerdicts =
        outcome.allowed === 'depends' ? {} : describeOppositeVerdicts(evaluated, reevaluate, cluster)
      return describeConnectionVerdict(getShownCase(), names, oppositeVerdicts, cluster)
    },
    outcome,
    trace: () =>
      unknownEnds.some(({ isMistake }) => isMistake) ? [] : traceConnection(getShownCase().evaluated, context),
  }
}

/**
 * Chooses the evaluation that the reason and the trace explain. A pod that is in no file gets example labels, so that
 * the answer can be "allowed if it has app=web". An empty `condition` means that the namespace does not matter.
 */
function chooseShownCase(
  { connection, evaluated, condition }: AnswerForNamespace,
  { evaluate }: ExplanationContext,
): ShownCase {
  const { allowed } = evaluated.outcome
  const labeledExample = allowed === false ? undefined : withLikelyLabels(connection, evaluated)
  if (labeledExample && allowed === 'depends') {
    const example = evaluate(labeledExample.connection)
    return { evaluated: example, conditions: labeledExample.formatConditions(example.outcome.allowed !== true) }
  }
  // Any labels are allowed, so the example labels are not a condition. They only let the trace point at the rule.
  if (labeledExample && condition === '') return { evaluated: evaluate(labeledExample.connection), conditions: [] }
  return { evaluated, conditions: condition ? [condition] : [] }
}

function traceConnection(evaluated: EvaluatedConnection, { object, cluster }: ExplanationContext): StepDraft[] {
  const { egress, ingress, resolvedConnection } = evaluated
  const deciding = findDecidingSides(evaluated)
  return Array.from(new Set([...deciding, egress, ingress]), side => {
    const step = buildSideStep({ ...side, isDeciding: deciding.includes(side) }, resolvedConnection, object, cluster)
    const cause = describeDenialCause(side, resolvedConnection)
    return cause === undefined ? step : { ...step, cause }
  })
}

/** An end that names a namespace is not a missing workload, so it takes the form that it was resolved to. */
function withResolvedNamespaceEnds(request: Connection, placed: Connection): Connection {
  const endAt = (side: 'from' | 'to') => (isAnyPod(placed[side]) ? placed[side] : request[side])
  return { ...request, from: endAt('from'), to: endAt('to') }
}

/**
 * Picks the object that the answer is attributed to: the first policy that denies, or else allows, or else applies. The
 * fallback is an end's workload.
 */
function findDecidingObject({ egress, ingress }: EvaluatedConnection): KubernetesObject | undefined {
  const sides = [egress, ingress]
  const deniedSide = sides.find(({ verdict }) => verdict === 'denied')
  const denyingPolicy =
    deniedSide && (deniedSide.ruling?.policy ?? listDenyingPolicies(deniedSide)[0] ?? deniedSide.policies[0])
  const decidingPolicy =
    denyingPolicy ??
    sides.flatMap(({ policies }) => policies).find(policyAllows) ??
    ingress.policies[0] ??
    egress.policies[0]
  if (decidingPolicy) return decidingPolicy.indexed.object
  return sides.flatMap(({ selectedEnd }) =>
    selectedEnd.type === 'pod' && selectedEnd.workload ? [selectedEnd.workload.object] : [],
  )[0]
}

const findAnyObject = ({
  workloads,
  namespaces,
  services,
  otherPolicies,
  gaps,
}: ManifestIndex): KubernetesObject | undefined =>
  (workloads[0] ?? namespaces.values().next().value ?? services[0] ?? otherPolicies[0] ?? gaps.find(gap => gap.object))
    ?.object
