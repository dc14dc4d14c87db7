/** `whichrule download` with the real Helm, kubectl and Git, and servers on the loopback interface. */

import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { beforeEach, describe, test, vi } from 'vitest'
import { command } from '../../scripts/install/command.ts'
import type { RemoteSource } from '../../server/src/api/download.ts'
import { cacheEntriesFolder } from '../../server/src/node/download/cache.ts'
import { downloadRemoteSources } from '../../server/src/node/download/download.ts'
import { packageChart } from '../support/chart-archive.ts'
import { type Files, folderWith } from '../support/cli/in-process.ts'
import { CLI, ENVIRONMENT } from '../support/cli/shell.ts'
import {
  application,
  documents,
  grant,
  helmRelease,
  kustomization,
  releaseWithChartRef,
} from '../support/remote-manifests.ts'
import { createStandInSsh } from '../support/stand-in-ssh.ts'
import { pathWithRenderers } from './control-plane/renderers.ts'
import { digestOf, type Server, startServer } from './download/server.ts'

const PATH = await pathWithRenderers()

let server: Server
let cache: string
let temporary: string
let home: string

beforeEach(async () => {
  server = await startServer()
  cache = join(folderWith({}), 'cache')
  temporary = folderWith({})
  home = folderWith({})
  const homes = { HOME: home, HELM_CONFIG_HOME: home, HELM_DATA_HOME: home }
  const environment = { ...ENVIRONMENT, ...homes, PATH, WHICHRULE_CACHE: cache }
  for (const [name, value] of Object.entries(environment)) vi.stubEnv(name, value)
})

function start(cwd: string, args: string[], env: NodeJS.ProcessEnv = {}) {
  const child = spawn(process.execPath, [CLI, ...args], { cwd, env: { ...process.env, TMPDIR: temporary, ...env } })
  const ended = Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')])
  return { child, result: ended.then(([stdout, stderr, [status, signal]]) => ({ stdout, stderr, status, signal })) }
}

const whichrule = (cwd: string, ...args: string[]) => start(cwd, args).result

async function download(cwd: string, ...args: string[]): Promise<string> {
  const { stdout, stderr, status } = await whichrule(cwd, 'download', ...args)
  assert.equal(status, 0, stderr)
  return stdout
}

async function failureOf(files: Files): Promise<string> {
  const { stderr, status } = await whichrule(folderWith(files), 'download')
  assert.equal(status, 2, stderr)
  assert.deepEqual(entries(), [])
  return stderr
}

async function assertAllowed(cwd: string, request = 'get pods -n shop --as web'): Promise<void> {
  const { stdout, stderr } = await whichrule(cwd, 'explain', request)
  assert.match(stdout, /Allowed/, stdout + stderr)
}

const publish = (name: string, version = '1.0.0', template = grant(name)) =>
  server.publish(name, version, packageChart(name, version, template))

const entries = (): string[] =>
  existsSync(cacheEntriesFolder(cache)) ? readdirSync(cacheEntriesFolder(cache)).sort() : []

const leftovers = (): string[] =>
  [temporary, join(cache, 'incomplete')].filter(existsSync).flatMap(folder => readdirSync(folder))

const stateOf = (folder: string): string[] =>
  ['.', ...readdirSync(folder, { recursive: true, encoding: 'utf8' })].map(
    path => `${path} ${statSync(join(folder, path)).mtimeMs}`,
  )

const git = (cwd: string, ...args: string[]) => command('git', args, { cwd })

async function commit(files: Files): Promise<string> {
  const folder = folderWith(files)
  await git(folder, 'init', '--initial-branch=main')
  await git(folder, 'add', '.')
  await git(folder, 'commit', '--message=Add files')
  return folder
}

