/** The server keeps the saved text of the scripts and templates that can install a chart. */
import assert from 'node:assert/strict'
import { symlinkSync, truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { test } from 'vitest'
import type { Connection } from 'vscode-languageserver'
import { INPUT_LIMITS } from '../../server/src/base/limits.ts'
import { runSync } from '../../server/src/base/task.ts'
import { createOpenDocuments } from '../../server/src/lsp/files/documents.ts'
import { watchDownloadCache } from '../../server/src/lsp/files/download-cache.ts'
import { createDisk, NO_FILES } from '../../server/src/lsp/files/file-source.ts'
import { createFileStore } from '../../server/src/lsp/files/file-store.ts'
import { createNodeEnvironment } from '../../server/src/lsp/node/node-host.ts'
import { type Files, folderWith } from '../support/cli/in-process.ts'

const INSTALL = 'helm install web charts/web\n'

/** Opens the folder "repo". By default, a warning fails the test. */
async function openStore(files: Files, warn: (line: string) => void = assert.fail) {
  const path = join(folderWith(files), 'repo')
  const folder = pathToFileURL(path).href
  const host = createNodeEnvironment(undefined)
  host.setFolders?.([folder])
  const connection = { console: { warn } } as unknown as Connection
  const disk = createDisk(host.files ?? NO_FILES, connection, false)
  const documents = createOpenDocuments({ units: (_, character) => character })
  const sources = { host, disk, documents, downloadCache: watchDownloadCache(undefined) }
  const store = createFileStore(sources, [folder], await disk.list([folder]))
  async function readTexts() {
    runSync(store.compare(await disk.list([folder]), () => false))
    while (store.hasOutdated()) for (const uri of store.takeOutdated()) await store.read(uri)
    const snapshot = store.groupOf(`${folder}/deploy.sh`).snapshot({}, () => true)
    return Object.fromEntries(Array.from(snapshot.files, ([uri, file]) => [uri.slice(folder.length + 1), file.text()]))
  }
  return { path, folder, store, readTexts }
}

test('installer files have their text, unless they are ignored or outside', async () => {
  const kept = {
    '.whichrule.yaml': 'ignore: [old]\n',
    '.gitlab-ci.yml': `a: { script: [${INSTALL}] }`,
    'deploy.sh': INSTALL,
    'build.sh': 'make\n',
    'large.sh': INSTALL + '#'.repeat(INPUT_LIMITS.smallFileBytes),
    'bin/deploy': `#!/bin/sh\n${INSTALL}`,
    'package.json': JSON.stringify({ scripts: { deploy: INSTALL } }),
    'values.tpl': 'a: 1\n',
    Makefile: INSTALL,
    Jenkinsfile: INSTALL,
    'azure-pipelines.yml': `steps:\n- script: ${INSTALL}`,
    'live/terragrunt.hcl': 'inputs = {}\n',
    'helmfile.yaml.gotmpl': 'releases: []\n',
    'prod.gotmpl': 'a: 1\n',
    'prod.yaml.gotmpl': 'a: 1\n',
  }
  const skipped = { INSTALL, 'bin/unrelated': '#!/usr/bin/env python3\nprint(1)\n', '../outside': kept['bin/deploy'] }
  const files = { ...kept, ...skipped, 'old/deploy.sh': INSTALL }
  const { path, folder, store, readTexts } = await openStore(
    Object.fromEntries(Object.entries(files).map(([name, text]) => [`repo/${name}`, text])),
  )
  symlinkSync('../outside', join(path, 'link'))
  assert.deepEqual(await readTexts(), kept)
  assert.equal(store.isChecked(`${folder}/deploy.sh`), false)
})

test('an installer file that is too large or outside is logged, and stays without its text', async () => {
  const warnings: string[] = []
  const { path, readTexts } = await openStore({ 'outside.sh': INSTALL, 'repo/main.tf': '' }, line =>
    warnings.push(line),
  )
  symlinkSync('../outside.sh', join(path, 'link.sh'))
  truncateSync(join(path, 'main.tf'), INPUT_LIMITS.foundFileBytes + 1)
  assert.deepEqual(await readTexts(), { 'link.sh': '', 'main.tf': '' })
  assert.equal(warnings.length, 2)
})

test('an archive joins and leaves the files when a script names it', async () => {
  const { path, readTexts } = await openStore({
    'repo/deploy.sh': '',
    'repo/web-1.0.0.tgz': '',
    'repo/db-1.0.0.tgz': '',
  })
  for (const [text, expected] of [
    ['true\n', ['deploy.sh']],
    ['helm install web web-1.0.0.tgz\n', ['deploy.sh', 'web-1.0.0.tgz']],
    ['\n', ['deploy.sh']],
  ] as const) {
    writeFileSync(join(path, 'deploy.sh'), text)
    assert.deepEqual(Object.keys(await readTexts()), expected)
  }
})

test('a module of Terraform joins and leaves the files when a release is saved in it', async () => {
  const release = 'resource "helm_release" "web" {}\n'
  const { path, readTexts } = await openStore({ 'repo/main.tf': '', 'repo/variables.tf': '', 'repo/dns/main.tf': '' })
  for (const [text, expected] of [
    ['locals {}\n', {}],
    [release, { 'main.tf': release, 'variables.tf': '' }],
    ['\n', {}],
  ] as const) {
    writeFileSync(join(path, 'main.tf'), text)
    assert.deepEqual(await readTexts(), expected)
  }
})

test('a program joins and leaves the files when a helm command is saved in it', async () => {
  const { path, readTexts } = await openStore({ 'repo/deploy.py': '' })
  for (const [text, expected] of [
    ['print(1)\n', {}],
    [INSTALL, { 'deploy.py': INSTALL }],
    ['\n', {}],
  ] as const) {
    writeFileSync(join(path, 'deploy.py'), text)
    assert.deepEqual(await readTexts(), expected)
  }
})
