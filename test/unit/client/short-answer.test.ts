/** What an answer shows first, and which buttons it has. */
import assert from 'node:assert/strict'
import { test } from 'vitest'
import { listRequestChoices } from '../../../client/src/explain/choices.ts'
import { toExplainedState } from '../../../client/src/explain/explained.ts'
import { buildMarksByUri } from '../../../client/src/explain/marks.ts'
import { answerHtml } from '../../../client/src/explain/page.ts'
import { type Explanation, explain, type SourceText } from '../../../server/src/index.ts'
import { editorFiles } from './editor-files.ts'

const REMOTE_CHART = editorFiles('remote-chart/workspace')
const ROLES = editorFiles('many-rules')
const DELETE_PODS = 'delete pods -n shop --as shop/web'

function explainOne(files: readonly SourceText[], request: string): Explanation {
  const [explanation] = explain(files, request)
  assert(explanation)
  return explanation
}

const LEANING = explainOne([...ROLES, ...REMOTE_CHART], DELETE_PODS)

const toResponse = (explanation: Explanation) => ({
  deciding: 0,
  request: [],
  answers: [{ title: '', explanations: [{ ...explanation, engine: '' }] }],
})

const render = (explanation: Explanation, canDownload = true): string =>
  answerHtml(toExplainedState({ request: '', uri: '' }, toResponse(explanation)), canDownload)

/** Returns the text of each element that the pattern's first group encloses. */
const readTexts = (html: string, pattern: RegExp): string[] =>
  Array.from(html.matchAll(pattern), ([, inner = '']) => inner.replaceAll(/(<.*?>\s*)+/g, ' ').trim())

const readCauses = (html: string) => readTexts(html, /<div class="row block.*?>(.*?)<\/div>/g)
const readButtonRows = (html: string) => readTexts(html, /<p class="buttons">(.*?)<\/p>/g)

test('a leaning has its verdict, the reason with the link, and then what was not read', () => {
  const html = render(LEANING)
  assert.deepEqual(readTexts(html, /<h1>(.*?)<\/h1>/g), ['? Denied by these files'])
  const [reason] = readCauses(html)
  assert.match(html, /Rule 4 of Role .*Not read: the chart/s)
  assert.match(reason ?? '', /^Rule 4 of Role shop\/web allows .* rbac\.yaml:\d+$/)
})

test('the remedy follows what was not read, unless the download button replaces it', () => {
  assert.doesNotMatch(render(LEANING), /run Download Remote Charts/)
  assert.match(render(LEANING, false), /Not read: [^<]*\. To read [^<]*run Download Remote Charts/)
  assert.equal(render(LEANING, false).match(/run Download Remote Charts/g)?.length, 1)
  const unread = { text: 'Not read: db', remedy: { id: 'build-dependencies', text: 'Build them' } } as const
  assert.match(render({ ...LEANING, sentences: [LEANING.sentences[0], unread] }), /Not read: db\. Build them\./)
})

test('the preview in the text box has the same order', () => {
  const [choice] = listRequestChoices({ typed: DELETE_PODS, response: toResponse(LEANING), recent: [], examples: [] })
  assert.match(choice?.detail ?? '', /^\? Denied by these files · Rule 4 of Role shop\/web[^·]* · Not read: /)
})

test('a leaning has the marks of its verdict', () =>
  assert.deepEqual(buildMarksByUri([LEANING]), buildMarksByUri([explainOne(ROLES, DELETE_PODS)])))

test('all buttons share one row', () =>
  assert.deepEqual(readButtonRows(render(LEANING)), ['Allow This Download Remote Charts Add as Test']))

test.each([
  [{ word: 'Denied' }, true],
  [{ word: 'Depends', likely: 'Denied' }, true],
  [{ word: 'Depends', likely: 'Allowed' }, false],
  [{ word: 'Depends' }, false],
  [{ word: 'Depends', isDeniedByKnownRoles: true }, true],
  [{ word: 'Not mounted' }, false],
] as const)('Allow This is offered for %j: %s', (headline, isOffered) => {
  const { isDeniedByKnownRoles: _, ...explanation } = LEANING
  assert.equal(render({ ...explanation, likely: undefined, ...headline }).includes('Allow This'), isOffered)
})

test.each([
  ['board', 'is bound to known roles', true],
  ['helper', 'has a role that a chart defines', false],
  ['signer', 'probably gets its roles from its chart', false],
  ['bord', 'is a typo', false],
])('next to remote charts, Allow This is offered for %s, which %s: %s', (account, _, isOffered) => {
  const explanation = explainOne(editorFiles('remote-accounts'), `get secrets -n lobby --as lobby/${account}`)
  assert.deepEqual([explanation.word, explanation.likely], ['Depends', undefined])
  assert.equal(render(explanation).includes('Allow This'), isOffered)
})

test('targets and assumptions take one line, and omissions are folded', () => {
  const about = { targets: ['a', 'b', 'c', 'd'], assumptions: ['release blog'], omissions: ['Left out e'] }
  const html = render({ ...LEANING, ...about })
  assert.deepEqual(readTexts(html, /"notes 0"><summary.*?>(.*?)<\/summary>/g), [
    'In a, b and 2 more · Assumes: release blog',
  ])
  assert.match(html, /<li>Left out e<\/li><\/ul><\/details>/)
  assert.match(render({ ...LEANING, ...about, targets: [], assumptions: [] }), /Details<\/span><\/summary>.*Left out e/)
})

test('"Not logged" is neutral if a rule sets the level None, and red if no rule matches', () => {
  const text = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n  - {level: None, verbs: [get]}\n'
  const [deliberate, unmatched] = ['get', 'list'].map(verb => explainOne([{ uri: 'a.yaml', text }], `${verb} pods`))
  assert(deliberate && unmatched)
  assert.doesNotMatch(render(deliberate), /no-match|denies/)
  assert.match(render(unmatched), /<h1><span class="no-match"/)
  const marks = buildMarksByUri([deliberate]).get('a.yaml')
  assert.deepEqual([marks?.denying, marks?.neutral, marks?.notes[0]?.tone], [[], [{ first: 3, last: 3 }], 'neutral'])
})
