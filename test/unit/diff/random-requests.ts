/** The requests that the random roles and policies can tell apart. */
import type { End } from '../../../server/src/api/request.ts'
import { type ApiRequest, openWorkspace, type PermissionChange } from '../../../server/src/index.ts'
import { NAMED_ENDS } from '../network-policy/reach/random-other-kinds.ts'

export const allowedIn = (text: string) => {
  const { explain } = openWorkspace([{ uri: 'a.yaml', text }])
  return (request: Parameters<typeof explain>[0]) => {
    const outcome = explain(request).find(one => one.kind === 'rbac' || one.kind === 'network-policy')?.outcome
    // Without any policy, there is no answer about a connection.
    return outcome && 'allowed' in outcome ? outcome.allowed : typeof request === 'object' && 'from' in request
  }
}

export const product = <T extends object>(lists: { [Key in keyof T]: readonly T[Key][] }): T[] =>
  Object.entries<readonly unknown[]>(lists).reduce<object[]>(
    (all, [key, values]) => all.flatMap(one => values.map(value => ({ ...one, [key]: value }))),
    [{}],
  ) as T[]

type RequestTarget = Omit<ApiRequest, 'user'>

export const USERS = [
  ...['u', 'v', 'g', 'system:serviceaccount:n:u', 'system:serviceaccount:m:u'].map(name => ({
    name,
    groups: [] as string[],
  })),
  ...['u', 'v', 'g'].map(group => ({ name: 'member', groups: [group] })),
]

const includes = (list: readonly string[] = [], ...values: string[]) => ['*', ...values].some(one => list.includes(one))

export function isSubject(
  { subject: { kind, name, namespace } }: PermissionChange,
  user: (typeof USERS)[number],
): boolean {
  if (kind === 'Group') return user.groups.includes(name)
  return user.name === (kind === 'User' ? name : `system:serviceaccount:${namespace}:${name}`)
}

export function covers({ namespace, rule }: PermissionChange, request: RequestTarget): boolean {
  const { verb, path, apiGroup = '', resource = '', subresource, name = '' } = request
  if (!includes(rule.verbs, verb) || !['', request.namespace].includes(namespace)) return false
  if (path)
    return (rule.nonResourceURLs ?? []).some(
      url => url === path || (url.endsWith('*') && path.startsWith(url.slice(0, -1))),
    )
  const items = subresource ? [`${resource}/${subresource}`, `*/${subresource}`] : [resource]
  return (
    includes(rule.apiGroups, apiGroup) &&
    includes(rule.resources, ...items) &&
    (rule.resourceNames?.includes(name) ?? true)
  )
}

/** Each word of the random rules, and one more for each wildcard. */
export const REQUESTS: RequestTarget[] = [
  ...product({
    verb: ['get', 'list', 'GET', 'other'],
    apiGroup: ['', 'apps', 'apps/v1', 'other'],
    target: [
      ['pods', ''],
      ['pods', 'log'],
      ['pods', '*'],
      ['pod*', ''],
      ['other', ''],
      ['other', 'log'],
    ],
    namespace: ['n', 'm', 'other'],
    name: ['', 'a', 'b', 'other'],
  }).map(({ target: [resource = '', subresource = ''], ...rest }) => ({ ...rest, resource, subresource })),
  ...product({ verb: ['get', 'other'], path: ['/x', '/x/y', '/xy', '/*/y', '/z'] }),
]

export type Manifest = { kind: string; metadata: { name: string; namespace: string } }

export const titleOf = ({ metadata }: Manifest) => `${metadata.namespace}/${metadata.name}`

export const textOf = (all: readonly Manifest[]) =>
  [...new Map(all.map(one => [titleOf(one), JSON.stringify(one)])).values()].join('\n---\n')

export const ADDRESSES = [
  '8.8.8.8',
  '10.0.0.1',
  '10.1.0.0',
  '10.1.0.3',
  '192.0.2.1',
  '2001:db8::2',
  '2001:db8:1::1',
  '2600::1',
]
export const PORTS = [79, 80, 81, 90, 5432, 6000, 8080, 65535]

interface Part {
  operator?: string
  values?: string[]
  protocol?: string
  port?: number | string
  endPort?: number
  ipBlock?: { cidr: string; except?: string[] }
}

const isInside = (cidr: string, part: string) =>
  /^(?:0\.0\.0\.0\/0 \d+\.|10\S+ 10\.|\S*::\S* 2001)/.test(`${cidr} ${part}`)

function isValid({ operator, values = [], protocol, port, endPort, ipBlock }: Part): boolean {
  if (operator) return operator.endsWith('In') === values.length > 0
  if (ipBlock) return ipBlock.cidr !== 'nonsense' && (ipBlock.except ?? []).every(one => isInside(ipBlock.cidr, one))
  return protocol !== 'ICMP' && port !== 70000 && (endPort === undefined || Number(port) <= endPort)
}

/** Most random policies are rejected or select no pod, and most answers about a pod with hostNetwork depend on the plugin. */
export function effective(key: string, value: unknown): unknown {
  if (Array.isArray(value))
    return value.filter(one => isValid(one) && !(['from', 'to'].includes(key) && Object.keys(one).length === 0))
  const { kind, metadata, spec } = (value ?? {}) as Partial<Manifest> & { spec?: object }
  if (kind === 'NetworkPolicy' && metadata?.name !== 'three')
    return { ...(value as object), spec: { ...spec, podSelector: {} } }
  return key === 'hostNetwork' ? undefined : value
}

/** `end` is the title of a workload, an address or a name. */
export function endOf(end: string, workloads: ReadonlyMap<string, Manifest>): End {
  const { kind, metadata } = workloads.get(end) ?? {}
  if (!kind || !metadata) return NAMED_ENDS.get(end) ?? { type: 'address', ip: end }
  const { namespace, name } = metadata
  return kind === 'Pod'
    ? { type: 'pod', namespace, podName: name }
    : { type: 'workload', namespace, workload: { kind, name } }
}
