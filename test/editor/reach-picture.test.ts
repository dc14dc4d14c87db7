import assert from 'node:assert/strict'
import { onTestFinished, test } from 'vitest'
import { pageOf } from '../../client/src/reach/page.ts'
import type { ReachResult } from '../../server/src/lsp/protocol.ts'
import { findPrograms } from '../install/programs.ts'
import { startClient, URI } from '../lsp/client.ts'
import { launchBrowser } from './vscode/browser.ts'

/** Who can call each of twelve workloads. All can connect to anything. */
const CALLERS: Record<string, string[]> = {
  storefront: [],
  'order-management': ['storefront'],
  'personalized-offers': ['storefront'],
  banners: ['storefront'],
  basket: ['storefront', 'order-management'],
  'basket-cache': ['basket'],
  'exchange-rates': ['storefront', 'order-management'],
  delivery: ['storefront', 'order-management'],
  inventory: ['storefront', 'order-management', 'personalized-offers'],
  invoices: ['order-management'],
  mailer: ['order-management'],
  reports: ['invoices'],
}

const MANIFESTS = Object.entries(CALLERS).map(([name, callers], i) => {
  const from = callers.map(app => ({ podSelector: { matchLabels: { app } } }))
  const ingress = [{ from, ports: [{ port: 50_000 + i }] }]
  const spec = { podSelector: { matchLabels: { app: name } }, ingress, egress: [{}] }
  return `{apiVersion: v1, kind: Pod, metadata: {name: ${name}, labels: {app: ${name}}}}
---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: ${name}}, spec: ${JSON.stringify(spec)}}`
})

const TEXTS = `[...document.querySelectorAll('svg text')].map(one => one.getBoundingClientRect().toJSON())`
const SCROLLS = `[...document.querySelectorAll('html, .picture')].map(one => one.scrollWidth > one.clientWidth)`

type Rectangle = Record<'left' | 'right' | 'top' | 'bottom' | 'height', number>

test('the picture of twelve workloads is legible in a narrow column, and the arrow keys zoom it', async () => {
  const client = await startClient()
  client.open(MANIFESTS.join('\n---\n'))
  const params = { textDocument: { uri: URI }, nonce: 'n' }
  const result = await client.connection.sendRequest<ReachResult>('whichrule/reach', params)
  const browser = await launchBrowser(await findPrograms(['chromium']))
  onTestFinished(() => browser.close())
  const page = await browser.newPage({ viewport: { width: 400, height: 800 } })
  const html = pageOf(result, { uri: URI, scope: {}, found: { namespaces: [], workloads: [], here: {} } }, 'n')
  await page.setContent(`${html}<style nonce="n">body { margin: 0 20px; }</style>`)

  assert.deepEqual(await page.evaluate(SCROLLS), [false, false])
  const texts = await page.evaluate<Rectangle[]>(TEXTS)
  assert(texts.length > 24)
  for (const [i, a] of texts.entries()) {
    assert(a.height >= 12)
    for (const b of texts.slice(i + 1))
      assert(a.right <= b.left || b.right <= a.left || a.bottom <= b.top || b.bottom <= a.top)
  }

  for (const key of ['Tab', 'Tab', 'ArrowRight']) await page.keyboard.press(key)
  assert.deepEqual(await page.evaluate(SCROLLS), [false, true])
  for (const { height } of await page.evaluate<Rectangle[]>(TEXTS)) assert(height >= 18)
})
