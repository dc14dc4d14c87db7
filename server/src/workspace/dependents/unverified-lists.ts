/** A patch can name an item by its index. So a list of a kustomization's resource is only shortened if all its builds can be compared. */

import { fileNameOfPath, folderOfPath, isKustomization, KUSTOMIZATION_FILES } from '../../base/file-names.ts'
import { concatTask, type Task } from '../../base/task.ts'
import { formatKindAndName } from '../../objects/changes.ts'
import { fieldsOf } from '../../yaml/fields.ts'
import { nodeAt } from '../../yaml/locate.ts'
import type { Node } from '../../yaml/tree.ts'
import { deployerKindOf } from '../files/deployers.ts'
import { fileOfText, type SourceFile } from '../files/source-file.ts'
import type { Dependents } from './dependents.ts'

/** Says why the builds of a file with a shortened list cannot be verified. */
export function* explainUnverifiedList(
  uri: string,
  text: string,
  allDependents: readonly Dependents[],
): Task<string | undefined> {
  const { snapshot } = allDependents[0] as Dependents
  const file = snapshot.files.get(uri)
  const keys =
    file && snapshot.project().isIncluded(file.path) ? listShortenedKeys(file, fileOfText({ uri, text })) : []
  if (!file || keys.length === 0) return undefined
  const workTree = snapshot.settings.findWorkTree?.(uri)
  const files = workTree?.scan().files ?? [...snapshot.files.values()]
  const isBaseAtRoot = () => files.some(({ path }) => KUSTOMIZATION_FILES.includes(path))
  if (workTree?.hasGit === false && isBaseAtRoot())
    return 'an overlay can patch its items by their index, and without Git, overlays outside of this folder are not found'

  const folderName = fileNameOfPath(folderOfPath(file.path))
  const broken = files.find(
    ({ path, text: read, stream }) =>
      isKustomization(path) &&
      (hasIndexBelow(read(), keys) || read().includes(folderName)) &&
      stream().documents.some(({ document }) => document.problems.length > 0),
  )
  if (broken) return `${broken.path} is invalid YAML, and can patch its items by their index`
  const targets = yield* concatTask(allDependents, function* (dependents) {
    return (yield* dependents.snapshot.targets()).built
  })
  const unread = targets
    .flatMap(({ gaps }) => gaps.flatMap(({ object }) => object ?? []))
    .find(object => deployerKindOf(object) && hasIndexBelow(object.document.text, keys))
  return unread && `${formatKindAndName(unread)} patches such items by their index, and its source was not found`
}

/** Matches "verbs/2" in a JSON patch, and "verbs.2" in a replacement. */
const hasIndexBelow = (text: string, keys: readonly string[]): boolean =>
  Array.from(text.matchAll(/[/.](\w+)(?=[/.]\d)/g)).some(([, key = '']) => keys.includes(key))

/** Lists the keys of the lists that have fewer items after an edit. */
function listShortenedKeys(before: SourceFile, after: SourceFile): string[] {
  const edited = after.objects()
  return before.objects().flatMap(({ root }, i) => listShorterLists(root, edited[i]?.root, ''))
}

function listShorterLists(before: Node, after: Node | undefined, key: string): string[] {
  if (before.type === 'sequence' && after?.type === 'sequence')
    return after.items.length < before.items.length
      ? [key]
      : before.items.flatMap(({ value }, i) => listShorterLists(value, after.items[i]?.value, key))
  if (before.type !== 'mapping' || after?.type !== 'mapping') return []
  return fieldsOf(before).all.flatMap(field =>
    field.merged ? [] : listShorterLists(field.value, nodeAt(after, [field.key]), field.key),
  )
}
