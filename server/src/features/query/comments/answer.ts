import type { Kind } from '../../../analyzers/analyzer.ts'
import type { ExplainContext } from '../../../analyzers/context.ts'
import type { KindId, PlacedExplanation } from '../../../analyzers/explanation.ts'
import { kinds } from '../../../analyzers/index.ts'
import type { Request, RequestProblem } from '../../../api/request.ts'
import { mapInSteps, type Steps } from '../../../base/task.ts'
import { type ClusterPart, clusterOf } from '../../../cluster/cluster.ts'
import type { RequestFiles } from '../../../request/kubectl/objects.ts'
import { parseRequest } from '../../../request/parse-request.ts'
import type { FeatureOptions } from '../../../workspace/feature-options.ts'
import { filesWith, joinFiles } from '../../../workspace/request-files.ts'
import type { Contents } from '../../../workspace/scenarios/target-namespaces.ts'
import type { Recognised } from '../../../workspace/supported-objects.ts'
import { placedExplainerOf } from '../answers.ts'
import { decidingRequest } from '../overall.ts'
import { answerWord } from './answer-words.ts'

export interface RequestAnswers {
  request: Request
  explanations: PlacedExplanation[]
}

/** `main`: the index of the request that a command is for. */
export type CommentAnswer = { problem: RequestProblem } | { answers: RequestAnswers[]; main: number }

type CommentOptions = FeatureOptions & Pick<ExplainContext, 'isBrief'>

/** Reads the objects once for several comments. Related objects in other files are included. */
export function openAnswers(
  objects: readonly Recognised[],
  part: ClusterPart,
  options: CommentOptions,
): (request: string) => Steps<CommentAnswer> {
  const { namespace } = options
  const engines = Array.from(new Set(objects.map(({ kind }) => kind)), kind => engineOf(kind, objects, part, options))
  const files = joinFiles(engines.map(engine => engine.files))
  return function* (text) {
    const parsed = parseRequest(text, files, namespace)
    if ('problem' in parsed) return parsed
    const answers = yield* mapInSteps(parsed.requests, function* (request) {
      return { request, explanations: (yield* mapInSteps(engines, ({ explain }) => explain(request))).flat() }
    })
    return { answers, main: parsed.main ?? 0 }
  }
}

/** The objects of a kind, with a function that asks them. */
interface CommentEngine {
  files: RequestFiles
  explain(request: Request): Steps<PlacedExplanation[]>
}

function engineOf(
  kind: Kind,
  objects: readonly Recognised[],
  part: ClusterPart,
  options: CommentOptions,
): CommentEngine {
  const { around: findAround, ...settings } = options
  const open = (contents: Contents): CommentEngine => ({
    files: filesWith(
      contents.objects.map(({ object }) => object),
      contents.cluster.definitions,
    ),
    explain: placedExplainerOf(contents, settings, [kind]),
  })
  const around = kind.neighbours && findAround?.(kind)
  if (!around) return open({ objects: objects.filter(found => found.kind === kind), cluster: clusterOf([part]) })
  // Every document of a folder can have such comments, and all ask the same objects.
  const known = around.shared(newEngines)
  const { kubernetesVersion, featureGates, bucketPermission, namespace, isBrief } = settings
  const key = JSON.stringify([kubernetesVersion, featureGates, bucketPermission, namespace, isBrief])
  const engine =
    known.get(key) ??
    open({
      objects: around.objects.map(object => ({ object, kind })),
      cluster: around.cluster,
      documents: around.documents(),
    })
  known.set(key, engine)
  return engine
}

const newEngines = () => new Map<string, CommentEngine>()

/** The answer of a policy to a comment, in a word. */
export interface AnswerSummary {
  kind: KindId
  word: string
  explanation: PlacedExplanation
  request: Request
}

/** One for each kind and policy that answers. For a command, that of the request which decides. */
export const summarizeAnswers = ({ answers, main }: Extract<CommentAnswer, { main: number }>): AnswerSummary[] =>
  kinds.flatMap(({ id }) => {
    const own = answers.map(({ request, explanations }) => ({
      request,
      explanations: explanations.filter(({ kind }) => kind === id),
    }))
    const { request, explanations = [] } = own[decidingRequest(own, main)] ?? {}
    return explanations.flatMap(one =>
      request ? [{ kind: id, word: answerWord(one), explanation: one, request }] : [],
    )
  })

/** "None · rule 1 of 3" */
export const labelOfAnswer = (explanation: PlacedExplanation): string =>
  kinds.find(({ id }) => id === explanation.kind)?.editing.answer(explanation) ?? explanation.verdict()
