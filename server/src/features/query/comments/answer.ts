import type { Analyzer } from '../../../analyzers/analyzer.ts'
import type { ExplainContext } from '../../../analyzers/context.ts'
import type { AnalyzerId, ExplanationDraft } from '../../../analyzers/explanation.ts'
import { analyzers } from '../../../analyzers/index.ts'
import type { Request, RequestProblem } from '../../../api/request.ts'
import { mapTask, type Task } from '../../../base/task.ts'
import { type ClusterPart, clusterOf } from '../../../cluster/cluster.ts'
import type { RequestFiles } from '../../../request/kubectl/objects.ts'
import { parseRequest } from '../../../request/parse-request.ts'
import type { FeatureOptions } from '../../../workspace/feature-options.ts'
import { filesWith, joinFiles } from '../../../workspace/request-files.ts'
import type { Contents } from '../../../workspace/scenarios/target-namespaces.ts'
import type { SupportedObject } from '../../../workspace/supported-objects.ts'
import { createDraftExplainer } from '../answers.ts'
import { decidingRequest } from '../overall.ts'
import { answerWord } from './answer-words.ts'

export interface RequestAnswers {
  request: Request
  explanations: ExplanationDraft[]
}

/** `main`: the index of the request that a command is for. */
export type CommentAnswer = { problem: RequestProblem } | { answers: RequestAnswers[]; main: number }

type CommentOptions = FeatureOptions & Pick<ExplainContext, 'isBrief'>

/** Reads the objects once for several comments. Related objects in other files are included. */
export function createAnswers(
  objects: readonly SupportedObject[],
  part: ClusterPart,
  options: CommentOptions,
): (request: string) => Task<CommentAnswer> {
  const { namespace } = options
  const engines = Array.from(new Set(objects.map(({ analyzer }) => analyzer)), analyzer =>
    engineOf(analyzer, objects, part, options),
  )
  const files = joinFiles(engines.map(engine => engine.files))
  return function* (text) {
    const parsed = parseRequest(text, files, namespace)
    if ('problem' in parsed) return parsed
    const answers = yield* mapTask(parsed.requests, function* (request) {
      return { request, explanations: (yield* mapTask(engines, ({ explain }) => explain(request))).flat() }
    })
    return { answers, main: parsed.main ?? 0 }
  }
}

/** The objects of a kind, with a function that asks them. */
interface CommentEngine {
  files: RequestFiles
  explain(request: Request): Task<ExplanationDraft[]>
}

function engineOf(
  analyzer: Analyzer,
  objects: readonly SupportedObject[],
  part: ClusterPart,
  options: CommentOptions,
): CommentEngine {
  const { deployed: findDeployed, ...settings } = options
  const open = (contents: Contents): CommentEngine => ({
    files: filesWith(
      contents.objects.map(({ object }) => object),
      contents.cluster.definitions,
    ),
    explain: createDraftExplainer(contents, settings, [analyzer]),
  })
  const deployed = analyzer.partitionKey && findDeployed?.(analyzer)
  if (!deployed)
    return open({ objects: objects.filter(found => found.analyzer === analyzer), cluster: clusterOf([part]) })
  // Every document of a folder can have such comments, and all ask the same objects.
  const known = deployed.memo(newEngines)
  const { kubernetesVersion, featureGates, bucketPermission, namespace, isBrief } = settings
  const key = JSON.stringify([kubernetesVersion, featureGates, bucketPermission, namespace, isBrief])
  const engine =
    known.get(key) ??
    open({
      objects: deployed.objects.map(object => ({ object, analyzer })),
      cluster: deployed.cluster,
      documents: deployed.documents(),
    })
  known.set(key, engine)
  return engine
}

const newEngines = () => new Map<string, CommentEngine>()

/** The answer of a policy to a comment, in a word. */
export interface AnswerSummary {
  kind: AnalyzerId
  word: string
  explanation: ExplanationDraft
  request: Request
}

/** One for each kind and policy that answers. For a command, that of the request which decides. */
export const summarizeAnswers = ({ answers, main }: Extract<CommentAnswer, { main: number }>): AnswerSummary[] =>
  analyzers.flatMap(({ id }) => {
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
export const labelOfAnswer = (explanation: ExplanationDraft): string =>
  analyzers.find(({ id }) => id === explanation.kind)?.editing.answer(explanation) ?? explanation.verdict()
