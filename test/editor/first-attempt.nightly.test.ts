/** Follows "Write a file" and "Which rule matches?" in the README for each kind, with keystrokes only and without saving. */
import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { test } from 'vitest'
import { inWindow } from './in-window.ts'
import { type Mistake, typeAndFixMistake } from './type-mistake.ts'
import { eventually, repeatGesture, type VsCode } from './vscode/index.ts'

const folder = fileURLToPath(new URL('empty-file', import.meta.url))

interface Attempt {
  word: string
  /** The label of the first snippet for the word. */
  snippet: string
  mistake: Mistake
  answer: RegExp
}

const ATTEMPTS: Attempt[] = [
  {
    word: 'audit',
    snippet: 'Audit policy, recommended',
    mistake: { correct: 'verbs', wrong: 'verb' },
    answer: /^(Not logged|Logged).*Rule \d is the first match/s,
  },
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
  inWindow({ folder, file: 'new.yaml', size: { width: 1400, height: 900, scale: 1 } }, async code => {
    await insertFirstSnippet(code, word, snippet)
    await typeAndFixMistake(code, mistake)
    await repeatGesture('click the code lens', () => code.clickLens('Explain match'))
    await eventually(async () => {
      const rows = await code.answer()
      assert.match(rows.map(({ label, description }) => `${label} ${description}`).join('\n'), answer)
    })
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
