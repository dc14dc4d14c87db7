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

/** A follow-up that repeats the request with extra chart values. */
export interface TargetFollowUp {
  title: string
  target: TargetDefinition
}

/**
 * Returns a follow-up for each chart toggle that would change the answer. If the chart is a selected or configured
 * target, its values, release name and namespace are kept.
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

/** Suggests follow-up queries for the answer to the main request in `text`. */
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

/**
 * Suggests repeating an impersonated request with the impersonated user as the sender. Version, kind and labels are
 * dropped to keep the line short, since audit rules do not match on them.
 */
function asSender({ actingAs, verb, apiGroup, resource, subresource, namespace, name, path }: ApiRequest): FollowUp[] {
  if (!actingAs) return []
  const { name: user, groups = impliedGroups(user) } = actingAs
  const requestTarget = resource ? { apiGroup, resource, subresource, namespace, name } : { path }
  return [
    { title: `Ask for ${user} as the sender`, request: formatRequestLine({ user, groups, verb, ...requestTarget }) },
  ]
}

/**
 * Suggests a variant of the request for each label that can change the answer. Returns [] if the request already has
 * labels.
 */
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
