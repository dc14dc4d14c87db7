/** Says why a permission without an event may still be needed. */

import { USUAL_VERBS } from '../../../../api/answer-notes.ts'
import type { Definition } from '../../../../cluster/read-definition.ts'
import { findResourceInGroup } from '../../../../kubernetes/resources.ts'
import { findVirtualResource } from '../../../../kubernetes/well-known.ts'
import type { DroppingRule } from '../../../contract/usage.ts'
import { verbsThatBelongTogether } from '../../analysis/verbs.ts'
import type { PolicyRule } from '../../model/model.ts'
import type { LogEvidence } from './log-evidence.ts'
import type { RoleUsers } from './role-users.ts'

/** One verb on one item of a rule's resources. */
interface SinglePermission {
  rule: PolicyRule
  verb: string
  apiGroup: string
  /** With its subresource. */
  item: string
}

export interface ReasonContext extends LogEvidence {
  users: RoleUsers
  /** Whether a subject has sent a request with this verb to this resource, whichever role allowed it. */
  hasUse(verb: string, apiGroup: string, item: string): boolean
  /** Whether Kubernetes, a CRD in the files or an event shows that the resource has an endpoint. */
  isServed(apiGroup: string, item: string): boolean
  definitions: readonly Definition[]
}

interface UnknownReason {
  reason: string
  droppingRule?: DroppingRule
}

type FindReason = (permission: SinglePermission, context: ReasonContext) => string | UnknownReason | false | undefined

const STREAMS = ['pods/exec', 'pods/attach', 'pods/portforward']

const CONSTRAINED_IDENTITIES = [
  ['impersonate:user-info', 'users'],
  ['impersonate:serviceaccount', 'serviceaccounts'],
  ['impersonate:arbitrary-node', 'nodes'],
  ['impersonate:associated-node', 'nodes'],
] as const

/** kube-apiserver ends a watch after 30 to 60 minutes (--min-request-timeout). */
const LONGEST_WATCH = 3_600_000

/** In the order in which they are tried. */
const REASONS: readonly FindReason[] = [
  ({ apiGroup, item }) => (apiGroup + item).includes('*') && 'a wildcard also covers checks that have no event',
  ({ verb, apiGroup, item }) =>
    (!USUAL_VERBS.includes(verb) || item === 'nodes/proxy' || findVirtualResource(apiGroup, item) !== undefined) &&
    'it is checked without an event of its own',
  ({ apiGroup, item }, { isServed }) =>
    !isServed(apiGroup, item) && 'no CRD or event has the resource, so only access reviews may use it',
  (permission, context) => {
    const droppingRule = findDrop(permission, context)
    return droppingRule && { reason: `${nameDroppingRule(droppingRule)} it`, droppingRule }
  },
  findUsedPartner,
  ({ verb }, { hasReads }) =>
    !hasReads &&
    ['get', 'list', 'watch'].includes(verb) &&
    'the log has no get or list of anyone, so its export is filtered',
  findAdmissionCheck,
  ({ verb, apiGroup, item }, { spans, users }) =>
    spans.every(({ first, last }) => last - first < LONGEST_WATCH) &&
    (verb === 'watch' || (verb === 'list' && users.hasPermission('watch', apiGroup, item))) &&
    'the log spans less than an hour, and a watch can stay open that long',
  ({ rule }, { users }) =>
    rule.verbs.includes('*') &&
    CONSTRAINED_IDENTITIES.some(([verb, resource]) => users.hasPermission(verb, 'authentication.k8s.io', resource)) &&
    'a subject may use constrained impersonation, whose verbs are part of "*"',
  ({ verb }, { users }) => verb === 'get' && users.doubtOfGet,
  ({ verb, item }, { users, admissionChecks }) =>
    admissionChecks.some(
      ({ isReview, verbs, resources }) => isReview && verbs?.includes(verb) && resources?.includes(item),
    ) && users.doubtOfNamed,
]

export function findUnknownReason(permission: SinglePermission, context: ReasonContext): UnknownReason | undefined {
  for (const findReason of REASONS) {
    const reason = findReason(permission, context)
    if (reason) return typeof reason === 'string' ? { reason } : reason
  }
  return undefined
}

function findAdmissionCheck({ verb, item }: SinglePermission, { admissionChecks }: ReasonContext): string | undefined {
  const check = admissionChecks.find(
    ({ verbs, resources, isReview }) =>
      !isReview && (verbs?.includes(verb) ?? true) && (resources?.includes(item.replace(/\/.*/, '')) ?? true),
  )
  return check && `an admission policy in ${check.place} may check it without an event`
}

const nameDroppingRule = ({ index }: DroppingRule): string =>
  index === undefined ? 'no audit rule logs' : `audit rule ${index + 1} does not log`

function findDrop({ rule, verb, apiGroup, item }: SinglePermission, context: ReasonContext): DroppingRule | undefined {
  const { senders, grants } = context.users
  const [resource = '', subresource = ''] = item.split('/')
  const { namespaced } =
    findResourceInGroup(apiGroup, resource) ??
    context.definitions.find(defined => defined.group === apiGroup && defined.resource === resource) ??
    {}
  const namespaces = [
    ...(namespaced !== false || resource === 'namespaces' ? grants.map(grant => grant.namespace || undefined) : []),
    ...(namespaced ? [] : ['']),
  ]
  const target = { senders, verb, apiGroup, resource, subresource, names: rule.resourceNames }
  for (const namespace of new Set(namespaces)) {
    const droppingRule = context.findDroppingRule({ ...target, namespace })
    if (droppingRule) return droppingRule
  }
  return undefined
}

/** Lists the verbs whose requests can need this verb, each with the reason. */
function listPartners({ verb, apiGroup, item }: SinglePermission): [verb: string, reason: string][] {
  const [resource = '', subresource = ''] = item.split('/')
  const toPartners = (verbs: readonly string[], reason: string) =>
    verbs.filter(partner => partner !== verb).map((partner): [string, string] => [partner, reason])
  const together = verbsThatBelongTogether({ verb, resource, subresource, resourceRequest: true })
  const isStream = apiGroup === '' && STREAMS.includes(item) && ['get', 'create'].includes(verb)
  const isObject = subresource === ''
  return [
    ...toPartners(
      together,
      together.includes('watch') ? 'a client lists before it watches' : `clients use ${together.join(', ')} together`,
    ),
    ...(isStream ? toPartners(['get', 'create'], 'clients open the stream with either get or create') : []),
    ...(isObject && verb === 'create'
      ? toPartners(['update', 'patch'], 'an update or patch can create the object')
      : []),
    ...(isObject && verb === 'delete'
      ? toPartners(['update', 'patch'], 'changing ownerReferences can need delete')
      : []),
  ]
}

function findUsedPartner(permission: SinglePermission, context: ReasonContext): UnknownReason | undefined {
  const { apiGroup, item } = permission
  for (const [verb, reason] of listPartners(permission)) {
    if (context.hasUse(verb, apiGroup, item)) return { reason }
    const droppingRule = context.users.hasPermission(verb, apiGroup, item) && findDrop({ ...permission, verb }, context)
    if (droppingRule) return { reason: `${reason}, and ${nameDroppingRule(droppingRule)} ${verb}`, droppingRule }
  }
  return undefined
}
