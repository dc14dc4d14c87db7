/**
 * Compares the lists of `permissions REQUEST` with the verdicts of `explain`, which needs no expected results:
 *
 * - Whoever `explain` allows has a row in the list, with and without `-n`. A doubt of the list is no excuse.
 * - `explain` does not deny a subject that has a row, even if its path to cluster-admin is only possible.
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
import { isPlainName, type Question, type Subject } from './rbac-questions.ts'

export interface Comparison {
  /** The number of verdicts that were compared with a list. */
  readonly total: number
  readonly violations: readonly string[]
}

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

/** For each list, this many subjects are taken from the bindings, and as many from its rows. */
const SUBJECTS_PER_SOURCE = 4

export const listRows = ({ holders, possibleHolders = [] }: Holders): Holder[] => [...holders, ...possibleHolders]

export function compareHolders({ snapshot, options }: OpenFolder, questions: readonly Question[]): Comparison {
  const whoMay = memoize((request: string) => listHoldersOfInput(request, snapshot, options))
  const explain = memoize((request: string) =>
    explainInput(request, snapshot, options).find(answer => answer.kind === 'rbac'),
  )
  const claims = questions.flatMap(question => listClaims(question, whoMay, options.namespace))
  const judged = distinctBy(claims, ({ listRequest, request }) => `${listRequest}\n${request}`).flatMap(claim => {
    const answer = explain(claim.request)
    return answer && isAllowed(answer) !== undefined ? [judge(claim, answer)] : []
  })
  return { total: judged.length, violations: judged.filter(violation => violation !== undefined) }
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

function sampleSubjects<S extends Subject>(subjects: readonly S[]): S[] {
  const canBeAsked = ({ kind, name, namespace }: Subject) =>
    isPlainName(name) && (kind === 'ServiceAccount' ? isPlainName(namespace) : kind === 'Group' || isUser(kind, name))
  return distinctBy(subjects.filter(canBeAsked), formatUser).slice(0, SUBJECTS_PER_SOURCE)
}

/** `--as nobody` asks about a failed authentication. */
const isUser = (kind: string, name: string): boolean => kind === 'User' && name !== 'nobody'

function formatUser({ kind, name, namespace }: Subject): string {
  if (kind === 'Group') return `--as someone --as-group ${name}`
  return kind === 'User' ? `--as ${name}` : `--as system:serviceaccount:${namespace}:${name}`
}

const formatRequest = (request: string, scope: string | undefined, subject: Subject): string =>
  [request, scope === undefined ? [] : scope ? `-n ${scope}` : '-A', formatUser(subject)].flat().join(' ')

/** It is undefined if the verdict leans neither way, or if the installations disagree. */
function isAllowed({ word, likely = word, table }: Answer): boolean | undefined {
  return table || (likely !== 'Allowed' && likely !== 'Denied') ? undefined : likely === 'Allowed'
}

function judge(claim: Claim, answer: Answer): string | undefined {
  const { listRequest, subject, request } = claim
  const name = `${subject.kind} ${formatHolderAddress(subject)}`
  const verdict = `but whichrule explain "${request}" says:\n  ${answer.verdict}`
  if (isAllowed(answer))
    return hasRowFor(claim, answer) ? undefined : `whichrule permissions "${listRequest}" omits ${name}, ${verdict}`
  return isListed(claim, answer) ? `whichrule permissions "${listRequest}" lists ${name}, ${verdict}` : undefined
}

const isSameSubject = (a: Subject, b: Subject): boolean => formatUser(a) === formatUser(b)

function isListed({ list, subject, scope }: Claim, { assumptions }: Answer): boolean {
  const rows = listRows(list).filter(row => isSameSubject(row, subject))
  if (scope === undefined) return !rows.every(onlyLacksRole)
  // `explain` installs a chart without an installer in the account's namespace, which also moves its RoleBindings.
  const isSameRelease = assumptions.every(assumption => list.assumptions.includes(assumption))
  return rows.some(row => row.grantedIn === '' || (row.grantedIn === scope && (isSameRelease || !isInChart(row))))
}

/**
 * A list also evaluates a binding without the folder that has its role, or without a namespace. Such a row claims no path.
 * `explain` takes both from the account, and so can look the role up.
 */
const onlyLacksRole = ({ steps, onlyIn, grantedIn }: Holder): boolean =>
  steps?.[0]?.possibility === 'have a role that was not read' && (onlyIn !== undefined || grantedIn === null)

function hasRowFor({ list, subject, scope }: Claim, answer: Answer): boolean {
  const rows = listRows(list).filter(({ grantedIn }) => scope !== '' || grantedIn === '')
  return rows.some(row => standsFor(row, subject, answer))
}

function standsFor(row: Holder, subject: Subject, { uri, outcome }: Answer): boolean {
  if (isSameSubject(row, subject)) return true
  if (row.kind === 'Group') return row.via === outcome.via
  if (row.kind !== subject.kind || row.name !== subject.name) return false
  // Files without a namespace, and a chart without an installer, are applied where the request says. A release always has a namespace.
  return isInChart(row) ? row.uri === uri && row.namespace !== '' : row.namespace === ''
}

const isInChart = ({ uri }: Holder): boolean => /(^|\/)templates\//.test(uri)
