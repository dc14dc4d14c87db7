/**
 * Reads who EKS lets in: the ConfigMap aws-auth, and access entries. The reader of Terraform writes its entries in the form of
 * AWS Controllers for Kubernetes (ACK), so there is one form for both.
 */

import { areNodeGroups, EKS_API_VERSION } from '../base/cloud-grants.ts'
import type { KubernetesObject } from '../objects/object.ts'
import type { StructReader } from '../objects/struct-reader.ts'
import { createReader, structAt } from '../objects/struct-reader.ts'
import { deref } from '../yaml/fields.ts'
import { nodeAt } from '../yaml/locate.ts'
import { parseDocument } from '../yaml/parse/parse-document.ts'
import type { Path } from '../yaml/path.ts'
import { canBecomeText, elidePlaceholders, hasPlaceholder, PLACEHOLDER } from '../yaml/placeholder.ts'

/** An IAM role or user, with the names that it has in the cluster. */
export interface CloudIdentity {
  object: KubernetesObject
  path: Path
  /** Its ARN, with "…" for each unknown part, or the expression that gives the ARN: "aws_iam_role.admin". */
  principal: string
  /** "" for the default. A placeholder stands for a session's name. */
  username: string
  groups: readonly { name: string; path: Path }[]
  policies: readonly AccessPolicy[]
  isFromAwsAuth: boolean
}

export interface AccessPolicy {
  /** "AmazonEKSViewPolicy" */
  name: string
  /** [""] for the whole cluster. A name can end in "*". */
  namespaces: readonly string[]
  path: Path
}

/** What one object says about the users of its cluster. */
export interface CloudAccess {
  identities: readonly CloudIdentity[]
  /** Set for a cluster, and true if it has the authentication mode "API". */
  ignoresAwsAuth?: boolean
  /** True if a part of aws-auth is invalid, or is filled in by a template. */
  isIncomplete?: boolean
  /** The parser's message for an invalid list. */
  problem?: string | undefined
}

export function readCloudAccess(object: KubernetesObject): CloudAccess | undefined {
  const { kind, apiVersion, root, path } = object
  if (kind === 'ConfigMap') return isAwsAuth(object) ? readAwsAuth(object) : undefined
  if (apiVersion !== EKS_API_VERSION) return undefined
  const spec = structAt(createReader(root, path), 'spec')
  if (kind === 'AccessEntry') return { identities: readAccessEntry(object, spec) }
  const ignoresAwsAuth = structAt(spec, 'accessConfig').text('authenticationMode') === 'API'
  return kind === 'Cluster' ? { identities: [], ignoresAwsAuth } : undefined
}

function isAwsAuth({ root, path }: KubernetesObject): boolean {
  const metadata = structAt(createReader(root, path), 'metadata')
  return metadata.text('name') === 'aws-auth' && canBecomeText(metadata.text('namespace') || PLACEHOLDER, 'kube-system')
}

/** EKS rejects such a group in an entry, so "system:masters" makes no admin there. */
const RESERVED_NAME = /^(?:system|eks|aws|amazon|iam):/

