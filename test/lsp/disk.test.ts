/** The server finds changes on disk without events, and only keeps what a fresh server would read. */

import assert from 'node:assert/strict'
import { rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, test, vi } from 'vitest'
import { IS_WINDOWS, POSIX_ADVICE } from '../setup/posix-tests.ts'
import { type Files, folderWith } from '../support/cli/in-process.ts'
import { printTerraformBinding } from '../support/terraform.ts'
import { useStoppedClock } from './editor.ts'
import { LONGEST_REST_MS, ROLE_FILE, startEditor } from './history/editor.ts'
import { binding, chart, role } from './history/manifests.ts'

useStoppedClock()

const BINDING = 'repo/binding.yaml'

async function startWith(files: Files) {
  const top = folderWith({ [ROLE_FILE]: role('reader', 'secrets'), ...files })
  const editor = await startEditor(top, ['repo'])
  const listUsers = async () => (await editor.listUsers()).map(({ name }) => name).filter(name => !name.includes(':'))
  await listUsers()
  return {
    top,
    editor,
    listUsers,
    write: (path: string, text: string) => writeFileSync(join(top, path), text),
    remove: (path: string) => rmSync(join(top, path)),
  }
}

test('a question sees a change of the target of a link', async ({ skip }) => {
  skip(IS_WINDOWS, POSIX_ADVICE)
  const { top, listUsers, write } = await startWith({ 'repo/binding.txt': binding('ada') })
  symlinkSync('binding.txt', join(top, BINDING))
  assert.deepEqual(await listUsers(), ['ada'])
  write('repo/binding.txt', binding('grace'))
  assert.deepEqual(await listUsers(), ['grace'])
})

test('a rename sees a new binding that no event has reported', async () => {
  const { editor, write } = await startWith({})
  write(BINDING, binding('ada'))
  const lines = role('reader', 'secrets').split('\n')
  const line = lines.findIndex(text => text.includes('reader'))
  const position = { line, character: lines[line]?.indexOf('reader') }
  const edit = await editor.ask('textDocument/rename', { position, newName: 'viewer' })
  assert.match(JSON.stringify(edit), /binding\.yaml/)
})

test('the return of the focus renews the open answer, also for a configuration above the folder', async () => {
  const { editor, write } = await startWith({ [BINDING]: binding('ada') })
  const showsAda = () => editor.readScreen().answer?.some(({ name }) => name === 'ada')
  await vi.waitUntil(() => showsAda() === true, 30_000)
  write('.whichrule.yaml', 'ignore: [binding.yaml]\n')
  editor.reportChanges()
  await vi.waitUntil(() => showsAda() === false, 30_000)
})

test('a burst of events causes one comparison at once, and one at its end', async () => {
  const { editor } = await startWith({})
  const countListings = async () => {
    await editor.ask('whichrule/currentTarget')
    return editor.listings.length
  }
  await vi.waitUntil(() => editor.readScreen().answer, 30_000)
  const before = await countListings()
  for (let index = 0; index < 200; index++) editor.reportChanges(`repo/dist/${index}.js`)
  assert.equal(await countListings(), before + 1)
  vi.advanceTimersByTime(LONGEST_REST_MS)
  assert.equal(await countListings(), before + 2)
})

test.each([
  ['a log', 'repo/app.log', 0],
  ['a manifest', ROLE_FILE, 1],
  ['a Go file', 'repo/main.go', 1],
  ['a script', 'repo/deploy.sh', 1],
  ['any file of a chart', 'repo/shop/notes.txt', 1],
  ['a folder', 'repo/shop', 1],
])('a change of %s (%s) causes %i comparisons', async (_, path, count) => {
  const otherFiles = { 'repo/app.log': '', 'repo/main.go': '', 'repo/deploy.sh': '', 'repo/shop/notes.txt': '' }
  const { editor } = await startWith({ ...chart('repo/shop', 'ada'), ...otherFiles })
  await vi.waitUntil(() => editor.readScreen().answer, 30_000)
  await editor.ask('whichrule/currentTarget')
  const before = editor.listings.length
  editor.reportChanges(path)
  await editor.ask('whichrule/currentTarget')
  assert.equal(editor.listings.length - before, count)
})

test('a file that could not be read is tried again, although it has not changed', async () => {
  const { editor, listUsers, write } = await startWith({})
  editor.lockedUris.add(editor.uriOf(BINDING))
  write(BINDING, binding('ada'))
  assert.deepEqual(await listUsers(), [])
  editor.lockedUris.clear()
  assert.deepEqual(await listUsers(), ['ada'])
})

