/** Matches the rules of an AuthorizationPolicy against one connection (pilot/pkg/security/authz/model in Istio). */

import { memoizeByObject } from '../../../../base/memoize.ts'
import { containsIp, parseCidr } from '../../../../kubernetes/cidr.ts'
import { FILES_NAMESPACE, FILES_NAMESPACE_REASON } from '../../../../objects/applied-to.ts'
import { canBecomeText, displayText, hasPlaceholder, PLACEHOLDER } from '../../../../yaml/placeholder.ts'
import { allHold, anyHolds, hasConditions, holdsOnlyIf, IF_FILLED_IN, type Truth } from '../../../contract/truth.ts'
import { formatShortList } from '../../../shared/quoting.ts'
import { listMeshFields, type MeshField, type MeshPolicy, type MeshRule } from '../../model/istio/read.ts'
import { mayContainPods } from '../doubts.ts'
import { addressesOfEndpoint, type Endpoint } from '../endpoint.ts'

/** What the source's certificate says. An unknown part is undefined. */
export interface Identity {
  title: string
  namespace: string | undefined
  account: string | undefined
}

/** A connection as the destination's proxy sees it. */
export interface MeshConnection {
  from: Endpoint
  /** Undefined without mTLS. */
  identity: Identity | undefined
  port: number
  isZtunnel: boolean
}

export interface MeshRuleResult {
  rule: MeshRule
  matches: Truth
  /** The fields that do not match, in the closest alternative of each clause. */
  failures: MeshField[]
  /** The field for which ztunnel omits the rule. */
  skippedFor?: MeshField
}

export function matchMeshRule(rule: MeshRule, policy: MeshPolicy, connection: MeshConnection): MeshRuleResult {
  const skippedFor = connection.isZtunnel && policy.action === 'ALLOW' && listMeshFields(rule).find(needsEnvoy)
  if (skippedFor) return { rule, matches: false, failures: [], skippedFor }
  const clauses = rule.clauses.map(alternatives => {
    const results = alternatives.map(fields => {
      const matches = fields.map(field => matchField(field, policy, connection))
      return { matches: allHold(matches), failures: fields.filter((_, i) => matches[i] === false) }
    })
    const closest = results.reduce((a, b) => (b.failures.length < a.failures.length ? b : a))
    return { matches: anyHolds(results.map(({ matches }) => matches)), failures: closest.failures }
  })
  return {
    rule,
    matches: allHold(clauses.map(({ matches }) => matches)),
    failures: clauses.flatMap(({ failures }) => failures),
  }
}

/** ztunnel only knows the ends of a connection. It has serviceAccounts as a field, but not as a key of "when". */
const needsEnvoy = ({ attribute, name }: MeshField): boolean =>
  !/^(?:source|destination)\./.test(attribute) || name === 'source.serviceAccount'

function matchField(field: MeshField, policy: MeshPolicy, connection: MeshConnection): Truth {
  // In a DENY rule, ztunnel takes each field that it does not know as a match.
  if (connection.isZtunnel && needsEnvoy(field)) return true
  const matches = anyHolds(field.values.map(value => matchValue(field, value, policy, connection)))
  if (!field.isNegated) return matches
  if (!hasConditions(matches)) return !matches
  return matches.map(({ on }) => ({ on, holds: () => `the request matches ${formatMeshField(field)}` }))
}

/** "methods: GET, POST" */
export const formatMeshField = ({ name, attribute, isNegated, values }: MeshField): string =>
  `${name}${isNegated && name === attribute ? ' other than' : ':'} ${formatShortList(values, displayText)}`

export const IDENTITY_ATTRIBUTES = [
  'source.principal',
  'source.namespace',
  'source.serviceAccount',
  'source.trustDomain',
]

function matchValue(field: MeshField, value: string, policy: MeshPolicy, connection: MeshConnection): Truth {
  const { attribute } = field
  const { from, identity, port, isZtunnel } = connection
  if (IDENTITY_ATTRIBUTES.includes(attribute))
    return identity !== undefined && matchPrincipal(toPrincipalPattern(attribute, value, policy, isZtunnel), identity)
  if (attribute === 'destination.port') return hasPlaceholder(value) ? IF_FILLED_IN : Number(value) === port
  if (attribute === 'source.ip') return hasPlaceholder(value) ? IF_FILLED_IN : matchAddress(value, from)
  const on = attribute.startsWith('request.auth.') ? "the request's token" : `the request's ${displayText(attribute)}`
  const isHttp = /^request\.(?!auth\.)/.test(attribute)
  return [{ on: isHttp ? 'the HTTP request' : on, holds: () => `the request matches ${formatMeshField(field)}` }]
}

/** Stands for any text in a pattern. Users write "*", which is literal in the middle of a principal. */
const WILDCARD = '\0'

const TRUST_DOMAIN = 'cluster.local'

