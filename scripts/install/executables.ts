import { accessSync, constants, statSync } from 'node:fs'
import { delimiter, join } from 'node:path'

const SUFFIXES = process.platform === 'win32' ? ['.exe', '.cmd'] : ['']

export const pathFolders = (): string[] => (process.env.PATH ?? '').split(delimiter).filter(Boolean)

/** The paths of all executable files with one of the names, in the order of the names and then of the folders. */
export const executablesNamed = (names: readonly string[], folders: readonly string[]): string[] =>
  names
    .flatMap(name => folders.flatMap(folder => SUFFIXES.map(suffix => join(folder, name + suffix))))
    .filter(isExecutable)

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK)
    return statSync(file).isFile()
  } catch {
    return false
  }
}

/** Quotes an argument for cmd.exe, which Node passes unquoted with `shell: true`. Other systems get no shell. */
export const quoteOnWindows = (arg: string): string => (process.platform === 'win32' ? `"${arg}"` : arg)
