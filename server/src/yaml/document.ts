import type { Comment, Node, Span, SyntaxProblem } from './tree.ts'

/** One document of a stream, parsed once. All positions are relative to its own text. */
export interface YamlDocument {
  /** From the line after the previous document (or its own "---" line) to before the next "---" line. */
  text: string
  /** Only for a CRD whose large schemas are not parsed yet. Its offsets differ. */
  textWithoutSchemas?: string
  format: 'yaml' | 'json'
  /** undefined if the document only contains comments. For invalid texts, the part that could be read. */
  root: Node | undefined
  /** The first is the error that kubectl and kube-apiserver report. Later ones come from error recovery. */
  problems: SyntaxProblem[]
  /** It follows "..." without "---", which is its first problem. */
  lacksMarker?: true
  comments: Comment[]
  /**
   * The text after the root node, which is ignored: for go-yaml, the document ends with its indentation or its closing
   * bracket, without an error about the rest.
   */
  unread?: Span
  /**
   * The start of the first syntax error or ignored text that a template may have caused. It is not reported, but the tree
   * is a guess from there on.
   */
  guessedFrom?: number
  /** Contains Helm or Jinja template parts. */
  template: boolean
  /** SOPS has encrypted some of its values, which are placeholders in the tree. */
  hasCiphertext?: true
  /** The offset of each line's first character. */
  lineStarts: number[]
}

/** The place of a document in its stream. */
export interface StreamDocument {
  document: YamlDocument
  /** 0-based, in the stream. */
  index: number
  /** The offset and line of the document's first character in the stream. */
  offset: number
  line: number
}

/** An immutable parsed file. An edit returns a new stream, which shares the unchanged documents with this one. */
export interface YamlStream {
  documents: readonly StreamDocument[]
}
