/** Finds the files and charts that the paths in a command can mean. */

import { folderOfPath } from '../../base/file-names.ts'
import { memoize, memoizeByObject } from '../../base/memoize.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import type { InstallerFiles } from '../installation.ts'
import { HERE, isKnown, MARKER, ROOT, START } from './symbols.ts'

export interface Paths {
  files: InstallerFiles
  /** The folders in which the file may be run, the most likely first. */
  starts: readonly string[]
  /** Returns undefined for a path outside the repository, or below an unknown folder. */
  resolve(path: string, start: string): string | undefined
  findFile(path: string): ChartFile | undefined
}

/** More variables in one path would make its pattern slow, and would fit almost any file. */
const MAX_VARIABLES = 3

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

/** A pattern with one group for each marker. */
export function toPattern(path: string, wildcard: string): RegExp | undefined {
  const texts = path.split(MARKER)
  if (texts.length > MAX_VARIABLES + 1) return undefined
  return new RegExp(`^${texts.map(text => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')).join(`(${wildcard})`)}$`)
}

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
  const pattern = isKnown(path) ? undefined : toPattern(path, '[^/]+')
  const candidates = pattern && indexFolders(files).get(folderOfPath(path.slice(0, path.indexOf('\ue010'))))
  return (candidates ?? []).map(candidate => pattern?.exec(candidate)?.slice(1)).filter(values => values !== undefined)
}

/** The charts that fit a path. A variable at its start can be any folder. */
export const matchCharts = memoizeByObject((files: InstallerFiles) =>
  memoize((path: string): string[] => {
    const pattern = toPattern(path, '.*')
    return [...files.chartFolders].filter(folder => !pattern || pattern.test(folder) || pattern.test(`/${folder}`))
  }),
)
