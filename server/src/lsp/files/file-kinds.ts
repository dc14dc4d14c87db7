/** What the name of a file, or a glance at its text, tells. The client also uses this, to list files for a server that cannot. */
import { INPUT_LIMITS } from '../../base/limits.ts'

export const isArchive = (uri: string): boolean => uri.endsWith('.tgz')

export const isChartYaml = (uri: string): boolean => uri.endsWith('/Chart.yaml')

export const maxBytesForFile = (uri: string): number =>
  isArchive(uri) ? INPUT_LIMITS.charts.archiveBytes : INPUT_LIMITS.foundFileBytes

/** Markers only matter in a workspace with such a file. */
export const mayHaveRole = (text: string): boolean => /\bkind["']?: *["']?(?:Cluster)?Role\b/.test(text)

export interface ChartFolders {
  /** The URI of each Chart.yaml. */
  chartUris: ReadonlySet<string>
  /** The Chart.yaml of the outermost chart around a file. */
  chartFileOf(uri: string): string | undefined
  /** Whether it is a template, a CRD or the default values of a chart. */
  isForHelm(uri: string): boolean
}

export function findChartFolders(uris: readonly string[]): ChartFolders {
  const chartUris = new Set(uris.filter(isChartYaml))
  const around = (uri: string): string[] =>
    chartUris.size === 0
      ? []
      : Array.from(uri.matchAll(/\//g), ({ index }) => uri.slice(0, index + 1)).filter(folder =>
          chartUris.has(`${folder}Chart.yaml`),
        )
  return {
    chartUris,
    chartFileOf: uri => around(uri).map(folder => `${folder}Chart.yaml`)[0],
    isForHelm: uri =>
      around(uri).some(folder => /^(?:templates\/|crds\/|values\.yaml$)/.test(uri.slice(folder.length))),
  }
}

/**
 * The URI of a path that is relative to a file's folder. Names are encoded like in VS Code, which opens files by exactly these
 * URIs: the only marks that stay are "-", ".", "_" and "~".
 */
export function uriNextTo(file: string, path: string): string {
  const steps = file.split('/').slice(0, /^\/|^[a-z]:/i.test(path) ? 3 : -1)
  for (const step of path.split(/[/\\]/)) {
    if (step === '..' && steps.length > 3) steps.pop()
    else if (!['', '.', '..'].includes(step)) steps.push(encodeUriSegment(step))
  }
  return steps.join('/')
}

export const encodeUriSegment = (name: string): string =>
  encodeURIComponent(name).replaceAll(/[!'()*]/g, mark => `%${mark.charCodeAt(0).toString(16).toUpperCase()}`)
