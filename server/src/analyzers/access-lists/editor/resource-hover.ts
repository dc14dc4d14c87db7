import { escapeMarkdown, inlineCode, joinParagraphs } from '../../../base/markdown.ts'
import { capitalize, listAnd } from '../../../base/wording.ts'
import {
  type ApiResource,
  findResourceInGroup,
  isServedAt,
  type Subresource,
  servedResourcesNamed,
} from '../../../kubernetes/resources.ts'
import { formatMinor, type Minor } from '../../../kubernetes/version.ts'
import { findVirtualResource } from '../../../kubernetes/well-known.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { ListForm } from '../access-lists.ts'
import { apiGroupInMarkdown } from './group-hover.ts'

/** Returns the hover for a `resources` entry, which describes what it matches in these API groups. */
export function resourceHover(text: string, groups: readonly string[], form: ListForm, version: Minor): string {
  const [name = '', subresource] = text.split('/')
  const owners = formatGroups(groups)
  if (text === '*')
    return joinParagraphs(`${inlineCode('*')} · pattern`, `All resources and subresources of ${owners}.`)
  if (!form.live.test(text)) return formatDead(text, name, form)
  if (name === '*') {
    const what = `The subresource ${inlineCode(subresource ?? '')} of every resource of ${owners}, but not the resources themselves.`
    return joinParagraphs(`${inlineCode(text)} · pattern`, what)
  }
  const [resource] = groups.flatMap(group =>
    group === '*' ? servedResourcesNamed(name, version) : (findResourceInGroup(group, name) ?? []),
  )
  if (!resource) return joinParagraphs(`${inlineCode(text)} · resource`, formatUnknown(text, name, groups, version))
  if (subresource === undefined) return formatResource(resource, form, version)
  if (subresource !== '*') return formatSubresource(resource, subresource, form, version)
  const subresourceList = listServedSubresources(resource, version).join(', ') || 'it has none'
  return joinParagraphs(
    `${inlineCode(text)} · pattern`,
    `${inlineCode(name)} itself and all of its subresources: ${subresourceList}.`,
  )
}

const formatGroups = (groups: readonly string[]): string =>
  groups.includes('*') ? 'any group' : listAnd(groups.map(apiGroupInMarkdown)) || 'no group'

/** Whether "pods/*" is a pattern. */
const hasWholeResource = ({ live }: ListForm): boolean => live.test('pods/*')

function formatDead(text: string, name: string, form: ListForm): string {
  if (!text.includes('*')) return joinParagraphs(`${inlineCode(text)} · resource`, 'Matches no request.')
  const places = hasWholeResource(form)
    ? 'alone, before a subresource (`*/scale`) or after a resource (`pods/*`).'
    : `alone or before a subresource (\`*/scale\`).${name.includes('*') ? '' : ` List each subresource of ${inlineCode(name)}.`}`
  return joinParagraphs(
    `${inlineCode(text)} · not a wildcard`,
    `Matches no request: ${inlineCode('*')} is a wildcard only ${places}`,
  )
}

