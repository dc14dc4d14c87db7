/** The editor finds test data from the root of the repository, whichever folder is open. */
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { test } from 'vitest'
import { createNodeEnvironment } from '../../server/src/lsp/node/node-host.ts'
import { folderWith } from '../support/cli/in-process.ts'
import { startClient } from '../support/lsp/client.ts'

const installation = (role: string) => `apiVersion: v1
kind: ServiceAccount
metadata: {name: web, namespace: shop}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: web, namespace: shop}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: ${role}}
subjects: [{kind: ServiceAccount, name: web, namespace: shop}]
`

test.for([
  ['a top-level test folder gets no row', '.', false],
  ['a nested one is an environment', 'apps', true],
] as const)('%s', async ([, opened, hasTable]) => {
  const folder = folderWith({
    '.git/HEAD': '',
    [join(opened, 'prod/web.yaml')]: installation('view'),
    [join(opened, 'test/web.yaml')]: installation('admin'),
  })
  const root = pathToFileURL(join(folder, opened)).href.replace(/\/$/, '')
  const client = await startClient({ host: createNodeEnvironment(undefined), workspaceFolders: [root] })
  const uri = `${root}/prod/web.yaml`
  client.open(installation('view'), uri)
  const request = 'list secrets -n shop --as shop/web'
  const answer = await client.connection.sendRequest('whichrule/explain', { textDocument: { uri }, request })
  assert.equal(JSON.stringify(answer).includes('"table"'), hasTable)
})
