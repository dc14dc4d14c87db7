/** Selects the files of the builds that use some files, so that the rest of a repository need not be built. */

import type { TargetDefinition } from '../../api/target.ts'
import { folderOfPath, isKustomization, isManifestFileName } from '../../base/file-names.ts'
import { flatMapTask, type Task } from '../../base/task.ts'
import { listAncestorFolders } from '../files/paths.ts'
import type { SourceFile } from '../files/source-file.ts'
import { pathsOfTarget } from '../targets/target.ts'
import { listConfiguredDefinitions } from './configurations.ts'
import {
  indexRepository,
  isInChart,
  isYamlPath,
  listPossibleValuesFiles,
  listReferences,
  listStandIns,
  mayHaveApplication,
  type Reference,
  type RepositoryIndex,
} from './references.ts'
import { listRootReferences } from './root-references.ts'

/** Which file refers to what, in both directions. */
export interface ReferenceGraph extends RepositoryIndex {
  byReferrer: ReadonlyMap<string, readonly Reference[]>
  byPath: ReadonlyMap<string, readonly (Reference & { referrer: string })[]>
  definitions: readonly TargetDefinition[]
}

export function* readReferenceGraph(files: readonly SourceFile[]): Task<ReferenceGraph> {
  const index = indexRepository(files)
  const references = yield* flatMapTask(files, file =>
    listReferences(file, index).map(reference => ({ ...reference, referrer: file.path })),
  )
  references.push(...listRootReferences(index))
  return {
    ...index,
    byReferrer: Map.groupBy(references, ({ referrer }) => referrer),
    byPath: Map.groupBy(references, ({ path }) => path),
    definitions: listConfiguredDefinitions(files),
  }
}

interface SelectedFiles {
  files: SourceFile[]
  /** The configured targets among the builds. */
  definitions: TargetDefinition[]
}

/** Returns all that is needed to build whatever uses one of `paths`, directly or not. */
export function selectDependentFiles(paths: readonly string[], graph: ReferenceGraph): SelectedFiles {
  const dependents = findDependents(paths, graph)
  const definitions = graph.definitions.filter(definition =>
    pathsOfTarget(definition).some(path => dependents.has(path)),
  )
  const files = listInputs([...dependents, ...definitions.flatMap(pathsOfTarget)], graph)
  // The source of a Flux object says whether its path is in this repository.
  const hasText = (file: SourceFile, test: (text: string) => boolean) => isYamlPath(file.path) && test(file.text())
  const sources = files.some(file => hasText(file, mayHaveApplication))
    ? [...graph.files.values()].filter(file => hasText(file, text => text.includes('source.toolkit.fluxcd.io/v')))
    : []
  const chartFiles = files.filter(({ path }) =>
    listAncestorFolders(path).some(folder => graph.charts.has(folder) && dependents.has(folder)),
  )
  const valuesFiles = chartFiles.length > 0 ? listPossibleValuesFiles(chartFiles, graph) : []
  return { files: [...new Set([...files, ...sources, ...valuesFiles])], definitions }
}

/** Follows the references backwards. A kustomization and a chart are also represented by their folders. */
function findDependents(paths: readonly string[], { byPath, charts }: ReferenceGraph): Set<string> {
  const dependents = new Set(paths)
  for (const path of dependents) {
    if (isKustomization(path)) dependents.add(folderOfPath(path))
    for (const { referrer } of byPath.get(path) ?? []) dependents.add(referrer)
    for (const folder of listAncestorFolders(path)) {
      if (charts.has(folder)) dependents.add(folder)
      for (const { referrer, isRecursive } of byPath.get(folder) ?? []) if (isRecursive) dependents.add(referrer)
    }
  }
  return dependents
}

/**
 * Follows the references forwards. Those of an application that is only reached on the way are left out, because it
 * installs something else.
 */
function listInputs(starts: readonly string[], graph: ReferenceGraph): SourceFile[] {
  const { files, folders, charts, byReferrer } = graph
  const startPaths = new Set(starts)
  const paths = new Set(starts)
  const listBelow = (path: string): string[] => folders.get(path)?.flatMap(listBelow) ?? [path]
  for (const path of paths) {
    const file = files.get(path)
    const isFollowed = file && (startPaths.has(path) || !isYamlPath(path) || !mayHaveApplication(file.text()))
    const references = isFollowed ? (byReferrer.get(path)?.filter(({ isCandidate }) => !isCandidate) ?? []) : []
    const inputs = [
      ...(charts.has(path) ? listBelow(path) : (folders.get(path)?.filter(isKustomization) ?? [])),
      ...(file ? listStandIns(file, graph) : []),
      ...references.flatMap(({ path: input, isRecursive }) =>
        isRecursive ? listBelow(input).filter(below => isManifestFileName(below) || isInChart(below, graph)) : input,
      ),
    ]
    for (const input of inputs) paths.add(input)
  }
  return [...paths].flatMap(path => files.get(path) ?? [])
}
