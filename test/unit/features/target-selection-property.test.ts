/** Tests three properties of target selection, on random repositories with all types of sources. */
import assert from 'node:assert/strict'
import fc from 'fast-check'
import { test } from 'vitest'
import { check, diff, explain, reach, type SourceText } from '../../../server/src/index.ts'
import { runsOf } from '../../support/amount.ts'
import {
  ADMIT_HTTP,
  ADMIT_TEAM,
  ADMIT_WEB,
  account,
  anyLayout,
  anySource,
  anyTeam,
  binding,
  clusterBinding,
  clusterRole,
  DENY_ALL,
  FURTHER_FILE,
  identityOf,
  namespaceOf,
  objectsIn,
  pod,
  policy,
  repositoryIn,
  role,
  SPECS,
  subjectIn,
  toFolder,
} from './random-repositories.ts'

const CONNECTION = 'shop/web -> shop/db 80'
const API_REQUEST = 'get pods -n shop --as system:serviceaccount:shop:web'

const answerOf = (files: readonly SourceText[], request: string) => explain([...files, FURTHER_FILE], request)[0]

function verdictOf(files: readonly SourceText[], request: string) {
  const outcome = answerOf(files, request)?.outcome
  return outcome && 'allowed' in outcome ? outcome.allowed : 'depends'
}

test('files that a question does not concern never change its verdict', () => {
  fc.assert(
    fc.property(repositoryIn('shop', 5), repositoryIn('blog', 8), (files, others) => {
      for (const request of [CONNECTION, API_REQUEST])
        assert.equal(verdictOf([...files, ...others], request), verdictOf(files, request), request)
    }),
    { numRuns: runsOf(300) },
  )
})

/** Objects that turn a verdict in any cluster: no random policy has rules for egress, and no binding takes a permission away. */
const TURNING = [
  {
    request: CONNECTION,
    from: true,
    runs: 400,
    texts: [policy('z', 'shop', '{podSelector: {}, policyTypes: [Egress]}')],
  },
  // Only 1 in 25 repositories leaves out these objects and denies the request, so each run is expensive.
  { request: API_REQUEST, from: false, runs: 80, texts: [role('z', 'shop', 'get'), binding('z', 'shop', 'z')] },
]

test.each(TURNING)(
  'if a folder would change the verdict of $request, the answer names it',
  ({ request, from, runs, texts }) => {
    const subjects = fc.tuple(anySource, objectsIn('shop')).map(([source, objects]) => {
      const all = [pod('web', 'shop', 'web'), pod('db', 'shop', 'db'), account('web', 'shop'), ...objects]
      return toFolder(source, 'apps', [...new Map(all.map(text => [identityOf(text), text])).values()])
    })
    const turning = fc
      .tuple(anySource, objectsIn('shop'))
      .map(([source, objects]) => toFolder(source, 'turning', [...objects, ...texts]))
    fc.assert(
      fc.property(subjects, repositoryIn('shop', 2), turning, (...parts) => {
        const files = parts.flat()
        fc.pre(verdictOf(files, request) === from)
        assert.match(answerOf(files, request)?.notes.join('\n') ?? '', /With .*turning.* (?:too|instead): /)
      }),
      { numRuns: runsOf(runs) },
    )
  },
)

test('more combinations than are tried are a gap', () => {
  const choices = Array.from({ length: 9 }, (_, i) =>
    ['a', 'b'].flatMap(side => toFolder('files', `${side}${i}`, [policy(`p${i}`, 'shop', DENY_ALL)])),
  ).flat()
  const [answer] = explain(
    [...choices, ...toFolder('files', 'pods', [pod('db', 'shop', 'db')])],
    '10.0.0.1 -> shop/db 80',
  )
  assert.match(answer?.verdict ?? '', /^Depends: .*too many to try/)
})

