import type { FindDownload, RemoteSource } from '../../api/download.ts'
import type { CheckOptions } from '../../api/problem.ts'
import { toPrintableLine } from '../../base/printable.ts'
import { BUILDING } from '../../base/progress.ts'
import { formatQuantity } from '../../base/wording.ts'
import { findMissingSources } from '../../features/query/missing-sources.ts'
import { downloadCacheFolder } from '../../node/download/cache.ts'
import { type DownloadOptions, downloadRemoteSources, listMissingSources } from '../../node/download/download.ts'
import { describeDownload, listNeededFailures } from '../../node/download/report.ts'
import { formatRemoteSource } from '../../node/download/source.ts'
import { type Command, CommandError, type ExitStatus } from '../arguments/command.ts'
import type { CliArguments } from '../arguments/declaration.ts'
import { NAMESPACE_OPTION, parseNamespaceOption, requireSingleVersion, VERSION_OPTION } from '../arguments/options.ts'
import { isTreeBaseline } from '../baseline/baseline.ts'
import { openTreeBaseline, readBothVersions } from '../baseline/versions.ts'
import { failAtExceededLimits } from '../input/exceeded-limits.ts'
import { PATHS_HELP } from '../input/find-files.ts'
import { type FileGroup, type OpenGroup, openFileGroup, openGroupsAsCluster } from '../input/group.ts'
import { IN_PROCESS_OPTIONS } from '../input/input-options.ts'
import { readFilesToCheck } from '../input/load-input.ts'
import { withNamedChart } from '../input/named-chart.ts'
import {
  expandTargetOption,
  filterGroupsByTarget,
  isExternalTarget,
  pathsOrDefault,
  type TargetValues,
} from '../input/target.ts'
import { runWithProgress } from '../terminal/progress.ts'
import type { Terminal } from '../terminal/terminal.ts'

const OPTIONS = {
  'dry-run': { description: 'List the URLs to download, without contacting any server.' },
  update: {
    description:
      'Refresh cached downloads that can change: version ranges, Git tags, and URLs that are not pinned to a commit.',
  },
  baseline: {
    value: 'PATH|git:REV',
    isPath: true,
    description:
      'Also download the remote sources of this earlier version of the files, so that "whichrule diff" can compare them.',
  },
  ...IN_PROCESS_OPTIONS,
  ...NAMESPACE_OPTION,
  ...VERSION_OPTION,
} as const

export const downloadCommand: Command<typeof OPTIONS> = {
  name: 'download',
  summary: 'download remote charts and resources, so that other commands can read them',
  examples: ['whichrule download --dry-run', 'whichrule download --baseline git:origin/main...'],
  usage: ['[OPTIONS] [PATH…]'],
  notes: [
    'Runs your Helm, kubectl and Git, which contact the servers that the files name. The downloads go into a cache, which all other commands read offline. The environment variable WHICHRULE_CACHE sets the cache folder.',
    PATHS_HELP,
  ],
  options: OPTIONS,
  exitStatus: '0 success, 2 a download or the command failed, or a file could not be read.',
  run,
}

