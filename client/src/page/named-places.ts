/** Links each place such as "deploy.sh:5" in the text of a page, as a terminal does. A name that is no file stays text. */

import type { NamedFile } from '../../../server/src/lsp/protocol.ts'
import type { Server } from '../server/server.ts'
import { sentencePartHtml } from './html.ts'

/** Matches markup and the elements that take no links, and otherwise up to five words with a line. */
const PLACE =
  /<(a|button|pre|script|style|svg|title)\b.*?<\/\1>|<[^>]*>|(?<![\p{L}\d_./@+-])((?:[\p{L}\d_./@+-]+ ){0,4}[\p{L}\d_./@+-]+):(\d+)\b/gsu

/** A file's name can have spaces, so each word can be its start. The longest name comes first. */
const listNames = (words: string): string[] => words.split(' ').map((_, i, parts) => parts.slice(i).join(' '))

/** `askedUri` is the file of the page's question. The server names files from the folder of its configuration. */
export async function linkNamedPlaces(
  html: string,
  server: Pick<Server, 'ask'>,
  askedUri: string | undefined,
): Promise<string> {
  const names = [...new Set([...html.matchAll(PLACE)].flatMap(([, , words]) => (words ? listNames(words) : [])))]
  if (names.length === 0) return html
  const files = await server.ask<NamedFile[]>('whichrule/namedFiles', { uri: askedUri, names })
  const uris = new Map(files?.map(({ name, uri }) => [name, uri]))
  return html.replace(PLACE, (match, _, words: string | undefined, number: string) => {
    const name = listNames(words ?? '').find(each => uris.has(each)) ?? ''
    const uri = uris.get(name)
    if (uri === undefined) return match
    const start = { line: Math.max(Number(number) - 1, 0), character: 0 }
    const text = `${name}:${number}`
    return match.slice(0, -text.length) + sentencePartHtml({ text, place: { uri, range: { start, end: start } } })
  })
}
