/** Finds the input that would exhaust Node's heap when it is parsed, because Node then crashes without a result. */

import { getHeapStatistics } from 'node:v8'
import type { SourceText } from '../../api/text.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { formatCount } from '../../base/wording.ts'
import { mayBeManifest } from '../../workspace/files/manifests.ts'
import { parsedLength } from '../../yaml/parse/stream.ts'

const MEGABYTE = 2 ** 20

const { perValue, perObject, reserve, helmFactor }: Record<keyof typeof INPUT_LIMITS.memory, number> =
  INPUT_LIMITS.memory

/** A key or value starts after a colon, comma, bracket, dash or line break. The words of one string do not count. */
function countValues(text: string): number {
  const start = /(?:[\n,[{]|:[ "]|- )[\s,[\]{}]*/g
  let count = 0
  while (start.test(text)) count++
  return count
}

function countObjects(text: string): number {
  const start = /^["']?kind["']?:|^(?:- | {2}| *")metadata"?:/gm
  let count = 0
  while (start.test(text)) count++
  return count
}

const isParsedByHelm = (uri: string): boolean => /(?:^|\/)(?:values[^/]*\.ya?ml$|templates\/.*(?<!\.json)$)/.test(uri)

const estimateBytes = ({ uri, text }: SourceText): number =>
  text.length + perValue * countValues(text) * (isParsedByHelm(uri) ? helmFactor : 1) + perObject * countObjects(text)

/** Other files without manifests, and the schemas of CRDs, are only kept as text. */
const estimateParsedBytes = (source: SourceText): number =>
  source.text !== '' && (isParsedByHelm(source.uri) || mayBeManifest(source))
    ? (estimateBytes(source) * parsedLength(source.text)) / source.text.length
    : 0

/** Returns the sources that do not fit next to the earlier ones, each with the reason and what to do. */
export function findSourcesOverMemory<T extends SourceText>(sources: readonly T[]): Map<T, string> {
  const heap = getHeapStatistics().heap_size_limit
  // Not even the densest text takes this much, and most input is small.
  if (sources.reduce((sum, { text }) => sum + 1_000 * text.length, reserve) <= heap) return new Map()
  if (sources.reduce((sum, source) => sum + estimateBytes(source), reserve) <= heap) return new Map()
  const sizes = sources.map(estimateParsedBytes)
  const needed = Math.ceil(sizes.reduce((sum, size) => sum + size, reserve) / MEGABYTE)
  const reason = `the manifests need about ${formatCount(needed)} MB of memory, and Node's heap has ${formatCount(Math.floor(heap / MEGABYTE))} MB. Check fewer objects at a time, or set NODE_OPTIONS=--max-old-space-size=${needed} if this machine has that much memory`
  let room = heap - reserve
  const skipped = new Map<T, string>()
  for (const [i, source] of sources.entries()) {
    const size = sizes[i] ?? 0
    if (size > room) skipped.set(source, reason)
    else room -= size
  }
  return skipped
}
