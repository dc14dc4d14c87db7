/** Assigns and expands the variables of make. The scope has their unexpanded values. */

import { fileNameOfPath } from '../../base/file-names.ts'
import type { MakeAssignment } from './make-syntax.ts'
import { UNKNOWN } from './make-syntax.ts'
import { type Condition, negate, type Scope } from './scope.ts'
import { HERE, isKnown, ROOT, START, splitWords } from './symbols.ts'
import { dirname } from './words.ts'

/** The offset of the first of `ends` outside of brackets. */
function findUnnested(text: string, from: number, ends: string): number {
  let depth = 0
  for (let at = from; at < text.length; at++) {
    const character = text.charAt(at)
    if (depth === 0 && ends.includes(character)) return at
    if (character === '(' || character === '{') depth++
    else if (character === ')' || character === '}') depth--
  }
  return text.length
}

function splitArguments(text: string): string[] {
  const parts: string[] = []
  for (let at = 0; at <= text.length; at += (parts.at(-1)?.length ?? 0) + 1)
    parts.push(text.slice(at, findUnnested(text, at, ',')))
  return parts
}

const protect = (text: string): string => text.split('$').join('$$')

function callFunction(name: string, parts: readonly string[], scope: Scope): string | undefined {
  const { symbols } = scope
  const argument = (at: number): string => expandMake(parts[at] ?? '', scope).trim()
  const first = argument(0)
  const path = symbols.withDefaults(first)
  if (name === 'call') {
    const values = parts.map((_, at) => argument(at))
    let result = ''
    scope.isolate(() => {
      for (let at = 1; at < 10; at++) scope.set(`${at}`, protect(values[at] ?? ''))
      result = expandReference(first, scope)
    })
    return result
  }
  if (name === 'if' && isKnown(first)) return argument(first ? 1 : 2)
  if (name === 'if') {
    const branches = [argument(1), argument(2)]
    return symbols.create({
      key: `{${symbols.describe(branches.join('|'))}}`,
      title: symbols.list(first)[0]?.title ?? '$(if)',
      name: symbols.list(first)[0]?.name,
      branches,
    })
  }
  if (name === 'or' && parts.length === 2) {
    const unknown = symbols.sole(first)
    return unknown ? symbols.create({ ...unknown, fallback: unknown.fallback || argument(1) }) : first || argument(1)
  }
  if (name === 'strip') return first
  if (name === 'abspath' || name === 'realpath') return /^[/\ue010]/.test(path) ? first : `${START}/${first}`
  if (name === 'firstword' || name === 'lastword') return splitWords(first).at(name === 'lastword' ? -1 : 0)
  if (name === 'dir' && path.includes('/')) return path.endsWith('/') ? path : `${dirname(path)}/`
  if (name === 'patsubst' && first === '%/' && argument(1) === '%') return argument(2).replace(/\/$/, '')
  if (name === 'shell')
    return { pwd: START, 'git rev-parse --show-toplevel': ROOT }[first.replace(/^(?!pwd$|git ).*/s, '')]
  return /^(?:info|warning|error|eval)$/.test(name) ? '' : undefined
}

function expandReference(reference: string, scope: Scope): string {
  const { symbols } = scope
  const [, called, rest = ''] = /^([a-z-]+)\s(.*)$/s.exec(reference) ?? []
  if (called) return callFunction(called, splitArguments(rest), scope) ?? symbols.computed(reference)
  const name = expandMake(reference, scope)
  if (!/^[\w.@*<^-]+$/.test(name)) return symbols.computed(name, 'an expression')
  const value = scope.get(name)
  if (value === undefined) return symbols.variable(name)
  // A variable that is declared without a value is meant to be passed by the caller.
  if (value === '' && !/^\d$/.test(name)) return symbols.optional(name)
  let text = ''
  scope.isolate(() => {
    // A variable that refers to itself is an error in make.
    scope.set(name, undefined)
    text = expandMake(value.replace(/^\?=/, ''), scope)
  })
  if (value.startsWith('?=')) return symbols.optional(name, text)
  const unknown = symbols.sole(text)
  if (unknown?.branches)
    return symbols.create({
      ...unknown,
      title: `$(${name})`,
      name,
      branches: unknown.branches.map(branch => expandMake(branch.replace(/^\?=/, ''), scope)),
    })
  return unknown?.key.startsWith('(') ? symbols.create({ ...unknown, title: `$${name}`, name }) : text
}

export function expandMake(text: string, scope: Scope): string {
  let result = ''
  let at = 0
  scope.symbols.budget.spend(text.length / 64)
  for (let dollar = text.indexOf('$'); dollar >= 0; dollar = text.indexOf('$', at)) {
    const next = text.charAt(dollar + 1)
    const end = next === '(' || next === '{' ? findUnnested(text, dollar + 2, ')}') : dollar + 1
    const reference = end > dollar + 1 ? text.slice(dollar + 2, end) : next
    result +=
      text.slice(at, dollar) + (next === '$' ? '$' : scope.symbols.budget.nest(() => expandReference(reference, scope)))
    at = end + 1
  }
  return scope.symbols.limit(result + text.slice(at))
}

/** The value of a variable that the caller can override starts with "?=". */
export function assignMake({ name, operator, value }: MakeAssignment, scope: Scope): void {
  // The command line wins over each assignment.
  if (scope.get(`passed ${name}`) !== undefined) return
  const previous = scope.get(name)
  if (operator === UNKNOWN) for (const key of [name, `passed ${name}`]) scope.set(key, `?=${value}`)
  else if (operator === '?=') scope.set(name, previous ?? `?=${value}`)
  else if (operator === '!=') scope.set(name, scope.symbols.computed(value))
  else if (operator === '=') scope.set(name, value)
  else if (operator !== '+=') scope.set(name, protect(expandMake(value, scope)))
  else if (previous?.startsWith('?=')) scope.set(name, `${expandReference(name, scope)} ${value}`)
  else scope.set(name, `${previous ?? ''} ${scope.get(`simple ${name}`) ? protect(expandMake(value, scope)) : value}`)
  if (operator.endsWith(':=') || operator === '=') scope.set(`simple ${name}`, operator === '=' ? undefined : 'true')
}

export function assignBuiltIns(path: string, scope: Scope): void {
  for (const name of ['CURDIR', 'PWD']) scope.set(name, START)
  scope.set('MAKEFILE_LIST', `${HERE}/${fileNameOfPath(path)}`)
  scope.set('MAKE', 'make')
}

/** Evaluates the test of ifeq, ifneq, ifdef or ifndef. */
export function testMake(test: string, scope: Scope): Condition {
  const [, not, kind, rest = ''] = /^if(n?)(eq|def)\s*(.*)$/s.exec(test) ?? []
  const compared = rest.startsWith('(') ? splitArguments(rest.slice(1, -1)) : splitWords(rest.replace(/["']/g, ''))
  const operands = kind === 'def' ? [`$(${rest})`, ''] : compared
  const [left = '', right = ''] = operands.map(operand =>
    expandMake(operand, scope)
      .trim()
      .replace(/^"(.*)"$/s, '$1'),
  )
  const isEqual = scope.equals(left, right)
  return (kind === 'eq') === (not === '') ? isEqual : negate(isEqual)
}
