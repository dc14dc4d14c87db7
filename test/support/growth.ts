/** Compares the work for two sizes of an input, so that no test depends on the speed of a machine. */
import assert from 'node:assert/strict'

const FACTOR = 20
/** Linear work grows by FACTOR and quadratic work by its square, 400. */
const ALLOWED_GROWTH = 3 * FACTOR
/** Some systems count the time of the processor in steps of 16 ms, so short work is repeated for longer than that. */
const SHORTEST_MICROSECONDS = 30_000
const ATTEMPTS = 3

/** Unlike the clock, the time of the processor does not count the wait for other processes. */
function processorTimeOf(work: () => void): number {
  const start = process.cpuUsage()
  work()
  const { user, system } = process.cpuUsage(start)
  return user + system
}

function averageTimeOf(work: () => void): number {
  let [total, runs] = [0, 0]
  for (; total < SHORTEST_MICROSECONDS; runs++) total += processorTimeOf(work)
  return total / runs
}

/** `size` is the larger of the two sizes. A collection of garbage can spoil a measurement, so a bad one is repeated. */
export function assertLinearGrowth(size: number, work: (size: number) => void): void {
  let growth = Number.POSITIVE_INFINITY
  for (let attempt = 0; attempt < ATTEMPTS && growth > ALLOWED_GROWTH; attempt++) {
    // The large input runs first, so that the time of the small one does not include compiling the code.
    const largeTime = processorTimeOf(() => work(size))
    growth = largeTime / averageTimeOf(() => work(Math.round(size / FACTOR)))
  }
  assert.ok(growth <= ALLOWED_GROWTH, `${FACTOR} times the input takes ${Math.round(growth)} times as long`)
}
