import type { Reach } from '../../api/reach.ts'
import type { Range } from '../../api/text.ts'
import type { Task } from '../../base/task.ts'
import { listConnections, READABLE } from '../../features/query/reach.ts'
import type { EndpointGroup, WorkloadConnections } from '../../output/connections/lists.ts'
import { needsMatrix } from '../../output/connections/matrix/headings.ts'
import { formatReachTitle, reachNotes } from '../../output/connections/picture/notes.ts'
import { shortenLists } from '../../output/connections/short-lists.ts'
import { renderReachSvg } from '../../output/connections/svg/svg.ts'
import type { ReasonPart } from '../../output/connections/words.ts'
import { type Asked, awaitQueryContext } from '../asked.ts'
import { relocateObject } from '../located-object.ts'
import { isObject, readOptionalTextParam } from '../params.ts'
import type { ReachList, ReachPart, ReachPicture, ReachResult, ReachRow } from '../protocol.ts'
import type { OpenText } from '../session.ts'
import { toMatrix } from './reach-matrix.ts'

/** Answers whichrule/reach for a file and its related files, as shown in the editor. */
export async function handleReach(text: OpenText, params: unknown): Promise<Task<ReachResult>> {
  return reachFrom(await awaitQueryContext(text), text, params)
}

function* reachFrom({ snapshot, options }: Asked, { session }: OpenText, params: unknown): Task<ReachResult> {
  const [place, workload] = [readOptionalTextParam(params, 'namespace'), readOptionalTextParam(params, 'workload')]
  const reach = yield* listConnections(snapshot, {
    ...options,
    workload: workload ?? (place === undefined ? undefined : `${place}/*`),
    locate: object => relocateObject(object, snapshot, session.converter),
    mostConnections: READABLE,
  })
  return needsMatrix(reach) ? yield* toMatrix(reach) : toPicture(reach, params)
}

function toPicture(reach: Reach, params: unknown): ReachPicture {
  const short = shortenLists(reach)
  const notes = [...short.notes, ...reachNotes(reach, { edges: 0, workloads: reach.leftOut })]
  return {
    title: formatReachTitle(reach),
    svg: pictureOf(reach, params, notes),
    lists: short.lists.map(list => toList(reach, list)),
    notes,
  }
}

/** Lines and boxes link to their places if the client names the command that shows one. */
function pictureOf(reach: Reach, params: unknown, pageNotes: readonly string[]): string {
  const { revealCommand, nonce } = isObject(params) ? params : {}
  const pageOptions = typeof nonce === 'string' ? { nonce, pageNotes } : {}
  if (typeof revealCommand !== 'string') return renderReachSvg(reach, pageOptions)
  const link = (place: FileRange | undefined) =>
    place && `command:${revealCommand}?${encodeURIComponent(JSON.stringify([place.uri, place.range]))}`
  return renderReachSvg(reach, {
    ...pageOptions,
    ruleLink: rule => link(placeOfRule(reach, rule)),
    endLink: end => link(placeOfEnd(reach, end)),
  })
}

interface FileRange {
  uri: string
  range: Range
}

function placeOfRule({ rules }: Reach, number: number): FileRange | undefined {
  const rule = rules[number]
  return rule && { uri: rule.uri, range: rule.range }
}

function placeOfEnd({ ends }: Reach, number: number): FileRange | undefined {
  const end = ends[number]
  return end?.type === 'workload' ? { uri: end.uri, range: end.range } : undefined
}

const toList = (reach: Reach, { members, reaches, isReachedBy }: WorkloadConnections): ReachList => ({
  workloads: members.map(({ title, uri, range }) => ({ text: title, place: { uri, range } })),
  reaches: toRows(reach, reaches),
  isReachedBy: toRows(reach, isReachedBy),
})

/** What is not listed is denied. */
const toRows = (reach: Reach, groups: readonly EndpointGroup[]): ReachRow[] =>
  groups.flatMap(({ titles, allowed, ports, parts }) =>
    allowed === 'none' ? [] : { allowed, ports, with: titles, because: parts.map(part => toPart(reach, part)) },
  )

function toPart(reach: Reach, { text, rule, policy }: ReasonPart): ReachPart {
  const range =
    rule !== undefined ? placeOfRule(reach, rule) : policy !== undefined ? reach.policies[policy] : undefined
  return range ? { text, place: { uri: range.uri, range: range.range } } : { text }
}
