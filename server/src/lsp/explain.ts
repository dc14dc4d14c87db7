import { analyzers } from '../analyzers/index.ts'
import type { Explanation } from '../api/explanation.ts'
import type { Request } from '../api/request.ts'
import { DISPLAY_LIMITS } from '../base/limits.ts'
import { once } from '../base/memoize.ts'
import type { Task } from '../base/task.ts'
import { followUpsOf } from '../features/editor/questions/follow-ups.ts'
import { requestExamplesTask } from '../features/editor/request-examples.ts'
import { explainRequest as explainInSnapshot, titleOfAnalyzer } from '../features/query/explain.ts'
import { overall } from '../features/query/overall.ts'
import type { KubernetesObject } from '../objects/object.ts'
import { requestTitle } from '../request/format-request.ts'
import { parseRequest } from '../request/parse-request.ts'
import { requestFilesOf } from '../workspace/request-files.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { type SupportedObject, supportedObjects } from '../workspace/supported-objects.ts'
import type { StreamDocument, YamlStream } from '../yaml/document.ts'
import { locatedObject } from './located-object.ts'
import { isCount, isObject, optionalTextIn, textParam } from './params.ts'
import type { ExplainResult, TitledExplanation } from './protocol.ts'
import type { OpenText } from './session.ts'

/** Answers whichrule/explain for the files as shown in the editor, saved or not, and the files related to them. */
export async function explainRequest(text: OpenText, params: unknown): Promise<Task<ExplainResult>> {
  return explainFrom(await text.session.workspace.whenRead(text.uri), text, params)
}

function* explainFrom(
  snapshot: Snapshot,
  { session, options, uri, stream }: OpenText,
  params: unknown,
): Task<ExplainResult> {
  const shown = session.documents.get(uri)?.stream() ?? stream
  const text = textParam(params, 'request')
  const parsed = parseRequest(text, requestFilesOf(snapshot), options.namespace)
  if ('problem' in parsed) return parsed
  const settings = {
    ...options,
    asked: analyzers.filter(analyzer => isAsked(params)({ analyzer })),
    auditPolicies: loneObjects(uri, shown, params),
    locate: (object: KubernetesObject) => locatedObject(object, snapshot, session.converter),
    mostSteps: DISPLAY_LIMITS.steps,
  }
  const asked = once(
    () => new Set(objectsIn(uri, documentsAsked(shown, params), params).map(({ analyzer }) => analyzer.id)),
  )
  const answers: ({ request: Request } & Parts)[] = []
  for (const request of parsed.requests)
    answers.push({ request, ...partsOf(yield* explainInSnapshot(request, snapshot, settings), asked) })
  const main = answers[parsed.main ?? 0]
  const followUps = main ? followUpsOf(text, main, snapshot, options) : []
  return {
    ...overall(answers, parsed.main),
    request: parsed.requests,
    answers: answers.map(({ request, ...parts }) => ({ title: requestTitle(request), ...parts })),
    ...(followUps.length > 0 && { followUps }),
  }
}

interface Parts {
  explanations: TitledExplanation[]
  others?: TitledExplanation[]
}

/** If a kind that was asked answers, the other kinds are set aside. */
function partsOf(found: readonly Explanation[], asked: () => ReadonlySet<string>): Parts {
  const all = found.map(explanation => ({ ...explanation, engine: titleOfAnalyzer(explanation.kind) }))
  const others = all.length > 1 ? all.filter(({ kind }) => !asked().has(kind)) : []
  if (others.length === 0 || others.length === all.length) return { explanations: all }
  return { explanations: all.filter(({ kind }) => asked().has(kind)), others }
}

/** Example requests for users who want to ask and do not know the form. */
export function* requestExamples({ uri, stream, features }: OpenText, params: unknown): Task<string[]> {
  const objects = objectsIn(uri, documentsAsked(stream, params), params)
  // The general examples would not be of the kind that is asked.
  if (objects.length === 0 && optionalTextIn(params, 'kind') !== undefined) return []
  return yield* requestExamplesTask(objects, features)
}

/** Each is evaluated alone, whatever other files contain. The ranges count from its document's first line. */
const loneObjects = (uri: string, stream: YamlStream, params: unknown): SupportedObject[] =>
  objectsIn(
    uri,
    documentsAsked(stream, params).map(at => ({ ...at, offset: 0, line: 0 })),
    params,
  ).filter(({ analyzer }) => !analyzer.partitionKey)

function documentsAsked({ documents }: YamlStream, params: unknown): readonly StreamDocument[] {
  const { document } = isObject(params) ? params : {}
  return isCount(document) ? documents.slice(document, document + 1) : documents
}

const objectsIn = (uri: string, documents: readonly StreamDocument[], params: unknown): SupportedObject[] =>
  documents.flatMap(at => supportedObjects(uri, at)).filter(isAsked(params))

const isAsked = (params: unknown): ((found: Pick<SupportedObject, 'analyzer'>) => boolean) => {
  const { kind } = isObject(params) ? params : {}
  return found => typeof kind !== 'string' || found.analyzer.id === kind
}
