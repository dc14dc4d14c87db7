import assert from 'node:assert/strict'
import { test } from 'vitest'
import { listRequestChoices } from '../../../client/src/explain/choices.ts'
import {
  canAllow,
  type Explained,
  hasBecomeAllowed,
  toExplainedState,
  visibleExplanations,
} from '../../../client/src/explain/explained.ts'
import { buildMarksByUri } from '../../../client/src/explain/marks.ts'
import { answerHtml } from '../../../client/src/explain/page.ts'
import { type ExplainOptions, explain } from '../../../server/src/index.ts'
import { editorFiles } from './editor-files.ts'

const request = 'list secrets -n shop --as shop/web'
const FILES = editorFiles('installations')
const [DEV, PROD] = ['overlays/dev', 'overlays/prod']

function respond(options: ExplainOptions, files = FILES) {
  const explanations = explain(files, request, options).map(explanation => ({ ...explanation, engine: 'RBAC' }))
  return { deciding: 0, request: [], answers: [{ title: request, explanations }] }
}

const ask = (options: ExplainOptions, files = FILES): Explained =>
  toExplainedState({ request, uri: '', row: options.row }, respond(options, files))

/** Returns the text of each element of the page that the pattern's first group encloses. */
const readTexts = (explained: Explained, pattern: RegExp): string[] =>
  Array.from(answerHtml(explained, false).matchAll(pattern), ([, html = '']) => html.replaceAll(/<.*?>/g, ''))

const readHeadline = (explained: Explained) => readTexts(explained, /<h1>(.*?)<\/h1>/g).join()
const readReason = (explained: Explained) => readTexts(explained, /block.*?>(.*?)<\/span>/g).join()
const readCurrent = (explained: Explained) => readTexts(explained, /aria-current="true">(.*?)<\/a>/g)

test('without an open file, the headline is about all installations, and the reason names its own', () => {
  const explained = ask({})
  assert.equal(readHeadline(explained), '? Depends on the installation')
  assert.deepEqual(readTexts(explained, /<t[hd]\b.*?>(.*?)<\/t[hd]>/g), ['✓ Allowed', DEV, '✗ Denied', PROD])
  assert.match(readReason(explained), /^In overlays\/dev: Rule 1 of Role shop\/debug allows it/)
  assert.deepEqual(readCurrent(explained), [DEV])
  assert.doesNotMatch(answerHtml(explained, false), /In overlays\/dev, overlays\/prod/)
})

for (const options of [{ openFile: `${PROD}/kustomization.yaml` }, { row: PROD }])
  test(`the headline is the verdict of the installation of ${Object.keys(options)}`, () => {
    const explained = ask(options)
    assert.equal(readHeadline(explained), '✗ Denied in overlays/prod')
    assert.match(readReason(explained), /^Rule 1 of Role shop\/web allows /)
    assert.deepEqual(readCurrent(explained), [PROD])
  })

test('if the selected installation is gone, no other becomes the headline', () =>
  assert.equal(readHeadline(ask({ row: 'overlays/gone' })), '? Depends on the installation'))

test('marks and Allow This follow the verdict of the shown installation', () => {
  const describe = (row: string) => {
    const marks = [...buildMarksByUri(visibleExplanations(ask({ row }))).values()]
    return [new Set(marks.flatMap(({ notes }) => notes.map(({ tone }) => tone))), canAllow(ask({ row }))]
  }
  assert.deepEqual(describe(DEV), [new Set(['match']), false])
  assert.deepEqual(describe(PROD), [new Set(['denied']), true])
})

test('an edit only gets the credit in an installation that denied the request', () => {
  const edited = FILES.map(({ uri, text }) => ({ uri, text: text.replace('[get]', '[get, list]') }))
  assert.equal(hasBecomeAllowed(ask({ row: PROD }), ask({ row: DEV })), false)
  assert.equal(hasBecomeAllowed(ask({ row: DEV }), ask({ row: DEV }, edited)), false)
  assert.equal(hasBecomeAllowed(ask({ row: DEV }), ask({ row: PROD }, edited)), true)
})

test('the preview in the input box has the verdict of each installation', () => {
  const choices = listRequestChoices({ typed: request, response: respond({}), recent: [], examples: [] })
  assert.equal(choices[0]?.detail, '? Depends on the installation · Allowed in overlays/dev · Denied in overlays/prod')
})

test('the name of an installation is escaped', () => {
  const files = FILES.map(({ uri, text }) => ({ uri: uri.replace('prod', '"<i>'), text }))
  const explained = ask({ row: 'overlays/"<i>' }, files)
  assert.deepEqual(readCurrent(explained), ['overlays/&quot;&lt;i&gt;'])
  assert.doesNotMatch(answerHtml(explained, false), /<i>/)
})

test('a row of the table lists three installations, and folds the others', () => {
  const prodFiles = FILES.filter(({ uri }) => uri.startsWith(PROD))
  const copies = [1, 2, 3, 4].flatMap(n =>
    prodFiles.map(({ uri, text }) => ({ uri: uri.replace(PROD, PROD + n), text })),
  )
  const readCells = (row: string) =>
    answerHtml(ask({ row }, [...FILES, ...copies]), false).match(/<td>.*?<\/td>/g) ?? []
  const [visible, folded] = readCells(DEV).at(-1)?.split('<details') ?? []
  assert.deepEqual([visible?.match(/<a /g)?.length, folded?.match(/<a /g)?.length], [3, 2])
  assert.match(folded ?? '', /^ data-id="[^"]*"><summary class="row">2 more</)
  assert.match(readCells(`${PROD}4`).join(), /<details [^>]* open>.*aria-current="true"/)
})
