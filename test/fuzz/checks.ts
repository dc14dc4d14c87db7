import assert from 'node:assert/strict'
import type { CodeAction, CompletionList, TextEdit } from 'vscode-languageserver'
import * as library from '../../server/src/index.ts'
import { FIX_ALL } from '../../server/src/lsp/connection/capabilities.ts'
import { PRESETS } from '../../server/src/rules/presets.ts'
import { parseStream } from '../../server/src/yaml/parse/stream.ts'
import { applyEdit, editsOf } from '../support/lsp/apply.ts'
import { PASTED } from '../support/lsp/client.ts'
import { withEdits } from '../support/ranges.ts'
import { editStream, streamText } from '../support/stream.ts'
import { checkOrThrow } from '../support/strict-check.ts'
import { type Editor, withOpenText } from './editor.ts'
import { assertFixes, assertReadable, problemsOf } from './fixes.ts'
import { type Input, URI } from './input.ts'
import { assertInside } from './inside.ts'
import { assertReadAsLog } from './logs.ts'
import { positionAt } from './position.ts'

/** Throws if the input violates an invariant. Checks are deterministic. */
type Check = (input: Input) => void | Promise<void>

const USER = { user: 'alice', groups: ['dev', 'system:authenticated'] }

const FIELDS = ['who', 'verb', 'resource', 'name', 'namespace', 'bucket', 'from', 'to', 'port', 'pod', 'volume']

/** Of many fixes, actions or completions only these are tried. */
const MAX = 6

/** The items nearest to the cursor in a list that is in the order of the text, or just the first ones. */
const some = <T>(items: readonly T[], at = 0): T[] =>
  items.slice(Math.max(0, Math.min(at, items.length - MAX))).slice(0, MAX)

/** What one function of the library says about the text. */
const asks =
  (ask: (texts: library.SourceText[], input: Input) => unknown): Check =>
  input =>
    assertInside(input.text, ask([{ uri: URI, text: input.text }], input))

/** What the language server says about the open text. */
const requests =
  (method: string, params: (input: Input) => object = () => ({})): Check =>
  input =>
    withOpenText(input.text, async ({ ask }) => assertInside(input.text, await ask(method, params(input))))

/** What an editor shows as it is. Parts of templates are private characters while the text is read, which have no glyph. */
const shows =
  (method: string, params?: (input: Input) => object): Check =>
  input =>
    withOpenText(input.text, async ({ ask }) => {
      const answer = await ask(method, params?.(input))
      assertInside(input.text, answer)
      assertLegible(input.text, answer)
    })

const MARK = /[\ue000-\ue002]/

function assertLegible(text: string, answer: unknown): void {
  assert.ok(MARK.test(text) || !MARK.test(JSON.stringify(answer)), 'a template part is shown as a private character')
}

const atCursor = ({ text, at }: Pick<Input, 'text' | 'at'>) => ({ position: positionAt(text, at) })
const wholeText = ({ text }: Input) => ({
  range: { start: { line: 0, character: 0 }, end: positionAt(text, text.length) },
})

