import assert from 'node:assert/strict'
import { posix } from 'node:path'

/** The path of a Markdown link or picture, without its anchor. URLs do not match. */
const LOCAL_LINK = /\]\((?![a-z]+:)([^)\s#]+)[^)\s]*\)/g

/** Lists the links in a package's pages that lead to none of its files, as "docs/cli.md: ../examples/a.yaml". */
export function listBrokenLinks(paths: readonly string[], readPage: (path: string) => string): string[] {
  const pages = paths.filter(path => path.endsWith('.md'))
  const links = pages.flatMap(page =>
    Array.from(readPage(page).matchAll(LOCAL_LINK), ([, path = '']) => ({ page, path })),
  )
  assert.ok(links.length > 0, 'The package has no page with a link.')
  return links
    .filter(({ page, path }) => !paths.includes(posix.join(posix.dirname(page), path)))
    .map(({ page, path }) => `${page}: ${path}`)
}
