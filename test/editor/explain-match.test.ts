import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { test } from 'vitest'
import { inWindow } from './in-window.ts'
import { eventually, repeatGesture, type VsCode } from './vscode/index.ts'

const folder = fileURLToPath(new URL('workspace', import.meta.url))

test('a person asks which rule matches, and sees why the others do not', async () => {
  await inWindow({ folder, file: 'policy.yaml' }, async code => {
    await eventually(async () => assert.deepEqual(await code.lenses(), ['Explain match']))
    await answerInComment(code)
    await askFromPalette(code)
    await readAnswer(code)
    await followEdits(code)
    await dismiss(code)
    await askFromTitle(code)
    await pasteCommand(code)
    await keepAnswer(code)
    await seeWhatDecides(code)
    await askFromOldLens(code)
  })
})

/** Returns the end-of-line decorations, each prefixed with its line number. */
const notes = async (code: VsCode): Promise<string[]> =>
  (await code.lines()).flatMap(({ line, decorations }) => decorations.map(text => `${line} ${text}`))

const notesAre = (code: VsCode, wanted: readonly string[]): Promise<void> =>
  eventually(async () => assert.deepEqual(await notes(code), wanted))

const rows = async (code: VsCode): Promise<string[]> =>
  [...(await code.answer()), ...(await code.rules())].map(
    ({ level, label, description }) => `${'  '.repeat(level - 1)}${label} | ${description}`,
  )

async function answerInComment(code: VsCode): Promise<void> {
  await eventually(async () => {
    const [first] = await code.lines()
    // The padding between the two is VS Code's.
    assert.match(first?.text ?? '', /^# explain: get configmaps app -n shop --as alice\s*→ Metadata · rule 3 of 4$/)
  })
}

async function askFromPalette(code: VsCode): Promise<void> {
  await code.run('Whichrule: Explain Error or Command...')
  await eventually(async () => assert.match((await code.input.read()).rows[0] ?? '', /^get pods .*example$/))
  await code.screenshot('ask')
  await code.input.type('get sekrets')
  await eventually(async () => assert.match((await code.input.read()).rows[0] ?? '', /sekrets/))
  await code.screenshot('ask-wrong')
  await code.input.type('get secrets db -n shop --as alice')
  await eventually(async () => {
    const { rows } = await code.input.read()
    assert.equal(rows[0], 'get secrets db -n shop --as alice ✓ Logged at level Metadata · Rule 3 is the first match')
  })
  await code.page.keyboard.press('Enter')
  await notesAre(code, [
    '7 ✗ matches user system:kube-proxy, not alice',
    '13 ✗ matches pods, not secrets',
    '15 ✓ matches this request',
    '20 – rule 4 not reached, but would match',
  ])
}

async function readAnswer(code: VsCode): Promise<void> {
  await eventually(async () =>
    assert.deepEqual(await rows(code), [
      'Logged at level Metadata | get secrets db in shop · alice',
      'Rule 3 is the first match. | workspace/policy.yaml:15',
      'rule 3 | Metadata',
      '  resources | secrets (core)',
      '  writes | ResponseComplete; no bodies',
      '2 other rules | do not match; rule 4: not reached, but would match',
    ]),
  )
  await code.screenshot('explained')
  await reveals(code, 'resources', 'Ln 18, Col 30 (9 selected)')
  await code.toggleRule('2 other rules')
  await reveals(code, 'rule 2', 'Ln 13, ')
}

/** A click on a row of the tree puts the cursor to the condition. */
async function reveals(code: VsCode, row: string, position: string): Promise<void> {
  await repeatGesture('click the rule', async () => {
    await code.clickRule(row)
    await code.whenCursorAt(position)
  })
}

/** The answer follows the text while one types, and what cannot be read any more says so. */
async function followEdits(code: VsCode): Promise<void> {
  await code.replace('"secrets", ', '')
  await notesAre(code, [
    '7 ✗ matches user system:kube-proxy, not alice',
    '13 ✗ matches pods, not secrets',
    '18 ✗ matches configmaps, not secrets',
    '20 ✓ matches this request',
  ])
  await eventually(async () => {
    const shown = await rows(code)
    assert.ok(shown.includes('rule 4 | Metadata'), shown.join('\n'))
  })
  await code.screenshot('edited')
}

async function dismiss(code: VsCode): Promise<void> {
  await code.clickViewAction('Clear Explanation')
  await notesAre(code, [])
  await code.answerButton('Explain Match').waitFor()
}

async function askFromTitle(code: VsCode): Promise<void> {
  await code.goTo(1, 1)
  await code.clickTitleAction('Explain Match')
  await eventually(async () => assert.ok((await notes(code)).includes('10 ✓ matches this request')))
}

/** A command with several requests has no fields, so it is shown as text. */
async function pasteCommand(code: VsCode): Promise<void> {
  await code.input.openBy(() => code.answerButton('Paste an error or command...').click())
  await eventually(async () => {
    const { rows } = await code.input.read()
    assert.ok(
      rows.some(row => /^get secrets db -n shop --as alice ?recent/.test(row)),
      rows.join('\n'),
    )
  })
  await code.input.answer('kubectl exec web-0 -n shop')
  await eventually(async () =>
    assert.deepEqual(
      (await code.rules()).filter(({ label }) => label.startsWith('get ')).map(({ label }) => label),
      ['get pods web-0 in shop as any user', 'get pods/exec web-0 in shop as any user'],
    ),
  )
  assert.deepEqual(await code.form.read(), ['Request: kubectl exec web-0 -n shop'])
  await code.screenshot('kubectl')
}

/** The answer stays with its file, also after its tab is closed, and can still be asked in the other meaning. */
async function keepAnswer(code: VsCode): Promise<void> {
  const headline = async () => (await rows(code)).join('\n')
  await code.explainText('kubectl get configmaps app -n shop --as jun')
  await eventually(async () => assert.match(await headline(), /Audit sees the sender, not jun/))
  await code.goTo(1, 1)
  await code.run('View: Revert and Close Editor')
  await code.open('configmap.yaml')
  await eventually(async () => assert.equal((await code.lenses()).length, 1))
  await code.screenshot('kept')
  await code.answerButton('Ask for jun as the sender').click()
  await eventually(async () => assert.match(await headline(), /^Logged at level Metadata .* · jun.*\nRule 3 /))
  await code.page.locator('.tab.active', { hasText: 'policy.yaml' }).waitFor()
}

/** The rule that decides is shown even where the view that opens would cover it. */
async function seeWhatDecides(code: VsCode): Promise<void> {
  await code.open('long.yaml')
  await code.page.keyboard.press('Control+J')
  await code.page.locator('.part.panel').waitFor({ state: 'hidden' })
  await code.explainText('get configmaps app -n shop --as alice')
  await code.page.locator('.part.panel').waitFor()
  await eventually(async () => assert.ok((await notes(code)).includes('29 ✓ matches this request')))
  await code.screenshot('decides')
}

/** A lens that comes back into view still has the command from before the last edit. */
async function askFromOldLens(code: VsCode): Promise<void> {
  await code.goTo(1, 1)
  await eventually(async () => assert.deepEqual(await code.lenses(), ['Explain match']))
  await code.page.keyboard.press('Control+End')
  await code.type('#')
  // Nothing on the screen shows when VS Code releases the old lenses.
  await code.page.waitForTimeout(2_000)
  await code.page.keyboard.press('Control+Home')
  await repeatGesture('click the code lens', () => code.clickLens('Explain'))
  await eventually(async () => assert.ok((await code.form.read()).includes('Resource: pods')))
}
