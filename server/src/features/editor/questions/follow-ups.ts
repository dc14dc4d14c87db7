import type { ExplainOptions, Explanation } from '../../../api/explanation.ts'
import type { ApiRequest } from '../../../api/request.ts'
import type { TargetDefinition } from '../../../api/target.ts'
import { impliedGroups } from '../../../kubernetes/identities.ts'
import { formatRequestTitle } from '../../../request/line/format-request.ts'
import { formatRequestLine } from '../../../request/request-line.ts'
import { folderPath } from '../../../workspace/files/paths.ts'
import type { Snapshot } from '../../../workspace/snapshot/snapshot.ts'
import type { RequestAnswers } from '../../query/command-answers.ts'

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

/** Suggests other requests that the user may have meant. */
export function suggestFollowUps({ request, explanations }: RequestAnswers<Explanation>): FollowUp[] {
  const isAudited = explanations.some(({ kind }) => kind === 'audit-policy')
  return [...explanations.flatMap(withSuggestedNames), ...(isAudited && 'verb' in request ? asSender(request) : [])]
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
