/** Finds the command lines that a language such as Groovy, Python or JavaScript builds from strings and lists. Each other expression is a placeholder. */

import { once } from '../../base/memoize.ts'
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import type { Span } from '../../yaml/tree.ts'
import { HELM_COMMAND, RUNNER } from './programs.ts'
import { findUses, type Token } from './running-strings.ts'

const TOKEN =
  /(?:#|\/\/).*|\/\*[\s\S]*?(?:\*\/|$)|[frb]{0,2}(?:"""[\s\S]*?(?:"""|$)|'''[\s\S]*?(?:'''|$)|`(?:[^`\\]|\\[\s\S])+`(?<!\s`)|"(?:[^"\\\n]|\\[\s\S])*"?|'(?:[^'\\\n]|\\[\s\S])*'?)|[\w.]+|\n|[^\s\\]/g
const STRING = /^[frb]{0,2}("""|'''|"|'|`)([\s\S]*?)\1$/
/** The fields of f-strings, of format() and of the operator %. */
const FIELD = /(?<![$])#?\{[\w.[\]"']*\}|%(?:\(\w+\))?[sd]/g
const MESSAGE =
  /echo|print|puts|log|debug|info|warn|error|exception|exit|fail|help|description|message|hint|usage|example|instruction/i

export interface CodePiece {
  code: string
  span: Span
  /** True if it was a list of arguments. */
  isList?: boolean
  /** True if the file shows no sign that it is run. */
  mayBeText?: boolean | undefined
  /** Tells apart the pieces that may not run together. */
  condition?: string | undefined
}

function readString(token: string): string | undefined {
  const content = STRING.exec(token)?.[2]
  return content
    ?.replace(/\\+\r?\n/g, ' ')
    .replace(/\\(["'$])/g, '$1')
    .replace(FIELD, field => toVariable(field.replace(/^#?\{|\}$/g, '')))
}

const toVariable = (name: string): string => (/^[A-Za-z_]\w*$/.test(name) ? `\${${name}}` : PLACEHOLDER)

const isOneOf = (token: Token | undefined, characters: string): boolean =>
  token?.text.length === 1 && characters.includes(token.text)

/** A line break ends an expression, unless it is in brackets or next to an operator. */
function endsExpression(tokens: readonly Token[], at: number, isInBrackets: boolean): boolean {
  if (isOneOf(tokens[at], '\n')) return !isInBrackets && !isOneOf(tokens[at - 1], '+,') && !isOneOf(tokens[at + 1], '+')
  const startsNamedArgument = isOneOf(tokens[at + 1], ':=') && /^\w+$/.test(tokens[at]?.text ?? '')
  return startsNamedArgument || isOneOf(tokens[at], ')]{};')
}

/** Returns the index of the bracket that closes the one at `start`. */
function skipBrackets(tokens: readonly Token[], start: number): number {
  let depth = 0
  let at = start
  for (; at < tokens.length - 1; at++) {
    depth += Number(isOneOf(tokens[at], '([')) - Number(isOneOf(tokens[at], ')]'))
    if (depth === 0) break
  }
  return at
}

/** Joins the strings from the token at `start` to the end of its argument list. */
function readExpression(tokens: readonly Token[], start: number, isInBrackets: boolean): { code: string; end: number } {
  let code = ''
  let at = start
  for (; at < tokens.length && !endsExpression(tokens, at, isInBrackets); at++) {
    const { text = '' } = tokens[at] ?? {}
    // As in spawn('helm', ['upgrade']).
    if (text === '[' && code === 'helm ') continue
    if (text === '(' || text === '[') at = skipBrackets(tokens, at)
    if (text === ',') code += ' '
    else if (!/^(?:[+\n($]|\.(?:split|trim|strip|stripIndent|execute|format))$/.test(text))
      code += readString(text) ?? (isOneOf(tokens[at + 1], '([') ? PLACEHOLDER : toVariable(text))
  }
  return { code, end: at }
}

/** Later code can append flags to a variable, or to a list. */
function canGrow(before: readonly Token[], [closing, next]: readonly Token[]): boolean {
  const previous = before.filter(token => !isOneOf(token, '[\n@'))
  const value = previous.length - (isOneOf(previous.at(-1), '(') ? 2 : 1)
  const isAssigned = isOneOf(previous[value], '=') && !isOneOf(previous[value - 2], '(,')
  return isAssigned || (isOneOf(closing, ']') && isOneOf(next, '+'))
}

/** A docstring or a message runs nothing. */
function isProse(token: Token, before: readonly Token[], isInBrackets: boolean): boolean {
  const isDocstring = /^r?(?:"""|''')/.test(token.text) && !isInBrackets && (before.at(-1)?.text ?? '\n') === '\n'
  const name = before.findLast(({ text }) => !'(='.includes(text))?.text ?? ''
  return isDocstring || (MESSAGE.test(name) && !RUNNER.test(name.slice(name.lastIndexOf('.') + 1)))
}

/** Without `hasVariables`, no later code can append to a string. */
export function listCommandLines(program: string, hasVariables: boolean): CodePiece[] {
  const tokens = Array.from(program.matchAll(TOKEN), ({ 0: text, index: start }) => ({ text, start })).filter(
    ({ text }) => !/^(?:#|\/[/*])/.test(text),
  )
  const lines: CodePiece[] = []
  const brackets: string[] = []
  const uses = once(() => findUses(tokens, hasVariables))
  let resumeAt = 0
  for (const [at, token] of tokens.entries()) {
    if (isOneOf(token, '([{')) brackets.push(token.text)
    if (isOneOf(token, ')]}')) brackets.pop()
    if (at < resumeAt || !/helm|^.(?:install|upgrade).$/i.test(token.text) || !STRING.test(token.text)) continue
    const before = tokens.slice(Math.max(at - 6, 0), at)
    // As in [HELM, "upgrade"] and run_helm("upgrade").
    const isList = !/helm/i.test(token.text)
    if (isList && !before.some(({ text }) => /helm/i.test(text))) continue
    const isInBrackets = (brackets.at(-1) ?? '{') !== '{'
    const use = uses().get(token)
    if (use === 'shown' || tokens[at + 1]?.text === 'in' || isProse(token, before, isInBrackets)) continue
    const { code, end } = readExpression(tokens, at, isInBrackets)
    const suffix = hasVariables && canGrow(before, tokens.slice(end, end + 2)) ? ` --${PLACEHOLDER}` : ''
    const span = { start: token.start, end: tokens[end]?.start ?? program.length }
    // No one shows a list of arguments. In Ruby and Perl, backticks run their text.
    const isRun =
      use || isList || !/\s/.test(token.text) || (token.text[0] === '`' && /^#!.*(?:ruby|perl)/.test(program))
    lines.push({ code: (isList ? 'helm ' : '') + code.trimEnd() + suffix, span, isList, mayBeText: !isRun })
    resumeAt = end
  }
  return lines.filter(({ code }) => HELM_COMMAND.test(code))
}
