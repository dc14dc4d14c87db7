/** Reads Istio's AuthorizationPolicy and PeerAuthentication (security/v1beta1 in istio/api). */

import { memoizeByObject } from '../../../../base/memoize.ts'
import { capitalize } from '../../../../base/wording.ts'
import { formatNamespacedName } from '../../../../objects/applied-to.ts'
import type { KubernetesObject } from '../../../../objects/object.ts'
import { readObjectMeta } from '../../../../objects/object-meta.ts'
import { type LabelSelector, readLabelSelector } from '../../../../objects/selectors.ts'
import { createReader, readSpec, type StructReader, structAt } from '../../../../objects/struct-reader.ts'
import type { Path } from '../../../../yaml/path.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'

export interface MeshPolicy {
  object: KubernetesObject
  /** "AuthorizationPolicy shop/db" */
  title: string
  namespace: string
  selector: LabelSelector
  /** ALLOW, DENY, CUSTOM or AUDIT, which also stands for a dry run. A PeerAuthentication has MTLS. */
  action: string
  /** The Gateways and Services whose proxies enforce it. With one of these, it selects no pod. */
  targets: { kind: string; name: string }[]
  rules: MeshRule[]
  /** The mTLS modes by port, and that of all other ports under "". */
  modes: ReadonlyMap<string, string>
  /** A part that Istio rejects, or that cannot be read: 'the unknown field "principal"'. */
  unreadPart: string | undefined
}

export interface MeshRule {
  index: number
  path: Path
  /** "from", "to" and each item of "when". Each needs one alternative whose fields all match. */
  clauses: MeshField[][][]
}

export interface MeshField {
  path: Path
  /** As it is written: "notNamespaces", or the key of an item of "when". */
  name: string
  /** Its key in "when": "source.namespace". */
  attribute: string
  isNegated: boolean
  values: string[]
}

/** The attribute of each field. Each field also has a negated form, such as notPorts. */
const ATTRIBUTES = {
  source: {
    principals: 'source.principal',
    namespaces: 'source.namespace',
    serviceAccounts: 'source.serviceAccount',
    trustDomains: 'source.trustDomain',
    ipBlocks: 'source.ip',
    remoteIpBlocks: 'remote.ip',
    requestPrincipals: 'request.auth.principal',
  },
  operation: { ports: 'destination.port', hosts: 'request.host', methods: 'request.method', paths: 'request.path' },
}

const AUTHORIZATION_KEYS = ['selector', 'targetRef', 'targetRefs', 'action', 'provider', 'rules']

/** Collects the parts of a policy that cannot be read. */
type UnreadParts = string[]

export const readMeshPolicy = memoizeByObject((object: KubernetesObject): MeshPolicy => {
  const { name, namespace, annotations } = readObjectMeta(createReader(object.root, object.path))
  const spec = readSpec(object)
  const unread: UnreadParts = []
  const isAuthorization = object.kind === 'AuthorizationPolicy'
  const action = isAuthorization ? readChoice(spec, 'action', ['ALLOW', 'DENY', 'CUSTOM', 'AUDIT'], unread) : 'MTLS'
  const selector = structAt(spec, 'selector')
  const policy = {
    object,
    title: `${object.kind} ${formatNamespacedName(namespace || 'default', name)}`,
    namespace: namespace || 'default',
    selector: { ...readLabelSelector(selector), matchExpressions: [] },
    action: isAuthorization && /^(?:1|t|true)$/i.test(annotations.get('istio.io/dry-run') ?? '') ? 'AUDIT' : action,
    targets: [spec.struct('targetRef') ?? [], spec.structs('targetRefs')]
      .flat()
      .map(target => ({ kind: target.text('kind'), name: target.text('name') })),
    rules: spec.structs('rules').map((rule, index) => readRule(rule, index, unread)),
    modes: readModes(spec, unread),
  }
  checkStruct(structAt(spec, 'selector'), ['matchLabels'], unread)
  checkStruct(spec, isAuthorization ? AUTHORIZATION_KEYS : ['selector', 'mtls', 'portLevelMtls'], unread)
  return { ...policy, unreadPart: unread[0] }
})

