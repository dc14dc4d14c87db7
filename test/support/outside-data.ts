/** Other people's files, and tables that are derived from them. They are not part of this repository: see CONTRIBUTING.md. */
import { existsSync } from 'node:fs'
import { it } from 'vitest'

const SHARED = new URL('../../../shared/', import.meta.url)

/** The place of the data for the tests called `title`. If it is missing, they are counted as one skipped test. */
export function findOutsideData(path: string, title: string): URL | undefined {
  const place = new URL(path, SHARED)
  if (existsSync(place)) return place
  it.skip(`${title}: ../shared/${path} is missing`)
  return undefined
}
