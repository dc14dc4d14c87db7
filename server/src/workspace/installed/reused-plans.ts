/** Keeps the plans of all installers while only charts change, as for each edit that `allow` tries. */

import type { Reuse } from '../../base/reuse.ts'
import { concatTask, flatMapTask, type Task } from '../../base/task.ts'
import { INSTALLER_READERS } from '../../installers/index.ts'
import type { InstallerFiles, InstallPlan } from '../../installers/plan.ts'

interface Reading {
  plans: readonly InstallPlan[]
  /** Each tells whether a question of the readers still has its answer. */
  checks: Map<string, (files: InstallerFiles) => boolean>
}

export function* runInstallerReaders(files: InstallerFiles, reuse: Reuse): Task<readonly InstallPlan[]> {
  const inputs = [files.root, files.hclParser, ...files.files, ...files.chartFolders]
  const last = reuse('installers', inputs, (): { reading?: Reading } => ({}))
  if (last.reading?.checks.values().every(isCurrent => isCurrent(files))) return last.reading.plans
  const checks: Reading['checks'] = new Map()
  const ask = <T>(key: string, question: (asked: InstallerFiles) => T): T => {
    const answer = question(files)
    checks.set(key, asked => question(asked) === answer)
    return answer
  }
  const recorded: InstallerFiles = {
    ...files,
    fileAt: path => ask(`file ${path}`, asked => asked.fileAt(path)),
    isForTest: path => ask(`test ${path}`, asked => asked.isForTest?.(path) === true),
    canDecideAccess: (folder, keys) =>
      ask(`access ${folder} ${keys}`, asked => asked.canDecideAccess?.(folder, keys) === true),
  }
  const plans = yield* concatTask(INSTALLER_READERS, read => flatMapTask(read(recorded), plan => [plan]))
  last.reading = { plans, checks }
  return plans
}
