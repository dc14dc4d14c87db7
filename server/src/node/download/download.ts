/** Fills the cache. This is the only code that makes Helm, kubectl or Git contact the servers that a repository names. */

import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import type { FindDownload, RemoteSource } from '../../api/download.ts'
import { hideCredentials } from '../../base/hide-credentials.ts'
import { DISPLAY_LIMITS, INPUT_LIMITS } from '../../base/limits.ts'
import { formatCount, truncate } from '../../base/wording.ts'
import { listDownloadableSources, type UnreadSource } from '../../features/query/missing-sources.ts'
import { keyOfSource } from '../../workspace/files/downloads.ts'
import { runUninterrupted } from '../files/uninterrupted.ts'
import { type Isolation, MissingToolError, RenderError } from '../targets/run-tool.ts'
import { createDownloadBudget, type DownloadBudget, OverBudgetError } from './budget.ts'
import { openDownloadCache, type ToUri } from './cache.ts'
import { downloadChart } from './chart.ts'
import { downloadRepository } from './repository.ts'
import { downloadResources } from './resources.ts'
import { isMutableSource } from './source.ts'
import { type EntryFiles, removeFolder, storeCacheEntry } from './store.ts'

export interface DownloadOptions {
  /** The cache. */
  folder: string
  toUri?: ToUri
  /** Lists the sources that the targets still need. Called once per round, with a fresh cache lookup. */
  findMissing(findDownload: FindDownload): Promise<readonly UnreadSource[]>
  /** Gets the sources again for which the server may have something newer. If that fails, the old entry stays. */
  update?: boolean
  /** Stops the programs and removes their files, as Ctrl-C does. The result then has what was finished before. */
  signal?: AbortSignal
  onProgress?(progress: DownloadProgress): void
  /** The time for one run of Helm, kubectl or Git. */
  timeoutSeconds?: number
  /** The bytes of all sources together. */
  totalBytes?: number
}

interface DownloadRun extends DownloadOptions {
  budget: DownloadBudget
}

/** It is reported before and after each source. `total` grows when a download names further sources. */
interface DownloadProgress {
  source: RemoteSource
  state: 'started' | 'downloaded' | 'failed'
  finished: number
  total: number
}

export interface DownloadFailure {
  source: RemoteSource
  /** One line without credentials. It is the same for all sources that lack a program or are over the limit. */
  reason: string
  /** True if the source is not at fault, because a program is missing or the run reached a limit. */
  isLocal?: true
}

export interface DownloadResult {
  downloaded: RemoteSource[]
  failed: DownloadFailure[]
  /** The sources that the targets lacked in any round, and those that still cannot be downloaded after the last. */
  unread: readonly UnreadSource[]
}

const LIMITS = INPUT_LIMITS.download

const OVER_LIMIT = `One run downloads at most ${formatCount(LIMITS.sources)} sources, in ${LIMITS.rounds} rounds. To continue, run it again.`

/**
 * Downloads the missing sources in rounds, because a download can reference further sources. Each source is tried once.
 */
export async function downloadRemoteSources(options: DownloadOptions): Promise<DownloadResult> {
  const result: DownloadResult = { downloaded: [], failed: [], unread: [] }
  const triedKeys = new Set<string>()
  const budget = createDownloadBudget(options.totalBytes)
  for (let round = 0; !options.signal?.aborted; round++) {
    const { untriedSources, unread } = await listMissingSources(options, triedKeys)
    // A source whose update fails keeps its old download, so it is only missing in the round in which it is tried.
    result.unread = [...result.unread.filter(({ source }) => source), ...unread]
    if (untriedSources.length === 0) break
    const remainingQuota = round < LIMITS.rounds ? LIMITS.sources - triedKeys.size : 0
    const batch = untriedSources.slice(0, remainingQuota)
    for (const source of batch) triedKeys.add(keyOfSource(source))
    await runUninterrupted(interruption => {
      const signal = AbortSignal.any([interruption, options.signal ?? interruption])
      return downloadBatch(batch, result, { ...options, signal, budget })
    })
    if (batch.length === untriedSources.length) continue
    result.failed = result.failed.concat(
      untriedSources.slice(remainingQuota).map(source => ({ source, reason: OVER_LIMIT, isLocal: true })),
    )
    break
  }
  return result
}

/**
 * Lists the sources for the next round, without using the network. With `update`, mutable sources count as missing
 * until they have been tried.
 */
export async function listMissingSources(
  { folder, toUri, update, findMissing }: DownloadOptions,
  triedKeys: ReadonlySet<string> = new Set(),
): Promise<{ untriedSources: RemoteSource[]; unread: readonly UnreadSource[] }> {
  const findDownload = openDownloadCache(folder, toUri)
  const isUntried = (source: RemoteSource) => !triedKeys.has(keyOfSource(source))
  const isHidden = (source: RemoteSource) => update && isMutableSource(source) && isUntried(source)
  const unread = await findMissing(source => (isHidden(source) ? undefined : findDownload(source)))
  return { untriedSources: listDownloadableSources(unread).filter(isUntried), unread }
}

async function downloadBatch(batch: RemoteSource[], result: DownloadResult, options: DownloadRun): Promise<void> {
  const { signal, onProgress } = options
  const countFinished = () => result.downloaded.length + result.failed.length
  const total = countFinished() + batch.length
  const report = (source: RemoteSource, state: DownloadProgress['state']) =>
    onProgress?.({ source, state, finished: countFinished(), total })
  // The workers share this iterator, so each source goes to one of them.
  const queue = batch.values()
  const work = async () => {
    for (const source of queue) {
      if (signal?.aborted) return
      report(source, 'started')
      const failure = await downloadSource(source, options).then(() => undefined, describeFailure)
      if (!failure) result.downloaded.push(source)
      else if (signal?.aborted) return
      else result.failed.push({ source, ...failure })
      report(source, failure ? 'failed' : 'downloaded')
    }
  }
  await Promise.all(Array.from({ length: LIMITS.atOnce }, work))
}

async function downloadSource(source: RemoteSource, options: DownloadRun): Promise<void> {
  const { folder, signal, budget, timeoutSeconds = LIMITS.seconds } = options
  // No server is contacted after the budget is used up.
  budget.spend(0)
  const cwd = mkdtempSync(join(resolve(tmpdir()), 'whichrule-'))
  try {
    const files = await downloadFiles(source, { cwd, signal, timeoutSeconds, countBytes: budget.spend })
    budget.spend(files.size * LIMITS.bytesPerFile)
    storeCacheEntry(folder, source, files)
  } catch (error) {
    // If the program was stopped for exceeding the budget, this throws that error instead of the program's.
    budget.spend(0)
    throw error
  } finally {
    removeFolder(cwd)
  }
}

function downloadFiles(source: RemoteSource, isolation: Isolation): Promise<EntryFiles> {
  if (source.type === 'chart') return downloadChart(source, isolation)
  if (source.type === 'git') return downloadRepository(source, isolation)
  return downloadResources(source, isolation)
}

function describeFailure(error: unknown): Omit<DownloadFailure, 'source'> {
  if (error instanceof MissingToolError || error instanceof OverBudgetError)
    return { reason: error.message, isLocal: true }
  const message = error instanceof Error ? error.message : String(error)
  const details = error instanceof RenderError ? error.details.replace(/^error: /im, '') : ''
  const line = hideCredentials(`${message} ${details}`).replace(/\s+/g, ' ').trim()
  return { reason: truncate(line, DISPLAY_LIMITS.messageLength) }
}
