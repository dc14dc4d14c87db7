/** The memory of a server does not grow with the number of edits. The tests count live objects, and measure no bytes. */
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { Session } from 'node:inspector/promises'
import { join } from 'node:path'
import { test, vi } from 'vitest'
import { folderWith } from '../support/cli/in-process.ts'
import { type Editor, ROLE_FILE, startEditor } from './history/editor.ts'
import { binding, chart, role } from './history/manifests.ts'

const APP_COUNT = 40

const installWithFlux = (index: number) => `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: app-${index}, namespace: flux-system}
spec:
  path: ./apps/${index}
  sourceRef: {kind: GitRepository, name: flux-system}
  postBuild: {substitute: {REGION: eu}}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: chart-${index}, namespace: flux-system}
spec:
  chart: {spec: {chart: ./charts/${index}, sourceRef: {kind: GitRepository, name: flux-system}}}
`

const installWithArgo = (index: number) => `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: app-${index}, namespace: argocd}
spec:
  destination: {namespace: shop}
  sources:
    - {repoURL: "https://example.com/shop.git", path: apps/${index}, kustomize: {namePrefix: prod-}}
    - {repoURL: "https://example.com/shop.git", path: charts/${index}}
`

/** Some apps are installed by nothing. */
const INSTALLERS = [installWithFlux, installWithArgo, () => '']

/** Each app has an overlay, a chart, a problem with a fix, and a syntax error. */
const listAppFiles = (index: number) => ({
  [`repo/apps/${index}/kustomization.yaml`]: 'resources: [role.yaml, binding.yaml]\npatches: [{path: patch.yaml}]\n',
  [`repo/apps/${index}/role.yaml`]: role(`app-${index}`, 'podz'),
  [`repo/apps/${index}/binding.yaml`]: binding(`user-${index}`),
  [`repo/apps/${index}/patch.yaml`]: role(`app-${index}`, 'podz, secrets'),
  [`repo/drafts/${index}.yaml`]: role(`draft-${index}`, '*'),
  [`repo/cluster/${index}.yaml`]: INSTALLERS[index % INSTALLERS.length]?.(index) ?? '',
  ...chart(`repo/charts/${index}`, `chart-${index}`),
})

async function startInRepository() {
  const apps = Array.from({ length: APP_COUNT }, (_, index) => listAppFiles(index))
  const top = folderWith(Object.assign({ [ROLE_FILE]: role('reader', 'secrets, podz') }, ...apps))
  return { top, editor: await startEditor(top, ['repo']) }
}

/**
 * Counts the live objects of an editor's server after a garbage collection. Each is recognized by a field that only its
 * type has, and by its folder, because other tests share this process.
 */
async function countLiveObjects(editor: Editor) {
  await editor.client.connection.sendRequest('whichrule/checkExpectations', {})
  const session = new Session()
  session.connect()
  const { result: prototype } = await session.post('Runtime.evaluate', { expression: 'Object.prototype' })
  const { objects } = await session.post('Runtime.queryObjects', { prototypeObjectId: prototype.objectId ?? '' })
  const { result } = await session.post('Runtime.callFunctionOn', {
    objectId: objects.objectId,
    arguments: [{ value: editor.uriOf('').split('/').at(-2) }],
    returnByValue: true,
    functionDeclaration: `function (folder) {
      const count = (field, readPlace) =>
        this.filter(object => Object.hasOwn(object, field) && readPlace(object)?.includes(folder)).length
      return {
        snapshots: count('withUnapplied', snapshot => snapshot.settings.root),
        projects: count('entryFiles', project => project.files[0]?.uri),
        stores: count('markerFiles', store => store.folders?.[0]),
      }
    }`,
  })
  session.disconnect()
  return result.value as Record<'snapshots' | 'projects' | 'stores', number>
}

/** The current files and the baseline have one snapshot each. A project, which indexes all files, has up to three versions for each. */
const MOST_OBJECTS = { snapshots: 2, projects: 6, stores: 1 }

/** Waits until running requests have ended, and only the objects of the current state are left. */
const expectFewObjects = (editor: Editor) =>
  vi.waitFor(async () => {
    const counts = await countLiveObjects(editor)
    for (const type of ['snapshots', 'projects', 'stores'] as const)
      assert.ok(counts[type] >= 1 && counts[type] <= MOST_OBJECTS[type], JSON.stringify(counts))
  }, 60_000)

/** Counts the live objects after 10 and after 40 repetitions. */
async function expectLevel(editor: Editor, repeat: (index: number) => Promise<void>) {
  for (let index = 0; index < 10; index++) await repeat(index)
  await expectFewObjects(editor)
  for (let index = 10; index < APP_COUNT; index++) await repeat(index)
  await expectFewObjects(editor)
}

test('edits leave no snapshots behind', async () => {
  const { top, editor } = await startInRepository()
  await editor.client.connection.sendRequest('whichrule/checkWorkspace', {})
  await expectLevel(editor, async index => {
    const editedFiles = Object.entries(listAppFiles(index)).filter(([path]) => /patch|drafts|values/.test(path))
    for (const [path, text] of editedFiles) {
      const editedText = `${text.replace('secrets', 'nodes')}# Edited.\n`
      editor.open(path)
      editor.replaceText(path, editedText)
      writeFileSync(join(top, path), editedText)
      editor.reportSave(path)
    }
    await editor.ask('whichrule/explain', { request: `get secrets -n shop --as user-${index}` })
    for (const [path] of editedFiles) await editor.pullProblems(path)
    for (const [path] of editedFiles) editor.close(path)
    if (index % 10 === 9) await editor.ask('whichrule/diff')
  })
})

test('closed previews are forgotten', async () => {
  const { editor } = await startInRepository()
  await expectLevel(editor, async index => {
    const textDocument = { uri: `${editor.uriOf(ROLE_FILE).replace('file://', 'git:')}?${index}` }
    editor.client.open(role('reader', 'podz'), textDocument.uri)
    await editor.client.pull(undefined, textDocument.uri)
    await editor.client.connection.sendNotification('textDocument/didClose', { textDocument })
  })
})

test('changes of the configuration leave no files behind', async () => {
  const { top, editor } = await startInRepository()
  await expectLevel(editor, async index => {
    writeFileSync(join(top, 'repo/.whichrule.yaml'), `ignore: [charts, apps, cluster, ${'x'.repeat(index + 1)}]\n`)
    await editor.ask('whichrule/diff')
  })
})
