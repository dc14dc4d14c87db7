import { Session } from 'node:inspector'
import type { Growth } from './grow.ts'

/** Characters of the larger texts. */
const SIZE = 6_000

/** Less often is fast even in a text of 1 MB: where the work is quadratic, that is 28,000 times as much. */
const FLOOR = 6_000

/**
 * Four times the text runs code four times as often, and sixteen times as often where the work is quadratic: less for several
 * growths at once, of which only one needs so much work.
 */
const MAX = 8

/** Work with a limit of steps stays below this in any text, and quadratic work does not in the largest one. */
const LIMIT = 10_000_000

/** How often each piece of code runs, by its script and offsets. */
type Counts = ReadonlyMap<string, number>

const session = new Session()
session.connect()
session.post('Profiler.enable')
session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true })

// The loops in these built-in functions count like those of our code.
Array.prototype.includes = function includes(item, from = 0) {
  for (let i = from; i < this.length; i++) if (Object.is(this[i], item)) return true
  return false
}
Array.prototype.indexOf = function indexOf(item, from = 0) {
  for (let i = from; i < this.length; i++) if (this[i] === item) return i
  return -1
}

/**
 * The code that runs far more often for four times the text, and again for four times that text: once may be work that has a
 * limit. All growths are measured together, and only if they need too much work, each half of them.
 */
export async function faultsOf(growths: readonly Growth[], use: (text: string) => unknown): Promise<string[]> {
  const countsAt = async (size: number): Promise<Counts> => {
    for (const growth of growths) await use(growth.to(size))
    return takeCounts()
  }
  takeCounts()
  const small = await countsAt(SIZE / 4)
  const large = await countsAt(SIZE)
  const suspects = grown(small, large)
  if (suspects.length === 0) return []
  if (growths.length > 1) {
    const half = growths.length >> 1
    return [...(await faultsOf(growths.slice(0, half), use)), ...(await faultsOf(growths.slice(half), use))]
  }
  const larger = await countsAt(SIZE * 4)
  const again = new Set(grown(large, larger))
  const left = suspects.filter(piece => again.has(piece))
  if (left.length === 0) return []
  const largest = await countsAt(SIZE * 64)
  return left
    .filter(piece => countIn(largest, piece) > LIMIT)
    .map(
      piece =>
        `${growths[0]?.name}: ${[small, large, larger, largest].map(counts => countIn(counts, piece))} times: ${sourceOf(piece)}`,
    )
}

/** Code that hardly ran for the small text has only begun to run, for example because a buffer was full. */
const grown = (small: Counts, large: Counts): string[] =>
  [...small.keys()].filter(piece => countIn(large, piece) > Math.max(FLOOR, countIn(small, piece) * MAX))

const countIn = (counts: Counts, piece: string): number => counts.get(piece) ?? 0

/** Since the last call. Small numbers make no difference. */
function takeCounts(): Counts {
  const counts = new Map<string, number>()
  session.post('Profiler.takePreciseCoverage', (_, { result }) => {
    for (const { scriptId, url, functions } of result) {
      if (!url.startsWith('file:')) continue
      for (const { ranges } of functions)
        for (const { startOffset, endOffset, count } of ranges)
          if (count > FLOOR / 100) counts.set(`${startOffset} ${endOffset} ${scriptId} ${url}`, count)
    }
  })
  return counts
}

/** The offsets are those of the compiled code, which only the debugger has. */
function sourceOf(piece: string): string {
  const [start, end, scriptId = '', url] = piece.split(' ')
  let source = ''
  session.post('Debugger.enable')
  session.post('Debugger.getScriptSource', { scriptId }, (_, { scriptSource }) => {
    source = scriptSource
  })
  session.post('Debugger.disable')
  return `${url}: ${source.slice(Number(start), Number(end)).slice(0, 200)}`
}
