/** Tells from a program's statements whether it runs a string, only shows it, or gives no sign of either. */

import { RUNNER } from './programs.ts'

export interface Token {
  text: string
  start: number
}

type Statement = readonly Token[]

/** The steps, functions and arguments that run code, besides those of `RUNNER`. */
const SHELL =
  /^(?:\$|(?:ba|z|s)?sh|bat|pwsh|eval|sudo|local|qx|inline|program)$|shell|popen|script|check_output|get(?:status)?output|invoke/i
const KEYWORD =
  /^(?:for|of|in|if|else|await|async|export|const|let|var|my|final|String|def|function|return|self|this|local|env)$/
const ONLY_TEXT = /^(?:assert|expect|print(?:f|ln)?$|console$)|paragraph|heading|markdown/i

/** A brace starts a block, unless it is an argument or an item. */
function splitStatements(tokens: readonly Token[]): Statement[] {
  const statements: Token[][] = [[]]
  const isInline: boolean[] = []
  for (const [at, token] of tokens.entries()) {
    const { text } = token
    const isContinued = /^[([,+=]$/.test(tokens[at - 1]?.text ?? '')
    if (/^[([{]$/.test(text)) isInline.push(text !== '{' || /^[([,]$/.test(tokens[at - 1]?.text ?? ''))
    if (!isInline.at(-1) && (/^[{};]$/.test(text) || (text === '\n' && !isContinued))) statements.push([])
    else statements.at(-1)?.push(token)
    if (/^[)\]}]$/.test(text)) isInline.pop()
  }
  return statements
}

/** The names in the code, and those that its strings interpolate. */
const listNames = (statement: Statement): string[] =>
  statement
    .flatMap(({ text }) => text.match(/["'`]/.test(text) ? /(?<=[${])[\w.]+/g : /[\w.]+/g) ?? [])
    .flatMap(name => name.split('.'))
    .filter(name => name !== '' && !KEYWORD.test(name))

/** In a program, a variable or field that is only named "command" runs nothing. In Terraform, such an argument does. */
const hasRunner = (statement: Statement, hasVariables: boolean): boolean =>
  statement.some(({ text }, at) => {
    const name = /^[\w.$]+$/.test(text) ? text.slice(text.lastIndexOf('.') + 1) : ''
    const isCalled = !hasVariables || /^[\w("'`$]/.test(statement[at + 1]?.text ?? '')
    return isCalled && (RUNNER.test(name) || SHELL.test(name) || text.startsWith('subprocess.'))
  })

/** Follows the names back from each runner, through assignments, loops and the parameters of functions. */
function findRunStatements(statements: readonly Statement[], hasVariables: boolean): Set<Statement> {
  const runStatements = new Set<Statement>()
  const runNames = new Set<string>()
  // The second round finds the calls of the functions that the first has found.
  for (const statement of [...statements.toReversed(), ...statements.toReversed()]) {
    const names = listNames(statement)
    const isFunction = statement.some(({ text }) => text === 'def' || text === 'function')
    const isUsed = names.slice(0, isFunction ? undefined : 1).some(name => runNames.has(name))
    if (!isUsed && !hasRunner(statement, hasVariables)) continue
    runStatements.add(statement)
    for (const name of names) if (!ONLY_TEXT.test(name)) runNames.add(name)
  }
  return runStatements
}

/** A variable, a key or a part of a string with such a name shows nothing. */
const isShowing = ({ text }: Token, at: number, statement: Statement): boolean =>
  /^[\w.]+$/.test(text) &&
  text.split('.').some(name => ONLY_TEXT.test(name)) &&
  (text === 'assert' || statement[at + 1]?.text === '(')

/** Tokens that are missing from the result have no sign of either use. */
export function findUses(tokens: readonly Token[], hasVariables: boolean): Map<Token, 'run' | 'shown'> {
  const statements = splitStatements(tokens)
  const run = findRunStatements(statements, hasVariables)
  return new Map(
    statements.flatMap(statement => {
      const use = run.has(statement) ? 'run' : statement.some(isShowing) && 'shown'
      return use ? statement.map(token => [token, use] as const) : []
    }),
  )
}