/** Serves a Git repository through Git's own CGI program, and returns its URL. */
async function serveGit(files: Files): Promise<string> {
  const folder = await commit(files)
  server.routes.set('/git/', async (request, response) => {
    const { pathname, search } = new URL(request.url ?? '', server.url)
    const env = {
      PATH,
      GIT_PROJECT_ROOT: folder,
      GIT_HTTP_EXPORT_ALL: '1',
      PATH_INFO: pathname.replace('/git/bases', '/'),
      QUERY_STRING: search.slice(1),
      REQUEST_METHOD: request.method,
      CONTENT_TYPE: request.headers['content-type'],
    }
    const backend = spawn('git', ['http-backend'], { env })
    request.pipe(backend.stdin).on('error', () => {})
    const output = Buffer.concat(await backend.stdout.toArray())
    const headerEnd = output.indexOf('\r\n\r\n')
    const type = /Content-Type: (.*)/.exec(output.subarray(0, headerEnd).toString())?.[1]
    response.writeHead(type?.includes('git') ? 200 : 404, { 'Content-Type': type ?? '' })
    response.end(output.subarray(headerEnd + 4))
  })
  return `${server.url}/git/bases.git`
}

const release = (url: string, name = 'web', version = '1.0.0') => ({
  [`${name}.yaml`]: helmRelease(url, name, version),
})
const chartRef = (ref: object) => ({ 'web.yaml': releaseWithChartRef(server.registry, 'web', ref) })

const SOURCES: Record<string, (digest: string) => Files | Promise<Files>> = {
  'a HelmRelease with a HelmRepository': () => release(server.repository),
  'a HelmRelease with a HelmRepository of type oci': () => release(server.registry),
  'a chartRef with a version': () => chartRef({ tag: '1.0.0' }),
  'a chartRef with a part of a version': () => chartRef({ semver: '1.0' }),
  'a chartRef with a range': () => chartRef({ semver: '>= 1.0.0 < 2' }),
  'a chartRef with a digest': digest => chartRef({ digest }),
  'an Application': () => ({ 'web.yaml': application(server.repository, 'web', '1.0.0') }),
  'an Application with a registry': () => ({ 'web.yaml': application(server.registry.slice(6), 'web', '1.0.0') }),
  helmCharts: () => kustomization({ helmCharts: [{ name: 'web', repo: server.repository, releaseName: 'web' }] }),
  'a dependency': () => ({
    'Chart.yaml': documents({
      ...{ apiVersion: 'v2', name: 'shop', version: '1.0.0' },
      dependencies: [{ name: 'web', version: '1.x', repository: server.repository }],
    }),
  }),
  'a remote file': () => {
    server.routes.set('/web.yaml', grant('web'))
    return kustomization({ resources: [`${server.url}/web.yaml`] })
  },
  'a folder in a Git repository': async () => {
    const url = await serveGit({ 'base/kustomization.yaml': 'resources: [web.yaml]', 'base/web.yaml': grant('web') })
    return kustomization({ resources: [`${url}//base?ref=main`] })
  },
}

describe('a download closes the gap, and never writes into the repository', () => {
  for (const [title, filesFor] of Object.entries(SOURCES))
    test(title, async () => {
      const repository = folderWith(await filesFor(publish('web')))
      const before = stateOf(repository)
      const { stderr: advice } = await whichrule(repository, 'check')
      assert.equal(advice.split('whichrule download').length, 2, advice)

      await download(repository)
      const requestCount = server.requests.length
      await assertAllowed(repository)
      assert.equal(await download(repository), '')
      assert.equal(server.requests.length, requestCount)
      assert.deepEqual(stateOf(repository), before)
      assert.deepEqual([...leftovers(), ...readdirSync(home)], [])
    })
})

test('no other command sends a request, and neither does --dry-run', async () => {
  const repository = await commit({
    ...release(server.repository),
    ...release(server.registry, 'db'),
    ...kustomization({ resources: ['web.yaml', 'db.yaml', `${server.url}/a.yaml`] }),
  })
  writeFileSync(join(repository, 'web.yaml'), helmRelease(server.repository, 'web', '2.0.0'))
  const request = 'get pods -n shop --as web'
  const commands = ['check', 'targets', 'diff', 'reach', 'served', 'coverage'].map(name => [name])
  for (const args of [...commands, ['explain', request], ['allow', request], ['permissions', '--as', 'web']])
    await whichrule(repository, ...args)
  assert.equal(
    await download(repository, '--dry-run'),
    `${server.url}/a.yaml\n${server.repository}/web 2.0.0\n${server.registry}/db 1.0.0\n`,
  )
  assert.deepEqual(server.requests, [])
  assert.equal(existsSync(cache), false)
})

