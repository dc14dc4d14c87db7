import { escapeMarkdown, joinParagraphs } from '../../../base/markdown.ts'
import type { ContainerPort, Workload } from '../../../cluster/workload.ts'
import { portNameProblem } from '../../../kubernetes/names.ts'
import { formatShortList, quoteIfNeeded } from '../../shared/quoting.ts'
import type { PolicyContext } from '../analysis/policy-context.ts'
import { destinationsOfRule } from '../analysis/selected-pods.ts'
import { formatPolicyPort } from '../explain/trace/port-words.ts'
import { protocolOfPort } from '../model/defaults.ts'
import type { Direction, NetworkPolicyRule, PolicyPort } from '../model/model.ts'
import { formatMatchesInFiles, shortWorkloadTitle, workloadTitle } from './found.ts'
import { formatRulePorts } from './peer-words.ts'

const WHOSE: Readonly<Record<Direction, string>> = {
  Ingress: 'of the selected pods',
  Egress: 'of the destination',
}

/** All ports of a rule; undefined if a template fills them in. */
export function portsHover(rule: NetworkPolicyRule): string | undefined {
  const { ports, direction, incomplete } = rule
  if (ports.length === 0) return incomplete ? undefined : '**ports** · empty: all ports and protocols.'
  const or = ports.length > 1 ? ', any one of them is enough (OR)' : ''
  return `**ports** ${WHOSE[direction]}${or}: ${escapeMarkdown(formatRulePorts(rule))}`
}

/** One port of a rule; undefined if it is not valid. */
export function portHover(port: PolicyPort, rule: NetworkPolicyRule, context: PolicyContext): string | undefined {
  if (!isPort(port)) return undefined
  const title = `**${escapeMarkdown(formatPolicyPort(port))}** ${WHOSE[rule.direction]}`
  const protocol = port.protocol === undefined ? 'The protocol defaults to TCP.' : undefined
  const matchesText = portFound(port, rule, context)
  return joinParagraphs(title, formatRange(port), protocol, matchesText && escapeMarkdown(matchesText))
}

function isPort({ port, endPort }: PolicyPort): boolean {
  if (typeof port === 'string') return portNameProblem(port) === undefined && endPort === undefined
  if (port === undefined) return endPort === undefined
  return port >= 1 && port <= (endPort ?? MAX_PORT) && (endPort ?? 1) <= MAX_PORT
}

const MAX_PORT = 65535

function formatRange({ port, endPort }: PolicyPort): string | undefined {
  if (typeof port !== 'number' || endPort === undefined) return undefined
  return `${endPort - port + 1} ports. Not every network plugin supports port ranges.`
}

/** The numbers of a named port, or the names of a port number. */
function portFound(port: PolicyPort, rule: NetworkPolicyRule, context: PolicyContext): string | undefined {
  if (port.incomplete || rule.incomplete || port.port === undefined || port.endPort !== undefined) return undefined
  const pods = destinationsOfRule(rule, context)
  const title = rule.direction === 'Ingress' ? shortWorkloadTitle : workloadTitle
  return typeof port.port === 'string' ? describeNamedPortNumbers(port, pods, title) : namesFound(port, pods, title)
}

type Title = (pod: Workload) => string

/**
 * Describes which numbers a named port resolves to: "In these files: port 8080 in Deployment web, port 9090 in
 * Deployment api."
 */
function describeNamedPortNumbers(port: PolicyPort, pods: readonly Workload[], formatTitle: Title): string | undefined {
  if (pods.length === 0) return undefined
  const portPhrases = pods.flatMap(pod => {
    const numbers = portsOf(pod, port).flatMap(containerPort =>
      containerPort.name === port.port ? [String(containerPort.port)] : [],
    )
    return numbers.length > 0 ? [`port ${formatShortList([...new Set(numbers)])} in ${formatTitle(pod)}`] : []
  })
  if (portPhrases.length > 0) return formatMatchesInFiles(portPhrases)
  if (pods.some(({ incomplete }) => incomplete)) return undefined
  return formatMatchesInFiles([`no ${quoteIfNeeded(protocolOfPort(port))} port with this name`])
}

/** "In these files: port http in Deployment web." */
function namesFound(port: PolicyPort, pods: readonly Workload[], title: Title): string | undefined {
  const known = pods.flatMap(pod => {
    const named = portsOf(pod, port).find(
      containerPort => containerPort.port === port.port && containerPort.name !== '',
    )
    return named ? [`port ${quoteIfNeeded(named.name)} in ${title(pod)}`] : []
  })
  return known.length > 0 ? formatMatchesInFiles(known) : undefined
}

const portsOf = ({ ports }: Workload, port: PolicyPort): ContainerPort[] =>
  ports.filter(({ protocol }) => protocol === protocolOfPort(port))
