import { cutList, ITEMS_LIMIT } from './wording.ts'

/** Plain text in Markdown, with special characters escaped. */
export const escapeMarkdown = (text: string): string => text.replaceAll(/[\\`*_[\]<>|]/g, char => `\\${char}`)

/** A name as code; the fence is longer than any run of backticks in it. */
export function inlineCode(text: string): string {
  const longest = (text.match(/`+/g) ?? []).reduce((most, run) => Math.max(most, run.length), 0)
  const fence = '`'.repeat(1 + longest)
  const pad = text.startsWith('`') || text.endsWith('`') || text === '' ? ' ' : ''
  return `${fence}${pad}${text.replaceAll(/\s/g, ' ')}${pad}${fence}`
}

/**
 * `inlineCode` for a table, where a bar ends the cell even in code. Renderers disagree about an escaped bar after a backslash, so
 * such a name is plain text.
 */
export const codeInTable = (text: string): string =>
  text.includes('|') ? escapeMarkdown(text.replaceAll(/\s/g, ' ')) : inlineCode(text)

/** Joins paragraphs, without empty ones. */
export const joinParagraphs = (...texts: readonly (string | undefined)[]): string =>
  texts.filter(text => text !== undefined && text !== '').join('\n\n')

/** The lines of a list with bullets. A long one ends with "- and 5 more". */
export function listFirstBullets<T>(items: readonly T[], toMarkdown: (item: T) => string, noun?: string): string[] {
  const { shown, more } = cutList(items, { ...ITEMS_LIMIT, noun })
  const bullets = shown.map(item => `- ${toMarkdown(item)}`)
  return more === undefined ? bullets : [...bullets, `- and ${more}`]
}

/** A list with numbers. A long one is followed by the paragraph "And 5 more." */
export function numberFirstItems<T>(
  items: readonly T[],
  toLine: (item: T, index: number) => string,
  noun?: string,
): string {
  const { shown, more } = cutList(items, { ...ITEMS_LIMIT, noun })
  return joinParagraphs(shown.map(toLine).join('\n'), more && `And ${more}.`)
}
