/** Finds the files that an item of "values" or "secrets" names. */

import type { ChartFile } from '../../helm/model/types.ts'
import { displayText, hasPlaceholder } from '../../yaml/placeholder.ts'
import type { Unknown } from '../plan.ts'
import type { Scope } from './render.ts'
import { dropDefaults } from './unknown-values.ts'

export const isTemplateFile = ({ path }: ChartFile): boolean => path.endsWith('.gotmpl')

const isRemotePath = (path: string): boolean => path.includes('://') || path.includes('::')

/** A URL is not printed, because it can have a password. */
export const describePath = (path: string): string =>
  isRemotePath(path) ? 'a remote file' : displayText(dropDefaults(path))

export function findValuesFiles({ lookup, folder }: Scope, path: string, skipsMissing: boolean): ChartFile[] | Unknown {
  if (isRemotePath(path)) return { title: describePath(path), text: path }
  if (hasPlaceholder(path)) return { title: `the values file ${describePath(path)}`, text: path }
  const isOutside = /^[/~]/.test(path)
  const joined = isOutside ? path : lookup.join(folder, path)
  const files = lookup.expand(joined)
  if (files.length > 0 || (skipsMissing && !isOutside)) return files
  return { title: `${joined}, which is not in these files`, text: path }
}
