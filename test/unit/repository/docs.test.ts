import assert from 'node:assert/strict'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { test } from 'vitest'
import { readConfig } from '../../../server/src/config/read-config.ts'
import { settings } from '../../../server/src/config/settings.ts'
import { KNOWN_VERSIONS } from '../../../server/src/kubernetes/version.ts'
import { parseRequest } from '../../../server/src/request/parse-request.ts'
import { ruleIds } from '../../../server/src/rules/index.ts'

const root = fileURLToPath(new URL('../../../', import.meta.url))
const read = (path: string): string => readFileSync(root + path, 'utf8')

/** The fenced blocks of a page in one of these languages. */
function blocks(page: string, ...languages: string[]): string[] {
  return [...page.matchAll(/^```(\w+)\n([\s\S]*?)^```$/gm)].flatMap(([, language = '', body = '']) =>
    languages.includes(language) ? [body] : [],
  )
}

const requestsPage = read('docs/requests.md')
const lines = blocks(requestsPage, 'text').flatMap(body =>
  body.split('\n').filter(line => line !== '' && !line.startsWith('#')),
)

for (const request of [...lines, ...blocks(requestsPage, 'yaml', 'json')]) {
  test(`docs/requests.md: ${request.split('\n')[0]} is read`, () => {
    const parsed = parseRequest(request.startsWith('"') ? JSON.parse(request) : request)
    assert.ok('requests' in parsed && parsed.requests.length > 0, JSON.stringify(parsed))
  })
}

test('README names the supported versions', () => {
  assert.ok(read('README.md').includes(`kube-apiserver ${KNOWN_VERSIONS} `), KNOWN_VERSIONS)
})

test('the configuration in docs/configuration.md is right', () => {
  const [text = ''] = blocks(read('docs/configuration.md'), 'yaml').filter(body => body.includes('kubernetesVersion'))
  const { config, problems } = readConfig({ uri: '.whichrule.yaml', text }, ruleIds)
  assert.deepEqual(problems, [])
  assert.deepEqual(Object.keys(config), Object.keys(settings))
})

const pages = [
  'README.md',
  'SECURITY.md',
  'CONTRIBUTING.md',
  'RELEASING.md',
  'UPSTREAM.md',
  'ARCHITECTURE.md',
  ...readdirSync(`${root}docs`, { recursive: true, encoding: 'utf8' }).map(
    name => `docs/${name.replaceAll('\\', '/')}`,
  ),
]

/** The anchors that GitHub gives the headings of a page. */
const listAnchors = (page: string): string[] =>
  Array.from(read(page).matchAll(/^#+ (.*)/gm), ([, heading = '']) =>
    heading
      .toLowerCase()
      .replace(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  )

function leadsSomewhere(page: string, link: string): boolean {
  const [path, anchor] = link.split('#')
  const file = path ? join(dirname(page), path) : page
  return existsSync(root + file) && (anchor === undefined || listAnchors(file).includes(anchor))
}

for (const page of pages.filter(name => name.endsWith('.md'))) {
  test(`every link of ${page} leads somewhere`, () => {
    const links = Array.from(read(page).matchAll(/\]\((?![a-z]+:)([^)\s]+)\)/g), ([, link = '']) => link)
    assert.deepEqual(
      links.filter(link => !leadsSomewhere(page, link)),
      [],
    )
  })
}

const guides = readdirSync(`${root}docs`).filter(name => name.endsWith('.md') && name !== 'README.md')

test('docs/README.md lists every page', () => {
  assert.deepEqual(
    guides.filter(name => !read('docs/README.md').includes(`](${name})`)),
    [],
  )
})

// cli/documented-commands.slow.test.ts compares their output.
test('every command that is shown with its output runs on examples/', () => {
  const commands = ['README.md', ...guides.map(name => `docs/${name}`)].flatMap(
    page => read(page).match(/^\$ .*/gm) ?? [],
  )
  assert.deepEqual(
    commands.filter(command => !/^\$ whichrule .*examples\//.test(command)),
    [],
  )
})

test('the setup for Helix starts the server for YAML files and for Helm templates', () => {
  const [setup = ''] = blocks(read('docs/editors.md'), 'toml')
  const entries = setup.matchAll(/^name = "(\w+)"\nlanguage-servers = .*"whichrule"/gm)
  assert.deepEqual(
    Array.from(entries, ([, language]) => language),
    ['yaml', 'helm'],
  )
})
