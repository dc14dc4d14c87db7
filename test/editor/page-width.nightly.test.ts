import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { onTestFinished, test } from 'vitest'
import { renderCoveragePage } from '../../client/src/coverage/page.ts'
import { renderDiffPage } from '../../client/src/diff/page.ts'
import { renderPageHtml } from '../../client/src/page/html.ts'
import { renderHolders, renderPermissionsPage } from '../../client/src/permissions/page.ts'
import { renderReachPage } from '../../client/src/reach/page.ts'
import { findPrograms } from '../install/programs.ts'
import { startClient, URI } from '../support/lsp/client.ts'
import { writeMall } from '../support/mall.ts'
import { launchBrowser } from './vscode/browser.ts'
import { screenshots } from './vscode/paths.ts'

const nonce = 'n'
const focus = { uri: URI, scope: {}, workloads: { namespaces: [], workloads: [], here: {} } }
const user = 'system:serviceaccount:observability:opentelemetrycollectorcontrollermanager'
const example = (path: string) => readFileSync(new URL(`../../examples/${path}.yaml`, import.meta.url), 'utf8')

const ROLES = `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: "system:controller:webhooks"}
rules:
- {apiGroups: [admissionregistration.k8s.io], resources: [validatingwebhookconfigurations], verbs: [get, list]}
- {apiGroups: [""], resources: [pods], verbs: [list]}
- {apiGroups: [""], resources: [secrets], verbs: ["*"]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: "system:controller:webhooks"}
roleRef: {kind: ClusterRole, name: "system:controller:webhooks"}
subjects: [{kind: User, name: "${user}"}]
`

async function ask<R>(method: string, text: string, params = {}): Promise<R> {
  const client = await startClient()
  client.open(text)
  await client.connection.sendNotification('whichrule/baseline', { files: { [URI]: null } })
  return client.connection.sendRequest<R>(`whichrule/${method}`, { textDocument: { uri: URI }, ...params })
}

/** The default styles that VS Code injects into every webview. */
const THEME = `<style nonce="${nonce}">body { margin: 0; padding: 0 20px; --vscode-font-family: sans-serif; --vscode-font-size: 13px;
--vscode-editor-background: white; --vscode-editorWidget-background: #eee; --vscode-editorWidget-border: #ccc; --vscode-descriptionForeground: #666;
--vscode-errorForeground: #a00; }</style>`

const CUT_OFF = `[...document.querySelectorAll('html, .picture')].some(one => one.scrollWidth > one.clientWidth)`

test('pages fit an editor of half the width', async () => {
  const pages = {
    permissions: renderPermissionsPage(user, await ask('permissions', ROLES, { user }), nonce),
    holders: renderPageHtml({
      title: 'Answer',
      nonce,
      body: renderHolders(await ask('holders', ROLES, { request: 'list pods' })),
    }),
    coverage: renderCoveragePage(
      'Coverage',
      await ask('coverage', example('audit-policies/documentation-policy')),
      nonce,
    ),
    diff: renderDiffPage('Diff', await ask('diff', ROLES), nonce, ({ uri }) => ({ path: uri, uri })),
    reach: renderReachPage(await ask('reach', example('network-policies/mistakes'), { nonce }), focus, nonce),
    connections: renderReachPage(await ask('reach', writeMall('mall', 'a-release-with-a-long-name-')), focus, nonce),
  }
  const browser = await launchBrowser(await findPrograms(['chromium']))
  onTestFinished(() => browser.close())
  const page = await browser.newPage()
  for (const [name, html] of Object.entries(pages)) {
    await page.setContent(html + THEME)
    for (const width of [780, 460, 340, 300, 220]) {
      await page.setViewportSize({ width, height: 800 })
      await page.screenshot({ path: `${screenshots}/page-${name}-${width}.png` })
      assert.equal(await page.evaluate(CUT_OFF), false, `${name} in ${width} pixels`)
    }
  }
})
