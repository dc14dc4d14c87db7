import { readdirSync, statSync } from 'node:fs'
import { root } from '../../scripts/paths.ts'

const changedAt = (path: string): number => statSync(`${root}/${path}`, { throwIfNoEntry: false })?.mtimeMs ?? 0

/** Whether an output is missing, or older than an input, as for make. Paths are relative to the repository's root. */
export function isStale(outputs: readonly string[], inputs: readonly string[]): boolean {
  const builtAt = Math.min(...outputs.map(changedAt))
  return inputs.some(path => changedAt(path) > builtAt)
}

/** Lists what a folder contains, apart from generated files. Subfolders count too, because deleting a file only changes its folder. */
export const listSources = (folder: string): string[] =>
  readdirSync(`${root}/${folder}`, { recursive: true, encoding: 'utf8' })
    .filter(path => !/^generated\b/.test(path))
    .map(path => `${folder}/${path}`)
