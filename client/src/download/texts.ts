import { DOWNLOAD_ADVICE } from '../../../server/src/api/answer-notes.ts'
import type { Explanation } from '../../../server/src/api/explanation.ts'
import type { AnswerProvenance } from '../../../server/src/api/target.ts'
import { groupBy } from '../../../server/src/base/group-by.ts'
import { cutList, formatQuantity, listAnd } from '../../../server/src/base/wording.ts'
import type { DownloadResult, FailedDownload, MissingSource } from '../../../server/src/lsp/protocol.ts'

/** The command and the text of the button on an answer that a download would complete. */
export const DOWNLOAD = { command: 'whichrule.download', title: 'Download Remote Charts' } as const

/** If an answer needs a download, offers a button. Where the editor cannot download, a note names the command instead. */
export function withDownloadButton(
  notes: readonly string[],
  { needsDownload }: Pick<AnswerProvenance, 'needsDownload'>,
  canDownload: boolean,
): { notes: readonly string[]; hasButton: boolean } {
  if (!needsDownload) return { notes, hasButton: false }
  return { notes: canDownload ? notes : [...notes, DOWNLOAD_ADVICE], hasButton: canDownload }
}

/** Returns an answer's remedy, unless the download button replaces it. */
export const remedyWithoutButton = ({ remedy }: Pick<Explanation, 'remedy'>, hasButton: boolean): string | undefined =>
  hasButton && remedy === DOWNLOAD_ADVICE ? undefined : remedy

/** Returns the rows of the list in which the user chooses the sources. All are checked, and those of one host are together. */
export const toSourceItems = (sources: readonly MissingSource[]) =>
  sources
    .map(({ id, title, host, address }) => ({ id, label: title, description: host, detail: address, picked: true }))
    .sort(
      (first, second) => first.description.localeCompare(second.description) || first.label.localeCompare(second.label),
    )

/** Returns the text above that list, which names the hosts. */
export function formatSourcesPrompt(sources: readonly MissingSource[]): string {
  const hosts = [...new Set(sources.map(({ host }) => host))].filter(host => host !== '').sort()
  if (hosts.length === 0) return 'Press Enter to download'
  return `Press Enter to download from ${hosts.length > 2 ? formatQuantity(hosts.length, 'host') : listAnd(hosts)}`
}

export const NOTHING_TO_DOWNLOAD = 'There is nothing to download.'

/** Returns the message after a download: what has arrived, what has failed and why, and how many sources the downloads name. */
export function summarizeDownload({ downloaded, failures }: DownloadResult, furtherCount: number): string {
  const sentences = summarizeFailures(failures)
  if (downloaded.length > 0) sentences.unshift(`Downloaded ${nameOrCount(downloaded)}.`)
  if (furtherCount > 0) sentences.push(`The downloads name ${formatQuantity(furtherCount, 'more source')}.`)
  return sentences.join(' ') || NOTHING_TO_DOWNLOAD
}

/** Returns a text for each cause, with the most frequent first. */
function summarizeFailures(failures: readonly FailedDownload[]): string[] {
  const groups = [...groupBy(failures, ({ cause }) => cause)].sort(
    ([, first], [, second]) => second.length - first.length,
  )
  const { shown, more } = cutList(groups, { most: 2, noun: 'cause' })
  const texts = shown.map(
    ([cause, group]) => `Cannot download ${nameOrCount(group.map(({ address }) => address))}. ${cause}`,
  )
  return more === undefined ? texts : [...texts, `The output has ${more}.`]
}

export const formatDownloadFailure = ({ address, reason }: FailedDownload): string =>
  `Cannot download ${address}. ${reason}`

const nameOrCount = (addresses: readonly string[]): string =>
  addresses.length === 1 ? addresses.join() : formatQuantity(addresses.length, 'remote source')
