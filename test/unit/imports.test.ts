import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { fileURLToPath } from 'node:url'
import { test } from 'vitest'

const root = fileURLToPath(new URL('../../', import.meta.url))

/** What the files of a folder may import, next to the same folder: the limits that ARCHITECTURE.md describes. */
const MAY_IMPORT: Readonly<Record<string, string>> = {
  api: 'base',
  base: 'ignore',
  yaml: 'api base',
  kubernetes: 'api base yaml',
  helm: 'api base yaml kubernetes @noble fflate re2js smol-toml',
  'hcl-parser': 'api base generated fflate web-tree-sitter',
  installers: 'api base yaml helm unbash',
  objects: 'api base yaml kubernetes',
  cluster: 'api base yaml kubernetes objects',
  request: 'api base yaml kubernetes',
  analyzers: 'api base yaml kubernetes objects cluster request ajv',
  'analyzers/*':
    'api base yaml kubernetes objects cluster request analyzers analyzers/access-lists generated @noble re2js croner',
  rules: 'api base kubernetes analyzers',
  config: 'api base yaml kubernetes request rules minimatch',
  workspace: 'api base yaml helm installers kubernetes objects cluster request analyzers config diff',
  features: 'api base yaml kubernetes objects cluster request analyzers rules config workspace',
  output: 'api base objects analyzers',
  node: 'api base yaml helm kubernetes objects request analyzers rules config workspace features node: @streamparser',
  cli: 'api base yaml kubernetes objects cluster request analyzers rules config workspace features output hcl-parser node node: diff',
  lsp: 'api base yaml kubernetes objects cluster request analyzers rules config workspace features output hcl-parser node node: vscode-languageserver diff',
  generated: 'ajv',
  client: 'api base kubernetes lsp vscode vscode-languageclient',
}

/** The folders of every analyzer, from the bottom up. The files next to them are above them all. */
const ANALYZER_LAYERS = 'model validate evaluate analysis explain reach permissions allow diff editor rules'.split(' ')

/** The folders of analyzers/ that belong to no analyzer. */
const COMMON_TO_ANALYZERS = ['contract', 'shared', 'validation']

/** The lists of all analyzers, and the features that are about one of them. */
const KNOW_ANALYZERS = [
  'server/src/analyzers/index.ts',
  'server/src/analyzers/schemas.ts',
  'server/src/analyzers/hosts.ts',
  'server/src/cli/input/audit-policy-option.ts',
  'server/src/features/allow/log.ts',
  'server/src/features/check/event-recorder.ts',
  'server/src/features/check/go-problems.ts',
  'server/src/features/check/marker-findings.ts',
  'server/src/features/diff/role-copies.ts',
  'server/src/features/markers/',
  'server/src/features/usage/',
  'server/src/features/audit-policy-file.ts',
  'server/src/features/query/coverage.ts',
  'server/src/features/query/reach.ts',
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

/** All imports between source files. */
const edges = files.flatMap(from => (imports.get(from) ?? []).filter(to => imports.has(to)).map(to => ({ from, to })))

/** The files or folders at which two paths part: a/b/c.ts and a/d.ts give a/b and a/d.ts. */
function toSiblings(from: string, to: string): [string, string] {
  const [fromParts, toParts] = [from.split('/'), to.split('/')]
  const length = fromParts.findIndex((part, i) => part !== toParts[i]) + 1
  return [fromParts.slice(0, length).join('/'), toParts.slice(0, length).join('/')]
}

/** Returns a cycle of a graph, with its first node repeated at the end, or undefined if there is none. */
function findCycle(successors: ReadonlyMap<string, ReadonlySet<string>>): string[] | undefined {
  const finished = new Set<string>()
  function visit(node: string, path: readonly string[]): string[] | undefined {
    if (path.includes(node)) return [...path.slice(path.indexOf(node)), node]
    if (finished.has(node)) return undefined
    for (const next of successors.get(node) ?? []) {
      const cycle = visit(next, [...path, node])
      if (cycle) return cycle
    }
    finished.add(node)
    return undefined
  }
  return [...successors.keys()].map(node => visit(node, [])).find(Boolean)
}

test('The files and subfolders of a folder never import each other in a cycle', () => {
  const successors = new Map<string, Set<string>>()
  for (const edge of edges) {
    const [from, to] = toSiblings(edge.from, edge.to)
    successors.set(from, (successors.get(from) ?? new Set<string>()).add(to))
  }
  assert.equal(findCycle(successors)?.join(' -> '), undefined)
})

test('All analyzers have the same layers', () => {
  const analyzers = files.filter(file => /analyzers\/(?!contract)[^/]+\/analyzer\.ts$/.test(file)).map(posix.dirname)
  const analyzerOf = (file: string) => analyzers.find(folder => file.startsWith(`${folder}/`))
  const levelOf = (file: string) => {
    const layer = file.split('/')[4] ?? ''
    return layer.endsWith('.ts') ? ANALYZER_LAYERS.length : ANALYZER_LAYERS.indexOf(layer)
  }
  const outsideOfLayers = files.filter(file => analyzerOf(file) && levelOf(file) < 0)
  assert.deepEqual(outsideOfLayers, [])
  const upward = edges.filter(({ from, to }) => analyzerOf(from) && analyzerOf(to) && levelOf(to) > levelOf(from))
  assert.deepEqual(upward, [])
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
  const creating = filesWith(/\breader\.read\(|\bcreateClusterReader\(|import \{[^}]*\bbuildManifestIndex\b/)
  assert.deepEqual(new Set(creating.map(name => name.split('/')[0])), new Set(['workspace']))
})

test('No rule or evaluator reads the patches or the chart that built an object', () => {
  const knowing = filesWith(/\.(?:changedBy|addedLabels|patches|rendered)\b|\/templates\//)
  assert.deepEqual(
    knowing.filter(name => /^(?:analyzers|cluster)\b/.test(name)),
    [],
  )
})
