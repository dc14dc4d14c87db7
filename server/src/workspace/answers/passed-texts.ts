/** Lists the files that a text search reads. A snapshot lacks many of them, such as programs in other languages. */

import type { NamedText } from '../../cluster/search-scope.ts'
import { isInsideFolder, resolvePath } from '../files/paths.ts'
import type { SourceFile } from '../files/source-file.ts'
import { isSamplePath } from '../project/test-data.ts'
import type { Snapshot } from '../snapshot/snapshot.ts'

/** Leaves out tests, examples and ignored files. */
export function listPassedTexts(
  { files, settings, nameOf }: Snapshot,
  isWanted: (file: SourceFile) => boolean,
): NamedText[] {
  const { namedPaths = [], findWorkTree, isIgnored } = settings
  const [firstUri = ''] = files.keys()
  const workTree = findWorkTree?.(firstUri)
  const passedNames = namedPaths.flatMap(path => workTree?.nameOf(path || '.') ?? [])
  const further = (workTree?.scan().files ?? [])
    .filter(isWanted)
    .filter(
      ({ path, unreadReason }) => unreadReason === undefined && passedNames.some(name => isInsideFolder(path, name)),
    )
    .map(file => ({ uri: workTree?.uriOf(file.path) ?? '', text: () => file.text() }))
    .filter(({ uri }) => !files.has(uri))
  return [...[...files.values()].filter(isWanted), ...further]
    .map(({ uri, text }) => ({ uri, path: resolvePath(uri), name: nameOf(resolvePath(uri)), text }))
    .filter(({ uri, path }) => !isIgnored?.(uri) && !isSamplePath(path, settings))
}