async function run(args: CliArguments<typeof OPTIONS>, terminal: Terminal): Promise<ExitStatus> {
  const { values, positionals: words } = withNamedChart(args, terminal)
  if (isExternalTarget(expandTargetOption(values, terminal)))
    throw new CommandError('download cannot use --external or --context.')
  const cliOptions = {
    kubernetesVersion: requireSingleVersion(values['kubernetes-version'], 'download'),
    namespace: parseNamespaceOption(values.namespace),
  }
  const versions = await readAllVersions(words, values, cliOptions, terminal)
  const [currentGroups = [], ...baselineGroups] = versions.map(groups => openAsCommandsDo(groups, cliOptions))
  let lastGroups: Parameters<typeof failAtExceededLimits>[0] = []
  const findMissing = async (findDownload: FindDownload) => {
    const updatedGroups = [...currentGroups, ...baselineGroups.flat()].map(opened => ({
      snapshot: opened.snapshot.withDownloads(findDownload),
      isOfBaseline: !currentGroups.includes(opened),
    }))
    const selectedGroups = filterGroupsByTarget(updatedGroups, values.target)
    lastGroups = selectedGroups.filter(({ isOfBaseline }) => !isOfBaseline)
    // The baseline's sources may fail, so that a pull request can replace a chart that has vanished.
    return selectedGroups.flatMap(({ snapshot, target, isOfBaseline }) =>
      runWithProgress(findMissingSources(snapshot, { target }), BUILDING, terminal).map(unread =>
        isOfBaseline ? { ...unread, isOptional: true } : unread,
      ),
    )
  }
  const options = { folder: downloadCacheFolder(), update: values.update, findMissing }
  await (values['dry-run'] ? printAddresses(options, terminal) : download(options, terminal))
  failAtExceededLimits(lastGroups, terminal)
  return 0
}

/** Reads the current files as `check` does and, with --baseline, both versions as `diff` does, which uses the baseline's settings. */
async function readAllVersions(
  words: readonly string[],
  rawValues: TargetValues & { baseline?: string },
  cliOptions: CheckOptions,
  terminal: Terminal,
): Promise<[FileGroup[], ...FileGroup[][]]> {
  const { baseline } = rawValues
  const values = expandTargetOption(rawValues, terminal)
  const current = await readFilesToCheck(pathsOrDefault(words, values), terminal, values, cliOptions)
  if (baseline === undefined) return [current.groups]
  if (isTreeBaseline(baseline, terminal)) {
    const comparison = { baseline, words, values: rawValues, given: cliOptions }
    const { before, after } = await readBothVersions(comparison, openTreeBaseline(comparison, terminal), terminal)
    return [current.groups, after.groups, before.groups]
  }
  return [current.groups, (await readFilesToCheck([baseline], terminal, {}, cliOptions)).groups]
}

/**
 * Opens the groups both separately, like `check`, and merged, like `diff`. The two can need different remote sources.
 */
function openAsCommandsDo(groups: readonly FileGroup[], given: CheckOptions): OpenGroup[] {
  const separate = groups.map(group => openFileGroup(group, given))
  return groups.length > 1 ? [...separate, openGroupsAsCluster(groups, given)] : separate
}

const NOTHING = 'whichrule: nothing to download.'

async function printAddresses(options: DownloadOptions, terminal: Terminal): Promise<void> {
  const { untriedSources: sources } = await listMissingSources(options)
  await terminal.out(sources.map(lineOf).sort().join(''))
  if (sources.length === 0) terminal.err(NOTHING)
  else
    terminal.err(`whichrule: ${formatQuantity(sources.length, 'source')} to download. Downloads can name further ones.`)
}

const lineOf = (source: RemoteSource): string => `${toPrintableLine(formatRemoteSource(source))}\n`

async function download(options: DownloadOptions, terminal: Terminal): Promise<void> {
  const result = await downloadWithProgress(options, terminal)
  const { details, counts } = describeDownload(result)
  for (const line of details) terminal.err(line)
  if (listNeededFailures(result).length > 0) terminal.fail(`${counts}.`)
  else terminal.err(`whichrule: ${counts}.`)
}

const PROGRESS_INTERVAL_MS = 200

async function downloadWithProgress(options: DownloadOptions, terminal: Terminal) {
  let status = ''
  // The progress line only appears on an update after a delay, and a slow server causes no updates.
  const timer = setInterval(() => terminal.progress('Downloading', status), PROGRESS_INTERVAL_MS)
  try {
    return await downloadRemoteSources({
      ...options,
      onProgress({ source, state, finished, total }) {
        status = `${finished} of ${total} done`
        terminal.progress('Downloading', status)
        if (state === 'downloaded') void terminal.out(lineOf(source))
      },
    })
  } finally {
    clearInterval(timer)
    terminal.progress('')
  }
}
