/** Each request that explain answers differently is covered by an entry, and each entry covers such a request. */
import assert from 'node:assert/strict'
import fc from 'fast-check'
import { it } from 'vitest'
import {
  type ApiRequest,
  type ConnectionChange,
  diff,
  openWorkspace,
  type PermissionChange,
} from '../../../server/src/index.ts'
import { VERSIONS, type Version } from '../../../server/src/objects/changes.ts'
import { POD_IPS, policies, workloads } from '../network-policy/reach/random-manifests.ts'
import { binding, different, documents, role } from '../rbac/random-roles.ts'
import { edgesOf, hasPort, isIn, PROTOCOLS } from './meaning.ts'

const allowedIn = (text: string) => {
  const { explain } = openWorkspace([{ uri: 'a.yaml', text }])
  return (request: Parameters<typeof explain>[0]) => {
    const outcome = explain(request).find(one => one.kind === 'rbac' || one.kind === 'network-policy')?.outcome
    // Without any policy, there is no answer about a connection.
    return outcome && 'allowed' in outcome ? outcome.allowed : typeof request === 'object' && 'from' in request
  }
}

const diffOf = (before: string, after: string) =>
  diff([{ uri: 'a.yaml', text: after }], [{ uri: 'a.yaml', text: before }])

/** Two lists in which each item is in the first, the second or both. */
const versionsOf = <T>(all: fc.Arbitrary<T[]>) =>
  fc.tuple(all, all, fc.infiniteStream(fc.nat(3))).map(([old, now, choices]) => {
    const kept = old.filter(() => choices.next().value > 0)
    return [old, [...kept, ...now.filter(() => choices.next().value === 0)]] as const
  })

const product = <T extends object>(lists: { [Key in keyof T]: readonly T[Key][] }): T[] =>
  Object.entries<readonly unknown[]>(lists).reduce<object[]>(
    (all, [key, values]) => all.flatMap(one => values.map(value => ({ ...one, [key]: value }))),
    [{}],
  ) as T[]

type Target = Omit<ApiRequest, 'user'>

const USERS = [
  ...['u', 'v', 'g', 'system:serviceaccount:n:u', 'system:serviceaccount:m:u'].map(name => ({
    name,
    groups: [] as string[],
  })),
  ...['u', 'v', 'g'].map(group => ({ name: 'member', groups: [group] })),
]

const includes = (list: readonly string[] = [], ...values: string[]) => ['*', ...values].some(one => list.includes(one))

function isSubject({ subject: { kind, name, namespace } }: PermissionChange, user: (typeof USERS)[number]): boolean {
  if (kind === 'Group') return user.groups.includes(name)
  return user.name === (kind === 'User' ? name : `system:serviceaccount:${namespace}:${name}`)
}

