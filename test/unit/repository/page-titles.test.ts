/** A message names a page as: "TITLE" in Whichrule's docs. The page's path can follow in parentheses. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { root } from '../../../scripts/paths.ts'

const REFERENCE = /"([^"]+)" in Whichrule's docs(?: \((docs\/[\w-]+\.md))?/g
const MENTION = /(?:Whichrule's|[Ss]ee the|in the) (?:docs|documentation)\b|\bdocs\/[\w-]+\.md/
const COMMENT = /^\s*(?:\/\/|\/?\*|#)/

const read = (path: string): string => readFileSync(join(root, path), 'utf8')

const listFiles = (folder: string, extension: string): string[] =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter(name => name.endsWith(extension))
    .map(name => `${folder}/${name}`)

const titles = new Map(listFiles('docs', '.md').map(path => [path, /^# (.+)/m.exec(read(path))?.[1]]))

const lines = ['action.yml', 'package.nls.json', ...listFiles('server/src', '.ts'), ...listFiles('client/src', '.ts')]
  .flatMap(path => read(path).replaceAll('\\', '').split('\n'))
  .filter(line => MENTION.test(line) && !COMMENT.test(line))

test('a message that names a page uses the title of that page', () => {
  const references = lines.flatMap(line => [...line.matchAll(REFERENCE)])
  expect(references).not.toEqual([])
  for (const [reference, title, path] of references)
    expect(path ? [titles.get(path)] : [...titles.values()], reference).toContain(title)
})

test('no message refers to the documentation without a title', () => {
  expect(lines.filter(line => MENTION.test(line.replace(REFERENCE, '')))).toEqual([])
})
