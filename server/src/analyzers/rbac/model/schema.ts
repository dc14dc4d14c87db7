import { labelSelectorSchema } from '../../../objects/label-selector-schema.ts'
import { objectMeta } from '../../../objects/object-meta-schema.ts'
import {
  boolSchema,
  enumSchema,
  listSchema,
  type Schema,
  structSchema,
  textListSchema,
  textSchema,
} from '../../../objects/schema-terms.ts'
import type { RbacObject } from './model.ts'
import { SUBJECT_WORDS } from './names.ts'

const rule = structSchema(
  'Grants every listed verb on every listed resource of every listed group. Rules are additive; there are no deny rules.',
  {
    apiGroups: textListSchema(
      'API groups without a version: "apps", "batch". "" is the core group (pods, secrets, services).',
      'The name of a group, or "*" for every group.',
    ),
    resources: textListSchema(
      'Lowercase plural names. "pods" does not include "pods/log"; "pods/*" matches nothing.',
      '"pods", "pods/log", "*/scale" (that subresource of any resource), "*" (everything, including subresources).',
    ),
    verbs: textListSchema(
      'Allowed verbs: get, list, watch, create, update, patch, delete, deletecollection. No verb includes another.',
      'A lowercase verb, or "*" for every verb.',
    ),
    resourceNames: textListSchema(
      'Names of objects, compared literally. A missing or empty list allows any name. Requests that create an object or delete a collection have no name, so they never match a listed name. A list or watch request matches only if it selects the name with a field selector on metadata.name.',
      'The name of an object; wildcards are not supported.',
    ),
    nonResourceURLs: textListSchema(
      'Paths of non-resource URLs, such as /healthz or /metrics. They work only in a ClusterRole that a ClusterRoleBinding grants. The same rule cannot also have "resources".',
      'A path, a prefix that ends with "*", or "*" for every path.',
    ),
  },
)

const rules = listSchema(
  'The granted permissions. A request is allowed if a single rule matches its verb, API group, resource and name.',
  rule,
)

const aggregationRule = structSchema(
  'Aggregates the rules of other ClusterRoles. A controller overwrites "rules" with them.',
  {
    clusterRoleSelectors: listSchema(
      'Selectors of ClusterRoles. A ClusterRole is aggregated if any of the selectors matches it.',
      labelSelectorSchema('Selects ClusterRoles by their labels; {} selects every ClusterRole.'),
    ),
  },
)

const subject = structSchema('Who the role is granted to.', {
  kind: enumSchema('The kind of subject.', SUBJECT_WORDS),
  name: textSchema(
    'The name of the user, group or service account. It is compared literally; wildcards are not supported.',
  ),
  namespace: textSchema("The namespace of a ServiceAccount. In a RoleBinding, it defaults to the binding's namespace."),
  apiGroup: textSchema(
    'Default: rbac.authorization.k8s.io for User and Group, "" for ServiceAccount. No other value is valid.',
  ),
})

const roleRef = (kinds: Readonly<Record<string, string>>): Schema =>
  structSchema('The granted role. Immutable: for another role, create another binding.', {
    apiGroup: textSchema('Default: rbac.authorization.k8s.io, without a version. No other value is valid.'),
    kind: enumSchema('The kind of the role.', kinds),
    name: textSchema('The name of the role.'),
  })

const CLUSTER_ROLE = { ClusterRole: 'A cluster-scoped role.' }
const ROLES = {
  Role: "A role in the binding's own namespace.",
  ClusterRole: "A cluster-scoped role, here limited to the binding's namespace.",
}

const binding = (kinds: Readonly<Record<string, string>>): Record<string, Schema> => ({
  roleRef: roleRef(kinds),
  subjects: listSchema(
    'Users, groups and service accounts that get the role. If the list is missing or empty, no one gets the role.',
    subject,
  ),
})

const reference = structSchema('A reference to another object.', {
  name: textSchema('The name of the object.'),
  namespace: textSchema('The namespace of the object.'),
  kind: textSchema('The kind of the object.'),
  apiVersion: textSchema('The API version of the object.'),
  fieldPath: textSchema('A part of the object.'),
  resourceVersion: textSchema('The resource version of the object.'),
  uid: textSchema('The UID of the object.'),
})

const RBAC_V1 = 'rbac.authorization.k8s.io/v1'

interface Described {
  apiVersion: string
  description: string
  fields: Record<string, Schema>
}

const KINDS: Readonly<Record<RbacObject['kind'], Described>> = {
  Role: {
    apiVersion: RBAC_V1,
    description: 'Permissions in one namespace. Takes effect through a RoleBinding in the same namespace.',
    fields: { rules },
  },
  ClusterRole: {
    apiVersion: RBAC_V1,
    description:
      'A set of permissions. A ClusterRoleBinding grants them in the whole cluster. A RoleBinding grants them only in its own namespace.',
    fields: { rules, aggregationRule },
  },
  RoleBinding: {
    apiVersion: RBAC_V1,
    description: 'Grants a Role or ClusterRole to subjects, in its own namespace.',
    fields: binding(ROLES),
  },
  ClusterRoleBinding: {
    apiVersion: RBAC_V1,
    description: 'Grants a ClusterRole to subjects, in all namespaces and for cluster-scoped resources.',
    fields: binding(CLUSTER_ROLE),
  },
  ServiceAccount: {
    apiVersion: 'v1',
    description: 'An identity for processes in pods: the user system:serviceaccount:<namespace>:<name>.',
    fields: {
      automountServiceAccountToken: boolSchema('Whether its token is mounted into pods automatically. Default: true.'),
      imagePullSecrets: listSchema(
        'Secrets for pulling the images of pods that use this service account.',
        structSchema('A Secret in the same namespace.', { name: textSchema('The name of the Secret.') }),
      ),
      secrets: listSchema(
        'Secrets that pods with this service account can use. The list is enforced only if the annotation kubernetes.io/enforce-mountable-secrets is "true".',
        reference,
      ),
    },
  },
}

function schemaFor(kind: RbacObject['kind']): Schema {
  const { apiVersion, description, fields } = KINDS[kind]
  return structSchema(description, {
    apiVersion: textSchema(apiVersion),
    kind: textSchema(kind),
    metadata: objectMeta,
    ...fields,
  })
}

/** An object that a label-permission webhook guards is a custom resource, whose own fields are unknown. */
const guarded: Schema = {
  type: ['object', 'null'],
  description:
    'A custom resource whose writes an admission webhook checks. To write it, a user needs a role whose permission annotation allows the value of its label.',
  properties: {
    apiVersion: textSchema('The group and version of the custom resource.'),
    kind: textSchema('The kind of this custom resource, such as Mwan3Rule.'),
    metadata: objectMeta,
  },
}

/** k8s.io/api/rbac/v1/types.go, core/v1/types.go */
export const schemas: Readonly<Record<RbacObject['kind'] | 'GuardedObject', Schema>> = {
  Role: schemaFor('Role'),
  ClusterRole: schemaFor('ClusterRole'),
  RoleBinding: schemaFor('RoleBinding'),
  ClusterRoleBinding: schemaFor('ClusterRoleBinding'),
  ServiceAccount: schemaFor('ServiceAccount'),
  GuardedObject: guarded,
}
