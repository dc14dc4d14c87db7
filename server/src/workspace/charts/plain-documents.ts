/** Tells the kind of a document without parsing it, if YAML's syntax leaves no doubt. */

const UNINDENTED_LINE = /^[^ \r\n#].*/gm
const PLAIN_LINE = /^(?:[\w./-]+:(?: |$)|- |-$|--- *$)/
const TYPE_KEY = /^(?:kind|apiVersion|items):/i
const PLAIN_TYPE = /^(?:kind|apiVersion): *(["']?)([\w./-]*)\1 *(?: #.*)?$/

/**
 * Returns the values of the keys "kind" of a document whose top level is a block mapping with plain keys. undefined if
 * it can have another kind, because it is JSON or a list, is indented, or has quoted keys, escapes, tags or aliases there.
 */
export function findPlainKinds(document: string): string[] | undefined {
  const firstIndent = /^(?!--- *$)( *)[^\s#]/m.exec(document)?.[1] ?? ''
  // YAML also ends a line at this character, and JavaScript does not.
  if (firstIndent !== '' || document.includes('\u0085')) return undefined
  const lines = document.match(UNINDENTED_LINE) ?? []
  const isPlain = lines.every(line => (TYPE_KEY.test(line) ? PLAIN_TYPE : PLAIN_LINE).test(line))
  return isPlain
    ? lines.flatMap(line => (line.startsWith('kind:') ? (PLAIN_TYPE.exec(line)?.[2] ?? '') : []))
    : undefined
}
