/**
 * The role of a template tag ("part"), such as "{{ if … }}": whether it prints text, controls a block, or does neither.
 */
export type PartKind =
  /** It has output. */
  | 'output'
  /** Starts text that can be omitted or repeated: if, with, range, for, define, block. */
  | 'open'
  /** Between two alternatives: else, elif. */
  | 'middle'
  /** Ends the part that "open" started. */
  | 'close'
  /** Has no output: comments, assignments. */
  | 'silent'

/** "{{ … }}", "{% … %}" or "{# … #}", with its brackets. */
export interface TemplatePart {
  start: number
  end: number
  kind: PartKind
  /** The text after it can be repeated. */
  loop: boolean
  /** The column that its output is indented to: the N of "nindent N" or "indent N"; -1 if not given. */
  indent: number
  /** Its output starts on a new line ("nindent"). */
  newLine: boolean
}
