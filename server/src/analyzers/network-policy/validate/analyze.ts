import { NetworkPolicy as validate } from '../../../generated/validators.js'
import { isGateEnabled } from '../../../kubernetes/feature-gates.ts'
import { subdomainName } from '../../../kubernetes/name-rules.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { isFieldOf, schemaInVersion } from '../../../objects/schema-terms.ts'
import { createReader } from '../../../objects/struct-reader.ts'
import { validateObjectMeta } from '../../../objects/validate-object-meta.ts'
import { validateSelector } from '../../../objects/validate-selector.ts'
import { nodeAt } from '../../../yaml/locate.ts'
import type { ServerContext } from '../../contract/context.ts'
import { type Finding, MAX_FINDINGS } from '../../contract/finding.ts'
import { type ServedAs, typeHeaderFindings } from '../../validation/cluster-header.ts'
import { objectMetaFinding } from '../../validation/object-meta-rejections.ts'
import { selectorFinding } from '../../validation/selector-rejections.ts'
import { createDecodableFilter, findStructureProblems } from '../../validation/structure.ts'
import { structureFindings } from '../../validation/structure-findings.ts'
import type { NetworkPolicy, Peer } from '../model/model.ts'
import { readLatestNetworkPolicy, readNetworkPolicy } from '../model/read.ts'
import { networkPolicySchema, peer } from '../model/schema.ts'
import type { NetworkPolicyError } from './faults.ts'
import { findMisplacedNetworkKey } from './misplaced.ts'
import { networkErrorToFinding } from './rejections.ts'
import { validateNetworkPolicy } from './validate.ts'
import type { PeerValidationOptions } from './validate-peers.ts'
import { cidrWarnings, listPolicyCidrs } from './warnings.ts'

const SERVED: ServedAs = {
  apiVersion: 'networking.k8s.io/v1',
  kinds: ['NetworkPolicy'],
  former: { 'extensions/v1beta1': '1.16' },
}

/** Since this version kube-apiserver warns about CIDR ranges that later versions reject. */
const WARNS_OF_CIDRS: Minor = 33
/** Since this version kube-apiserver validates the values of matchExpressions. */
const CHECKS_SELECTOR_VALUES: Minor = 26

/**
 * Reads and validates a policy. Returns the model with all errors of kubectl and kube-apiserver, or with their warnings
 * if they accept it.
 */
export function analyzeNetworkPolicy(
  object: KubernetesObject,
  context: ServerContext,
): { model: NetworkPolicy; findings: Finding[] } {
  const { version } = context
  const schema = schemaInVersion(networkPolicySchema, version)
  const structureProblems = findStructureProblems(object.root, validate, schema)
  const previousVersion = context.old && readOld(context.old)
  const isEndPortEnabled = previousVersion?.usesEndPort || isGateEnabled('NetworkPolicyEndPort', version, context.gates)
  const isFullyDecoded =
    structureProblems.every(({ type }) => type !== 'Decode') && object.document.problems.length === 0
  const canUseCachedModel = isFullyDecoded && isEndPortEnabled
  const model = canUseCachedModel
    ? object.memo(readLatestNetworkPolicy)
    : readNetworkPolicy(object.root, { path: object.path, complete: isFullyDecoded, endPort: isEndPortEnabled })
  const metadataRules = {
    name: subdomainName,
    namespaced: true,
    version,
    ...(previousVersion && { old: previousVersion.policy.metadata }),
  }
  const toFindingOfCause = (error: ValidationError) =>
    error.fault === 'peer-empty' && hasOnlyUnknownFields(error.peer, object)
      ? asConsequence(toFinding(error))
      : toFinding(error)
  const validationFindings = [
    ...validateObjectMeta(model.metadata, metadataRules).map(error => objectMetaFinding(error, 'NetworkPolicy')),
    ...validateNetworkPolicy(model, optionsFor(context, previousVersion)).slice(0, MAX_FINDINGS).map(toFindingOfCause),
  ]
  const findings = [
    ...typeHeaderFindings(object, SERVED),
    ...structureProblems.flatMap(problem => structureFindings(object, problem, schema, findMisplacedNetworkKey)),
    ...validationFindings.filter(createDecodableFilter(structureProblems, object)),
  ]
  const isAccepted = !findings.some(({ apiServer }) => apiServer?.fatal)
  const warnings = isAccepted && version >= WARNS_OF_CIDRS ? cidrWarnings(model) : []
  return { model, findings: [...findings, ...warnings] }
}

type ValidationError = ReturnType<typeof validateNetworkPolicy>[number]

/** Checks whether a peer is only empty after the server has dropped its unknown fields. */
function hasOnlyUnknownFields({ path }: Peer, object: KubernetesObject): boolean {
  const keys = createReader(nodeAt(object.root, path.slice(object.path.length)), path).keys()
  return keys.some(key => !isFieldOf(peer, key))
}

/**
 * Lowers the error for an empty peer to a hint, because its unknown field is already reported. Drops the fixes, which
 * would allow more than the author wrote.
 */
const asConsequence = (finding: Finding): Finding => ({
  ...finding,
  severity: 'hint',
  tags: ['consequence'],
  message: 'kube-apiserver rejects the policy: this peer has no known field.',
  fixes: [],
})

const toFinding = (error: ValidationError): Finding =>
  isPolicyError(error) ? networkErrorToFinding(error) : selectorFinding(error)

const SELECTOR_FAULTS = ['label-key', 'label-value', 'operator-unknown', 'values-missing', 'values-forbidden']

const isPolicyError = (error: ValidationError): error is NetworkPolicyError => !SELECTOR_FAULTS.includes(error.fault)

interface Old {
  policy: NetworkPolicy
  usesEndPort: boolean
}

function readOld(object: KubernetesObject): Old {
  const policy = readLatestNetworkPolicy(object)
  const rules = [...policy.ingress, ...policy.egress]
  return { policy, usesEndPort: rules.some(({ ports }) => ports.some(({ endPort }) => endPort !== undefined)) }
}

/** ValidationOptionsForNetworking: a newer check does not reject values that the object had before. */
function optionsFor({ version, gates }: ServerContext, old: Old | undefined): PeerValidationOptions {
  const oldSelectorInvalid =
    old !== undefined && validateSelector(old.policy.podSelector, '', { values: true }).length > 0
  return {
    selectorValues: version >= CHECKS_SELECTOR_VALUES && !oldSelectorInvalid,
    strictCidrs: isGateEnabled('StrictIPCIDRValidation', version, gates),
    oldCidrs: new Set(old ? listPolicyCidrs(old.policy).map(({ text }) => text) : []),
  }
}
