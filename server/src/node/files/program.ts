import { accessSync, constants, statSync } from 'node:fs'
import { delimiter, isAbsolute, join } from 'node:path'

/** The folders on PATH. Ignores relative ones, because a repository can contain any program. */
export const programFolders = (): string[] =>
  (process.env.PATH ?? '').split(delimiter).filter(folder => isAbsolute(folder))

/** The path of a program. With it, Windows does not search the current folder first. */
export function findProgram(name: string, folders: readonly string[]): string | undefined {
  const file = process.platform === 'win32' ? `${name}.exe` : name
  return folders.map(folder => join(folder, file)).find(isAccountOrPods)
}

function isAccountOrPods(path: string): boolean {
  try {
    accessSync(path, constants.X_OK)
    return statSync(path).isFile()
  } catch {
    return false
  }
}
