import type { ExplainOptions, Explanation, TraceStep } from '../api/explanation.ts'
import type { ProposedFix } from '../api/problem.ts'
import type { Request } from '../api/request.ts'
import type { Range, SourceText } from '../api/text.ts'
import type { ExplainContext } from '../kinds/context.ts'
import type { PlacedExplanation, PlacedStep } from '../kinds/explanation.ts'
import { kinds } from '../kinds/index.ts'
import type { Kind } from '../kinds/kind.ts'
import { finish, type Steps } from '../kinds/steps.ts'
import type { Minor } from '../kubernetes/version.ts'
import { groupBy } from '../objects/group-by.ts'
import type { KubernetesObject } from '../objects/object.ts'
import { isEnd } from '../request/connection.ts'
import { isFields } from '../request/document/value.ts'
import type { RequestFiles } from '../request/kubectl/objects.ts'
import { isMount } from '../request/mount.ts'
import { parseRequest } from '../request/parse-request.ts'
import { clusterOf, EMPTY_CLUSTER, type ManifestCluster } from '../workloads/cluster.ts'
import type { FixPlan } from '../yaml/change.ts'
import { memoize, once } from '../yaml/memoize.ts'
import { formatPlace, type Place } from '../yaml/path.ts'
import { readAllContents } from './document-contents.ts'
import { asWritten } from './kustomize/as-written.ts'
import { versionsOf } from './options.ts'
import { toFix } from './problems.ts'
import { rangeFinder } from './ranges.ts'
import type { Recognised } from './recognised.ts'
import { filesOf } from './request-files.ts'
import { shorten, type TreeShape } from './shorten.ts'
import {
  appliedIn,
  type Contents,
  certainContents,
  combineExplanations,
  contentsIn,
  targetNamespaces,
  WITH_BRANCHES,
} from './target-namespaces.ts'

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
  return requestsOf(request, filesOf(texts), options.namespace).flatMap(openExplainer(texts, options))
}

/** Reads the files once for many requests. */
export function openExplainer(
  texts: readonly SourceText[],
  options: ExplainOptions = {},
): (request: Request) => Explanation[] {
  const found = readAllContents(texts, { ...options, namespace: undefined })
  const cluster = clusterOf(found.map(({ part }) => part))
  const explainer = explainerOf({ objects: found.flatMap(({ ours }) => ours), cluster }, options)
  return request => finish(explainer(request))
}

/** The title of the answers of a kind: "Audit". */
export const titleOfKind = (id: Explanation['kind']): string => kinds.find(kind => kind.id === id)?.title ?? id

/** The objects that answer, already read, and their cluster. */
export interface Answering {
  objects: readonly Recognised[]
  cluster?: ManifestCluster
  /** The kinds that answer. Default: all. */
  asked?: readonly Kind[]
  /** The current place of an object, for callers that keep objects while files are edited. */
  placed?: (object: KubernetesObject) => KubernetesObject
  /** About the most steps of one answer. Default: all. */
  mostSteps?: number
}

/** Answers with places in the files. */
export function explainerOf(
  { placed = object => object, mostSteps, ...answering }: Answering,
  options: ExplainOptions = {},
): (request: Request) => Steps<Explanation[]> {
  const answer = placedExplainerOf(answering, options)
  return function* (request) {
    const found: Explanation[] = []
    for (const one of yield* answer(request)) {
      found.push(toExplanation(shortAnswer(one, mostSteps), placed))
      yield
    }
    return found
  }
}

