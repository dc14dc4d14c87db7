/** Like the command line, the language server never follows a path out of the repository. */
import assert from 'node:assert/strict'
import { symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { test } from 'vitest'
import { createNodeEnvironment } from '../../server/src/lsp/node/node-host.ts'
import { CheckWorkspaceRequest, CurrentTargetRequest } from '../../server/src/lsp/protocol.ts'
import { type Files, folderWith } from '../support/cli/in-process.ts'
import { startClient } from '../support/lsp/client.ts'
import { createRecordingHost } from './recording-host.ts'

const TEMPLATE = `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: web}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "role-{{ .Values.token }}"}
subjects: [{kind: User, name: alice}]
`

const naming = (values: string) => `targets:\n  prod: {helm: chart, values: [${values}]}\n`

/** The answer in the template, as JSON. */
async function answerWith(files: Files, links: Record<string, string> = {}, opened = 'repo'): Promise<string> {
  const folder = folderWith({
    'outside/kubeconfig': 'token: canary\n',
    'outside/configuration.yaml': naming('inside.yaml'),
    'repo/.git/HEAD': '',
    'repo/chart/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
    'repo/chart/templates/rbac.yaml': TEMPLATE,
    ...files,
  })
  for (const [name, linkTarget] of Object.entries(links)) symlinkSync(linkTarget, join(folder, name))
  const root = pathToFileURL(join(folder, opened)).href
  const client = await startClient({ host: createNodeEnvironment(undefined), workspaceFolders: [root] })
  const uri = `${root}/chart/templates/rbac.yaml`
  client.open(TEMPLATE, uri)
  const request = 'list pods -n shop --as alice'
  return JSON.stringify(await client.connection.sendRequest('whichrule/explain', { textDocument: { uri }, request }))
}

test('the server reads the values that a configuration names in its repository', async () => {
  const files = { 'repo/.whichrule.yaml': naming('inside.yaml'), 'repo/inside.yaml': 'token: canary' }
  assert.match(await answerWith(files), /role-canary/)
  assert.match(await answerWith(files, { link: 'repo' }, 'link'), /role-canary/)
})

test('the server reads no path that leaves the repository', async () => {
  const answers = [
    await answerWith({ 'repo/.whichrule.yaml': naming('../outside/kubeconfig') }),
    await answerWith({}, { 'repo/chart/values.yaml': '../../outside/kubeconfig' }),
  ]
  for (const answer of answers) {
    assert.doesNotMatch(answer, /canary/)
    assert.match(
      answer,
      /(?:kubeconfig|values\.yaml) \(not read: it is (?:a link to a place )?outside the repository\)/,
    )
  }
})

test('no configuration in a subfolder or next to an open file, and no event, makes the server read outside', async () => {
  const folder = folderWith({
    'home/hosts.yml': 'token: canary\n',
    'home/downloads/.whichrule.yaml': naming('secret.yaml'),
    'home/downloads/secret.yaml': 'token: canary\n',
    'repo/.git/HEAD': '',
    'repo/sub/.whichrule.yaml': naming('../../home/hosts.yml'),
  })
  const top = pathToFileURL(folder).href
  const { host, readUris } = createRecordingHost()
  const client = await startClient({ host, workspaceFolders: [`${top}/repo`] })
  const opened = `${top}/home/downloads/binding.yaml`
  client.open(TEMPLATE, opened)
  await client.connection.sendRequest(CheckWorkspaceRequest, {})
  const changes = [`${top}/repo/../home/hosts.yml`, `${top}/home/hosts.yml`].map(uri => ({ uri, type: 1 }))
  await client.connection.sendNotification('workspace/didChangeWatchedFiles', { changes })
  await client.connection.sendRequest(CheckWorkspaceRequest, {})
  assert.deepEqual(new Set(readUris), new Set([opened, `${top}/repo/sub/.whichrule.yaml`]))
})

test('the server reads no configuration that is a link out of the repository', async () => {
  const links = { 'repo/.whichrule.yaml': '../outside/configuration.yaml' }
  assert.doesNotMatch(await answerWith({ 'repo/inside.yaml': 'token: canary' }, links), /canary/)
})

test.each([
  ['inside.yaml', true],
  ['../outside/missing.yaml', false],
])('if the configuration is a link to %s, a target can be saved: %s', async (linkTarget, canSave) => {
  const folder = folderWith({ 'repo/.git/HEAD': '', 'repo/inside.yaml': '', 'outside/other.yaml': '' })
  symlinkSync(linkTarget, join(folder, 'repo/.whichrule.yaml'))
  const root = pathToFileURL(join(folder, 'repo')).href
  const client = await startClient({ host: createNodeEnvironment(undefined), workspaceFolders: [root] })
  const uri = `${root}/rbac.yaml`
  client.open(TEMPLATE, uri)
  const current = await client.connection.sendRequest(CurrentTargetRequest, { textDocument: { uri } })
  assert.ok(current)
  assert.equal(current.configuration !== undefined, canSave)
})
