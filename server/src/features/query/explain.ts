import type { ExplanationDraft, StepDraft } from '../../analyzers/explanation.ts'
import { analyzers } from '../../analyzers/index.ts'
import type { ExplainOptions, Explanation, TraceStep } from '../../api/explanation.ts'
import type { ProposedFix } from '../../api/problem.ts'
import type { Request } from '../../api/request.ts'
import type { Range, SourceText } from '../../api/text.ts'
import { shorten, type TreeShape } from '../../base/shorten.ts'
import { runSync, type Task } from '../../base/task.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { sourceOf } from '../../objects/object.ts'
import { rangeFinder } from '../../objects/ranges.ts'
import { isEnd } from '../../request/connection.ts'
import { isFields } from '../../request/document/value.ts'
import type { RequestFiles } from '../../request/kubectl/objects.ts'
import { isMount } from '../../request/mount.ts'
import { parseRequest } from '../../request/parse-request.ts'
import { readAllContents } from '../../workspace/document-contents.ts'
import { filesOf } from '../../workspace/request-files.ts'
import type { Contents } from '../../workspace/scenarios/target-namespaces.ts'
import type { FixPlan } from '../../yaml/change.ts'
import { formatPlace, type Place } from '../../yaml/path.ts'
import { toFix } from '../check/problems.ts'
import { createDraftExplainer } from './answers.ts'

/**
 * One explanation for each kind that the request applies to and that the files contain. A request given as text can be
 * several requests (a kubectl command), which are explained one after the other. An invalid request has no
 * explanations; `parseRequest` returns the reason.
 */
export function explain(
  texts: readonly SourceText[],
  request: Request | string,
  options: ExplainOptions = {},
): Explanation[] {
  return requestsOf(request, filesOf(texts), options.namespace).flatMap(createExplainer(texts, options))
}

/** Reads the files once for many requests. */
export function createExplainer(
  texts: readonly SourceText[],
  options: ExplainOptions = {},
): (request: Request) => Explanation[] {
  const explainer = explainerOf(readAllContents(texts, { ...options, namespace: undefined }), options)
  return request => runSync(explainer(request))
}

/** The title of the answers of a kind: "Audit". */
export const titleOfAnalyzer = (id: Explanation['kind']): string =>
  analyzers.find(analyzer => analyzer.id === id)?.title ?? id

/** The objects that answer, already read, and their cluster. */
export interface Answering extends Contents {
  /** The current place of an object, for callers that keep objects while files are edited. */
  placed?: (object: KubernetesObject) => KubernetesObject
  /** About the most steps of one answer. Default: all. */
  mostSteps?: number
}

/** Answers with places in the files. */
export function explainerOf(
  { placed = object => object, mostSteps, ...answering }: Answering,
  options: ExplainOptions = {},
): (request: Request) => Task<Explanation[]> {
  const answer = createDraftExplainer(answering, options)
  return function* (request) {
    const found: Explanation[] = []
    for (const one of yield* answer(request)) {
      found.push(toExplanation(shortAnswer(one, mostSteps), placed))
      yield
    }
    return found
  }
}

function requestsOf(request: Request | string, files: RequestFiles, namespace: string | undefined): Request[] {
  if (typeof request !== 'string') return isAnswerable(request) ? [request] : []
  const parsed = parseRequest(request, files, namespace)
  return 'requests' in parsed ? parsed.requests : []
}

/** Callers without types can pass any value. */
function isAnswerable(request: unknown): boolean {
  if (!isFields(request)) return false
  if ('volume' in request) return isMount(request)
  return !('from' in request) || (isEnd(request.from) && isEnd(request.to))
}

const shortAnswer = (answer: ExplanationDraft, most: number | undefined): ExplanationDraft =>
  most === undefined ? answer : { ...answer, trace: () => [...shorten(answer.trace(), most, STEPS)] }

const STEPS: TreeShape<StepDraft> = {
  below: ({ steps }) => steps,
  withBelow: (step, steps) => ({ ...step, steps }),
  matters: ({ result, near }) => result !== 'no-match' || near === true,
  rest: ([first, ...others]) => ({
    role: 'group',
    label: `${others.length + 1} more`,
    result: 'not-reached',
    reason: 'not shown here; "whichrule explain" lists all',
    at: (first as StepDraft).at,
    ...(first?.object && { object: first.object }),
  }),
}

type Placed = NonNullable<Answering['placed']>

/** The most near misses of one answer that offer a change. No one reads more of them. */
const MAX_FIXES = 100

function toExplanation({ object, trace, isOpen: _, ...answer }: ExplanationDraft, placed: Placed): Explanation {
  const standings = new Map<KubernetesObject, ObjectWithRanges>()
  const standingOf = (one: KubernetesObject): ObjectWithRanges => {
    const known = standings.get(one)
    if (known) return known
    const object = placed(one)
    const standing = { object, rangeOf: rangeFinder(object) }
    standings.set(one, standing)
    return standing
  }
  let count = 0
  const fixOf = (object: KubernetesObject, plan: FixPlan) =>
    count++ < MAX_FIXES ? toFix(standingOf(object).object, plan)[0] : undefined
  const steps = trace().map(step => toStep(object, step, { standingOf, fixOf }))
  return {
    ...answer,
    verdict: answer.verdict(),
    uri: object.uri,
    document: standingOf(object).object.index,
    trace: steps,
  }
}

interface ObjectWithRanges {
  object: KubernetesObject
  rangeOf(place: Place): Range
}

interface Finders {
  standingOf(object: KubernetesObject): ObjectWithRanges
  fixOf(object: KubernetesObject, plan: FixPlan): ProposedFix | undefined
}

function toStep(around: KubernetesObject, step: StepDraft, finders: Finders): TraceStep {
  const { role = 'condition', label, result, reason, subject, brief, at, near, fix, steps, object = around } = step
  const written = sourceOf(object, at)
  // The paths of a patched object are not those of its file.
  const proposed = fix && !object.patches && finders.fixOf(object, fix)
  return {
    role: at.path.length <= object.path.length && !at.span ? 'note' : role,
    label,
    result,
    reason,
    ...(subject !== undefined && { subject }),
    ...(brief !== undefined && { brief }),
    uri: written.object.uri,
    range: finders.standingOf(written.object).rangeOf(written.at),
    path: formatPlace(object.outerPath, at),
    ...(near && { near }),
    ...(proposed && { fix: proposed }),
    ...(steps && { steps: steps.map(inner => toStep(object, inner, finders)) }),
  }
}
