import { escapeMarkdown, inlineCode, joinParagraphs } from '../../../base/markdown.ts'
import { ITEMS_LIMIT, listAnd, listFirstTexts } from '../../../base/wording.ts'
import {
  groupRemovedIn,
  isBuiltInGroup,
  isExtraGroup,
  isServedAt,
  resourcesInGroup,
} from '../../../kubernetes/resources.ts'
import { formatMinor, type Minor } from '../../../kubernetes/version.ts'
import { describeRequestlessGroup, isOpenGroup, suggestApiGroup } from '../../../kubernetes/well-known.ts'
import type { ValueSuggestion } from '../../contract/editing.ts'
import { formatShortList, unquoted } from '../../shared/quoting.ts'
import type { ListForm } from '../access-lists.ts'

/** The resources of an API group in a version. */
export function apiGroupHover(group: string, version: Minor, form: ListForm): string {
  const title = group === '' ? `${inlineCode('""')} · the core group (/api/v1)` : `${inlineCode(group)} · API group`
  return joinParagraphs(title, formatContents(group, version, form))
}

/** Returns the hover text for an API group: its resources, or why it has none. */
function formatContents(group: string, version: Minor, { anyGroupSince }: ListForm): string {
  if (group === '*') {
    const versionNote = anyGroupSince > 0 ? ` Kubernetes versions before ${formatMinor(anyGroupSince)} reject it.` : ''
    return `All API groups, including those of custom resources.${versionNote}`
  }
  const removalVersion = groupRemovedIn(group)
  if (removalVersion !== undefined && removalVersion <= version) {
    return `This group was removed in Kubernetes ${formatMinor(removalVersion)}.${formatMoved(group)}`
  }
  const coreGroupNote = group === '' ? 'Only this group: `""` does not mean all groups. ' : ''
  if (isBuiltInGroup(group) || isExtraGroup(group)) return `${coreGroupNote}${formatResources(group, version)}`
  if (isOpenGroup(group)) return 'Its resources are created dynamically.'
  const groupPurpose = describeRequestlessGroup(group)
  if (groupPurpose !== undefined) return `There are no requests for this group: ${escapeMarkdown(groupPurpose)}.`
  if (group.includes('/')) return 'There is no such group: leave out the version.'
  const suggestion = suggestApiGroup(group)
  if (suggestion !== undefined)
    return `There is no such group. Did you mean ${inlineCode(suggestion === '' ? '""' : suggestion)}?`
  return "Compared literally with the request's group, which has no version."
}

/** Builds the completion item for an API group. `resources` are the rule's resources that the group contains. */
export function apiGroupSuggestion(
  value: string,
  version: Minor,
  form: ListForm,
  resources: readonly string[] = [],
): ValueSuggestion {
  const resourceDetails = resources.length > 0 ? [`has ${formatShortList(resources, unquoted)}`] : []
  const customGroupDetails = resourceDetails.length === 0 && !isBuiltInGroup(value) ? ['custom resources'] : []
  const details =
    value === '*' ? ['any group'] : [...(value === '' ? ['the core group'] : customGroupDetails), ...resourceDetails]
  return {
    value,
    ...(details.length > 0 && { detail: details.join(', ') }),
    documentation: () => apiGroupHover(value, version, form),
  }
}

function formatResources(group: string, version: Minor): string {
  const names = resourcesInGroup(group)
    .filter(resource => isServedAt(resource, version))
    .map(({ resource }) => inlineCode(resource))
  if (names.length === 0) return 'Not available in this Kubernetes version.'
  return `Resources: ${listFirstTexts(names, ITEMS_LIMIT)}.`
}

function formatMoved(group: string): string {
  const groups = new Set(resourcesInGroup(group).flatMap(({ movedTo }) => (movedTo ? [movedTo.group] : [])))
  const names = [...groups].map(group => (group === '' ? 'the core group' : inlineCode(group)))
  return groups.size === 0 ? '' : ` Its resources are now in ${listAnd(names)}.`
}

/** Formats an API group for use in a Markdown sentence. */
export const apiGroupInMarkdown = (group: string): string =>
  group === '' ? 'the core group' : `group ${inlineCode(group)}`
