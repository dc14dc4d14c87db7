import { DISPLAY_LIMITS } from '../../../base/limits.ts'
import { listFirstTexts } from '../../../base/wording.ts'
import type { Workload } from '../../../cluster/workload.ts'
import { type LabelSelector, selectsLabels } from '../../../objects/selectors.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { quoteIfNeeded } from '../../shared/quoting.ts'
import type { PolicyContext } from '../analysis/policy-context.ts'
import { namespacesOfPeer, podsMatchingPeer } from '../analysis/selected-pods.ts'
import { namespaceOfPolicy } from '../model/defaults.ts'
import type { Peer } from '../model/model.ts'

/** What a selector or peer matches in the files, as a sentence; undefined if the files do not have enough to tell. */
type FormattedMatches = string | undefined

/** Workloads in the policy's namespace. */
export function describePodMatches(selector: LabelSelector, context: PolicyContext): FormattedMatches {
  const namespace = namespaceOfPolicy(context.policy)
  if (selector.incomplete || hasPlaceholder(namespace)) return undefined
  const workloads = context.lookup.workloads(namespace, selector)
  return formatWorkloads(workloads, [namespace], context, shortWorkloadTitle)
}

/**
 * Formats the workloads that at least one of the peers selects, for a hover. Returns undefined if no peer has a
 * selector, or if a template makes the result uncertain.
 */
export function describePeerMatches(allPeers: readonly Peer[], context: PolicyContext): FormattedMatches {
  const selectorPeers = allPeers.filter(
    ({ podSelector, namespaceSelector, ipBlock }) => !ipBlock && (podSelector || namespaceSelector),
  )
  if (
    selectorPeers.length === 0 ||
    selectorPeers.some(({ incomplete }) => incomplete) ||
    hasPlaceholder(namespaceOfPolicy(context.policy))
  )
    return undefined
  const workloads = [...new Set(selectorPeers.flatMap(peer => podsMatchingPeer(peer, context)))]
  const namespaces = selectorPeers.flatMap(peer => namespacesOfPeer(peer, context))
  const isPolicyNamespaceOnly = selectorPeers.every(({ namespaceSelector }) => !namespaceSelector)
  return formatWorkloads(workloads, namespaces, context, isPolicyNamespaceOnly ? shortWorkloadTitle : workloadTitle)
}

function formatWorkloads(
  workloads: readonly Workload[],
  namespaces: readonly string[],
  { cluster, lookup }: PolicyContext,
  title: (workload: Workload) => string,
): FormattedMatches {
  if (cluster.workloads.length === 0) return undefined
  if (workloads.length > 0) return formatMatchesInFiles(workloads.map(title))
  return namespaces.some(lookup.hasIncomplete) ? undefined : formatMatchesInFiles(['no workload'])
}

/**
 * Formats the known namespaces that a selector matches, for a hover. A namespace is known if the files define it or
 * have workloads in it. Returns undefined if none is known, or if a template makes the result uncertain.
 */
export function describeNamespaceMatches(
  selector: LabelSelector,
  { cluster, lookup }: PolicyContext,
): FormattedMatches {
  if (selector.incomplete) return undefined
  const names = [...new Set([...cluster.namespaces.keys(), ...lookup.namespaces])]
  if (names.length === 0) return undefined
  const matchingNames = names.filter(
    name => !hasPlaceholder(name) && selectsLabels(selector, cluster.namespaceLabels(name)),
  )
  if (matchingNames.length > 0)
    return formatMatchesInFiles(matchingNames.map(name => `namespace ${quoteIfNeeded(name)}`))
  return cluster.namespaces.values().some(({ incomplete }) => incomplete)
    ? undefined
    : formatMatchesInFiles(['no namespace'])
}

/** "In these files: Deployment web, Pod db and 7 more." */
export function formatMatchesInFiles(words: readonly string[]): string {
  const listed = listFirstTexts(words, { most: DISPLAY_LIMITS.items, kept: DISPLAY_LIMITS.items - 2 })
  return `In these files: ${listed}.`
}

/** "Deployment web" */
export const shortWorkloadTitle = ({ kind, name, metadata }: Workload): string =>
  `${kind} ${quoteIfNeeded(name || (metadata.generateName && `${metadata.generateName}…`) || '(no name)')}`

/** "Deployment shop/web" */
export const workloadTitle = (workload: Workload): string => {
  const { kind, namespace } = workload
  return `${kind} ${quoteIfNeeded(namespace)}/${shortWorkloadTitle(workload).slice(kind.length + 1)}`
}
