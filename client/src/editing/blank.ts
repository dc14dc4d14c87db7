/** A line without content: empty, a comment, or the end of the previous document. */
const BLANK_LINE = /^\s*(?:#.*|---\s*|\.\.\.\s*|%.*)?$/

/** Checks whether the YAML document around a line is empty, apart from a prefix of one of `words` on that line. */
export function isBlankDocumentAt(lines: readonly string[], line: number, words: readonly string[]): boolean {
  const typed = (lines[line] ?? '').toLowerCase()
  if (!words.some(word => word.startsWith(typed))) return false
  const before = lines.slice(0, line)
  const after = lines.slice(line + 1)
  const start = before.findLastIndex(isDocumentStart) + 1
  const end = after.findIndex(isDocumentStart)
  return [...before.slice(start), ...(end < 0 ? after : after.slice(0, end))].every(text => BLANK_LINE.test(text))
}

const isDocumentStart = (text: string): boolean => /^---(?:\s|$)/.test(text)
