import { type ApiResource, isServedAt } from '../../../kubernetes/resources.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import type { ValueSuggestion } from '../../contract/editing.ts'
import type { ListForm } from '../access-lists.ts'

export type SuggestedValue = Pick<ValueSuggestion, 'value' | 'detail'>

/** Suggested before the others of their group. */
const COMMON: ReadonlySet<string> = new Set(['pods', 'services', 'configmaps', 'secrets', 'deployments', 'ingresses'])

const isCommon = ({ resource }: ApiResource): number => Number(COMMON.has(resource))

/** Each resource, followed by its subresources and the pattern for all of them. */
export const resourceSuggestions = (
  resources: readonly ApiResource[],
  { live }: ListForm,
  version: Minor,
): SuggestedValue[] =>
  [...resources]
    .sort((a, b) => isCommon(b) - isCommon(a))
    .flatMap(resource => {
      const { resource: plural, kind } = resource
      const names = subresourcesOf(resource, version)
      const wildcardSuggestion = { value: `${plural}/*`, detail: `${plural} and all subresources` }
      return [
        { value: plural, detail: kind },
        ...names.map(name => ({ value: `${plural}/${name}`, detail: 'subresource' })),
        ...(names.length > 0 && live.test(wildcardSuggestion.value) ? [wildcardSuggestion] : []),
      ]
    })

/** Patterns for subresources that several resources have, and for everything. */
export function resourcePatternSuggestions(resources: readonly ApiResource[], version: Minor): SuggestedValue[] {
  const names = resources.flatMap(resource => subresourcesOf(resource, version))
  const several = new Set(names.filter((name, i) => names.indexOf(name) !== i))
  return [
    ...Array.from(several, name => ({ value: `*/${name}`, detail: `${name} of any resource` })),
    { value: '*', detail: 'all resources and subresources' },
  ]
}

const subresourcesOf = ({ subresources }: ApiResource, version: Minor): string[] =>
  [...subresources.values()].filter(subresource => isServedAt(subresource, version)).map(({ name }) => name)
