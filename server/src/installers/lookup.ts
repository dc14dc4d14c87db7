/** Finds files, and records each answer, so that a result can be reused until one of the answers changes. */

import { memoizeByObject } from '../base/memoize.ts'
import { matchesGlob } from '../helm/functions/pattern.ts'
import { spendSteps } from '../helm/model/failure.ts'
import type { ChartFile } from '../helm/model/types.ts'
import { canBecomeText, PLACEHOLDER } from '../yaml/placeholder.ts'
import { listArchives, toArchiveReference } from './archives.ts'
import type { ArchiveReference, InstallerFiles } from './plan.ts'

export const folderOf = (path: string): string => path.slice(0, Math.max(path.lastIndexOf('/'), 0))
export const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1)

/** The sorted paths of the files and folders in each folder. */
const indexFolders = memoizeByObject(({ files }: InstallerFiles) => {
  const paths = new Set(files.map(({ path }) => path))
  // The loop also visits the folders that it adds.
  for (const path of paths) if (folderOf(path) !== '') paths.add(folderOf(path))
  return Map.groupBy([...paths].sort(), folderOf)
})

/** Each answer can be compared with ===, so lists are joined. */
const QUESTIONS = {
  file: (files: InstallerFiles, path: string) => files.fileAt(path),
  isChart: (files: InstallerFiles, folder: string) => files.chartFolders.has(folder),
  children: (files: InstallerFiles, folder: string) => indexFolders(files).get(folder)?.join('\0') ?? '',
  archives: (files: InstallerFiles) => listArchives(files).join('\0'),
  charts: (files: InstallerFiles) => [...files.chartFolders].join('\0'),
}

type Question = keyof typeof QUESTIONS
type Answer<Q extends Question> = ReturnType<(typeof QUESTIONS)[Q]>
export type Answers = Map<string, { question: Question; path: string; answer: Answer<Question> }>

export const areAnswersCurrent = (answers: Answers, files: InstallerFiles): boolean =>
  answers.values().every(({ question, path, answer }) => QUESTIONS[question](files, path) === answer)

export class Lookup {
  readonly answers: Answers = new Map()
  readonly join: InstallerFiles['join']
  private readonly files: InstallerFiles

  constructor(files: InstallerFiles) {
    this.files = files
    this.join = (folder, path) => files.join(folder, path)
  }

  private ask<Q extends Question>(question: Q, path: string): Answer<Q> {
    const key = `${question} ${path}`
    const known = this.answers.get(key) ?? { question, path, answer: QUESTIONS[question](this.files, path) }
    this.answers.set(key, known)
    return known.answer as Answer<Q>
  }

  fileAt(path: string): ChartFile | undefined {
    return this.ask('file', path)
  }

  isChart(folder: string): boolean {
    return this.ask('isChart', folder)
  }

  isFolder(path: string): boolean {
    return this.ask('children', path) !== ''
  }

  listChildren(folder: string): string[] {
    const children = this.ask('children', folder).split('\0').filter(Boolean)
    spendSteps(children.length)
    return children
  }

  /** The chart folders that a path with placeholders can mean. */
  matchCharts(pattern: string): string[] {
    spendSteps(this.files.chartFolders.size)
    this.ask('charts', '')
    return [...this.files.chartFolders].filter(folder => canBecomeText(pattern, folder))
  }

  /** Resolves the path of a packaged chart, which can have placeholders. */
  findArchive(folder: string, path: string): ArchiveReference {
    const archives = this.ask('archives', '').split('\0').filter(Boolean)
    spendSteps(archives.length)
    return toArchiveReference(folderOf(path).startsWith(PLACEHOLDER) ? path : this.join(folder, path), archives)
  }

  /** The files that a path or a glob means, as for Go's filepath.Glob. */
  expand(pattern: string): ChartFile[] {
    return this.expandPaths(pattern).flatMap(path => this.fileAt(path) ?? [])
  }

  private expandPaths(pattern: string): string[] {
    if (!/[*?[]/.test(pattern)) return [pattern]
    const glob = nameOf(pattern).replace(/\*+/g, '*')
    return this.expandPaths(folderOf(pattern))
      .flatMap(folder => this.listChildren(folder))
      .filter(path => matchesGlob(glob, nameOf(path)))
  }
}
