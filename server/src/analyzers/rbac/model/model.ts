import type { GrantedRule } from '../../../api/request.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import type { ObjectMeta } from '../../../objects/object-meta.ts'
import type { LabelSelector } from '../../../objects/selectors.ts'
import type { Path } from '../../../yaml/path.ts'

/**
 * RBAC objects as kube-apiserver decodes them, before defaults are set: absent, null and empty lists are the
 * same; indexes are those in the file. Paths start at the root of the document. A string that a template fills in
 * contains the placeholder mark (yaml/placeholder.ts). See `defaults.ts` for the defaults.
 */
export type RbacObject = AnyRole | AnyBinding | ServiceAccount

export type AnyRole = Role | ClusterRole
export type AnyBinding = RoleBinding | ClusterRoleBinding

interface RbacObjectFields {
  /** The path of the object in its document; [] if it is the whole document. */
  path: Path
  metadata: ObjectMeta
  /** A template may add or remove parts, or a part could not be read: nothing can be said about the whole object. */
  incomplete: boolean
}

export interface Role extends RbacObjectFields {
  kind: 'Role'
  rules: PolicyRule[]
}

export interface ClusterRole extends RbacObjectFields {
  kind: 'ClusterRole'
  /** The rules in the file; with an aggregationRule the controller overwrites them. */
  rules: PolicyRule[]
  aggregationRule: AggregationRule | undefined
}

/** A rule of a role. Rules only grant: there is no deny, and no order. */
export interface PolicyRule {
  /** 0-based, in its role. */
  index: number
  path: Path
  verbs: string[]
  apiGroups: string[]
  resources: string[]
  resourceNames: string[]
  nonResourceURLs: string[]
  /** A template may add to it, or a part could not be read: what it allows is unknown. */
  incomplete: boolean
}

/** Converts plain lists to a `PolicyRule` without a source location. */
export const toPolicyRule = (rule: GrantedRule): PolicyRule => {
  const { verbs = [], apiGroups = [], resources = [], resourceNames = [], nonResourceURLs = [] } = rule
  const lists = { verbs: [...verbs], apiGroups: [...apiGroups], resources: [...resources] }
  return {
    index: 0,
    path: [],
    ...lists,
    resourceNames: [...resourceNames],
    nonResourceURLs: [...nonResourceURLs],
    incomplete: false,
  }
}

/** The string lists of a rule. The path of item `i` in `verbs` is [...rule.path, 'verbs', i]. */
export type RuleList = 'verbs' | 'apiGroups' | 'resources' | 'resourceNames' | 'nonResourceURLs'

export const ruleItemPath = (rule: PolicyRule, list: RuleList, index: number): Path => [...rule.path, list, index]

export interface AggregationRule {
  path: Path
  /** The ClusterRoles that any of them selects are aggregated. */
  clusterRoleSelectors: LabelSelector[]
  incomplete: boolean
}

export interface RoleBinding extends RbacObjectFields, Binding {
  kind: 'RoleBinding'
}

export interface ClusterRoleBinding extends RbacObjectFields, Binding {
  kind: 'ClusterRoleBinding'
}

interface Binding {
  subjects: Subject[]
  roleRef: RoleRef
}

export interface Subject {
  index: number
  path: Path
  /** "User", "Group", "ServiceAccount"; as written, "" if missing. */
  kind: string
  name: string
  /** "" if missing. */
  namespace: string
  /** "" if missing. */
  apiGroup: string
  incomplete: boolean
  /** It only matches the user if they are a certain IAM role or user. */
  isPossibleIdentity?: boolean
  /** Where a cloud gives the user this group or name. */
  membership?: { object: KubernetesObject; path: Path }
}

export interface RoleRef {
  path: Path
  /** Whether the key exists, even with {}. */
  given: boolean
  /** "Role" or "ClusterRole"; as written, "" if missing. */
  kind: string
  name: string
  /** "" if missing. */
  apiGroup: string
  incomplete: boolean
}

/** An object of the core group; only its name and annotations are checked. */
export interface ServiceAccount extends RbacObjectFields {
  kind: 'ServiceAccount'
}

/** An object that a label-permission webhook guards; only its labels and annotations are checked. */
export interface GuardedObject extends RbacObjectFields {
  kind: 'GuardedObject'
  /** Its kind in the file, such as "Mwan3Rule". */
  of: string
}

export type AnyObject = RbacObject | GuardedObject

export const isRoleModel = (model: AnyObject): model is AnyRole => model.kind === 'Role' || model.kind === 'ClusterRole'

export const isBindingModel = (model: AnyObject): model is AnyBinding =>
  model.kind === 'RoleBinding' || model.kind === 'ClusterRoleBinding'

/** An RBAC object with the object that it was read from. */
export interface LocatedObject<Model extends RbacObject = RbacObject> {
  object: KubernetesObject
  model: Model
  /** "Role shop/pod-reader", "ClusterRoleBinding ops". */
  title: string
  /** "" for cluster-scoped objects. */
  namespace: string
}

export type IndexedRole = LocatedObject<AnyRole>
export type IndexedBinding = LocatedObject<AnyBinding> & {
  /** Set if no object is this binding: it stands for an access policy of EKS, or for a member of system:masters. */
  cloudGrant?: 'policy' | 'masters'
}
