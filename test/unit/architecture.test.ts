/** The statements of ARCHITECTURE.md that no other file tests. Most search the source, so they only find the usual ways to break one. */
import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { test } from 'vitest'
import { root } from '../../scripts/paths.ts'
import { capitalize } from '../../server/src/base/wording.ts'
import { explain, openWorkspace } from '../../server/src/index.ts'
import { PRESETS } from '../../server/src/rules/presets.ts'

const read = (path: string): string => readFileSync(posix.join(root, path), 'utf8')

const listFiles = (folder: string): string[] =>
  readdirSync(posix.join(root, folder), { recursive: true, encoding: 'utf8' })
    .map(name => `${folder}/${name.replaceAll('\\', '/')}`)
    .filter(path => /\.(?:ts|json|yaml)$/.test(path) && !path.startsWith('server/src/generated/'))

const productFiles = ['server/src', 'client/src'].flatMap(listFiles)

/** The text of each source file, without its comments. */
const codeByPath = new Map(
  productFiles
    .filter(path => path.endsWith('.ts'))
    .map(path => [path, read(path).replace(/^\s*(?:\/\/|\/?\*).*$/gm, '')]),
)

const findCode = (pattern: RegExp, folders = /./): string[] =>
  [...codeByPath].flatMap(([path, code]) => (folders.test(path) && pattern.test(code) ? [path] : []))

test('no folder has more than 40 files', () => {
  const filesByFolder = Map.groupBy(productFiles, path => posix.dirname(path))
  const crowded = [...filesByFolder].flatMap(([folder, files]) =>
    files.length > 40 ? [`${folder}: ${files.length}`] : [],
  )
  assert.deepEqual(crowded, [])
})

test('only one file shows texts in which VS Code would turn a quote from a repository into a link', () => {
  const showsLinks = /\b(?:show(?:Information|Warning|Error)Message|withProgress|(?:show|create)InputBox)\b/
  assert.deepEqual(findCode(showsLinks, /^client/), ['client/src/base/notifications.ts'])
})

test('no two exported functions have the same name', () => {
  // Lists such as the `rules` of each analyzer have a type after their name, and constants have capital letters.
  const declaration = /^export (?:(?:async )?function\*? (\w+)|const ([a-z]\w*) =)/gm
  const exported = [...codeByPath].flatMap(([path, code]) =>
    Array.from(code.matchAll(declaration), ([, ofFunction, ofConstant]) => ({ name: ofFunction ?? ofConstant, path })),
  )
  const repeated = [...Map.groupBy(exported, ({ name }) => name)]
    .map(([name, places]) => ({ name, paths: [...new Set(places.map(({ path }) => path))] }))
    // VS Code calls `activate`, in the extension for Node and in that for the browser.
    .filter(({ name, paths }) => paths.length > 1 && name !== 'activate')
  assert.deepEqual(repeated, [])
})

test('the source files that the pages for contributors name exist', () => {
  const paths = [...productFiles, ...listFiles('test'), ...listFiles('scripts')].map(path => `/${path}`)
  const named = ['ARCHITECTURE.md', 'CONTRIBUTING.md', 'UPSTREAM.md'].flatMap(
    page => read(page).match(/(?<=`)[\w/.-]+\.ts(?=`)/g) ?? [],
  )
  assert.deepEqual(
    named.filter(name => !paths.some(path => path.endsWith(`/${name}`))),
    [],
  )
})

