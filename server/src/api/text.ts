export interface SourceText {
  uri: string
  text: string
  /** The binary content of a packaged chart (.tgz). `text` is then empty. */
  bytes?: Uint8Array | undefined
}

/** 0-based lines, and characters in UTF-16 units, as in LSP. */
export interface Position {
  line: number
  character: number
}

export interface Range {
  start: Position
  end: Position
}

export interface TextEdit {
  range: Range
  newText: string
}
