import assert from 'node:assert/strict'
import { test } from 'vitest'
import { createWorkspaceFiles, type FileAccess } from '../../../client/src/server/files.ts'
import { GO_FILES_GLOB, INSTALLER_FILES_GLOB } from '../../../server/src/base/file-names.ts'
import { INPUT_LIMITS } from '../../../server/src/base/limits.ts'

/** Files by their path in the only folder of the workspace, "a:/". */
function access(files: { [path: string]: string }, found: readonly string[] = []): FileAccess {
  const paths = Object.keys(files).map(path => `a:/${path}`)
  const textOf = (uri: string): string => {
    const text = files[uri.slice('a:/'.length)]
    if (text === undefined) throw new Error('no such file')
    return text
  }
  return {
    find: async (include, _exclude, most) =>
      found.filter(uri => uri.endsWith('.go') === (include === GO_FILES_GLOB)).slice(0, most),
    folders: () => ['a:'],
    entries: async folder => {
      const below = paths.flatMap(path => (path.startsWith(`${folder}/`) ? [path.slice(folder.length + 1)] : []))
      const names = [...new Set(below.map(path => path.split('/')[0] ?? ''))]
      return names.map(name => ({ name, uri: `${folder}/${name}`, isFolder: !below.includes(name) }))
    },
    bytes: async uri => textOf(uri).length,
    read: async uri => new TextEncoder().encode(textOf(uri)),
  }
}

const manifests = {
  'web.yaml': 'kind: Deployment',
  'policies/deny.yml': 'kind: NetworkPolicy',
  'policies/deep/er/allow.JSON': '{}',
  'README.md': '',
  'node_modules/left/pad.json': '{}',
  '.git/config.yaml': '',
  '.k8s/role.yaml': '',
}

test('if the editor can search, its results are listed', async () =>
  assert.deepEqual(await createWorkspaceFiles(access(manifests, ['a:/web.yaml'])).list(), ['a:/web.yaml']))

test('otherwise, folders are read, except .git and node_modules', async () =>
  assert.deepEqual((await createWorkspaceFiles(access(manifests)).list()).toSorted(), [
    'a:/.k8s/role.yaml',
    'a:/policies/deep/er/allow.JSON',
    'a:/policies/deny.yml',
    'a:/web.yaml',
  ]))

test("of Go's vendor folder, only modules.txt is listed, with and without a search", async () => {
  const listed = ['vendor/modules.txt', 'charts/vendor/role.yaml']
  const paths = [...listed, 'vendor/example.com/role.yaml']
  const files = Object.fromEntries(paths.map(path => [path, '']))
  const toUri = (path: string) => `a:/${path}`
  for (const found of [paths.map(toUri), []])
    assert.deepEqual((await createWorkspaceFiles(access(files, found)).list()).toSorted(), listed.map(toUri).toSorted())
})

test('scripts are listed, with and without a search', async () => {
  const files = { 'web.yaml': '', 'ci/deploy.sh': '', Makefile: '' }
  const uris = Object.keys(files).map(path => `a:/${path}`)
  const find: FileAccess['find'] = async include =>
    uris.filter(uri => uri.endsWith('.yaml') !== (include === INSTALLER_FILES_GLOB))
  for (const fileAccess of [access(files), { ...access({}), find }])
    assert.deepEqual((await createWorkspaceFiles(fileAccess).list()).toSorted(), uris.toSorted())
})

const searches: [what: string, find: FileAccess['find']][] = [
  ['never answers', () => new Promise(() => {})],
  ['fails', () => Promise.reject(new Error('no provider'))],
]
for (const [what, find] of searches) {
  test(`a search that ${what} is not waited for`, async () =>
    assert.deepEqual(await createWorkspaceFiles({ ...access({ 'web.yaml': '' }), find }, 1).list(), ['a:/web.yaml']))
}

test('the list has more files than the limit, so that the server can tell that some are left out', async () => {
  const many = Array.from({ length: INPUT_LIMITS.workspaceFiles + 5 }, (_, n) => `a:/${n}.yaml`)
  assert.equal((await createWorkspaceFiles(access({}, many)).list()).length, INPUT_LIMITS.workspaceFiles + 1)
})

test('Go files are listed after the manifests, with and without a search', async () => {
  const uris = ['a:/main.go', 'a:/role.yaml']
  for (const searched of [uris, []])
    assert.deepEqual(
      await createWorkspaceFiles(access({ 'main.go': '', 'role.yaml': '' }, searched)).list(),
      uris.toReversed(),
    )
})

test('a file that is too large for a manifest is an error', async () => {
  const files = createWorkspaceFiles(access({ 'big.json': ' '.repeat(INPUT_LIMITS.foundFileBytes + 1) }))
  await assert.rejects(files.read('a:/big.json'), /larger than 50 MB/)
})

test('a folder that cannot be read does not hide the others', async () => {
  const broken: FileAccess = {
    ...access(manifests),
    entries: folder => (folder === 'a:/policies' ? Promise.reject(new Error('no')) : access(manifests).entries(folder)),
  }
  assert.deepEqual(await createWorkspaceFiles(broken).list(), ['a:/web.yaml', 'a:/.k8s/role.yaml'])
})

const texts: [what: string, uri: string, text: string | undefined][] = [
  ['a manifest', 'a:/web.yaml', 'kind: Deployment'],
  ['a file that is gone', 'a:/gone.yaml', undefined],
]
for (const [what, uri, text] of texts) {
  test(`${what} is read as ${text === undefined ? 'nothing' : 'its text'}`, async () =>
    assert.deepEqual(await createWorkspaceFiles(access(manifests)).read(uri), text === undefined ? null : { text }))
}

test('all files of a chart are listed, and an archive is read as bytes', async () => {
  const chart = { 'shop/Chart.yaml': '', 'shop/.helmignore': '', 'shop/charts/db.tgz': 'abc' }
  const files = createWorkspaceFiles(access({ ...manifests, ...chart }, ['a:/shop/Chart.yaml']))
  assert.deepEqual(
    await files.list(),
    Object.keys(chart).map(path => `a:/${path}`),
  )
  assert.deepEqual(await files.read('a:/shop/charts/db.tgz'), { base64: 'YWJj' })
})
