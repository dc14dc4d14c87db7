/** Turns a request into a query: how to evaluate it in one cluster, and how to compare the results. */

import type { Analyzer } from '../../analyzers/contract/analyzer.ts'
import type { ExplanationDraft, StepDraft } from '../../analyzers/contract/explanation.ts'
import { joinPortRanges } from '../../analyzers/shared/port-ranges.ts'
import { isAdminRequest } from '../../api/admin-request.ts'
import { hasRejectedDriver } from '../../api/answer-notes.ts'
import type { ConnectionOutcome, PortRange } from '../../api/explanation.ts'
import type { Request } from '../../api/request.ts'
import { completedTask } from '../../base/task.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { isLoopbackConnection } from '../../request/line/connection.ts'
import { isBuiltFrom } from '../../workspace/answers/absent-object.ts'
import type { SnapshotQuery, VerdictQuery } from '../../workspace/answers/context.ts'
import { listRequestNamespaces } from '../../workspace/answers/target-namespaces.ts'
import type { Cluster } from '../../workspace/snapshot/cluster.ts'
import { withAccountOf } from '../../workspace/target-selection/account-names.ts'
import { listParticipants } from '../../workspace/target-selection/participants.ts'
import type { Target } from '../../workspace/targets/target.ts'
import { readAllowedOutcome, serializeAllowedPorts } from './conditional-answers.ts'
import { type ExplainerOptions, getExplainer } from './explainers.ts'
import { formatAnswer, formatVerdict } from './verdict.ts'

export interface RequestQueryOptions
  extends ExplainerOptions,
    Pick<SnapshotQuery<unknown>, 'askingFile' | 'openObject'> {
  /** True for `allow`, because a user who asks for an edit has seen a denial. */
  assumesDenial?: boolean
}

export const isOpenObject = (object: KubernetesObject, { openObject }: RequestQueryOptions): boolean =>
  openObject !== undefined && isBuiltFrom(object, openObject.object)

/**
 * Builds the query for `askSnapshot`: how to evaluate one cluster, when two answers are equal, and which answer to
 * show. An answer that differs from the no-policy default ranks highest, because it has a rule to point to.
 */
export function createRequestQuery(
  request: Request,
  analyzer: Analyzer,
  options: RequestQueryOptions,
): SnapshotQuery<ExplanationDraft[]> {
  const common = {
    analyzer,
    request,
    askingFile: options.askingFile,
    openObject: options.openObject,
    participants: listParticipants(request),
    followsAccounts: isAdminRequest(request),
    ask(cluster: Cluster, targets: readonly Target[]) {
      const explain = getExplainer(cluster, analyzer, options)
      return explain(withAccountOf(targets, request), object => isOpenObject(object, options))
    },
    namespaces: listRequestNamespaces(request),
    decidingObjects: (answers: ExplanationDraft[]) =>
      answers.flatMap(answer =>
        isAllowedWithoutPolicy(answer) ? [] : [answer.object, ...listStepObjects(answer.trace(), 'match')],
      ),
  }
  if ('volume' in request) {
    const verdictsOf = (answers: ExplanationDraft[]) => answers.map(answer => formatVerdict(answer).verdict).join('\n')
    return {
      ...common,
      type: 'mount',
      isSame: (a, b) => verdictsOf(a) === verdictsOf(b),
      weightOf: answers => answers.length,
      isObserved: request.failedStep && (() => true),
      rejectedObjects: answers => answers.filter(hasRejectedDriver).map(({ object }) => object),
    }
  }
  // Without roles nothing is allowed, and without policies everything is.
  const isAllowedByDefault = analyzer.id === 'network-policy'
  const defaultWord = isAllowedByDefault ? 'allowed' : 'denied'
  const resultOf = ([first]: ExplanationDraft[]) => readAllowedOutcome(first) ?? isAllowedByDefault
  const verdicts: VerdictQuery<ExplanationDraft[]> = {
    ...common,
    assumesDenial: options.assumesDenial === true,
    isAllowed: answers => resultOf(answers) === true,
    verdictWordOf: ([first]) => (first ? formatAnswer(first) : defaultWord),
    reasonOf: ([first]) => (first && !isAllowedWithoutPolicy(first) ? first.reason().text : undefined),
    isSame: (a, b) => resultOf(a) === resultOf(b) && serializeAllowedPorts(a[0]) === serializeAllowedPorts(b[0]),
    weightOf: answers =>
      answers[0] && !isAllowedWithoutPolicy(answers[0])
        ? 2 + [isAllowedByDefault, 'depends', !isAllowedByDefault].indexOf(resultOf(answers))
        : Math.min(answers.length, 1),
    denyingObjects: answers => answers.flatMap(answer => listStepObjects(answer.trace(), 'no-match')),
    // Unread sources cannot change these answers: RBAC is purely additive, and no policy blocks loopback.
    isFinal: drafts =>
      resultOf(drafts) === true && (!isAllowedByDefault || ('from' in request && isLoopbackConnection(request))),
    isObserved: 'wasDenied' in request && request.wasDenied ? answers => resultOf(answers) !== true : undefined,
  }
  if ('verb' in request) return { ...verdicts, type: 'api' }
  return {
    ...verdicts,
    type: 'connection',
    request,
    isolatingPolicies: ([first]) => (readAllowedOutcome(first) === false && first?.isolatingPolicies) || [],
    connectionOf: readConnectionOutcome,
    deniesMore: (known, answers) => completedTask(resultOf(answers) !== true || lacksPorts(known, answers)),
  }
}

const readConnectionOutcome = ([first]: ExplanationDraft[]): ConnectionOutcome | undefined =>
  first?.kind === 'network-policy' ? first.outcome : undefined

/** Only a request without a port has a list of ports. */
function lacksPorts(known: ExplanationDraft[], answers: ExplanationDraft[]): boolean {
  const [knownPorts = [], ports] = [known, answers].map(each => readConnectionOutcome(each)?.ports)
  const isKept = ({ protocol, first, last }: PortRange) =>
    joinPortRanges(ports ?? []).some(range => range.protocol === protocol && range.first <= first && last <= range.last)
  return ports !== undefined && !knownPorts.every(isKept)
}

/**
 * Checks whether a connection is allowed because no policy selects the pods. The answer's `object` is then arbitrary.
 */
const isAllowedWithoutPolicy = (answer: ExplanationDraft): boolean =>
  answer.kind === 'network-policy' &&
  answer.outcome.allowed === true &&
  answer.outcome.byPolicies.length === 0 &&
  answer.outcome.mesh?.policy === undefined

/** Collects the objects of the trace steps with a given result, descending only into steps with that result. */
const listStepObjects = (steps: readonly StepDraft[], wanted: StepDraft['result']): KubernetesObject[] =>
  steps.flatMap(({ result, object, steps: inner = [] }) =>
    result === wanted ? [...(object ? [object] : []), ...listStepObjects(inner, wanted)] : [],
  )