const CHANGES = [
  {
    change: 'a Role',
    request: API_REQUEST,
    list: 'permissions',
    objects: (isAllowed: boolean) => [
      account('web', 'shop'),
      binding('a', 'shop', 'a'),
      role('a', 'shop', isAllowed ? 'get' : 'list'),
    ],
  },
  {
    change: 'the labels of a pod',
    request: CONNECTION,
    list: 'connections',
    objects: (isAllowed: boolean) => [
      pod('web', 'shop', isAllowed ? 'web' : 'other'),
      pod('db', 'shop', 'db'),
      policy('a', 'shop', ADMIT_WEB),
    ],
  },
  {
    change: 'a ClusterRole',
    request: API_REQUEST,
    list: 'permissions',
    objects: (isAllowed: boolean) => [
      account('web', 'shop'),
      clusterBinding('a', 'a', subjectIn('shop')),
      clusterRole('a', isAllowed ? 'get' : 'list'),
    ],
  },
  {
    change: 'the labels of a Namespace',
    request: CONNECTION,
    list: 'connections',
    objects: (isAllowed: boolean) => [
      namespaceOf('shop', isAllowed ? 'sales' : 'other'),
      pod('web', 'shop', 'web'),
      pod('db', 'shop', 'db'),
      policy('a', 'shop', ADMIT_TEAM),
    ],
  },
  {
    change: 'a named port',
    request: CONNECTION,
    list: 'connections',
    objects: (isAllowed: boolean) => [
      pod('web', 'shop', 'web'),
      pod('db', 'shop', 'db', isAllowed ? 80 : 8080),
      policy('a', 'shop', ADMIT_HTTP),
    ],
  },
] as const

test.each(CHANGES)(
  'if a change of $change turns the verdict of $request, diff lists it',
  ({ request, list, objects }) => {
    fc.assert(
      fc.property(anyLayout, layOut => {
        const [before, after] = [layOut(objects(false)), layOut(objects(true))]
        fc.pre(verdictOf(before, request) === false && verdictOf(after, request) === true)
        assert.notDeepEqual(diff([...after, FURTHER_FILE], [...before, FURTHER_FILE])[list], [], JSON.stringify(after))
      }),
      { numRuns: runsOf(300) },
    )
  },
)

test('a cell of reach is the answer of explain, unless the list names what it does not show', () => {
  fc.assert(
    fc.property(anyLayout, fc.subarray(SPECS), anyTeam, (layOut, specs, team) => {
      const policies = specs.map((spec, i) => policy(`p${i}`, 'shop', spec))
      const files = layOut([namespaceOf('shop', team), pod('web', 'shop', 'web'), pod('db', 'shop', 'db'), ...policies])
      const { ends, matrix, verdicts, notes } = reach([...files, FURTHER_FILE])
      fc.pre(!notes.some(note => note.includes('Not shown: ')))
      const [from, to] = ['web', 'db'].map(name => ends.findIndex(end => 'name' in end && end.name === name))
      const cell = verdicts[matrix[from ?? -1]?.[to ?? -1] ?? -1]
      assert.equal(cell && cell.ports.length > 0, verdictOf(files, CONNECTION), JSON.stringify(files))
    }),
    { numRuns: runsOf(300) },
  )
})

const EGRESS = {
  closed: '{podSelector: {}, policyTypes: [Egress], egress: [{ports: [{port: 80}]}]}',
  open: '{podSelector: {}, policyTypes: [Egress], egress: [{}]}',
  rejected: '{podSelector: {}, policyTypes: [Egress], egress: [{ports: [{port: 70000}]}, {}]}',
}

test('check, explain and diff agree about the same cluster', () => {
  const policies = fc.array(fc.tuple(fc.constantFrom('a', 'b'), fc.constantFrom(...Object.values(EGRESS))), {
    maxLength: 4,
  })
  fc.assert(
    fc.property(anySource, policies, (source, anySpecs) => {
      // Only kubectl applies an object twice.
      const specs = source === 'files' ? anySpecs : [...new Map(anySpecs)]
      const toFiles = (texts: readonly string[]) => toFolder(source, 'shop', [pod('web', 'shop', 'web'), ...texts])
      const files = toFiles(specs.map(([name, spec]) => policy(name, 'shop', spec)))
      const isBlocked = verdictOf(files, 'shop/web -> kube-system/kube-dns UDP 53') === false
      assert.equal(
        check(files).some(({ rule }) => rule === 'netpol/dns-blocked'),
        isBlocked,
        'check',
      )
      const closed = diff(files, toFiles([])).connections.filter(({ before }) =>
        before.some(({ protocol }) => protocol === 'UDP'),
      )
      assert.equal(closed.length > 0, isBlocked, 'diff')
    }),
    { numRuns: runsOf(300) },
  )
})
