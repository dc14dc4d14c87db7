/** Follows docs/tutorial.md. For the other kinds, follows the README with keystrokes only and without saving. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { test } from 'vitest'
import { folderWith, runIn } from '../support/cli/in-process.ts'
import { inWindow } from './in-window.ts'
import { readTutorialStep, type TutorialStep } from './tutorial-step.ts'
import { type Mistake, typeAndFixMistake } from './type-mistake.ts'
import { eventually, repeatGesture, type VsCode } from './vscode/index.ts'

const folder = fileURLToPath(new URL('empty-file', import.meta.url))
const size = { width: 1400, height: 900, scale: 1 }

interface Attempt {
  word: string
  /** The label of the first snippet for the word. */
  snippet: string
  mistake: Mistake
  answer: RegExp
}

const ATTEMPTS: Attempt[] = [
  {
    word: 'network',
    snippet: 'NetworkPolicy, allow from these pods',
    mistake: { correct: 'ports', wrong: 'port' },
    answer: /^Allowed.*Ingress rule 1/s,
  },
  {
    word: 'role',
    snippet: 'Role, for a service account',
    mistake: { correct: 'pods', wrong: 'pod' },
    answer: /^Allowed get pods/,
  },
  {
    word: 'sdewan',
    snippet: 'Role, for two tenants by sdewan-bucket-type',
    mistake: { correct: 'verbs', wrong: 'verb' },
    answer: /^Allowed .*sdewan/,
  },
  {
    word: 'csi',
    snippet: 'CSIDriver with tokens in secrets',
    mistake: { correct: 'Ephemeral', wrong: 'ephemeral' },
    answer: /^Can be mounted/,
  },
]

test.for(ATTEMPTS)('"$word": a snippet, a mistake, its fix, and Explain Match', ({ word, snippet, mistake, answer }) =>
  inWindow({ folder, file: 'new.yaml', size }, async code => {
    await insertFirstSnippet(code, word, snippet)
    await typeAndFixMistake(code, mistake)
    await repeatGesture('click the code lens', () => code.clickLens('Explain match'))
    await eventually(async () => assert.match(await readAnswer(code), answer))
    await code.screenshot(`first-attempt-${word}`)
  }),
)

async function insertFirstSnippet(code: VsCode, word: string, label: string): Promise<void> {
  await code.type(word)
  await repeatGesture('request completion', async () => assert.equal((await code.complete())[0], label))
  await code.page.keyboard.press('Enter')
  await eventually(async () => assert.equal((await code.lenses())[0], 'Explain match'))
  for (const key of ['Escape', 'Escape', 'Control+Home']) await code.page.keyboard.press(key)
}

test('a person follows the tutorial in an empty folder', () =>
  inWindow({ folder: folderWith({}), size }, async code => {
    const steps = [writePolicy, fixMistake, seeMatchingRule, repairForbidden, keepAsTest, runCommands]
    for (const [index, follow] of steps.entries()) {
      await follow(code, readTutorialStep(index + 1))
      await code.screenshot(`tutorial-${index + 1}`)
    }
  }))

async function writePolicy(code: VsCode, step: TutorialStep): Promise<void> {
  await createFile(code, step.literal('audit.yaml'))
  await code.type(step.literal('audit'))
  for (const label of [step.label('Audit policy, recommended'), step.literal('Request')]) {
    await repeatGesture('request completion', async () => assert.equal((await code.complete())[0], label))
    await code.page.keyboard.press('Enter')
    await eventually(async () => assert.equal((await code.lenses())[0], 'Explain match'))
  }
}

async function fixMistake(code: VsCode, step: TutorialStep): Promise<void> {
  await code.replace(step.literal('verbs'), step.literal('verb'))
  await eventually(async () => assert.deepEqual(await code.underlined(), ['10:5 verb']))
  const hover = await code.hover('verb')
  assert.ok(hover.includes(step.block('text').trim()), hover)
  await code.applyFix('verb', step.label('Rename to "verbs"'))
  await eventually(async () => assert.deepEqual(await code.underlined(), []))
  await code.save('audit.yaml')
}

