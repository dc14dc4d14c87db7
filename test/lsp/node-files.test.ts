import assert from 'node:assert/strict'
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { afterAll, test } from 'vitest'
import { findInputFiles } from '../../server/src/cli/input/find-files.ts'
import type { Terminal } from '../../server/src/cli/terminal/terminal.ts'
import { nodeFiles } from '../../server/src/lsp/node/node-files.ts'
import { DISK } from '../../server/src/node/files/tree.ts'
import { folderWith } from '../support/cli/in-process.ts'

const folder = mkdtempSync(join(tmpdir(), 'whichrule-files-'))
afterAll(() => rmSync(folder, { recursive: true }))

const FILES = ['a.yaml', "odd @(1)+[x],'!/b;c&d=e.yml", 'node_modules/no.json', '.git/no.yaml', 'README.md']
for (const file of FILES) {
  mkdirSync(join(folder, file, '..'), { recursive: true })
  writeFileSync(join(folder, file), `# ${file}\n`)
}

test('files have the URIs that VS Code uses, starting with that of their folder', async () => {
  const root = pathToFileURL(folder).href
  for (const uri of [root, `${root}/`]) {
    const found = await nodeFiles.list([uri])
    assert.deepEqual(found, [`${root}/a.yaml`, `${root}/odd%20%40%281%29%2B%5Bx%5D%2C%27%21/b%3Bc%26d%3De.yml`])
    const texts = await Promise.all(found.map(nodeFiles.read))
    assert.deepEqual(
      texts,
      FILES.slice(0, 2).map(file => `# ${file}\n`),
    )
  }
})

async function listInServer(top: string): Promise<string[]> {
  const uris = await nodeFiles.list([pathToFileURL(top).href])
  return uris.map(uri => relative(top, fileURLToPath(uri)).replaceAll('\\', '/')).sort()
}

test('the server and the command line list the same files', async () => {
  const read = ['.github/ci.yml', '.k8s/.prod/role.yaml', 'a.yaml', 'b.yaml.j2', 'main.go', 'main.tf']
  const skipped = ['README.md', 'node_modules/a.json', '.k8s/node_modules/a.json']
  const root = folderWith({
    ...Object.fromEntries([...read, ...skipped].map(path => [`repo/app/${path}`, ''])),
    'repo/.git/config.yaml': '',
    'repo/shared/policy.yaml': '',
    'outside/secret.yaml': '',
  })
  const app = join(root, 'repo/app')
  const links = { shared: '../shared', loop: '.', outside: '../../outside', git: '../.git', 'broken.yaml': 'nothing' }
  for (const [name, target] of Object.entries(links)) symlinkSync(target, join(app, name))
  const expected = [...read, 'shared/policy.yaml']
  const inputs = findInputFiles(['.'], { cwd: app, tree: DISK } as Terminal)
  assert.deepEqual(inputs.flatMap(({ uri, problem }) => (problem ? [] : uri)).sort(), expected)
  assert.deepEqual(await listInServer(app), expected)
})

test("of Go's vendor folder, only modules.txt is listed", async () => {
  const root = folderWith({ 'vendor/modules.txt': '', 'vendor/a/role.yaml': '', 'charts/vendor/role.yaml': '' })
  assert.deepEqual(await listInServer(root), ['charts/vendor/role.yaml', 'vendor/modules.txt'])
})

test('a folder that a link also leads to is listed once, by the path that an editor watches', async () => {
  const root = folderWith({ 'real/deep/policy.yaml': '' })
  symlinkSync('real/deep', join(root, 'link'))
  assert.deepEqual(await listInServer(root), ['real/deep/policy.yaml'])
})
