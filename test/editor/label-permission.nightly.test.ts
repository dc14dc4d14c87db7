import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { test } from 'vitest'
import { inWindow } from './in-window.ts'
import { eventually, repeatGesture, type VsCode } from './vscode/index.ts'

const folder = fileURLToPath(new URL('label-permission', import.meta.url))
const role = 'roles/app-intent.yaml'
const request = 'create mwan3rules.batch.sdewan.akraino.org video -n edge --as ines'
const TALL = { width: 1280, height: 1500, scale: 1 }

test('a user fixes a label permission, and sees that the webhook now allows what it denied', async () => {
  await inWindow({ folder, file: role, size: TALL }, async code => {
    await seeWhatIsBroken(code)
    await askWhy(code)
    await fix(code)
    await readEntry(code)
  })
})

const notes = async (code: VsCode): Promise<string[]> =>
  (await code.lines()).flatMap(({ line, decorations }) => decorations.map(text => `${line} ${text}`))

const rows = async (code: VsCode): Promise<string[]> =>
  [...(await code.answer()), ...(await code.rules())].map(
    ({ level, label, description }) => `${'  '.repeat(level - 1)}${label} | ${description}`,
  )

/** Asserts that only the trailing comma in the embedded JSON is underlined. */
async function seeWhatIsBroken(code: VsCode): Promise<void> {
  await eventually(async () => assert.deepEqual(await code.underlined(), ['10:36 ,']))
  await repeatGesture('hover over the comma', async () => assert.match(await code.hover(', ],'), /sdewan\/invalid/))
  await code.screenshot('permission-broken')
}

/** RBAC allows it; the webhook finds nothing that it can read. */
async function askWhy(code: VsCode): Promise<void> {
  await code.explainText(request)
  await eventually(async () => {
    const [verdict = '', reason, ...steps] = await rows(code)
    assert.match(verdict, /^Denied/)
    assert.match(reason ?? '', /^RBAC allows it, but the webhook denies bucket app-intent\. \| app-intent\.yaml:/)
    assert.ok(steps.includes(`Webhook | ${DENIED}`), steps.join('\n'))
  })
  await eventually(async () => assert.deepEqual(await notes(code), ['8 ✗ not valid']))
  await code.screenshot('permission-denied')
}

const RULE = /^14 ✓ .*allows/

const DENIED = 'no role bound to ines by name has an annotation that allows bucket app-intent of mwan3rules'

async function fix(code: VsCode): Promise<void> {
  await code.applyFix(', ],', 'Remove the trailing comma')
  await eventually(async () => assert.deepEqual(await code.underlined(), []))
  await eventually(async () => {
    const [verdict = '', ...steps] = await rows(code)
    assert.match(verdict, /^Allowed/)
    assert.deepEqual(steps.slice(-4), [
      '    Role edge/app-intent | the annotation allows the bucket · app-intent.yaml',
      '      mwan3rules | matches the resource and the bucket',
      '        app-intent | matches the bucket',
      '      1 other rule | does not match',
    ])
  })
  await eventually(async () => {
    const [rule = '', ...entries] = (await notes(code)).reverse()
    assert.match(rule, RULE)
    assert.deepEqual(entries.reverse(), [
      '8 ✓ the annotation allows the bucket',
      '10 ✓ matches the resource and the bucket',
    ])
  })
  await code.screenshot('permission-allowed')
  const before = readFileSync(`${folder}/${role}`, 'utf8')
  assert.equal(await code.save(role), before.replace('"app-intent", ]', '"app-intent" ]'))
}

async function readEntry(code: VsCode): Promise<void> {
  await repeatGesture('hover over mwan3policies', async () =>
    assert.match(await code.hover('mwan3policies"'), /whose label sdewan-bucket-type matches app-intent/),
  )
  await code.screenshot('permission-hover')
}
