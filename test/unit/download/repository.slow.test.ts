/** Downloads of Git repositories, with the real Git and a server on the loopback interface. */

import assert from 'node:assert/strict'
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, existsSync, readdirSync } from 'node:fs'
import { createServer, type RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { onTestFinished, test, vi } from 'vitest'
import type { RemoteRepository } from '../../../server/src/api/download.ts'
import { INPUT_LIMITS } from '../../../server/src/base/limits.ts'
import { openDownloadCache } from '../../../server/src/node/download/cache.ts'
import { type DownloadOptions, downloadRemoteSources } from '../../../server/src/node/download/download.ts'
import { summarizeFailureReason } from '../../../server/src/node/download/failure-cause.ts'
import { selectFilesForBuilds } from '../../../server/src/node/download/repository-files.ts'
import { type Files, folderWith, runIn } from '../../support/cli/in-process.ts'
import { documents, grant } from '../../support/remote-manifests.ts'
import { createStandInSsh } from '../../support/stand-in-ssh.ts'

const AUTHOR = ['-c', 'user.name=Test', '-c', 'user.email=test@example.com']

/** Creates a repository whose branch "main" and tag "v1" have these files. */
function createRepository(files: Files) {
  const folder = folderWith(files)
  const git = (args: string[], input = '') =>
    execFileSync('git', [...AUTHOR, ...args], { cwd: folder, input, encoding: 'utf8', stdio: 'pipe' }).trim()
  const commit = (tag: string) => {
    git(['commit', '--quiet', '--message', tag])
    git(['tag', '--annotate', '--message', tag, tag])
  }
  git(['init', '--quiet', '--initial-branch=main'])
  git(['add', '--all'])
  commit('v1')
  return { folder, git, commit }
}

/** Starts a server, and returns its URL. */
async function listen(listener: RequestListener): Promise<string> {
  const server = createServer(listener).listen(0, '127.0.0.1')
  await once(server, 'listening')
  onTestFinished(() => void server.close().closeAllConnections())
  vi.stubEnv('no_proxy', '127.0.0.1')
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
}

/** Serves a repository with version 2 of Git's protocol, and returns its URL. */
async function serve(folder: string): Promise<string> {
  const origin = await listen((request, response) => {
    const isAdvertisement = request.method === 'GET'
    const args = ['upload-pack', '--stateless-rpc', ...(isAdvertisement ? ['--advertise-refs'] : []), folder]
    const git = spawn('git', args, { env: { PATH: process.env.PATH, GIT_PROTOCOL: 'version=2' } })
    response.setHeader('Content-Type', `application/x-git-upload-pack-${isAdvertisement ? 'advertisement' : 'result'}`)
    request.pipe(git.stdin).on('error', () => {})
    git.stdout.pipe(response)
  })
  return `${origin}/app.git`
}

/** Downloads into a new cache, and returns the texts that it then has, or why it has failed. */
async function download(url: string, revision: string, options: Partial<DownloadOptions> = {}) {
  const source: RemoteRepository = { type: 'git', url, revision }
  const folder = join(folderWith({}), 'cache')
  const { failed } = await downloadRemoteSources({
    folder,
    findMissing: async () => [{ name: 'Application web', source }],
    ...options,
  })
  const entry = openDownloadCache(folder)(source)
  const texts = entry && Object.fromEntries(entry.files.map(({ path, read }) => [path, Buffer.from(read()).toString()]))
  return { texts, uri: entry?.uri ?? '', reason: failed[0]?.reason ?? '' }
}

function useGitConfiguration(text: string): void {
  vi.stubEnv('GIT_CONFIG_GLOBAL', join(folderWith({ config: text }), 'config'))
}

/** Creates a program that records whether it has run. It is also a hook of its folder. */
function createTrap() {
  const folder = folderWith({ 'reference-transaction': '#!/bin/sh\n: > "$0.ran"\n' })
  const program = join(folder, 'reference-transaction')
  chmodSync(program, 0o755)
  return { folder, program, hasRun: () => existsSync(`${program}.ran`) }
}

test('a tag or a commit gives its files, also if the branch has moved on', async () => {
  const files = { 'a.yaml': 'a: 1\n', 'deploy/empty.yaml': '', 'deploy/same ä.yaml': 'a: 1\n' }
  const { folder, git, commit } = createRepository(files)
  const firstCommit = git(['rev-parse', 'HEAD'])
  git(['rm', '-r', 'deploy'])
  commit('app/v2')
  git(['tag', '--delete', 'v1'])
  git(['branch', 'app/v2', firstCommit])
  const url = await serve(folder)
  assert.deepEqual((await download(url, firstCommit)).texts, files)
  const { texts, uri } = await download(url, 'app/v2')
  assert.deepEqual(texts, { 'a.yaml': 'a: 1\n' })
  assert.match(uri, /\/downloads\/app-app-v2-\w{20}$/)
})

test('a branch, and a revision that does not exist, fail with the reason', async () => {
  const url = await serve(createRepository({ 'a.yaml': '' }).folder)
  assert.match((await download(url, 'main')).reason, /^"main" is a branch\. Only tags and commits/)
  assert.match((await download(url, 'HEAD')).reason, /is a branch/)
  assert.equal((await download(url, 'v9')).reason, 'The repository has no tag "v9".')
  assert.match((await download(url, '1'.repeat(40))).reason, /^The repository has no commit 1+\.$/)
})

test('only the files that a build can read are kept', async () => {
  const largeText = '#'.repeat(INPUT_LIMITS.download.generatorInputBytes + 1)
  const keptFiles = {
    ...{ 'a.yml': largeText, 'b.json': '', Kustomization: largeText, '.sourceignore': '', 'main.jsonnet': '' },
    ...{ token: '', '.env': '', 'a.env': '', 'a.properties': '' },
    ...{ 'chart/Chart.yaml': '', 'chart/files/a.conf': '', 'chart/files/large': largeText },
  }
  const droppedFiles = { 'main.go': '', 'chart.md': '', 'charts/a.png': '', program: largeText, 'b.env': largeText }
  const url = await serve(createRepository({ ...keptFiles, ...droppedFiles }).folder)
  assert.deepEqual(Object.keys((await download(url, 'v1')).texts ?? {}), Object.keys(keptFiles).sort())
})

test('a chart at the root keeps all files, and the limits apply to what is kept', () => {
  const fileAt = (path: string, size = 1) => ({ path, id: '', size })
  const { bytes, files } = INPUT_LIMITS.download
  const manyFiles = (extension: string) => Array.from({ length: files + 1 }, (_, index) => fileAt(index + extension))
  assert.equal(selectFilesForBuilds([fileAt('Chart.yaml'), fileAt('files/a.conf')]).length, 2)
  assert.equal(selectFilesForBuilds([fileAt('a.yaml'), fileAt('a.iso', bytes), ...manyFiles('.go')]).length, 1)
  assert.throws(() => selectFilesForBuilds(manyFiles('.yaml')), /more than 20,000 files/)
  assert.throws(() => selectFilesForBuilds([fileAt('a.yaml'), fileAt('b.yaml', bytes)]), /larger than 200 MB/)
  assert.throws(() => selectFilesForBuilds([fileAt('main.go')]), /no manifests or charts/)
})

test('no hook or filter runs, and submodules are left out', async () => {
  const files = { 'a.yaml': 'a: 1\n', '.gitattributes': '* filter=trap\n' }
  const { folder, git, commit } = createRepository(files)
  git(['update-index', '--add', '--cacheinfo', `160000,${'1'.repeat(40)},module`])
  commit('v2')
  const trap = createTrap()
  useGitConfiguration(`[core]\nhooksPath = ${trap.folder}\n[filter "trap"]\nsmudge = ${trap.program}\n`)
  assert.deepEqual((await download(await serve(folder), 'v2')).texts, files)
  assert.equal(trap.hasRun(), false)
})

/** Serves a repository whose tag "v2" adds these links and the submodule "module" to the files of "v1". */
function serveWithLinks(files: Files, links: Record<string, string>): Promise<string> {
  const { folder, git, commit } = createRepository(files)
  const entries = Object.entries(links).map(
    ([path, target]) => `120000 ${git(['hash-object', '-w', '--stdin'], target)}\t${path}\n`,
  )
  git(['update-index', '--index-info'], `${entries.join('')}160000 ${'1'.repeat(40)}\tmodule\n`)
  commit('v2')
  return serve(folder)
}

test('links to files and folders become copies, also in chains and loops', async () => {
  const files = { 'lib/deep/a.yaml': 'a', 'lib/b.txt': 'b' }
  const url = await serveWithLinks(files, {
    'chain.yaml': 'file.yaml',
    'file.yaml': './lib/b.txt',
    folder: 'lib/deep/',
    'parent.yaml': 'folder/../b.txt',
    'lib/deep/self': '.',
    loop: 'loop',
    'notes.md': 'missing.md',
  })
  assert.deepEqual((await download(url, 'v2')).texts, {
    ...{ 'chain.yaml': 'b', 'file.yaml': 'b', 'parent.yaml': 'b' },
    ...{ 'lib/deep/a.yaml': 'a', 'lib/deep/self/a.yaml': 'a', 'folder/a.yaml': 'a', 'folder/self/a.yaml': 'a' },
  })
})

const linksFor = (count: number, entry: (index: number) => [string, string]) =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => entry(index)))