function formatResource(resource: ApiResource, form: ListForm, version: Minor): string {
  const { kind, namespaced, verbs, group } = resource
  const owner = group === '' ? 'core group' : group
  const subresources = listServedSubresources(resource, version)
  const [noun, pronoun] = subresources.length > 1 ? ['subresources', 'them'] : ['subresource', 'it']
  const wildcardHint = hasWholeResource(form) ? `, or use ${inlineCode(`${resource.resource}/*`)}` : ''
  return joinParagraphs(
    `${inlineCode(resource.resource)} · ${kind} (${escapeMarkdown(owner)}), ${namespaced ? 'namespaced' : 'cluster-scoped'}`,
    `Verbs: ${verbs.join(', ')}.`,
    subresources.length > 0
      ? `Does not include its ${noun} ${subresources.join(', ')}. List ${pronoun}${wildcardHint}.`
      : undefined,
    formatAlso(resource),
    formatTimes(resource, version),
  )
}

function formatSubresource(resource: ApiResource, name: string, form: ListForm, version: Minor): string {
  const full = `${resource.resource}/${name}`
  const subresource = resource.subresources.get(name)
  const title = `${inlineCode(full)} · subresource of ${resource.resource}`
  if (!subresource) return joinParagraphs(title, formatVirtual(resource.group, full) ?? 'Not a known subresource.')
  return joinParagraphs(
    title,
    `Verbs: ${subresource.verbs.join(', ')}. Does not include ${inlineCode(resource.resource)} itself.`,
    formatStream(subresource, form),
    formatTimes(subresource, version),
  )
}

function formatStream({ connect, name }: Subresource, { grants }: ListForm): string | undefined {
  if (!grants)
    return connect || name === 'log' ? 'Requests are long-running streams, whose data is never logged.' : undefined
  return connect
    ? 'Either get or create allows connecting. On pods/exec, pods/attach and pods/portforward, Kubernetes 1.35 and later always requires create.'
    : undefined
}

/** "pods/attach, pods/exec, …" in this version. */
const listServedSubresources = ({ resource, subresources }: ApiResource, version: Minor): string[] =>
  [...subresources.values()]
    .filter(subresource => isServedAt(subresource, version))
    .map(({ name }) => inlineCode(`${resource}/${name}`))

/** Some objects are served in two groups, and a request is for only one of them. */
function formatAlso({ alsoIn }: ApiResource): string | undefined {
  if (alsoIn.length === 0) return undefined
  const others = alsoIn.map(({ group, resource }) => `${inlineCode(resource)} of ${apiGroupInMarkdown(group)}`)
  return `Does not include ${others.join(' and ')}, where the same objects are also served.`
}

type Times = Pick<ApiResource, 'introduced' | 'removed'> & Partial<Pick<ApiResource, 'movedTo' | 'replacedBy'>>

function formatTimes({ introduced, removed, movedTo, replacedBy }: Times, version: Minor): string | undefined {
  const since = introduced > 0 ? `Served since Kubernetes ${formatMinor(introduced)}` : ''
  const until =
    removed === undefined ? '' : `${removed <= version ? 'removed in' : 'will be removed in'} ${formatMinor(removed)}`
  const served = [since, until].filter(Boolean).join(', ')
  const now = movedTo ? `Now ${inlineCode(movedTo.resource)} of ${apiGroupInMarkdown(movedTo.group)}.` : ''
  const instead = replacedBy ? `Replacement: ${escapeMarkdown(replacedBy.text)}.` : ''
  return [served && `${capitalize(served)}.`, now, instead].filter(Boolean).join(' ')
}

function formatVirtual(group: string, name: string): string | undefined {
  const definition = findVirtualResource(group, name)
  return (
    definition &&
    `${escapeMarkdown(definition.what)}. Verbs: ${definition.verbs.join(', ')}. Used only in authorization, not listed by discovery.`
  )
}

/**
 * Describes a name that is not a known resource of the groups. It may be a virtual resource, a resource of another
 * group, or a custom resource.
 */
function formatUnknown(text: string, name: string, groups: readonly string[], version: Minor): string {
  if (groups.some(hasPlaceholder)) return 'Its group is filled in by a template.'
  for (const group of groups) {
    const virtual = formatVirtual(group, text)
    if (virtual !== undefined) return virtual
  }
  const elsewhere = servedResourcesNamed(name, version).map(({ group }) => apiGroupInMarkdown(group))
  return elsewhere.length > 0
    ? `Not in ${formatGroups(groups)}. It is in ${listAnd(elsewhere)}.`
    : 'Compared literally with the lowercase plural in the request URL.'
}

/** What an item of `resourceNames` matches. */
export function resourceNameHover(name: string): string {
  if (name === '') {
    const requests = 'most list and watch requests, and create requests for objects'
    return joinParagraphs(`${inlineCode('""')} · no name`, `Requests without an object name: ${requests}.`)
  }
  const rest = name.includes('*')
    ? 'Compared literally: "*" is not a wildcard here.'
    : 'Requests with this name in the URL, and list or watch requests that select it by metadata.name. Requests that create an object or delete a collection have no name in the URL.'
  return joinParagraphs(`${inlineCode(name)} · object name`, rest)
}
