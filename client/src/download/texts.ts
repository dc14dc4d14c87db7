import type { AnswerProvenance } from '../../../server/src/api/target.ts'
import { formatQuantity, listAnd } from '../../../server/src/base/wording.ts'
import type { DownloadResult, MissingSource } from '../../../server/src/lsp/protocol.ts'

/** The command and the text of the button on an answer that a download would complete. */
export const DOWNLOAD = { command: 'whichrule.download', title: 'Download Remote Charts' } as const

/** A browser and Restricted Mode cannot download. */
export const DOWNLOAD_ELSEWHERE = `To read the remote charts and resources, run ${DOWNLOAD.title} in a trusted folder on a computer`

/** If an answer needs a download, offers a button. Where the editor cannot download, a note says where it can. */
export function withDownloadButton(
  notes: readonly string[],
  { needsDownload }: Pick<AnswerProvenance, 'needsDownload'>,
  canDownload: boolean,
): { notes: readonly string[]; hasButton: boolean } {
  if (!needsDownload) return { notes, hasButton: false }
  return { notes: canDownload ? notes : [...notes, DOWNLOAD_ELSEWHERE], hasButton: canDownload }
}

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

/** Returns the notification after a download. It only has room for a cause that all failures share. */
export function summarizeDownload({ summary, details, failures }: DownloadResult, furtherCount: number): string {
  const causes = [...new Set(failures.map(({ cause }) => cause))]
  return [
    summary,
    ...(causes.length === 1 ? causes : []),
    ...(details.length > 0 ? ['The output says how to continue.'] : []),
    ...(furtherCount > 0 ? [`The downloads name ${formatQuantity(furtherCount, 'more source')}.`] : []),
  ].join(' ')
}
