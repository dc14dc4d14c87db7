import type { Minor } from '../../../kubernetes/version.ts'
import type { Path } from '../../../yaml/path.ts'
import type { entryFields, ruleFields } from './schema.ts'

/**
 * A decoded audit policy. As in kube-apiserver, absent, null and empty are equivalent. List indexes match the source,
 * so the path of `users[1]` is `[...rule.path, 'users', 1]`. Templated strings contain a placeholder
 * (yaml/placeholder.ts).
 */
export interface AuditPolicy {
  /** The place of the object in its document; [] if it is the document. */
  path: Path
  /** 0-based number of its document in the stream; kube-apiserver reads only document 0. */
  document: number
  /** False without a kind, for which kube-apiserver assumes Policy. */
  kindGiven: boolean
  /** The policy has an apiVersion but no kind, and no surrounding object implies one. */
  kindLeftOut: boolean
  /** The file is a fragment, such as a list of rules, that another tool completes. */
  isPart: boolean
  /** See KubernetesObject.isStrictlyAudited. */
  isStrict?: boolean
  omitStages: string[]
  omitManagedFields: boolean | undefined
  rules: AuditRule[]
  /** A template may add or remove rules, or a part is unreadable: report nothing about the whole policy. */
  incomplete: boolean
  /** For an incomplete policy, the rules that each branch of its template starts with. They keep their indexes. */
  plainBranches?: readonly AuditPolicy[]
}

/** Extends the schema's keys, so that a missing field is a compile error. */
export interface AuditRule extends Record<keyof typeof ruleFields, unknown> {
  /** 0-based. */
  index: number
  path: Path
  /** "" when missing. */
  level: string
  /** False if a template may write it, or if the value is not a string. */
  levelKnown: boolean
  users: string[]
  userGroups: string[]
  verbs: string[]
  resources: GroupResources[]
  namespaces: string[]
  nonResourceURLs: string[]
  omitStages: string[]
  omitManagedFields: boolean | undefined
  /** A misspelled key is probably a condition: kube-apiserver ignores it, and the rule matches more than its author wants. */
  hasMisspelledKey?: boolean
  /** A template may add conditions or entries, or a part is unreadable: what the rule matches is unknown. */
  incomplete: boolean
}

export interface GroupResources extends Record<keyof typeof entryFields, unknown> {
  path: Path
  /** "" is the core group. */
  group: string
  /** False if the key is missing or null. */
  groupGiven: boolean
  /** {} or null: there is no key at all, not even one that kube-apiserver ignores. */
  empty: boolean
  resources: string[]
  /** False if a template may add some, or if the value is not a list of strings. */
  resourcesKnown: boolean
  resourceNames: string[]
}

/** In this version and later, the group "*" means every group. Earlier versions reject the policy. */
export const ANY_GROUP_SINCE: Minor = 36
