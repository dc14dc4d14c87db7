/** Finds the files that an item of "values" or "secrets" names. */

import type { ChartFile } from '../../helm/model/types.ts'
import type { Item } from '../../helm/model/value.ts'
import { displayText, hasPlaceholder } from '../../yaml/placeholder.ts'
import type { Unknown } from '../plan.ts'
import type { Scope } from './render.ts'
import { dropDefaults } from './unknown-values.ts'
import { locateItem, textOf } from './yaml-values.ts'

export const isTemplateFile = ({ path }: ChartFile): boolean => path.endsWith('.gotmpl')

const isRemotePath = (path: string): boolean => path.includes('://') || path.includes('::')

/** A URL is not printed, because it can have a password. */
export const describePath = (path: string): string =>
  isRemotePath(path) ? 'a remote file' : displayText(dropDefaults(path))

export function findValuesFiles({ lookup, folder }: Scope, item: Item, skipsMissing: boolean): ChartFile[] | Unknown {
  const path = textOf(item)
  const place = { text: path, origin: locateItem(item) }
  if (isRemotePath(path)) return { ...place, title: describePath(path), why: 'missing' }
  if (hasPlaceholder(path)) return { ...place, title: `the file ${describePath(path)}` }
  const isOutside = /^[/~]/.test(path)
  const joined = isOutside ? path : lookup.join(folder, path)
  const files = lookup.expand(joined)
  if (files.length > 0 || (skipsMissing && !isOutside)) return files
  return { ...place, title: joined, why: 'missing' }
}
