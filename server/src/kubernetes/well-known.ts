/**
 * Well-known users, groups, verbs, URLs and virtual resources. data/well-known.json is derived from kube-apiserver's
 * source and default roles, kubeadm's constants, and documentation. That file writes Kubernetes versions as strings. An
 * entry that was introduced before Kubernetes 1.16 has no starting version.
 */
import data from './data/well-known.json' with { type: 'json' }

/** A user or group; placeholders such as `<namespace>` in the name match any text. */
export interface WellKnownName {
  name: string
  what: string
  since?: string
  removed?: string
  /** Specific to a cloud or distribution. */
  vendor?: string
}

interface SpecialVerb {
  verb: string
  what: string
  resources: 'any' | { group: string; resource: string }[]
  since?: string
}

export interface WellKnownUrl {
  path: string
  what: string
  /** A pattern with "*" at its end, not the path of a request. */
  ruleForm?: boolean
  since?: string
  removed?: string
  /** Another component serves it. */
  notKubeApiserver?: boolean
}

/** A resource that roles can name and authorizers check, but that discovery does not list. */
interface VirtualResource {
  group: string
  /** With its subresource: "nodes/metrics". */
  resource: string
  what: string
  verbs: string[]
  since?: string
}

export const wellKnownUsers: readonly WellKnownName[] = data.users
export const wellKnownGroups: readonly WellKnownName[] = data.groups
export const wellKnownServiceAccounts: readonly WellKnownName[] = data.serviceAccounts
export const nonResourceURLs: readonly WellKnownUrl[] = data.nonResourceURLs
export const specialVerbs: readonly SpecialVerb[] = data.specialVerbs.map(verb => ({
  ...verb,
  resources: typeof verb.resources === 'string' ? 'any' : verb.resources,
}))
export const virtualResources: readonly VirtualResource[] = data.virtualResources

/** The verbs of resource requests: get, list, watch, create, update, patch, delete, deletecollection, proxy. */
export const resourceVerbs: ReadonlySet<string> = new Set(data.resourceVerbs.map(({ verb }) => verb))

/** The verbs of non-resource requests: lowercase HTTP methods. */
export const urlVerbs: ReadonlySet<string> = new Set(data.urlVerbs.map(({ verb }) => verb))

const byName = <T extends { name: string }>(list: readonly T[]) => new Map(list.map(item => [item.name, item]))
const users = byName([...wellKnownUsers, ...wellKnownServiceAccounts])
const groups = byName(wellKnownGroups)
const verbMistakes = byName(data.notVerbs)
const aliases = new Map(data.groupAliases.map(({ written, suggestion }) => [written, suggestion]))
const groupsOfFiles = new Map(data.groupsWithoutResources.map(({ group, what }) => [group, what]))
const openGroups = new Map(data.openGroups.map(({ group, why }) => [group, why]))
const virtual = new Map(virtualResources.map(entry => [`${entry.group}/${entry.resource}`, entry]))

/** By exact name, including controllers' service accounts. */
export const findWellKnownUser = (name: string): WellKnownName | undefined => users.get(name)
export const findWellKnownGroup = (name: string): WellKnownName | undefined => groups.get(name)

/** What was probably meant by a word that is not a verb: "read" gives "get, list, watch". */
export const suggestVerb = (word: string): string | undefined => verbMistakes.get(word)?.suggestion

/** The words that people use in place of a verb: "edit" and "modify" for update. */
export const listWordsForVerb = (verb: string): string[] =>
  data.notVerbs.filter(({ suggestion }) => suggestion.split(', ').includes(verb)).map(({ name }) => name)

/** The API group that was meant by a word that is not one: "core" gives "", "rbac" gives "rbac.authorization.k8s.io". */
export const suggestApiGroup = (written: string): string | undefined => aliases.get(written)

/** The purpose of a group that only files and webhooks use, such as audit.k8s.io. There are no requests for it. */
export const describeRequestlessGroup = (group: string): string | undefined => groupsOfFiles.get(group)

/** Groups whose resources are created dynamically, such as custom.metrics.k8s.io: they can have any name. */
export const isOpenGroup = (group: string): boolean => openGroups.has(group)

/** "nodes/metrics", "signers", "userextras/scopes", "<anything>/finalizers". */
export function findVirtualResource(group: string, name: string): VirtualResource | undefined {
  const resource = virtual.get(`${group}/${name}`)
  if (resource) return resource
  if (name.startsWith('userextras/')) return virtual.get(`${group}/userextras/<key>`)
  return name.endsWith('/finalizers') ? virtual.get('*/<any>/finalizers') : undefined
}
