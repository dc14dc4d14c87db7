import { ClusterRole, ClusterRoleBinding, Role, RoleBinding, ServiceAccount } from '../../generated/validators.js'
import { pathSegmentName, subdomainName } from '../../kubernetes/name-rules.ts'
import type { Minor } from '../../kubernetes/version.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { validateObjectMeta } from '../../objects/validate-object-meta.ts'
import type { ServerContext } from '../context.ts'
import { type Finding, MAX_FINDINGS } from '../finding.ts'
import { schemaOfKind } from '../schemas.ts'
import { type ServedAs, typeHeaderFindings } from '../validation/cluster-header.ts'
import { nullLabelFindings } from '../validation/label-without-value.ts'
import { objectMetaFinding } from '../validation/object-meta-rejections.ts'
import { selectorFinding } from '../validation/selector-rejections.ts'
import { createDecodableFilter, findStructureProblems } from '../validation/structure.ts'
import { structureFindings } from '../validation/structure-findings.ts'
import type { AnyRbacError } from './faults.ts'
import { inferRbacKind, isRbacKindCertain } from './kind-of.ts'
import { findMisplacedRbacKey } from './misplaced.ts'
import { isBindingModel, isRoleModel, type RbacObject } from './model.ts'
import { CLUSTER_SCOPED, RBAC_GROUP, RBAC_KINDS } from './names.ts'
import { readRbac } from './read.ts'
import { rbacErrorToFinding } from './rejections.ts'
import { validateBinding } from './validate-binding.ts'
import { validateRole } from './validate-role.ts'

/** The first version that validates the values of matchExpressions. */
const CHECKS_SELECTOR_VALUES: Minor = 26

/**
 * Parses an RBAC object into its model, and returns every error that kubectl and kube-apiserver would report for it.
 */
export function analyzeRbacObject(
  object: KubernetesObject,
  context: ServerContext,
): { model: RbacObject; findings: Finding[] } {
  const { version } = context
  const isReadable = object.document.problems.length === 0
  const old = context.old && readRbac(context.old)
  const guess = readRbac(object)
  const schema = schemaOfKind('rbac', version, guess.kind)
  const structure = findStructureProblems(object.root, VALIDATORS[guess.kind], schema)
  const isDecodable = structure.every(({ type }) => type !== 'Decode')
  const model = isDecodable ? guess : readRbac(object, false)
  const rules = {
    name: model.kind === 'ServiceAccount' ? subdomainName : pathSegmentName,
    namespaced: !CLUSTER_SCOPED.some(kind => kind === model.kind),
    version,
    ...(old && { old: old.metadata }),
  }
  const invalid = [
    ...validateObjectMeta(model.metadata, rules).map(error => objectMetaFinding(error, wordFor(model.kind))),
    ...errorsOf(model, old, version).slice(0, MAX_FINDINGS).map(toFinding),
  ]
  const selectors = model.kind === 'ClusterRole' ? (model.aggregationRule?.clusterRoleSelectors ?? []) : []
  return {
    model: isReadable ? model : { ...model, incomplete: true },
    findings: [
      ...typeHeaderFindings(object, servedAs(object)),
      ...structure.flatMap(problem => structureFindings(object, problem, schema, findMisplacedRbacKey)),
      ...invalid.filter(createDecodableFilter(structure, object)),
      ...selectors.flatMap(selector => nullLabelFindings(object, selector, 'ClusterRoles')),
    ],
  }
}

const VALIDATORS = { Role, ClusterRole, RoleBinding, ClusterRoleBinding, ServiceAccount }

const wordFor = (kind: RbacObject['kind']): string => (kind === 'ServiceAccount' ? 'service account' : kind)

function errorsOf(model: RbacObject, old: RbacObject | undefined, version: Minor): AnyRbacError[] {
  if (isRoleModel(model)) return validateRole(model, { selectorValues: version >= CHECKS_SELECTOR_VALUES })
  if (!isBindingModel(model)) return []
  const before = old && isBindingModel(old) ? old : undefined
  return validateBinding(model, before).map(error => ({ of: 'rbac', error }))
}

const toFinding = ({ of, error }: AnyRbacError): Finding =>
  of === 'rbac' ? rbacErrorToFinding(error) : selectorFinding(error)

/** API versions that were removed in Kubernetes 1.22. */
const REMOVED_API_VERSIONS = { [`${RBAC_GROUP}/v1beta1`]: '1.22', [`${RBAC_GROUP}/v1alpha1`]: '1.22' }

/** The apiVersion and kinds that are valid for an object; without a kind, its fields determine the expected one. */
function servedAs(object: KubernetesObject): ServedAs {
  const suggestion = inferRbacKind(object)
  if (suggestion === 'ServiceAccount') return { apiVersion: 'v1', kinds: [suggestion], former: {} }
  const isSuggested = object.kind === undefined && isRbacKindCertain(object.root)
  const others = RBAC_KINDS.filter(kind => kind !== suggestion)
  return {
    apiVersion: `${RBAC_GROUP}/v1`,
    kinds: isSuggested ? [suggestion] : [suggestion, ...others],
    former: REMOVED_API_VERSIONS,
  }
}
