import type { Explanation } from '../api/explanation.ts'
import type { Request } from '../api/request.ts'
import { DISPLAY_LIMITS } from '../base/limits.ts'
import { once } from '../base/memoize.ts'
import type { Task } from '../base/task.ts'
import { type SupportedObject, supportedObjects } from '../features/check/diagnostics.ts'
import { followUpsOf } from '../features/editor/questions/follow-ups.ts'
import { requestExamplesTask } from '../features/editor/request-examples.ts'
import { explainerOf, titleOfAnalyzer } from '../features/query/explain.ts'
import { overall } from '../features/query/overall.ts'
import { requestTitle } from '../request/format-request.ts'
import { parseRequest } from '../request/parse-request.ts'
import { filesOfIndex } from '../workspace/request-files.ts'
import type { TextIndex } from '../workspace/text-index.ts'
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
  index: TextIndex,
  { session, options, uri, stream }: OpenText,
  params: unknown,
): Task<ExplainResult> {
  const shown = session.documents.get(uri)?.stream() ?? stream
  const text = textParam(params, 'request')
  const parsed = parseRequest(text, filesOfIndex(index), options.namespace)
  if ('problem' in parsed) return parsed
  const { kubernetesVersion, featureGates, bucketPermission, namespace } = options
  const answer = explainerOf(
    {
      ...index.contents(),
      objects: [...loneObjects(uri, shown, params), ...neighbours(index, params)],
      placed: object => locatedObject(object, index, session.converter),
      mostSteps: DISPLAY_LIMITS.steps,
    },
    { kubernetesVersion, featureGates, namespace, ...(bucketPermission && { bucketPermission }) },
  )
  const asked = once(
    () => new Set(objectsIn(uri, documentsAsked(shown, params), params).map(({ analyzer }) => analyzer.id)),
  )
  const answers: ({ request: Request } & Parts)[] = []
  for (const request of parsed.requests) answers.push({ request, ...partsOf(yield* answer(request), asked) })
  const main = answers[parsed.main ?? 0]
  const followUps = main ? followUpsOf(text, main, index, options) : []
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

/** These are evaluated together, whichever of them is asked. */
const neighbours = (index: TextIndex, params: unknown): SupportedObject[] =>
  index.objects().filter(found => found.analyzer.completes || isAsked(params)(found))

function documentsAsked({ documents }: YamlStream, params: unknown): readonly StreamDocument[] {
  const { document } = isObject(params) ? params : {}
  return isCount(document) ? documents.slice(document, document + 1) : documents
}

const objectsIn = (uri: string, documents: readonly StreamDocument[], params: unknown): SupportedObject[] =>
  documents.flatMap(at => supportedObjects(uri, at)).filter(isAsked(params))

const isAsked = (params: unknown): ((found: SupportedObject) => boolean) => {
  const { kind } = isObject(params) ? params : {}
  return found => typeof kind !== 'string' || found.analyzer.id === kind
}
