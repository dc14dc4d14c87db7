/** The input of one fuzzing round: a file's text, a cursor offset and a request. */
export interface Input {
  text: string
  /** Offset of the cursor. */
  at: number
  /** A line as `whichrule explain --request` reads it. */
  request: string
}

export const URI = 'file:///work/policy.yaml'
