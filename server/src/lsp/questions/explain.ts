import { analyzers } from '../../analyzers/index.ts'
import type { Explanation } from '../../api/explanation.ts'
import { narrowToShown } from '../../api/installations.ts'
import type { Request } from '../../api/request.ts'
import { DISPLAY_LIMITS } from '../../base/limits.ts'
import { once } from '../../base/memoize.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { filterPolicies, findObjectsFromDocument } from '../../features/editor/deployed-objects.ts'
import { suggestFollowUps, suggestToggles } from '../../features/editor/questions/follow-ups.ts'
import { requestExamplesTask } from '../../features/editor/request-examples.ts'
import { moveAuditToSentRequests } from '../../features/query/command-answers.ts'
import { explainRequest as explainInSnapshot, titleOfAnalyzer } from '../../features/query/explain.ts'
import { decideCommand, type Overall, summarizeCommand } from '../../features/query/overall.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { formatRequestTitle } from '../../request/format-request.ts'
import { parseRequest } from '../../request/parse-request.ts'
import { resolvePath } from '../../workspace/kustomize/kustomization.ts'
import { getOpenRequestFiles } from '../../workspace/request-files.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { type SupportedObject, supportedObjects } from '../../workspace/supported-objects.ts'
import { type OpenTarget, targetWithNames } from '../../workspace/target-selection/open-target.ts'
import type { StreamDocument, YamlStream } from '../../yaml/document.ts'
import { relocateObject } from '../located-object.ts'
import { isNonNegativeInteger, isObject, readOptionalTextParam, readTextParam } from '../params.ts'
import type { ExplainResult, TitledExplanation } from '../protocol.ts'
import { awaitQueryContext, type QueryContext } from '../query-context.ts'
import type { OpenText } from '../session.ts'

/** Answers whichrule/explain for the files as shown in the editor, saved or not, and the files related to them. */
export async function handleExplain(text: OpenText, params: unknown): Promise<Task<ExplainResult>> {
  return answerExplain(await awaitQueryContext(text), text, params)
}

/**
 * Explains the request in `params`, or each request that a kubectl command sends, and suggests follow-up questions
 * about the main one. Returns a problem if the text cannot be parsed.
 */
function* answerExplain(
  { snapshot, options }: QueryContext,
  { session, uri, stream }: OpenText,
  params: unknown,
): Task<ExplainResult> {
  const editorStream = session.documents.get(uri)?.stream() ?? stream
  const text = readTextParam(params, 'request')
  const parsed = parseRequest(
    text,
    getOpenRequestFiles(snapshot, options),
    options.namespace,
    options.kubernetesVersion,
  )
  if ('problem' in parsed) return parsed
  const settings = {
    ...options,
    row: readOptionalTextParam(params, 'row'),
    asked: analyzers.filter(analyzer => isRequestedKind({ analyzer }, params)),
    auditPolicies: listStandaloneObjects(uri, editorStream, params),
    locate: (object: KubernetesObject) => relocateObject(object, snapshot, session.converter),
    mostSteps: DISPLAY_LIMITS.steps,
  }
  const getRequestedKinds = once(() => {
    const objects = listRequestedObjects(uri, selectRequestedDocuments(editorStream, params), params)
    return new Set(objects.map(({ analyzer }) => analyzer.id))
  })
  const answeredRequests = yield* mapTask(parsed.requests, function* (request) {
    return { request, explanations: yield* explainInSnapshot(request, snapshot, settings) }
  })
  const command = moveAuditToSentRequests(answeredRequests, parsed.main)
  const answers = command.answers.map(({ request, explanations }) => ({
    request,
    explanations: keepRequestedKinds(request, explanations, getRequestedKinds),
  }))
  const main = answers[command.main]
  const followUps = main
    ? [
        ...suggestFollowUps(text, main, snapshot, options),
        ...suggestToggles(main.explanations, snapshot, options.target),
      ]
    : []
  return {
    ...summarizeForShown(answers, command.main),
    request: answers.map(({ request }) => request),
    answers: answers.map(({ request, explanations }) => ({ title: formatRequestTitle(request), explanations })),
    ...(followUps.length > 0 && { followUps }),
  }
}

/**
 * Summarizes a kubectl command. If installations disagree about it, the deciding request is the one that fails in the
 * shown installation, and the table replaces the summary text.
 */
function summarizeForShown(answers: { request: Request; explanations: Explanation[] }[], main: number): Overall {
  const overall = summarizeCommand(answers, main)
  if (overall.text === undefined || !answers[overall.deciding]?.explanations.some(({ table }) => table)) return overall
  const shownAnswers = answers.map(answer => ({ ...answer, explanations: answer.explanations.map(narrowToShown) }))
  const { deciding, condition } = decideCommand(shownAnswers, overall.deciding)
  return { deciding, ...(condition && { condition }) }
}

/**
 * Keeps the explanations of the requested kinds, and adds a title to each. If none of these kinds answers, it keeps all.
 * A pasted denial also keeps all, because it is about RBAC whichever file is open.
 */
