/**
 * Qualifies "Already allowed". Edits are only for the likeliest installations, because another one can be a retired copy. If such an
 * installation denies a request, the user has to learn that, and how to get an edit for it.
 */

import type { Allowance, AllowOptions } from '../../api/allow.ts'
import type { TableRow } from '../../api/explanation.ts'
import type { Request } from '../../api/request.ts'
import { titleOfTarget } from '../../api/target-names.ts'
import { quoteForShell } from '../../base/shell.ts'
import { mapTask, type Task } from '../../base/task.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { answerRequest, type DeployedAnswer } from '../query/answers.ts'
import { formatTableRows } from '../query/verdict.ts'

/** Adds `allowedIn` and its advice to a result without edits, if an installation denies one of the requests. */
export function* withDenyingRows(
  allowance: Allowance,
  requests: readonly Request[],
  snapshot: Snapshot,
  options: AllowOptions,
): Task<Allowance> {
  // The answer to a pasted denial would only have the likeliest rows.
  const typedRequests = requests.map(request => ('wasDenied' in request ? { ...request, wasDenied: false } : request))
  const allAnswers = yield* mapTask(typedRequests, request =>
    answerRequest(request, snapshot, { ...options, auditPolicies: [], assumesDenial: true }),
  )
  const answers = allAnswers.flat().filter(({ table }) => table?.some(isDenied))
  if (answers.length === 0) return allowance

  const rows = answers.flatMap(({ table = [] }) => table)
  const repeatedNotes = formatTableRows({ table: rows.filter(row => isAllowed(row) || isDenied(row)) })
  return {
    ...allowance,
    allowedIn: listAllowingInstallations(answers),
    advice: [...new Set(yield* mapTask(answers, answer => adviseOnDenyingRow(answer, options)))],
    notes: allowance.notes?.filter(note => !repeatedNotes.includes(note)),
  }
}

/** Lists the likeliest installation of each request, and the others that deny none of the requests. */
function listAllowingInstallations(answers: readonly DeployedAnswer[]): string[] {
  const rows = answers.flatMap(({ table = [] }) => table)
  const denying = rows.filter(isDenied).flatMap(({ targets }) => targets)
  const allowing = rows.filter(isAllowed).flatMap(({ targets }) => targets)
  const likeliest = answers.map(({ shown }) => shown?.name)
  return [...new Set(allowing)].filter(name => likeliest.includes(name) || !denying.includes(name))
}

const isAllowed = ({ word, likely = word }: TableRow): boolean => likely === 'Allowed'

const isDenied = ({ word, likely = word }: TableRow): boolean => likely === 'Denied'

/** "Denied in archive. To get an edit for archive, add --target archive" */
function* adviseOnDenyingRow({ table = [], about }: DeployedAnswer, { isForEditor }: AllowOptions): Task<string> {
  const deniedRows = table.filter(isDenied)
  const name = deniedRows[0]?.targets[0] ?? ''
  const start = `${formatTableRows({ table: deniedRows }).join('. ')}. To get an edit for ${titleOfTarget(name)}`
  if (isForEditor) return `${start}, click its row in Explain Match, and then Allow This.`
  // An installation of several targets has no name that --target accepts.
  const isOneTarget = (yield* about()).targets.includes(name)
  return isOneTarget ? `${start}, add --target ${quoteForShell(name)}` : `${start}, pass only these paths.`
}
