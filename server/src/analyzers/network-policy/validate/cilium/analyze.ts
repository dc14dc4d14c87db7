/**
 * Finds the mistakes for which kubectl or kube-apiserver rejects a Cilium policy. rejections.ts finds the mistakes for
 * which the Cilium agent rejects it.
 */
import { distinctBy } from '../../../../base/distinct-by.ts'
import { listAnd, listOr } from '../../../../base/wording.ts'
import { API_VERSIONS, CILIUM_KINDS } from '../../../../cluster/network-policy-kinds.ts'
import { CiliumPolicy } from '../../../../generated/validators.js'
import { parseCidr } from '../../../../kubernetes/cidr.ts'
import { subdomainName } from '../../../../kubernetes/name-rules.ts'
import { isDns1123Subdomain } from '../../../../kubernetes/names.ts'
import { findNearestWord } from '../../../../kubernetes/nearest.ts'
import type { KubernetesObject } from '../../../../objects/object.ts'
import { readObjectMeta } from '../../../../objects/object-meta.ts'
import { type Schema, schemaAt, schemaInVersion } from '../../../../objects/schema-terms.ts'
import { createReader, isUnsetNode } from '../../../../objects/struct-reader.ts'
import { validateObjectMeta } from '../../../../objects/validate-object-meta.ts'
import { validateLabels } from '../../../../objects/validate-selector.ts'
import type { Change, FixPlan } from '../../../../yaml/change.ts'
import { deref } from '../../../../yaml/fields.ts'
import { nodeAt } from '../../../../yaml/locate.ts'
import { formatPath, type Path } from '../../../../yaml/path.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import type { CheckContext } from '../../../contract/context.ts'
import type { Finding } from '../../../contract/finding.ts'
import { typeHeaderFindings } from '../../../validation/cluster-header.ts'
import {
  constraintFindings,
  fieldPatternOf,
  type Part,
  rejectedPartFinding,
} from '../../../validation/custom-resource.ts'
import { objectMetaFinding } from '../../../validation/object-meta-rejections.ts'
import { selectorFinding } from '../../../validation/selector-rejections.ts'
import { createDecodableFilter, findStructureProblems } from '../../../validation/structure.ts'
import { structureFindings } from '../../../validation/structure-findings.ts'
import { CILIUM_VERSION, ciliumSchema, ICMP_TYPES } from '../../model/cilium/schema.ts'
import { networkPolicySchema } from '../../model/schema.ts'
import { findMisplacedCiliumKey } from './misplaced.ts'

export const isClusterWide = ({ kind }: KubernetesObject): boolean => kind === 'CiliumClusterwideNetworkPolicy'

export function analyzeCiliumPolicy(object: KubernetesObject, { version }: CheckContext): Finding[] {
  const metadata = readObjectMeta(createReader(object.root, object.path))
  const metadataErrors =
    object.document.problems.length === 0
      ? validateObjectMeta(metadata, { name: subdomainName, namespaced: !isClusterWide(object), version })
      : []
  const [apiVersion] = API_VERSIONS.CiliumNetworkPolicy
  return [
    ...typeHeaderFindings(object, { apiVersion, kinds: CILIUM_KINDS.kinds, former: {} }),
    ...metadataErrors.map(error => objectMetaFinding(error, object.kind ?? '')),
    ...validateAgainstSchema(object, schemaInVersion(ciliumSchema, version)),
  ]
}

/** Validates a policy against the CRD. What may belong to another version of Cilium is only a warning. */
export function validateAgainstSchema(object: KubernetesObject, schema = ciliumSchema): Finding[] {
  const problems = findStructureProblems(object.root, CiliumPolicy, schema)
  const structure = problems.flatMap(problem => structureFindings(object, problem, schema, findMisplacedCiliumKey))
  const isReadable = object.document.problems.length === 0
  const constraints = isReadable ? constraintFindings(object, schema, { check, synonyms: SYNONYMS }) : []
  // An unknown field can be what its parent seems to lack.
  const parents = new Set(problems.map(({ path }) => formatPath([...object.path, ...path.slice(0, -1)])))
  const remaining = constraints
    .filter(createDecodableFilter(problems, object))
    .filter(({ at }) => !parents.has(formatPath(at.path)))
  // `check` runs after the schema's constraints, and has the better message for a value that breaks both.
  const distinct = distinctBy(remaining.toReversed(), ({ at, apiServer }) => apiServer?.path ?? at).toReversed()
  return [...structure, ...distinct].map(finding =>
    mayBeOfOtherVersion(finding, object) ? toVersionWarning(finding) : finding,
  )
}