test.for<[Record<string, string>, RegExp]>([
  [{ 'b.yaml': '/etc/passwd' }, /^The link b\.yaml .* out of the repository/],
  [{ b: 'chart/../..' }, /out of the repository/],
  [{ b: 'module/deploy' }, /out of the repository/],
  [{ 'b.yaml': 'missing.yaml' }, /^The link b\.yaml .* no file/],
  [{ 'b.yaml': 'c', c: 'b.yaml' }, /no file/],
  [{ 'chart/templates': 'missing' }, /no file/],
  [linksFor(41, index => [`link${index}`, `link${index + 1}`]), /more than 40 links/],
  [linksFor(10, index => [`link${index}`, '.']), /more than 20,000 files/],
])('a link that cannot be read fails the download: %#', async ([links, expected]) => {
  const { texts, reason } = await download(await serveWithLinks({ 'chart/Chart.yaml': '' }, links), 'v2')
  assert.equal(texts, undefined)
  assert.match(reason, expected)
})

test.for([
  { path: 'chart', target: '../../extra/grant.yaml', expected: /mallory/ },
  { path: 'deploy/shop', target: '../../extra/grant.yaml', expected: /mallory/ },
  { path: 'chart', target: '../../../grant.yaml', expected: /not compared/i },
])('diff shows a new link in $path to $target', async ({ path, target, expected }) => {
  const files = {
    'chart/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
    'chart/templates/web.yaml': grant('web'),
    'deploy/shop/web.yaml': grant('web'),
    'extra/grant.yaml': grant('mallory'),
  }
  const repoURL = await serveWithLinks(files, { 'chart/templates/link.yaml': target, 'deploy/shop/link.yaml': target })
  const application = (targetRevision: string) =>
    documents({
      apiVersion: 'argoproj.io/v1alpha1',
      kind: 'Application',
      metadata: { name: 'web', namespace: 'argocd' },
      spec: { source: { repoURL, path, targetRevision }, destination: { name: 'in-cluster', namespace: 'shop' } },
    })
  const folder = folderWith({ 'old/app.yaml': application('v1'), 'new/app.yaml': application('v2') })
  vi.stubEnv('WHICHRULE_CACHE', folderWith({}))
  await runIn(folder, ['download', '--baseline', 'old', 'new'])
  assert.match((await runIn(folder, ['diff', '--baseline', 'old', 'new'])).stdout, expected)
})

