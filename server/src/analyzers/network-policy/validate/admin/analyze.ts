import { API_VERSIONS } from '../../../../cluster/network-policy-kinds.ts'
import {
  AdminNetworkPolicy,
  BaselineAdminNetworkPolicy,
  ClusterNetworkPolicy,
} from '../../../../generated/validators.js'
import { formatNetwork, hasHostBits, parseCidr } from '../../../../kubernetes/cidr.ts'
import { subdomainName } from '../../../../kubernetes/name-rules.ts'
import type { KubernetesObject } from '../../../../objects/object.ts'
import { readObjectMeta } from '../../../../objects/object-meta.ts'
import { schemaInVersion } from '../../../../objects/schema-terms.ts'
import { createReader, isUnsetNode } from '../../../../objects/struct-reader.ts'
import { validateObjectMeta } from '../../../../objects/validate-object-meta.ts'
import type { FixPlan } from '../../../../yaml/change.ts'
import { deref } from '../../../../yaml/fields.ts'
import { nodeAt } from '../../../../yaml/locate.ts'
import type { CheckContext } from '../../../contract/context.ts'
import type { Finding } from '../../../contract/finding.ts'
import { typeHeaderFindings } from '../../../validation/cluster-header.ts'
import {
  type CustomRules,
  constraintFindings,
  fieldPatternOf,
  type Part,
  rejectedPartFinding,
} from '../../../validation/custom-resource.ts'
import { objectMetaFinding } from '../../../validation/object-meta-rejections.ts'
import { createDecodableFilter, findStructureProblems } from '../../../validation/structure.ts'
import { structureFindings } from '../../../validation/structure-findings.ts'
import { adminKindOf, adminSchemas } from '../../model/admin/schema.ts'
import { canonicalCidrFixes } from '../cidr-words.ts'
import { findMisplacedAdminKey, withPortFix } from './misplaced.ts'

const VALIDATORS = { ClusterNetworkPolicy, AdminNetworkPolicy, BaselineAdminNetworkPolicy }

/**
 * Returns all errors that kubectl and kube-apiserver report for an admin policy. The CRDs do not validate the content
 * of selectors.
 */
export function analyzeAdminPolicy(object: KubernetesObject, { version }: CheckContext): Finding[] {
  const kind = adminKindOf(object)
  const schema = schemaInVersion(adminSchemas[kind], version)
  const structureProblems = findStructureProblems(object.root, VALIDATORS[kind], schema)
  const isReadable = object.document.problems.length === 0
  const metadata = readObjectMeta(createReader(object.root, object.path))
  const metadataErrors = validateObjectMeta(metadata, { name: subdomainName, namespaced: false, version })
  const validationFindings = [
    ...metadataErrors.map(error => objectMetaFinding(error, kind)),
    ...constraintFindings(object, schema, RULES),
  ]
  return [
    ...typeHeaderFindings(object, { apiVersion: intendedApiVersion(object), kinds: [kind], former: {} }),
    ...structureProblems
      .flatMap(problem => structureFindings(object, problem, schema, findMisplacedAdminKey))
      .map(finding => withPortFix(object, finding)),
    ...(isReadable ? validationFindings.filter(createDecodableFilter(structureProblems, object)) : []),
  ]
}

/** Returns the intended apiVersion. The written version is kept if the kind has it, even if the API group is wrong. */
function intendedApiVersion(object: KubernetesObject): string {
  const knownVersions = API_VERSIONS[adminKindOf(object)]
  const writtenVersion = object.apiVersion?.split('/').at(-1)
  return knownVersions.find(known => known.endsWith(`/${writtenVersion}`)) ?? knownVersions[0]
}

/** Checks whether the policy uses v1beta1, which has stricter validation. */
export const isBetaAdminPolicy = (object: KubernetesObject): boolean => intendedApiVersion(object).endsWith('/v1beta1')

/** Validates a CIDR in `networks`. Only v1beta1 rejects host bits. */
function checkNetwork(part: Part, text: string): Finding | false {
  const cidr = parseCidr(text)
  if (!cidr?.strict || cidr.mapped)
    return rejectedPartFinding(
      part,
      'Invalid',
      'must be a range such as 192.0.2.0/24, without leading zeros or "::ffff:".',
    )
  if (!isBetaAdminPolicy(part.object) || !hasHostBits(cidr)) return false
  // The range and the single address allow different connections, so the author has to choose.
  const fixes = canonicalCidrFixes(cidr, part.path).map(fix => ({ ...fix, preferred: false }))
  return rejectedPartFinding(
    part,
    'Invalid',
    `must have no host bits. For the range, use ${formatNetwork(cidr)}.`,
    fixes,
  )
}

const DOMAIN = /^(?:\*\.)?(?:[a-zA-Z\d](?:[-\w]*[a-zA-Z\d])?\.)+[a-zA-Z\d](?:[-\w]*[a-zA-Z\d])?\.?$/

/** Before v1beta1, the pattern of the CRDs has "A-z", which also contains characters such as "_". */
const ALPHA_DOMAIN = /^(?:\*\.)?(?:[A-z\d](?:[-\w]*[a-zA-Z\d])?\.)+[A-z\d](?:[-\w]*[a-zA-Z\d])?\.?$/

/** Custom validations, keyed by `fieldPatternOf`. */
const CHECKS = new Map<string, (part: Part, text: string) => Finding | false>(
  Object.entries({
    'metadata.name': (part, name) => {
      const fix: FixPlan = { title: 'Change to "default"', changes: [{ op: 'set', path: part.path, value: 'default' }] }
      const isOther = adminKindOf(part.object) === 'BaselineAdminNetworkPolicy' && name !== 'default'
      return (
        isOther &&
        rejectedPartFinding(part, 'Invalid', 'must be "default", because a cluster has only one such policy.', [fix])
      )
    },
    'networks.[]': checkNetwork,
    'domainNames.[]': (part, text) =>
      !(isBetaAdminPolicy(part.object) ? DOMAIN : ALPHA_DOMAIN).test(text) &&
      rejectedPartFinding(part, 'Invalid', 'must be a name such as example.com or *.example.com.'),
    'destinationPort.range': part => {
      const range = createReader(part.node, part.path)
      const start = range.integer('start') ?? -Infinity
      const end = range.integer('end') ?? Infinity
      const isInvalid = start >= end && !range.incomplete()
      return isInvalid && rejectedPartFinding(part, 'Invalid', 'must start below its end. For one port, use "number".')
    },
    'egress.[]': part =>
      hasAny(part, ['to'], ['networks', 'nodes', 'domainNames']) &&
      hasAny(part, ['protocols', 'ports'], ['destinationNamedPort', 'namedPort']) &&
      rejectedPartFinding(
        part,
        'Invalid',
        'has a named port and a peer other than pods. Only pods have named ports, so use a number.',
      ),
  }),
)

/** Whether an item of one of the lists certainly has one of the fields. */
function hasAny({ node, schema }: Part, lists: readonly string[], fields: readonly string[]): boolean {
  return lists.some(key => {
    const list = deref(nodeAt(node, [key]))
    if (list?.type !== 'sequence' || list.open || !schema.properties?.[key]) return false
    return list.items.some(({ value }) => fields.some(field => createReader(value, []).given(field)))
  })
}

const RULES: CustomRules = {
  synonyms: new Map(Object.entries({ allow: 'Accept', accept: 'Allow' })),
  check(part) {
    const { path, node } = part
    const check = CHECKS.get(fieldPatternOf(path))
    const finding = !isUnsetNode(node) && check?.(part, node.type === 'scalar' ? node.text : '')
    return finding ? [finding] : []
  },
}
