import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { fileURLToPath } from 'node:url'
import { test } from 'vitest'

const root = fileURLToPath(new URL('../../', import.meta.url))

/** What the files of a folder may import, next to the same folder: the limits that ARCHITECTURE.md describes. */
const MAY_IMPORT: Readonly<Record<string, string>> = {
  api: '',
  yaml: 'api',
  kubernetes: 'api yaml',
  objects: 'api yaml kubernetes',
  workloads: 'api yaml kubernetes objects',
  request: 'api yaml kubernetes',
  kinds: 'api yaml kubernetes objects workloads request ajv',
  'kinds/*': 'api yaml kubernetes objects workloads request kinds kinds/access-lists generated',
  rules: 'api kubernetes kinds',
  suppression: 'api yaml kubernetes kinds',
  config: 'api yaml kubernetes request rules',
  service: 'api yaml kubernetes objects workloads request kinds rules suppression config',
  files: 'api config rules node:',
  'audit-log': 'api files kubernetes objects request kinds kinds/access-lists kinds/audit-policy service node:',
  deployments: 'api yaml config files service kinds node:',
  cli: 'api yaml kubernetes objects request rules config files deployments audit-log service kinds node:',
  lsp: 'api yaml kubernetes objects request rules config files deployments audit-log service suppression kinds node: vscode-languageserver',
  generated: 'ajv',
  client: 'api kubernetes lsp vscode vscode-languageclient',
}

/** The lists of all kinds, and the function of the library for the file of one kind. */
const KNOW_KINDS = new Set([
  'server/src/kinds/index.ts',
  'server/src/kinds/schemas.ts',
  'server/src/kinds/hosts.ts',
  'server/src/service/audit-policy-file.ts',
  'server/src/service/coverage.ts',
])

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

/** "kinds/rbac", "yaml", "client", "node:" or the name of a package; "" for the entry points. */
function folderOf(file: string): string {
  const [top = '', , folder = '', inner = ''] = file.split('/')
  if (top.startsWith('node:')) return 'node:'
  if (top !== 'server') return top
  if (folder.endsWith('.ts')) return ''
  return folder === 'kinds' && !inner.endsWith('.ts') ? `kinds/${inner}` : folder
}

test('Folders import only what they may know', () => {
  const crossings = files.flatMap(file => {
    const from = folderOf(file)
    const allowed = MAY_IMPORT[from.replace(/^kinds\/.*/, 'kinds/*')]?.split(' ')
    if (from === '') return []
    assert.ok(allowed, `ARCHITECTURE.md and this test have to say what ${from} may import`)
    return (imports.get(file) ?? [])
      .filter(name => !name.endsWith('.json'))
      .filter(name => folderOf(name) !== from && !allowed.includes(folderOf(name)))
      .filter(name => !(KNOW_KINDS.has(file) && folderOf(name).startsWith('kinds/')))
      .map(name => `${file} imports ${name}`)
  })
  assert.deepEqual(crossings, [])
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
