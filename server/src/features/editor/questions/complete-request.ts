import type { RequestPart } from '../../../analyzers/editing.ts'
import { DISPLAY_LIMITS } from '../../../base/limits.ts'
import type { ManifestCluster } from '../../../cluster/cluster.ts'
import { builtInResources, isServedAt } from '../../../kubernetes/resources.ts'
import { NEWEST } from '../../../kubernetes/version.ts'
import { resourceVerbs } from '../../../kubernetes/well-known.ts'
import { FILES_NAMESPACE } from '../../../objects/applied-to.ts'
import { resolveResourceName } from '../../../request/resource-words.ts'
import { quoteShellWord } from '../../../request/words.ts'
import type { FeatureOptions } from '../../../workspace/feature-options.ts'
import type { Snapshot } from '../../../workspace/snapshot.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { suggestLabeledRequests } from './follow-ups.ts'
import { formatContainerPorts, formatWorkloadEnd, listMountRequests, listRequestNames } from './names.ts'

/**
 * Completes a partly typed request with names from the files. Each result is a whole line, and ends with a space if
 * more words can follow. `kind` is the ID of the queried analyzer, which decides whether a first word is the source of
 * a connection.
 */
export function completeRequest(typed: string, snapshot: Snapshot, options: FeatureOptions, kind?: string): string[] {
  const text = typed.trimStart()
  const cluster = (options.deployed?.cluster ?? snapshot.written)().manifests.appliedTo(
    options.namespace ?? FILES_NAMESPACE,
  )
  const lines = (): string[] => {
    if (text.startsWith('mount ') || kind === 'csi-driver') return completeMount(text, cluster)
    const isSource = kind === 'network-policy' && !text.includes(' ')
    return isSource || ARROW.test(text)
      ? completeConnection(text, cluster)
      : [...completeVerbOrResource(text, cluster), ...completeApiRequest(text, snapshot, options)]
  }
  return text === ''
    ? []
    : [...new Set(lines())].filter(line => line.trim() !== text.trim()).slice(0, DISPLAY_LIMITS.rows)
}

const ARROW = /->|→/

const isNamed = ({ namespace, name }: { namespace: string; name: string }): boolean =>
  name !== '' && !hasPlaceholder(namespace + name)

function completeMount(text: string, { workloads }: ManifestCluster): string[] {
  const words = text.split(' ')
  const volumeMounts = workloads.filter(isNamed).flatMap(listMountRequests)
  return volumeMounts.map(({ request }) => request).filter(line => words.every(word => line.includes(word)))
}

/** Completes "SOURCE -> DESTINATION PORT": the source until it is a known name, then the destination with its ports. */
function completeConnection(text: string, { workloads, services }: ManifestCluster): string[] {
  const [from = '', textAfterArrow] = text.split(ARROW).map(part => part.trim())
  const [to = '', ...port] = textAfterArrow?.split(/\s+/) ?? []
  const pods = workloads.filter(isNamed)
  const sources = pods.map(formatWorkloadEnd).filter(end => end.includes(from) && end !== to)
  if (textAfterArrow === undefined) return sources.map(source => `${source} -> `)
  const isKnownSource = pods.some(pod => from === pod.name || from === formatWorkloadEnd(pod))
  if (from === '' || (!isKnownSource && sources.length > 0))
    return sources.map(source => `${source} -> ${to && `${to} `}${port.join(' ')}`)
  const workloadNames = new Set(pods.map(formatWorkloadEnd))
  return [...pods, ...services.filter(service => isNamed(service) && !workloadNames.has(formatWorkloadEnd(service)))]
    .filter(destination => formatWorkloadEnd(destination).includes(to) && formatWorkloadEnd(destination) !== from)
    .flatMap(destination => {
      const ports = formatContainerPorts(destination.ports)
      return (ports.length > 0 ? ports : [''])
        .filter(portText => portText.includes(port.join(' ').toUpperCase()))
        .map(portText => `${from} -> ${formatWorkloadEnd(destination)} ${portText}`)
    })
}

/** Completes the first two words of a request. A word that is complete is left alone. */
function completeVerbOrResource(text: string, { definitions }: ManifestCluster): string[] {
  const [verb = '', word, ...rest] = text.split(' ')
  const completePrefix = (start: string, names: readonly string[]) =>
    names.includes(start) ? [] : names.filter(name => name.startsWith(start))
  if (word === undefined) return completePrefix(verb, [...resourceVerbs]).map(name => `${name} `)
  if (!resourceVerbs.has(verb) || rest.length > 0) return []
  const [type = '', subresource] = word.split('/')
  const names =
    subresource === undefined
      ? [
          ...builtInResources.filter(apiResource => isServedAt(apiResource, NEWEST)).map(({ resource }) => resource),
          ...definitions.map(({ resource, group }) => `${resource}.${group}`),
        ]
      : Array.from(resolveResourceName(type).known?.subresources.keys() ?? [], name => `${type}/${name}`)
  return completePrefix(word, names).map(name => `${verb} ${name} `)
}

/** The names that can follow a flag or keyword. */
const PARTS = new Map<string, RequestPart>([
  ['--as', 'User'],
  ['as', 'User'],
  ['--as-group', 'Group'],
  ['groups', 'Group'],
  ['-n', 'Namespace'],
  ['--namespace', 'Namespace'],
])

/**
 * Completes a half-typed API request: with a name for the flag before the cursor, with a user if there is none yet, or
 * with a label that can change the answer. Each result is the whole line.
 */
function completeApiRequest(text: string, snapshot: Snapshot, options: FeatureOptions): string[] {
  const [word = '', flag = ''] = text.split(/[ =]/).reverse()
  const [verb = '', ...words] = text.trim().split(' ')
  const lacksUser =
    resourceVerbs.has(verb) && words.length > 0 && word === '' && !flag.startsWith('-') && !/ (?:--)?as\b/.test(text)
  const requestField = PARTS.get(flag)
  const knownNames = requestField ? listRequestNames(snapshot, requestField, options) : []
  const names = (knownNames.includes(word) ? [] : knownNames)
    .filter(name => name !== '' && name.includes(word) && !hasPlaceholder(name))
    .map(name => `${text.slice(0, text.length - word.length)}${quoteShellWord(name)} `)
  const [textBeforeLabel = '', label = ''] = text.split(/ -l(?: |$)/)
  const labeledRequests = suggestLabeledRequests(textBeforeLabel, snapshot, options).map(({ request }) => request)
  const users = lacksUser && !requestField ? completeApiRequest(`${text}--as `, snapshot, options) : []
  return [...names, ...users, ...labeledRequests.filter(line => line.includes(label.trim(), textBeforeLabel.length))]
}
