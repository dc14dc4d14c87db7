/** Fails after NEWEST is raised, until everything that depends on the Kubernetes version is marked as reviewed. */
import assert from 'node:assert/strict'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { test } from 'vitest'
import { root } from '../../../scripts/paths.ts'
import { formatMinor, type Minor, NEWEST } from '../../../server/src/kubernetes/version.ts'

/** The newest Kubernetes version for which each table in server/src/ was compared with its source. */
const TABLES_REVIEWED_FOR: Readonly<Record<string, Minor>> = {
  'kubernetes/data/default-roles.json': 37,
  'kubernetes/data/resources.json': 37,
  'kubernetes/data/feature-gates.json': 37,
  'kubernetes/data/well-known.json': 37,
  'kubernetes/data/extra-resources.json': 37,
  'kubernetes/data/eks-access-policies.json': 37,
  'analyzers/audit-policy/model/schema.ts': 37,
  'analyzers/csi-driver/model/schema.ts': 37,
  'analyzers/network-policy/model/schema.ts': 37,
  'analyzers/rbac/model/schema.ts': 37,
  'analyzers/kube-apiserver/model/flags.ts': 37,
}

/** The version that was the newest when the pages and the source code were last searched for that number. */
const TEXTS_REVIEWED_FOR: Minor = 37

const RECIPE = '"Add a Kubernetes version" in UPSTREAM.md'

const read = (path: string): string => readFileSync(`${root}/${path}`, 'utf8')

const listFilesBelow = (folder: string): string[] =>
  readdirSync(`${root}/${folder}`, { recursive: true, encoding: 'utf8' }).map(
    name => `${folder}/${name.replaceAll('\\', '/')}`,
  )

for (const [table, reviewed] of Object.entries(TABLES_REVIEWED_FOR)) {
  test(`${table} is reviewed for the newest Kubernetes version`, () => {
    assert(
      reviewed === NEWEST,
      `server/src/${table} is reviewed for Kubernetes ${formatMinor(reviewed)}, but NEWEST is ${formatMinor(NEWEST)}. ` +
        `Update the table as ${RECIPE} describes, and then its number in TABLES_REVIEWED_FOR.`,
    )
  })

  test(`${table} exists, and UPSTREAM.md has a row for its source`, () => {
    assert(existsSync(`${root}/server/src/${table}`))
    assert(read('UPSTREAM.md').includes(`| \`${table}\` |`))
  })
}

test('every table of Kubernetes data is in TABLES_REVIEWED_FOR', () => {
  const tables = listFilesBelow('server/src/kubernetes/data').map(path => path.replace('server/src/', ''))
  assert.deepEqual(
    tables.filter(table => table.endsWith('.json') && !(table in TABLES_REVIEWED_FOR)),
    [],
  )
})

/** Lists the handwritten pages and source files. The changelog describes past releases, so it is left out. */
function listTexts(): string[] {
  const nested = ['docs', 'skills', 'server/src', 'client/src'].flatMap(listFilesBelow)
  return [...readdirSync(root), 'server/README.md', 'site/index.md', 'test/README.md', ...nested]
    .filter(path => /\.(md|ts)$|^package\.nls\.json$|^action\.yml$/.test(path))
    .filter(path => !/^(CHANGELOG\.md|docs\/rules\/|server\/src\/generated\/)/.test(path))
}

/** Lists the lines that mention a version, as "README.md:103". */
function listMentions(version: Minor): string[] {
  const mention = new RegExp(`(?<![\\d.])1\\.${version}(?!\\d)`)
  return listTexts().flatMap(path =>
    read(path)
      .split('\n')
      .flatMap((line, index) => (mention.test(line) ? `${path}:${index + 1}` : [])),
  )
}

test('the texts that mention the newest Kubernetes version are reviewed', () => {
  assert(
    TEXTS_REVIEWED_FOR === NEWEST,
    [
      `These lines mention Kubernetes ${formatMinor(TEXTS_REVIEWED_FOR)}. Update each line that means the newest version, and then TEXTS_REVIEWED_FOR.`,
      ...listMentions(TEXTS_REVIEWED_FOR),
    ].join('\n'),
  )
})

test('the pages that state the supported versions mention the newest one', () => {
  const files = listMentions(NEWEST).map(mention => mention.split(':')[0])
  for (const page of ['README.md', 'docs/how-it-works.md'])
    assert(files.includes(page), `${page} does not mention Kubernetes ${formatMinor(NEWEST)}.`)
})
