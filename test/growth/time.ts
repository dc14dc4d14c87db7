import type { Growth } from './grow.ts'

/** Milliseconds of CPU that each thing takes which is done with a text. */
export type Measure = (text: string) => Promise<ReadonlyMap<string, number>>

/** Characters of the texts that are measured first. */
const SIZE = 32_000

/** Milliseconds for such a text that no one notices. Most growths are measured only once. */
const FLOOR = 80

/** Milliseconds that are long enough to compare: below them, a garbage collection is a large part. */
const ENOUGH = 400

/** Four times the text costs four times as much, and sixteen times as much where the work is quadratic. */
const MAX = 8

/**
 * What takes far more than eight times as long for four times the text, and again for four times that text: once may be the
 * garbage collector, or work that has a limit.
 */
export async function faultsOf(growth: Growth, measure: Measure): Promise<string[]> {
  let suspects = [...(await measure(growth.to(SIZE)))].flatMap(([name, time]) => (time > FLOOR ? [name] : []))
  let small = new Map<string, number>()
  if (suspects.length > 0) small = await leastOf(measure, growth.to(SIZE / 4))
  for (let size = SIZE, wasOdd = false; suspects.length > 0; size *= 4) {
    const large = await leastOf(measure, growth.to(size))
    const odd = suspects.filter(name => (large.get(name) ?? 0) > (small.get(name) ?? 0) * MAX)
    const sure = odd.filter(name => wasOdd && (large.get(name) ?? 0) > ENOUGH)
    if (sure.length > 0) {
      const times = (name: string) => [small, large].map(time => `${time.get(name)?.toFixed()} ms`).join(' and ')
      return sure.map(name => `${name}, ${growth.name}: ${times(name)} for ${size / 4} and ${size} characters`)
    }
    suspects = odd
    small = large
    wasOdd = true
  }
  return []
}

/** Says so if one text takes far more than eight times as long as another one, which is a quarter of it. */
export async function faultOf(quarter: string, whole: string, measure: Measure): Promise<string | undefined> {
  const isOdd = (small: number, large: number) => large > ENOUGH && large > small * MAX
  const once = async (text: string) => sum(await measure(text))
  if (!isOdd(await once(quarter), await once(whole))) return undefined
  const [small, large] = [sum(await leastOf(measure, quarter)), sum(await leastOf(measure, whole))]
  return isOdd(small, large) ? `${small.toFixed()} and ${large.toFixed()} ms` : undefined
}

const sum = (times: ReadonlyMap<string, number>): number => [...times.values()].reduce((all, time) => all + time, 0)

/** Of two runs, as other programs, the compiler and the garbage collector only ever add to the time. */
async function leastOf(measure: Measure, text: string): Promise<Map<string, number>> {
  const first = await measure(text)
  const second = await measure(text)
  return new Map(Array.from(first, ([name, time]) => [name, Math.min(time, second.get(name) ?? time)]))
}

export async function cpuTime(use: () => unknown): Promise<number> {
  const before = process.cpuUsage()
  await use()
  const { user, system } = process.cpuUsage(before)
  return (user + system) / 1_000
}
