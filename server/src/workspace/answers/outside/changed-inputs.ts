/** Finds by text the changed files outside of the passed paths that give values to their charts and modules. */

import { fileNameOfPath, folderOfPath, isChartFile, isTerraformModuleFile } from '../../../base/file-names.ts'
import { hasNameAsWords } from '../../files/paths.ts'
import type { SourceFile } from '../../files/source-file.ts'
import type { Snapshot } from '../../snapshot/snapshot.ts'
import { findSources, listInputsOf } from './find-files.ts'
import { findChartAround } from './policy-finders.ts'
import {
  findOutsideValues,
  listBuilders,
  listInstallersOf,
  readSurroundings,
  type Surroundings,
} from './surroundings.ts'

/** Returns the URIs of these files and of the installers that use them, or nothing if none of them has changed. */
export function findChangedOutsideInputs(snapshot: Snapshot, isChanged: (uri: string) => boolean): string[] {
  const passed = [...snapshot.files.values()]
  const hasValues = (path: string) => isChartFile(path) || isTerraformModuleFile(path)
  const surroundings = passed.some(({ path }) => hasValues(path)) ? snapshot.memo(readSurroundings) : undefined
  if (!surroundings) return []
  const { nameOf, uriOf } = surroundings.workTree
  const changed = new Set(surroundings.outside.filter(({ path }) => isChanged(uriOf(path))))
  if (changed.size === 0) return []
  const paths = passed.flatMap(({ uri }) => nameOf(uri) ?? [])
  const folders = [...new Set(paths.filter(hasValues).map(folderOfPath))]
  const installers = listInstallersOf(folders, surroundings).filter(({ path }) => !isChartFile(path))
  const data = listData(installers, folders, surroundings)
  const inputs = [
    ...installers,
    ...data,
    ...listOverrides(installers, folders, surroundings),
    ...listValues(paths, surroundings),
  ]
  const changedInputs = inputs.filter(file => changed.has(file))
  if (changedInputs.length === 0) return []
  const builders = listBuilders(
    changedInputs.map(({ path }) => path),
    surroundings,
  ).filter(file => inputs.includes(file))
  // An installer is evaluated with all its values files and tfvars files, also with those that have not changed.
  const needed = [...changedInputs, ...installers, ...data, ...builders, ...findSources(installers, surroundings)]
  return Array.from(new Set(needed), ({ path }) => uriOf(path))
}

/** Lists the data files that the installers read. */
function listData(
  installers: readonly SourceFile[],
  folders: readonly string[],
  surroundings: Surroundings,
): SourceFile[] {
  const charts = [...surroundings.files.keys()].filter(isChartFile).map(folderOfPath)
  const isForOtherChart = (path: string) => isNamedAfterOne(path, charts) && !isNamedAfterOne(path, folders)
  const isData = ({ path, text }: SourceFile) =>
    findChartAround(path, surroundings) === undefined && !/^kind:/m.test(text()) && !isForOtherChart(path)
  return installers.flatMap(file => listInputsOf(file, surroundings)).filter(isData)
}

/** Lists the builds and patches around the installers that name one of the folders. */
function listOverrides(
  installers: readonly SourceFile[],
  folders: readonly string[],
  surroundings: Surroundings,
): SourceFile[] {
  const namesFolder = ({ text }: SourceFile) => isNamedAfterOne(text().replace(/[^\w.-]+/g, '/'), folders)
  const builders = listBuilders(
    installers.map(({ path }) => path),
    surroundings,
  )
  return [...builders, ...builders.flatMap(file => listInputsOf(file, surroundings))].filter(namesFolder)
}

function listValues(paths: readonly string[], surroundings: Surroundings): SourceFile[] {
  const charts = paths.filter(isChartFile).map(folderOfPath)
  return findOutsideValues(charts, paths, surroundings).flatMap(({ file, otherOwners }) =>
    otherOwners.length === 0 || isNamedAfterOne(file.path, charts) ? file : [],
  )
}

const isNamedAfterOne = (path: string, folders: readonly string[]): boolean =>
  folders.some(folder => hasNameAsWords(path, fileNameOfPath(folder)))
