/** Finds the manifests of past releases, which nobody edits any more. */
import { runSync } from '../../base/task.ts'
import { isOlderVersion, parseVersionedPath } from '../../base/versioned-path.ts'
import type { SourceFile } from '../files/source-file.ts'
import { readObjectName } from '../targets/resource.ts'
import { isEntryPoint } from '../targets/target.ts'
import type { Snapshot } from './snapshot.ts'

/**
 * Creates a predicate for older numbered copies, for use with `snapshot.memo`. A file is such a copy if another file
 * has the same path with a higher version, and an object with the same kind and name. Files that Flux or Argo CD
 * applies are exempt.
 */
export function createOlderCopyTest({ files, nameOf, targets }: Snapshot): (uri: string) => boolean {
  const versionedFiles = [...files.values()].flatMap(file => {
    const path = parseVersionedPath(nameOf(file.path))
    return path ? { file, path, key: path.literals.join('\n') } : []
  })
  const byUri = new Map(versionedFiles.map(copy => [copy.file.uri, copy]))
  const copiesByPathPattern = Map.groupBy(versionedFiles, ({ key }) => key)
  const isApplied = ({ path }: SourceFile) =>
    runSync(targets()).built.some(target => isEntryPoint(target) && target.files.has(path))
  return uri => {
    const copy = byUri.get(uri)
    if (!copy) return false
    const newerCopies = (copiesByPathPattern.get(copy.key) ?? []).filter(({ path }) => isOlderVersion(copy.path, path))
    return newerCopies.some(({ file }) => haveCommonObject(copy.file, file)) && !isApplied(copy.file)
  }
}

const listTitles = (file: SourceFile): string[] =>
  file.objects().map(object => `${object.kind} ${readObjectName(object).name}`)

function haveCommonObject(a: SourceFile, b: SourceFile): boolean {
  const titles = new Set(listTitles(a))
  return listTitles(b).some(title => titles.has(title))
}
