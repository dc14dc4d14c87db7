import type { Reach } from '../../api/reach.ts'
import { titleOfTarget } from '../../api/target-names.ts'
import type { Range } from '../../api/text.ts'
import { formatCommandUri } from '../../base/command-uri.ts'
import { DISPLAY_LIMITS } from '../../base/limits.ts'
import type { Task } from '../../base/task.ts'
import { listConnections } from '../../features/query/reach.ts'
import { listElsewhere } from '../../output/connections/elsewhere.ts'
import type { EndpointGroup, WorkloadConnections } from '../../output/connections/lists.ts'
import { withoutUnfilteredPorts } from '../../output/connections/mesh.ts'
import { formatPeerNames } from '../../output/connections/names.ts'
import type { PeerMember } from '../../output/connections/overview/connections.ts'
import { formatReachTitle, reachNotes, splitPageNotes } from '../../output/connections/picture/notes.ts'
import { buildReachPicture } from '../../output/connections/picture/picture.ts'
import { shortenLists } from '../../output/connections/short-lists.ts'
import type { DrawnConnection } from '../../output/connections/svg/svg.ts'
import { renderReachSvg } from '../../output/connections/svg/svg.ts'
import type { ReasonPart } from '../../output/connections/words.ts'
import { ASK_FOR_FOCUS } from '../../output/connections/words.ts'
import { isObject, readOptionalTextParam, readUriParam } from '../connection/params.ts'
import { relocateObject } from '../files/located-object.ts'
import type { ReachList, ReachPart, ReachPicture, ReachResult, ReachRow } from '../protocol.ts'
import { awaitQueryContext, type QueryContext } from '../session/query-context.ts'
import type { OpenText, Session } from '../session/session.ts'
import { toReachOverview } from './reach-overview.ts'
import { formatPairRequest } from './reach-requests.ts'

/** Answers whichrule/reach for a file and its related files, as shown in the editor. */
export async function handleReach(text: OpenText, params: unknown): Promise<Task<ReachResult>> {
  return answerReach(await awaitQueryContext(text), text, params)
}

/**
 * Lists the connections of the workload or namespace in `params`, or else of all workloads. Returns them as a picture,
 * or as a list if they are too many.
 */
function* answerReach({ snapshot, options }: QueryContext, { session }: OpenText, params: unknown): Task<ReachResult> {
  const namespace = readOptionalTextParam(params, 'namespace')
  const workloadsOfNamespace = namespace === undefined ? undefined : `${namespace}/*`
  const workload = readOptionalTextParam(params, 'workload') ?? workloadsOfNamespace
  const connections = yield* listConnections(snapshot, {
    ...options,
    workload,
    locate: object => relocateObject(object, snapshot, session.converter),
    mostConnections: DISPLAY_LIMITS.listedConnections,
  })
  const reach = withoutUnfilteredPorts(connections)
  return fitsInPicture(reach) ? toPicture(reach, params, session) : toReachOverview(reach)
}

/** One workload always has a picture, however many peers it has. */
function fitsInPicture(reach: Reach): boolean {
  if (reach.inScope <= 1) return true
  if (reach.inScope > DISPLAY_LIMITS.picturedWorkloads) return false
  const boxes = buildReachPicture(reach).nodes.filter(({ type }) => type === 'workload')
  return boxes.length <= DISPLAY_LIMITS.picturedWorkloads
}

function toPicture(reach: Reach, params: unknown, session: Session): ReachPicture {
  const short = shortenLists(reach, ASK_FOR_FOCUS)
  const elsewhere = listElsewhere(reach, DISPLAY_LIMITS.entries, ASK_FOR_FOCUS)
  const notes = [...short.notes, ...elsewhere.notes, ...reachNotes(reach, { edges: 0, workloads: reach.leftOut })]
  return {
    title: formatReachTitle(reach),
    ...(reach.installation !== undefined && { installation: titleOfTarget(reach.installation) }),
    svg: renderPicture(reach, params, notes, session),
    lists: short.lists.map(list => toList(reach, list)),
    ...(elsewhere.sections.length > 0 && { elsewhere: elsewhere.sections }),
    ...splitPageNotes(reach, notes),
  }
}