const SYNONYMS = new Map(Object.entries({ doesexist: 'Exists', equals: 'In', internet: 'world' }))

const listFieldNames = ({ properties = {}, items }: Schema): string[] => [
  ...Object.entries(properties).flatMap(([key, field]) => [key, ...listFieldNames(field)]),
  ...(items ? listFieldNames(items) : []),
]

const KNOWN_FIELDS = new Set([ciliumSchema, networkPolicySchema].flatMap(listFieldNames))

/**
 * Checks whether an unknown field or value may exist in another version of Cilium. It does not if it is a typo, a field
 * of another place or of NetworkPolicy, or inside metadata or a label selector, which Kubernetes defines.
 */
function mayBeOfOtherVersion({ apiServer, at }: Finding, object: KubernetesObject): boolean {
  const path = at.path.slice(object.path.length)
  if (path[0] === 'metadata' || isInSelector(path)) return false
  const key = String(path.at(-1))
  if (apiServer?.type === 'Forbidden') return true
  if (apiServer?.type === 'UnknownField') {
    const siblings = Object.keys(schemaAt(ciliumSchema, path.slice(0, -1))?.properties ?? {})
    return !KNOWN_FIELDS.has(key) && findNearestWord(key, siblings) === undefined
  }
  const value = deref(nodeAt(object.root, path))
  if (apiServer?.type !== 'NotSupported' || value?.type !== 'scalar') return false
  return findNearestWord(value.text, Object.keys(schemaAt(ciliumSchema, path)?.['x-values'] ?? {})) === undefined
}

const isInSelector = (path: Path): boolean =>
  path.some((_, i) => schemaAt(ciliumSchema, [...path.slice(0, i), 'matchLabels']) !== undefined)

/** The warning has no `apiServer`, so the policy stays in the answers. */
const toVersionWarning = ({ apiServer: _, message, fixes = [], ...finding }: Finding): Finding => ({
  ...finding,
  severity: 'warning',
  message: `With Cilium ${CILIUM_VERSION}, ${message}`,
  fixes: fixes.map(fix => ({ ...fix, preferred: false })),
})

function check(part: Part): Finding[] {
  const { node, path, object } = part
  if (isUnsetNode(node) || path[object.path.length] === 'metadata') return []
  if (path.length === object.path.length) return checkHasSpec(part)
  const checkPart = CHECKS.get(fieldPatternOf(path)) ?? CHECKS.get(String(path.at(-1)))
  return [checkPart?.(part, node.type === 'scalar' ? node.text : '') || []].flat()
}

type Check = (part: Part, text: string) => Finding | Finding[] | false

const invalid = (part: Part, reason: string, fixes: FixPlan[] = []) =>
  rejectedPartFinding(part, 'Invalid', reason, fixes)

const createFix = (title: string, change: Change): FixPlan[] => [{ title, preferred: true, changes: [change] }]

/** Lists which of the keys a mapping has. Returns undefined if a template can add or remove some. */
function listGivenKeys({ node, path }: Part, keys: readonly string[]): string[] | undefined {
  const reader = createReader(node, path)
  return reader.incomplete() || reader.keys().some(hasPlaceholder) ? undefined : keys.filter(key => reader.given(key))
}

const needsExactlyOne =
  (...keys: string[]) =>
  (part: Part): Finding | false => {
    const given = listGivenKeys(part, keys)
    if (given === undefined || given.length === 1) return false
    return invalid(part, given.length === 0 ? `needs ${listOr(keys)}.` : `can only have one of ${listAnd(given)}.`)
  }

/** Mirrors the CRD's CEL rule. An unknown field can be the spec that seems to be missing. */
function checkHasSpec(part: Part): Finding[] {
  const keys = createReader(part.node, part.path).keys()
  const lacksSpec = listGivenKeys(part, ['spec', 'specs'])?.length === 0
  return lacksSpec && keys.every(key => schemaAt(ciliumSchema, [key])) ? [invalid(part, 'needs spec or specs.')] : []
}

const SECTION_KEYS = ['ingress', 'egress', 'ingressDeny', 'egressDeny']