test('a download can name further sources', async () => {
  publish('web')
  server.routes.set('/release.yaml', helmRelease(server.repository, 'web', '1.0.0'))
  const repository = folderWith(kustomization({ resources: [`${server.url}/release.yaml`] }))
  assert.equal(await download(repository), `${server.url}/release.yaml\n${server.repository}/web 1.0.0\n`)
  await assertAllowed(repository)
})

test('with --baseline, diff shows what a new version of a chart adds', async () => {
  publish('web')
  publish('web', '2.0.0', grant('web', 'delete'))
  const repository = await commit(release(server.repository))
  writeFileSync(join(repository, 'web.yaml'), helmRelease(server.repository, 'web', '2.0.0'))
  await download(repository, '--baseline', 'git:HEAD')
  assert.equal(entries().length, 2)
  assert.match((await whichrule(repository, 'diff')).stdout, /\+.*delete/)
})

test('a range stays until --update, and also if that fails', async () => {
  publish('web')
  publish('db')
  const repository = folderWith({ ...release(server.repository, 'web', '^1'), ...release(server.repository, 'db') })
  await download(repository)
  publish('web', '1.1.0', grant('web', 'delete'))
  assert.equal(await download(repository), '')
  assert.equal(await download(repository, '--update'), `${server.repository}/web ^1\n`)
  server.routes.clear()
  assert.equal((await whichrule(repository, 'download', '--update')).status, 2)
  await assertAllowed(repository, 'delete pods -n shop --as web')
})

test('a version with build metadata is found under its tag', async () => {
  publish('web', '1.0.0+up2')
  await download(folderWith(chartRef({ tag: '1.0.0_up2' })))
  assert.equal(entries().length, 1)
})

test('the login of "helm repo add" is used', async () => {
  publish('web')
  server.settings.login = 'alice:secret'
  assert.match(await failureOf(release(server.repository)), /401/)
  await command('helm', ['repo', 'add', 'private', `${server.repository}/`, '--username=alice', '--password=secret'])
  await download(folderWith(release(server.repository)))
  // A repository that was not added still works.
  server = await startServer()
  publish('db')
  await download(folderWith(release(server.repository, 'db')))
  assert.equal(entries().length, 2)
})

describe('a failure is named with its reason', () => {
  test('and does not stop the others', async () => {
    publish('web')
    const repository = folderWith({ ...release(server.repository), ...release(server.repository, 'db') })
    const { stdout, stderr, status } = await whichrule(repository, 'download')
    assert.match(stderr, /\/charts\/db 1\.0\.0\n +helm failed: .*not found/)
    assert.deepEqual([stdout, status], [`${server.repository}/web 1.0.0\n`, 2])
  })

  test('a tag that is not a version', async () => {
    publish('web')
    assert.match(await failureOf(chartRef({ tag: 'latest' })), /Helm cannot download a tag that is not a version/)
  })

  test('a truncated archive', async () => {
    server.publish('web', '1.0.0', packageChart('web', '1.0.0', grant('web')).subarray(0, -4))
    assert.match(await failureOf(release(server.repository)), /The archive is damaged/)
    assert.match(await failureOf(release(server.registry)), /The archive is damaged/)
  })

  test('a layer or a manifest with a wrong digest', async () => {
    const archive = packageChart('web', '1.0.0', grant('web'))
    const digest = server.publish('web', '1.0.0', archive)
    // The byte for the operating system is not part of the checksum of gzip, so only the digest can tell.
    server.routes.set(`/v2/charts/web/blobs/${digestOf(archive)}`, Buffer.from(archive).fill(7, 9, 10))
    assert.match(await failureOf(release(server.registry)), /digest/i)
    publish('web', '2.0.0')
    server.routes.set(`/v2/charts/web/manifests/${digest}`, server.routes.get('/v2/charts/web/manifests/2.0.0') ?? '')
    assert.match(await failureOf(chartRef({ digest })), /digest/i)
  })

  test('but Helm does not compare an archive with the digest in index.yaml', async () => {
    publish('web')
    server.routes.set('/charts/web-1.0.0.tgz', packageChart('web', '1.0.0', grant('mallory')))
    await download(folderWith(release(server.repository)))
  })

  test('credentials in a URL are not printed', async () => {
    const withLogin = server.url.replace('//', '//alice:hunter2@')
    const stderr = await failureOf({
      ...release(`${withLogin}/charts`),
      ...kustomization({ resources: ['web.yaml', `${withLogin}/a/b.yaml?token=hunter2`] }),
    })
    assert.match(stderr, /; 2 failed\.$/m)
    assert.doesNotMatch(stderr, /hunter2/)
  })

  test('Git does not ask for a password', async () => {
    const url = await serveGit(kustomization({}))
    server.settings.login = 'alice:secret'
    assert.match(await failureOf(kustomization({ resources: [`${url}?ref=main`] })), /terminal prompts disabled/)
  })
})

