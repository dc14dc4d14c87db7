import assert from 'node:assert/strict'
import { test } from 'vitest'
import { type Explained, toExplainedState } from '../../../client/src/explain/explained.ts'
import { fileNameOfUri, shortestUniqueFileNames } from '../../../client/src/explain/file-names.ts'
import { assignTreeRowIds, buildExplainTreeRows, type TreeRow } from '../../../client/src/explain/nodes.ts'
import { explain } from '../../../server/src/index.ts'
import { editorFiles } from './editor-files.ts'

const POLICY = `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: None
    users: [bob]
  - level: Metadata
    verbs: [get]
  - level: Request
`

const question = { request: 'get pods web-0 -n shop --as alice', uri: 'file:///a/my%20policy.yaml' }

/** As the server says it, for as many requests as there are titles. */
function asked(...titles: string[]): Explained {
  const explanations = explain([{ uri: question.uri, text: POLICY }], question.request)
  const answers = titles.map(title => ({ title, explanations: explanations.map(one => ({ ...one, engine: 'Audit' })) }))
  return toExplainedState(question, { deciding: 0, request: [], answers })
}

const lines = (nodes: readonly TreeRow[], indent = ''): string[] =>
  nodes.flatMap(({ icon, label, description = '', open, children }) => [
    `${indent}${children.length === 0 ? ' ' : open ? 'v' : '>'} ${icon} ${label}${description && `: ${description}`}`,
    ...lines(children, `${indent}  `),
  ])

test('the verdict comes first, then its reason, then the rule that decides, and the others in one row', () =>
  assert.deepEqual(lines(buildExplainTreeRows(asked('get pods web-0 in shop · alice'))), [
    '  verdict-match Logged at level Metadata: get pods web-0 in shop · alice',
    '  text Rule 2 is the first of 3 that matches.',
    'v match rule 2: Metadata',
    '    match verbs: get',
    '    match writes: ResponseComplete; no bodies',
    '> not-reached 1 other rule: does not match; rule 3: not reached, but would match',
    '    no-match rule 1: users: only for bob',
    '    not-reached rule 3: not reached, but would match',
  ]))

test('a long reason has one row, policies name their files, and only the direction that decides is open', () => {
  const request = 'shop/web -> db/postgres TCP 5432'
  const explanations = explain(editorFiles('connections'), request).map(one => ({ ...one, engine: 'Network' }))
  const rows = buildExplainTreeRows(
    toExplainedState(
      { request, uri: 'policies/web-egress.yaml' },
      { deciding: 0, request: [], answers: [{ title: request, explanations }] },
    ),
  )
  assert.deepEqual(
    lines(rows).filter(line => !line.startsWith('    ')),
    [
      `  verdict-no-match Denied: ${request}`,
      '  text Ingress rule 2 of db/from-shop allows TCP 5433, not TCP 5432.',
      'v denies ingress of db/postgres: 2 policies isolate it',
      '  v denies db/from-shop: no rule allows it  from-shop.yaml',
      '> match egress of shop/web: 1 policy isolates it',
      '  > match shop/web-egress: allows it  web-egress.yaml',
    ],
  )
})

test('several requests have one verdict, and the one that decides is open', () =>
  assert.deepEqual(
    buildExplainTreeRows(asked('first', 'second')).map(({ icon, open, answer }) => [icon, open, answer]),
    [
      ['verdict-match', false, undefined],
      ['text', false, undefined],
      ['match', true, 0],
      ['match', false, 1],
    ],
  ))

test('a command depends on the cluster if it does not always send the request that is denied', () => {
  const request = 'get secrets -n edge --as ines'
  const explanations = explain(editorFiles('permissions'), request).map(one => ({ ...one, engine: 'RBAC' }))
  const said = { deciding: 0, request: [], answers: [{ title: request, explanations }], text: '' }
  const word = (condition?: string) =>
    buildExplainTreeRows(toExplainedState(question, { ...said, condition }))[0]?.label
  assert.deepEqual([word(), word('the object is new')], ['Denied', 'Depends'])
})

test('a rule leads to its condition', () => {
  const place = buildExplainTreeRows(asked('request'))[3]?.children[0]?.place
  assert.deepEqual([place?.uri, place?.range.start], [question.uri, { line: 5, character: 11 }])
})

