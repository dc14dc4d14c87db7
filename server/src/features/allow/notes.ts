/** What is said next to the edits: what they assume, and what is left to do by hand. */

import { formatShortList, unquoted } from '../../analyzers/quoting.ts'
import type { AllowOptions } from '../../api/allow.ts'
import { formatTargetLines } from '../../api/answer-notes.ts'
import type { Request } from '../../api/request.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { canBeDownloaded, destinationOf } from '../../cluster/gap.ts'
import { formatKindAndName } from '../../objects/changes.ts'
import { resolvePath } from '../../workspace/kustomize/kustomization.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { listParticipants } from '../../workspace/target-selection/participants.ts'
import { createBindingTest } from '../../workspace/target-selection/relevance.ts'
import { adviseOnMarkers } from '../markers/marker-edits.ts'
import { answerRequest } from '../query/answers.ts'
import { formatVerdict } from '../query/verdict.ts'
import { findAskedCluster } from './question.ts'
import type { Search, VerifiedEdit } from './verified-edit.ts'

export function* adviseAfterEdit(edit: VerifiedEdit, otherCopies: readonly string[], search: Search): Task<string[]> {
  const objectEdits = edit.candidateEdits.flatMap(candidateEdit => candidateEdit.edits)
  return [
    ...(yield* adviseOnMarkers(objectEdits, search.start.snapshot, search.options)),
    ...new Set(edit.candidateEdits.flatMap(({ advice }) => advice ?? [])),
    ...(yield* nameRejectedBindings(search)),
    ...warnOfGeneratedFiles(edit),
    ...nameOtherCopies(otherCopies),
    ...(yield* adviseDownload(edit, search)),
  ]
}

/** The role of such a binding would be the better place, as with a version of the API that was removed. */
function* nameRejectedBindings({ start, questions, options }: Search): Task<string[]> {
  const bindings = yield* mapTask(questions, function* (question) {
    const { listRejected } = yield* findAskedCluster(start, question, options)
    return listRejected().filter(createBindingTest({ participants: listParticipants(question.requests[0]) }))
  })
  const titles = new Set(bindings.flat().map(formatKindAndName))
  if (titles.size === 0) return []
  return [
    `kube-apiserver rejects ${formatShortList([...titles], unquoted)}, so the edit does not use its role. "whichrule check" says why. Fix that first, and ask again.`,
  ]
}

/** Generators mark their output with this comment, as the go command prescribes. */
const warnOfGeneratedFiles = ({ texts, snapshot }: VerifiedEdit): string[] =>
  [...texts]
    .filter(([, text]) => /^\W*Code generated .*DO NOT EDIT/m.test(text))
    .map(([uri]) => `${snapshot.nameOf(resolvePath(uri))} says that it is generated. Make the change in its source.`)

function nameOtherCopies(otherCopies: readonly string[]): string[] {
  if (otherCopies.length === 0) return []
  return [
    `Other copies still deny it: ${formatShortList(otherCopies, unquoted)}. To edit a copy, select it and ask again.`,
  ]
}

/**
 * Advises to download a chart that is missing. Without the chart, neither its role nor its values are known, so the
 * edit can only be new objects.
 */
function* adviseDownload({ candidateEdits }: VerifiedEdit, { start, questions, options }: Search): Task<string[]> {
  const accounts = candidateEdits.flatMap(({ edits }) =>
    edits.flatMap(edit => ('values' in edit ? (edit.account ?? []) : [])),
  )
  const clusters = yield* mapTask(accounts.length > 0 ? questions : [], question =>
    findAskedCluster(start, question, options),
  )
  const gaps = clusters.flatMap(({ candidate }) => candidate.targets.flatMap(target => target.gaps))
  const isMissing = gaps.some(
    gap => canBeDownloaded(gap) && accounts.some(({ namespace }) => namespace === destinationOf(gap)),
  )
  return isMissing
    ? ['The chart of this account may have a value for this. Run "whichrule download", and ask again.']
    : []
}

/** What `explain` assumes for the requests, and which switches would change its answer. */
export function* listAssumptions(
  requests: readonly Request[],
  snapshot: Snapshot,
  options: AllowOptions,
): Task<string[]> {
  const answers = yield* mapTask(requests, request =>
    answerRequest(request, snapshot, { ...options, auditPolicies: [] }),
  )
  const described = yield* mapTask(answers.flat(), answer => answer.about())
  // These say why a connection can still fail, such as a source without DNS.
  const notes = answers
    .flat()
    .flatMap(answer =>
      answer.kind === 'network-policy' && answer.outcome.allowed === true ? formatVerdict(answer).reasonNotes : [],
    )
  return [...new Set([...notes, ...described.flatMap(about => formatTargetLines({ ...about, targets: [] }))])]
}
