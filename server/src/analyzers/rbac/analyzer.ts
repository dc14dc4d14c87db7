import { defineAnalyzer } from '../analyzer.ts'
import { schemaOf } from '../schemas.ts'
import { permissionObstacle } from './allow/obstacle.ts'
import { analyze } from './analyze.ts'
import { isDefaultObject } from './default-roles.ts'
import { indexUnguarded } from './deployed-index.ts'
import { permissionChanges } from './diff/permission-changes.ts'
import { editing } from './editor/editing.ts'
import { rbacExplainer } from './explain/explain.ts'
import { looksLikeRbac, rbacKindOf } from './kind-of.ts'
import { CLUSTER_SCOPED, RBAC_GROUP, RBAC_KINDS } from './names.ts'
import { holdersOf } from './permissions/holders.ts'
import { permissionsOf } from './permissions/permissions.ts'
import { type RbacContext, rbacContextOf } from './rbac-context.ts'
import { readBody } from './read.ts'
import { rbacReferences } from './references.ts'
import { rbacRisks } from './risks.ts'
import { annotationsOnWorkload } from './rules/annotation-without-effect.ts'
import { rules } from './rules/index.ts'
import { isGuarded, readGuarded } from './sdewan/guarded-object.ts'
import { bucketNames } from './sdewan/names.ts'
import { withoutSuperseded } from './sdewan/superseded.ts'
import { applyRbacDefaults } from './stored.ts'

/** Roles, bindings and service accounts. */
export default defineAnalyzer<RbacContext>({
  id: 'rbac',
  title: 'RBAC',
  group: RBAC_GROUP,
  kinds: RBAC_KINDS,
  detection: {
    builtInKinds: [{ group: '', kinds: ['ServiceAccount'] }],
    furtherGroup: ({ bucketPermission }) => bucketNames(bucketPermission).group,
    schemaVariant: object => (isGuarded(object) ? 'GuardedObject' : rbacKindOf(object)),
    words: ['roleRef', 'apiGroups', 'aggregationRule'],
    looksLike: looksLikeRbac,
  },
  rules,
  read(object, context) {
    if (isGuarded(object, context.bucketPermission))
      return { model: rbacContextOf(object, readGuarded(object), context), findings: [] }
    const { model, findings: said } = analyze(object, context)
    const { findings, verdicts } = withoutSuperseded(said, object, context)
    return { model: rbacContextOf(object, model, context, verdicts), findings }
  },
  risks: rbacRisks,
  editing,
  questions: {
    explain: rbacExplainer,
    permissions: (objects, context, { user, groups }) =>
      permissionsOf(user, groups, indexUnguarded(objects, context), context),
    diff: permissionChanges,
    obstacle: permissionObstacle,
    holders: (objects, context, request) => holdersOf(request, context, indexUnguarded(objects, context)),
  },
  relations: {
    partitionKey: () => '',
    checkWorkloadAlone: annotationsOnWorkload.run,
    references: rbacReferences,
  },
  storage: {
    clusterScopedKinds: CLUSTER_SCOPED,
    isDefault: isDefaultObject,
    applyDefaults(object, context) {
      if (isGuarded(object, context.bucketPermission)) return undefined
      const { model, findings } = analyze(object, context)
      const schema = schemaOf('rbac', context.version, model.kind)
      const isRejected = model.incomplete || findings.some(({ apiServer }) => apiServer?.fatal)
      return schema && !isRejected ? applyRbacDefaults(object, model, schema) : undefined
    },
    readBody,
  },
})