test('a screen reader hears the verdict and the results, which others see as signs', () =>
  assert.deepEqual(
    buildExplainTreeRows(asked('request')).flatMap(({ spoken }) => spoken ?? []),
    ['Logged at level Metadata: request. Rule 2 is the first of 3 that matches.', 'rule 2, matches: Metadata'],
  ))

test('a text that is not a request is answered with the reason', () =>
  assert.deepEqual(
    lines(buildExplainTreeRows(toExplainedState(question, { problem: { message: 'No such verb.', offset: 0 } }))),
    ['  problem get pods web-0 -n shop --as alice', '  text No such verb.'],
  ))

test('a request that nothing answers says so', () =>
  assert.deepEqual(
    lines(
      buildExplainTreeRows(
        toExplainedState(question, { deciding: 0, request: [], answers: [{ title: 'a', explanations: [] }] }),
      ),
    ),
    ['  problem a', '  text No policy in this file applies to this request.'],
  ))

test('a server that does not answer is reported', () =>
  assert.match(lines(buildExplainTreeRows(toExplainedState(question, undefined)))[1] ?? '', /server/))

test('the choice among several answers survives a change of the file, not of the request or their number', () => {
  const answers = (titles: string[]) => titles.map(title => ({ title, explanations: [] }))
  const chosen: Explained = { ...question, result: { answers: answers(['first', 'second']), deciding: 0, chosen: 1 } }
  const again = (titles: string[], request = question.request) =>
    toExplainedState({ ...question, request }, { deciding: 0, request: [], answers: answers(titles) }, chosen).result
  assert.deepEqual(again(['first', 'second']), { answers: answers(['first', 'second']), deciding: 0, chosen: 1 })
  assert.deepEqual(again(['first']), { answers: answers(['first']), deciding: 0, chosen: 0 })
  assert.deepEqual(again(['first', 'second'], 'kubectl exec web-0'), {
    answers: answers(['first', 'second']),
    deciding: 0,
    chosen: 0,
  })
})

test('of several requests, the one that decides is shown, with the answer for all of them', () => {
  const answers = ['get', 'patch'].map(title => ({ title, explanations: [] }))
  const { result } = toExplainedState(question, { deciding: 1, text: 'Denied: patch', request: [], answers })
  assert.deepEqual(result, { answers, deciding: 1, chosen: 1, text: 'Denied: patch' })
})

for (const [uri, name] of [
  ['file:///a/b/my%20policy.yaml', 'my policy.yaml'],
  ['untitled:Untitled-1', 'untitled:Untitled-1'],
  ['file:///a/100%.yaml', '100%.yaml'],
] as const) {
  test(`${uri} is called ${name}`, () => assert.equal(fileNameOfUri(uri), name))
}

for (const [uris, names] of [
  [
    ['file:///a/b.yaml', 'file:///a/c.yaml'],
    ['b.yaml', 'c.yaml'],
  ],
  [
    ['file:///shop/netpol.yaml', 'file:///db/netpol.yaml', 'file:///x.yaml'],
    ['shop/netpol.yaml', 'db/netpol.yaml', 'x.yaml'],
  ],
  [
    ['file:///a/base/netpol.yaml', 'file:///b/base/netpol.yaml'],
    ['a/base/netpol.yaml', 'b/base/netpol.yaml'],
  ],
  [
    ['file:///netpol.yaml', 'untitled:Untitled-1'],
    ['netpol.yaml', 'untitled:Untitled-1'],
  ],
] as const) {
  test(`together, ${uris.join(' and ')} are called ${names.join(' and ')}`, () =>
    assert.deepEqual([...shortestUniqueFileNames(uris).values()], names))
}

test('rows with the same name have different ids, and keep them while others change', () => {
  const row = (label: string, children: TreeRow[] = []): TreeRow => ({ label, icon: 'match', open: false, children })
  const ids = (nodes: readonly TreeRow[]) => [...assignTreeRowIds(nodes).values()]
  const one = ids([row('web', [row('rule 1')]), row('web', [row('rule 1')])])
  assert.equal(new Set(one).size, 4)
  assert.deepEqual(ids([row('web', [row('rule 1'), row('rule 2')]), row('web')]).slice(0, 2), one.slice(0, 2))
})