function keepRequestedKinds(
  request: Request,
  explanations: readonly Explanation[],
  getRequestedKinds: () => ReadonlySet<string>,
): TitledExplanation[] {
  const titled = explanations.map(explanation => ({ ...explanation, engine: titleOfAnalyzer(explanation.kind) }))
  if (titled.length <= 1 || ('wasDenied' in request && request.wasDenied)) return titled
  const requested = titled.filter(({ kind }) => getRequestedKinds().has(kind))
  return requested.length > 0 ? requested : titled
}

/** Answers whichrule/requestExamples, for users who do not know how to write a request. */
export const handleRequestExamples = async (text: OpenText, params: unknown): Promise<Task<string[]>> =>
  listExampleRequests(await awaitQueryContext(text), text, params)

/**
 * Lists example requests that the file's objects decide. It prefers the deployed policies, because a chart or an
 * overlay can change the names in the file.
 */
function* listExampleRequests(
  { snapshot, options }: QueryContext,
  { uri, stream }: OpenText,
  params: unknown,
): Task<string[]> {
  const documents = selectRequestedDocuments(stream, params)
  const fileObjects = listRequestedObjects(uri, documents, params)
  const standaloneObjects = fileObjects.filter(isStandalone)
  // If no object depends on others, the target is not needed.
  if (standaloneObjects.length > 0 && standaloneObjects.length === fileObjects.length)
    return yield* requestExamplesTask(standaloneObjects, { ...options, snapshot })
  const builtTarget = yield* targetWithNames(snapshot, options)
  const deployedPolicies = canDifferWhenDeployed(uri, snapshot, builtTarget)
    ? findDeployedPolicies(builtTarget, documents, policy => canReplaceFileObjects(policy, fileObjects, params))
    : []
  const objects = deployedPolicies.length > 0 ? [...standaloneObjects, ...deployedPolicies] : fileObjects
  // Without an object of the requested kind, there are no examples.
  if (objects.length === 0 && readOptionalTextParam(params, 'kind') !== undefined) return []
  return yield* requestExamplesTask(objects, { ...options, snapshot, deployed: builtTarget })
}

/**
 * Whether the deployed objects can differ from the file's text. They cannot if the file and all chosen targets are
 * plain files, without kustomize or Helm.
 */
const canDifferWhenDeployed = (uri: string, snapshot: Snapshot, deployed: OpenTarget): boolean =>
  !snapshot.project().isPlain(resolvePath(uri)) || deployed.chosen.some(({ source }) => source !== 'files')

/**
 * Returns the deployed policies that come from these documents and that `isWanted` accepts. If there are none, it
 * returns all of the target's policies that `isWanted` accepts.
 */
function findDeployedPolicies(
  deployed: OpenTarget,
  documents: readonly StreamDocument[],
  isWanted: (policy: SupportedObject) => boolean,
): SupportedObject[] {
  const objectsFromDocuments = documents.flatMap(({ document }) => findObjectsFromDocument(deployed, document))
  const ownPolicies = filterPolicies(deployed, objectsFromDocuments).filter(isWanted)
  return ownPolicies.length > 0 ? ownPolicies : filterPolicies(deployed, deployed.objects()).filter(isWanted)
}

/**
 * Whether a deployed policy can provide examples in place of the file's objects. It must not be standalone, must have
 * the requested kind and, if the file has objects, the kind of one of them.
 */
function canReplaceFileObjects(
  policy: SupportedObject,
  fileObjects: readonly SupportedObject[],
  params: unknown,
): boolean {
  if (isStandalone(policy) || !isRequestedKind(policy, params)) return false
  return fileObjects.length === 0 || fileObjects.some(({ analyzer }) => analyzer === policy.analyzer)
}

/**
 * Lists the requested objects that are evaluated without other objects, such as audit policies. Their ranges count from
 * their document's first line.
 */
export const listStandaloneObjects = (uri: string, stream: YamlStream, params: unknown): SupportedObject[] =>
  listRequestedObjects(
    uri,
    selectRequestedDocuments(stream, params).map(streamDocument => ({ ...streamDocument, offset: 0, line: 0 })),
    params,
  ).filter(isStandalone)

/** Whether an object is independent of all others, as an audit policy is. */
const isStandalone = ({ analyzer }: SupportedObject): boolean => !analyzer.relations

/** Returns the document with the index `params.document`, or all documents if there is no such parameter. */
function selectRequestedDocuments({ documents }: YamlStream, params: unknown): readonly StreamDocument[] {
  const { document } = isObject(params) ? params : {}
  return isNonNegativeInteger(document) ? documents.slice(document, document + 1) : documents
}

const listRequestedObjects = (uri: string, documents: readonly StreamDocument[], params: unknown): SupportedObject[] =>
  documents
    .flatMap(streamDocument => supportedObjects(uri, streamDocument))
    .filter(object => isRequestedKind(object, params))

/** Whether an object has the kind `params.kind`. Without that parameter, every kind counts as requested. */
function isRequestedKind({ analyzer }: Pick<SupportedObject, 'analyzer'>, params: unknown): boolean {
  const { kind } = isObject(params) ? params : {}
  return typeof kind !== 'string' || analyzer.id === kind
}
