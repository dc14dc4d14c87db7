/** Finds the local files that a GitLab pipeline includes. */

import { memoizeByObject } from '../../base/memoize.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import type { Node } from '../../yaml/tree.ts'
import type { InstallerFiles } from '../plan.ts'
import { childAt, listItems, parseJobFile, scalarTextOf } from './job-yaml.ts'
import { rootOf } from './paths.ts'

export interface PipelineFile {
  file: ChartFile
  /** The outermost include with `rules` that leads to this file. Whether these rules apply is unknown. */
  condition: ChartFile | undefined
  /** Each place that includes this file, with the inputs that it passes. */
  includes: { parent: PipelineFile; inputs: Node | undefined }[]
}

/** "*" matches within a folder, and "**" across folders. It follows all possible ends at once, so it never backtracks. */
function matchesParts(parts: readonly string[], path: string): boolean {
  let ends = [0]
  for (const part of parts) {
    if (part.startsWith('*')) {
      const reached = new Set(ends)
      // The loop also visits the ends that it adds.
      for (const end of reached) if (end < path.length && (part !== '*' || path[end] !== '/')) reached.add(end + 1)
      ends = [...reached]
    } else ends = ends.filter(end => path.startsWith(part, end)).map(end => end + part.length)
  }
  return ends.includes(path.length)
}

/** Local paths start at the repository's root. */
function findFiles(path: string, files: InstallerFiles): ChartFile[] {
  const joined = files.join(rootOf(files), path.replace(/^\/+/, ''))
  if (!joined.includes('*')) return [files.fileAt(joined) ?? []].flat()
  const parts = joined.split(/(\*+)/)
  return files.files.filter(file => /\.ya?ml$/.test(file.path) && matchesParts(parts, file.path))
}

function listIncludes(parent: PipelineFile, files: InstallerFiles): PipelineFile[] {
  const { file, condition } = parent
  const include = file.text().includes('include') ? childAt(parseJobFile(file).root, 'include') : undefined
  return [include, ...listItems(include)].flatMap(item => {
    const path = scalarTextOf(childAt(item, 'local') ?? item)
    return (path === undefined ? [] : findFiles(path, files))
      .filter(({ unreadReason }) => !unreadReason)
      .map(included => ({
        file: included,
        condition: condition ?? (childAt(item, 'rules') && included),
        includes: [{ parent, inputs: childAt(item, 'inputs') ?? childAt(item, 'with') }],
      }))
  })
}

/** A file and those that it includes, also indirectly, in ascending precedence. */
export function listPipelineFiles(file: ChartFile, files: InstallerFiles): PipelineFile[] {
  const seen = new Map<string, PipelineFile>()
  const parts: PipelineFile[] = []
  // A stack instead of recursion, because a chain of includes can be very long.
  const stack = [{ part: { file, condition: undefined, includes: [] } as PipelineFile, isExpanded: false }]
  for (let top = stack.pop(); top; top = stack.pop()) {
    const { part, isExpanded } = top
    if (isExpanded) parts.push(part)
    else seen.get(part.file.path)?.includes.push(...part.includes)
    if (seen.has(part.file.path)) continue
    seen.set(part.file.path, part)
    stack.push({ part, isExpanded: true })
    for (const included of listIncludes(part, files).reverse()) stack.push({ part: included, isExpanded: false })
  }
  return parts
}

/** The paths of the files that are a part of the repository's main pipeline, and so are not pipelines of their own. */
export const listIncludedPaths = memoizeByObject((files: InstallerFiles): ReadonlySet<string> => {
  const main = files.fileAt(files.join(rootOf(files), '.gitlab-ci.yml'))
  const parts = main && !main.unreadReason ? listPipelineFiles(main, files).slice(0, -1) : []
  return new Set(parts.map(({ file }) => file.path))
})
