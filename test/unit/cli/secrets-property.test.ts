import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'vitest'
import { runsOf, seed } from '../../support/amount.ts'
import { folderWith, runIn } from '../../support/cli/in-process.ts'
import {
  BROKEN_PASSWORDS,
  createChart,
  createManifests,
  createPipeline,
  FAILING_ACTIONS,
  LAYOUTS,
  MARKER,
  type SecretProject,
} from '../../support/cli/secret-projects.ts'
import { type Random, randomFrom } from '../../support/random.ts'

const REQUEST = 'list pods -n mill --as mill/loom'
const FIX = ['check', '--fix', '--unsafe']

const withFormats = (command: string[], formats: string): string[][] =>
  formats.split(' ').map(format => [...command, '--format', format])

const COMMANDS = [
  ...withFormats(['check'], 'text json sarif github junit'),
  [...FIX, '--dry-run'],
  ...withFormats(['explain', REQUEST], 'text json'),
  ['explain', REQUEST, '--verbose'],
  ...withFormats(['allow', REQUEST], 'text json'),
  ...withFormats(['diff', '--baseline', 'git:HEAD'], 'text json markdown'),
  ...withFormats(['permissions', '--as', 'mill/loom'], 'text json'),
  ...withFormats(['permissions', 'get configmaps -n mill'], 'text json'),
  ...withFormats(['reach'], 'text json markdown mermaid svg'),
  ...withFormats(['targets'], 'text json'),
  ['download', '--dry-run'],
  ['served'],
]

const git = (cwd: string, args: string[], input = '') =>
  execFileSync('git', ['-c', 'core.autocrlf=false', ...args], { cwd, input, stdio: 'pipe' })

/** Commits the files with other passwords and another resource, so that a diff has changes to report. */
function createRepository(files: SecretProject['files']): string {
  const toEarlier = (text: string) => text.replaceAll(MARKER, `${MARKER}old`).replace('configmaps', 'services')
  const folder = folderWith(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, toEarlier(text)])))
  git(folder, ['init'])
  git(folder, ['add', '.'])
  git(folder, [
    '-c',
    'user.name=a',
    '-c',
    'user.email=a@example.com',
    '-c',
    'commit.gpgSign=false',
    'commit',
    '-m',
    'a',
  ])
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)
  return folder
}

/** Removes what may have the marker: the lines of a values file that a fix edits. */
function withoutIntendedLines(command: readonly string[], stdout: string): string {
  return command.includes('--fix') && stdout.includes('+++ b/live.yaml') ? stdout.replace(/^[-+].*/gm, '') : stdout
}

async function assertNoMarker({ files, options }: SecretProject): Promise<void> {
  const folder = createRepository(files)
  for (const args of [...COMMANDS.map(command => [...command, ...options]), ['coverage']]) {
    const { stdout, stderr } = await runIn(folder, args)
    assert.doesNotMatch(stderr, /unknown option|Did you mean:/)
    const leaks = (withoutIntendedLines(args, stdout) + stderr).match(new RegExp(`${MARKER}.{0,80}`, 'gi'))
    assert.equal(leaks, null, `${args.join(' ')}\n${leaks?.join('\n')}\n${JSON.stringify(files)}`)
  }
}

function readFolder(folder: string): Map<string, string> {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  const files = names.filter(name => statSync(join(folder, name)).isFile())
  return new Map(files.map(name => [name, readFileSync(join(folder, name), 'utf8')]))
}

/** Asserts that a patch, with the flag that it names, gives the same files as the command that writes them. */
async function assertPatchApplies({ files, options }: SecretProject, patch: string, writing: string[]): Promise<void> {
  const [patched, written] = [folderWith(files), folderWith(files)]
  await runIn(written, [...writing, ...options])
  if (patch.includes('\n@@ '))
    git(patched, ['apply', ...(/^# .*"git apply (--[\w-]+)"/m.exec(patch)?.slice(1) ?? [])], patch)
  assert.deepEqual(readFolder(patched), readFolder(written), `${patch}\n${JSON.stringify(files)}`)
}

async function assertPatchesApply(project: SecretProject): Promise<void> {
  const print = async (args: string[]) => (await runIn(folderWith(project.files), [...args, ...project.options])).stdout
  await assertPatchApplies(project, await print([...FIX, '--dry-run']), FIX)
  await assertPatchApplies(project, await print(['allow', REQUEST]), ['allow', REQUEST, '--write'])
  const { edits }: { edits: { patch: string }[] } = JSON.parse(await print(['allow', REQUEST, '--format', 'json']))
  assert.notEqual(edits.length, 0)
  for (const [index, { patch }] of edits.entries()) {
    assert.ok(!patch.includes(MARKER), patch)
    await assertPatchApplies(project, patch, ['allow', REQUEST, '--write', '--pick', String(index + 1)])
  }
}

const layouts = Object.keys(LAYOUTS) as (keyof typeof LAYOUTS)[]

const VALID_PROJECTS: [name: string, create: (random: Random) => SecretProject][] = [
  ['a chart', random => createChart(random, {})],
  ...layouts.map((layout): (typeof VALID_PROJECTS)[number] => [layout, random => createManifests(random, layout)]),
]

test.each(VALID_PROJECTS)('no output repeats a password: %s', async (_, create) => {
  const random = randomFrom(seed)
  for (let run = 0; run < runsOf(20); run++) await assertNoMarker(create(random))
})

test('no output repeats a password: a matrix', async () => {
  const random = randomFrom(seed)
  for (let run = 0; run < runsOf(20); run++) await assertNoMarker(createPipeline(random))
})

test.each(VALID_PROJECTS)('each patch applies with the flag that it names: %s', async (_, create) => {
  const random = randomFrom(seed)
  for (let run = 0; run < runsOf(30); run++) await assertPatchesApply(create(random))
})

test.each(BROKEN_PASSWORDS)('no output repeats a password with a syntax error: %j', async password => {
  const random = randomFrom(seed + BROKEN_PASSWORDS.indexOf(password))
  await assertNoMarker(createChart(random, { password }))
  const first = random(layouts.length)
  for (let run = 0; run < runsOf(8); run++)
    await assertNoMarker(createManifests(random, layouts[(first + run) % layouts.length] ?? 'list', password))
})

test.each(FAILING_ACTIONS)('no output repeats a password at which a template fails: %s', async action => {
  await assertNoMarker(createChart(randomFrom(seed + FAILING_ACTIONS.indexOf(action)), { action }))
})

test.each([
  'chek --set ARGUMENT',
  'chek --set-string ARGUMENT',
  'check --sett ARGUMENT',
  'check --set=ARGUMENT --json',
  '--set=ARGUMENT check',
  'explain can-i get pods --set ARGUMENT',
  'explain get pods ./ --set ARGUMENT',
  'check https://example.com/a.yaml --set ARGUMENT',
])('a suggested command has only the keys of --set: %s', async line => {
  const { stderr } = await runIn(folderWith({}), line.replace('ARGUMENT', `db.password=${MARKER}`).split(' '))
  assert.match(stderr, /db\.password=…/)
  assert.ok(!stderr.includes(MARKER), stderr)
})
