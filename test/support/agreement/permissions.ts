/**
 * Compares the lists of `permissions --as` with the verdicts of `explain`:
 *
 * - If `explain` is uncertain about a request, the list has `dependsOn`, or the entries for that request are marked.
 * - If both are definite, the list has an entry exactly if `explain` allows the request.
 */
import { distinctBy } from '../../../server/src/base/distinct-by.ts'
import { runSync } from '../../../server/src/base/task.ts'
import { explainInput, readRequestInput } from '../../../server/src/features/query/explain.ts'
import { listPermissions } from '../../../server/src/features/query/permissions.ts'
import type { ApiRequest, Permission, Permissions, Who } from '../../../server/src/index.ts'
import { mainRequest } from '../../../server/src/request/parse-request.ts'
import type { OpenFolder } from './open-folder.ts'
import {
  formatRequest,
  formatUser,
  isPlainName,
  listGrantedRequests,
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

export function comparePermissions(folder: OpenFolder, questions: readonly Question[]): Comparison {
  const judged = sampleSubjects(questions.flatMap(({ subjects }) => subjects)).flatMap(subject => {
    const list = runSync(listPermissions(toWho(subject), folder.snapshot, folder.options))
    if (list.dependsOn.length > 0) return []
    return chooseRequests(list, questions, subject).map(request => judge(folder, list, subject, request))
  })
  return toComparison(judged)
}

function toWho({ kind, name, namespace }: Subject): Who {
  if (kind === 'Group') return { user: 'someone', groups: [name] }
  return { user: kind === 'User' ? name : `system:serviceaccount:${namespace}:${name}` }
}

/** The requests come from the bindings, and from the first and the last entry of the list. */
function chooseRequests({ permissions }: Permissions, questions: readonly Question[], subject: Subject): string[] {
  const listed = [...permissions.slice(0, 1), ...permissions.slice(-1)].flatMap(entry => {
    const [request] = listGrantedRequests([entry])
    const { namespace } = entry
    return request && namespace !== null && (namespace === '' || isPlainName(namespace)) ? { request, namespace } : []
  })
  const requests = [...questions, ...listed].flatMap(({ request, namespace }) =>
    namespace === undefined ? [] : formatRequest(request, namespace, subject),
  )
  return distinctBy(requests, request => request)
}

function judge({ snapshot, options }: OpenFolder, list: Permissions, subject: Subject, text: string) {
  const request = mainRequest(readRequestInput(text, snapshot, options))
  const answer = explainInput(text, snapshot, options).find(({ kind }) => kind === 'rbac')
  if (!request || !answer) return undefined
  const entries = list.permissions.filter(entry => covers(entry, request))
  // `explain` installs a chart without an installer in the namespace of the request, which also moves its RoleBindings.
  const isMoved = !hasSameAssumptions(answer, list) && [answer, ...entries].some(isInChart)
  const agrees = isMoved || isAllowed(answer) === entries.length > 0
  if (entries.some(isMarked) || (agrees && !isUncertain(answer))) return undefined
  const claim = `${entries.length > 0 ? 'lists' : 'omits'} the request without a doubt`
  return `whichrule permissions ${formatUser(subject)} ${claim}, but ${quoteVerdict(text, answer)}`
}

function covers({ verbs, apiGroups, resources, resourceNames, namespace }: Permission, request: ApiRequest): boolean {
  const has = (values: readonly string[], value = '') => values.includes(value) || values.includes('*')
  const isInScope = resourceNames.length === 0 && (namespace === '' || namespace === request.namespace)
  return isInScope && has(verbs, request.verb) && has(apiGroups, request.apiGroup) && has(resources, request.resource)
}
