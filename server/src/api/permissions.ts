import type { RequestProblem } from './request.ts'
import type { AnswerProvenance } from './target.ts'
import type { Range } from './text.ts'

/**
 * A user, as authenticated; a service account also as "shop/web", or as "web" if only one namespace has it. Without groups, those
 * that the name implies (system:authenticated, …) are used.
 */
export interface Who {
  user: string
  groups?: string[]
}

/** The permissions of a user, according to the roles and bindings in the files. */
export interface Permissions extends AnswerProvenance {
  user: string
  groups: string[]
  /** One entry for each rule and binding, in the order in which RBAC checks them. */
  permissions: Permission[]
  /** What every cluster grants to the user: "Group system:authenticated has ClusterRole system:basic-user". */
  byDefault: string[]
  /**
   * What can change the list, such as "the namespace that these files are applied to", or what a binding grants with a role
   * that is not in the files. Empty if the list is definite.
   */
  dependsOn: string[]
}

/** One rule that a binding grants to the user. */
export interface Permission extends PlaceInFile {
  verbs: string[]
  apiGroups: string[]
  resources: string[]
  resourceNames: string[]
  nonResourceURLs: string[]
  /** "get and list on pods (core)" */
  words: string
  /** Each verb on each target that it grants here. The verb "*" is also listed as the usual verbs. */
  actions: Action[]
  /** How a label-permission webhook limits it: "writable buckets: ward and lab". */
  limits?: string[]
  /**
   * The namespace where it applies; "" for all namespaces and for cluster-scoped resources. null if it is one namespace
   * that the files do not name; `dependsOn` of the answer then has the reason.
   */
  namespace: string | null
  /** The subject that includes the user: "User alice", "Group dev". */
  subject: string
  /** "Role shop/reader rules[0]" */
  by: string
  /** "RoleBinding shop/b" */
  via: string
}

export interface Action {
  verb: string
  /** "secrets (core) named db", "/metrics" */
  requestTarget: string
  /** The same without the name of the core group: "secrets named db". */
  shortRequestTarget: string
  /** What it lets the user do beyond that: "read the passwords, keys and tokens in Secrets". */
  danger?: string
}

/** Everyone who can send a request, regardless of its user. A text without a namespace, or the namespace "*", means any. */
export interface Holders extends AnswerProvenance {
  /** One entry for each subject and binding. */
  holders: Holder[]
  /** Who cannot send it there, but gets the same data with another `verb`. Absent if there is no one. */
  byOtherVerbs?: Holder[]
  /** Who can send it in every cluster, besides controllers: "Group system:masters has ClusterRole cluster-admin". */
  byDefault: string[]
  /**
   * What can change the list, such as "the namespace that these files are applied to", or what a binding grants with a role
   * that is not in the files. Empty if the list is definite.
   */
  dependsOn: string[]
}

export interface Holder extends PlaceInFile {
  kind: 'User' | 'Group' | 'ServiceAccount'
  name: string
  /** The namespace of a ServiceAccount; "" for others, and if it is the unknown namespace of the files. */
  namespace: string
  /** The namespace where the binding grants it; "" for all namespaces, null for one that the files do not name. */
  grantedIn: string | null
  /** Only in `byOtherVerbs`: "list". */
  verb?: string
  by: string
  via: string
}

/** The place in the file: the rule, the binding of a default role, or the subject. */
interface PlaceInFile {
  /** The targets that have it, if others that the answer is about do not. */
  onlyIn?: string[]
  uri: string
  /** The 0-based index of the document in the file. */
  document: number
  range: Range
  /** "rules[0]" */
  path: string
}

/** If the request is invalid, or is not one to the API server, the lists are empty and `problem` says why. */
export type HoldersResult = Holders & { problem?: RequestProblem }