const checkSpec: Check = part =>
  needsExactlyOne('endpointSelector', 'nodeSelector')(part) ||
  (listGivenKeys(part, SECTION_KEYS)?.length === 0 &&
    invalid(part, `needs ${listOr(SECTION_KEYS)}. To deny all, write "ingress: [{}]".`))

const checkCidr: Check = (part, text) => {
  if (parseCidr(text)) return false
  const address = `${text}/${text.includes(':') ? 128 : 32}`
  const change: Change = { op: 'set', path: part.path, value: address }
  const fixes = parseCidr(address) ? createFix(`Change to "${address}"`, change) : []
  return invalid(part, 'must be a range with a prefix length, such as 192.0.2.7/32.', fixes)
}

const isNamePattern = (text: string): boolean => /^[-\w*][-\w*.]*$/.test(text) && !text.includes('..')

const checkNamePattern: Check = (part, text) =>
  !isNamePattern(text) &&
  invalid(part, 'must be a DNS name, which can contain "*". It is no URL or regular expression.')

const checkName: Check = (part, text) => {
  if (!isNamePattern(text)) return invalid(part, 'must be a DNS name such as example.com, without a scheme or port.')
  const fixes = createFix('Rename to "matchPattern"', { op: 'rename', path: part.path, to: 'matchPattern' })
  return text.includes('*') && invalid(part, 'cannot contain "*". Use matchPattern.', fixes)
}

/** The CRD's pattern is only half anchored: it accepts what starts with a number or ends with a name. */
const checkPort: Check = (part, text) =>
  !/^\d|[a-z](?:-?\d)*$/i.test(text) && invalid(part, 'must be a number or a name. For all ports, use "0".')

const checkIcmpType: Check = (part, text) => {
  const isNumber = part.node.type === 'scalar' && typeof part.node.value === 'number'
  if (isNumber || (/^\d+$/.test(text) && Number(text) <= 255) || Object.hasOwn(ICMP_TYPES, text)) return false
  const name = findNearestWord(text, Object.keys(ICMP_TYPES))
  const fixes = name ? createFix(`Change to "${name}"`, { op: 'set', path: part.path, value: name }) : []
  return rejectedPartFinding(part, 'NotSupported', 'must be a number, or a name such as EchoRequest.', fixes)
}

const checkLabelValues: Check = ({ node, path, object }) => {
  const labels = createReader(nodeAt(object.root, path.slice(object.path.length, -1)), []).textMap('matchLabels')
  const errors = node.type === 'mapping' ? validateLabels(labels, path, '') : []
  return errors
    .filter(({ fault }) => fault === 'label-value')
    .map(error => selectorFinding({ ...error, path: formatPath(error.at.path.slice(object.path.length)) }))
}

const checkRequires: Check = part =>
  part.node.type === 'sequence' &&
  part.node.items.length > 0 &&
  rejectedPartFinding(part, 'Forbidden', 'must be empty, because Cilium 1.19 removed it.')

/** The CRD's patterns and unions, keyed by the last two steps of a field's path, or by the last one. */
const CHECKS = new Map(
  Object.entries<Check>({
    spec: checkSpec,
    'specs.[]': checkSpec,
    matchLabels: checkLabelValues,
    fromRequires: checkRequires,
    toRequires: checkRequires,
    ...Object.fromEntries(['fromCIDR.[]', 'toCIDR.[]', 'except.[]', '[].cidr'].map(field => [field, checkCidr])),
    'fromCIDRSet.[]': needsExactlyOne('cidr', 'cidrGroupRef', 'cidrGroupSelector'),
    'toCIDRSet.[]': needsExactlyOne('cidr', 'cidrGroupRef', 'cidrGroupSelector'),
    '[].cidrGroupRef': (part, text) =>
      !isDns1123Subdomain(text) && invalid(part, 'must be the name of a CiliumCIDRGroup.'),
    '[].matchName': checkName,
    '[].matchPattern': checkNamePattern,
    'serverNames.[]': checkNamePattern,
    '[].port': checkPort,
    '[].protocol': (part, text) =>
      /^icmp/i.test(text) && invalid(part, 'cannot be ICMP. Use "icmps" instead of "toPorts".'),
    '[].rules': needsExactlyOne('http', 'dns'),
    '[].type': checkIcmpType,
  }),
)
