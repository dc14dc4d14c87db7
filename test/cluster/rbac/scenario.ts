/** Roles and bindings, and the requests to ask about them. */

export interface Rule {
  readonly verbs: readonly string[]
  readonly apiGroups?: readonly string[]
  readonly resources?: readonly string[]
  readonly resourceNames?: readonly string[]
  readonly nonResourceURLs?: readonly string[]
}

export interface Selector {
  readonly matchLabels?: Readonly<Record<string, string>>
  readonly matchExpressions?: readonly { key: string; operator: 'In' | 'NotIn'; values: readonly string[] }[]
}

export interface Subject {
  readonly kind: string
  readonly name: string
  readonly namespace?: string
}

/** Without its apiVersion, which is the same for all. */
export interface RbacObject {
  readonly kind: 'Role' | 'ClusterRole' | 'RoleBinding' | 'ClusterRoleBinding'
  readonly metadata: { name: string; namespace?: string; labels?: Readonly<Record<string, string>> }
  readonly rules?: readonly Rule[] | null
  readonly aggregationRule?: { readonly clusterRoleSelectors: readonly Selector[] }
  readonly roleRef?: { readonly kind: string; readonly name: string }
  readonly subjects?: readonly Subject[]
}

/** It has either a resource or a path. */
export interface AccessRequest {
  readonly user: string
  readonly groups?: string[]
  readonly verb: string
  readonly apiGroup?: string
  readonly resource?: string
  readonly subresource?: string
  readonly name?: string
  readonly namespace?: string
  readonly path?: string
}

export interface Scenario {
  readonly objects: readonly RbacObject[]
  readonly requests: readonly AccessRequest[]
}

export const NAMESPACES = ['shop', 'lab']

/** Bindings can refer to a role of this name, which is neither in the files nor in the cluster. */
export const MISSING_ROLE = 'missing'

export const CUSTOM_GROUP = 'example.com'

export const RBAC_GROUP = 'rbac.authorization.k8s.io'

export const toManifest = ({ roleRef, ...object }: RbacObject): object => ({
  apiVersion: `${RBAC_GROUP}/v1`,
  ...object,
  ...(roleRef && { roleRef: { apiGroup: RBAC_GROUP, ...roleRef } }),
})

/** A YAML stream. The first line keeps kubectl from reading it as a stream of JSON. */
export const formatObjects = (objects: readonly RbacObject[]): string =>
  objects.map(object => `---\n${JSON.stringify(toManifest(object))}\n`).join('')

/** In this order, "create name=..." matches only requests without a subresource. */
const PARTS = ['subresource', 'name', 'resource', 'apiGroup', 'namespace', 'path', 'user', 'groups'] as const

export const formatRequest = (request: AccessRequest): string =>
  [request.verb, ...PARTS.flatMap(part => (request[part]?.length ? `${part}=${request[part]}` : []))].join(' ')
