import type { Analyzer } from '../../analyzers/analyzer.ts'
import type { ExplainContext } from '../../analyzers/context.ts'
import { analyzers } from '../../analyzers/index.ts'
import type { ExplainOptions } from '../../api/explanation.ts'
import type { Holders, Permissions, Who } from '../../api/permissions.ts'
import type { ApiRequest } from '../../api/request.ts'
import type { SourceText } from '../../api/text.ts'
import { memoize } from '../../base/memoize.ts'
import { flatMapTask, mapTask, runSync, type Task } from '../../base/task.ts'
import { listAnd } from '../../base/wording.ts'
import { EMPTY_CLUSTER } from '../../cluster/cluster.ts'
import { impliedGroups } from '../../kubernetes/identities.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { sourceOf } from '../../objects/object.ts'
import { rangeFinder } from '../../objects/ranges.ts'
import { mainRequest, parseRequest } from '../../request/parse-request.ts'
import { readAllContents } from '../../workspace/document-contents.ts'
import { versionsOf } from '../../workspace/options.ts'
import { filesOf } from '../../workspace/request-files.ts'
import { changedIn, differenceOf, unknownPart } from '../../workspace/scenarios/differences.ts'
import { type Subject, subjectsOf } from '../../workspace/scenarios/subjects.ts'
import type { Contents } from '../../workspace/scenarios/target-namespaces.ts'
import { contentsIn, targetsAmong, WITH_BRANCHES } from '../../workspace/scenarios/target-namespaces.ts'
import { certainContents } from '../../workspace/scenarios/template-cases.ts'
import { createVariants } from '../../workspace/scenarios/variants.ts'
import type { SupportedObject } from '../../workspace/supported-objects.ts'
import { formatPlace, type Place } from '../../yaml/path.ts'

/** What a user can do, with the lines that allow it. */
export const permissions = (texts: readonly SourceText[], who: Who, options: ExplainOptions = {}): Permissions =>
  runSync(permissionsIn(readAllContents(texts), who, options))

/**
 * Who can send a request. The request's user is ignored, and of several requests (a kubectl command), the main one is
 * used. If the text is not an API request, the result is empty.
 */
export function whoMay(
  texts: readonly SourceText[],
  request: ApiRequest | string,
  options: ExplainOptions = {},
): Holders {
  const asked =
    typeof request === 'string' ? mainRequest(parseRequest(request, filesOf(texts), options.namespace)) : request
  return asked
    ? runSync(holdersIn(readAllContents(texts), asked, options))
    : { holders: [], unknown: [], byDefault: [] }
}

/** The current place of an object, for callers that keep objects while files are edited. */
type Placing = (object: KubernetesObject) => KubernetesObject

const asItIs: Placing = object => object

/** Uses objects that were already read. */
export function permissionsIn(
  contents: Contents,
  who: Who,
  options: ExplainOptions,
  placed: Placing = asItIs,
): Task<Permissions> {
  const { user, groups = impliedGroups(who.user) } = who
  const withRange = createRanges(placed)
  return widestAnswer(contents, options, subjectsOf({ verb: '', user }), ask => {
    const found = ask((analyzer, own, context) => analyzer.permissions?.(own, context, { user, groups }))
    return {
      user,
      groups,
      permissions: found.flatMap(one => one.permissions.map(withRange)),
      unknown: found.flatMap(one => one.unknown.map(withRange)),
      byDefault: found.flatMap(one => one.byDefault),
    }
  })
}

/** Uses objects that were already read. */
export function holdersIn(
  contents: Contents,
  request: ApiRequest,
  options: ExplainOptions,
  placed: Placing = asItIs,
): Task<Holders> {
  const withRange = createRanges(placed)
  return widestAnswer(contents, options, [{ type: 'account', namespace: request.namespace }], ask => {
    const found = ask((analyzer, own, context) => analyzer.holders?.(own, context, request))
    return {
      holders: found.flatMap(one => one.holders.map(withRange)),
      unknown: found.flatMap(one => one.unknown.map(withRange)),
      byDefault: found.flatMap(one => one.byDefault),
    }
  })
}

/** Asks each kind about its objects. */
type Ask = <T>(
  question: (analyzer: Analyzer, own: readonly KubernetesObject[], context: ExplainContext) => T | undefined,
) => T[]

