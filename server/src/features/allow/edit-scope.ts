/**
 * Selects the installation that `allow` edits. If several deny the request, such as the dev and the prod overlay, each
 * edit is for one of them.
 */

import type { CandidateEdit, Denial } from '../../analyzers/contract/candidate-edit.ts'
import type { Participant } from '../../analyzers/contract/reads.ts'
import type { ExplainOptions } from '../../api/explanation.ts'
import type { Request } from '../../api/request.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { concatTask, flatMapTask, type Task } from '../../base/task.ts'
import { canScopeHold, failsInRealTool, mistakeOf } from '../../cluster/gap.ts'
import { prepareQuery } from '../../workspace/answers/ask.ts'
import type { QueryContext } from '../../workspace/answers/context.ts'
import { evaluateRows, nameRows } from '../../workspace/answers/evaluate-rows.ts'
import { findSourcePaths } from '../../workspace/answers/origins.ts'
import { findOutsideRow } from '../../workspace/answers/outside/outside-row.ts'
import { readSurroundings } from '../../workspace/answers/outside/surroundings.ts'
import { buildScenario, identifyRelease, identifyTarget, varyRow } from '../../workspace/answers/scenarios/build.ts'
import { findDisabledParts } from '../../workspace/answers/scenarios/toggles.ts'
import { listRequestNamespaces } from '../../workspace/answers/target-namespaces.ts'
import { fileOfText } from '../../workspace/files/source-file.ts'
import type { Cluster } from '../../workspace/snapshot/cluster.ts'
import { describeGapAt } from '../../workspace/snapshot/gap-places.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { withAccountOf } from '../../workspace/target-selection/account-names.ts'
import type { TargetSelection } from '../../workspace/target-selection/clusters.ts'
import { listPolicyKinds } from '../../workspace/target-selection/contents.ts'
import { type JoinedTargets, joinTargets } from '../../workspace/target-selection/joined-targets.ts'
import { listParticipants } from '../../workspace/target-selection/participants.ts'
import { hasParticipant, mayHaveParticipant } from '../../workspace/target-selection/query.ts'
import { toResource } from '../../workspace/targets/resource.ts'
import { withGuesses } from '../../workspace/targets/scenario.ts'
import type { Target } from '../../workspace/targets/target.ts'
import { isEntryPoint } from '../../workspace/targets/target.ts'
import {
  askForDenial,
  createDenialQuery,
  type DenyingInstallation,
  findQuestionAnalyzer,
  listBlamedObjects,
  type Question,
  questionAfterEdits,
} from './question.ts'
import { findDenialOnceFixed, type MistakeScope } from './quick-fixes.ts'

/** The cluster in which a question is evaluated, with the information needed to place edits in it. */
export interface EditScope extends MistakeScope {
  candidate: JoinedTargets
  /** The namespace for objects that do not specify a namespace. */
  namespace: string
  /** The targets that the user selected explicitly. */
  selected: readonly Target[]
  /**
   * False if the files have no objects relevant to the requests, or lack their service account. New objects are then
   * only printed.
   */
  canEditFiles: boolean
  /** The reason of a build that fails, and that may have the policies which allow the requests. */
  failedBuild: string | undefined
  /** True if other clusters have the same service account or connection endpoints. */
  hasAlternatives: boolean
  /** Checks whether there are alternative clusters and all of them deny the question. */
  areAllAlternativesDenied(): boolean
  /** Returns the denial for the question's first denied request. */
  findDenial(): Denial | undefined
  /** Like `findDenial`, for other requests of the same sender. */
  findDenialOf(request: Request): Denial | undefined
}

/** A question, with the result of its target selection. */
interface PreparedQuestion {
  snapshot: Snapshot
  question: Question
  options: ExplainOptions
  selection: TargetSelection
  context: QueryContext<Denial | undefined>
}

/** Runs target selection for a question, as `explain` does. */
function* prepareQuestion(
  snapshot: Snapshot,
  question: Question,
  options: ExplainOptions,
  isInstallationKnown = false,
): Task<PreparedQuestion> {
  const context = yield* prepareQuery(snapshot, createDenialQuery(question, options, isInstallationKnown), options)
  return { snapshot, question, options, selection: context.selection, context }
}

/**
 * Binds a question to one cluster, so that the search for edits can evaluate it there. Objects without a namespace are
 * placed in `namespace`, which defaults to the most likely one.
 */
