/**
 * Checks whether YAML or JSON text writes a letter as an escape, as in "k\u0069nd". A plain text search for "kind"
 * would miss that key.
 */
export const hasEscapedLetter = (text: string): boolean =>
  /\\(?:x|u00|U000000)(?:[46][1-9a-fA-F]|[57][0-9aA])/.test(text)
