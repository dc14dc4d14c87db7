import assert from 'node:assert/strict'
import { readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { test } from 'vitest'
import { binding, role } from '../lsp/history/manifests.ts'
import { folderWith } from '../support/cli/in-process.ts'
import { inWindow } from './in-window.ts'
import { eventually, repeatGesture, type VsCode } from './vscode/index.ts'

const folder = fileURLToPath(new URL('workspace', import.meta.url))
const original = readFileSync(`${folder}/mistakes.yaml`, 'utf8')

test('a user sees what is wrong, reads about it and fixes it', async () => {
  await inWindow({ folder, file: 'mistakes.yaml' }, async code => {
    await eventually(async () => assert.deepEqual(await squiggles(code), squigglesAtFirst))
    // The lenses move the lines when they appear, and the pointer would then be on another word. They must appear before
    // the Problems panel takes the focus, because VS Code then cancels its request for them (codelensController.ts).
    await eventually(async () => assert.notDeepEqual(await code.lenses(), []))
    await listed(code)
    await readAbout(code)
    await fix(code)
    await openPage(code)
  })
})

test('a quick fix for an older version of the file says that it was not applied', async () => {
  await inWindow({ folder, file: 'mistakes.yaml' }, async code => {
    await eventually(async () => assert.notDeepEqual(await code.lenses(), []))
    await code.fixes('verb')
    await repeatGesture('write the file', async () => {
      // The file watcher starts late, so the file is written until the editor has reloaded it.
      writeFileSync(join(code.folder, 'mistakes.yaml'), `${original}# Edited elsewhere.\n`)
      assert.ok((await code.lines()).some(({ text }) => text === '# Edited elsewhere.'))
    })
    await code.page.keyboard.press('Enter')
    await eventually(async () => assert.match((await code.notifications()).join(), /a file has changed/))
  })
})

test('a folder with a subfolder is moved in, and a file in it changes later', async () => {
  const REQUEST = 'get secrets -n shop --as ada'
  const arriving = folderWith({ 'app/base/binding.yaml': binding('ada') })
  await inWindow({ folder: folderWith({ 'role.yaml': role('reader', 'secrets') }), file: 'role.yaml' }, async code => {
    const seeVerdict = async (verdict: RegExp) =>
      assert.match((await code.answerPage.locator('section').first().textContent()) ?? '', verdict)
    await code.explainText(REQUEST)
    await eventually(() => seeVerdict(/Denied/))
    await repeatGesture('write a file', async () => {
      // The file watcher starts late, so the file is written until the editor has reloaded it.
      writeFileSync(join(code.folder, 'role.yaml'), `${role('reader', 'secrets')}# Watched.\n`)
      assert.ok((await code.lines()).some(({ text }) => text === '# Watched.'))
    })

    renameSync(join(arriving, 'app'), join(code.folder, 'app'))
    await eventually(() => seeVerdict(/Allowed/))

    // On Linux, the watcher reports nothing in the subfolder of a folder that was moved in.
    writeFileSync(join(code.folder, 'app/base/binding.yaml'), binding('bob'))
    await code.explainText(REQUEST)
    await eventually(() => seeVerdict(/Denied/))
  })
})

/** The rules that are never reached fade; only the rule that hides them has a problem. */
const squigglesAtFirst = ['8 error', '12 error', '15 warning', '17 warning', '20 unnecessary', '21 unnecessary']

const squiggles = async (code: VsCode): Promise<string[]> =>
  (await code.lines()).flatMap(({ line, squiggles }) => squiggles.map(severity => `${line} ${severity}`))

async function listed(code: VsCode): Promise<void> {
  await eventually(async () =>
    assert.deepEqual(
      (await code.problems()).flatMap(row => /whichrule (\S+) \[(Ln \d+)/.exec(row)?.slice(1).join(' ') ?? []),
      [
        'apiserver/unknown-field Ln 8',
        'apiserver/not-supported Ln 12',
        'audit/unknown-resource Ln 15',
        'audit/unreachable-rule Ln 17',
      ],
    ),
  )
}

async function readAbout(code: VsCode): Promise<void> {
  await repeatGesture('hover over verb', async () =>
    assert.match(await code.hover('verb'), /this rule matches every verb\. Did you mean "verbs"\?/),
  )
  await code.screenshot('problems')
  await repeatGesture('hover over omitStages', async () =>
    assert.match(await code.hover('omitStages'), /^omitStages · list of strings\n.*RequestReceived/s),
  )
  await code.screenshot('hover')
}

/** The text is compared as a whole: nothing except the fixed words has changed. */
async function fix(code: VsCode): Promise<void> {
  const titles = await code.fixes('verb')
  assert.equal(titles[0], 'Rename to "verbs"')
  assert.match(titles.at(-1) ?? '', /apiserver\/unknown-field/)
  await code.screenshot('fixes')
  await code.page.keyboard.press('Escape')
  await code.applyFix('verb', 'Rename to "verbs"')
  await eventually(async () => assert.deepEqual(await squiggles(code), squigglesAtFirst.slice(1)))
  await code.applyFix('metadata', 'Change to "Metadata"')
  await eventually(async () => assert.deepEqual(await squiggles(code), squigglesAtFirst.slice(2)))
  const corrected = original.replace('verb:', 'verbs:').replace('metadata', 'Metadata')
  assert.equal(await code.save('mistakes.yaml'), corrected)
}

async function openPage(code: VsCode): Promise<void> {
  await code.page.locator('.markers-panel a.monaco-link', { hasText: 'audit/unknown-resource' }).click()
  await eventually(async () => {
    const texts = await Promise.all(code.page.frames().map(frame => frame.locator('h1').allInnerTexts()))
    assert.ok(texts.flat().includes('audit/unknown-resource'), texts.flat().join())
  })
  await code.screenshot('page')
}
