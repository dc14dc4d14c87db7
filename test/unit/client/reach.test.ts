import assert from 'node:assert/strict'
import { test } from 'vitest'
import { renderReachPage } from '../../../client/src/reach/page.ts'
import { formatDiagramScope, listDiagramScopeChoices } from '../../../client/src/reach/scopes.ts'

const FOUND = {
  namespaces: ['db', 'shop'],
  workloads: ['db/Pod/postgres', 'shop/Deployment/web'],
  here: {},
}

const FOCUS = { uri: 'u', scope: {}, workloads: FOUND }

test('everything, each namespace and each workload can be the focus, and only duplicate names show their kinds', () => {
  const workloads = [...FOUND.workloads, 'Deployment/cart', 'Job/seed', 'Pod/seed']
  assert.deepEqual(
    listDiagramScopeChoices({ ...FOUND, workloads }).map(({ label }) => label),
    ['All workloads', 'Namespace db', 'Namespace shop', 'db/postgres', 'shop/web', 'cart', 'Job/seed', 'Pod/seed'],
  )
})

test('the panel is named after what it shows', () => {
  assert.deepEqual([{}, { namespace: 'shop' }, { workload: 'shop/Deployment/web' }].map(formatDiagramScope), [
    undefined,
    'shop',
    'shop/web',
  ])
})

const range = { start: { line: 1, character: 2 }, end: { line: 3, character: 4 } }
const RESULT = {
  title: 'Title <1>',
  svg: '<svg/>',
  lists: [
    {
      workloads: [{ text: 'shop/<b>', place: { uri: 'file:///a"b.yaml', range } }],
      reaches: [
        {
          allowed: 'some' as const,
          ports: 'TCP 5432',
          with: 'db/<i>, x',
          because: [{ text: 'rule 1', place: { uri: 'u', range } }],
        },
      ],
      isReachedBy: [
        {
          allowed: 'depends' as const,
          ports: 'depends',
          with: "it's",
          because: [{ text: 'denied ' }, { text: 'by a&b' }],
        },
      ],
    },
  ],
  notes: ['<note>'],
  targetNotes: ['In <prod>'],
}

test('a page with a picture loads nothing, and has no style or script but its own', () => {
  const page = renderReachPage(RESULT, FOCUS, 'once')
  assert.match(
    page,
    /Content-Security-Policy" content="default-src 'none'; style-src 'nonce-once'; script-src 'nonce-once'"/,
  )
  assert.doesNotMatch(page, /<script(?! nonce="once">)|<link|<img|style="|\son[a-z]+=/)
  assert.match(page, /<style nonce="once">/)
})

test('a page without workloads says so', () => {
  assert.match(renderReachPage({ ...RESULT, lists: [] }, FOCUS, 'once'), /No workloads in these files/)
})

test('a workload without connections says so for each direction', () => {
  const page = renderReachPage({ ...RESULT, lists: [{ workloads: [], reaches: [], isReachedBy: [] }] }, FOCUS, 'once')
  assert.match(page, /<p>No incoming connections\.<\/p><p>No outgoing connections\.<\/p>/)
})

test('the notes about targets are folded below the tables', () => {
  const page = renderReachPage(RESULT, FOCUS, 'once')
  assert.match(page.slice(page.lastIndexOf('</table>')), /<details class="about">.*In &lt;prod&gt;.*<\/details>/s)
})

test('a link keeps the URI of the file, although VS Code decodes it twice', () => {
  const uri = 'file:///c%3A/my%20files/a.yaml'
  const [, query = ''] = /focusReach\?([^"]*)"/.exec(renderReachPage(RESULT, { ...FOCUS, uri }, 'once')) ?? []
  assert.deepEqual(JSON.parse(decodeURIComponent(decodeURIComponent(query))), [uri, {}])
})

test('a page takes names for text', () => {
  const page = renderReachPage(RESULT, FOCUS, 'once')
  for (const text of [
    'Title &lt;1&gt;',
    'shop/&lt;b&gt;',
    'db/&lt;i&gt;, x',
    'it&#39;s',
    'denied by a&amp;b',
    '&lt;note&gt;',
  ]) {
    assert(page.includes(text), text)
  }
})

test('what a page names leads to its place', () => {
  const links = [...renderReachPage(RESULT, FOCUS, 'once').matchAll(/<a href="command:whichrule\.reveal\?([^"]*)">/g)]
  assert.deepEqual(
    links.map(([, query = '']) => JSON.parse(decodeURIComponent(query))),
    [
      ['file:///a"b.yaml', range],
      ['u', range],
    ],
  )
})

test('both views link to the rules of other installations, and name their own', () => {
  const because = [{ text: 'rule <1>', place: { uri: 'file:///prod.yaml', range } }]
  const elsewhere = [
    { title: 'Only in <prod>', rows: [{ sign: '✓', ports: 'TCP 81', text: 'a → <b>', names: ['a'], because }] },
  ]
  const lists = [{ workloads: [], reaches: [], isReachedBy: [] }]
  const picture = renderReachPage({ ...RESULT, lists, installation: '<dev>', elsewhere }, FOCUS, 'n')
  const row = {
    type: 'allowed' as const,
    sign: '✓',
    text: 'from a',
    ports: '',
    heading: 'b',
    names: [],
    pairs: [],
    morePairs: 0,
  }
  const sections = [{ title: 'Incoming', rows: [{ ...row, deniedElsewhere: 'denied in <prod>' }] }]
  const overview = renderReachPage(
    { title: '', sections, elsewhere, denied: '', notes: [], targetNotes: [] },
    FOCUS,
    'n',
  )
  for (const html of [picture, overview]) {
    assert.match(html, /<h2>Only in \S+prod[^>]*<\/h2>.*<a href="command:whichrule\.reveal[^"]*prod\.yaml[^"]*">rule /s)
    assert.doesNotMatch(html, /<(?:prod|dev|1)>/)
  }
  assert.match(picture, /No incoming connections in \S+dev/)
  assert.match(overview, /from a .*\(denied in \S+prod/)
})