function covers({ namespace, rule }: PermissionChange, request: Target): boolean {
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
const REQUESTS: Target[] = [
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

it('permissions', () => {
  const sample = fc.array(fc.record({ user: fc.constantFrom(...USERS), request: fc.constantFrom(...REQUESTS) }), {
    minLength: 100,
    maxLength: 100,
  })
  const property = fc.property(
    versionsOf(different(role)),
    versionsOf(different(binding)),
    sample,
    (roles, bindings, asked) => {
      const [before, after] = [documents([...roles[0]], [...bindings[0]]), documents([...roles[1]], [...bindings[1]])]
      const [was, is] = [allowedIn(before), allowedIn(after)]
      const changeOf = (request: ApiRequest) => {
        const [old, now] = [was(request) === true, is(request) === true]
        return old === now ? undefined : now ? 'gained' : 'lost'
      }
      const entries = diffOf(before, after).permissions.filter(({ rule }) => rule.verbs?.length)
      for (const { user, request } of asked) {
        const change = changeOf({ ...request, user })
        // The group apps has no pods.
        if (!change || (request.apiGroup === 'apps' && request.resource === 'pods')) continue
        assert.ok(
          entries.some(one => one.change === change && isSubject(one, user) && covers(one, request)),
          `${change} ${JSON.stringify([user, request])}`,
        )
      }
      for (const entry of entries) {
        const user = USERS.find(one => isSubject(entry, one)) ?? assert.fail()
        assert.ok(
          REQUESTS.some(one => covers(entry, one) && changeOf({ ...one, user }) === entry.change),
          JSON.stringify(entry),
        )
      }
    },
  )
  fc.assert(property, { numRuns: 40 })
})

type Manifest = { kind: string; metadata: { name: string; namespace: string } }

const titleOf = ({ metadata }: Manifest) => `${metadata.namespace}/${metadata.name}`

const textOf = (all: readonly Manifest[]) =>
  [...new Map(all.map(one => [titleOf(one), JSON.stringify(one)])).values()].join('\n---\n')

const ADDRESSES = [
  '8.8.8.8',
  '10.0.0.1',
  '10.1.0.0',
  '10.1.0.3',
  '192.0.2.1',
  '2001:db8::2',
  '2001:db8:1::1',
  '2600::1',
]
const PORTS = [79, 80, 81, 90, 5432, 6000, 8080, 65535]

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
function effective(key: string, value: unknown): unknown {
  if (Array.isArray(value))
    return value.filter(one => isValid(one) && !(['from', 'to'].includes(key) && Object.keys(one).length === 0))
  const { kind, metadata, spec } = (value ?? {}) as Partial<Manifest> & { spec?: object }
  if (kind === 'NetworkPolicy' && metadata?.name !== 'three')
    return { ...(value as object), spec: { ...spec, podSelector: {} } }
  return key === 'hostNetwork' ? undefined : value
}

const effectiveVersions = (all: fc.Arbitrary<Manifest[]>) =>
  versionsOf(fc.tuple(all, all).map((lists): Manifest[] => JSON.parse(JSON.stringify(lists.flat()), effective)))

it('connections', () => {
  const property = fc.property(
    effectiveVersions(workloads),
    effectiveVersions(policies),
    fc.integer(),
    (pods, rules, seed) => {
      const [before, after] = [textOf([...pods[0], ...rules[0]]), textOf([...pods[1], ...rules[1]])]
      const [was, is] = [allowedIn(before), allowedIn(after)]
      const kept = new Map(
        pods[0].filter(old => pods[1].some(one => titleOf(one) === titleOf(old))).map(one => [titleOf(one), one]),
      )
      const endOf = (end: string) => {
        const { kind, metadata } = kept.get(end) ?? {}
        if (!kind || !metadata) return { ip: end }
        const { namespace, name } = metadata
        return kind === 'Pod' ? { namespace, podName: name } : { namespace, workload: { kind, name } }
      }
      const entries = diffOf(before, after).connections.filter(({ workload }) => !workload)
      const edges = edgesOf(entries)
      const ends = [...new Set([...kept.keys(), ...ADDRESSES, ...edges.ends])].filter(
        end => !POD_IPS.some(ip => ip === end),
      )
      const all = product({
        from: ends,
        to: ends,
        protocol: PROTOCOLS,
        port: [...new Set([...PORTS, ...edges.ports])],
      }).filter(({ from, to }) => from !== to && (kept.has(from) || kept.has(to)))
      const lists = (entry: ConnectionChange, version: Version, { from, to, protocol, port }: (typeof all)[number]) =>
        hasPort(entry[version], protocol, port) && isIn(entry.from, from) && isIn(entry.to, to)
      // Explain is too slow to ask about all.
      const sample = (some: typeof all, count: number) =>
        (some.length > 0 ? fc.sample(fc.nat(some.length - 1), { seed, numRuns: count }) : []).flatMap(
          i => some[i] ?? [],
        )
      const asked = [
        ...sample(
          all.filter(({ from, to }) => kept.has(from) && kept.has(to)),
          20,
        ),
        ...sample(all, 20),
        ...entries.flatMap(entry =>
          VERSIONS.flatMap(version =>
            sample(
              all.filter(one => lists(entry, version, one)),
              2,
            ),
          ),
        ),
      ]
      for (const one of asked) {
        const request = { ...one, from: endOf(one.from), to: endOf(one.to) }
        const [old, now] = [was(request), is(request)]
        if (old === 'depends' || now === 'depends') continue
        const listed = VERSIONS.map(version => entries.some(entry => lists(entry, version, one)))
        assert.deepEqual(listed, [old && !now, now && !old], JSON.stringify(one))
      }
    },
  )
  fc.assert(property, { numRuns: 40 })
})