/** The answer of the variant that allows the most, with the condition under which it is right. */
function* widestAnswer<T extends Permissions | Holders>(
  contents: Contents,
  options: ExplainOptions,
  subjects: readonly Subject[],
  ask: (ask: Ask) => T,
): Task<T> {
  const variants = yield* createVariants(contents, options)
  const named = subjects.map(({ namespace = '' }) => namespace)
  const all = yield* mapTask(yield* variants.about(subjects), function* (variant) {
    const answer = yield* likelyAnswer({ ...variant.contents(), documents: contents.documents }, options, named, ask)
    return { variant, answer, rows: grantsIn(answer) }
  })
  const { variant, answer, rows } = all.reduce((widest, one) => (one.rows.length > widest.rows.length ? one : widest))
  const other = all.find(one => one.rows.join() !== rows.join())
  const uris = new Set(rowsOf(answer).map(({ uri }) => uri))
  const difference = other
    ? differenceOf(
        variant,
        other.variant,
        [...variant.sources.keys()].filter(({ uri }) => uris.has(uri)),
      )
    : unknownPart(
        all.flatMap(one => changedIn(one.variant, 'rbac', subjects)),
        variants.missing(subjects),
      )
  return difference
    ? { ...answer, onlyIf: listAnd([difference.condition, ...(answer.onlyIf ? [answer.onlyIf] : [])]) }
    : answer
}

const rowsOf = (answer: Permissions | Holders) => ('holders' in answer ? answer.holders : answer.permissions)

/** What the rows say, wherever it is written. */
const grantsIn = (answer: Permissions | Holders): string[] =>
  [...rowsOf(answer), ...answer.unknown].map(row => JSON.stringify({ ...row, uri: '', document: 0, range: 0 })).sort()

/**
 * If the namespace that the files are applied to is unknown and one of these changes the answer, the answer for that
 * namespace. The answer says under which conditions it is right.
 */
function* likelyAnswer<T extends Permissions | Holders>(
  contents: Contents,
  options: ExplainOptions,
  named: readonly string[],
  answer: (ask: Ask) => T,
): Task<T> {
  const namespaces = options.namespace === undefined ? targetsAmong(named, contents) : [options.namespace]
  yield
  const applied = yield* flatMapTask(namespaces, namespace => [contentsIn(contents, namespace)])
  const answers = yield* flatMapTask(applied, ({ objects }) => [answer(createAsk(objects, options))])
  const last = answers.at(-1) as T
  const likely = answers.findIndex(one => placesIn(one) !== placesIn(last))
  const answered = answers[likely] ?? last
  const certain = certainContents(contents)
  const namespace = namespaces[likely] ?? namespaces.at(-1)
  const least = certain && answer(createAsk(contentsIn(certain, namespace).objects, options))
  const conditions = [
    ...(least && placesIn(least) !== placesIn(answered) ? [WITH_BRANCHES.condition] : []),
    ...(likely < 0 ? [] : [`these files are applied to ${namespaces[likely]}`]),
  ]
  return conditions.length === 0 ? answered : { ...answered, onlyIf: listAnd(conditions) }
}

/** Answers with the same places are the same, whatever the namespace is called in their texts. */
function placesIn(answer: Permissions | Holders): string {
  const rows = rowsOf(answer)
  const placesOf = (all: readonly (typeof rows)[number][] | Holders['unknown']) =>
    all.map(({ uri, document, path }) => [uri, document, path])
  return JSON.stringify([placesOf(rows), placesOf(answer.unknown)])
}

function createAsk(
  objects: readonly SupportedObject[],
  { kubernetesVersion, featureGates = {}, bucketPermission }: ExplainOptions,
): Ask {
  const version = versionsOf(kubernetesVersion).to
  const context = { version, gates: featureGates, bucketPermission, cluster: EMPTY_CLUSTER }
  return question =>
    analyzers.flatMap(analyzer => {
      const own = objects.filter(found => found.analyzer === analyzer).map(({ object }) => object)
      return question(analyzer, own, context) ?? []
    })
}

/** Converts paths to ranges, with one walk through each object's tree. */
function createRanges(placed: Placing) {
  const finderOf = memoize((object: KubernetesObject) => rangeFinder(placed(object)))
  return <T extends { object: KubernetesObject; at: Place }>({ object: built, at: place, ...own }: T) => {
    const { object, at } = sourceOf(built, place)
    const path = formatPlace(built.outerPath, place)
    return { ...own, uri: object.uri, document: placed(object).index, range: finderOf(object)(at), path }
  }
}
