/**
 * kubectl reads consecutive JSON objects at the start of a file, without a "---" between them. If the text after the
 * first object is not JSON, kubectl reads that text as YAML (k8s.io/apimachinery, pkg/util/yaml/decoder.go).
 */

/** Whether the text is exactly one JSON object. */
export function isJsonObject(text: string): boolean {
  // Most templates also start with a brace, and an exception is slow.
  if (!/^\s*\{\s*["}]/.test(text)) return false
  try {
    JSON.parse(text)
    return true
  } catch {
    return false
  }
}

/**
 * Splits off the JSON objects at the start of a file, each up to the end of its last line. Returns [] if the first
 * object is a whole YAML document, which needs no special handling.
 */
export function leadingJsonObjects(text: string): string[] {
  const objects: string[] = []
  let start = 0
  for (let end = endOfObject(text, start); end !== undefined; end = endOfObject(text, start)) {
    const nextLine = text.indexOf('\n', end) + 1 || text.length
    objects.push(text.slice(start, nextLine))
    if (objects.length === 1 && endsDocument(text, end)) return []
    start = nextLine
  }
  return objects
}

/** Whether only comments are between the offset and the next marker, or the end of the text. */
function endsDocument(text: string, offset: number): boolean {
  const commentOrContent = /#[^\r\n\x85\u2028\u2029]*|(^(?:---|\.\.\.)(?!\S))|(\S)/gm
  commentOrContent.lastIndex = offset
  for (const [, marker, content] of text.matchAll(commentOrContent)) {
    if (marker || content) return marker !== undefined
  }
  return true
}

/** Returns the end of the JSON object that follows `from` after white space; undefined if there is no valid object. */
function endOfObject(text: string, from: number): number | undefined {
  const opening = /\s*\{(?=\s*["}])/y
  opening.lastIndex = from
  if (!opening.test(text)) return undefined
  const start = opening.lastIndex - 1
  const end = afterClosingBrace(text, start)
  return isJsonObject(text.slice(start, end)) ? end : undefined
}

function afterClosingBrace(text: string, start: number): number {
  let depth = 0
  let isInString = false
  for (let i = start; i < text.length; i++) {
    const character = text[i]
    if (character === '\\') i++
    else if (character === '"') isInString = !isInString
    else if (isInString) continue
    else if (character === '{') depth++
    else if (character === '}' && --depth === 0) return i + 1
  }
  return text.length
}
