import { runSync, type Task } from '../../base/task.ts'
import type { Command, ExitStatus } from '../arguments/command.ts'
import type { CliArguments } from '../arguments/declaration.ts'
import { formatOption } from '../arguments/options.ts'
import { formatErrorCauses } from '../formats/error-causes.ts'
import { EXPLANATION_FORMATS, formatAnswers } from '../formats/explanation.ts'
import { formatReplaySummary, formatUnknownUsers } from '../formats/replay.ts'
import { failAtExceededLimits } from '../input/exceeded-limits.ts'
import { PATHS_HELP } from '../input/find-files.ts'
import { reportGaps } from '../input/gaps.ts'
import { createObjectNamer } from '../input/group.ts'
import { answerEntry, openQuestions, QUESTION_OPTIONS } from '../questions/questions.ts'
import { hasAccessVerdict, hasFailingDenial, isLoggedEvent, type JudgedEntry, judgeEntry } from '../questions/replay.ts'
import type { RequestLog } from '../questions/request-log.ts'
import { runWithProgress } from '../terminal/progress.ts'
import type { Terminal } from '../terminal/terminal.ts'

const OPTIONS = {
  ...formatOption(EXPLANATION_FORMATS),
  'fail-on': {
    value: 'VERDICT',
    choices: ['denied'],
    description:
      'Fail if a request is denied. For a log, fail only if the files deny a request that the log shows as allowed.',
  },
  verbose: {
    description:
      'Also say why each other rule does not match, and which charts, overlays or other targets were not used for the answer. For a log, print every answer.',
  },
  ...QUESTION_OPTIONS,
} as const

export const explainCommand: Command<typeof OPTIONS> = {
  name: 'explain',
  summary: 'see which rule matches a request',
  examples: [
    'whichrule explain get pods -n shop --as alice',
    'whichrule explain list secrets -A --as shop/web -f manifests/',
    'whichrule explain kubectl logs web-0 -n shop',
    'whichrule explain "web -> postgres 5432"',
    'whichrule explain --requests audit.log -o json audit-policy.yaml',
    'whichrule explain --requests audit.log.gz --fail-on denied deploy/',
  ],
  usage: ['VERB RESOURCE [NAME] [OPTIONS] [-f PATH]…', '"REQUEST" [OPTIONS] [PATH…]'],
  notes: [
    'A REQUEST can also be a kubectl command, an HTTP request line, a connection such as "web -> db 5432", "mount POD volume NAME", "mount DRIVER" for a sample pod, an error message or an audit event. For all forms, see "Requests" in Whichrule\'s docs (docs/requests.md in this package).',
    PATHS_HELP,
  ],
  options: OPTIONS,
  exitStatus:
    '0 every request was answered, 1 the files contain no policy for at least one of them, or --fail-on applies, 2 the command failed, a file could not be read, or --requests has no request to answer.',
  run,
}

/** Runs `whichrule explain`. Returns 1 if no policy applies to a request; a denial only fails with --fail-on. */
async function run(args: CliArguments<typeof OPTIONS>, terminal: Terminal): Promise<ExitStatus> {
  const format = args.values.format ?? 'text'
  const {
    typedEntries,
    log,
    explainedErrors,
    chosen: groups,
    together,
  } = await openQuestions('explain', args, terminal)
  const isVerbose = args.values.verbose === true
  const view = { ...terminal, isVerbose, nameObject: createObjectNamer(groups.map(({ group }) => group)) }
  // While a log is read, the progress line shows its percentage.
  const runQuery = log ? runSync : <T>(task: Task<T>) => runWithProgress(task, 'Explaining the request', terminal)
  const failsOnDenial = args.values['fail-on'] === 'denied'
  const judged: JudgedEntry[] = []
  let status: ExitStatus = 0
  let separator = ''
  for (const error of explainedErrors) await terminal.out(formatErrorCauses(format, error, view.nameObject), format)
  for await (const entry of log?.read(terminal) ?? typedEntries) {
    const { answers, main } = answerEntry(entry, { chosen: groups, together }, runQuery)
    judged.push(judgeEntry(entry, { answers, main }))
    const isPrinted = isVerbose || format !== 'text' || !isLoggedEvent(entry)
    for (const part of isPrinted ? formatAnswers(format, answers, main, view) : []) {
      await terminal.out(separator + part, format)
      separator = format === 'text' ? '\n' : ''
    }
    if (answers.some(({ explanations }) => explanations.length === 0)) status = 1
    if (terminal.isClosed() && !failsOnDenial) break
  }
  if (status === 1) reportGaps(groups, terminal)
  failAtExceededLimits([together], terminal)
  const isUntested = judged.some(({ entry }) => isLoggedEvent(entry)) && !hasAccessVerdict(judged)
  const isFailing = failsOnDenial && (hasFailingDenial(judged) || isUntested)
  if (log) await printSummary(judged, log, { format, separator, isFailing }, terminal)
  return isFailing ? 1 : status
}

/** Prints the summary of `--requests`. With JSON, standard error only says why the command fails, or what it left out. */
async function printSummary(
  judged: readonly JudgedEntry[],
  log: RequestLog,
  { format, separator, isFailing }: { format: string; separator: string; isFailing: boolean },
  terminal: Terminal,
): Promise<void> {
  const summary = formatReplaySummary(judged, log)
  if (format === 'text') return terminal.out(`${separator}${summary.join('\n')}\n`, format)
  for (const line of isFailing ? summary : formatUnknownUsers(log.unknownUsers)) terminal.err(line)
}
