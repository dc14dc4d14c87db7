/**
 * The fields and values of a Cilium policy that are evaluated or harmless (the types in pkg/policy/api in Cilium 1.20).
 * Anything else is a typo, or belongs to a newer version.
 */
import { editDistance, findNearestWord } from '../../../kubernetes/nearest.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { isUnsetNode } from '../../../objects/struct-reader.ts'
import { deref, fieldOf, fieldsOf } from '../../../yaml/fields.ts'
import type { Path } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { MappingNode, Node } from '../../../yaml/tree.ts'
import { holdsOnlyIf, type Truth } from '../../contract/truth.ts'
import { quoteValue } from '../../shared/quoting.ts'
import type { UnknownPart } from '../model.ts'

/** A struct's fields, or a test for the values of an enumeration. A list has the shape of its items. */
type Shape = Struct | ((value: string) => boolean)

type Struct = { readonly [key: string]: Shape }

/** Accepts any content, at any depth. */
const ANY: Shape = () => true

const anyIn = (...keys: string[]) => Object.fromEntries(keys.map(key => [key, ANY]))

const oneOf =
  (...values: string[]) =>
  (value: string) =>
    values.includes(value)

export const isKnownEntity = oneOf(
  ...['all', 'world', 'world-ipv4', 'world-ipv6', 'cluster', 'cluster-mesh', 'host', 'remote-node', 'kube-apiserver'],
  ...['ingress', 'init', 'health', 'unmanaged', 'none'],
)

const isProtocol = oneOf('', 'ANY', 'TCP', 'UDP', 'SCTP', 'VRRP', 'IGMP', 'GRE', 'IPIP', 'IPV6', 'ESP', 'AH')

const SELECTOR: Shape = {
  matchLabels: ANY,
  matchExpressions: { ...anyIn('key', 'values'), operator: oneOf('In', 'NotIn', 'Exists', 'DoesNotExist') },
}

const FQDN = anyIn('matchName', 'matchPattern')

/** These fields of toPorts configure a proxy. It filters requests, so their content cannot change a connection's verdict. */
export const PROXY_FIELDS = ['rules', 'serverNames', 'terminatingTLS', 'originatingTLS', 'listener']

const ruleShape = (prefix: string): Record<string, Shape> => ({
  ...anyIn(`${prefix}CIDR`),
  [`${prefix}Endpoints`]: SELECTOR,
  [`${prefix}Requires`]: SELECTOR,
  [`${prefix}Nodes`]: SELECTOR,
  [`${prefix}Entities`]: isKnownEntity,
  [`${prefix}CIDRSet`]: { ...anyIn('cidr', 'cidrGroupRef', 'except'), cidrGroupSelector: SELECTOR },
  [`${prefix}Groups`]: { aws: anyIn('labels', 'region', 'securityGroupsIds', 'securityGroupsNames') },
  toPorts: {
    ...anyIn(...PROXY_FIELDS),
    ports: { ...anyIn('port', 'endPort'), protocol: value => isProtocol(value.toUpperCase()) },
    rules: { ...anyIn('http', 'kafka', 'l7proto', 'l7'), dns: FQDN },
  },
  icmps: { fields: { type: ANY, family: oneOf('', 'IPv4', 'IPv6') } },
  authentication: { mode: oneOf('disabled', 'required', 'test-always-fail') },
})

const INGRESS_RULE = ruleShape('from')

const EGRESS_RULE: Shape = {
  ...ruleShape('to'),
  toFQDNs: FQDN,
  toServices: {
    k8sService: anyIn('serviceName', 'namespace'),
    k8sServiceSelector: { selector: SELECTOR, namespace: ANY },
  },
}

const SPEC: Shape = {
  ...anyIn('description', 'labels', 'log'),
  ...{ endpointSelector: SELECTOR, nodeSelector: SELECTOR, enableDefaultDeny: anyIn('ingress', 'egress') },
  ...{ ingress: INGRESS_RULE, ingressDeny: INGRESS_RULE, egress: EGRESS_RULE, egressDeny: EGRESS_RULE },
}

/** Cilium's examples used to have "description" next to "spec", where it is ignored. */
const POLICY: Shape = { ...anyIn('apiVersion', 'kind', 'metadata', 'status', 'description'), spec: SPEC, specs: SPEC }

export const listUnknownParts = ({ root, path }: KubernetesObject): UnknownPart[] => listInField(root, POLICY, path)

function listInField(node: Node | undefined, shape: Shape, path: Path): UnknownPart[] {
  const value = deref(node)
  if (value?.type !== 'sequence') return listInValue(value, shape, path)
  return value.items.flatMap((item, index) => listInValue(deref(item.value), shape, [...path, index]))
}

/** Skips wrong types and templated text, which the readers report as incomplete. */
function listInValue(node: ReturnType<typeof deref>, shape: Shape, path: Path): UnknownPart[] {
  if (typeof shape === 'function') {
    if (node?.type !== 'scalar' || isUnsetNode(node) || hasPlaceholder(node.text) || shape(node.text)) return []
    const field = path.findLast(step => typeof step === 'string')
    return [{ path, title: `the unknown value ${quoteValue(node.text)} in ${field}` }]
  }
  if (node?.type !== 'mapping') return []
  return fieldsOf(node).all.flatMap(({ key, value }) => {
    const fieldShape = Object.hasOwn(shape, key) && shape[key]
    if (fieldShape) return listInField(value, fieldShape, [...path, key])
    if (hasPlaceholder(key)) return []
    return {
      path: [...path, key],
      title: `the unknown field ${quoteValue(key)}`,
      typo: findFieldTypo(key, node, shape),
    }
  })
}

/** Finds the field that is at most two letters from `key`. Renaming needs a free name, and content that fits the field. */
function findFieldTypo(key: string, parent: MappingNode, struct: Struct): UnknownPart['typo'] {
  const meant = findNearestWord(key, Object.keys(struct))
  const shape = meant && struct[meant]
  if (!shape || editDistance(key.toLowerCase(), meant.toLowerCase(), 2) === undefined) return undefined
  const value = deref(fieldOf(parent, key)?.value)
  const fits = (typeof shape === 'function' || value?.type !== 'scalar') && listInField(value, shape, []).length === 0
  return { meant, canRename: fits && !fieldOf(parent, meant) }
}

export const isPartInside = (part: { path: Path }, path: Path): boolean =>
  path.every((step, i) => part.path[i] === step)

export const matchUnknownPart = ({ title }: Pick<UnknownPart, 'title'>): Truth => holdsOnlyIf(title, `${title} matches`)
