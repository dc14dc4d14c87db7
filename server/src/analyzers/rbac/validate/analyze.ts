import { ClusterRole, ClusterRoleBinding, Role, RoleBinding, ServiceAccount } from '../../../generated/validators.js'
import { pathSegmentName, subdomainName } from '../../../kubernetes/name-rules.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { schemaInVersion } from '../../../objects/schema-terms.ts'
import { validateObjectMeta } from '../../../objects/validate-object-meta.ts'
import type { ServerContext } from '../../contract/context.ts'
import { type Finding, MAX_FINDINGS } from '../../contract/finding.ts'
import { type ServedAs, typeHeaderFindings } from '../../validation/cluster-header.ts'
import { nullLabelFindings } from '../../validation/label-without-value.ts'
import { objectMetaFinding } from '../../validation/object-meta-rejections.ts'
import { selectorFinding } from '../../validation/selector-rejections.ts'
import { createDecodableFilter, findStructureProblems } from '../../validation/structure.ts'
import { structureFindings } from '../../validation/structure-findings.ts'
import { inferRbacKind, isRbacKindCertain } from '../model/kind-of.ts'
import { isBindingModel, isRoleModel, type RbacObject } from '../model/model.ts'
import { CLUSTER_SCOPED, RBAC_GROUP, RBAC_KINDS } from '../model/names.ts'
import { readRbac } from '../model/read.ts'
import { schemas } from '../model/schema.ts'
import type { AnyRbacError } from './faults.ts'
import { findMisplacedRbacKey } from './misplaced.ts'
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
  const previousModel = context.old && readRbac(context.old)
  const initialModel = readRbac(object)
  const schema = schemaInVersion(schemas[initialModel.kind], version)
  const structureProblems = findStructureProblems(object.root, VALIDATORS[initialModel.kind], schema)
  const isDecodable = structureProblems.every(({ type }) => type !== 'Decode')
  // If a field cannot be decoded, read the object again, marked as incomplete.
  const model = isDecodable ? initialModel : readRbac(object, false)
  const metadataRules = {
    name: model.kind === 'ServiceAccount' ? subdomainName : pathSegmentName,
    namespaced: !CLUSTER_SCOPED.some(kind => kind === model.kind),
    version,
    ...(previousModel && { old: previousModel.metadata }),
  }
  const validationFindings = [
    ...validateObjectMeta(model.metadata, metadataRules).map(error =>
      objectMetaFinding(error, verdictWordOf(model.kind)),
    ),
    ...errorsOf(model, previousModel, version).slice(0, MAX_FINDINGS).map(toFinding),
  ]
  const selectors = model.kind === 'ClusterRole' ? (model.aggregationRule?.clusterRoleSelectors ?? []) : []
  return {
    model: isReadable ? model : { ...model, incomplete: true },
    findings: [
      ...typeHeaderFindings(object, servedAs(object)),
      ...structureProblems.flatMap(problem => structureFindings(object, problem, schema, findMisplacedRbacKey)),
      ...validationFindings.filter(createDecodableFilter(structureProblems, object)),
      ...selectors.flatMap(selector => nullLabelFindings(object, selector, 'ClusterRoles')),
    ],
  }
}

const VALIDATORS = { Role, ClusterRole, RoleBinding, ClusterRoleBinding, ServiceAccount }

const verdictWordOf = (kind: RbacObject['kind']): string => (kind === 'ServiceAccount' ? 'service account' : kind)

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
  const inferredKind = inferRbacKind(object)
  if (inferredKind === 'ServiceAccount') return { apiVersion: 'v1', kinds: [inferredKind], former: {} }
  const isOnlyPossibleKind = object.kind === undefined && isRbacKindCertain(object.root)
  const otherKinds = RBAC_KINDS.filter(kind => kind !== inferredKind)
  return {
    apiVersion: `${RBAC_GROUP}/v1`,
    kinds: isOnlyPossibleKind ? [inferredKind] : [inferredKind, ...otherKinds],
    former: REMOVED_API_VERSIONS,
  }
}
