import { memoize } from '../../../base/memoize.ts'
import { defaultRulesAt, defaultSubjectsOf } from '../../../kubernetes/default-roles.ts'
import { userOfAccount } from '../../../kubernetes/identities.ts'
import { isBuiltInGroup } from '../../../kubernetes/resources.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import type { ObjectMeta } from '../../../objects/object-meta.ts'
import type { RequestAttributes } from '../../../request/model/normalize.ts'
import { type AggregationRule, type AnyRole, isBindingModel, type LocatedObject } from './model.ts'
import { readRbac } from './read.ts'

/** A role that every cluster has, so that files need not contain it. */
export interface DefaultRole {
  model: AnyRole
  /** Its subjects in every cluster: "User system:kube-proxy", "Group system:authenticated". */
  subjects: readonly string[]
}

const AGGREGATE = 'rbac.authorization.k8s.io/aggregate-to-'

/** Maps each aggregated default role to the role that it is itself aggregated into. */
const AGGREGATED: ReadonlyMap<string, string | undefined> = new Map([
  ['admin', undefined],
  ['edit', 'admin'],
  ['view', 'edit'],
])

/** view, edit and admin, each with the next weaker one, whose rules it includes. */
export const USER_FACING_ROLES: readonly { name: string; weaker: string | undefined }[] = [...AGGREGATED.keys()].map(
  (name, i, names) => ({ name, weaker: names[i + 1] }),
)

/** Returns a version's default roles, keyed by "ClusterRole NAME" or "Role NAMESPACE/NAME". */
export const defaultRolesAt: (version: Minor) => ReadonlyMap<string, DefaultRole> = memoize(version => {
  const roles = Array.from(AGGREGATED, ([name, above]) =>
    defaultRole(name, above, version, { aggregationRule: aggregating(name) }),
  )
  for (const [name, rules] of defaultRulesAt(version)) {
    const above = name.startsWith('system:aggregate-to-') ? name.slice('system:aggregate-to-'.length) : undefined
    const withPlace = rules.map((rule, index) => ({ ...rule, index, path: [], incomplete: false }))
    roles.push(defaultRole(name, above, version, { rules: withPlace }))
  }
  return new Map(roles)
})

/** Builds one of the built-in roles of Kubernetes, with its default subjects, as an entry of `defaultRolesAt`. */
function defaultRole(
  /** "NAME" or "NAMESPACE/NAME". */
  key: string,
  aggregationTarget: string | undefined,
  version: Minor,
  parts: Pick<Partial<AnyRole & { aggregationRule: AggregationRule }>, 'rules' | 'aggregationRule'>,
): [string, DefaultRole] {
  const [name = '', namespace = ''] = key.split('/').reverse()
  const labels = new Map([['kubernetes.io/bootstrapping', 'rbac-defaults']])
  if (aggregationTarget !== undefined) labels.set(`${AGGREGATE}${aggregationTarget}`, 'true')
  const metadata = { ...createBareMetadata(name, namespace), labels }
  const commonFields = { path: [], metadata, rules: [], incomplete: false }
  const model: AnyRole =
    namespace === ''
      ? { ...commonFields, kind: 'ClusterRole', aggregationRule: undefined, ...parts }
      : { ...commonFields, kind: 'Role', ...parts }
  return [`${model.kind} ${key}`, { model, subjects: defaultSubjectsOf(key, version) }]
}

/** The metadata of a role or binding that no file has. */
export const createBareMetadata = (name: string, namespace: string): ObjectMeta => ({
  path: [],
  name,
  namespace,
  generateName: '',
  uid: '',
  labels: new Map(),
  annotations: new Map(),
  finalizers: [],
  ownerReferences: [],
  hasUnknownAnnotations: false,
  incomplete: false,
})

const aggregating = (name: string): AggregationRule => ({
  path: [],
  clusterRoleSelectors: [
    { path: [], matchLabels: new Map([[`${AGGREGATE}${name}`, 'true']]), matchExpressions: [], incomplete: false },
  ],
  incomplete: false,
})

/**
 * Checks whether an installed operator may have extended a default role to allow the request. Operators usually
 * aggregate rules for their custom resources into admin, edit and view.
 */
export const canOperatorsExtendRole = (
  { kind, metadata }: AnyRole,
  { resourceRequest, apiGroup }: RequestAttributes,
): boolean =>
  resourceRequest &&
  apiGroup !== '*' &&
  !isBuiltInGroup(apiGroup) &&
  kind === 'ClusterRole' &&
  AGGREGATED.has(metadata.name)

/** Whether every cluster creates a role with this name, in some version. */
export const isDefaultRoleName = (name: string): boolean =>
  name.startsWith('system:') || name === 'cluster-admin' || AGGREGATED.has(name)

/** Whether kube-apiserver has created this role or binding of a running cluster. */
export const isStoredDefault = ({ object, model: { metadata } }: Pick<LocatedObject, 'object' | 'model'>): boolean =>
  object.isFromLiveCluster === true && metadata.labels.get('kubernetes.io/bootstrapping') === 'rbac-defaults'

/** A default role, or a default binding to which no one has added a subject. */
export function isDefaultRbacObject(object: KubernetesObject, version: Minor): boolean {
  const model = readRbac(object)
  if (!isStoredDefault({ object, model })) return false
  if (!isBindingModel(model)) return true
  const { kind, name } = model.roleRef
  const defaultSubjects = defaultSubjectsOf(kind === 'Role' ? `${model.metadata.namespace}/${name}` : name, version)
  return model.subjects.every(({ kind, name, namespace }) =>
    defaultSubjects.includes(kind === 'ServiceAccount' ? `User ${userOfAccount(namespace, name)}` : `${kind} ${name}`),
  )
}

/**
 * Returns the weakest of view, edit and admin that this role is aggregated into. The stronger roles inherit its rules.
 */
export const findAggregationTarget = ({ kind, metadata }: AnyRole): string | undefined =>
  [...AGGREGATED.keys()].findLast(
    name => kind === 'ClusterRole' && metadata.labels.get(`${AGGREGATE}${name}`) === 'true',
  )