describe('text from a repository or a server starts no program, and reads no local file', () => {
  /** A program that leaves a trace next to itself. */
  function installTrap(files: Files = {}) {
    const folder = folderWith({ ...files, 'trap/run': '#!/bin/sh\n: > "$0.started"\n' })
    const program = join(folder, 'trap/run')
    chmodSync(program, 0o755)
    return { folder, program, hasStarted: () => existsSync(`${program}.started`) }
  }

  test('hostile URLs', async () => {
    const trap = installTrap()
    const local = await commit({ ...kustomization({ resources: ['web.yaml'] }), 'web.yaml': grant('web') })
    const resources = [
      `file://${local}`,
      `file://${local}?ref=--upload-pack=${trap.program}`,
      `${server.url}/a/b.git?ref=--upload-pack=${trap.program}`,
      `ext::${trap.program}`,
      `ssh://-oProxyCommand=${trap.program}/a/b`,
      `https://x/${'../'.repeat(9)}${local}`,
      `a:b/${'../'.repeat(9)}${local}`,
      `${local}?ref=main`,
    ]
    const stderr = await failureOf(kustomization({ resources }))
    assert.doesNotMatch(stderr, /kubectl failed/)
    assert.deepEqual([server.requests, trap.hasStarted()], [[], false])
  })

  test('a remote kustomization that names them', async () => {
    const trap = installTrap()
    vi.stubEnv('GIT_SSH_COMMAND', trap.program)
    const local = await commit(kustomization({}))
    for (const nested of [`file://${local}?ref=--upload-pack=${trap.program}`, 'ssh://localhost/a/b']) {
      const url = await serveGit(kustomization({ resources: [nested] }))
      assert.match(await failureOf(kustomization({ resources: [`${url}?ref=main`] })), /transport '\w+' not allowed/)
    }
    assert.equal(trap.hasStarted(), false)
  })

  test("SSH is only used where Git's configuration rewrites to it, and only to fetch", async () => {
    const [trap, ssh] = [installTrap(), createStandInSsh()]
    const local = await commit({ ...kustomization({ resources: ['web.yaml'] }), 'web.yaml': grant('web') })
    const rewritten = `${server.url}/team/web.git`
    const config = `[url "ssh://git@127.0.0.1${local}"]\ninsteadOf = ${rewritten}\n`
    vi.stubEnv('GIT_CONFIG_GLOBAL', join(folderWith({ config }), 'config'))
    vi.stubEnv('GIT_SSH_COMMAND', ssh.program)
    const refusals = {
      [`ssh://127.0.0.1${local}?ref=main`]: /transport 'nonhttp' not allowed/,
      'git@127.0.0.1:team/web?ref=main': /kubectl failed/,
      [`${rewritten}?ref=--upload-pack=${trap.program}`]: /Only git-upload-pack may run/,
      [`${rewritten}?ref=--upload-pack=git-upload-pack+'a'%3B${trap.program}`]: /Only git-upload-pack may run/,
    }
    for (const [nested, refusal] of Object.entries(refusals)) {
      const url = await serveGit(kustomization({ resources: [nested] }))
      assert.match(await failureOf(kustomization({ resources: [`${url}?ref=main`] })), refusal)
    }
    assert.deepEqual([trap.hasStarted(), ssh.hasRun()], [false, false])
    const repository = folderWith(kustomization({ resources: [`${rewritten}?ref=main`] }))
    await download(repository)
    await assertAllowed(repository)
  })

  test('an index that names a plugin', async () => {
    const plugin = { name: 'trap', version: '1.0.0', downloaders: [{ command: 'run', protocols: ['trap'] }] }
    const trap = installTrap({ 'trap/plugin.yaml': documents(plugin) })
    vi.stubEnv('HELM_PLUGINS', trap.folder)
    const web = [{ name: 'web', version: '1.0.0', urls: ['trap://host/web.tgz'] }]
    server.routes.set('/charts/index.yaml', documents({ apiVersion: 'v1', entries: { web } }))
    await failureOf(release(server.repository))
    assert.equal(trap.hasStarted(), false)
  })

  test('a chart whose name is also a local folder', async () => {
    publish('archive')
    const repository = folderWith({ ...release(server.repository, 'archive'), 'archive/README.md': '' })
    await download(repository)
    await assertAllowed(repository, 'get pods -n shop --as archive')
  })

  test('in a hook of Git, the checkout does not go into the repository', async () => {
    const url = await serveGit({ ...kustomization({ resources: ['web.yaml'] }), 'web.yaml': grant('web') })
    const repository = await commit(kustomization({ resources: [`${url}?ref=main`] }))
    const before = stateOf(repository)
    const hook = { GIT_DIR: join(repository, '.git'), GIT_INDEX_FILE: join(repository, '.git/index') }
    assert.equal((await start(repository, ['download'], hook).result).status, 0)
    assert.deepEqual(stateOf(repository), before)
  })
})