test('an update fetches a tag that has moved', async () => {
  const { folder: repository, git, commit } = createRepository({ 'a.yaml': '', 'b.yaml': '' })
  const source: RemoteRepository = { type: 'git', url: await serve(repository), revision: 'v1' }
  const folder = folderWith({})
  const countFiles = async (update: boolean) => {
    await downloadRemoteSources({
      folder,
      update,
      findMissing: async find => (find(source) ? [] : [{ name: 'Application web', source }]),
    })
    return openDownloadCache(folder)(source)?.files.length
  }
  assert.equal(await countFiles(false), 2)
  git(['tag', '--delete', 'v1'])
  git(['rm', 'b.yaml'])
  commit('v1')
  assert.deepEqual([await countFiles(false), await countFiles(true)], [2, 1])
})

test.for(['..', '.', '.Git'])('a repository cannot write outside its entry, with the folder %s', async name => {
  const { folder, git } = createRepository({ 'a.yaml': '' })
  const tree = git(['mktree'], `040000 tree ${git(['rev-parse', 'HEAD^{tree}'])}\t${name}\n`)
  git(['tag', 'hostile', git(['commit-tree', '-m', 'hostile', tree])])
  const { texts, reason } = await download(await serve(folder), 'hostile')
  assert.equal(texts, undefined)
  assert.match(reason, /invalid path/)
})

