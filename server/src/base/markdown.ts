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
