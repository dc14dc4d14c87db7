import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { test } from 'vitest'
import { inWindow } from './in-window.ts'
import { eventually, repeatGesture, type VsCode } from './vscode/index.ts'

const folder = fileURLToPath(new URL('connections', import.meta.url))
const TALL = { width: 1280, height: 1000, scale: 1 }
const gateway = 'policies/gateway.yaml'

test('a person asks which policies a connection meets, and follows the answer into another file', async () => {
  await inWindow({ folder, file: 'policies/web-egress.yaml', size: TALL }, async code => {
    await askFromLens(code)
    await readAnswer(code)
    await followIntoAnotherFile(code)
    await mendWhatNearlyMatches(code)
  })
})

test('a person joins two peers that were meant as one, and reads which addresses a block contains', async () => {
  await inWindow({ folder, file: gateway }, async code => {
    await joinPeers(code)
    await readBlock(code)
  })
})

test('a person asks from a workload what it reaches', async () => {
  await inWindow({ folder, file: 'workloads.yaml' }, async code => {
    await code.goTo(35, 1)
    await code.clickTitleAction('Explain Match')
    await eventually(async () => assert.match((await code.form.read()).join(), /shop\/web/))
    await code.screenshot('workload-answer')
  })
})

const notes = async (code: VsCode): Promise<string[]> =>
  (await code.lines()).flatMap(({ line, decorations }) => decorations.map(text => `${line} ${text}`))

const rows = async (code: VsCode): Promise<string[]> =>
  [...(await code.answer()), ...(await code.rules())].map(
    ({ level, label, description }) => `${'  '.repeat(level - 1)}${label} | ${description}`,
  )

async function askFromLens(code: VsCode): Promise<void> {
  await eventually(async () => assert.deepEqual(await code.lenses(), ['Explain match']))
  await repeatGesture('click the code lens', () => code.clickLens('Explain match'))
  await code.form.change('To', 'postgres')
  await code.form.change('Port', '5432')
}

async function readAnswer(code: VsCode): Promise<void> {
  await eventually(async () => {
    const shown = await rows(code)
    assert.equal(shown[0], 'Denied | shop/web → db/postgres TCP 5432')
    assert.deepEqual(shown.slice(2, 4), [
      'ingress of db/postgres | 2 policies isolate it',
      '  db/from-shop | no rule allows it · from-shop.yaml',
    ])
  })
  await code.screenshot('connection')
  assert.equal(await code.page.locator('.tab').count(), 1, 'A changed field opens no other file.')
}

/** The answer is drawn into every text that it speaks of. */
async function followIntoAnotherFile(code: VsCode): Promise<void> {
  await repeatGesture('click the rule', async () => {
    await code.clickRule('rule 2', 'TCP 5433')
    await code.whenCursorAt('Ln 28, ')
  })
  await code.page.locator('.tab.active', { hasText: 'from-shop.yaml' }).waitFor()
  await eventually(async () =>
    assert.deepEqual((await notes(code)).slice(-2), [
      '16 ✗ selects namespace analytics, not shop',
      '28 ✗ allows TCP 5433, not TCP 5432',
    ]),
  )
  await repeatGesture('hover over 5433', async () =>
    assert.match(await code.hover('5433'), /allows TCP 5433, not TCP 5432/),
  )
  await code.screenshot('connection-followed')
}

/** The answer follows what is typed into any of its texts. */
async function mendWhatNearlyMatches(code: VsCode): Promise<void> {
  await code.replace('5433', '5432')
  await eventually(async () => {
    const shown = await notes(code)
    assert.equal(shown.at(-1), '20 ✓ allows it')
  })
  await code.screenshot('connection-mended')
}

async function joinPeers(code: VsCode): Promise<void> {
  await eventually(async () => assert.deepEqual(await warned(code), [15]))
  await code.screenshot('peers')
  await code.applyFix('- podSelector', 'Join items 1 and 2')
  await eventually(async () => assert.deepEqual(await warned(code), []))
  const before = readFileSync(`${folder}/${gateway}`, 'utf8')
  assert.equal(await code.save(gateway), before.replace('- podSelector', '  podSelector'))
}

const warned = async (code: VsCode): Promise<number[]> =>
  (await code.lines()).filter(({ squiggles }) => squiggles.includes('warning')).map(({ line }) => line)

async function readBlock(code: VsCode): Promise<void> {
  await repeatGesture('hover over ipBlock', async () =>
    assert.match(await code.hover('ipBlock'), /172\.17\.0\.0-172\.17\.0\.255, 172\.17\.2\.0-172\.17\.255\.255/),
  )
  await code.screenshot('block')
}

test('a person sees which rule of an administrator denies a connection, and lets it pass', async () => {
  const example = fileURLToPath(new URL('../../examples/cluster-network-policy', import.meta.url))
  await inWindow({ folder: example, file: 'production.yaml', size: TALL }, async code => {
    await eventually(async () => assert.deepEqual(await code.lenses(), ['Explain match']))
    await code.explainText('sandbox/(app=probe) -> market/web 8080')
    await eventually(async () => assert.ok((await notes(code)).includes('22 ✓ denies it'), `${await notes(code)}`))
    await code.screenshot('connection-administrator')
    await code.replace('action: Deny', 'action: Pass')
    await eventually(async () => assert.match((await rows(code))[0] ?? '', /^Allowed/))
  })
})
