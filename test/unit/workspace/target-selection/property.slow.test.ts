/** Tests three properties of target selection, on random repositories with all types of sources. */
import assert from 'node:assert/strict'
import fc from 'fast-check'
import { test } from 'vitest'
import { INPUT_LIMITS } from '../../../../server/src/base/limits.ts'
import {
  check,
  diff,
  explain,
  openWorkspace,
  reach,
  type SourceText,
  type TableRow,
} from '../../../../server/src/index.ts'
import { runsOf } from '../../../support/amount.ts'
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

/** The verdict of the row with the most targets. That is the cluster which `reach` lists, and `diff` compares first. */
function verdictOfLargestRow(files: readonly SourceText[], request: string) {
  const table = answerOf(files, request)?.table
  if (!table) return verdictOf(files, request)
  const countParts = ({ targets }: TableRow) => Math.max(...targets.map(name => name.split('part').length))
  const [largest] = table.toSorted((a, b) => countParts(b) - countParts(a))
  return largest?.word === 'Depends' ? 'depends' : largest?.word === 'Allowed'
}

/** If no file has an end of a connection, any further chart may have it. That removes the tick, but keeps the verdict. */
function verdictOfSearchedFiles(files: readonly SourceText[], request: string) {
  const answer = answerOf(files, request)
  const isOnlyUnsearched = `${answer?.outcome.dependsOn}` === 'a chart that was not searched'
  return isOnlyUnsearched && answer?.likely ? answer.likely === 'Allowed' : verdictOf(files, request)
}

test('files that a question does not concern never change its verdict', () => {
  fc.assert(
    fc.property(repositoryIn('shop', 5), repositoryIn('blog', 8), (files, others) => {
      for (const request of [CONNECTION, API_REQUEST])
        assert.equal(
          verdictOfSearchedFiles([...files, ...others], request),
          verdictOfSearchedFiles(files, request),
          request,
        )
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
  { request: API_REQUEST, from: false, runs: 300, texts: [role('z', 'shop', 'get'), binding('z', 'shop', 'z')] },
]

test.each(TURNING)(
  'if a folder would change the verdict of $request, the answer has that verdict or names the folder',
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
        const answer = answerOf(files, request)
        const isNamed = answer?.notes.some(note => note.includes('turning'))
        assert.ok(isNamed || verdictOf(files, request) !== from, JSON.stringify([answer?.verdict, files]))
      }),
      { numRuns: runsOf(runs) },
    )
  },
)

test('more rows than are tried are a gap', () => {
  const choices = Array.from({ length: INPUT_LIMITS.clusters + 1 }, (_, i) =>
    toFolder('files', `a${i}`, [policy('p', 'shop', `{podSelector: {}, ingress: [{ports: [{port: ${1000 + i}}]}]}`)]),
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
        fc.pre(verdictOfLargestRow(before, request) === false && verdictOfLargestRow(after, request) === true)
        assert.notDeepEqual(diff([...after, FURTHER_FILE], [...before, FURTHER_FILE])[list], [], JSON.stringify(after))
      }),
      { numRuns: runsOf(300) },
    )
  },
)

test('if a change turns the verdict of any row, diff lists it', () => {
  const anySpec = fc.constantFrom(...SPECS)
  const anySibling = fc.tuple(fc.constantFrom('files', 'kustomization', 'chart' as const), anySpec)
  const listVerdicts = (files: readonly SourceText[]) => {
    const answer = answerOf(files, CONNECTION)
    return JSON.stringify(answer?.table ?? answer?.word)
  }
  fc.assert(
    fc.property(anySource, anySpec, anySpec, anySibling, (source, oldSpec, newSpec, [siblingSource, siblingSpec]) => {
      const toFiles = (spec: string) => [
        ...toFolder(source, 'app', [pod('web', 'shop', 'web'), pod('db', 'shop', 'db'), policy('a', 'shop', spec)]),
        ...toFolder(siblingSource, 'sibling', [policy('b', 'shop', siblingSpec)]),
      ]
      const [before, after] = [toFiles(oldSpec), toFiles(newSpec)]
      fc.pre(listVerdicts(before) !== listVerdicts(after))
      assert.notDeepEqual(
        diff([...after, FURTHER_FILE], [...before, FURTHER_FILE]).connections,
        [],
        JSON.stringify(after),
      )
    }),
    { numRuns: runsOf(300) },
  )
})

test('allow needs an edit exactly if the first row denies', () => {
  const firstRowOf = (files: readonly SourceText[]) => {
    const answer = answerOf(files, API_REQUEST)
    return answer?.table?.[0]?.word ?? answer?.word
  }
  fc.assert(
    fc.property(anyLayout, fc.constantFrom('get', 'list'), (layOut, verb) => {
      const files = layOut([account('web', 'shop'), binding('a', 'shop', 'a'), role('a', 'shop', verb)])
      fc.pre(firstRowOf(files) !== 'Depends')
      const { isAllowed } = openWorkspace([...files, FURTHER_FILE]).allow(API_REQUEST)
      assert.equal(isAllowed, firstRowOf(files) === 'Allowed', JSON.stringify(files))
    }),
    { numRuns: runsOf(100) },
  )
})

test('a cell of reach is the answer of explain, unless the list names what it does not show', () => {
  fc.assert(
    fc.property(anyLayout, fc.subarray(SPECS), anyTeam, (layOut, specs, team) => {
      const policies = specs.map((spec, i) => policy(`p${i}`, 'shop', spec))
      const files = layOut([namespaceOf('shop', team), pod('web', 'shop', 'web'), pod('db', 'shop', 'db'), ...policies])
      const { ends, matrix, verdicts, notes } = reach([...files, FURTHER_FILE])
      fc.pre(!notes.some(note => note.includes('Not shown: ')))
      const [from, to] = ['web', 'db'].map(name => ends.findIndex(end => 'name' in end && end.name === name))
      const cell = verdicts[matrix[from ?? -1]?.[to ?? -1] ?? -1]
      assert.equal(cell && cell.ports.length > 0, verdictOfLargestRow(files, CONNECTION), JSON.stringify(files))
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
