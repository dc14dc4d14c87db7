import type { SyntaxProblem } from '../tree.ts'

/** Thrown at the first error if there is no error recovery. Only read-text.ts catches it. */
export class Rejection {
  readonly problem: SyntaxProblem

  constructor(problem: SyntaxProblem) {
    this.problem = problem
  }
}
