import { setImmediate } from 'node:timers/promises'
import { command } from '../../../scripts/install/command.ts'
import { findPrograms } from '../../install/programs.ts'

/**
 * In seconds of CPU time. On Linux, ps counts whole seconds, so a process that has used less than one can seem to have
 * used one. An idle kube-apiserver needs about 2% of a core.
 */
const SPIN_SECONDS = 4
const BUSY_SECONDS = 2

/**
 * Whether each process wants a whole core. How much of one it can get depends on the machine's load, so this process
 * also wants one for a while, and is the measure.
 */
export async function findBusyProcesses(pids: readonly number[]): Promise<boolean[]> {
  const before = await Promise.all(pids.map(readCpuSeconds))
  for (const start = process.cpuUsage(); ; await setImmediate()) {
    const { user, system } = process.cpuUsage(start)
    if (user + system >= SPIN_SECONDS * 1e6) break
  }
  const after = await Promise.all(pids.map(readCpuSeconds))
  return after.map((seconds, i) => seconds - (before[i] ?? 0) >= BUSY_SECONDS)
}

/** The time is 00:01:02 on Linux, and 1:02.34 on macOS. */
async function readCpuSeconds(pid: number): Promise<number> {
  const { ps } = await findPrograms(['ps'])
  const time = await command(ps, ['-o', 'time=', '-p', String(pid)])
  return time.split(':').reduce((seconds, part) => seconds * 60 + Number(part), 0)
}
