/**
 * Recognizes files by their names, or by a search in their text. The client also uses this to list files for the
 * server.
 */

import { isArchive } from '../../base/file-names.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { encodeUriSegment } from '../../workspace/files/paths.ts'

export const isChartYaml = (uri: string): boolean => uri.endsWith('/Chart.yaml')

export const maxBytesForFile = (uri: string): number =>
  isArchive(uri) ? INPUT_LIMITS.charts.archiveBytes : INPUT_LIMITS.foundFileBytes

/**
 * Whether a text appears to contain a Role or a ClusterRole. This text search is a heuristic. Go files are only read
 * for kubebuilder markers if a workspace has a role.
 */
export const mayHaveRole = (text: string): boolean => /\bkind["']?: *["']?(?:Cluster)?Role\b/.test(text)

export interface ChartFolders {
  /** The URI of each Chart.yaml. */
  chartUris: ReadonlySet<string>
  /** The Chart.yaml of the outermost chart around a file. */
  chartFileOf(uri: string): string | undefined
  /** Whether it is a template, a CRD or the default values of a chart. */
  isForHelm(uri: string): boolean
}

/** Finds the Helm charts among the URIs by their Chart.yaml, and returns lookups for the files in their folders. */
export function findChartFolders(uris: readonly string[]): ChartFolders {
  const chartUris = new Set(uris.filter(isChartYaml))
  const enclosingChartFolders = (uri: string): string[] =>
    chartUris.size === 0
      ? []
      : Array.from(uri.matchAll(/\//g), ({ index }) => uri.slice(0, index + 1)).filter(folder =>
          chartUris.has(`${folder}Chart.yaml`),
        )
  return {
    chartUris,
    chartFileOf: uri => enclosingChartFolders(uri).map(folder => `${folder}Chart.yaml`)[0],
    isForHelm: uri =>
      enclosingChartFolders(uri).some(folder => /^(?:templates\/|crds\/|values\.yaml$)/.test(uri.slice(folder.length))),
  }
}

/** Splitting "scheme://host/path" at slashes yields three segments before the path. */
const ROOT_SEGMENTS = 3

/** The URI of a path that is relative to a file's folder. */
export function uriNextTo(file: string, path: string): string {
  const isAbsolute = /^\/|^[a-z]:/i.test(path)
  const segments = file.split('/').slice(0, isAbsolute ? ROOT_SEGMENTS : -1)
  for (const segment of path.split(/[/\\]/)) {
    if (segment === '..' && segments.length > ROOT_SEGMENTS) segments.pop()
    else if (!['', '.', '..'].includes(segment)) segments.push(encodeUriSegment(segment))
  }
  return segments.join('/')
}