function toPrincipalPattern(attribute: string, value: string, policy: MeshPolicy, isZtunnel: boolean): string {
  const pattern = value.replace(/^\*|\*$/, WILDCARD)
  if (attribute === 'source.principal') return pattern
  if (attribute === 'source.trustDomain') return `${pattern}/ns/${WILDCARD}`
  if (attribute === 'source.namespace')
    return `${TRUST_DOMAIN}/ns/${isZtunnel ? pattern : value.replaceAll('*', WILDCARD)}/sa/${WILDCARD}`
  const [account = '', namespace = policy.namespace] = value.split('/').reverse()
  return `${TRUST_DOMAIN}/ns/${namespace}/sa/${account}`
}

/** A name that no pattern has, for an unknown part of an identity. */
const UNLISTED = '?'

/** Istio reads "cluster.local" as the mesh's own trust domain. Any other one can be that domain, or another mesh. */
function matchPrincipal(pattern: string, { title, namespace, account }: Identity): Truth {
  const glob = pattern.replaceAll(WILDCARD, PLACEHOLDER)
  const fits = (domain: string, inNamespace: string, asAccount: string) =>
    canBecomeText(glob, `${domain}/ns/${inNamespace}/sa/${asAccount}`)
  if (fits(TRUST_DOMAIN, namespace ?? UNLISTED, account ?? UNLISTED)) return !hasPlaceholder(pattern) || IF_FILLED_IN
  const readPart = (part: RegExp) => part.exec(pattern)?.[1]?.replaceAll(WILDCARD, '') || UNLISTED
  const domain = fits(TRUST_DOMAIN, readPart(NAMESPACE_PART), readPart(ACCOUNT_PART))
    ? TRUST_DOMAIN
    : readPart(/^([^/]*)\/ns\//)
  const isPlaced = namespace !== undefined && namespace !== FILES_NAMESPACE
  const wanted = {
    namespace: isPlaced ? namespace : readPart(NAMESPACE_PART),
    account: account ?? readPart(ACCOUNT_PART),
  }
  if (!fits(domain, wanted.namespace, wanted.account)) return false
  const needs = (on: string, holds: string) => holdsOnlyIf(on, displayText(holds))
  const namespaceFact = namespace === undefined ? `the namespace of ${title}` : FILES_NAMESPACE_REASON
  return allHold([
    domain === TRUST_DOMAIN || needs("the mesh's trust domain", `the mesh's trust domain is ${domain}`),
    fits(domain, namespace ?? UNLISTED, wanted.account) ||
      needs(namespaceFact, `${title} is in namespace ${wanted.namespace}`),
    fits(domain, wanted.namespace, account ?? UNLISTED) ||
      needs(`the service account of ${title}`, `${title} has the service account ${wanted.account}`),
    !hasPlaceholder(pattern) || IF_FILLED_IN,
  ])
}

const NAMESPACE_PART = /\/ns\/([^/]*)/

const ACCOUNT_PART = /([^/]*)$/

function matchAddress(value: string, from: Endpoint): Truth {
  const cidr = parseCidr(value.includes('/') ? value : `${value}/${value.includes(':') ? 128 : 32}`)
  if (!cidr) return false
  const isInternet = from.type === 'address' && from.isInternet
  const addresses = isInternet ? [] : addressesOfEndpoint(from)
  if (addresses.length > 0) return addresses.some(ip => containsIp(cidr, ip))
  if (cidr.prefix === 0 && cidr.family === 4) return true
  const isPodNetwork = mayContainPods({ cidr, except: [] })
  const isPlausible = from.type === 'pod' ? isPodNetwork || from.hostNetwork : !(isInternet && isPodNetwork)
  return isPlausible && holdsOnlyIf(`the address of ${from.title}`, `the address of ${from.title} is in ${value}`)
}

/** Lists the sources that the rules name. A name keeps its wildcard, and the account is "*" for a whole namespace. */
export const listNamedSources = (policy: MeshPolicy): { namespace: string; account: string }[] =>
  listSourceFields(policy)
    .filter(({ attribute }) => IDENTITY_ATTRIBUTES.includes(attribute))
    .flatMap(({ attribute, values }) => values.map(value => toPrincipalPattern(attribute, value, policy, true)))
    .flatMap(pattern => {
      const [, namespace, account = '*'] =
        /\/ns\/([^/]+)(?:\/sa\/([^/]+))?/.exec(pattern.replaceAll(WILDCARD, '*')) ?? []
      return namespace === undefined || namespace === '*' ? [] : { namespace, account }
    })

/** Matches all fields of a policy that are about the source. */
export const matchSourceFields = (policy: MeshPolicy, connection: MeshConnection): Truth[] =>
  listSourceFields(policy).map(field => matchField(field, policy, connection))

export const isAboutSource = ({ attribute }: MeshField): boolean => attribute.startsWith('source.')

const listSourceFields = memoizeByObject(({ rules }: MeshPolicy) => rules.flatMap(listMeshFields).filter(isAboutSource))
