import { isAdminRequest } from '../../api/admin-request.ts'
import { schemaInVersion } from '../../objects/schema-terms.ts'
import { defineAnalyzer } from '../contract/analyzer.ts'
import { validateOnce } from '../contract/context.ts'
import { findPermissionDenial } from './allow/denial.ts'
import { createRbacContext, type RbacContext } from './analysis/rbac-context.ts'
import { removeSupersededFindings } from './analysis/sdewan/superseded.ts'
import { diffPermissions } from './diff/permission-changes.ts'
import { editing } from './editor/editing.ts'
import { hoverRequirements } from './editor/requirements-hover.ts'
import { indexUnguardedRbac } from './evaluate/deployed-index.ts'
import { createRbacExplainer } from './explain/explain.ts'
import { isDefaultRbacObject } from './model/default-roles.ts'
import { inferRbacKind, looksLikeRbac } from './model/kind-of.ts'
import { CLUSTER_SCOPED, RBAC_GROUP, RBAC_KINDS } from './model/names.ts'
import { readRbacRequestBody } from './model/read.ts'
import { schemas } from './model/schema.ts'
import { isGuardedObject, readGuardedObject } from './model/sdewan/guarded-object.ts'
import { resolveBucketNames } from './model/sdewan/names.ts'
import { applyRbacDefaults } from './model/stored.ts'
import { findAdminHolders } from './permissions/admin-holders.ts'
import { withCloudMembers } from './permissions/cloud-members.ts'
import { findPermissionHolders } from './permissions/holders.ts'
import { listUserPermissions } from './permissions/permissions.ts'
import { findRbacReferences } from './references.ts'
import { findRbacRisks } from './risks.ts'
import { annotationsOnWorkload } from './rules/annotation-without-effect.ts'
import { rules } from './rules/index.ts'
import { checkRequiredPermissions } from './rules/missing-permission.ts'
import { analyzeRbacObject } from './validate/analyze.ts'

const analyzeOnce = validateOnce(analyzeRbacObject)

/** The analyzer for roles, bindings and service accounts. */
export default defineAnalyzer<RbacContext>({
  id: 'rbac',
  title: 'RBAC',
  group: RBAC_GROUP,
  kinds: RBAC_KINDS,
  detection: {
    builtInKinds: [{ group: '', kinds: ['ServiceAccount'] }],
    furtherGroup: ({ bucketPermission }) => resolveBucketNames(bucketPermission).group,
    schemaVariant: object => (isGuardedObject(object) ? 'GuardedObject' : inferRbacKind(object)),
    words: ['roleRef', 'apiGroups', 'aggregationRule'],
    looksLike: looksLikeRbac,
  },
  rules,
  read(object, context) {
    if (isGuardedObject(object, context.bucketPermission))
      return { model: createRbacContext(object, readGuardedObject(object), context), findings: [] }
    const { model, findings: said } = analyzeOnce(object, context)
    const { findings, verdicts } = removeSupersededFindings(said, object, context)
    return { model: createRbacContext(object, model, context, verdicts), findings }
  },
  risks: findRbacRisks,
  editing,
  questions: {
    explain: createRbacExplainer,
    permissions: (objects, context, { user, groups }) =>
      listUserPermissions(user, groups, indexUnguardedRbac(objects, context), context),
    diff: diffPermissions,
    denial: findPermissionDenial,
    holders(objects, context, request) {
      const index = indexUnguardedRbac(objects, context)
      const draft = isAdminRequest(request)
        ? findAdminHolders(index, context.cluster)
        : findPermissionHolders(request, context, index)
      return withCloudMembers(draft, index)
    },
  },
  relations: {
    partitionKey: () => '',
    checkWorkload: (workload, deployed, version, runRule) =>
      runRule('rbac/missing-permission', () => checkRequiredPermissions(workload, deployed, version)),
    hoverWorkload: hoverRequirements,
    checkWorkloadAlone: (workload, version, runRule) =>
      runRule(annotationsOnWorkload.id, () => annotationsOnWorkload.run(workload, version)),
    references: findRbacReferences,
  },
  storage: {
    clusterScopedKinds: CLUSTER_SCOPED,
    isDefault: isDefaultRbacObject,
    applyDefaults(object, context) {
      if (isGuardedObject(object, context.bucketPermission)) return undefined
      const { model, findings } = analyzeRbacObject(object, context)
      const schema = schemaInVersion(schemas[model.kind], context.version)
      const isRejected = model.incomplete || findings.some(({ apiServer }) => apiServer?.fatal)
      return isRejected ? undefined : applyRbacDefaults(object, model, schema)
    },
    readBody: readRbacRequestBody,
  },
})
