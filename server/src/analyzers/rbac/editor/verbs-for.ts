import { escapeMarkdown } from '../../../base/markdown.ts'
import { isKnownGroup, lookUpResource, resourcesNamed } from '../../../kubernetes/resources.ts'
import { type Minor, minorOfVersion } from '../../../kubernetes/version.ts'
import { findVirtualResource, specialVerbs } from '../../../kubernetes/well-known.ts'
import type { RequestKind } from '../../access-lists/access-lists.ts'
import { verbsOfRequestKind } from '../../access-lists/editor/verb-hover.ts'
import type { PolicyRule } from '../model/model.ts'

/** The verbs that a rule's resources support, in the usual order; all verbs if that is unknown. */
export function listSupportedVerbs(
  rule: PolicyRule,
  isFinishedValue: (text: string) => boolean,
  version: Minor,
): string[] {
  if (rule.nonResourceURLs.some(isFinishedValue)) return [...verbsOfRequestKind('url'), '*']
  const standardVerbs = verbsOfRequestKind('resource')
  const resources = rule.resources.filter(isFinishedValue)
  const groups = [...new Set(rule.apiGroups)].filter(group => group === '*' || isKnownGroup(group))
  const verbLists = resources.map(resource => listVerbsOfResource(resource, groups, version))
  const supportedVerbs = new Set(verbLists.flat())
  const areVerbsUnknown = verbLists.every(verbs => verbs.length === 0)
  const specialVerbs = [...supportedVerbs].filter(verb => !standardVerbs.includes(verb) && verb !== OBSOLETE_VERB)
  return [...standardVerbs.filter(verb => areVerbsUnknown || supportedVerbs.has(verb)), ...specialVerbs, '*']
}

/** A former verb, whose URLs no longer exist. */
const OBSOLETE_VERB = 'proxy'

export const requestKindOfRoleRule = ({ nonResourceURLs }: PolicyRule): RequestKind =>
  nonResourceURLs.length > 0 ? 'url' : 'resource'

/** The meaning of "*" and of verbs that only authorizers use; undefined for any other verb. */
export function formatSpecialVerb(verb: string): string | undefined {
  if (verb === '*') return 'All verbs, including future ones.'
  const known = specialVerbs.find(specialVerb => specialVerb.verb === verb)
  if (!known) return undefined
  const { what, resources, since } = known
  const names = resources === 'any' ? [] : [...new Set(resources.map(({ resource }) => resource))]
  const of = names.length === 0 ? '' : ` For ${names.join(', ')}.`
  return `${escapeMarkdown(what)}.${of}${since === undefined ? '' : ` Kubernetes ${since} and later.`}`
}

/**
 * Returns the verbs that a resource supports, including special verbs such as bind on roles and impersonate on users.
 */
const listVerbsOfResource = (name: string, apiGroups: readonly string[], version: Minor): string[] =>
  groupsWithResource(name, apiGroups).flatMap(group => {
    const definition = lookUpResource(group, name)
    const servedVerbs = definition ? (definition.subresource ?? definition.resource).verbs : []
    return [...servedVerbs, ...(definition ? [] : virtualVerbs(group, name)), ...specialFor(group, name, version)]
  })

const groupsWithResource = (name: string, apiGroups: readonly string[]): readonly string[] =>
  apiGroups.includes('*') ? resourcesNamed(name.split('/')[0] ?? '').map(({ group }) => group) : apiGroups

const virtualVerbs = (group: string, name: string): readonly string[] =>
  name.endsWith('/finalizers') ? [] : (findVirtualResource(group, name)?.verbs ?? [])

const specialFor = (group: string, resource: string, version: Minor): string[] =>
  specialVerbs.flatMap(({ verb, resources, since }) => {
    const isThere = since === undefined || minorOfVersion(since) <= version
    const isSuggested =
      resources !== 'any' &&
      resources.some(requestTarget => requestTarget.resource === resource && requestTarget.group === group)
    return isThere && isSuggested && !verb.includes('<') ? [verb] : []
  })