test('an answer that a keystroke renews does not compare the disk, but a new question does', async () => {
  const { editor, write } = await startWith({ [BINDING]: binding('ada') })
  const start = { line: 0, character: 0 }
  async function typeAndAsk(user: string): Promise<string> {
    editor.client.change(100, [{ range: { start, end: start }, text: '\n' }], editor.uriOf(ROLE_FILE))
    const answer = editor.ask('whichrule/explain', { request: `get secrets -n shop --as ${user}` })
    await editor.ask('textDocument/foldingRange')
    vi.advanceTimersByTime(1_000)
    return JSON.stringify(await answer)
  }
  await vi.waitUntil(() => editor.readScreen().answer, 30_000)
  assert.match(await typeAndAsk('ada'), /"word":"Allowed"/)
  const listingCount = editor.listings.length
  await typeAndAsk('ada')
  assert.equal(editor.listings.length, listingCount)
  write(BINDING, binding('grace'))
  assert.match(await typeAndAsk('grace'), /"word":"Allowed"/)
})

test('values from outside of the folder are only read while they are selected', async () => {
  const { editor, listUsers, write } = await startWith({ ...chart('repo/shop', 'ada'), 'prod.yaml': 'user: grace\n' })
  const selection = { helm: editor.uriOf('repo/shop'), values: [editor.uriOf('prod.yaml')] }
  await editor.ask('whichrule/selectTarget', { selection })
  assert.deepEqual(await listUsers(), ['grace'])
  write('prod.yaml', 'user: linus\n')
  write('repo/.whichrule.yaml', 'presets: [security]\n')
  assert.deepEqual(await listUsers(), ['linus'])
  await editor.ask('whichrule/selectTarget', { selection: null })
  editor.readUris.length = 0
  write('prod.yaml', 'user: margaret\n')
  assert.deepEqual(await listUsers(), ['ada'])
  assert.ok(!editor.readUris.includes(editor.uriOf('prod.yaml')))
})

describe('the tab of a deleted file', () => {
  const WITH_MISTAKE = binding('ada').replace('kind: User', 'kind: Usr')

  test('counts only while it has unsaved changes', async () => {
    const { editor, listUsers, remove } = await startWith({ [BINDING]: binding('ada') })
    editor.open(BINDING)
    remove(BINDING)
    assert.deepEqual(await listUsers(), [])
    editor.replaceText(BINDING, binding('grace'))
    assert.deepEqual(await listUsers(), ['grace'])
    editor.replaceText(BINDING, binding('ada'))
    assert.deepEqual(await listUsers(), [])
  })

  test('has no problems', async () => {
    const { editor, listUsers, remove } = await startWith({ [BINDING]: WITH_MISTAKE })
    editor.open(BINDING)
    assert.notDeepEqual(await editor.pullProblems(BINDING), [])
    remove(BINDING)
    await listUsers()
    assert.deepEqual(await editor.pullProblems(BINDING), [])
  })

  test('does not count if the file was deleted right after it was saved', async () => {
    const { editor, listUsers, remove } = await startWith({ [BINDING]: binding('ada') })
    editor.open(BINDING)
    editor.replaceText(BINDING, binding('grace'))
    await listUsers()
    editor.reportSave(BINDING)
    remove(BINDING)
    assert.deepEqual(await listUsers(), [])
  })

  test('does not count if the editor has other line breaks, or has not reloaded the last version', async () => {
    const { editor, listUsers, write, remove } = await startWith({ [BINDING]: binding('ada').replace('\n', '\r\n') })
    editor.open(BINDING, binding('ada'))
    await listUsers()
    write(BINDING, binding('grace'))
    assert.deepEqual(await listUsers(), ['ada'])
    remove(BINDING)
    assert.deepEqual(await listUsers(), [])
  })

  test('counts if the editor has restored it with unsaved changes', async () => {
    const { editor, listUsers, remove } = await startWith({ [BINDING]: binding('ada') })
    editor.open(BINDING, binding('grace'))
    remove(BINDING)
    assert.deepEqual(await listUsers(), ['grace'])
  })
})

test('answers follow the saved files of Terraform', async () => {
  const { listUsers, write } = await startWith({})
  assert.deepEqual(await listUsers(), [])
  write('repo/main.tf', `variable "user" { default = "ada" }${printTerraformBinding('var.user')}`)
  assert.deepEqual(await listUsers(), ['ada'])
  write('repo/terraform.tfvars', 'user = "bob"\n')
  assert.deepEqual(await listUsers(), ['bob'])
  write('repo/terraform.tfvars', 'user = "carol"\n')
  assert.deepEqual(await listUsers(), ['carol'])
})

test('a file without an extension installs a chart while it has a shebang', async () => {
  const command = 'helm install shop ./shop -n shop --set user=grace\n'
  const { top, listUsers, write } = await startWith({ ...chart('repo/shop', 'ada'), 'repo/deploy': command })
  assert.deepEqual(await listUsers(), ['ada'])
  write('repo/deploy', `#!/usr/bin/env bash\n${command}`)
  assert.deepEqual(await listUsers(), ['grace'])
  const fresh = await startEditor(top, ['repo'])
  assert.ok((await fresh.listUsers()).some(({ name }) => name === 'grace'))
  write('repo/deploy', `#!/bin/sh\n${command.replace('grace', 'linus')}`)
  assert.deepEqual(await listUsers(), ['linus'])
  write('repo/deploy', command)
  assert.deepEqual(await listUsers(), ['ada'])
})