/**
 * Renders the connections as SVG. Lines and boxes link to their places if the client names the command that shows one.
 */
function renderPicture(reach: Reach, params: unknown, pageNotes: readonly string[], { toClientUri }: Session): string {
  const { revealCommand, explainCommand, nonce } = isObject(params) ? params : {}
  const pageOptions = typeof nonce === 'string' ? { nonce, pageNotes } : {}
  if (typeof revealCommand !== 'string') return renderReachSvg(reach, pageOptions)
  const link = (place: FileRange | undefined) =>
    place && formatCommandUri(revealCommand, toClientUri(place.uri), place.range)
  const answerLink = (connection: DrawnConnection) => {
    const request = formatPairRequest(listEnds(reach, connection, 'from'), listEnds(reach, connection, 'to'))
    return request && typeof explainCommand === 'string'
      ? formatCommandUri(explainCommand, toClientUri(readUriParam(params)), request)
      : undefined
  }
  return renderReachSvg(reach, {
    ...pageOptions,
    answerLink,
    ruleLink: rule => link(placeOfRule(reach, rule)),
    endLink: end => link(placeOfEnd(reach, end)),
  })
}

/** Lists what one box of an arrow stands for. A box for addresses has those of the workload with the arrow's verdict. */
function listEnds({ ends, verdicts }: Reach, connection: DrawnConnection, side: 'from' | 'to'): PeerMember[] {
  const node = connection[side]
  if (node.ends.length > 0) return node.ends.flatMap(i => ends[i] ?? [])
  const workload = ends[connection[side === 'from' ? 'to' : 'from'].ends[0] ?? -1]
  const addresses = workload?.type === 'workload' ? workload.outside[side] : []
  return addresses.filter(({ verdict }) => verdicts[verdict] === connection.verdict)
}

interface FileRange {
  uri: string
  range: Range
}

function placeOfRule({ rules }: Reach, index: number): FileRange | undefined {
  const rule = rules[index]
  return rule && { uri: rule.uri, range: rule.range }
}

function placeOfEnd({ ends }: Reach, index: number): FileRange | undefined {
  const end = ends[index]
  return end?.type === 'workload' ? { uri: end.uri, range: end.range } : undefined
}

const toList = (reach: Reach, { members, reaches, isReachedBy }: WorkloadConnections): ReachList => ({
  workloads: members.map(({ title, uri, range }) => ({ text: title, place: { uri, range } })),
  reaches: toRows(reach, reaches, peers => formatPairRequest(members, peers)),
  isReachedBy: toRows(reach, isReachedBy, peers => formatPairRequest(peers, members)),
})

/**
 * Converts a workload's peers to rows of the page. Denied connections get no row, because everything that the page does
 * not list is denied.
 */
const toRows = (
  reach: Reach,
  groups: readonly EndpointGroup[],
  formatRequest: (peers: EndpointGroup['peers']) => string | undefined,
): ReachRow[] =>
  groups.flatMap(({ names, allowed, ports, parts, peers }) => {
    if (allowed === 'none') return []
    const request = formatRequest(peers)
    const because = parts.map(part => toPart(reach, part))
    return { allowed, ports, with: formatPeerNames(names), because, ...(request && { request }) }
  })

function toPart(reach: Reach, part: ReasonPart): ReachPart {
  const { text } = part
  const place = placeOfReason(reach, part)
  return place ? { text, place: { uri: place.uri, range: place.range } } : { text }
}

function placeOfReason(reach: Reach, { rule, policy }: ReasonPart): FileRange | undefined {
  if (rule !== undefined) return placeOfRule(reach, rule)
  return policy === undefined ? undefined : reach.policies[policy]
}
