/** Answers a query without a port: finds all allowed ports, and picks one example port to explain. */

import type { Connection } from '../../../api/request.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { formatPortRanges, joinPortRanges } from '../../shared/port-ranges.ts'
import { applyMeshTunnel, isTunneled } from '../evaluate/ambient-mesh.ts'
import { uncertainPorts } from '../evaluate/decision.ts'
import type { Evaluator } from '../evaluate/evaluator.ts'
import type { MeshDecision } from '../evaluate/istio/ports.ts'
import { decideMeshPorts, TCP_PORTS } from '../evaluate/istio/ports.ts'
import {
  EVERY_PORT,
  hasEveryPort,
  includesPort,
  intersectPorts,
  type PortRange,
  type PortSet,
  subtractPorts,
  toPortSet,
  unionOfPorts,
} from '../evaluate/port-set.ts'
import { decideInternetGroups } from './internet.ts'
import { type EvaluatedConnection, evaluateResolvedConnection } from './outcome.ts'
import { type AdjustEnd, resolveDestination, resolveEndpoints } from './resolve-ends.ts'
import type { ResolvedConnection } from './side-result.ts'

type Ports = PortSet<unknown>

interface Decided {
  allowed: Ports
  uncertain: Ports
  /** Ports that at least one side may allow. They are the most informative examples of a denial. */
  allowedByEitherSide: Ports
  /** The same rules decide about all ports that are allowed, or one side denies all. */
  isUniform: boolean
}

/**
 * Answers a request without a port, such as "can web reach db?". Evaluates all ports, and returns the evaluation of an
 * example port with notes about the others. The example is preferably an allowed port that the destination declares.
 */
export function evaluateAnyPort(
  request: Connection,
  evaluator: Evaluator,
  cluster: ManifestIndex,
  adjustEnd?: AdjustEnd,
): EvaluatedConnection {
  const { end, isService, service } = resolveDestination(request, cluster)
  const protocolPorts = EVERY_PORT.filter(({ protocol }) => protocol === (request.protocol ?? protocol))
  // The clients of a headless Service dial the ports of its pods.
  const servicePorts = service?.isHeadless && end.type === 'pod' ? undefined : service?.ports
  const declaredPorts = intersectPorts(protocolPorts, toSet(servicePorts ?? (end.type === 'pod' ? end.ports : [])))
  // The ports of a Service that no file has are unknown, so the answer is about those of its pods.
  const resolveAt = (protocol: Required<Connection>['protocol'], port: number) => {
    const resolved = resolveEndpoints({ ...request, protocol, port }, cluster, adjustEnd)
    const { to } = resolved
    const isUnknownService = isService && !service && to.type === 'pod'
    return isUnknownService ? { ...resolved, to: { ...to, targetPort: undefined }, podPort: port } : resolved
  }
  const evaluateAt = ({ protocol, first }: PortRange<unknown>) =>
    evaluateResolvedConnection(resolveAt(protocol, first), evaluator, cluster)
  // A Service only forwards its own ports, each to another port of the pods.
  const isForwarded = servicePorts !== undefined && declaredPorts.length > 0
  const ends = resolveAt('TCP', 0)
  const mesh = isForwarded ? undefined : decideMeshPorts(ends.from, ends.to, { cluster, evaluator })
  // Istio only filters TCP. That other ports are open says nothing about a pod that does not listen there.
  const isOnlyTcp = mesh !== undefined && mesh.mayDeny.length > 0 && request.protocol === undefined
  const podPorts = isOnlyTcp ? unionOfPorts([...TCP_PORTS, ...toPortSet(declaredPorts)]) : protocolPorts
  const candidatePorts = isForwarded ? declaredPorts : podPorts
  const portVerdicts = isForwarded
    ? decideEach(declaredPorts, evaluateAt)
    : narrowByMesh(decideWithInternet(ends, podPorts, evaluator, evaluateAt), mesh)
  const example = pickExamplePort(portVerdicts, candidatePorts, declaredPorts)
  const exampleEvaluation = evaluateAt(example)
  const { words, notes } = describePorts(portVerdicts, candidatePorts, example, exampleEvaluation)
  return {
    ...exampleEvaluation,
    outcome: { ...exampleEvaluation.outcome, ports: joinPortRanges(portVerdicts.allowed) },
    ports: {
      words,
      notes: isOnlyTcp ? [...notes, "Istio does not filter UDP, SCTP, or a sidecar's own ports"] : notes,
    },
  }
}

function narrowByMesh(decided: Decided, mesh: MeshDecision | undefined): Decided {
  if (!mesh) return decided
  const allowed = subtractPorts(decided.allowed, mesh.mayDeny)
  const open = unionOfPorts([...decided.allowed, ...decided.uncertain])
  const isUniform = mesh.mayAllow.filter(({ protocol }) => protocol === 'TCP').length <= 1
  return {
    allowed,
    uncertain: subtractPorts(intersectPorts(open, mesh.mayAllow), allowed),
    allowedByEitherSide: open.length > 0 ? open : decided.allowedByEitherSide,
    isUniform: decided.isUniform && isUniform,
  }
}

