/**
 * Adds the files that kustomizations read but that are not inputs, such as an ignored base. A change there affects the
 * build, so `diff` compares them.
 */

import { dirname, resolve } from 'node:path'
import type { SourceText } from '../../api/text.ts'
import { isKustomization, KUSTOMIZATION_FILES } from '../../base/file-names.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import type { ChartReader } from '../../node/files/chart-files.ts'
import { decodeText } from '../../node/files/decode.ts'
import { resolvePath } from '../../workspace/files/paths.ts'
import { fileOfText, type SourceFile } from '../../workspace/files/source-file.ts'
import type { FilesToCheck } from '../files-to-check.ts'
import { type FileGroup, findMissingFiles } from '../group.ts'
import { kustomizeFileAt } from '../target-files.ts'
import type { FindReferences } from './references.ts'

/** Adds the remaining files that the input's kustomizations reference transitively, as context files (`around`). */
export function withKustomizeBases(input: FilesToCheck, findReferences: FindReferences, cwd: string): FilesToCheck {
  const { groups, reader } = input
  const texts = groups.flatMap(group => group.files)
  if (!texts.some(({ uri }) => isKustomization(uri))) return input
  const inputPaths = new Set(texts.map(({ uri }) => resolvePath(uri)))

  /** Fast path: most references point to input files, and need no disk lookup. */
  const isInput = (path: string) => inputPaths.has(path) || inputPaths.has(`${path}/${KUSTOMIZATION_FILES[0]}`)

  function basesOf(group: FileGroup): SourceFile[] {
    const bases = new Map<string, SourceFile>()
    const kustomizations: SourceText[] = group.files.filter(({ uri }) => isKustomization(uri))
    for (const kustomization of kustomizations) {
      const folder = dirname(resolve(cwd, kustomization.uri))
      for (const reference of findReferences(kustomization)) {
        if (reference.reader !== 'kustomize' || isInput(reference.path)) continue
        const uri = kustomizeFileAt(reader.tree, reference.path, cwd)
        if (uri === undefined || inputPaths.has(uri) || bases.has(uri)) continue
        const base = readBase(uri, folder, reader, cwd)
        bases.set(uri, base)
        if (isKustomization(uri)) kustomizations.push({ uri, text: base.text() })
      }
    }
    return findMissingFiles(group.around, [...bases.values()])
  }

  return { ...input, groups: groups.map(group => ({ ...group, around: [...group.around, ...basesOf(group)] })) }
}

/** Reads a file that a kustomization references. `origin` is the kustomization's folder. */
function readBase(uri: string, origin: string, reader: ChartReader, cwd: string): SourceFile {
  const path = resolve(cwd, uri)
  const problem = reader.checkPath(path, origin)
  if (problem) return reader.skip(uri, problem)
  try {
    return fileOfText({ uri, text: decodeText(reader.tree.read(path, INPUT_LIMITS.foundFileBytes)).text })
  } catch (error) {
    return reader.skip(uri, error)
  }
}
