import type { RemoteSource } from '../api/download.ts'
import { isDns1123Label } from '../kubernetes/names.ts'
import { FILES_NAMESPACE } from '../objects/applied-to.ts'
import type { KubernetesObject } from '../objects/object.ts'
import { canBecomeText, hasPlaceholder, PLACEHOLDER } from '../yaml/placeholder.ts'
import type { Node } from '../yaml/tree.ts'

/** A source of further objects, which are not known. */
export interface Gap {
  /** Identifies its source. It is the same in another version of the files, even if lines move or `inputs` change. */
  id: string
  /** What an answer then depends on: "the objects from https://example.com/app.yaml". */
  reason: string
  cause: GapCause
  scope: GapScope
  /** The one that makes a controller apply them. */
  object?: KubernetesObject
  /** What decides its content. If it has these, a diff compares nothing else. */
  inputs?: readonly GapInput[] | undefined
}

export type GapCause =
  /** It is on a server. `source` is set if `whichrule download` can get it. */
  | { type: 'remote'; source?: RemoteSource | undefined }
  /** A chart lacks this dependency. */
  | { type: 'dependency'; name: string; source: RemoteSource | undefined }
  /** A file or folder is not among the files. */
  | { type: 'missing'; path: string }
  /** A file exists, and was skipped. */
  | { type: 'unread' }
  /** The real tool fails too. For a chart, `template` is the text of the template. */
  | { type: 'failure'; template?: string | undefined }
  /** kustomize rejects a build whose objects were all read. Its scope is empty, so it only becomes a note. */
  | { type: 'rejected'; folder: string; mistake: string }
  /** `title` is the `changedBy` of the objects that are rendered without these values. */
  | { type: 'values'; title: string }
  /** Only the real tool can build it. `paths` are the files that say what it contains. */
  | { type: 'unsupported'; paths?: readonly string[] }
  /** A rule generates objects for whatever else is in the cluster. */
  | { type: 'generation' }
  /** A limit has left it out. */
  | { type: 'limit' }
  | ({ type: 'unlisted' } & UnlistedKind)

/** Objects in a running cluster that the user of a context cannot list. */
export interface UnlistedKind {
  context: string
  singular: string
  plural: string
}

/** The objects that a gap can have. */
export interface GapScope {
  namespaces: GapNamespaces
  /** Default: any. */
  kinds?: readonly string[] | undefined
  /** Those of its NetworkPolicies. Default: both. */
  policyTypes?: readonly string[] | undefined
  /** It only grants permissions to the service accounts with these names. */
  accounts?: readonly string[]
}

/** Where the objects of a gap are, and the accounts that it binds. Cluster-wide objects are not restricted by this. */
export type GapNamespaces =
  /** The files name its namespace. Placeholders stand for what is not known of it: "preview-…". */
  | { type: 'destination'; name: string }
  /** The files name none, so it is taken to stay in those of the objects around it. */
  | { type: 'nearby'; names: readonly string[] }
  /** The same, before these are known: it stays with the other objects of its target. */
  | { type: 'target' }
  | { type: 'all'; except?: string }

export const IN_TARGET: GapScope = { namespaces: { type: 'target' } }

export const IN_ALL_NAMESPACES: GapScope = { namespaces: { type: 'all' } }

/** A tree of YAML or its text, whose keys are compared, or a text that is compared as a whole. */
export type GapInput = {
  name: string /** Only the keys whose path has one of these steps count. */
  only?: readonly string[]
} & ({ node: Node | undefined } | { yaml: string } | { text: string })

/** The objects that an answer or a rule reads. What is left out can be anything. */
export interface ObjectsRead {
  kinds?: readonly string[]
  /** "" and a name with placeholders can be any namespace. */
  namespaces?: readonly string[]
  /** Only NetworkPolicies for this direction: "ingress". */
  policyType?: string
}

