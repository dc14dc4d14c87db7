/**
 * Finds the servers that may need a permission of another subject. A proxy asks kube-apiserver whether its caller has
 * a permission, and without the body of that SubjectAccessReview, the log shows neither the caller nor the permission.
 */

import { parseServiceAccountUser } from '../../../../kubernetes/identities.ts'
import { displayText } from '../../../../yaml/placeholder.ts'
import { type Grant, nameOfHolder } from '../../analysis/grants/grants.ts'
import type { LoggedUses } from './logged-uses.ts'

export const REVIEW_GROUP = 'authorization.k8s.io'

export const REVIEWS = ['subjectaccessreviews', 'localsubjectaccessreviews']

/** A service account that sends reviews whose bodies are not in the log. */
interface Reviewer {
  holder: string
  namespace: string
  /** A binding in the files names it. */
  isInFiles: boolean
  reason: string
}

/** Why a role's permissions may be needed for a review. */
interface ReviewDoubts {
  ofRole: string | undefined
  /** A proxy asks for "get" if its caller reads. */
  ofGet: string | undefined
  /** For the permissions that a proxy's configuration names. */
  ofNamed: string | undefined
}

/** Kubelets and the control plane are left out. Their reviews are for subresources of nodes, and for requests with own events. */
export function listReviewers(
  log: LoggedUses,
  boundHolders: readonly string[],
  hasDroppedReviews: (holder: string) => boolean,
): Reviewer[] {
  const logged = new Set(
    log.uses
      .filter(({ request, lacksBody }) => lacksBody && request.apiGroup === REVIEW_GROUP)
      .flatMap(({ request }) => (REVIEWS.includes(request.resource) ? `User ${request.user}` : [])),
  )
  const bound = new Set(boundHolders)
  return [...new Set([...logged, ...bound])].flatMap(holder => {
    const account = parseServiceAccountUser(nameOfHolder(holder))
    if (!account) return []
    if (!logged.has(holder) && !hasDroppedReviews(holder)) return []
    const name = displayText(`${account.namespace}/${account.name}`)
    const reason = `ServiceAccount ${name} may check it for a caller. Log subjectaccessreviews at level Request to find out`
    return { holder, namespace: account.namespace, isInFiles: bound.has(holder), reason }
  })
}

/**
 * Most clusters have some reviewer, so one only makes a whole role uncertain if it shares a namespace with the role's
 * bindings or accounts. A server asks about its callers, and not about itself. The API extensions in kube-system
 * send reviews in every cluster, so they only count for a named permission.
 */
export function findReviewDoubts(grants: readonly Grant[], allReviewers: readonly Reviewer[]): ReviewDoubts {
  const reviewers = allReviewers.filter(({ namespace }) => namespace !== 'kube-system')
  const listCallers = (reviewer: Reviewer) => grants.filter(({ holder }) => holder !== reviewer.holder)
  const isNear = (reviewer: Reviewer) =>
    listCallers(reviewer).some(({ holder, namespace }) =>
      [namespace, parseServiceAccountUser(nameOfHolder(holder))?.namespace].includes(reviewer.namespace),
    )
  return {
    ofRole: reviewers.find(isNear)?.reason,
    ofGet: reviewers.find(reviewer => reviewer.isInFiles && listCallers(reviewer).length > 0)?.reason,
    ofNamed: allReviewers.find(reviewer => listCallers(reviewer).length > 0)?.reason,
  }
}
