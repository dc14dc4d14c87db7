import { objectMeta } from '../../../objects/object-meta-schema.ts'
import {
  boolSchema,
  enumSchema,
  listSchema,
  sinceVersion,
  structSchema,
  textListSchema,
  textSchema,
} from '../../../objects/schema-terms.ts'
import { LEVEL_WORDS, STAGE_WORDS } from './levels.ts'

const stage = enumSchema('Stage name, case-sensitive.', STAGE_WORDS)

/** The fields of an entry of `resources`. */
export const entryFields = {
  group: textSchema(
    'API group without a version: "apps", "rbac.authorization.k8s.io". A missing or empty group means only the core group. In Kubernetes 1.36 and later, "*" means all groups.',
  ),
  resources: textListSchema(
    'Plural resource names. A missing or empty list matches all resources and subresources of the group. "pods" does not include "pods/log".',
    '"pods", "pods/log", "pods/*" (pods and all its subresources), "*/status" (this subresource of any resource), "*" (everything).',
  ),
  resourceNames: textListSchema(
    'Object names, compared literally. "" matches requests without a name (list, most create requests). Needs "resources".',
    'Object name. Wildcards are not supported.',
  ),
}

export const ruleFields = {
  level: enumSchema('How much is logged for the requests that match this rule.', LEVEL_WORDS),
  users: textListSchema(
    'User names. A missing or empty list matches all users, and requests without a user.',
    'User name. Wildcards are not supported.',
  ),
  userGroups: textListSchema(
    'Group names. The user must be in at least one of these groups. A missing or empty list matches any group.',
    'Group name. Wildcards are not supported.',
  ),
  verbs: textListSchema(
    'API verbs (get, list, watch, create, update, patch, delete, deletecollection), or lowercase HTTP methods for non-resource requests. A missing or empty list matches all verbs.',
    'Verb. Wildcards are not supported, not even "*".',
  ),
  resources: listSchema(
    'API resources. A rule with "resources" or "namespaces" never matches a non-resource request.',
    structSchema('Resources of one API group.', entryFields),
  ),
  namespaces: textListSchema(
    'Namespaces, compared literally. "" matches requests without a namespace: for cluster-scoped resources, and lists over all namespaces.',
    'Namespace name. Wildcards are not supported.',
  ),
  nonResourceURLs: textListSchema(
    'URL paths of non-resource requests ("/healthz", "/version", discovery).',
    'A path, a path prefix that ends in "*", or "*" for all paths.',
  ),
  omitStages: listSchema('Stages that this rule does not log, in addition to the top-level omitStages.', stage),
  omitManagedFields: sinceVersion(
    '1.23',
    boolSchema('Omits metadata.managedFields from the logged bodies. Overrides the top-level omitManagedFields.'),
  ),
}

const rule = structSchema(
  'A rule. The first rule whose conditions all match decides how a request is logged.',
  ruleFields,
)

export const policyFields = {
  apiVersion: textSchema('audit.k8s.io/v1. The older v1beta1 and v1alpha1 were removed in Kubernetes 1.24.'),
  kind: textSchema(
    'Policy. Not a cluster object: kube-apiserver reads it from the file that --audit-policy-file names.',
  ),
  rules: listSchema(
    'Rules, tried from top to bottom. The first rule whose conditions all match decides how a request is logged, and later rules are ignored. A request that no rule matches is not logged.',
    rule,
  ),
  omitStages: listSchema(
    'Stages that are not logged, whichever rule matches. A rule can omit further stages with its own omitStages.',
    stage,
  ),
  omitManagedFields: sinceVersion('1.23', boolSchema('Omits metadata.managedFields from the logged bodies.')),
  metadata: objectMeta,
}

/** k8s.io/apiserver/pkg/apis/audit/v1/types.go */
export const auditPolicySchema = structSchema(
  'Which requests kube-apiserver logs, and in how much detail (--audit-policy-file).',
  policyFields,
)