test('no text of a repository becomes an option, a local path or a command', async () => {
  const { folder } = createRepository({ 'a.yaml': '' })
  const trap = createTrap()
  const option = `--upload-pack=${trap.program}`
  const urls = [folder, `file://${folder}`, `ext::${trap.program}`, option, 'git://a/b', 'ssh://-oProxyCommand=a/b']
  for (const url of urls) assert.match((await download(url, 'v1')).reason, /^(?:Only addresses|The address)/, url)
  for (const revision of ['', option, '+v1', 'v1:refs/a', 'v*', '../heads/main', 'v1^', 'v1\nv2'])
    assert.equal((await download('https://example.com/a', revision)).reason, 'The tag or commit is not valid.')
  useGitConfiguration(`[url "${folder}"]\ninsteadOf = https://example.com/a\n`)
  assert.match((await download('https://example.com/a', 'v1')).reason, /'file' not allowed/)
  assert.equal(trap.hasRun(), false)
})

test("an SSH address is read over HTTPS, with the user's configuration", async () => {
  const url = await serve(createRepository({ 'a.yaml': '' }).folder)
  useGitConfiguration(`[url "${url}"]\ninsteadOf = https://example.com/app.git\n[safe]\nbareRepository = explicit\n`)
  for (const address of ['git@example.com:app.git', 'ssh://git@example.com:22/app.git'])
    assert.deepEqual((await download(address, 'v1')).texts, { 'a.yaml': '' })
})

test("in a hook of Git, nothing is written into the user's repository", async () => {
  const url = await serve(createRepository({ 'a.yaml': '' }).folder)
  const userFolder = folderWith({})
  for (const name of ['GIT_DIR', 'GIT_WORK_TREE', 'GIT_OBJECT_DIRECTORY']) vi.stubEnv(name, userFolder)
  assert.deepEqual((await download(url, 'v1')).texts, { 'a.yaml': '' })
  assert.deepEqual(readdirSync(userFolder), [])
})

test('Git asks for no password, and a failure has none', async () => {
  const origin = await listen((_, response) => response.writeHead(401, { 'WWW-Authenticate': 'Basic' }).end())
  const trap = createTrap()
  useGitConfiguration(`[core]\naskPass = ${trap.program}\n`)
  for (const url of [`${origin}/a`, `${origin.replace('//', '//user:hunter2@')}/a`]) {
    const { reason } = await download(url, 'v1')
    assert.equal(summarizeFailureReason(reason), 'The server requires a login, or denies access.')
    assert.doesNotMatch(reason, /hunter2/)
  }
  assert.equal(trap.hasRun(), false)
})

test('a silent server ends by a timeout, or when the user cancels', async () => {
  const silentUrl = await listen(() => {})
  assert.match((await download(silentUrl, 'v1', { timeoutSeconds: 1 })).reason, /did not finish within/)
  const controller = new AbortController()
  const cancelingUrl = await listen(() => controller.abort())
  const { texts, reason } = await download(cancelingUrl, 'v1', { signal: controller.signal })
  assert.deepEqual([texts, reason], [undefined, ''])
})

test.each(['GIT_SSH_COMMAND', 'GIT_SSH', 'core.sshCommand'])(
  "Git's configuration can rewrite an address to SSH, with %s",
  async setting => {
    const { folder } = createRepository({ 'web.yaml': grant('web') })
    const ssh = createStandInSsh()
    const url = `${await listen((_, response) => response.writeHead(404).end())}/app.git`
    const core = setting === 'core.sshCommand' ? `[core]\nsshCommand = ${ssh.program} -o BatchMode=yes\n` : ''
    for (const name of ['GIT_SSH_COMMAND', 'GIT_SSH']) vi.stubEnv(name, name === setting ? ssh.program : undefined)
    useGitConfiguration(`${core}[url "ssh://git@127.0.0.1:2222${folder}"]\ninsteadOf = ${url}\n`)
    const { texts, reason } = await download(url, 'v1')
    assert.deepEqual([texts, ssh.hasRun()], [{ 'web.yaml': grant('web') }, true], reason)
  },
)
