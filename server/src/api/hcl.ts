/** Parses Terraform's files. `loadHclParser` returns one. */
export interface HclParser {
  /** Returns undefined if the text has a syntax error. */
  parse(text: string): HclNode | undefined
  /** Says why `parse` rejects a text. */
  findProblem?(text: string): SyntaxProblem | undefined
}

export interface SyntaxProblem {
  start: number
  message: string
}

/** A node of the grammar tree-sitter-hcl, without comments. Offsets count UTF-16 code units. */
export interface HclNode {
  type: string
  start: number
  end: number
  children: HclNode[]
}
