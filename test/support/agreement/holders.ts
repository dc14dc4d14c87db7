/**
 * Compares the lists of `permissions REQUEST` with the verdicts of `explain`, which needs no expected results:
 *
 * - Whoever `explain` allows has a row in the list, with and without `-n`. A doubt of the list is no excuse.
 * - `explain` does not deny a subject that has a row, even if its path to cluster-admin is only possible.
 * - If `explain` is uncertain about a subject, the list has `dependsOn`, or the subject's rows are marked or only possible. A note is no doubt.
 *
 * "Allowed by these files" and "Denied by these files" count, because a list is about the same files.
 */
import { formatHolderAddress } from '../../../server/src/api/answer-notes.ts'
import { distinctBy } from '../../../server/src/base/distinct-by.ts'
import { memoize } from '../../../server/src/base/memoize.ts'
import { explainInput } from '../../../server/src/features/query/explain.ts'
import { listHoldersOfInput } from '../../../server/src/features/query/permissions.ts'
import type { Explanation, Holder, Holders } from '../../../server/src/index.ts'
import type { OpenFolder } from './open-folder.ts'
import {
  formatRequest,
  formatUser,
  isPlainName,
  type Question,
  type Subject,
  sampleSubjects,
} from './rbac-questions.ts'
import {
  type Comparison,
  hasSameAssumptions,
  isAllowed,
  isInChart,
  isMarked,
  isUncertain,
  quoteVerdict,
  toComparison,
} from './verdicts.ts'

type Answer = Extract<Explanation, { kind: 'rbac' }>

/** One request of `explain`, and the list that must agree with its verdict. */
interface Claim {
  readonly listRequest: string
  readonly list: Holders
  readonly subject: Subject
  /** The namespace of the request. It is "" for `-A`, and undefined for a path to cluster-admin. */
  readonly scope: string | undefined
  readonly request: string
}

export const listRows = ({ holders, possibleHolders = [] }: Holders): Holder[] => [...holders, ...possibleHolders]

export function compareHolders({ snapshot, options }: OpenFolder, questions: readonly Question[]): Comparison {
  const whoMay = memoize((request: string) => listHoldersOfInput(request, snapshot, options))
  const explain = memoize((request: string) =>
    explainInput(request, snapshot, options).find(answer => answer.kind === 'rbac'),
  )
  const claims = questions.flatMap(question => listClaims(question, whoMay, options.namespace))
  const judged = distinctBy(claims, ({ listRequest, request }) => `${listRequest}\n${request}`).flatMap(claim => {
    const answer = explain(claim.request)
    return answer ? [judge(claim, answer)] : []
  })
  return toComparison(judged)
}

/** With a namespace in the configuration, a list without `-n` is only about that namespace. */
function listClaims(
  { request, namespace, subjects }: Question,
  whoMay: (request: string) => Holders,
  configuredNamespace: string | undefined,
): Claim[] {
  const claimsOf = (listRequest: string, listScopes: (subject: Subject | Holder) => (string | undefined)[]) => {
    const list = whoMay(listRequest)
    return [...sampleSubjects(subjects), ...sampleSubjects(listRows(list))].flatMap(subject =>
      listScopes(subject).map(scope => ({
        listRequest,
        list,
        subject,
        scope,
        request: formatRequest(request, scope, subject),
      })),
    )
  }
  if (namespace === undefined) return claimsOf(request, () => [undefined])
  const ownScope = (subject: Subject | Holder) =>
    'grantedIn' in subject && subject.grantedIn && isPlainName(subject.grantedIn) ? [subject.grantedIn] : []
  return [
    ...claimsOf(request, subject => ['', configuredNamespace ?? namespace, ...ownScope(subject)]),
    ...claimsOf(`${request} -n ${namespace}`, () => [namespace]),
  ]
}

function judge(claim: Claim, answer: Answer): string | undefined {
  const { listRequest, subject, request } = claim
  const name = `${subject.kind} ${formatHolderAddress(subject)}`
  const [command, verdict] = [`whichrule permissions "${listRequest}"`, `but ${quoteVerdict(request, answer)}`]
  if (isAllowed(answer) === true && listRowsFor(claim, answer).length === 0)
    return `${command} omits ${name}, ${verdict}`
  if (isAllowed(answer) === false && isListed(claim, answer)) return `${command} lists ${name}, ${verdict}`
  return isUncertain(answer) && isDefinite(claim, answer)
    ? `${command} is definite about ${name}, ${verdict}`
    : undefined
}

function isDefinite(claim: Claim, answer: Answer): boolean {
  const { dependsOn, possibleHolders = [] } = claim.list
  const rows = listRowsFor(claim, answer)
  return dependsOn.length === 0 && !rows.some(row => isMarked(row) || possibleHolders.includes(row))
}

const isSameSubject = (a: Subject, b: Subject): boolean => formatUser(a) === formatUser(b)

function isListed({ list, subject, scope }: Claim, answer: Answer): boolean {
  const rows = listRows(list).filter(row => isSameSubject(row, subject))
  // `explain` installs a chart without an installer in the account's namespace, which also moves its RoleBindings.
  const isSameRelease = hasSameAssumptions(answer, list)
  const isInScope = (row: Holder) =>
    scope === undefined ? !onlyLacksRole(row) : row.grantedIn === '' || row.grantedIn === scope
  return rows.some(row => isInScope(row) && (row.grantedIn === '' || isSameRelease || !isInChart(row)))
}

/**
 * A list also evaluates a binding without the folder that has its role, or without a namespace. Such a row claims no path.
 * `explain` takes both from the account, and so can look the role up.
 */
const onlyLacksRole = ({ steps, onlyIn, grantedIn }: Holder): boolean =>
  steps?.[0]?.possibility === 'have a role that was not read' && (onlyIn !== undefined || grantedIn === null)

function listRowsFor({ list, subject, scope }: Claim, answer: Answer): Holder[] {
  const rows = listRows(list).filter(({ grantedIn }) => scope !== '' || grantedIn === '')
  return rows.filter(row => standsFor(row, subject, answer))
}

function standsFor(row: Holder, subject: Subject, { uri, outcome }: Answer): boolean {
  if (isSameSubject(row, subject)) return true
  if (row.kind === 'Group') return row.via === outcome.via
  if (row.kind !== subject.kind || row.name !== subject.name) return false
  // Files without a namespace, and a chart without an installer, are applied where the request says. A release always has a namespace.
  return isInChart(row) ? row.uri === uri && row.namespace !== '' : row.namespace === ''
}
