/** Links each place such as "deploy.sh:5" in the text of a page, as a terminal does. A name that is no file stays text. */

import { sentencePartHtml } from './html.ts'

/** Returns the URI of the file with this name, if there is one. */
export type FindFile = (name: string) => Promise<string | undefined>

/** Matches markup and the elements that take no links, and otherwise a name with a line. */
const PLACE =
  /<(a|button|pre|script|style|svg|title)\b.*?<\/\1>|<[^>]*>|(?<![\p{L}\d_./@+-])([\p{L}\d_.][\p{L}\d_./@+-]*):(\d+)\b/gsu

export async function linkNamedPlaces(html: string, findFile: FindFile): Promise<string> {
  const names = new Set(Array.from(html.matchAll(PLACE), ([, , name]) => name ?? []).flat())
  const uris = new Map(await Promise.all(Array.from(names, async name => [name, await findFile(name)] as const)))
  return html.replace(PLACE, (text, _, name: string | undefined, number: string) => {
    const uri = name === undefined ? undefined : uris.get(name)
    const start = { line: Math.max(Number(number) - 1, 0), character: 0 }
    return uri === undefined ? text : sentencePartHtml({ text, place: { uri, range: { start, end: start } } })
  })
}
