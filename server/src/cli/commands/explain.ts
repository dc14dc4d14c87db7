import type { Request } from '../../api/request.ts'
import { moveAuditToSentRequests } from '../../features/query/command-answers.ts'
import { explainRequest } from '../../features/query/explain.ts'
import type { Command, ExitStatus } from '../command.ts'
import type { CliArguments } from '../declaration.ts'
import { PATHS_HELP } from '../files.ts'
import { formatErrorCauses } from '../formats/error-causes.ts'
import { EXPLANATION_FORMATS, formatAnswers } from '../formats/explanation.ts'
import { type AnsweredLine, chooseLineVerdict, formatReplaySummary, hasFailingDenial } from '../formats/replay.ts'
import { reportGaps } from '../gaps.ts'
import { createObjectNamer } from '../group.ts'
import { formatOption } from '../options.ts'
import { runWithProgress } from '../progress.ts'
import { openQuestions, QUESTION_OPTIONS } from '../questions.ts'
import type { Terminal } from '../terminal.ts'

const OPTIONS = {
  ...formatOption(EXPLANATION_FORMATS),
  'fail-on': {
    value: 'VERDICT',
    choices: ['denied'],
    description: 'Fail if a request is denied. In a log, only those that it shows as allowed count.',
  },
  verbose: { description: 'Also say why each other rule does not match.' },
  ...QUESTION_OPTIONS,
} as const

export const explainCommand: Command<typeof OPTIONS> = {
  name: 'explain',
  summary: 'see which rule matches a request',
  examples: [
    'whichrule explain get pods -n shop --as alice',
    'whichrule explain list secrets -A --as shop/web -f manifests/',
    'whichrule explain kubectl logs web-0 -n shop',
    "whichrule explain 'web -> postgres 5432'",
    'whichrule explain --requests audit.log -o json audit-policy.yaml',
    'whichrule explain --requests audit.log.gz --fail-on denied deploy/',
  ],
  usage: ['VERB RESOURCE [NAME] [OPTIONS] [-f PATH]…', "'REQUEST' [OPTIONS] [PATH…]"],
  notes: [
    'A REQUEST can also be a kubectl command, an HTTP line, a connection, "mount POD volume NAME", an error message or an audit event. docs/requests.md lists all forms.',
    PATHS_HELP,
  ],
  options: OPTIONS,
  exitStatus:
    '0 every request was answered, 1 the files contain no policy for at least one of them, or --fail-on applies, 2 the command failed, a file could not be read, or --requests has no request.',
  run,
}

/** Runs `whichrule explain`. Returns 1 if no policy applies to a request; a denial only fails with --fail-on. */
async function run(args: CliArguments<typeof OPTIONS>, terminal: Terminal): Promise<ExitStatus> {
  const format = args.values.format ?? 'text'
  const { lines, explainedErrors, chosen: selectedGroups } = await openQuestions('explain', args, terminal)
  const answer = (request: Request) =>
    selectedGroups.flatMap(({ snapshot, options, target }) =>
      runWithProgress(explainRequest(request, snapshot, { ...options, target }), 'Explaining the request', terminal),
    )
  const isVerbose = args.values.verbose === true
  const view = { ...terminal, isVerbose, nameObject: createObjectNamer(selectedGroups.map(({ group }) => group)) }
  const failsOnDenial = args.values['fail-on'] === 'denied'
  const answeredLines: AnsweredLine[] = []
  let status: ExitStatus = 0
  let separator = ''
  for (const error of explainedErrors) await terminal.out(formatErrorCauses(format, error, view.nameObject), format)
  for await (const line of lines) {
    const answeredRequests = line.requests.map(request => ({ request, explanations: answer(request) }))
    const { answers, main: mainIndex } = moveAuditToSentRequests(answeredRequests, line.main)
    answeredLines.push({ ...line, word: chooseLineVerdict({ answers, main: mainIndex }) })
    for (const part of formatAnswers(format, answers, mainIndex, view)) {
      await terminal.out(separator + part, format)
      separator = format === 'text' ? '\n' : ''
    }
    if (answers.some(({ explanations }) => explanations.length === 0)) status = 1
    if (terminal.isClosed() && !failsOnDenial) break
  }
  if (status === 1) reportGaps(selectedGroups, terminal)
  const isFailing = failsOnDenial && hasFailingDenial(answeredLines)
  if (args.values.requests !== undefined && answeredLines.length > 0) {
    const summary = formatReplaySummary(answeredLines)
    if (format === 'text') await terminal.out(`\n${summary.join('\n')}\n`, format)
    else if (isFailing) for (const line of summary) terminal.err(line)
  }
  return isFailing ? 1 : status
}