async function seeMatchingRule(code: VsCode, step: TutorialStep): Promise<void> {
  const setField = async (field: string, value: string): Promise<void> => {
    await code.answerPage.getByRole('button', { name: `${step.label(field)}: ` }).click()
    await code.form.whenPicking()
    await code.input.answer(step.literal(value))
    await code.form.whenFocused(field)
  }
  await repeatGesture('click the code lens', () => code.clickLens(step.label('Explain match')))
  await code.form.whenFocused('Who')
  await setField('Verb', 'create')
  await setField('Resource', 'pods')
  await seeInAnswer(code, step.label('Logged at level Request'), 'Rule 5 is the first match')
  await setField('Resource', 'secrets')
  await seeInAnswer(code, step.label('Logged at level Metadata'), 'Rule 3 is the first match')
  await code.answerPage.getByText(step.label('All rules')).click()
  await code.answerPage.getByText(step.label('2 other rules')).click()
}

async function repairForbidden(code: VsCode, step: TutorialStep): Promise<void> {
  await createFile(code, step.literal('access.yaml'))
  await paste(code, step.block('yaml'))
  assert.equal(await code.save('access.yaml'), step.block('yaml'))
  await code.explainText(step.block('text').trim())
  await seeInAnswer(code, step.label('Denied'), 'allows get, not list')
  await code.screenshot('tutorial-denied')
  await code.answerButton(step.label('Allow This')).click()
  await code.answerButton(step.label('Apply')).click()
  await seeInAnswer(code, step.label('Allowed with your edit'))
  await code.whenFocused()
  assert.ok((await code.save('access.yaml')).includes(step.literal('[get, list, watch]')))
}

async function keepAsTest(code: VsCode, step: TutorialStep): Promise<void> {
  await code.answerButton(step.label('Add as Test')).click()
  await code.page.locator('.testing-run-glyph.codicon-testing-passed-icon').first().waitFor()
  await code.screenshot('tutorial-test-added')
  assert.equal(readFileSync(join(code.folder, step.literal('.whichrule.yaml')), 'utf8'), step.block('yaml'))

  const failure = code.page.locator('.test-error-content-widget, .test-message-inline-content').first()
  await code.open(step.literal('access.yaml'))
  await code.replace(step.literal('list,'), '')
  await failure.waitFor()
  await code.screenshot('tutorial-test-broken')
  await code.page.keyboard.press('Control+Z')
  await failure.waitFor({ state: 'hidden' })
}

async function runCommands(code: VsCode, step: TutorialStep): Promise<void> {
  let output = ''
  for (const command of step.block('sh').trim().split('\n')) {
    const { status, stdout, stderr } = await runIn(code.folder, command.split(' ').slice(1))
    assert.equal(status, 0, stdout + stderr)
    output += stdout
  }
  for (const text of ['No problems', '1 expectation met', 'Rule 3 is the first match'])
    assert.ok(output.includes(step.literal(text)), output)
}

async function createFile(code: VsCode, name: string): Promise<void> {
  const explorer = code.page.locator('.part.sidebar')
  await repeatGesture('click New File', async () => {
    await explorer.locator('.explorer-folders-view').hover()
    await explorer.getByRole('button', { name: 'New File...' }).click({ timeout: 5_000 })
    await explorer.locator('input:focus').waitFor({ timeout: 5_000 })
  })
  await code.type(name)
  await code.page.keyboard.press('Enter')
  await code.page.locator(`.monaco-editor.focused[data-uri$="/${name}"]`).waitFor()
}

/** Uses the clipboard, because VS Code indents the lines of `insertText` as if they were typed. */
async function paste({ page }: VsCode, text: string): Promise<void> {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.evaluate(`navigator.clipboard.writeText(${JSON.stringify(text)})`)
  await page.keyboard.press('Control+V')
}

const readAnswer = async (code: VsCode): Promise<string> =>
  (await code.answer()).map(({ label, description }) => `${label} ${description}`).join('\n')

const seeInAnswer = (code: VsCode, ...texts: string[]): Promise<void> =>
  eventually(async () => {
    const answer = await readAnswer(code)
    for (const text of texts) assert.ok(answer.includes(text), answer)
  })
