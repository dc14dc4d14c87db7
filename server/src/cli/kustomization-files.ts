import { posix, resolve } from 'node:path'
import { INPUT_LIMITS } from '../base/limits.ts'
import { decodeText } from '../node/files/decode.ts'
import { readFile } from '../node/files/read-file.ts'
import { filesOf, KUSTOMIZATION_FILES, readKustomization } from '../workspace/kustomize/kustomization.ts'
import { fileOfText } from '../workspace/source-file.ts'
import { CommandError } from './command.ts'
import { typeAt } from './walk.ts'

/** The files that kustomize reads to build these folders. What is missing or remote is a gap of the deployment. */
export function kustomizationFiles(folders: readonly string[], cwd: string): string[] {
  const isFile = (path: string) => typeAt(resolve(cwd, path)) === 'file'
  const kustomizationIn = (folder: string) => KUSTOMIZATION_FILES.map(name => posix.join(folder, name)).find(isFile)
  const files = new Set<string>()
  for (const folder of folders) {
    const file = kustomizationIn(folder)
    if (file === undefined)
      throw new CommandError(`--kustomize ${folder || '.'}: this folder has no kustomization.yaml.`)
    files.add(file)
  }
  for (const uri of files) {
    if (!KUSTOMIZATION_FILES.includes(posix.basename(uri))) continue
    const { text } = decodeText(readFile(resolve(cwd, uri), INPUT_LIMITS.namedFileBytes))
    for (const path of fileOfText({ uri, text }).documents().flatMap(readKustomization).flatMap(filesOf)) {
      const file = isFile(path) ? path : kustomizationIn(path)
      if (file !== undefined) files.add(file)
    }
  }
  return [...files]
}
