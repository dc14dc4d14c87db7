import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { test } from 'vitest'
import { inWindow } from './in-window.ts'
import { eventually, type VsCode } from './vscode/index.ts'

const folder = fileURLToPath(new URL('connections', import.meta.url))

test('a user looks at the allowed connections, and goes from a line of the picture to its rule', async () => {
  await inWindow({ folder, file: 'policies/default-deny.yaml' }, async code => {
    await chooseEverything(code)
    await seePicture(code)
    await followLine(code)
  })
})

/** The page that the extension shows, in the frames around it. */
const page = (code: VsCode) => code.page.frameLocator('iframe.webview.ready').frameLocator('#active-frame')

async function chooseEverything(code: VsCode): Promise<void> {
  await code.run('Whichrule: Show Allowed Connections')
  await code.page.locator('.tab', { hasText: 'Allowed connections: db' }).waitFor()
  await page(code).getByText('Focus on: db').press('Enter')
  assert.deepEqual(await page(code).locator('.focus a').allTextContents(), [
    'All workloads',
    'Namespace db',
    'Namespace shop',
    'db/postgres',
    'shop/gateway',
    'shop/web',
  ])
  await page(code).getByRole('link', { name: 'All workloads' }).press('Enter')
  await page(code).getByText('Focus on: all workloads').waitFor()
}

async function seePicture(code: VsCode): Promise<void> {
  await page(code).locator('svg.whichrule-reach').waitFor()
  assert.deepEqual((await page(code).locator('.edge > title').allTextContents()).sort(), [
    '172.17.0.0/16 but 172.17.1.0/24 to shop/web: every port, ingress rule 2 of shop/gateway',
    'any pod to shop/web: every port, ingress rule 1 of shop/gateway',
    'every pod in namespace analytics to db/postgres: TCP 5432, ingress rule 1 of db/from-shop',
    'shop/web to cluster DNS: TCP 53, UDP 53, egress rule 1 of shop/web-egress',
  ])
  await code.screenshot('reach')
}

/** The rule opens next to the picture, which stays open. */
async function followLine(code: VsCode): Promise<void> {
  await page(code).locator('a:has(.edge)', { hasText: '172.17.0.0/16' }).locator('.ports').click()
  await eventually(async () => {
    assert.ok((await code.page.locator('.line-numbers.active-line-number').allTextContents()).includes('18'))
    // Newer versions draw the ending of a name apart from it.
    const tabs = (await code.page.locator('.tab .label-name').allTextContents()).map(text =>
      text.trim().replace(/\.yaml$/, ''),
    )
    for (const tab of ['default-deny', 'gateway', 'Allowed connections']) assert.ok(tabs.includes(tab), tabs.join())
  })
  await page(code).locator('svg.whichrule-reach').waitFor()
  await code.screenshot('reach-rule')
}
