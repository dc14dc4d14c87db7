import type { Request } from '../../api/request.ts'
import { moveAuditToSentRequests } from '../../features/query/command-answers.ts'
import { explainRequest } from '../../features/query/explain.ts'
import { parseCliArguments } from '../arguments.ts'
import type { Command, ExitStatus } from '../command.ts'
import { PATHS_HELP } from '../files.ts'
import { formatErrorCauses } from '../formats/error-causes.ts'
import { EXPLANATION_FORMATS, formatAnswers } from '../formats/explanation.ts'
import { reportOtherGaps } from '../gaps.ts'
import { createObjectNamer } from '../group.ts'
import { parseChoiceOption } from '../options.ts'
import { runWithProgress } from '../progress.ts'
import { formatQuestionHelp, openQuestions, QUESTION_OPTIONS } from '../questions.ts'
import type { Terminal } from '../terminal.ts'

const HELP = `whichrule explain: see which rule matches a request, and why the others do not.

Usage: whichrule explain REQUEST [OPTIONS] [PATH…]
       whichrule explain --requests FILE|- [OPTIONS] [PATH…]

${PATHS_HELP}

${formatQuestionHelp(`  --format FORMAT            ${EXPLANATION_FORMATS.join(', ')} (one line for each request). Default: text.
  --verbose                  Also tell why each other rule does not match.`)}

Forms of a request (docs/requests.md lists all):
  GET /api/v1/namespaces/shop/pods/web-0/log as alice groups dev
  get pods/log web-0 -n shop --as alice --as-group dev
  kubectl logs web-0 -n shop, kubectl auth can-i get pods -n shop --as alice
  {"verb": "get", "resource": "pods", "subresource": "log", "name": "web-0", "namespace": "shop", "user": "alice"}
  list secrets -n shop --as shop/web (a service account)
  web -> postgres (lists the ports), shop/web -> db/postgres TCP 5432, 10.0.0.7 -> shop/(app=web) TCP 80
  the text of an error with status 403: User "alice" cannot get resource "pods" in API group "" …
  mount shop/web-0 volume data
  other errors: failed calling webhook …, dial tcp …, MountVolume.SetUp failed for volume …
  an audit Event, a SubjectAccessReview or an AdmissionReview, as YAML or JSON

Exit status: 0 every request was answered, 1 the files contain no policy for at least one of them,
2 the command failed, a file could not be read, or --requests has no request.

Examples:
  whichrule explain 'web -> postgres 5432'
  whichrule explain 'kubectl delete pod web-0 -n shop' audit-policy.yaml
  whichrule explain --requests audit.log --format json audit-policy.yaml
`

export const explainCommand: Command = { name: 'explain', summary: 'see which rule matches a request', help: HELP, run }

async function run(args: string[], terminal: Terminal): Promise<ExitStatus> {
  const parsed = parseCliArguments(args, { ...QUESTION_OPTIONS, verbose: { type: 'boolean' } })
  const format = parseChoiceOption('format', parsed.values.format, EXPLANATION_FORMATS) ?? 'text'
  const { lines, explainedErrors, chosen } = await openQuestions('explain', parsed, terminal)
  const answer = (request: Request) =>
    chosen.flatMap(({ snapshot, options, deployment }) =>
      runWithProgress(
        explainRequest(request, snapshot, { ...options, deployment }),
        'Explaining the request',
        terminal,
      ),
    )
  const isVerbose = parsed.values.verbose === true
  const view = { ...terminal, isVerbose, nameObject: createObjectNamer(chosen.map(({ group }) => group)) }
  let status: ExitStatus = 0
  let between = ''
  for (const error of explainedErrors) await terminal.out(formatErrorCauses(format, error, view.nameObject), format)
  for await (const { requests, main } of lines) {
    const answeredRequests = requests.map(request => ({ request, explanations: answer(request) }))
    const { answers, main: mainIndex } = moveAuditToSentRequests(answeredRequests, main)
    for (const part of formatAnswers(format, answers, mainIndex, view)) {
      await terminal.out(between + part, format)
      between = format === 'text' ? '\n' : ''
    }
    if (answers.some(({ explanations }) => explanations.length === 0)) status = 1
    if (terminal.isClosed()) break
  }
  if (status === 1) reportOtherGaps(chosen, terminal)
  return status
}