/** Answers with paths in the objects, for callers that only need what the answer is. */
export function placedExplainerOf(
  { objects, cluster = EMPTY_CLUSTER, asked = kinds }: Pick<Answering, 'objects' | 'cluster' | 'asked'>,
  options: ExplainOptions & Pick<ExplainContext, 'isBrief'>,
): (request: Request) => Steps<PlacedExplanation[]> {
  const { kubernetesVersion, featureGates = {}, bucketPermission, isBrief = false } = options
  const settings = { gates: featureGates, bucketPermission, isBrief }
  const contents = { objects, cluster }
  const openEngines = (all: Contents) =>
    memoize((namespace: string) => {
      const there = contentsIn(all, namespace)
      return asked.map(kind => {
        const own = there.objects.filter(found => found.kind === kind).map(({ object }) => object)
        return explainerByVersion(own, kubernetesVersion, (objects, version) =>
          kind.explain(objects, { ...settings, version, cluster: there.cluster }),
        )
      })
    })
  const enginesIn = openEngines(contents)
  const certain = certainContents(contents)
  const certainEnginesIn = certain && openEngines(certain)
  return function* (request) {
    const namespaces = options.namespace === undefined ? targetNamespaces(request, contents) : [options.namespace]
    const found: PlacedExplanation[] = []
    for (const i of asked.keys()) {
      const answers: (readonly PlacedExplanation[])[] = []
      for (const name of namespaces) {
        const own = yield* ask(enginesIn(name)[i], request)
        const certain = certainEnginesIn && (yield* ask(certainEnginesIn(name)[i], request))
        answers.push(certain ? combineExplanations([own, certain], [WITH_BRANCHES]) : own)
      }
      const combined = combineExplanations(answers, namespaces.map(appliedIn))
      found.push(...combined.map(answer => completed(asWritten(answer, request, contents), objects)))
    }
    return found
  }
}

/** The answer with the steps that objects of other kinds add to it. */
function completed(answer: PlacedExplanation, objects: readonly Recognised[]): PlacedExplanation {
  const added = once(() =>
    kinds.flatMap(kind => {
      const own = kind.completes ? objects.filter(found => found.kind === kind).map(({ object }) => object) : []
      return own.length > 0 ? (kind.completes?.(own, answer) ?? []) : []
    }),
  )
  return { ...answer, trace: () => [...answer.trace(), ...added()] }
}

/** Policies for different clusters can be in one folder, and each answers by the version of its own. */
function explainerByVersion(
  objects: readonly KubernetesObject[],
  kubernetesVersion: string | undefined,
  open: (objects: readonly KubernetesObject[], version: Minor) => Explainer,
): Explainer {
  const versionOf = (object?: KubernetesObject): Minor => versionsOf(kubernetesVersion, object).to
  const groups = groupBy(objects, versionOf)
  if (groups.size < 2) return open(objects, versionOf(objects[0]))
  const explainers = Array.from(groups, ([version, own]) => open(own, version))
  return function* (request) {
    const found: PlacedExplanation[] = []
    for (const explainer of explainers) found.push(...(yield* explainer(request)))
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

type Explainer = ReturnType<Kind['explain']>

function* ask(engine: Explainer | undefined, request: Request): Steps<PlacedExplanation[]> {
  return engine ? yield* engine(request) : []
}

const shortAnswer = (answer: PlacedExplanation, most: number | undefined): PlacedExplanation =>
  most === undefined ? answer : { ...answer, trace: () => [...shorten(answer.trace(), most, STEPS)] }

const STEPS: TreeShape<PlacedStep> = {
  below: ({ steps }) => steps,
  withBelow: (step, steps) => ({ ...step, steps }),
  matters: ({ result, near }) => result !== 'no-match' || near === true,
  rest: ([first, ...others]) => ({
    role: 'group',
    label: `${others.length + 1} more`,
    result: 'not-reached',
    reason: 'not shown here; "whichrule explain" lists all',
    at: (first as PlacedStep).at,
    ...(first?.object && { object: first.object }),
  }),
}

type Placed = NonNullable<Answering['placed']>

/** The most near misses of one answer that offer a change. No one reads more of them. */
const MOST_FIXES = 100

function toExplanation({ object, trace, isOpen: _, ...answer }: PlacedExplanation, placed: Placed): Explanation {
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
    count++ < MOST_FIXES ? toFix(standingOf(object).object, plan)[0] : undefined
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

function toStep(around: KubernetesObject, step: PlacedStep, finders: Finders): TraceStep {
  const { role = 'condition', label, result, reason, subject, at, near, fix, steps, object = around } = step
  const proposed = fix && finders.fixOf(object, fix)
  return {
    role: at.path.length <= object.path.length && !at.span ? 'note' : role,
    label,
    result,
    reason,
    ...(subject !== undefined && { subject }),
    uri: object.uri,
    range: finders.standingOf(object).rangeOf(at),
    path: formatPlace(object.outerPath, at),
    ...(near && { near }),
    ...(proposed && { fix: proposed }),
    ...(steps && { steps: steps.map(inner => toStep(object, inner, finders)) }),
  }
}
