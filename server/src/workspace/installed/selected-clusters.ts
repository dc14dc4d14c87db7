/**
 * Identifies the clusters of Argo CD's generator "clusters" by its selector, such as "stage=live". No file lists them, so their
 * names are unknown. An application of one selector also reaches the clusters of each narrower selector.
 */

import { mergeValueLayers } from '../../helm/model/read-values.ts'
import { createDict, type Dict } from '../../helm/model/value.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { type StructReader, structAt } from '../../objects/struct-reader.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import { nodeToValue } from '../../yaml/value.ts'
import {
  type ClusterSelector,
  canSelectorsOverlap,
  formatSelectorTerm,
  isNarrowerOrEqual,
} from '../targets/cluster-selector.ts'
import type { ApplicationIdentity } from './application.ts'

/** The parameter that carries the selector through "matrix" and "merge". No template can name it. */
const SELECTOR = '\0selector'

export function readClusterSelector(parameters: Dict): ClusterSelector | undefined {
  const text = parameters.get(SELECTOR)?.value
  return typeof text === 'string' ? text.split(',').filter(Boolean) : undefined
}

/** Neither the name nor the address of another destination has a "=". */
export const isSelectedCluster = (cluster: string): boolean => cluster.includes('=')

const joinSelectors = (...selectors: ClusterSelector[]): ClusterSelector => [...new Set(selectors.flat())].sort()

/** Matches a template that reads a cluster's name. */
const READS_NAME = /\{\{[^}]*(?<![\w.])\.?name(?:Normalized)?\b/

/**
 * Returns the generator's parameters. Without a selector, the cluster of Argo CD itself is among them, and stands for all, unless a
 * cluster's name picks what it gets.
 */
export function describeCluster(selector: StructReader, { root }: KubernetesObject): Dict {
  const labels = Object.fromEntries(selector.textMap('matchLabels'))
  const terms = joinSelectors(
    Object.entries(labels).map(pair => pair.join('=')),
    selector
      .structs('matchExpressions')
      .map(term => formatSelectorTerm(term.text('key'), term.text('operator'), term.texts('values'))),
  )
  const sources = ['source', 'sources'].map(key => nodeToValue(nodeAt(root, ['spec', 'template', 'spec', key])))
  const isOwnCluster = terms.length === 0 && !READS_NAME.test(JSON.stringify(sources))
  const name = isOwnCluster ? 'in-cluster' : PLACEHOLDER
  return createDict({
    [SELECTOR]: terms.join(),
    name,
    nameNormalized: name,
    server: isOwnCluster ? 'https://kubernetes.default.svc' : PLACEHOLDER,
    project: '',
    metadata: createDict({ labels: createDict(labels), annotations: createDict({}) }),
  })
}

/** Says where an application goes if its template takes the destination from the generator "clusters". */
export function findGeneratedDestination(
  parameters: Dict,
  template: StructReader,
): Pick<ApplicationIdentity, 'cluster' | 'selector'> | undefined {
  const selector = readClusterSelector(parameters)
  const destination = structAt(template, 'destination')
  const isGenerated = (destination.text('name') || destination.text('server')).includes('{{')
  if (!selector || !isGenerated) return undefined
  // A cluster with a name is the same one for every selector that it matches.
  return { cluster: selector.find(term => term.startsWith('name=')) ?? selector.join(), selector }
}

/** The parameters that identify a cluster. */
export const CLUSTER_KEYS = ['name', 'nameNormalized', 'server']

/** Merges by a cluster's name or server. Each override that is only for some of the base's clusters gives a further set. */
export function mergeByCluster(base: Dict, overrides: readonly Dict[]): Dict[] {
  const baseSelector = readClusterSelector(base) ?? []
  const mergeFor = (selector: ClusterSelector, last: Dict[] = []) => {
    const layers = overrides.filter(override => {
      const ofOverride = readClusterSelector(override)
      return ofOverride && isNarrowerOrEqual(selector, ofOverride)
    })
    return new Map([...layers, ...last].reduce(mergeValueLayers, base)).set(SELECTOR, { value: selector.join() })
  }
  const narrower = overrides.flatMap(override => {
    const selector = readClusterSelector(override)
    if (!selector) {
      const name = CLUSTER_KEYS.map(key => override.get(key)?.value).find(value => typeof value === 'string')
      const term = `name=${name?.replace(/^https?:\/\/|[,/]/g, '')}`
      return name === undefined ? [] : [mergeFor(joinSelectors(baseSelector, [term]), [override])]
    }
    const isNew = !isNarrowerOrEqual(baseSelector, selector) && canSelectorsOverlap(baseSelector, selector)
    return isNew ? [mergeFor(joinSelectors(baseSelector, selector))] : []
  })
  return [mergeFor(baseSelector), ...narrower]
}

interface PlacedPart {
  cluster: string
  application?: ApplicationIdentity | undefined
}

/** Returns all that is known about the cluster of these parts, or undefined if no generator selects it. */
export function findSelectorOfParts(parts: readonly PlacedPart[]): ClusterSelector | undefined {
  const selectors = parts.flatMap(({ application }) => (application?.selector ? [application.selector] : []))
  return selectors.length > 0 ? joinSelectors(...selectors) : undefined
}

/** Adds to each cluster the parts of wider selectors, unless the cluster has its own version of that application. */
export function withSelectedClusters<Part extends PlacedPart>(partsByCluster: ReadonlyMap<string, Part[]>) {
  const selectors = new Map(
    [...partsByCluster].flatMap(([cluster, parts]) => {
      const selector = findSelectorOfParts(parts)
      return selector ? [[cluster, selector] as const] : []
    }),
  )
  if (selectors.size === 0 || partsByCluster.size === 1) return partsByCluster
  const listParts = (selector: ClusterSelector, ownParts: readonly Part[]) => {
    const widerParts = [...selectors]
      .filter(([, wider]) => isNarrowerOrEqual(selector, wider))
      .sort(([, a], [, b]) => Number(isNarrowerOrEqual(b, a)) - Number(isNarrowerOrEqual(a, b)))
      .flatMap(
        ([cluster]) => partsByCluster.get(cluster)?.filter(part => cluster !== '' || part.application?.selector) ?? [],
      )
    return keepNarrowestVersions([...new Set([...ownParts, ...widerParts])])
  }
  return new Map(
    Array.from(partsByCluster, ([cluster, ownParts]) => [cluster, listParts(selectors.get(cluster) ?? [], ownParts)]),
  )
}

/** An ApplicationSet generates one Application of a name for a cluster. The parts of narrower selectors come first. */
function keepNarrowestVersions<Part extends PlacedPart>(parts: readonly Part[]): Part[] {
  const identify = ({ application }: Part) =>
    application?.selector && `${application.object.uri} ${application.object.index} ${application.title}`
  const versions = Map.groupBy(parts, identify)
  return parts.filter(part => !identify(part) || versions.get(identify(part))?.[0]?.cluster === part.cluster)
}
