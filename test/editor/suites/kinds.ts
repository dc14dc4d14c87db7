/**
 * Smoke test of the extension: a diagnostic, a hover, a quick fix, an explanation and a snippet for each kind of file.
 */
import assert from 'node:assert/strict'
import { describe, it } from 'mocha'
import {
  CodeActionKind,
  type CompletionList,
  commands,
  type Position,
  SnippetString,
  type Uri,
  window,
  workspace,
} from 'vscode'
import { eventually } from '../../support/eventually.ts'
import { actions, applied, hints, hoverText, open, problems, rangeOf, reported } from './editor.ts'

/** Each file has one mistake, and a question in a comment. */
const KINDS = [
  {
    file: 'audit-policy.yaml',
    mistake: 'metadata',
    problem: 'error apiserver/not-supported metadata',
    hover: { key: 'omitStages', text: /stage/ },
    fixed: 'level: Metadata',
    answer: /Metadata.*rule 1/,
    snippet: { typed: 'aud', text: 'kind: Policy' },
  },
  {
    file: 'network-policy.yaml',
    mistake: 'tcp',
    problem: 'error apiserver/not-supported tcp',
    hover: { key: 'podSelector', text: /app=web/ },
    fixed: 'protocol: TCP',
    answer: /allowed/i,
    snippet: { typed: 'netw', text: 'kind: NetworkPolicy' },
  },
  {
    file: 'role.yaml',
    mistake: ',}',
    problem: 'error sdewan/invalid ,',
    hover: { key: 'sdewan-bucket-type-permission', text: /webhook/ },
    fixed: '["app-intent"]}',
    answer: /allowed/i,
    snippet: { typed: 'role', text: 'kind: Role' },
  },
  {
    file: 'csi-driver.yaml',
    mistake: 'file\n',
    problem: 'error apiserver/not-supported file',
    hover: { key: 'attachRequired', text: /attached/ },
    fixed: 'fsGroupPolicy: File',
    answer: /no tokens.*Ephemeral/,
    snippet: { typed: 'csi', text: 'kind: CSIDriver' },
  },
]

for (const { file, mistake, problem, hover, fixed, answer, snippet } of KINDS) {
  describe(file, () => {
    it('has its mistake reported', async () => assert.deepEqual(await reported(await open(file)), [problem]))

    it('explains a key in a hover', async () => {
      const document = await open(file)
      assert.match(await hoverText(document.uri, rangeOf(document, hover.key).start), hover.text)
    })

    it('is repaired by a quick fix, and then answers its question', async () => {
      const document = await open(file)
      const fix = await eventually(async () => {
        const [first] = await actions(document, mistake, CodeActionKind.QuickFix)
        assert.ok(first)
        return first
      })
      assert.ok((await applied(fix, document)).includes(fixed))
      await eventually(() => assert.deepEqual(problems(document), []))
      await eventually(async () => assert.match(await hints(document.uri, document.lineCount), answer))
    })

    it('can be started from a snippet', async () => {
      const document = await workspace.openTextDocument({ language: 'yaml', content: snippet.typed })
      const { range } = document.lineAt(0)
      const body = await eventually(() => findSnippet(document.uri, range.end, snippet.text))
      await (await window.showTextDocument(document)).insertSnippet(body, range)
      await eventually(() => assert.ok(document.getText().includes(snippet.text)))
    })
  })
}

async function findSnippet(uri: Uri, position: Position, text: string): Promise<SnippetString> {
  const { items } = await commands.executeCommand<CompletionList>('vscode.executeCompletionItemProvider', uri, position)
  const bodies = items.flatMap(({ insertText }) => (insertText instanceof SnippetString ? insertText : []))
  const body = bodies.find(({ value }) => value.includes(`${text}\n`))
  assert.ok(body)
  return body
}
