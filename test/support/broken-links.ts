import { posix } from 'node:path'

/** The path of a Markdown link or picture, without its anchor. URLs do not match. */
const LOCAL_LINK = /\]\((?![a-z]+:)([^)\s#]+)[^)\s]*\)/g

/** Lists the links in a package's pages that lead to none of its files, as "docs/cli.md: ../examples/a.yaml". */
export function listBrokenLinks(paths: readonly string[], readPage: (path: string) => string): string[] {
  const pages = paths.filter(path => path.endsWith('.md'))
  return pages.flatMap(page =>
    Array.from(readPage(page).matchAll(LOCAL_LINK), ([, link = '']) => link)
      .filter(link => !paths.includes(posix.join(posix.dirname(page), link)))
      .map(link => `${page}: ${link}`),
  )
}
