import { analyzers } from '../../../analyzers/index.ts'
import type { ExplainOptions, Explanation } from '../../../api/explanation.ts'
import type { ApiRequest, Request } from '../../../api/request.ts'
import type { TargetDefinition } from '../../../api/target.ts'
import { impliedGroups } from '../../../kubernetes/identities.ts'
import { formatRequestTitle } from '../../../request/format-request.ts'
import { mainRequest, parseRequest } from '../../../request/parse-request.ts'
import { formatRequestLine } from '../../../request/request-line.ts'
import { createCheckContext, type FeatureOptions } from '../../../workspace/feature-options.ts'
import { folderPath } from '../../../workspace/kustomize/kustomization.ts'
import { getRequestFiles } from '../../../workspace/request-files.ts'
import type { Snapshot } from '../../../workspace/snapshot.ts'

/** Another request that the user may have meant. */
export interface FollowUp {
  title: string
  request: string
}

/** The same request about a chart with further values. */
export interface TargetFollowUp {
  title: string
  target: TargetDefinition
}

/**
 * A follow-up question for each value that would change the answer. A selected target of that chart keeps its
 * values and names.
 */
export function suggestToggles(
  explanations: readonly Explanation[],
  snapshot: Snapshot,
  selected: ExplainOptions['target'],
): TargetFollowUp[] {
  return explanations
    .flatMap(({ toggles = [] }) => toggles)
    .map(({ target, set }) => {
      const configured = snapshot.settings.targets?.find(({ name }) => name === target)
      const isSelected = typeof selected === 'object' && folderPath(selected.helm ?? '') === target
      const { name, ...definition } = configured ?? (isSelected ? selected : { name: undefined, helm: target, set: [] })
      return {
        title: `Ask with ${set.join(' and ')}`,
        target: { ...definition, set: [...(definition.set ?? []), ...set] },
      }
    })
}

/** What to ask next, after the answer to the main request of `text`. */
export function suggestFollowUps(
  text: string,
  { request, explanations }: { request: Request; explanations: readonly Explanation[] },
  snapshot: Snapshot,
  options: FeatureOptions,
): FollowUp[] {
  const corrected = explanations.flatMap(withSuggestedNames)
  if (!('verb' in request)) return corrected
  const isAudited = explanations.some(({ kind }) => kind === 'audit-policy')
  const isUnlabeled = explanations.some(
    ({ kind, outcome }) => kind === 'rbac' && outcome.bucketPermission?.by === 'unlabelled',
  )
  return [
    ...corrected,
    ...(isAudited ? asSender(request) : []),
    ...(isUnlabeled ? suggestLabeledRequests(text, snapshot, options) : []),
  ]
}

function withSuggestedNames({ suggestion }: Explanation): FollowUp[] {
  if (!suggestion) return []
  const { names, request } = suggestion
  return [
    {
      title: `Ask for ${names}`,
      request: 'verb' in request ? formatRequestLine(request) : formatRequestTitle(request),
    },
  ]
}

/** Audit rules check neither versions, kinds nor labels, and without them the request fits in a short line. */
function asSender({ actingAs, verb, apiGroup, resource, subresource, namespace, name, path }: ApiRequest): FollowUp[] {
  if (!actingAs) return []
  const { name: user, groups = impliedGroups(user) } = actingAs
  const requestTarget = resource ? { apiGroup, resource, subresource, namespace, name } : { path }
  return [
    { title: `Ask for ${user} as the sender`, request: formatRequestLine({ user, groups, verb, ...requestTarget }) },
  ]
}

/** The request once for each label that can change the answer, unless it has labels. */
export function suggestLabeledRequests(text: string, snapshot: Snapshot, options: FeatureOptions): FollowUp[] {
  const files = getRequestFiles(snapshot)
  const read = (line: string) => mainRequest(parseRequest(line, files, options.namespace, options.kubernetesVersion))
  const labeled = (label: string) => `${text.trim()} -l ${label}`
  const request = read(text)
  // In a kubectl command, -l selects objects instead.
  if (!request || request.labels || !read(labeled('a=b'))?.labels) return []
  return analyzers
    .flatMap(analyzer =>
      analyzer.editing.requestLabels(request, createCheckContext({ ...options, snapshot }, analyzer)),
    )
    .map(label => ({ title: `Ask with ${label}`, request: labeled(label) }))
}
