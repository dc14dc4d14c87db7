import { readdirSync, readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { root } from '../../scripts/paths.ts'

/** Lists the pictures that the pages in docs/ show, as paths from the repository's root. */
export function listPagePictures(): string[] {
  const pages = readdirSync(`${root}/docs`).filter(name => name.endsWith('.md'))
  const text = pages.map(name => readFileSync(`${root}/docs/${name}`, 'utf8')).join('\n')
  return Array.from(text.matchAll(/^!\[.*\]\((.+)\)$/gm), ([, path = '']) => posix.join('docs', path))
}
