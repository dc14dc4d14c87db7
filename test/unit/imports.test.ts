import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { fileURLToPath } from 'node:url'
import { test } from 'vitest'

const root = fileURLToPath(new URL('../../', import.meta.url))

/** What the files of a folder may import, next to the same folder: the limits that ARCHITECTURE.md describes. */
const MAY_IMPORT: Readonly<Record<string, string>> = {
  api: '',
  base: '',
  yaml: 'api base',
  kubernetes: 'api base yaml',
  helm: 'api base yaml kubernetes @noble fflate re2js',
  objects: 'api base yaml kubernetes',
  cluster: 'api base yaml kubernetes objects',
  request: 'api base yaml kubernetes',
  analyzers: 'api base yaml kubernetes objects cluster request ajv',
  'analyzers/*':
    'api base yaml kubernetes objects cluster request analyzers analyzers/access-lists generated @noble re2js',
  rules: 'api base kubernetes analyzers',
  config: 'api base yaml kubernetes request rules',
  workspace: 'api base yaml helm kubernetes objects cluster request analyzers diff',
  features: 'api base yaml kubernetes objects cluster request analyzers rules config workspace',
  output: 'api base objects analyzers',
  node: 'api base yaml helm kubernetes objects request analyzers rules config workspace features node:',
  cli: 'api base yaml kubernetes objects cluster request analyzers rules config workspace features output node node: diff',
  lsp: 'api base yaml kubernetes objects cluster request analyzers rules config workspace features output node node: vscode-languageserver diff',
  generated: 'ajv',
  client: 'api base kubernetes lsp vscode vscode-languageclient',
}

/** The folders of workspace/, from the bottom up. The files next to them are entry points, and no layer imports them. */
const WORKSPACE_LAYERS = 'files targets charts project kustomize gitops snapshot target-selection answers'.split(' ')

/** The folders of analyzers/ that belong to no analyzer. */
const COMMON_TO_ANALYZERS = ['contract', 'shared', 'validation']

/** The lists of all analyzers, and the features that are about one of them. */
const KNOW_ANALYZERS = [
  'server/src/analyzers/index.ts',
  'server/src/analyzers/schemas.ts',
  'server/src/analyzers/hosts.ts',
  'server/src/features/allow/log.ts',
  'server/src/features/check/event-recorder.ts',
  'server/src/features/check/go-problems.ts',
  'server/src/features/check/marker-findings.ts',
  'server/src/features/diff/role-copies.ts',
  'server/src/features/markers/',
  'server/src/features/audit-policy-file.ts',
  'server/src/features/query/coverage.ts',
  'server/src/node/audit-log/',
]