/** Call it after reading the struct. */
function checkStruct(struct: StructReader, keys: readonly string[], unread: UnreadParts, texts: string[] = []): void {
  const unknownKey = struct.keys().find(key => !keys.includes(key))
  if (unknownKey !== undefined) unread.push(`the unknown field "${unknownKey}"`)
  // A placeholder in a value only makes the comparison with that value uncertain.
  else if (struct.incomplete() && !texts.some(hasPlaceholder))
    unread.push(`an invalid or unknown value in "${struct.path.findLast(step => typeof step === 'string')}"`)
}

/** The first choice is the default. */
function readChoice(struct: StructReader, key: string, choices: readonly [string, ...string[]], unread: UnreadParts) {
  const value = struct.text(key) || choices[0]
  if (choices.includes(value)) return value
  unread.push(`an unknown ${key}`)
  return choices[0]
}

function readModes(spec: StructReader, unread: UnreadParts): Map<string, string> {
  const byPort = structAt(spec, 'portLevelMtls')
  const readMode = (mtls: StructReader) => {
    const mode = readChoice(mtls, 'mode', ['UNSET', 'DISABLE', 'PERMISSIVE', 'STRICT'], unread)
    checkStruct(mtls, ['mode'], unread)
    return mode
  }
  const modes = byPort.keys().map((port): [string, string] => [port, readMode(structAt(byPort, port))])
  if (byPort.incomplete()) unread.push('an unknown port in portLevelMtls')
  return new Map([['', readMode(structAt(spec, 'mtls'))], ...modes])
}

function readRule(rule: StructReader, index: number, unread: UnreadParts): MeshRule {
  const clauses = [
    rule.structs('from').map(item => readFields(item, 'source', unread)),
    rule.structs('to').map(item => readFields(item, 'operation', unread)),
    ...rule.structs('when').map(item => [readWhen(item, unread)]),
  ]
  checkStruct(rule, ['from', 'to', 'when'], unread)
  return { index, path: rule.path, clauses: clauses.filter(alternatives => alternatives.length > 0) }
}

function readFields(item: StructReader, key: keyof typeof ATTRIBUTES, unread: UnreadParts): MeshField[] {
  const struct = structAt(item, key)
  const fields = Object.entries(ATTRIBUTES[key]).flatMap(([name, attribute]) => [
    readField(struct, name, { name, attribute, isNegated: false }),
    readField(struct, negate(name), { name: negate(name), attribute, isNegated: true }),
  ])
  checkStruct(item, [key], unread)
  return keepGiven(
    struct,
    fields,
    fields.map(({ name }) => name),
    unread,
  )
}

const negate = (name: string): string => `not${capitalize(name)}`

function readWhen(item: StructReader, unread: UnreadParts): MeshField[] {
  const name = item.text('key')
  const fields = [
    readField(item, 'values', { name, attribute: name, isNegated: false }),
    readField(item, 'notValues', { name, attribute: name, isNegated: true }),
  ]
  return keepGiven(item, fields, ['key', 'values', 'notValues'], unread)
}

const readField = (struct: StructReader, key: string, field: Omit<MeshField, 'path' | 'values'>): MeshField => ({
  ...field,
  path: [...struct.path, key],
  values: struct.texts(key),
})

/** Istio's webhook rejects a source, an operation or a condition without values. */
function keepGiven(struct: StructReader, fields: MeshField[], keys: string[], unread: UnreadParts): MeshField[] {
  const given = fields.filter(({ values }) => values.length > 0)
  checkStruct(
    struct,
    keys,
    unread,
    given.flatMap(({ values }) => values),
  )
  if (given.length === 0) unread.push(`an empty "${struct.path.findLast(step => typeof step === 'string')}"`)
  return given
}

export const listMeshFields = ({ clauses }: MeshRule): MeshField[] => clauses.flat(2)
