import assert from 'node:assert/strict'
import { cpSync, existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { test, vi } from 'vitest'
import {
  CancellationTokenSource,
  type CodeAction,
  ErrorCodes,
  LSPErrorCodes,
  WorkDoneProgress,
} from 'vscode-languageserver'
import type { TraceStep } from '../../server/src/api/explanation.ts'
import { createNodeDownloads } from '../../server/src/lsp/node/node-downloads.ts'
import { createNodeEnvironment } from '../../server/src/lsp/node/node-host.ts'
import {
  AnswersChangedNotification,
  DOWNLOAD_SCHEME,
  DownloadRequest,
  ExplainRequest,
  MissingSourcesRequest,
  SampleRequest,
  WorkloadsRequest,
} from '../../server/src/lsp/protocol.ts'
import { type Files, folderWith } from '../support/cli/in-process.ts'
import { eventually } from '../support/eventually.ts'
import { useFakeHelm } from '../support/fake-helm.ts'
import { startClient } from '../support/lsp/client.ts'

const FIXTURE = fileURLToPath(new URL('../editor/remote-chart', import.meta.url))
const RELEASE = readFileSync(join(FIXTURE, 'workspace/release.yaml'), 'utf8')
const TEMPLATE = readFileSync(join(FIXTURE, 'kiln/templates/rbac.yaml'), 'utf8')
const KILN = 'https://charts.example.com/kiln 1.2.0'
const LIST_PODS = 'list pods -n shop --as shop/kiln'
const EMPTY_RESULT = { downloaded: [], failures: [], details: [], summary: 'Nothing to download.' }
const KILN_RESULT = { ...EMPTY_RESULT, downloaded: [KILN], summary: 'Downloaded 1 source.' }

const stubHelm = useFakeHelm(FIXTURE, 'kiln')

/** A release of another chart, with its own repository. */
const releaseOf = (chart: string): string => RELEASE.replaceAll('kiln', chart).replaceAll('pottery', `for-${chart}`)

/** An editor with a copy of the fixture's workspace and further files. Its cache does not exist yet. */
async function openEditor(files: Files = {}, cache = join(folderWith({}), 'cache')) {
  stubHelm()
  const folder = folderWith(files)
  cpSync(join(FIXTURE, 'workspace'), folder, { recursive: true })
  const root = pathToFileURL(folder).href
  const client = await startClient({
    host: { ...createNodeEnvironment(undefined), downloads: createNodeDownloads(cache) },
    workspaceFolders: [root],
    initializationOptions: { commands: true, codeLens: true },
  })
  const { connection } = client
  let changes = 0
  connection.onNotification(AnswersChangedNotification, () => void changes++)
  const textDocument = { uri: `${root}/account.yaml` }
  client.open(readFileSync(join(folder, 'account.yaml'), 'utf8'), textDocument.uri)
  await connection.sendRequest(WorkloadsRequest, { textDocument })
  return {
    ...{ client, connection, cache, root, textDocument },
    countChanges: () => changes,
    download: () => connection.sendRequest(DownloadRequest, {}),
    async explain(request = LIST_PODS) {
      const result = await connection.sendRequest(ExplainRequest, { textDocument, request })
      const explanation = result && 'answers' in result ? result.answers[0]?.explanations[0] : undefined
      assert(explanation, JSON.stringify(result))
      return explanation
    },
    async problems(uri: string) {
      const report = await client.pull(undefined, uri)
      return report.kind === 'full' ? report.items.map(({ code, range }) => `${range.start.line + 1} ${code}`) : []
    },
  }
}

const allSteps = (steps: readonly TraceStep[] = []): TraceStep[] =>
  steps.flatMap(step => [step, ...allSteps(step.steps)])

function matchingRule(trace: readonly TraceStep[]): TraceStep {
  const rule = allSteps(trace).find(({ label, result }) => label === 'rule 1' && result === 'match')
  assert(rule, JSON.stringify(trace))
  return rule
}

test('the server stays offline until it is asked to download, and then the answer has a verdict', async () => {
  const editor = await openEditor()
  const before = await editor.explain()
  assert.deepEqual([before.word, before.needsDownload], ['Depends', true])
  assert.equal(existsSync(editor.cache), false)

  assert.deepEqual(await editor.download(), KILN_RESULT)
  const after = await editor.explain()
  assert.deepEqual([after.word, after.needsDownload], ['Allowed', undefined])
  assert.deepEqual(await editor.download(), EMPTY_RESULT)
})

test('the server lists the missing sources with their hosts, and only downloads the chosen ones', async () => {
  const glazeRelease = releaseOf('glaze').replace('charts.example.com', 'user:hunter2@example.org')
  const { connection, cache } = await openEditor({ 'glaze.yaml': glazeRelease })
  const listMissing = () => connection.sendRequest(MissingSourcesRequest, {})
  const sources = await listMissing()
  assert.deepEqual(sources.map(({ title, host, address }) => [title, host, address]).sort(), [
    ['glaze 1.2.0', 'example.org', 'https://example.org/glaze 1.2.0'],
    ['kiln 1.2.0', 'charts.example.com', KILN],
  ])
  assert.doesNotMatch(JSON.stringify(sources), /hunter2/)
  assert.deepEqual(await connection.sendRequest(DownloadRequest, { ids: [] }), EMPTY_RESULT)
  await assert.rejects(connection.sendRequest(DownloadRequest.method, { ids: 'kiln' }), {
    code: ErrorCodes.InvalidParams,
  })
  assert.equal(existsSync(cache), false)

  const ids = sources.filter(({ address }) => address === KILN).map(({ id }) => id)
  assert.deepEqual(await connection.sendRequest(DownloadRequest, { ids }), KILN_RESULT)
  assert.deepEqual(
    (await listMissing()).map(({ title }) => title),
    ['glaze 1.2.0'],
  )
})

test('the server notices a download of another process, also if the cache did not exist', async () => {
  const editor = await openEditor()
  assert.equal((await editor.explain()).word, 'Depends')
  const changesBefore = editor.countChanges()
  editor.client.asked.length = 0
  await (await openEditor({}, editor.cache)).download()
  await eventually(() => assert.equal(editor.countChanges(), changesBefore + 1))
  assert(editor.client.asked.includes('workspace/diagnostic/refresh'))
  assert(editor.client.asked.includes('workspace/codeLens/refresh'))
  assert.equal((await editor.explain()).word, 'Allowed')
})

test('a download covers all groups of files, reports its progress, and names each failure', async () => {
  const editor = await openEditor({
    'team/.whichrule.yaml': 'namespace: shop\n',
    'team/glaze.yaml': releaseOf('glaze'),
  })
  const changesBefore = editor.countChanges()
  const reports: string[] = []
  editor.connection.onProgress(
    WorkDoneProgress.type,
    'token',
    ({ kind, message }) => void reports.push(message ?? kind),
  )
  const { downloaded, failures } = await editor.connection.sendRequest(DownloadRequest, { workDoneToken: 'token' })
  assert.deepEqual(downloaded, [KILN])
  assert.deepEqual(
    failures.map(({ address }) => address),
    ['https://charts.example.com/glaze 1.2.0'],
  )
  assert.match(failures[0]?.reason ?? '', /chart "glaze" not found/)
  assert.equal(failures[0]?.cause, 'The server does not have this name or version.')
  assert.deepEqual([...new Set(reports)], ['begin', '0 of 2', '1 of 2', '2 of 2', 'end'])
  assert.equal(editor.countChanges(), changesBefore + 1)
})

test('without Helm, the failure says what to install', async () => {
  const editor = await openEditor()
  vi.stubEnv('PATH', folderWith({}))
  assert.match((await editor.download()).failures[0]?.cause ?? '', /install.*helm/i)
})

test('a canceled download keeps the charts that have arrived', async () => {
  const editor = await openEditor({ 'slow.yaml': releaseOf('slow') })
  const canceling = new CancellationTokenSource()
  editor.connection.onProgress(WorkDoneProgress.type, 'token', ({ message }) => {
    if (message === '1 of 2') canceling.cancel()
  })
  const request = editor.connection.sendRequest(DownloadRequest, { workDoneToken: 'token' }, canceling.token)
  await assert.rejects(request, { code: LSPErrorCodes.RequestCancelled })
  assert.equal((await editor.explain()).word, 'Allowed')
})

test('a server in a browser offers no download', async () => {
  const { server, connection } = await startClient()
  assert.equal(server.capabilities.experimental, undefined)
  await assert.rejects(connection.sendRequest(MissingSourcesRequest, {}), { code: LSPErrorCodes.RequestFailed })
  await assert.rejects(connection.sendRequest(DownloadRequest, {}), { code: LSPErrorCodes.RequestFailed })
})

test("steps lead to the line of the downloaded template, or of the user's values", async () => {
  const editor = await openEditor()
  await editor.download()
  const { uri, range } = matchingRule((await editor.explain()).trace)
  assert(uri.startsWith(`${editor.client.server.capabilities.experimental.downloadCache}/`), uri)
  assert.equal(readFileSync(fileURLToPath(uri), 'utf8'), TEMPLATE)
  assert.equal(range.start.line + 1, 14)

  const { trace } = await editor.explain('get configmaps -n shop --as shop/kiln')
  const inValues = allSteps(trace).filter(step => step.uri === `${editor.root}/release.yaml`)
  assert(
    inValues.some(step => step.range.start.line + 1 === 17),
    JSON.stringify(trace),
  )
})

test("a problem that the user's values cause appears at these values after the download", async () => {
  const editor = await openEditor()
  const uri = `${editor.root}/release.yaml`
  editor.client.open(RELEASE, uri)
  assert.deepEqual(await editor.problems(uri), [])
  await editor.download()
  assert.deepEqual(await editor.problems(uri), ['17 rbac/unknown-verb'])
})

test("an account's sample request uses the role of a downloaded chart", async () => {
  const { connection, textDocument, download } = await openEditor()
  const params = { textDocument, position: { line: 0, character: 0 } }
  const readSample = async () => (await connection.sendRequest(SampleRequest, params))?.request ?? ''
  const before = await readSample()
  await download()
  assert.notEqual(await readSample(), before)
})

const WRONG_KIND = `apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: potters, namespace: shop}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: kiln}
subjects: [{kind: User, name: alice}]
`

test("a problem in the user's file can refer to the line of a downloaded template", async () => {
  const editor = await openEditor()
  await editor.download()
  const uri = `${editor.root}/binding.yaml`
  editor.client.open(WRONG_KIND, uri)
  const report = await editor.client.pull(undefined, uri)
  const related = report.kind === 'full' ? report.items[0]?.relatedInformation?.[0]?.location : undefined
  assert.match(related?.uri ?? '', /\/templates\/rbac\.yaml$/, JSON.stringify(report))
  assert.equal(related?.range.start.line, TEMPLATE.split('\n').lastIndexOf('  name: {{ .Release.Name }}'))
})

const ADMIN_BINDING = `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: kiln}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{kind: ServiceAccount, name: kiln, namespace: shop, typo: true}]
`

test.for(['file', DOWNLOAD_SCHEME])(
  'a downloaded file that is open as %s: is silent, and changes no answer',
  async scheme => {
    const editor = await openEditor()
    await editor.download()
    const request = 'delete secrets -n shop --as shop/kiln'
    const before = [await editor.explain(), await editor.explain(request)] as const
    const uri = matchingRule(before[0].trace).uri.replace(/^file/, scheme)
    for (const text of [TEMPLATE, ADMIN_BINDING, ADMIN_BINDING.replace(', typo: true', '')]) {
      editor.client.open(text, uri)
      const textDocument = { uri }
      const range = { start: { line: 0, character: 0 }, end: { line: 20, character: 0 } }
      assert.deepEqual(await editor.problems(uri), [])
      assert.deepEqual(await editor.connection.sendRequest('textDocument/codeLens', { textDocument }), [])
      const actionParams = { textDocument, range, context: { diagnostics: [] } }
      assert.deepEqual(await editor.connection.sendRequest('textDocument/codeAction', actionParams), [])
      assert.deepEqual([await editor.explain(), await editor.explain(request)], before)
    }
  },
)

test('an expectation that depends on a remote chart has the quick fix Download Remote Charts', async () => {
  const config = `expect:\n  - ${LIST_PODS} => allowed\n`
  const { client, connection, root, download, problems } = await openEditor({ '.whichrule.yaml': config })
  const uri = `${root}/.whichrule.yaml`
  client.open(config, uri)
  const report = await client.pull(undefined, uri)
  const diagnostics = report.kind === 'full' ? report.items : []
  assert.match(JSON.stringify(diagnostics), /Use the quick fix Download Remote Charts/)
  assert.doesNotMatch(JSON.stringify(diagnostics), /whichrule download/)
  const params = { textDocument: { uri }, range: diagnostics[0]?.range, context: { diagnostics } }
  const [action] = await connection.sendRequest<CodeAction[]>('textDocument/codeAction', params)
  assert.deepEqual(action?.command, { title: 'Download Remote Charts', command: 'whichrule.download' })
  await download()
  assert.deepEqual(await problems(uri), [])
})

test('a source under assumeEmpty is read once it is downloaded, and an unknown entry is reported', async () => {
  const config = 'assumeEmpty:\n  - HelmRelease shop/kiln\n  - HelmRelease shop/removed\n'
  const editor = await openEditor({ '.whichrule.yaml': config })
  const uri = `${editor.root}/.whichrule.yaml`
  editor.client.open(config, uri)
  assert.deepEqual(await editor.problems(uri), ['3 config/unknown-source'])
  assert.equal((await editor.explain()).word, 'Denied')
  assert.deepEqual(await editor.download(), KILN_RESULT)
  assert.equal((await editor.explain()).word, 'Allowed')
  assert.deepEqual(await editor.problems(uri), ['3 config/unknown-source'])
})

test('an entry of assumeEmpty is reported once its release is renamed', async () => {
  const config = 'assumeEmpty: [HelmRelease shop/kiln]\n'
  const { client, root, problems } = await openEditor({ '.whichrule.yaml': config })
  const uri = `${root}/.whichrule.yaml`
  client.open(config, uri)
  assert.deepEqual(await problems(uri), [])
  client.open(releaseOf('glaze'), `${root}/release.yaml`)
  await eventually(async () => assert.deepEqual(await problems(uri), ['1 config/unknown-source']))
})