describe('a server that hangs', () => {
  /** Requests below /hang/ get no answer. A connection only closes when the program that opened it has ended. */
  function hang() {
    const connections = { opened: 0, closed: 0 }
    server.routes.set('/hang/', request => {
      // kustomize first tries the URL as a file. Only Git, which it starts next, asks for "info/refs".
      if (request.url?.includes('ref=main')) return void request.socket.end('HTTP/1.1 404 Not Found\r\n\r\n')
      connections.opened++
      request.socket.on('close', () => connections.closed++)
    })
    return connections
  }

  test('ends by a timeout, which also stops Git', async () => {
    const connections = hang()
    const sources: RemoteSource[] = [
      { type: 'chart', repository: `${server.url}/hang`, name: 'web', version: '' },
      { type: 'resources', url: `${server.url}/hang/bases.git?ref=main` },
    ]
    const { failed } = await downloadRemoteSources({
      folder: cache,
      findMissing: async () => sources.map(source => ({ name: 'HelmRelease shop/web', source })),
      timeoutSeconds: 5,
    })
    assert.deepEqual(failed.map(({ reason }) => reason).sort(), [
      'helm did not finish within 5 seconds.',
      'kubectl did not finish within 5 seconds.',
    ])
    await vi.waitFor(() => assert.deepEqual(connections, { opened: 2, closed: 2 }), 10_000)
  })

  for (const signal of ['SIGINT', 'SIGTERM'] as const)
    test(`can be interrupted by ${signal}, which leaves nothing half written`, async () => {
      const connections = hang()
      publish('web')
      const repository = folderWith({
        ...release(server.repository),
        ...release(`${server.url}/hang`, 'db'),
        ...kustomization({ resources: ['web.yaml', 'db.yaml', `${server.url}/hang/bases.git?ref=main`] }),
      })
      const { child, result } = start(repository, ['download'])
      await vi.waitFor(() => assert.deepEqual([connections.opened, entries().length], [2, 1]), 60_000)
      child.kill(signal)
      assert.equal((await result).signal, signal)
      await vi.waitFor(() => assert.equal(connections.closed, 2), 10_000)
      assert.deepEqual([entries().length, leftovers()], [1, []])
    })
})

test('two runs can share the cache', async () => {
  const names = ['a', 'b', 'c', 'd']
  for (const name of names) publish(name)
  const repository = folderWith(Object.assign({}, ...names.map(name => release(server.repository, name, '1.x'))))
  await Promise.all([download(repository, '--update'), download(repository, '--update')])
  const templates = entries().map(entry =>
    readFileSync(join(cacheEntriesFolder(cache), entry, 'templates/objects.yaml'), 'utf8'),
  )
  assert.deepEqual(
    templates,
    names.map(name => grant(name)),
  )
  assert.deepEqual(leftovers(), [])
})
