/** Tests the language features through the VS Code API, in both the Node and the web extension host. */
import assert from 'node:assert/strict'
import { describe, it } from 'mocha'
import {
  CodeActionKind,
  type CodeLens,
  commands,
  DiagnosticTag,
  type DocumentSymbol,
  env,
  languages,
  Position,
  type TextDocument,
  Uri,
  WorkspaceEdit,
  window,
  workspace,
} from 'vscode'
import { eventually } from '../../support/eventually.ts'
import { repeatGesture } from '../vscode/gestures/repeat.ts'
import {
  actions,
  applied,
  hints,
  hoverText,
  inFolder,
  offered,
  open,
  problems,
  rangeOf,
  reported,
  ruleOf,
  supported,
} from './editor.ts'

const UNMET_EXPECTATION =
  '# expect: get pods => None\napiVersion: audit.k8s.io/v1\nkind: Policy\nomitStages: [RequestReceived]\nrules:\n  - level: Metadata\n'

describe('a policy that is opened', () => {
  it('has its problems reported, each on the words that it is about', async () => {
    assert.deepEqual(await reported(await open('mistakes.yaml')), [
      'error apiserver/unknown-field verb',
      'error apiserver/not-supported metadata',
      'warning audit/unknown-resource "deployment"',
      'warning audit/unreachable-rule - level: Metadata',
      'hint audit/unreachable-rule - level: RequestResponse',
    ])
  })

  it('has rules that are never reached faded, with the rule that answers before them', async () => {
    const document = await open('mistakes.yaml')
    await reported(document)
    const found = supported(document.uri).find(({ tags }) => tags?.includes(DiagnosticTag.Unnecessary))
    assert.equal(found && ruleOf(found), 'audit/unreachable-rule')
    const [related] = found?.relatedInformation ?? []
    assert.equal(related?.location.uri.toString(), document.uri.toString())
    assert.equal(related && document.getText(related.location.range), '- level: Metadata')
  })

  it('links each rule id to its page', async () => {
    const document = await open('mistakes.yaml')
    await reported(document)
    const [first] = supported(document.uri)
    assert.ok(typeof first?.code === 'object' && first.code.target.scheme === 'command')
  })

  it('is understood within a ConfigMap', async () => {
    assert.deepEqual(await reported(await open('configmap.yaml')), ['error apiserver/unknown-field verb'])
  })

  it('is understood before it is saved anywhere', async () => {
    const content = new TextDecoder().decode(await workspace.fs.readFile(inFolder('mistakes.yaml')))
    const document = await workspace.openTextDocument({ language: 'yaml', content })
    await eventually(() => assert.equal(problems(document).length, 5))
  })

  it('is understood as JSON', async () => {
    const content = '{"apiVersion": "audit.k8s.io/v1", "kind": "Policy", "rules": [{"level": "metadata"}]}'
    const document = await workspace.openTextDocument({ language: 'json', content })
    assert.ok((await reported(document)).includes('error apiserver/not-supported "metadata"'))
  })
})

describe('other YAML', () => {
  it('is left alone', async () => {
    const [other, policy] = [await open('deployment.yaml'), await open('mistakes.yaml')]
    await reported(policy)
    assert.deepEqual(problems(other), [])
  })

  // Enter would take what is offered.
  it('is not completed with anything of ours', async () => {
    const content = 'apiVersion: kyverno.io/v1\nkind: Policy\nspec:\n  rules:\n    - secrets\n    - user\n'
    const document = await workspace.openTextDocument({ language: 'yaml', content })
    for (const word of ['Policy', 'rules', 'secrets', 'user'])
      assert.deepEqual(await offered(document.uri, rangeOf(document, word).end), [])
  })
})

describe('hover', () => {
  it('says what a key means', async () => {
    const document = await open('mistakes.yaml')
    assert.match(await hoverText(document.uri, rangeOf(document, 'omitStages').start), /stage/)
  })

  it('says what a rule matches', async () => {
    const document = await open('policy.yaml')
    assert.match(await hoverText(document.uri, rangeOf(document, 'level: None').start), /Rule 1/)
  })
})

