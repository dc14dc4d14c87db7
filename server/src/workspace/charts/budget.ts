import { isArchive, isManifestFileName } from '../../base/file-names.ts'
import { once } from '../../base/memoize.ts'
import { createRepositoryBudget, type RepositoryBudget } from '../../helm/model/repository-budget.ts'
import type { Downloads } from '../files/downloads.ts'
import type { SourceFile } from '../files/source-file.ts'

/** Resets and returns the work budget that all charts share, for a new version of the files. */
export type RenewChartBudget = (files: readonly SourceFile[], downloads: Downloads) => RepositoryBudget

/**
 * Creates a budget that lasts across edits, because cached charts refer to it. An exceeded budget is replaced, which
 * reloads all charts: the edit may have removed the cause.
 */
export function createChartBudget(): RenewChartBudget {
  let budget = createRepositoryBudget()
  return (files, downloads) => {
    if (budget.isExceeded()) budget = createRepositoryBudget()
    const bytesOfFiles = once(() => files.reduce((sum, file) => sum + countBytes(file), 0))
    budget.renew(() => bytesOfFiles() + downloads.bytesRead())
    return budget
  }
}

/**
 * Returns a file's size for the budget. Only archives and manifests count, so that images and similar files need not be
 * read.
 */
function countBytes(file: SourceFile): number {
  if (isArchive(file.path)) return file.bytes?.length ?? 0
  return isManifestFileName(file.path) ? file.text().length : 0
}
