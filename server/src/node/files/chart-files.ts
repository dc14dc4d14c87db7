/** The files of charts on disk. Most are never needed, such as pictures and READMEs, so each is read when a template asks for it. */
import { posix, relative, resolve } from 'node:path'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoize, once } from '../../base/memoize.ts'
import { type Chart, loadChart } from '../../helm/chart.ts'
import { CHART_FILE, isChartFile } from '../../workspace/charts/find-charts.ts'
import { pathOf } from '../../workspace/kustomize/kustomization.ts'
import { fileOfText, type SourceFile } from '../../workspace/source-file.ts'
import { withSlashes } from './configuration.ts'
import { decodeText } from './decode.ts'
import type { FileTree } from './tree.ts'
import { filesBelow, isFileIn } from './walk.ts'

/** Paths are relative to one folder, or absolute, with "/". */
export interface ChartReader {
  tree: FileTree
  /** All files in a folder. Links must not lead out of `boundary`, by default this folder. */
  filesIn(folder: string, boundary?: string): SourceFile[]
  /** The files that Helm reads, also of file:// dependencies and of the charts next to it that can replace a missing one. */
  load(folder: string): { chart: Chart; files: SourceFile[] } | undefined
  /** One file that is not a manifest, such as values. */
  fileAt(uri: string): SourceFile
}

/** `onUnread` gets each file that is left out, or that is needed and cannot be read. */
export function createChartReader(
  tree: FileTree,
  cwd: string,
  onUnread: (uri: string, error: unknown) => void,
): ChartReader {
  const fileAt = memoize((uri: string) =>
    lazyFile(uri, () => {
      try {
        return tree.read(resolve(cwd, uri), INPUT_LIMITS.chart.archiveBytes)
      } catch (error) {
        onUnread(uri, error)
        return Buffer.alloc(0)
      }
    }),
  )
  const filesIn = (folder: string, boundary?: string): SourceFile[] => {
    const top = resolve(cwd, folder)
    return filesBelow(tree, top, boundary).flatMap(({ path, problem }) => {
      const uri = posix.join(folder, withSlashes(relative(top, path)))
      if (problem !== undefined) onUnread(uri, problem)
      return problem === undefined ? fileAt(uri) : []
    })
  }
  const at = (uri: string) => (isFileIn(tree, resolve(cwd, uri, '..'), resolve(cwd, uri)) ? fileAt(uri) : undefined)
  const below = memoize((folder: string) => filesIn(folder))
  return {
    tree,
    filesIn,
    fileAt,
    load(folder) {
      const neighbors = once(() =>
        foldersNextTo(tree, folder, cwd).flatMap(one => at(posix.join(one, CHART_FILE)) ?? []),
      )
      const charts = once(() => [...below(folder).filter(({ path }) => isChartFile(path)), ...neighbors()])
      const chart = loadChart(folder, { at, below, charts })
      // The loader returns the objects that it was given.
      return chart && { chart, files: chart.files as SourceFile[] }
    },
  }
}

function foldersNextTo(tree: FileTree, folder: string, cwd: string): string[] {
  const parent = posix.join(folder, '..')
  try {
    return tree
      .entries(resolve(cwd, parent))
      .filter(entry => entry.isDirectory() && resolve(cwd, parent, entry.name) !== resolve(cwd, folder))
      .map(({ name }) => posix.join(parent, name))
  } catch {
    return []
  }
}

/** Apart from Chart.yaml it has no objects, because only Helm reads it. */
function lazyFile(uri: string, read: () => Buffer): SourceFile {
  const content = once(read)
  const isArchive = uri.endsWith('.tgz')
  const file = once(() => fileOfText({ uri, text: isArchive ? '' : decodeText(content()).text }))
  return {
    uri,
    path: pathOf(uri),
    text: () => file().text(),
    get bytes() {
      return isArchive ? content() : undefined
    },
    stream: () => file().stream(),
    documents: () => file().documents(),
    objects: () => (isChartFile(uri) ? file().objects() : []),
  }
}