function toEditScope(
  prepared: PreparedQuestion,
  candidate: JoinedTargets,
  namespace = prepared.context.namespacesFor(candidate)[0] as string,
): EditScope {
  const { snapshot, question, options, selection, context } = prepared
  const hasAlternatives = new Set(selection.likeliest.map(identifyInstallation)).size > 1
  const isDeniedIn = (cluster: JoinedTargets) => toEditScope(prepared, cluster).findDenial() !== undefined
  const findDenialIn = (cluster: Cluster) => askForDenial(cluster.appliedTo(namespace), question, options, snapshot)
  const accounts = listParticipants(question.requests[0]).filter(({ type }) => type === 'account')
  const canEditFiles = !selection.isEmpty && accounts.every(account => isAccountOf(candidate, account))
  const mistakes: MistakeScope = {
    findDenialWithout: fixed => findDenialIn(context.admittedIn(candidate).without(fixed)),
    listMistakes: () => context.admittedIn(candidate).mistakes,
  }
  return {
    ...mistakes,
    candidate,
    namespace,
    selected: selection.selected,
    hasAlternatives,
    areAllAlternativesDenied: () => hasAlternatives && selection.likeliest.every(isDeniedIn),
    canEditFiles,
    failedBuild: findFailedBuild([...candidate.targets, ...(canEditFiles ? [] : selection.failed)], question, snapshot),
    findDenial: () =>
      findDenialIn(context.admittedIn(candidate).accepted) ??
      ('from' in question.requests[0] ? findDenialOnceFixed(mistakes) : undefined),
    findDenialOf: request =>
      askForDenial(
        context.admittedIn(candidate).accepted.appliedTo(namespace),
        { requests: [request] },
        options,
        snapshot,
      ),
  }
}

function findFailedBuild(targets: readonly Target[], question: Question, snapshot: Snapshot): string | undefined {
  const namespaces = listRequestNamespaces(question.requests[0])
  const read = {
    kinds: listPolicyKinds(findQuestionAnalyzer(question).id),
    ...(namespaces.length > 0 && { namespaces }),
  }
  const [failure] = targets.flatMap(({ gaps }) =>
    gaps.filter(gap => mistakeOf(gap) && canScopeHold(gap.scope, read) && failsInRealTool(gap, gaps)),
  )
  return failure && describeGapAt(failure, snapshot)
}

/** Rows that only differ in the plain files that join an installation are not alternatives of it. */
const identifyInstallation = ({ targets }: JoinedTargets): string =>
  targets.flatMap(({ source, path }, i) => (i === 0 || source !== 'files' ? path : [])).join()

/** Checks whether the cluster has or may have a service account. Every namespace has the account "default". */
const isAccountOf = ({ targets }: JoinedTargets, account: Participant): boolean =>
  account.name === 'default' ||
  targets.some(target => hasParticipant(target, account) || mayHaveParticipant(target, account))

/**
 * Rebuilds the cluster that denied a question (`question.copy`) from possibly edited files. `printed` has the new objects
 * that fit into no file. They count as applied.
 */
export function* findEditScope(
  edit: { snapshot: Snapshot; printed: readonly string[]; candidateEdits?: readonly CandidateEdit[] },
  originalQuestion: Question,
  options: ExplainOptions,
): Task<EditScope> {
  const { snapshot, printed: printedDocuments, candidateEdits = [] } = edit
  const question = questionAfterEdits(originalQuestion, candidateEdits)
  const { copy } = question
  const preparedQuestion = yield* prepareQuestion(snapshot, question, options, copy !== undefined)
  const { context, selection } = preparedQuestion
  const added = selection.candidates.filter(({ path }) => copy?.knownPaths.has(path) === false).map(identifyTarget)
  const scenario = copy
    ? { ...copy.scenario, targets: [...copy.scenario.targets, ...added] }
    : varyRow(context, { cluster: selection.clusters[0] as JoinedTargets })
  const asInstalled = yield* buildScenario(context, scenario)
  const cluster = copy?.toggle ? yield* buildScenario(context, withGuesses(scenario, copy.toggle.guess)) : asInstalled
  const { namespace, canEditFiles, failedBuild } = toEditScope(preparedQuestion, asInstalled)
  return {
    ...toEditScope(preparedQuestion, withPrintedDocuments(cluster, printedDocuments, snapshot), namespace),
    canEditFiles,
    failedBuild,
  }
}

const withPrintedDocuments = (
  cluster: JoinedTargets,
  documents: readonly string[],
  snapshot: Snapshot,
): JoinedTargets =>
  documents.length > 0
    ? joinTargets(snapshot, [...cluster.targets, targetOfDocuments(documents)], cluster.parts)
    : cluster

function targetOfDocuments(documents: readonly string[]): Target {
  const objects = fileOfText({ uri: '', text: documents.join('---\n') }).objects()
  return { source: 'output', path: '', files: new Set(), resources: objects.map(toResource), gaps: [], assumptions: [] }
}

