/** A chart whose files only the client can read. */
import assert from 'node:assert/strict'
import { describe, it } from 'mocha'
import { commands, type Location, WorkspaceEdit, workspace } from 'vscode'
import { eventually } from '../../support/eventually.ts'
import { inFolder, open, problems, rangeOf, ruleOf, supported } from './editor.ts'

describe('Check Workspace', () => {
  it('finds the problem of a new file that is not open, and removes it with the file', async () => {
    const uri = inFolder('new/policy.yaml')
    const text = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n  - level: metadata\n'
    await workspace.fs.writeFile(uri, new TextEncoder().encode(text))
    await commands.executeCommand('whichrule.checkWorkspace')
    await eventually(() => assert.deepEqual(supported(uri).map(ruleOf), ['apiserver/not-supported']))
    await workspace.fs.delete(inFolder('new'), { recursive: true })
    await eventually(() => assert.deepEqual(supported(uri), []))
  })
})

describe('a template that is opened', () => {
  it('leads to its values, and gets the problems of their unsaved text', async () => {
    const template = await open('shop/templates/policy.yaml')
    const { start } = rangeOf(template, 'port }}')
    await eventually(async () => {
      const found = await commands.executeCommand<Location[]>('vscode.executeDefinitionProvider', template.uri, start)
      assert.equal(found[0]?.uri.toString(), inFolder('shop/values.yaml').toString())
    })
    const values = await workspace.openTextDocument(inFolder('shop/values.yaml'))
    const edit = new WorkspaceEdit()
    edit.replace(values.uri, rangeOf(values, '5432'), '543200')
    await workspace.applyEdit(edit)
    // The values disable the template, so it is a warning.
    await eventually(() => assert.deepEqual(problems(template), ['warning apiserver/invalid {{ .Values.db.port }}']))
  })
})
