import type { SyntaxProblem } from '../tree.ts'

/** Thrown at the first error if there is no error recovery. Only read-text.ts catches it. */
export class Rejection {
  readonly problem: SyntaxProblem

  constructor(message: string, start: number, end: number) {
    this.problem = { message, start, end }
  }
}
