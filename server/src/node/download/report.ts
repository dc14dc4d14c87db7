/** Describes the result of a download, for both the command line and the editor. */

import { formatShortList, unquoted } from '../../analyzers/shared/quoting.ts'
import type { RemoteSource } from '../../api/download.ts'
import { toPrintableLine } from '../../base/printable.ts'
import { formatQuantity, listAnd } from '../../base/wording.ts'
import { CONFIG_FILE } from '../../config/config.ts'
import { formatSourceEntry, type UnreadSource } from '../../features/query/missing-sources.ts'
import { keyOfSource } from '../../workspace/files/downloads.ts'
import type { DownloadFailure, DownloadResult } from './download.ts'
import { isTemporaryFailure, summarizeFailureReason } from './failure-cause.ts'
import { formatRemoteSource } from './source.ts'

interface DownloadReport {
  /** The lines about what is still unread: a block for each cause, and then the entries for `assumeEmpty`. */
  details: string[]
  /** "downloaded 15 sources; 2 failed" */
  counts: string
}

export function describeDownload(result: DownloadResult): DownloadReport {
  const { failed, unread } = result
  const needed = unread.filter(({ isOptional }) => !isOptional)
  const unsupportedNames = listNames(needed.filter(({ source }) => !source))
  const failedNames = failed.flatMap(({ source, reason, isLocal }) =>
    isLocal || isTemporaryFailure(reason) ? [] : findSourceNames(source, needed),
  )
  const byCause = [...Map.groupBy(failed, ({ reason, isLocal }) => (isLocal ? reason : summarizeFailureReason(reason)))]
  const details = [
    ...byCause
      .sort(([, a], [, b]) => b.length - a.length)
      .flatMap(([cause, failures]) => describeFailures(cause, failures, unread)),
    ...formatBlock(UNSUPPORTED, unsupportedNames),
    ...suggestEntries([...new Set([...failedNames, ...unsupportedNames])].sort()),
  ]
  return { details: details.map(toPrintableLine), counts: formatCounts(result, unsupportedNames.length) }
}

/** Lists the failures that are errors, because the current files need the source and do not assume it to be empty. */
export function listNeededFailures({ failed, unread }: DownloadResult): DownloadFailure[] {
  const needed = unread.filter(({ isOptional }) => !isOptional)
  return failed.filter(({ source }) => findSourceNames(source, needed).length > 0)
}

const UNSUPPORTED =
  'These sources are of a kind that cannot be downloaded, such as a Git branch, an OCI artifact or a Secret.'

const listNames = (unread: readonly UnreadSource[]): string[] => [...new Set(unread.map(({ name }) => name))].sort()

/** Lists the HelmReleases and Applications that need a source. Several can share one chart. */
const findSourceNames = (wanted: RemoteSource, unread: readonly UnreadSource[]): string[] =>
  listNames(unread.filter(({ source }) => source && keyOfSource(source) === keyOfSource(wanted)))

/** Lists the sources that failed for one cause. The program's own words are long, so they are only shown for the first. */
function describeFailures(
  cause: string,
  failures: readonly DownloadFailure[],
  unread: readonly UnreadSource[],
): string[] {
  const rows = failures
    .map(({ source, reason }) => {
      // The name of a remote resource is its address.
      const names = source.type === 'resources' ? [] : findSourceNames(source, unread)
      const address = formatRemoteSource(source)
      return { reason, line: names.length > 0 ? `${formatShortList(names, unquoted)}: ${address}` : address }
    })
    .sort((a, b) => a.line.localeCompare(b.line))
  const lines = rows.flatMap(({ line, reason }, i) =>
    i === 0 && !cause.includes(reason) ? [line, `  ${reason}`] : line,
  )
  return formatBlock(`Cannot download ${formatQuantity(failures.length, 'source')}. ${cause}`, lines)
}

function suggestEntries(names: readonly string[]): string[] {
  if (names.length === 0) return []
  return [
    `If you trust a source to add no roles, bindings, policies or pods, list it in ${CONFIG_FILE}:`,
    ...formatBlock(
      'assumeEmpty:',
      names.map(name => `- ${formatSourceEntry(name)}`),
    ),
  ]
}

const formatBlock = (heading: string, lines: readonly string[]): string[] =>
  lines.length > 0 ? [heading, ...lines.map(line => `  ${line}`)] : []

function formatCounts(result: DownloadResult, unsupportedCount: number): string {
  const { downloaded, failed } = result
  const optionalCount = failed.length - listNeededFailures(result).length
  const failureNote = optionalCount > 0 ? ` (${optionalCount} not required)` : ''
  const rest = [
    ...(failed.length > 0 ? [`${failed.length} failed${failureNote}`] : []),
    ...(unsupportedCount > 0 ? [`${unsupportedCount} cannot be downloaded`] : []),
  ]
  if (downloaded.length + rest.length === 0) return 'nothing to download'
  const start = `downloaded ${formatQuantity(downloaded.length, 'source')}`
  return rest.length > 0 ? `${start}; ${listAnd(rest)}` : start
}
