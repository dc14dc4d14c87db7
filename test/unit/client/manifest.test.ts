import assert from 'node:assert/strict'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { test } from 'vitest'
import { FORM_COMMANDS } from '../../../client/src/explain/form.ts'
import { PATHS } from '../../../client/src/walkthrough/example.ts'
import { analyzers } from '../../../server/src/analyzers/index.ts'

const root = fileURLToPath(new URL('../../../', import.meta.url))
const text = readFileSync(`${root}package.json`, 'utf8')
const strings = JSON.parse(readFileSync(`${root}package.nls.json`, 'utf8')) as Record<string, string>

interface Manifest {
  version: string
  activationEvents: string[]
  engines: { vscode: string }
  devDependencies: Record<string, string>
  contributes: {
    commands: { command: string; title: string }[]
    viewsContainers: Record<string, { title: string }[]>
    views: Record<string, { name: string }[]>
    menus: Record<string, { command: string; when?: string }[]>
    configuration: { properties: Record<string, object> }[]
    colors: { id: string }[]
    walkthroughs: { steps: { id: string; description: string; completionEvents: string[] }[] }[]
  }
}
const manifest = JSON.parse(text) as Manifest
const { commands, viewsContainers, views, menus, configuration, colors, walkthroughs } = manifest.contributes

const sources = readdirSync(`${root}client/src`, { recursive: true, encoding: 'utf8' })
  .filter(name => name.endsWith('.ts'))
  .map(name => readFileSync(`${root}client/src/${name}`, 'utf8'))
  .join('\n')

const all = (pattern: RegExp, where: string): string[] => [...where.matchAll(pattern)].map(([, found = '']) => found)
const sorted = (names: Iterable<string>): string[] => [...new Set(names)].sort()

/** These commands work before the extension is active. */
const activating = [
  ...commands.map(({ command }) => command),
  ...all(/onCommand:(\S+)/g, manifest.activationEvents.join(' ')),
]

const paletteCondition = (id: string) => menus.commandPalette?.find(({ command }) => command === id)?.when

test('package.nls.json has exactly the texts of the manifest', () =>
  assert.deepEqual(sorted(Object.keys(strings)), sorted(all(/"%([^%"]+)%"/g, text))))

test('every command in VS Code exists, and all except those of rows in views, of lenses and of quick fixes are shown', () => {
  const formCommands = Object.entries(FORM_COMMANDS).filter(([key]) =>
    sources.includes(`registerCommand(FORM_COMMANDS.${key},`),
  )
  const registered = [...all(/registerCommand\(\s*'(whichrule\.[^']+)'/g, sources), ...formCommands.map(([, id]) => id)]
  assert.deepEqual(
    sorted(registered),
    sorted([
      ...activating,
      'whichrule.changeField',
      'whichrule.followUp',
      'whichrule.selectTarget',
      'whichrule.reveal',
      'whichrule.showWhy',
      'whichrule.meetExpectation',
      'whichrule.chooseRequest',
      'whichrule.chooseValues',
      'whichrule.chooseInstallation',
      'whichrule.fixMarker',
      'whichrule.applyFix',
    ]),
  )
})

test('the palette finds a command by its words, and no view: VS Code adds "Focus on ... View" for each', () => {
  const read = (text: string) => strings[text.slice(1, -1)] ?? text
  const named = [
    ...Object.values(viewsContainers).flatMap(containers => containers.map(({ title }) => read(title))),
    ...Object.values(views).flatMap(shown => shown.map(({ name }) => read(name))),
  ]
  assert.deepEqual(sorted(named), ['Whichrule'])
  const titles = commands.filter(({ command }) => paletteCondition(command) !== 'false').map(({ title }) => read(title))
  assert.deepEqual(
    titles.filter(title => named.some(name => title.includes(name))),
    [],
  )
})

test('the main commands are always in the palette, and the buttons of the view never', () => {
  for (const name of ['explain', 'showPermissions', 'showDiff'])
    assert.equal(paletteCondition(`whichrule.${name}`), undefined, name)
  for (const { command } of menus['view/title'] ?? []) assert.equal(paletteCondition(command), 'false', command)
})

test('menus, walkthrough and links name commands that exist', () => {
  const known = new Set(activating)
  const named = [
    ...Object.values(menus).flatMap(items => items.map(({ command }) => command)),
    ...all(/command:(whichrule\.\w+)/g, Object.values(strings).join('\n')),
  ]
  assert.deepEqual(
    named.filter(command => !known.has(command)),
    [],
  )
})

test('menus use context keys that the extension sets', () => {
  const held = all(/'setContext', `(whichrule\.\w+)\.\$\{kind\}`/g, sources)
  const set = new Set([
    ...all(/'setContext', '(whichrule\.\w+)'/g, sources),
    ...held.flatMap(key => analyzers.map(({ id }) => `${key}.${id}`)),
  ])
  const waited = Object.values(menus).flatMap(items =>
    items.flatMap(({ when = '' }) => all(/(whichrule\.[\w.-]+)/g, when)),
  )
  assert.deepEqual(
    sorted(waited).filter(key => !set.has(key)),
    ['whichrule.explain'],
    'only the view of this name is no key',
  )
})

test('all declared colors are used, and all used ones are declared', () =>
  assert.deepEqual(
    sorted(colors.map(({ id }) => id)),
    sorted(all(/'(whichrule\.(?:denied|match|near|reason)\w+)'/g, sources)),
  ))

test('files that the manifest names exist', () => {
  const paths = sorted(all(/"(?:\.\/)?((?:media|skills|syntaxes|snippets)\/[^"]+)"/g, text))
  assert(paths.length > 5)
  assert.deepEqual(
    paths.filter(path => !existsSync(root + path)),
    [],
  )
})

test('the files of the walkthrough exist', () => {
  assert.deepEqual(
    PATHS.filter(path => !existsSync(`${root}examples/${path}`)),
    [],
  )
})

test('a step of the walkthrough is completed by a result, not by a command that can be canceled', () => {
  for (const { description, completionEvents } of walkthroughs.flatMap(({ steps }) => steps)) {
    assert.match(completionEvents.join(' '), /^on(Context|SettingChanged):\S+$/, description)
  }
})

test('every setting has a description, and a place in the settings that does not depend on its name', () => {
  for (const [name, setting] of configuration.flatMap(({ properties }) => Object.entries(properties))) {
    assert(
      name.startsWith('whichrule.') && 'markdownDescription' in setting && 'order' in setting && 'scope' in setting,
      name,
    )
  }
})

test('the oldest supported VS Code is that of the types', () => {
  assert.equal(manifest.engines.vscode, `^${manifest.devDependencies['@types/vscode']}`)
})

test('extension, client and server have the same version', () => {
  for (const folder of ['client', 'server']) {
    const { version } = JSON.parse(readFileSync(`${root}${folder}/package.json`, 'utf8')) as Manifest
    assert.equal(version, manifest.version)
  }
})
