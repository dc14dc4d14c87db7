import { analyzers } from '../../../analyzers/index.ts'
import type { Explanation } from '../../../api/explanation.ts'
import type { ApiRequest, Request } from '../../../api/request.ts'
import { impliedGroups } from '../../../kubernetes/identities.ts'
import { mainRequest, parseRequest } from '../../../request/parse-request.ts'
import { requestLine } from '../../../request/request-line.ts'
import { contextOf, type FeatureOptions } from '../../../workspace/feature-options.ts'
import { requestFilesOf } from '../../../workspace/request-files.ts'
import type { Snapshot } from '../../../workspace/snapshot.ts'

/** Another request that the user may have meant. */
export interface FollowUp {
  title: string
  request: string
}

/** What to ask next, after the answer to the main request of `text`. */
export function followUpsOf(
  text: string,
  { request, explanations }: { request: Request; explanations: readonly Explanation[] },
  snapshot: Snapshot,
  options: FeatureOptions,
): FollowUp[] {
  if (!('verb' in request)) return []
  const isAudited = explanations.some(({ kind }) => kind === 'audit-policy')
  const isUnlabeled = explanations.some(
    ({ kind, outcome }) => kind === 'rbac' && outcome.bucketPermission?.by === 'unlabelled',
  )
  return [...(isAudited ? asSender(request) : []), ...(isUnlabeled ? withLabels(text, snapshot, options) : [])]
}

/** Audit rules check neither versions, kinds nor labels, and without them the request fits in a short line. */
function asSender({ actingAs, verb, apiGroup, resource, subresource, namespace, name, path }: ApiRequest): FollowUp[] {
  if (!actingAs) return []
  const { name: user, groups = impliedGroups(user) } = actingAs
  const target = resource ? { apiGroup, resource, subresource, namespace, name } : { path }
  return [{ title: `Ask for ${user} as the sender`, request: requestLine({ user, groups, verb, ...target }) }]
}

/** The request once for each label that can change the answer, unless it has labels. */
export function withLabels(text: string, snapshot: Snapshot, options: FeatureOptions): FollowUp[] {
  const files = requestFilesOf(snapshot)
  const read = (line: string) => mainRequest(parseRequest(line, files, options.namespace, options.kubernetesVersion))
  const labeled = (label: string) => `${text.trim()} -l ${label}`
  const request = read(text)
  // In a kubectl command, -l selects objects instead.
  if (!request || request.labels || !read(labeled('a=b'))?.labels) return []
  return analyzers
    .flatMap(analyzer => analyzer.editing.requestLabels(request, contextOf({ ...options, snapshot }, analyzer)))
    .map(label => ({ title: `Ask with ${label}`, request: labeled(label) }))
}
