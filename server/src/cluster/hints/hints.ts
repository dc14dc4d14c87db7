/** What scripts and the configuration of tools say about a cluster. A hint can raise a doubt, and never decides a verdict. */

import { memoizeByObject, once } from '../../base/memoize.ts'
import type { ManifestIndex } from '../cluster.ts'
import type { NamedText } from '../search-scope.ts'
import { findDefaultCilium } from './cilium.ts'
import { findNamespaceLabels, type StatedLabel } from './namespace-labels.ts'
import { findPodRanges, type StatedPodRange } from './pod-ranges.ts'
import { searchText } from './search.ts'

/** The first call of each function searches the files, so only call one if its result can change a verdict. */
export interface ClusterHints {
  listPodRanges(): readonly StatedPodRange[]
  listNamespaceLabels(): readonly StatedLabel[]
  /** The place that installs Cilium, if its ipBlocks match no nodes. */
  findCilium(): string | undefined
  /** The namespaces that a file sets as the rootNamespace of Istio. */
  listMeshRoots(): readonly string[]
}

export const readClusterHints = ({ listTexts = listNoTexts }: Pick<ManifestIndex, 'listTexts'>): ClusterHints =>
  createHints(listTexts)

const listNoTexts = (): NamedText[] => []

const createHints = memoizeByObject(
  (listTexts: () => readonly NamedText[]): ClusterHints => ({
    listPodRanges: once(() => listTexts().flatMap(findPodRanges)),
    listNamespaceLabels: once(() => listTexts().flatMap(findNamespaceLabels)),
    findCilium: once(() => findDefaultCilium(listTexts())),
    listMeshRoots: once(() => listTexts().flatMap(findMeshRoots)),
  }),
)

const findMeshRoots = (file: NamedText): string[] =>
  searchText(file, /\brootNamespace["']? ?[:=] ?["']?/g).flatMap(({ after }) => /^[a-z\d-]+/.exec(after)?.[0] ?? [])
