/**
 * Finds expectations that test nothing because of a mistake in the request. For example, a misspelled service account
 * is always denied.
 */

import type { Finding } from '../../../analyzers/contract/finding.ts'
import type { Participant } from '../../../analyzers/contract/reads.ts'
import { withPeriod } from '../../../api/answer-notes.ts'
import type { Task } from '../../../base/task.ts'
import { canBeDownloaded } from '../../../cluster/gap.ts'
import { formatLabelSet } from '../../../request/line/connection.ts'
import { listPossibleHosts } from '../../../request/line/dns-names.ts'
import { OTHER } from '../../../request/model/normalize.ts'
import { isDefaultUser } from '../../../request/model/user.ts'
import { listParticipants } from '../../../workspace/target-selection/participants.ts'
import { type AnsweredRequests, summarizeAnswers } from './answer.ts'
import {
  findUnknownNamespace,
  findUnknownPods,
  findUnknownSubject,
  type NameScope,
  type UnknownName,
} from './unknown-names.ts'
import { findUnknownResource } from './unknown-resources.ts'

export type RequestMistake = Pick<Finding, 'message' | 'needsDownload'>

/** Finds the first unknown name in a request for RBAC, a connection or a mount. */
export function* findUnknownName(answer: AnsweredRequests): Task<UnknownName | undefined> {
  const { request, mayBeSubresource } = answer
  if ('isPodAssumed' in request) return undefined
  const scope = yield* answer.findNameScope()
  if ('verb' in request)
    return findUnknownSubject(request, scope) ?? findUnknownResource(request, mayBeSubresource, scope)
  return listParticipants(request)
    .flatMap(pods => findUnknownPods(pods, scope, findSuggestedLabels(pods, answer)) ?? [])
    .map(unknownName => ({
      ...unknownName,
      possibleHost: 'from' in request ? listPossibleHosts(request)[0] : undefined,
    }))
    .at(-1)
}

export function* describeTypo(answer: AnsweredRequests): Task<RequestMistake | undefined> {
  const unknownName = yield* findUnknownName(answer)
  return (
    unknownName && {
      message: formatUnknownName(unknownName, yield* answer.findNameScope()),
      needsDownload: unknownName.gapCondition?.gaps?.some(canBeDownloaded),
    }
  )
}

/** Returns the pods that Explain Match suggests by their labels in place of an unknown name: "shop/(role=db)" for shop/db. */
function findSuggestedLabels({ name = '' }: Participant, { answers }: AnsweredRequests): string | undefined {
  const request = answers[0]?.explanations[0]?.reason().suggestion?.request
  const ends = request ? listParticipants(request) : []
  const { namespace, labels } = ends.find(end => Object.values(end.labels ?? {}).includes(name)) ?? {}
  return labels && [namespace ?? [], formatLabelSet(labels)].flat().join('/')
}

function formatUnknownName(
  { title, suggestion, deliberateForm, gapCondition, possibleHost }: UnknownName,
  scope: NameScope,
): string {
  const question = suggestion === undefined ? [] : [`Did you mean ${suggestion}?`]
  const sentences = gapCondition
    ? [`The ${title} may come from ${gapCondition.reason}`, scope.adviseOn(gapCondition.gaps ?? []), ...question]
    : [
        `This tests nothing, because no file has the ${title}`,
        ...question,
        ...(possibleHost ? [`If ${possibleHost} is a host outside the cluster, add a final dot`] : []),
        ...(deliberateForm ? [`If it is unknown on purpose, write "${deliberateForm}"`] : []),
      ]
  return sentences.map(withPeriod).join(' ')
}

/**
 * Returns the message about a request that RBAC may only deny because it has no subject, or because its namespace is
 * missing or unknown. The namespace does not matter if every namespace denies the request.
 */
export function* describeVagueDenial(answer: AnsweredRequests): Task<string | undefined> {
  const { request } = answer
  if (!('verb' in request)) return undefined
  if (isDefaultUser(request) && !request.actingAs)
    return `This tests nothing, because it names no user. Add "--as NAME", or "--as ${OTHER}" for any authenticated user.`
  const unknownNamespace = findUnknownNamespace(request.namespace, yield* answer.findNameScope())
  if (!unknownNamespace && !answer.isNamespaceOmitted()) return undefined
  const verdicts = summarizeAnswers(yield* answer.answerInAnyNamespace())
  if (verdicts.every(({ kind, word }) => kind !== 'rbac' || word === 'denied')) return undefined
  const consequence = 'and not every namespace denies the request'
  if (!unknownNamespace) return `This names no namespace, ${consequence}. Name one with -n, or write "-n ${OTHER}".`
  const question = unknownNamespace.suggestion ? `Did you mean ${unknownNamespace.suggestion}? ` : ''
  return `No role, policy or workload has the ${unknownNamespace.title}, ${consequence}. ${question}If it is unknown on purpose, write "-n ${OTHER}".`
}
