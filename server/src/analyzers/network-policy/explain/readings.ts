/** Evaluates each connection that a request can mean in one cluster. A verdict needs all of them to agree. */

import type { Connection, ConnectionRequest } from '../../../api/request.ts'
import { DISPLAY_LIMITS } from '../../../base/limits.ts'
import type { Task } from '../../../base/task.ts'
import { flatMapTask } from '../../../base/task.ts'
import { listAnd, listOr, shortenList } from '../../../base/wording.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { formatEnd } from '../../../request/line/connection.ts'
import { withDoubts } from '../evaluate/doubts.ts'
import { type DoubtedConnection, doubtAssumptions } from './opposite-assumptions.ts'
import { doubtOtherVerdicts } from './other-verdicts.ts'
import type { EvaluatedConnection } from './outcome.ts'
import { doubtPodAddresses } from './pod-addresses.ts'
import type { AdjustEnd } from './resolve-ends.ts'
import { listSelectedConnections, readSelector } from './selected-ends.ts'
import type { ReadConnection } from './service-port.ts'

type Side = 'from' | 'to'

export type Evaluate = (connection: Connection, adjustEnd?: AdjustEnd) => EvaluatedConnection

/** The reading that the answer shows, with what the others add to it. */
export type ComparedReadings = ReadConnection & DoubtedConnection

export const readAllowed = ({ evaluated, doubts }: ComparedReadings): boolean | 'depends' =>
  doubts.length > 0 ? 'depends' : evaluated.outcome.allowed

export const serializeResult = (reading: ComparedReadings): string =>
  JSON.stringify([readAllowed(reading), reading.evaluated.outcome.ports])

export const formatAllowed = (allowed: boolean | 'depends'): string =>
  ({ true: 'is allowed', false: 'is denied', depends: 'may be allowed' })[`${allowed}` as const]

/** Evaluates a connection for each workload that its labels select. `placed` is the request with the namespaces of its ends. */
export function* compareWorkloads(
  request: Connection,
  placed: ConnectionRequest,
  evaluate: Evaluate,
  cluster: ManifestIndex,
): Task<ComparedReadings> {
  const readings = yield* flatMapTask(listSelectedConnections(placed, cluster), ({ connection, notes }) => {
    const asAssumed = evaluate(connection)
    const doubtedIn = canHintsMatter(asAssumed) ? cluster : { ...cluster, listTexts: undefined }
    const doubted = doubtAssumptions(asAssumed, () => evaluate(connection, end => withDoubts(end, doubtedIn)))
    const { evaluated } = doubted
    const parts = [doubtOtherVerdicts(evaluated, placed), doubted, doubtPodAddresses(evaluated, placed)]
    const allNotes = [...parts.flatMap(part => part.notes), ...notes, ...describeLookedUpName(connection, evaluated)]
    const allDoubts = [...parts.flatMap(part => part.doubts), ...listPortDoubts(connection, evaluated)]
    return [{ connection, evaluated, notes: allNotes, doubts: allDoubts }]
  })
  const shown = readings.find(reading => readAllowed(reading) !== true) ?? (readings[0] as ComparedReadings)
  const selectorSides = (['from', 'to'] as const).filter(side => readSelector(placed[side]))
  const notes = [...describeSelectors(request, selectorSides, readings), ...shown.notes]
  const differing = readings.find(reading => serializeResult(reading) !== serializeResult(shown))
  if (!differing) return { ...shown, notes }
  const nameWorkloads = ({ evaluated }: ComparedReadings) =>
    listAnd(selectorSides.map(side => evaluated.resolvedConnection[side].title))
  const otherVerdict =
    readAllowed(differing) === readAllowed(shown) ? 'has other ports' : formatAllowed(readAllowed(differing))
  return {
    ...shown,
    doubts: [
      ...shown.doubts,
      { on: 'the workload that the labels mean', holdsIf: `the labels mean ${nameWorkloads(shown)}` },
    ],
    notes: [`It ${otherVerdict} for ${nameWorkloads(differing)}`, ...notes],
  }
}

/** The search for hints reads files. A hint only lets more peers match, so a port that NetworkPolicies allow stays allowed. */
const canHintsMatter = ({ outcome, ports, egress }: EvaluatedConnection): boolean =>
  outcome.allowed !== true || ports !== undefined || egress.context.index.adminAndCiliumPolicies.length > 0

/**
 * Returns a doubt if the destination has no port of the requested name in this installation. Such a request is only
 * accepted because another installation has that port.
 */
function listPortDoubts(
  { portName }: ConnectionRequest,
  { resolvedConnection }: EvaluatedConnection,
): ComparedReadings['doubts'] {
  if (portName === undefined) return []
  const { title } = resolvedConnection.to
  return [
    {
      on: `the port ${portName} of ${title}`,
      holdsIf: `${title}, which has no port named ${portName} here, is called on that port`,
    },
  ]
}

/** Names the workloads that the labels at these ends select, or says that there are none. */
function describeSelectors(
  request: Connection,
  sides: readonly Side[],
  readings: readonly ComparedReadings[],
): string[] {
  const unmatchedSides = sides.filter(side => readings.some(({ connection }) => readSelector(connection[side])))
  const notes = sides
    .filter(side => !unmatchedSides.includes(side))
    .map(side => {
      const titles = new Set(readings.map(({ evaluated }) => evaluated.resolvedConnection[side].title))
      return `${formatEnd(request[side])} is ${listAnd(shortenList([...titles], { most: DISPLAY_LIMITS.names }))}`
    })
  if (unmatchedSides.length === 0) return notes
  const labels = listOr(unmatchedSides.map(side => formatEnd(request[side])))
  const pods = unmatchedSides.length > 1 ? 'they are pods' : 'it is a pod'
  return [...notes, `No workload here has the labels of ${labels}, so ${pods} with no other labels`]
}

/** A rule for the host of an ExternalName Service looks right, but never matches. */
function describeLookedUpName({ to }: Connection, { egress }: EvaluatedConnection): string[] {
  const peers = egress.policies.flatMap(({ rules }) => rules).flatMap(({ rule }) => rule.peers)
  if (!('alias' in to) || !peers.some(({ target }) => target?.type === 'domain')) return []
  return [`Rules for DNS names match the name that the client looks up, which is ${to.alias}`]
}

export const askWhichReading = (name: string): string =>
  `Write ${name}.svc for the name in the cluster, or add a final dot for the host`
