/** Determines a document's kind without parsing it, if its YAML syntax is simple enough. */

const UNINDENTED_LINE = /^[^ \r\n#].*/gm
const PLAIN_LINE = /^(?:[\w./-]+:(?: |$)|- |-$|--- *$)/
const TYPE_KEY = /^(?:kind|apiVersion|items):/i
const PLAIN_TYPE = /^(?:kind|apiVersion): *(["']?)([\w./-]*)\1 *(?: #.*)?$/

/**
 * Returns the top-level "kind" values of a block mapping with plain keys. Returns undefined if a text search could miss
 * the kind: for JSON, Lists, indented documents, and top-level quoted keys, escapes, tags or aliases.
 */
export function findPlainKinds(document: string): string[] | undefined {
  const firstIndent = /^(?!--- *$)( *)[^\s#]/m.exec(document)?.[1] ?? ''
  // U+0085 is a line break in YAML, but not in JavaScript.
  if (firstIndent !== '' || document.includes('\u0085')) return undefined
  const lines = document.match(UNINDENTED_LINE) ?? []
  const isPlain = lines.every(line => (TYPE_KEY.test(line) ? PLAIN_TYPE : PLAIN_LINE).test(line))
  return isPlain
    ? lines.flatMap(line => (line.startsWith('kind:') ? (PLAIN_TYPE.exec(line)?.[2] ?? '') : []))
    : undefined
}
