import type { KubernetesObject } from '../objects/object.ts'
import { hasPlaceholder } from '../yaml/placeholder.ts'
import { valueBelow } from '../yaml/template/written.ts'

/**
 * What is applied together with a file: the file alone, or all templates of its chart. Equal for files that are applied
 * together. Paths may be relative to the chart: "templates/driver.yaml".
 */
export function releaseOf(uri: string): string {
  const at = `/${uri}`.lastIndexOf(TEMPLATES)
  return at < 0 ? uri : uri.slice(0, at)
}

const TEMPLATES = '/templates/'

/** Whether two files are applied together. */
export const isOneRelease = (a: string, b: string): boolean => releaseOf(a) === releaseOf(b)

/** Whether a file is a template of the chart in this folder. */
export const isInChart = (uri: string, folder: string): boolean => uri.startsWith(`${folder}templates/`)

/** Whether a file is a template of any chart. */
export const isInAnyChart = (uri: string): boolean => `/${uri}`.includes(TEMPLATES)

/** Whether an object is in a template of a chart, or in the output of "helm template". */
export const isFromChart = ({ uri, outer }: KubernetesObject): boolean =>
  isInAnyChart(uri) || /^# Source: \S+\/templates\//m.test(outer.text.slice(0, 300))

/** The number of folders that contain both files. */
export function sharedFolders(uri: string, other: string): number {
  const others = other.split('/')
  return uri.split('/').findIndex((name, i, all) => i === all.length - 1 || name !== others[i])
}

/** The code that writes a value; undefined for a plain value. In one chart, the same code writes the same value. */
export function codeAt({ uri, root, document }: KubernetesObject, path: readonly string[]): string | undefined {
  const value = document.template ? valueBelow(root, path) : undefined
  if (value?.type !== 'scalar' || !hasPlaceholder(value.text)) return undefined
  return `${releaseOf(uri)} ${document.text.slice(value.start, value.end).replace(/\b(?:template|include) |[\s"']|\$(?=\.)|\| ?quote/g, '')}`
}

export const folderOf = ({ uri }: KubernetesObject): string => uri.slice(0, uri.lastIndexOf('/') + 1)
