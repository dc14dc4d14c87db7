/** Finds kustomize resources and patches that the search by extension misses. kustomize accepts any file name. */

import { isKustomization, isManifestFileName } from '../base/file-names.ts'
import { resolvePath } from '../workspace/files/paths.ts'
import { fileOfText } from '../workspace/files/source-file.ts'
import { listKustomizationInputs, readKustomization } from '../workspace/project/kustomization.ts'

const splitWords = (text: string): string[] => text.match(/[^\s"',:[\]{}/\\]+/g) ?? []

/**
 * Finds the files without a manifest extension that a kustomization references. As a prefilter, a kustomization is only
 * parsed if its text contains such a file's name.
 */
export function findOtherKustomizeFiles<File extends { path: string }>(
  files: readonly File[],
  readText: (file: File) => string,
): Set<File> {
  const otherFiles = files.filter(({ path }) => !isManifestFileName(path))
  const kustomizations = files.filter(({ path }) => isKustomization(path))
  if (otherFiles.length === 0 || kustomizations.length === 0) return new Set()
  const lastWords = new Set(otherFiles.map(({ path }) => splitWords(path.normalize()).at(-1)))
  const inputPaths = new Set(
    kustomizations.flatMap(file => {
      const text = readText(file)
      return splitWords(text).some(word => lastWords.has(word)) ? parseKustomizationInputs(file.path, text) : []
    }),
  )
  return new Set(inputPaths.size === 0 ? [] : otherFiles.filter(({ path }) => inputPaths.has(resolvePath(path))))
}

/** Lists the files and folders that the kustomization with this text needs. */
export const parseKustomizationInputs = (uri: string, text: string): string[] =>
  fileOfText({ uri, text }).documents().flatMap(readKustomization).flatMap(listKustomizationInputs)