/** Picks the range whose first port is explained: from the most permissive class of ports, and declared if possible. */
function pickExamplePort(
  { allowed, uncertain, allowedByEitherSide }: Decided,
  candidates: Ports,
  declared: Ports,
): PortRange<unknown> {
  const preferred = [allowed, uncertain, allowedByEitherSide].find(set => set.length > 0) ?? candidates
  return (intersectPorts(declared, preferred)[0] ?? preferred[0]) as PortRange<unknown>
}

/** Names the ports that the answer is about, with notes about the ports that the example does not represent. */
function describePorts(
  { allowed, uncertain, isUniform }: Decided,
  candidatePorts: Ports,
  example: PortRange<unknown>,
  { outcome }: EvaluatedConnection,
): { words: string; notes: string[] } {
  const reportedPorts = [allowed, uncertain].find(set => set.length > 0) ?? candidatePorts
  const exampleText = formatPortRanges([{ ...example, last: example.first }])
  const reportedText = formatPortRanges(reportedPorts)
  const isRepresentative = reportedText === exampleText || (isUniform && outcome.allowed !== 'depends')
  const isAnswerUncertain = allowed.length === 0 && uncertain.length > 0
  const notes: string[] = []
  if (isAnswerUncertain) {
    if (!isRepresentative)
      notes.push(`The answer is also open for ${hasEveryPort(reportedPorts) ? 'all other ports' : reportedText}`)
    if (subtractPorts(candidatePorts, reportedPorts).length > 0) notes.push('Other ports are denied')
    return { words: exampleText, notes }
  }
  if (uncertain.length > 0) notes.push(`The answer is open for ${formatPortRanges(uncertain)}`)
  if (allowed.length === 0 && !hasEveryPort(reportedPorts)) notes.push(`The answer is for ${reportedText}`)
  if (!isRepresentative) notes.push(`The reason is for ${exampleText}, as an example`)
  return { words: reportedText, notes }
}

/** Converts single ports to a port set. Each port gets a distinct reason, so that adjacent ports are not merged. */
const toSet = (ports: readonly { protocol: string; port: number }[]): Ports =>
  unionOfPorts(
    ports.flatMap(port =>
      EVERY_PORT.filter(range => includesPort(range, port)).map(({ protocol }) => ({
        protocol,
        first: port.port,
        last: port.port,
        reasons: [port],
      })),
    ),
  )

function decideEach(ports: Ports, evaluateAt: (port: PortRange<unknown>) => EvaluatedConnection): Decided {
  const answers = ports.map(port => evaluateAt(port).outcome.allowed)
  const where = (answer: boolean | 'depends') => ports.filter((_, i) => answers[i] === answer)
  return { allowed: where(true), uncertain: where('depends'), allowedByEitherSide: [], isUniform: false }
}

/** Like `decideAll`. The example of the internet can differ by port, so each range that a rule names is evaluated. */
function decideWithInternet(
  connection: ResolvedConnection,
  ports: Ports,
  evaluator: Evaluator,
  evaluateAt: (port: PortRange<unknown>) => EvaluatedConnection,
): Decided {
  const decided = decideAll(connection, ports, evaluator)
  const ranges = decideInternetGroups(connection, evaluator).flatMap(({ decision }) => [
    ...decision.mayAllow,
    ...decision.mayDeny,
  ])
  if (ranges.length === 0) return decided
  const distinctRanges = unionOfPorts(ranges.map((range, i) => ({ ...range, reasons: [i] })))
  const { allowed, uncertain } = decideEach(intersectPorts(distinctRanges, ports), evaluateAt)
  const isUniform = decided.isUniform && subtractPorts(allowed, decided.allowed).length === 0
  return { ...decided, allowed, uncertain, isUniform }
}

/** Classifies all `ports` with a single evaluation, for a destination whose ports no Service remaps. */
function decideAll({ from, to }: ResolvedConnection, ports: Ports, evaluator: Evaluator): Decided {
  const directDecision = evaluator.connection(from, to)
  const applyTunnelIfMeshed = <Reason>(set: PortSet<Reason>) => (isTunneled(from, to) ? applyMeshTunnel(set) : set)
  const decision = {
    mayAllow: applyTunnelIfMeshed(directDecision.mayAllow),
    mayDeny: applyTunnelIfMeshed(directDecision.mayDeny),
  }
  const allowedPortsBySide = [directDecision.egress, directDecision.ingress].map(({ mayAllow }) =>
    intersectPorts(ports, applyTunnelIfMeshed(mayAllow)),
  )
  const allowed = intersectPorts(ports, subtractPorts(decision.mayAllow, decision.mayDeny))
  const rulesOf = ({ reasons }: (typeof decision.mayAllow)[number]) => reasons.map(({ rule }) => rule)
  const [firstRangeRules = [], ...otherRangeRules] = decision.mayAllow.map(rulesOf)
  return {
    allowed,
    uncertain: intersectPorts(ports, uncertainPorts(decision)),
    allowedByEitherSide: unionOfPorts(allowedPortsBySide.flat()),
    isUniform:
      allowed.length > 0
        ? otherRangeRules.every(
            rules => rules.length === firstRangeRules.length && rules.every(rule => firstRangeRules.includes(rule)),
          )
        : allowedPortsBySide.some(({ length }) => length === 0),
  }
}