/** Whether a gap can have one of these objects. Nothing else reads a scope to decide that. */
export function canScopeHold(scope: GapScope, { kinds, namespaces, policyType }: ObjectsRead): boolean {
  if (kinds && scope.kinds && !scope.kinds.some(kind => kinds.includes(kind))) return false
  if (policyType && scope.policyTypes && !scope.policyTypes.some(type => type.toLowerCase() === policyType))
    return false
  return namespaces?.some(namespace => includesNamespace(scope.namespaces, namespace)) ?? true
}

function includesNamespace(namespaces: GapNamespaces, name: string): boolean {
  if (name === '' || name === FILES_NAMESPACE || hasPlaceholder(name)) return true
  switch (namespaces.type) {
    case 'destination':
      return canBecomeText(namespaces.name, name)
    case 'nearby':
      return namespaces.names.some(nearbyName => canBecomeText(nearbyName, name))
    case 'target':
      return true
    case 'all':
      return name !== namespaces.except
  }
}

/**
 * Whether a gap can contain an object of one of these kinds. Then nothing of the sort is missing, or misspelled. Without a
 * namespace, the object can be anywhere.
 */
export const mayBeInGap = ({ gaps }: { gaps: readonly Gap[] }, kinds: readonly string[], namespace = ''): boolean =>
  gaps.some(({ scope }) => canScopeHold(scope, { kinds, namespaces: [namespace] }))

/**
 * The scope of what is installed into a namespace, as far as its name is fixed: "preview-{{number}}" is any that starts
 * with "preview-". If nothing of it is fixed, the result is `fallback`.
 */
export function scopeOfDestination(namespace: string, fallback = IN_TARGET): GapScope {
  const name = maskVariables(namespace)
  const isFixed = /[a-z\d]/.test(name) && isDns1123Label(name.replaceAll(PLACEHOLDER, 'x'))
  return isFixed ? { ...fallback, namespaces: { type: 'destination', name } } : fallback
}

/** Makes a placeholder of what nothing has substituted in a name: "${team}-jobs", or "preview-{{number}}". */
const maskVariables = (name: string): string => name.replace(/\{\{.*\}\}|\$\{.*\}/s, PLACEHOLDER)

/** Adds the namespaces of the objects around a gap, unless its scope does not depend on them. */
export function placeNear(gap: Gap, names: readonly string[]): Gap {
  const { namespaces } = gap.scope
  if (namespaces.type === 'destination' || namespaces.type === 'all') return gap
  const earlierNames = namespaces.type === 'nearby' ? namespaces.names : []
  const allNames = [...earlierNames, ...names.map(maskVariables)]
  return { ...gap, scope: { ...gap.scope, namespaces: { type: 'nearby', names: allNames } } }
}

/** The one namespace into which the files install it, if they name one. */
export const destinationOf = ({ scope: { namespaces } }: Gap): string | undefined =>
  namespaces.type === 'destination' && !hasPlaceholder(namespaces.name) ? namespaces.name : undefined

/** Where `whichrule download` can get it. */
export const remoteSourceOf = ({ cause }: Gap): RemoteSource | undefined =>
  cause.type === 'remote' || cause.type === 'dependency' ? cause.source : undefined

export const canBeDownloaded = (gap: Gap): boolean => remoteSourceOf(gap) !== undefined

/** The `changedBy` of the objects that are rendered without some of their values. */
export const listUnknownValues = (gaps: readonly Gap[]): string[] =>
  gaps.flatMap(({ cause }) => (cause.type === 'values' ? cause.title : []))

/** Whether a target lacks objects that it should have, and not only what is elsewhere. */
export const isBuildError = ({ cause }: Gap): boolean => ['failure', 'rejected', 'limit'].includes(cause.type)

/** The text of the template that fails. */
export const failedTemplateOf = ({ cause }: Gap): string | undefined =>
  cause.type === 'failure' ? cause.template : undefined

/** Where objects of these kinds were looked for: "is not in these files". */
export function formatSearchScope(
  cluster: { gaps: readonly Gap[]; isStored: boolean },
  kinds: readonly string[],
): string {
  if (!cluster.isStored) return 'these files'
  return mayBeInGap(cluster, kinds) ? 'the readable part of the cluster' : 'the cluster'
}
