import { analyzers } from '../../analyzers/index.ts'
import type { Explanation } from '../../api/explanation.ts'
import { DISPLAY_LIMITS } from '../../base/limits.ts'
import { once } from '../../base/memoize.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { filterPolicies, findObjectsFromDocument } from '../../features/editor/deployed-objects.ts'
import { suggestFollowUps, suggestSwitches } from '../../features/editor/questions/follow-ups.ts'
import { requestExamplesTask } from '../../features/editor/request-examples.ts'
import { moveAuditToSentRequests } from '../../features/query/command-answers.ts'
import { explainRequest as explainInSnapshot, titleOfAnalyzer } from '../../features/query/explain.ts'
import { summarizeCommand } from '../../features/query/overall.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { formatRequestTitle } from '../../request/format-request.ts'
import { parseRequest } from '../../request/parse-request.ts'
import { deploymentWithNames } from '../../workspace/choice/open-deployment.ts'
import { resolvePath } from '../../workspace/kustomize/kustomization.ts'
import { getOpenRequestFiles } from '../../workspace/request-files.ts'
import { type SupportedObject, supportedObjects } from '../../workspace/supported-objects.ts'
import type { StreamDocument, YamlStream } from '../../yaml/document.ts'
import { relocateObject } from '../located-object.ts'
import { isNonNegativeInteger, isObject, readOptionalTextParam, readTextParam } from '../params.ts'
import type { ExplainResult, TitledExplanation } from '../protocol.ts'
import { awaitQueryContext, type QueryContext } from '../query-context.ts'
import type { OpenText } from '../session.ts'

/** Answers whichrule/explain for the files as shown in the editor, saved or not, and the files related to them. */
export async function handleExplain(text: OpenText, params: unknown): Promise<Task<ExplainResult>> {
  return explainFrom(await awaitQueryContext(text), text, params)
}

function* explainFrom(
  { snapshot, options }: QueryContext,
  { session, uri, stream }: OpenText,
  params: unknown,
): Task<ExplainResult> {
  const shown = session.documents.get(uri)?.stream() ?? stream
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
    asked: analyzers.filter(analyzer => isAsked(params)({ analyzer })),
    auditPolicies: listStandaloneObjects(uri, shown, params),
    locate: (object: KubernetesObject) => relocateObject(object, snapshot, session.converter),
    mostSteps: DISPLAY_LIMITS.steps,
  }
  const asked = once(
    () => new Set(objectsIn(uri, documentsAsked(shown, params), params).map(({ analyzer }) => analyzer.id)),
  )
  const answeredRequests = yield* mapTask(parsed.requests, function* (request) {
    return { request, explanations: yield* explainInSnapshot(request, snapshot, settings) }
  })
  const command = moveAuditToSentRequests(answeredRequests, parsed.main)
  const answers = command.answers.map(({ request, explanations }) => ({ request, ...partsOf(explanations, asked) }))
  const main = answers[command.main]
  const followUps = main
    ? [
        ...suggestFollowUps(text, main, snapshot, options),
        ...suggestSwitches(main.explanations, snapshot, options.deployment),
      ]
    : []
  return {
    ...summarizeCommand(answers, command.main),
    request: answers.map(({ request }) => request),
    answers: answers.map(({ request, ...parts }) => ({ title: formatRequestTitle(request), ...parts })),
    ...(followUps.length > 0 && { followUps }),
  }
}

interface Parts {
  explanations: TitledExplanation[]
  others?: TitledExplanation[]
}

/** If a kind that was asked answers, the other kinds are set aside. */
function partsOf(explanations: readonly Explanation[], asked: () => ReadonlySet<string>): Parts {
  const titledExplanations = explanations.map(explanation => ({
    ...explanation,
    engine: titleOfAnalyzer(explanation.kind),
  }))
  const others = titledExplanations.length > 1 ? titledExplanations.filter(({ kind }) => !asked().has(kind)) : []
  if (others.length === 0 || others.length === titledExplanations.length) return { explanations: titledExplanations }
  return { explanations: titledExplanations.filter(({ kind }) => asked().has(kind)), others }
}

/** Example requests for users who want to ask and do not know the form. */
export const handleRequestExamples = async (text: OpenText, params: unknown): Promise<Task<string[]>> =>
  examplesFrom(await awaitQueryContext(text), text, params)

/** The objects are those that the deployment makes of the file's, or else others that it has. */
function* examplesFrom(
  { snapshot, options }: QueryContext,
  { uri, stream }: OpenText,
  params: unknown,
): Task<string[]> {
  const documents = documentsAsked(stream, params)
  const written = objectsIn(uri, documents, params)
  const alone = written.filter(({ analyzer }) => !analyzer.relations)
  if (alone.length > 0 && alone.length === written.length)
    return yield* requestExamplesTask(alone, { ...options, snapshot })
  const deployed = yield* deploymentWithNames(snapshot, options)
  const fileObjects = documents.flatMap(({ document }) => findObjectsFromDocument(deployed, document))
  const isBuilt =
    !snapshot.project().isPlain(resolvePath(uri)) || deployed.chosen.some(({ source }) => source !== 'files')
  const isSameKind = ({ analyzer }: SupportedObject) =>
    written.length === 0 || written.some(writtenPolicy => writtenPolicy.analyzer === analyzer)
  const [built = []] = (isBuilt ? [fileObjects, deployed.objects()] : [])
    .map(objects =>
      filterPolicies(deployed, objects).filter(
        policy => policy.analyzer.relations && isAsked(params)(policy) && isSameKind(policy),
      ),
    )
    .filter(policies => policies.length > 0)
  const objects = built.length > 0 ? [...alone, ...built] : written
  // The general examples would not be of the kind that is asked.
  if (objects.length === 0 && readOptionalTextParam(params, 'kind') !== undefined) return []
  return yield* requestExamplesTask(objects, { ...options, snapshot, deployed })
}

/** Each is evaluated alone, whatever other files contain. The ranges count from its document's first line. */
export const listStandaloneObjects = (uri: string, stream: YamlStream, params: unknown): SupportedObject[] =>
  objectsIn(
    uri,
    documentsAsked(stream, params).map(at => ({ ...at, offset: 0, line: 0 })),
    params,
  ).filter(({ analyzer }) => !analyzer.relations)

function documentsAsked({ documents }: YamlStream, params: unknown): readonly StreamDocument[] {
  const { document } = isObject(params) ? params : {}
  return isNonNegativeInteger(document) ? documents.slice(document, document + 1) : documents
}

const objectsIn = (uri: string, documents: readonly StreamDocument[], params: unknown): SupportedObject[] =>
  documents.flatMap(at => supportedObjects(uri, at)).filter(isAsked(params))

const isAsked = (params: unknown): ((object: Pick<SupportedObject, 'analyzer'>) => boolean) => {
  const { kind } = isObject(params) ? params : {}
  return object => typeof kind !== 'string' || object.analyzer.id === kind
}