describe('quick fixes', () => {
  /** Undoes a fix in mistakes.yaml, and waits until all five problems are back for the next test. */
  async function undoFix(document: TextDocument, originalText: string): Promise<void> {
    await commands.executeCommand('undo')
    await eventually(() => assert.equal(document.getText(), originalText))
    await eventually(() => assert.equal(problems(document).length, 5))
  }

  it('fix one problem, and one of them is preferred', async () => {
    const document = await open('mistakes.yaml')
    await reported(document)
    const offered = await actions(document, 'verb', CodeActionKind.QuickFix)
    const titles = offered.map(({ title }) => title)
    assert.equal(titles[0], 'Rename to "verbs"')
    assert.match(titles.at(-1) ?? '', /apiserver\/unknown-field/)
    const preferred = offered.filter(({ isPreferred }) => isPreferred)
    assert.equal(preferred.length, 1)
    const before = document.getText()
    assert.equal(await applied(preferred[0] ?? { title: '' }, document), before.replace('verb:', 'verbs:'))
    await eventually(() => assert.ok(!problems(document).some(line => line.includes('unknown-field'))))
    await undoFix(document, before)
  })

  it('disable a rule for a line', async () => {
    const document = await open('mistakes.yaml')
    await reported(document)
    const off = (await actions(document, '"deployment"', CodeActionKind.QuickFix)).find(({ title }) =>
      title.includes('audit/unknown-resource'),
    )
    assert.ok(off)
    const before = document.getText()
    assert.match(
      await applied(off, document),
      /\n +# whichrule-disable-next-line audit\/unknown-resource.*\n +resources: \["deployment"\]/,
    )
    await eventually(() => assert.ok(!problems(document).some(line => line.includes('unknown-resource'))))
    await undoFix(document, before)
  })

  it('accept another answer than an expected one', async () => {
    const { document, fixes } = await openUnmetExpectation()
    const [log, accept] = fixes
    assert.equal(log?.title, 'Log this request at level None')
    assert.equal(await applied(accept ?? { title: '' }, document), UNMET_EXPECTATION.replace('None', 'Metadata'))
    await eventually(() => assert.deepEqual(problems(document), []))
  })

  it('fix everything at once', async () => {
    const document = await open('mistakes.yaml')
    await reported(document)
    const before = document.getText()
    await commands.executeCommand('whichrule.fixAll')
    const text = document.getText()
    assert.match(text, /verbs: \["get"\]/)
    assert.match(text, /level: Metadata\n +resources:\n +- group: apps\n +resources: \["deployments"\]/)
    assert.match(text, /# Health pages are not logged\./)
    // Which of the two rules is wanted, a person has to say.
    await eventually(() =>
      assert.deepEqual(problems(document), [
        'warning audit/unreachable-rule - level: Metadata',
        'hint audit/unreachable-rule - level: RequestResponse',
      ]),
    )
    await undoFix(document, before)
  })
})

describe('a policy that is written', () => {
  it('is completed: keys, and values', async () => {
    const content = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n  - level: \n  - level: None\n    '
    const document = await workspace.openTextDocument({ language: 'yaml', content })
    await completedWith(document.uri, new Position(3, 11), ['None', 'Metadata', 'Request', 'RequestResponse'])
    await completedWith(document.uri, new Position(5, 4), ['verbs', 'users', 'resources', 'nonResourceURLs'])
  })

  it('has an outline that reads like a table of contents', async () => {
    const document = await open('policy.yaml')
    const [policy] = await eventually(async () => {
      const symbols = await commands.executeCommand<DocumentSymbol[]>(
        'vscode.executeDocumentSymbolProvider',
        document.uri,
      )
      assert.ok(symbols?.length)
      return symbols
    })
    const names = policy?.children.map(({ name, detail }) => `${name} ${detail}`) ?? []
    assert.ok(
      names.some(name => /2.*RequestResponse.*pods/.test(name)),
      names.join('\n'),
    )
  })

  it('has a code lens above it', async () => {
    const document = await open('policy.yaml')
    await eventually(async () => {
      const lenses = await commands.executeCommand<CodeLens[]>('vscode.executeCodeLensProvider', document.uri, 9)
      assert.deepEqual(
        lenses.map(({ command }) => command?.title.split(/\s/, 2).join(' ')),
        ['$(play) Explain'],
      )
    })
  })

  it('answers the requests in its comments', async () => {
    const document = await open('policy.yaml')
    await eventually(async () => assert.match(await hints(document.uri, document.lineCount), /Metadata.*rule 3 of 4/))
  })
})

// The answer's webview takes the focus whenever it has loaded. "undo" goes to the focused view, so no test from here on uses it.
describe('Explain', () => {
  it('shows why an expectation is not met', async () => {
    const { fixes } = await openUnmetExpectation()
    const command = fixes.find(({ title }) => title === 'Show why')?.command
    assert.ok(command)
    // VS Code can release an action's arguments before its command runs, so the command must work without them.
    await commands.executeCommand(command.command)
    await repeatGesture('copy the request', async () => {
      await commands.executeCommand('whichrule.copyRequest')
      assert.equal(await env.clipboard.readText(), 'get pods')
    })
    await commands.executeCommand('whichrule.dismiss')
  })

  it('explains a request again, and adds it as a test that another file can break', async () => {
    const document = await open('network/policy.yaml')
    await commands.executeCommand('whichrule.showWhy', document.uri.toString(), '10.0.0.7 -> shop/web TCP 80', 0)
    const asked = commands.executeCommand('whichrule.explainAgain')
    let done = false
    const ended = asked.then(() => {
      done = true
    })
    await repeatGesture('accept the selected item', async () => {
      await commands.executeCommand('workbench.action.acceptSelectedQuickOpenItem')
      assert.ok(done)
    })
    await ended
    const configuration = Uri.joinPath(document.uri, '../../.whichrule.yaml')
    await repeatGesture('add the request as a test', async () => {
      await commands.executeCommand('whichrule.addAsTest')
      const text = new TextDecoder().decode(await workspace.fs.readFile(configuration))
      assert.match(text, /^expect:\n {2}- 10\.0\.0\.7 -> shop\/web .*80 => denied\n$/)
    })
    await commands.executeCommand('workbench.action.closeActiveEditor')
    const replace = (from: string, to: string) => {
      const edit = new WorkspaceEdit()
      edit.replace(document.uri, rangeOf(document, from), to)
      return workspace.applyEdit(edit)
    }
    await replace('192.0.2.0/24', '10.0.0.0/24')
    await eventually(() => assert.deepEqual(languages.getDiagnostics(configuration).map(ruleOf), ['expect/unmet']))
    await replace('10.0.0.0/24', '192.0.2.0/24')
    await eventually(() => assert.deepEqual(languages.getDiagnostics(configuration), []))
    await workspace.fs.delete(configuration)
    await commands.executeCommand('whichrule.dismiss')
  })
})

describe('other files of a policy', () => {
  const podSelector = async () => {
    const document = await open('network/policy.yaml')
    return { document, text: () => hoverText(document.uri, rangeOf(document, 'podSelector').start) }
  }

  it('are known: which of their pods it selects', async () => {
    const { text } = await podSelector()
    await eventually(async () => assert.match(await text(), /Deployment web/))
  })

  it('answer with it what becomes of a connection', async () => {
    const { document } = await podSelector()
    await eventually(async () => assert.match(await hints(document.uri, document.lineCount), /denied/i))
  })

  it('count as they come and go', async () => {
    const { text } = await podSelector()
    const pods = new TextDecoder().decode(await workspace.fs.readFile(inFolder('network/pods.yaml')))
    const more = inFolder('network/more.yaml')
    await workspace.fs.writeFile(more, new TextEncoder().encode(pods.replace('name: web', 'name: web-next')))
    await eventually(async () => assert.match(await text(), /Deployment web-next/))
    await workspace.fs.delete(more)
    await eventually(async () => assert.ok(!(await text()).includes('web-next')))
  })
})

describe('settings', () => {
  it('change what is reported', async () => {
    const document = await open('mistakes.yaml')
    await reported(document)
    const settings = workspace.getConfiguration('whichrule', document)
    await settings.update('rules', { 'audit/unknown-resource': 'off', 'audit/unreachable-rule': 'error' })
    await eventually(() =>
      assert.deepEqual(problems(document).slice(2), [
        'error audit/unreachable-rule - level: Metadata',
        'hint audit/unreachable-rule - level: RequestResponse',
      ]),
    )
    await settings.update('rules', undefined)
    await eventually(() => assert.equal(problems(document)[2], 'warning audit/unknown-resource "deployment"'))
  })

  it('disable everything, and enable it again', async () => {
    const document = await open('mistakes.yaml')
    await reported(document)
    const settings = workspace.getConfiguration('whichrule', document)
    await settings.update('enable', false)
    await eventually(() => assert.deepEqual(problems(document), []))
    await settings.update('enable', undefined)
    await eventually(() => assert.equal(problems(document).length, 5))
  })
})

describe('the server', () => {
  it('is restarted by a command, and reports again', async () => {
    const document = await open('mistakes.yaml')
    await reported(document)
    await commands.executeCommand('whichrule.restartServer')
    await eventually(() => assert.equal(problems(document).length, 5))
    assert.match(await hoverText(document.uri, rangeOf(document, 'omitStages').start), /stage/)
  })
})

async function openUnmetExpectation() {
  const document = await workspace.openTextDocument({ language: 'yaml', content: UNMET_EXPECTATION })
  await window.showTextDocument(document)
  assert.deepEqual(await reported(document), ['error expect/unmet None'])
  return { document, fixes: await actions(document, 'None', CodeActionKind.QuickFix) }
}

async function completedWith(uri: Uri, position: Position, wanted: readonly string[]): Promise<void> {
  await eventually(async () => {
    const labels = await offered(uri, position)
    assert.deepEqual(
      wanted.filter(label => labels.includes(label)),
      wanted,
    )
  })
}