/** Each row is one thing that has to be true of every text. */
export const CHECKS: Record<string, Check> = {
  check: ({ text }) => {
    const problems = problemsOf(text)
    assertInside(text, problems)
    const shown = problems.map(({ message, fixes }) => [message, ...fixes.map(({ title }) => title)])
    assertLegible(text, shown)
  },
  'check for several versions': asks(texts =>
    checkOrThrow(texts, { kubernetesVersion: '1.30-1.34', baseline: texts, presets: PRESETS }),
  ),
  'check as an audit policy': asks(texts => checkOrThrow(texts, { as: 'audit-policy' })),
  explain: asks((texts, { request }) => library.explain(texts, request)),
  permissions: asks(texts => library.permissions(texts, USER)),
  whoMay: asks((texts, { request }) => library.whoMay(texts, request)),
  reach: asks(texts => library.reach(texts)),
  asServed: asks((_, { text }) => library.asServed(text)),
  yamlToJson: asks((_, { text }) => library.yamlToJson(text)),
  parseRequest: asks((_, { text, request }) => [library.parseRequest(request), library.parseRequest(text)]),
  'reading as an audit log': assertReadAsLog,
  loadAuditPolicy: asks((_, { text }) => {
    const policy = library.loadAuditPolicy(text)
    policy.evaluate?.({ user: USER.user, verb: 'get', resource: 'pods', namespace: 'shop' })
    return policy.problems
  }),
  'each fix': ({ text, at }) => {
    const problems = problemsOf(text)
    const { line } = positionAt(text, at)
    const fixes = problems.flatMap(problem => problem.fixes.map(fix => ({ problem, fix })))
    const nearest = fixes.findIndex(({ problem }) => problem.range.end.line >= line)
    for (const { problem, fix } of some(fixes, nearest)) assertFixes(text, problems, problem, fix)
  },
  'reading after edits': ({ text, at }) => {
    let stream = parseStream(text)
    for (const newText of ['\n', '---\n', '"', ' ', '']) {
      const before = streamText(stream)
      const start = Math.min(at, before.length)
      const end = Math.min(start + newText.length * 3, before.length)
      stream = editStream(stream, { start, end, newText })
      assert.equal(streamText(stream), before.slice(0, start) + newText + before.slice(end), 'another text')
      assert.deepEqual(stream, parseStream(streamText(stream)), 'another tree')
    }
  },
  'diagnostics after edits': ({ text, at }) =>
    withOpenText(text, async ({ client }) => {
      let now = text
      for (const [i, newText] of ['', '- a: "\n', '# x\n'].entries()) {
        const range = { start: positionAt(now, at), end: positionAt(now, at + 5 * i) }
        now = withEdits(now, [{ range, newText }])
        client.change(i + 2, [...PASTED, { range, text: newText }])
        const report = await client.pull()
        const found = report.kind === 'full' ? report.items : []
        const told = found.map(({ range, code }) => ({ range, rule: code }))
        assert.deepEqual(
          told,
          problemsOf(now).map(({ range, rule }) => ({ range, rule })),
          'other diagnostics',
        )
      }
    }),
  definition: requests('textDocument/definition', atCursor),
  highlights: requests('textDocument/documentHighlight', atCursor),
  hover: shows('textDocument/hover', atCursor),
  'document symbols': shows('textDocument/documentSymbol'),
  'folding ranges': requests('textDocument/foldingRange'),
  'code lenses': ({ text }) =>
    withOpenText(text, async ({ ask, resolve }) => {
      const lenses = await ask<object[]>('textDocument/codeLens', {})
      assertInside(text, lenses)
      for (const lens of some(lenses)) await resolve('codeLens/resolve', lens)
    }),
  'whichrule/sample': requests('whichrule/sample', atCursor),
  'whichrule/fieldChoices': requests('whichrule/fieldChoices', ({ request, at }) => ({
    request,
    field: FIELDS[at % FIELDS.length],
  })),
  'inlay hints': shows('textDocument/inlayHint', wholeText),
  'whichrule/document': requests('whichrule/document'),
  'whichrule/explain': requests('whichrule/explain', ({ request }) => ({ request })),
  'whichrule/requestExamples': requests('whichrule/requestExamples'),
  'whichrule/permissions': requests('whichrule/permissions', () => USER),
  'whichrule/holders': requests('whichrule/holders', ({ request }) => ({ request })),
  'whichrule/reach': requests('whichrule/reach', () => ({ revealCommand: 'x' })),
  'whichrule/workloads': requests('whichrule/workloads', atCursor),
  completion: ({ text, at }) =>
    withOpenText(text, async ({ ask, resolve }) => {
      const { items } = await ask<CompletionList>('textDocument/completion', atCursor({ text, at }))
      assertInside(text, items)
      for (const item of some(items)) {
        const { textEdit, additionalTextEdits = [], label } = await resolve('completionItem/resolve', item)
        const completed = withEdits(text, [textEdit as TextEdit, ...additionalTextEdits])
        assertReadable(text, completed, `"${label}"`)
      }
    }),
  'code actions': ({ text, at }) =>
    withOpenText(text, async editor => {
      const position = positionAt(text, at)
      await tryActions(editor, text, { range: { start: position, end: position }, context: { diagnostics: [] } })
    }),
  'fix all': ({ text }) =>
    withOpenText(text, editor =>
      tryActions(editor, text, {
        ...wholeText({ text, at: 0, request: '' }),
        context: { diagnostics: [], only: [FIX_ALL] },
      }),
    ),
}

async function tryActions({ ask, resolve }: Editor, text: string, params: object): Promise<void> {
  for (const action of some(await ask<CodeAction[]>('textDocument/codeAction', params))) {
    const { edit, title } = await resolve('codeAction/resolve', action)
    assertInside(text, editsOf(edit))
    assertReadable(text, applyEdit(text, edit), `"${title}"`)
  }
}
