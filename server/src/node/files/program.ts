import { accessSync, constants, statSync } from 'node:fs'
import { delimiter, isAbsolute, join } from 'node:path'

/** The folders on PATH. Ignores relative ones, because a repository can contain any program. */
export const programFolders = (): string[] =>
  (process.env.PATH ?? '').split(delimiter).filter(folder => isAbsolute(folder))

/** Finds a program's absolute path. Given only a name, Windows would search the current folder first. */
export function findProgram(name: string, folders: readonly string[]): string | undefined {
  const file = process.platform === 'win32' ? `${name}.exe` : name
  return folders.map(folder => join(folder, file)).find(isExecutableFile)
}

function isExecutableFile(path: string): boolean {
  try {
    accessSync(path, constants.X_OK)
    return statSync(path).isFile()
  } catch {
    return false
  }
}
