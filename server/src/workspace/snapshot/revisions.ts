/**
 * Tracks how a snapshot changed, so that the editor does not recheck other files after an edit to comments or
 * formatting.
 */

import { isChartFile, isGoFile, isKustomization, mayMatterToInstallers, toTypedPath } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { isWorkload } from '../../cluster/pod-places.ts'
import { canDifferFromText } from '../../objects/object.ts'
import type { SourceDocument } from '../../objects/source-documents.ts'
import { hasSameContent } from '../../yaml/same-content.ts'
import { mayAffectReleases, mayHaveDeployer } from '../files/deployers.ts'
import { listDocumentObjects, type SourceFile } from '../files/source-file.ts'
import type { Project } from '../project/project.ts'
import { serializeDefinitions } from '../targets/conflicts.ts'
import { readObjectName } from '../targets/resource.ts'

export interface Revisions {
  /** A counter that increases when a value changes. Comments and formatting do not count. */
  latest: number
  /**
   * A cache token, compared by identity. It is replaced when an object is added, removed or renamed, or a kustomization
   * or patch changes.
   */
  structure: object
}

export const createFirstRevisions = (): Revisions => ({ latest: 0, structure: {} })

export interface FileChange {
  before: SourceFile | undefined
  after: SourceFile | undefined
}

/**
 * Updates the cache keys after a change to one file. `latest` counts changes to values. `structure` is compared by
 * identity, so a new `{}` invalidates everything that depends on which objects exist. `project` is from before the
 * change.
 */
export function updateRevisions(oldRevisions: Revisions, change: FileChange, project: () => Project): Revisions {
  const latest = oldRevisions.latest + 1
  const { before: oldFile, after: newFile } = change
  if (!oldFile || !newFile) return { latest, structure: {} }
  // A script is no YAML, and the template code of a helmfile is not in the YAML tree.
  const isInstaller =
    [oldFile, newFile].some(mayAffectReleases) ||
    ([oldFile, newFile].map(toTypedPath).some(mayMatterToInstallers) && !project().charts.isOfChart(newFile.path))
  if (isInstaller) return { latest, structure: {} }
  if (isGoFile(newFile.path)) return { ...oldRevisions, latest }
  // Every edit in a chart counts, because template code is not in the YAML tree and a chart can print any of its files.
  if (project().charts.isOfChart(newFile.path))
    return { latest, structure: isChartFile(newFile.path) ? {} : oldRevisions.structure }
  const { removed, added } = findChangedDocuments(oldFile.documents(), newFile.documents())
  const isPatch = project().isPatch(newFile.path)
  const serializeStructure = (documents: readonly SourceDocument[]) =>
    documents.map(document => (isPatch ? getText(document) : describeStructure(document))).join()
  const structure = serializeStructure(removed) === serializeStructure(added) ? oldRevisions.structure : {}
  const isSame = removed.length === added.length && removed.every((document, i) => haveSameValues(document, added[i]))
  return isSame && structure === oldRevisions.structure ? oldRevisions : { latest, structure }
}

const getText = ({ document }: SourceDocument): string => document.document.text

const haveSameValues = (a: SourceDocument, b: SourceDocument | undefined): boolean =>
  b !== undefined && hasSameContent(a.document.document, b.document.document)

/** Serializes the parts of a document that determine which targets exist and which targets can share a cluster. */
const describeStructure = memoizeByObject((source: SourceDocument): string =>
  isKustomization(source.uri) || mayHaveDeployer(getText(source))
    ? getText(source)
    : JSON.stringify(
        listDocumentObjects(source).map(object => [
          object.apiVersion,
          object.kind,
          readObjectName(object),
          isWorkload(object),
          serializeDefinitions(object),
          canDifferFromText(object),
        ]),
      ),
)

/** Returns the changed documents, by trimming the common prefix and suffix of both lists. */
function findChangedDocuments(before: readonly SourceDocument[], after: readonly SourceDocument[]) {
  const shorter = Math.min(before.length, after.length)
  let head = 0
  while (head < shorter && before[head] === after[head]) head++
  let tail = 0
  while (tail < shorter - head && before.at(-1 - tail) === after.at(-1 - tail)) tail++
  return { removed: before.slice(head, before.length - tail), added: after.slice(head, after.length - tail) }
}
