import type { Span } from '../tree.ts'

/** "$NAME", "$(command)" or a word in capitals with an underscore, alone in its line. A default can follow after a "|". */
const PLACEHOLDER_LINE = /^( {0,200})(\$\w+|\$\(.{1,300}\)|[A-Z][A-Z\d]*_[A-Z\d_-]+(?:\|.*)?)(?= *(?:#.*)?$)/gm

/**
 * Finds the lines that a shell or `sed` replaces with YAML. Call it only for text that is not valid YAML, because a script in a
 * string can have such a line too.
 */
export const findPlaceholderLines = (text: string): Span[] =>
  Array.from(text.matchAll(PLACEHOLDER_LINE), ({ index, 0: line, 1: indentation = '' }) => ({
    start: index + indentation.length,
    end: index + line.length,
  }))