test('the engine is synchronous, and reads no clock, random number or environment', () => {
  const engine = /^server\/src\/(?:index\.ts|(?!node|cli|lsp)\w+\/)/
  const impure =
    /\basync (?:function|\(|\w+ =>|\w+\()|\bPromise[.<(]|\bDate\.now\(|\bnew Date\(\)|\bMath\.random\(|\b(?:process|performance|console)\.\w|\bset(?:Timeout|Interval)\(/
  assert.deepEqual(findCode(impure, engine), [])
})

/** The fields and variables that hold Whichrule's own wording. A longer name such as `roleTitle` also counts. */
const WORDING_NOUNS =
  'message reason title note assumption label verdict advice brief danger sentence phrase headline summary caveat gap markdown'.split(
    ' ',
  )

const NOUN = WORDING_NOUNS.flatMap(noun => [`\\b${noun}`, `[a-z]${capitalize(noun)}`]).join('|')
const TEXT = `(?:(?:${NOUN})\\b|(?:${NOUN})s(?:\\[\\w+\\]|\\.at\\(-?\\d\\)))`
const LIST = `(?:(?:${NOUN})s|\\bdependsOn)`
const STRING_METHOD =
  'includes|startsWith|endsWith|match|matchAll|search|split|slice|substring|replace|replaceAll|indexOf|lastIndexOf'
/** A literal with several words, or a constant. Ids such as 'no-match' have no spaces. */
const PHRASE = `(?:'[^']* [^']*'|\`[^\`]* [^\`]*\`|[A-Z][A-Z_]{3,}\\b)`

const WAYS_TO_PARSE = [
  `${TEXT}(?:\\??\\.(?:trim|toLowerCase)\\(\\))?\\s*\\??\\.(?:${STRING_METHOD})\\(`,
  `\\.(?:test|exec)\\([\\w.?]*?${TEXT}\\)`,
  `${TEXT} [!=]== ${PHRASE}`,
  `${LIST}\\??\\.(?:includes|indexOf)\\(${PHRASE}`,
  `\\b(?:text|line)\\.(?:includes|startsWith|endsWith)\\([\\w.?]*?${TEXT}\\)`,
].map(source => new RegExp(source, 'g'))

/** Returns the numbers of the lines that cut, search or compare wording. */
function findWordingParsers(source: string): number[] {
  const code = source.replace(/^[ \t]*(?:\/\/|\/?\*).*$/gm, '')
  const offsets = WAYS_TO_PARSE.flatMap(pattern => Array.from(code.matchAll(pattern), ({ index }) => index))
  return [...new Set(offsets.map(offset => code.slice(0, offset).split('\n').length))]
}

/** The files that may use string operations on such names, by reason. */
const WORDING_EXEMPTIONS: Record<string, readonly string[]> = {
  'only formats: punctuation, escaping or line breaks': [
    'server/src/base/wording.ts',
    'server/src/cli/formats/served.ts',
  ],
  'reads the output of another program': [
    'server/src/helm/render/render.ts',
    'server/src/node/download/failure-cause.ts',
    'server/src/node/files/read-file.ts',
    'server/src/request/document/authorizer-reason.ts',
    'server/src/request/document/forbidden-event.ts',
    'server/src/request/flow/json.ts',
  ],
  'the label is a Kubernetes label or a part of a DNS name': [
    'server/src/analyzers/network-policy/evaluate/domains.ts',
    'server/src/analyzers/rbac/rules/aggregation-label.ts',
  ],
  'filters a list by what the user types': ['client/src/explain/filter-choices.ts'],
  'the label or gap is YAML or JSON text': [
    'server/src/analyzers/rbac/analysis/sdewan/json-edits.ts',
    'server/src/features/editor/completion/at-cursor.ts',
  ],
  'compares a whole entry of dependsOn with the constant that it was made from': [
    'server/src/features/query/merged-lists.ts',
  ],
  'VS Code identifies the tab of a preview only by its label': ['client/src/edits/preview.ts'],
}

test.each([
  "reason.includes('not found')",
  "step.brief?.startsWith('no ')",
  'given.title.slice(12)',
  "roleTitle\n  .split('/')",
  "notes[0].endsWith('.')",
  "label.toLowerCase().replace('rule', '')",
  'assumptions.flatMap(assumption => assumption.match(SET_VALUE))',
  '/^Allowed/.test(answer.verdict)',
  "danger === 'read Secrets'",
  'reason !== NAMESPACE_REASON',
  'notes.includes(DOWNLOAD_ADVICE)',
  'outcome.dependsOn.includes(POLICY_FAULTS.rejected)',
  'text.includes(assumption)',
])('the search for code that parses wording finds %j', code => {
  assert.deepEqual(findWordingParsers(`// A comment.\n\n${code}`), [3])
})

test.each([
  "verdict === 'no-match'",
  'notes.slice(0, 1)',
  "assumptions.includes('no-mesh')",
  "name.startsWith('system:')",
  '// title.slice(12)',
])('the search for code that parses wording accepts %j', code => {
  assert.deepEqual(findWordingParsers(code), [])
})

test("no code cuts, searches or compares Whichrule's own wording", () => {
  const exempt = Object.values(WORDING_EXEMPTIONS).flat()
  const places = [...codeByPath.keys()]
    .filter(path => !exempt.includes(path))
    .flatMap(path => findWordingParsers(read(path)).map(line => `${path}:${line}`))
  assert.deepEqual(places, [])
})

test('each file that may use string operations on wording still does', () => {
  const exempt = Object.values(WORDING_EXEMPTIONS).flat()
  assert.deepEqual(
    exempt.filter(path => findWordingParsers(read(path)).length === 0),
    [],
  )
})

/** The files that build a regular expression from a variable, by what the variable holds. */
const BUILT_PATTERNS: Record<string, readonly string[]> = {
  'names that the code itself lists': [
    'analyzers/find-analyzer.ts',
    'features/usage/further-bindings.ts',
    'helm/model/format.ts',
    'request/errors/forbidden.ts',
  ],
  'the indentation of a line': ['features/fix/source-edits/template.ts', 'yaml/parse/schemas.ts'],
}

test('no regular expression is built from user input', () => {
  const fromVariable = /\bRegExp\(\s*(?:[a-z]|`[^`]*\$\{(?![A-Z]))/
  const reviewed = Object.values(BUILT_PATTERNS).flatMap(paths => paths.map(path => `server/src/${path}`))
  assert.deepEqual(
    findCode(fromVariable).filter(path => !reviewed.includes(path)),
    [],
  )
})

/** Other tools treat folders with these names in a special way. */
const TELLING_NAMES = ['examples', 'ci', 'e2e', 'prod', 'dev', 'old', 'vendor']

test('the problems of a file do not depend on the name of its folder, unless it is test data', () => {
  const text = ['rbac/rbac-escalating-grant.yaml', 'audit-policy/literal-wildcard.yaml']
    .map(path => read(`test/fixtures/${path}`))
    .join('---\n')
  const problemsIn = (folder: string) =>
    openWorkspace([{ uri: `file:///shop/${folder}/a.yaml`, text }], { presets: PRESETS, repository: 'file:///shop' })
      .check()
      .map(({ rule, severity, range }) => `${range.start.line} ${severity} ${rule}`)
  const expected = problemsIn('a')
  assert.notDeepEqual(expected, [])
  for (const name of [...TELLING_NAMES, 'apps/test']) assert.deepEqual(problemsIn(name), expected, name)
  for (const name of ['test', 'apps/tests', 'testdata/a']) assert.notDeepEqual(problemsIn(name), expected, name)
})

test('the name of a folder does not decide between two alternatives', () => {
  const deployment = (folder: string, ingress: string) => ({
    uri: `file:///${folder}/db.yaml`,
    text: `apiVersion: v1
kind: Pod
metadata: {name: db, namespace: shop}
spec: {containers: [{name: a, image: a}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: db, namespace: shop}
spec: {podSelector: {}, ingress: ${ingress}}
`,
  })
  for (const name of ['a', ...TELLING_NAMES]) {
    const [answer] = explain([deployment(name, '[{}]'), deployment('b', '[]')], '192.0.2.1 -> shop/db 80')
    assert.match(answer?.verdict ?? '', /^Depends/, name)
  }
})
