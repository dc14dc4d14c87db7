/** The spelling of the current folder and of a path argument does not change an answer. */
import assert from 'node:assert/strict'
import { existsSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join, sep } from 'node:path'
import { test } from 'vitest'
import { IS_WINDOWS, POSIX_ADVICE } from '../../setup/posix-tests.ts'
import { commitAll } from '../../support/cli/case-folder.ts'
import { folderWith, runIn } from '../../support/cli/in-process.ts'

const TEMPLATE = `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: web }
rules: [{ apiGroups: [""], resources: [{{ .Values.resource }}], verbs: [get] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: web }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: web }
subjects: [{ kind: User, name: alice }]
`

/** A repository with a configured chart, in which alice has gained access to Secrets since the commit. */
function createRepository(): string {
  const top = folderWith({
    'repo/.whichrule.yaml': 'targets:\n  prod: { helm: chart, values: [prod.yaml], namespace: shop }\n',
    'repo/chart/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
    'repo/chart/values.yaml': 'resource: pods\n',
    'repo/chart/templates/role.yaml': TEMPLATE,
    'repo/prod.yaml': 'resource: configmaps\n',
    'repo/docs/index.md': '',
  })
  const repository = join(top, 'repo')
  commitAll(repository)
  writeFileSync(join(repository, 'prod.yaml'), 'resource: secrets\n')
  return repository
}

async function diffIn(cwd: string, ...args: string[]) {
  const result = await runIn(cwd, ['diff', ...args])
  assert.match(result.stdout, /\+ get on secrets/, result.stderr)
  return result
}

test('diff of the absolute current folder equals diff of "."', async () => {
  const repository = createRepository()
  assert.deepEqual(await diffIn(repository, repository), await diffIn(repository, '.'))
})

test('diff of the absolute repository equals diff of ".." in a subfolder', async () => {
  const repository = createRepository()
  const cwd = join(repository, 'docs')
  assert.deepEqual(await diffIn(cwd, '-f', repository), await diffIn(cwd, '..'))
})

test('a trailing separator changes nothing', async () => {
  const repository = createRepository()
  assert.deepEqual(await diffIn(repository, repository + sep), await diffIn(repository, '.'))
  const check = (path: string) => runIn(repository, ['check', path])
  assert.deepEqual(await check(`docs${sep}`), await check('docs'))
})

test('a link to the current folder changes nothing', async ({ skip }) => {
  skip(IS_WINDOWS, POSIX_ADVICE)
  const repository = createRepository()
  const link = join(dirname(repository), 'link')
  symlinkSync(repository, link)
  const expected = await diffIn(repository, '.')
  assert.deepEqual(await diffIn(link, repository), expected)
  assert.deepEqual(await diffIn(repository, link), expected)
  assert.deepEqual(await diffIn(link), expected)
})

test('letter case changes nothing if the file system ignores it', async ({ skip }) => {
  const repository = createRepository()
  skip(!existsSync(repository.toUpperCase()))
  const expected = await diffIn(repository)
  assert.deepEqual(await diffIn(repository.toUpperCase()), expected)
  assert.deepEqual(await diffIn(repository.toLowerCase(), 'HEAD', repository.toUpperCase()), expected)
  assert.deepEqual(
    await diffIn(repository, '--helm', 'CHART', '--values', 'Prod.yaml'),
    await diffIn(repository, '--helm', 'chart', '--values', 'prod.yaml'),
  )
})

test('a file named "-" is not standard input', async () => {
  const cwd = folderWith({ '-': '{ apiVersion: v1, kind: ServiceAccount, metadata: { name: web } }' })
  assert.match((await runIn(cwd, ['served', './-'])).stdout, /name: web/)
})

test('a suggested command has "/" in its paths', async () => {
  const cwd = folderWith({ 'plain/role.yaml': '' })
  const { stderr } = await runIn(cwd, ['explain', 'get', 'pods', ['.', 'plain', 'role.yaml'].join(sep)])
  assert.match(stderr, /^ {2}whichrule explain get pods -f \.\/plain\/role\.yaml$/m)
})
