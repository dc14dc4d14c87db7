/** Installs Whichrule outside of this clone, from its packed file and from a Git URL. */
import assert from 'node:assert/strict'
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, existsSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, test } from 'vitest'
import { createMessageConnection } from 'vscode-jsonrpc/node'
import { root } from '../../scripts/paths.ts'
import { findPrograms } from '../install/programs.ts'
import { openEmptyProject } from './empty-project.ts'
import { FIXED, POLICY } from './workspace.ts'

const temporary = mkdtempSync(join(tmpdir(), 'whichrule-installation-'))
afterAll(() => rmSync(temporary, { recursive: true }))

/** Commits the files as they are now, so that uncommitted changes are tested too. */
function copyRepository(): string {
  const folder = join(temporary, 'repository')
  const listing = execFileSync('git', ['ls-files', '-coz', '--exclude-standard', '--', ':!test'], {
    cwd: root,
    encoding: 'utf8',
  })
  for (const path of listing.split('\0').filter(path => path !== '' && existsSync(join(root, path))))
    cpSync(join(root, path), join(folder, path))
  const commit = 'git init -q && git add . && git -c user.name=a -c user.email=a@example.com commit -qm all'
  execFileSync('sh', ['-c', commit], { cwd: folder })
  return folder
}

const repository = copyRepository()

const SOURCES: Record<string, string> = {
  'the packed file': (await import(`${root}/scripts/package.mjs`)).packageLibrary(temporary),
  'a Git URL': `git+file://${repository}`,
}

/** Node looks for a package in node_modules next to the program, which is in lib/ for a global installation. */
const SCOPES = {
  global: { options: '--global --prefix .', bin: 'bin', programs: 'lib' },
  local: { options: '--prefix .', bin: 'node_modules/.bin', programs: '.' },
}

const PROGRAM = `
import { readFileSync } from 'node:fs'
import { openWorkspace } from 'whichrule'
import { openCache } from 'whichrule/cache'

const files = [{ uri: 'policy.yaml', text: readFileSync('policy.yaml', 'utf8') }]
console.log(openWorkspace(files, { findDownload: openCache() }).check()[0].rule)
`

async function requestDiagnostics(command: string, cwd: string): Promise<{ code: string }[]> {
  const server = spawn(command, ['--stdio'], { cwd })
  const connection = createMessageConnection(server.stdout, server.stdin)
  connection.listen()
  try {
    await connection.sendRequest('initialize', {
      processId: null,
      rootUri: null,
      capabilities: { textDocument: { diagnostic: {} } },
    })
    await connection.sendNotification('initialized', {})
    const textDocument = { uri: `file://${cwd}/policy.yaml`, languageId: 'yaml', version: 1, text: POLICY }
    await connection.sendNotification('textDocument/didOpen', { textDocument })
    const report = await connection.sendRequest<{ items: { code: string }[] }>('textDocument/diagnostic', {
      textDocument,
    })
    return report.items
  } finally {
    connection.dispose()
    if (server.kill()) await once(server, 'exit')
  }
}

for (const [sourceName, source] of Object.entries(SOURCES))
  for (const [scope, { options, bin, programs }] of Object.entries(SCOPES))
    test(`A ${scope} installation from ${sourceName} has the command, the language server and the library`, async () => {
      const { cwd, run } = openEmptyProject(temporary)
      const installation = run(`npm install --no-audit --no-fund ${options} ${source}`)
      assert.equal(installation.status, 0, installation.stderr)

      const check = run(`${bin}/whichrule check policy.yaml`)
      const rule = /^policy.yaml:5:12: error.*\[(\S+)\]$/m.exec(check.stdout)?.[1]
      assert.ok(rule, check.stdout + check.stderr)
      assert.equal(check.status, 1)

      const diagnostics = await requestDiagnostics(join(cwd, bin, 'whichrule-language-server'), cwd)
      assert.ok(
        diagnostics.some(({ code }) => code === rule),
        JSON.stringify(diagnostics),
      )

      writeFileSync(join(cwd, programs, 'program.mts'), PROGRAM)
      const compile = `node "${root}/node_modules/typescript/bin/tsc" --strict --module nodenext --typeRoots "${root}/node_modules/@types" --types node`
      const program = run(`${compile} ${programs}/program.mts && node ${programs}/program.mjs`)
      assert.equal(program.stdout, `${rule}\n`, program.stderr)
    })

test('A copy that is not built says so', () => {
  const { status, stderr } = openEmptyProject(temporary).run(`node ${repository}/server/bin/whichrule.mjs check`)
  assert.match(stderr, /^whichrule: This copy is not built\./)
  assert.equal(status, 2)
})

test('The pre-commit hook installs itself from the repository, and then runs without npm', async () => {
  await findPrograms(['pre-commit'])
  const { cwd, run } = openEmptyProject(temporary)
  const revision = execFileSync('git', ['rev-parse', 'HEAD'], { cwd: repository, encoding: 'utf8' }).trim()
  writeFileSync(
    join(cwd, '.pre-commit-config.yaml'),
    `repos: [{repo: "${repository}", rev: "${revision}", hooks: [{id: whichrule}]}]\n`,
  )
  // pre-commit prefers a program named nodejs, which on Debian can be an older Node.
  const programs = mkdtempSync(join(temporary, 'bin-'))
  symlinkSync(process.execPath, join(programs, 'nodejs'))
  const home = { PRE_COMMIT_HOME: join(temporary, 'pre-commit') }
  const installation = run(`git init && git add . && PATH=${programs}:$PATH pre-commit install-hooks`, home)
  assert.equal(installation.status, 0, installation.stdout)

  const offline = { ...home, npm_config_offline: 'true', npm_config_cache: join(temporary, 'empty-cache') }
  const runHook = (file: string) => run(`pre-commit run --files ${file}`, offline).stdout
  writeFileSync(join(cwd, '_helpers.tpl'), '')
  // For a commit that only deletes files, pre-commit has no file to match either.
  for (const file of ['policy.yaml', '_helpers.tpl', 'deleted.yaml'])
    assert.match(runHook(file), /Failed[\s\S]*policy.yaml:5:12: error/)
  writeFileSync(join(cwd, 'policy.yaml'), FIXED)
  assert.match(runHook('policy.yaml'), /Passed/)
  cpSync(`${root}/examples/first-look/role.yaml`, join(cwd, 'role.yaml'))
  assert.match(runHook('role.yaml'), /Passed[\s\S]*role.yaml:\d+:\d+: warning/)
  writeFileSync(join(cwd, 'scratch.yaml'), POLICY)
  writeFileSync(join(cwd, '.whichrule.yaml'), 'ignore: [scratch.yaml]\n')
  assert.match(runHook('role.yaml'), /Passed/)
})