/** An entry of another type is for nodes. */
function readAccessEntry(object: KubernetesObject, spec: StructReader): CloudIdentity[] {
  if (!['', 'STANDARD'].includes(spec.text('type'))) return []
  const policies = spec.structs('accessPolicies').map(policy => {
    const scope = structAt(policy, 'accessScope')
    const namespaces = scope.text('type') === 'namespace' ? scope.texts('namespaces') : ['']
    return { name: policy.text('policyARN').replace(/.*\//, ''), namespaces, path: policy.path }
  })
  const principal = elidePlaceholders(spec.text('principalARN'))
  const groups = readGroups(spec, 'kubernetesGroups').filter(({ name }) => !RESERVED_NAME.test(name))
  return [
    { object, path: spec.path, principal, username: spec.text('username'), groups, policies, isFromAwsAuth: false },
  ]
}

const readGroups = (owner: StructReader, key: string) =>
  owner.texts(key).map((name, index) => ({ name, path: [...owner.path, key, index] }))

/** In aws-auth, such an ARN matches no session. */
const ROLE_WITH_PATH = /:role\/[^/…]+\//

function readAwsAuth(object: KubernetesObject): CloudAccess {
  const lists = ['mapRoles', 'mapUsers'].map(key => ({ key, ...readMappings(object, key) }))
  const identities = lists
    .flatMap(({ key, items }) => {
      const writtenArns = Array.from(readWrittenList(object, key).matchAll(ARN_LINE), ([, arn = '']) => arn.trim())
      return items.map((item, index) =>
        readMapping(object, item, writtenArns.length === items.length ? writtenArns[index] : undefined),
      )
    })
    .filter(({ principal }) => principal !== '' && !ROLE_WITH_PATH.test(principal))
    .filter(({ groups }) => !areNodeGroups(groups.map(({ name }) => name)))
  return {
    identities,
    isIncomplete: lists.some(({ isIncomplete }) => isIncomplete),
    problem: lists.find(({ problem }) => problem)?.problem,
  }
}

const ARN_LINE = /^[ -]*(?:role|user)arn: *["']?([^\n"']*)/gim

/** Returns a list with its variables as they are written. */
function readWrittenList({ root, document, rendered }: KubernetesObject, key: string): string {
  const node = deref(nodeAt(root, ['data', key]))
  return node && !rendered ? document.text.slice(node.start, node.end) : ''
}

/** The authenticator decodes an item as JSON, which ignores the case of keys. */
function readMapping(object: KubernetesObject, item: StructReader, writtenArn: string | undefined): CloudIdentity {
  const findKey = (...names: string[]) => item.keys().find(key => names.includes(key.toLowerCase())) ?? ''
  const arn = elidePlaceholders(item.text(findKey('rolearn', 'userarn')))
  const username = item.text(findKey('username'))
  // Only its variable or its user name tells a role with an unknown name from another.
  const variable = arn.endsWith('…') ? /(?:\$\{?\w+\}?|\{\{[^{}]*\}\})$/.exec(writtenArn ?? '')?.[0] : undefined
  const hint = variable ?? (arn.endsWith('…') ? elidePlaceholders(username) : '')
  const principal = arn === '…' ? hint || arn : arn + (hint && `(${hint})`)
  const groups = readGroups(item, findKey('groups'))
  return { object, path: item.path, principal, username, groups, policies: [], isFromAwsAuth: true }
}

/** A ConfigMap has the list as a text. The paths of its items go on inside that text. */
function readMappings({ root, path }: KubernetesObject, key: string) {
  const node = deref(nodeAt(root, ['data', key]))
  const document = node?.type === 'scalar' ? parseDocument(node.text) : undefined
  const list = document ? document.root : node
  // What the parser recovers from an invalid text is only a guess.
  const items = list?.type === 'sequence' && !document?.problems.length ? list.items : []
  const readers = items.map(({ value }, index) => createReader(value, [...path, 'data', key, index]))
  const isUnknown = list?.type !== 'sequence' && node?.type === 'scalar' && hasPlaceholder(node.text)
  const hasUnknownItem = readers.some(item => item.keys().length === 0 || item.texts('groups').some(hasPlaceholder))
  const problem = document?.problems[0]?.message
  return { items: readers, isIncomplete: isUnknown || hasUnknownItem || problem !== undefined, problem }
}

/** Returns the identities that count in one cluster. An entry wins over aws-auth. */
export function mergeCloudAccess(sources: readonly CloudAccess[]): CloudIdentity[] {
  const identities = sources.flatMap(source => source.identities)
  const entries = identities.filter(({ isFromAwsAuth }) => !isFromAwsAuth)
  const modes = sources.flatMap(({ ignoresAwsAuth }) => ignoresAwsAuth ?? [])
  if (modes.length > 0 && !modes.includes(false)) return entries
  const names = new Set(entries.map(({ principal }) => normalizeArn(principal)))
  return identities.filter(({ principal, isFromAwsAuth }) => !isFromAwsAuth || !names.has(normalizeArn(principal)))
}

/** A session's ARN has the name of its role without the role's path, and so has aws-auth. IAM ignores the case of names. */
const normalizeArn = (arn: string): string =>
  arn
    .toLowerCase()
    .replace(/^arn:([^:]*):sts::([^:]*):assumed-role\/([^/]*).*/, 'arn:$1:iam::$2:role/$3')
    .replace(/(:(?:role|user)\/).*\//, '$1')

/** Whether a user name, an ARN or the ARN of a session means this identity. An unknown account is taken to be the user's. */
export function isNameOfIdentity(user: string, { principal, username }: CloudIdentity): boolean {
  if (user === principal) return true
  const arn = normalizeArn(principal)
  // A session's name alone can be anyone's.
  if (/\w/.test(username) && canBecomeText(username, user)) return true
  return /:(?:role|user)\/[^…]+$/.test(arn) && canBecomeText(toArnPattern(arn), normalizeArn(user))
}

/** Whether an ARN can be that of an identity whose name the files do not decide. */
export function mayBeNameOfIdentity(user: string, { principal }: CloudIdentity): boolean {
  const pattern = principal.startsWith('arn:') ? toArnPattern(normalizeArn(principal)) : PLACEHOLDER
  return user.startsWith('arn:') && canBecomeText(pattern, normalizeArn(user))
}

const toArnPattern = (arn: string): string => arn.replace(/…(?:\(.*?\))?/g, PLACEHOLDER)

/** Whether two principals differ only in an account that one of them leaves unknown. */
export function mayBeSamePrincipal(a: string, b: string): boolean {
  const withoutAccount = (arn: string) => normalizeArn(arn).replace(/^arn:[^:]*:iam::[^:]*/, '')
  return a !== b && [a, b].some(arn => /^arn:[^/]*…[^/]*:/.test(arn)) && withoutAccount(a) === withoutAccount(b)
}