/** Finds the alternative installations that deny the requests, such as the overlays dev and prod, most likely first. */
export function* findDenyingInstallations(
  snapshot: Snapshot,
  question: Question,
  options: ExplainOptions,
): Task<DenyingInstallation[]> {
  const preparedQuestion = yield* prepareQuestion(snapshot, question, options)
  const { selection, context } = preparedQuestion
  const releases = selection.releases.map(identifyRelease)
  const knownPaths = new Set(selection.candidates.map(({ path }) => path))
  const describe = (cluster: JoinedTargets, scope = toEditScope(preparedQuestion, cluster)): DenyingInstallation[] =>
    nameDenyingTarget(scope, snapshot).map(name => ({
      name,
      scenario: varyRow(context, { cluster }),
      releases,
      knownPaths,
    }))
  // A user who asks for an edit has seen a denial, so a policy that the files disable is taken to be enabled in the cluster.
  function* describeWithToggle(cluster: JoinedTargets): Task<DenyingInstallation[]> {
    const { namespace } = toEditScope(preparedQuestion, cluster)
    for (const toggle of (yield* findDisabledParts(snapshot, cluster, listPolicyKinds('network-policy'))).toggles) {
      const toggled = yield* buildScenario(context, varyRow(context, { cluster }, toggle.guess))
      const [copy] = describe(cluster, toEditScope(preparedQuestion, toggled, namespace))
      if (copy) return [{ ...copy, toggle }]
    }
    return []
  }
  // A row that only lacks a target of an earlier one would get a second rule for what that target allows.
  const isPartOfEarlier = (cluster: JoinedTargets) =>
    !context.scenarios.get(cluster)?.isAdded &&
    !cluster.targets.some(isEntryPoint) &&
    selection.likeliest
      .slice(0, selection.likeliest.indexOf(cluster))
      .some(earlier => cluster.targets.every(target => earlier.targets.includes(target)))
  const denying = yield* flatMapTask(selection.likeliest, row => (isPartOfEarlier(row) ? [] : describe(row)))
  const triesToggles = denying.length === 0 && findQuestionAnalyzer(question).id === 'network-policy'
  const copies = triesToggles ? yield* concatTask(selection.likeliest, describeWithToggle) : denying
  // Rows that share the target at fault need only one edit.
  return distinctBy(copies, ({ name }) => name)
}

/** Names the target that denies the requests. Returns [] if the cluster allows them. */
function nameDenyingTarget({ candidate: cluster, findDenial }: EditScope, { nameOf }: Snapshot): string[] {
  const denial = findDenial()
  if (!denial) return []
  const paths = cluster.targets.map(({ path }) => path)
  const denyingTargetPath = findSourcePaths(listBlamedObjects(denial), cluster).find(path => paths.includes(path))
  return [nameOf(denyingTargetPath ?? paths[0] ?? '')]
}

/** Resolves an account's short name in the first installation that denies the request, or else in the first. */
export function* resolveAccount(request: Request, snapshot: Snapshot, options: ExplainOptions): Task<Request> {
  if (!('verb' in request) || !request.hasUnknownAccountNamespace) return request
  const prepared = yield* prepareQuestion(snapshot, { requests: [request] }, options)
  const resolved = prepared.selection.likeliest.map(cluster => ({
    cluster,
    request: withAccountOf(cluster.targets, request),
  }))
  const denied = resolved.find(({ cluster, request }) =>
    toEditScope({ ...prepared, question: { requests: [request] } }, cluster).findDenial(),
  )
  return (denied ?? resolved[0])?.request ?? request
}

/**
 * Returns the names of the charts, overlays and folders that still deny the requests after an edit, in any row.
 */
export function* findOtherDenyingTargets(
  { snapshot, printed }: { snapshot: Snapshot; printed: readonly string[] },
  question: Question,
  options: ExplainOptions,
): Task<string[]> {
  const prepared = yield* prepareQuestion(snapshot, question, options)
  const rowNames = nameRows(prepared.context)
  const names = yield* flatMapTask([...prepared.selection.clusters.entries()], ([i, cluster]) => {
    const { namespace } = toEditScope(prepared, cluster)
    const scope = toEditScope(prepared, withPrintedDocuments(cluster, printed, snapshot), namespace)
    // If the edited target still denies, it does so together with other files.
    return nameDenyingTarget(scope, snapshot).map(name => (name === question.copy?.name ? (rowNames[i] ?? name) : name))
  })
  if (names.length > 0 || printed.length > 0 || !snapshot.memo(readSurroundings)) return names
  const { row } = yield* findOutsideRow(
    prepared.context,
    yield* evaluateRows(prepared.context, prepared.selection.likeliest),
  )
  return row?.value ? [row.name] : []
}