/** Everything that a file imports, types included: paths from the root of the repository, and names of packages. */
function importsOf(file: string): string[] {
  const text = readFileSync(`${root}${file}`, 'utf8')
  const found = text.matchAll(/(?:^(?:import|export)\b[^'"]*?\bfrom |^import |\bimport\()'([^']+)'/gm)
  return [...found].map(([, name = '']) => (name.startsWith('.') ? posix.join(posix.dirname(file), name) : name))
}

const files = ['server/src', 'client/src'].flatMap(folder =>
  readdirSync(`${root}${folder}`, { recursive: true, encoding: 'utf8' })
    .filter(name => name.endsWith('.ts'))
    .map(name => `${folder}/${name.replaceAll('\\', '/')}`),
)
const imports = new Map(files.map(file => [file, importsOf(file)]))

/** "analyzers/rbac", "yaml", "client", "node:" or the name of a package; "" for the entry points. */
function folderOf(file: string): string {
  const [top = '', , folder = '', inner = ''] = file.split('/')
  if (top.startsWith('node:')) return 'node:'
  if (top !== 'server') return top
  if (folder.endsWith('.ts')) return ''
  const isOfAnalyzer = folder === 'analyzers' && !inner.endsWith('.ts') && !COMMON_TO_ANALYZERS.includes(inner)
  return isOfAnalyzer ? `analyzers/${inner}` : folder
}

test('Folders import only what they may know', () => {
  const crossings = files.flatMap(file => {
    const from = folderOf(file)
    const allowed = MAY_IMPORT[from.replace(/^analyzers\/.*/, 'analyzers/*')]?.split(' ')
    if (from === '') return []
    assert.ok(allowed, `ARCHITECTURE.md and this test have to say what ${from} may import`)
    return (
      (imports.get(file) ?? [])
        .filter(name => !name.endsWith('.json'))
        .filter(name => folderOf(name) !== from && !allowed.includes(folderOf(name)))
        .filter(
          name => !(KNOW_ANALYZERS.some(path => file.startsWith(path)) && folderOf(name).startsWith('analyzers/')),
        )
        // Target selection has to know what each kind reads.
        .filter(name => !(['workspace', 'features'].includes(from) && name.endsWith('/reads.ts')))
        .map(name => `${file} imports ${name}`)
    )
  })
  assert.deepEqual(crossings, [])
})

/** The imports from one layer of a folder to a later one. A file or folder that is not in `layers` is above them all. */
function listUpwardImports(folder: string, layers: readonly string[]): string[] {
  const isInFolder = (file: string) => file.startsWith(`server/src/${folder}/`)
  const levelOf = (file: string) => [...layers, file.split('/')[3]].indexOf(file.split('/')[3])
  return files
    .filter(isInFolder)
    .flatMap(file =>
      (imports.get(file) ?? [])
        .filter(name => isInFolder(name) && levelOf(name) > levelOf(file))
        .map(name => `${file} imports ${name}`),
    )
}

test('workspace/ reads from the bottom up', () => {
  const folders = readdirSync(`${root}server/src/workspace`).filter(name => !name.endsWith('.ts'))
  assert.deepEqual(folders.sort(), WORKSPACE_LAYERS.toSorted(), 'ARCHITECTURE.md and this test have to list each layer')
  assert.deepEqual(listUpwardImports('workspace', WORKSPACE_LAYERS), [])
})

test("The analyzers' contract and shared helpers know no analyzer, and the contract no helper", () => {
  assert.deepEqual(listUpwardImports('analyzers', ['contract', 'shared']), [])
})

test('No file imports itself through others', () => {
  const left = new Map(files.map(file => [file, (imports.get(file) ?? []).filter(name => imports.has(name))]))
  // Files whose imports are all free of cycles are free of cycles.
  for (let size = -1; size !== left.size; ) {
    size = left.size
    for (const [file, names] of left) if (!names.some(name => left.has(name))) left.delete(file)
  }
  const cycle: string[] = []
  for (let file = left.keys().next().value; file !== undefined; file = left.get(file)?.find(name => left.has(name))) {
    if (cycle.includes(file)) {
      assert.fail(`Import cycle: ${[...cycle.slice(cycle.indexOf(file)), file].join(' -> ')}`)
    }
    cycle.push(file)
  }
})

test('Every file is used', () => {
  const scripts = readdirSync(`${root}scripts`, { recursive: true, encoding: 'utf8' })
    .filter(name => name.endsWith('.ts'))
    .flatMap(name => importsOf(`scripts/${name.replaceAll('\\', '/')}`))
  const used = new Set([...imports.values()].flat().concat(scripts))
  const build = readFileSync(`${root}esbuild.mjs`, 'utf8')
  const unused = files.filter(file => !used.has(file) && !build.includes(`'${file}'`) && !file.endsWith('.d.ts'))
  assert.deepEqual(unused, [], 'No file imports these. Rules belong in the index.ts of their folder')
})

/** The files of the server whose text matches. */
const filesWith = (pattern: RegExp): string[] =>
  readdirSync(`${root}server/src`, { recursive: true, encoding: 'utf8' })
    .filter(name => name.endsWith('.ts') && pattern.test(readFileSync(`${root}server/src/${name}`, 'utf8')))
    .map(name => name.replaceAll('\\', '/'))
    .sort()

test('Only workspace/ creates clusters', () => {
  const creating = filesWith(/\breader\.read\(|\bcreateClusterReader\(|import \{[^}]*\bbuildManifestCluster\b/)
  assert.deepEqual(new Set(creating.map(name => name.split('/')[0])), new Set(['workspace']))
})

test('No rule or evaluator reads the patches or the chart that built an object', () => {
  const knowing = filesWith(/\.(?:changedBy|addedLabels|patches|rendered)\b|\/templates\//)
  assert.deepEqual(
    knowing.filter(name => /^(?:analyzers|cluster)\b/.test(name)),
    [],
  )
})
