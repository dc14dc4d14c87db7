/** Finds the files and charts that the paths in a command can mean. */

import { folderOfPath } from '../../base/file-names.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoize, memoizeByObject } from '../../base/memoize.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import type { InstallerFiles } from '../plan.ts'
import { HERE, isKnown, MARKER, ROOT, START } from './symbols.ts'

export interface Paths {
  files: InstallerFiles
  /** The folders in which the file may be run, the most likely first. */
  starts: readonly string[]
  /** Returns undefined for a path outside the repository, or below an unknown folder. */
  resolve(path: string, start: string): string | undefined
  findFile(path: string): ChartFile | undefined
}

export const toAbsolute = (folder: string, path: string): string => (/^[/~]/.test(path) ? path : `${folder}/${path}`)

export const rootOf = (files: InstallerFiles): string => files.root.replace(/(?<=[^/])\/$/, '')

export function createPaths(files: InstallerFiles, file: ChartFile, starts: readonly string[]): Paths {
  const resolve = (path: string, start: string): string | undefined => {
    const folder = { [ROOT]: rootOf(files), [HERE]: folderOfPath(file.path), [START]: start }[path.slice(0, 2)]
    if (folder === undefined) return undefined
    const relative = path
      .slice(2)
      .replace(/\/+/g, '/')
      .replace(/^\/|\/$/g, '')
    // A variable can have several steps, so ".." does not cancel it.
    if (/\ue011\/\.\./.test(relative)) return undefined
    const joined = files.join(folder, relative || '.')
    return joined === '.' ? '' : joined
  }
  const findFile = (path: string): ChartFile | undefined =>
    starts.map(start => files.fileAt(resolve(path, start) ?? '')).find(candidate => candidate !== undefined)
  return { files, starts, resolve, findFile }
}

/** The texts around the markers of a path. Undefined if it has so many that it would fit almost any file. */
function splitAtMarkers(path: string): string[] | undefined {
  const texts = path.split(MARKER)
  return texts.length > INPUT_LIMITS.helmCommands.pathVariables + 1 ? undefined : texts
}

/** The values between the texts that make up a path. Earlier values are as long as possible. */
function matchTexts(texts: readonly string[], path: string, isValue: (text: string) => boolean): string[] | undefined {
  const [first = '', ...others] = texts
  if (others.length === 0) return path === first ? [] : undefined
  if (!path.startsWith(first) || !path.endsWith(others.at(-1) ?? '')) return undefined
  for (let end = path.length; end >= first.length; end--) {
    const value = path.slice(first.length, end)
    const later =
      path.startsWith(others[0] ?? '', end) && isValue(value) && matchTexts(others, path.slice(end), isValue)
    if (later) return [value, ...later]
  }
  return undefined
}

const isName = (text: string): boolean => text !== '' && !text.includes('/')

/** All folders with a file, each with the YAML files below it. */
export const indexFolders = memoizeByObject((files: InstallerFiles) => {
  const folders = new Map<string, string[]>()
  for (const { path } of files.files) {
    const isValues = /\.(?:ya?ml|json)$/.test(path) && !path.endsWith('Chart.yaml')
    for (let folder = folderOfPath(path); ; folder = folderOfPath(folder)) {
      const below = folders.get(folder) ?? []
      folders.set(folder, below)
      if (isValues) below.push(path)
      if (folder === '') break
    }
  }
  return folders
})

/** For each file that fits a path with variables: the values of these variables. */
export function matchFiles(files: InstallerFiles, path: string): string[][] {
  const texts = isKnown(path) ? undefined : splitAtMarkers(path)
  if (!texts) return []
  const candidates = indexFolders(files).get(folderOfPath(path.slice(0, path.indexOf('\ue010'))))
  return (candidates ?? [])
    .map(candidate => matchTexts(texts, candidate, isName))
    .filter(values => values !== undefined)
}

/** The charts that fit a path. A variable at its start can be any folder. */
export const matchCharts = memoizeByObject((files: InstallerFiles) =>
  memoize((path: string): string[] => {
    const texts = splitAtMarkers(path)
    const fits = (folder: string): boolean => !texts || matchTexts(texts, folder, () => true) !== undefined
    return [...files.chartFolders].filter(folder => fits(folder) || fits(`/${folder}`))
  }),
)
