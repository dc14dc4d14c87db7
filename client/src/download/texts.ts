import { DOWNLOAD_ADVICE } from '../../../server/src/api/answer-notes.ts'
import { countInWords } from '../../../server/src/base/wording.ts'
import type { DownloadResult } from '../../../server/src/lsp/protocol.ts'

/** The command and the text of the button on an answer that a download would complete. */
export const DOWNLOAD = { command: 'whichrule.download', title: 'Download Remote Charts' } as const

/** Where the editor can download, a button replaces the note that names the command for a terminal. */
export function withDownloadButton(
  notes: readonly string[],
  canDownload: boolean,
): { notes: readonly string[]; hasButton: boolean } {
  const hasButton = canDownload && notes.includes(DOWNLOAD_ADVICE)
  return { notes: hasButton ? notes.filter(note => note !== DOWNLOAD_ADVICE) : notes, hasButton }
}

/** A reason that all failures share is part of the summary, such as that Helm is not installed. */
export function summarizeDownload({ downloaded, failures }: DownloadResult): string {
  const success = downloaded.length > 0 ? `Downloaded ${nameOrCount(downloaded)}.` : undefined
  if (failures.length === 0) return success ?? 'There is nothing to download.'
  const reasons = [...new Set(failures.map(({ reason }) => reason))]
  const failure = `Cannot download ${nameOrCount(failures.map(({ address }) => address))}.`
  const sharedReason = reasons.length === 1 ? reasons[0] : undefined
  return [success, failure, sharedReason].filter(sentence => sentence !== undefined).join(' ')
}

export const formatDownloadFailures = ({ failures }: DownloadResult): string =>
  failures.map(({ address, reason }) => `Cannot download ${address}\n  ${reason}\n`).join('\n')

const nameOrCount = (addresses: readonly string[]): string =>
  addresses.length === 1 ? addresses.join() : countInWords(addresses.length, 'remote source')
