/**
 * Evaluates the expressions of HCL as far as the files decide them. It throws where Terraform fails too.
 * A name in a module is only evaluated when a release or an object reads it.
 */

import { failRendering, RenderError, spendSteps } from '../../../helm/model/failure.ts'
import type { Span } from '../../../yaml/tree.ts'
import { attempt } from '../../attempt.ts'
import { callFunction, orUnknown } from './functions.ts'
import { listUnknownSections } from './parts.ts'
import { type Conditional, type Expression, type Loop, SPLAT_ITEM } from './syntax.ts'
import { findConversion } from './unify.ts'
import {
  deriveUnknown,
  type HclList,
  type HclMap,
  type HclValue,
  isCollectionValue,
  isHclList,
  isHclMap,
  isHclSet,
  isUnknown,
  listHclEntries,
  normalizeText,
  toBoolean,
  toHclList,
  toNumber,
  toText,
  type UnknownValue,
} from './values.ts'

/** What an expression can refer to. */
export interface HclScope {
  resolve(name: string): HclValue
  /** Calls a function that reads files. Returns undefined for any other. */
  callWithFiles(name: string, args: HclList): HclValue | undefined
  /** Picks a branch for an unknown condition. Returns undefined if the result should be unknown instead. */
  choose(condition: UnknownValue): boolean | undefined
  /** Records where a map is written. */
  place(map: HclMap, span: Span): void
  /** Collects the unknown values that can make the expression fail. */
  doubts?: HclValue[] | undefined
}

export const withNames = (scope: HclScope, names: HclMap): HclScope => ({
  ...scope,
  resolve: name => (names.has(name) ? (names.get(name) ?? null) : scope.resolve(name)),
})

export function evaluateHcl(expression: Expression, scope: HclScope): HclValue {
  spendSteps(1)
  const value = evaluateByType(expression, scope)
  // A resource or a partly known string is certain to exist.
  const isReference = expression.type === 'variable' || expression.type === 'index'
  if (isUnknown(value) && !(isReference && (value.member || value.pattern !== undefined))) scope.doubts?.push(value)
  return value
}

function evaluateByType(expression: Expression, scope: HclScope): HclValue {
  const evaluateAll = (expressions: readonly Expression[]) => expressions.map(item => evaluateHcl(item, scope))
  switch (expression.type) {
    case 'literal':
      return expression.value
    case 'template':
      return joinParts(evaluateAll(expression.parts))
    case 'tuple':
      return evaluateAll(expression.items)
    case 'object': {
      const map = toMap(expression.entries.map(evaluateAll))
      if (isHclMap(map)) scope.place(map, expression)
      return map
    }
    case 'variable':
      return scope.resolve(expression.name)
    case 'index':
      return readMember(evaluateHcl(expression.collection, scope), evaluateHcl(expression.key, scope))
    case 'splat':
      return splat(evaluateHcl(expression.collection, scope), expression.result, scope)
    case 'call':
      return evaluateCall(expression, scope)
    case 'conditional':
      return evaluateConditional(expression, scope)
    case 'for':
      return evaluateLoop(expression, scope)
  }
}

function joinParts(parts: HclList): HclValue {
  const texts = parts.map(toText)
  // The result can stay in memory, as the value of a local.
  for (const { length } of texts) spendSteps(length / 8)
  const text = normalizeText(texts.join(''))
  if (!parts.some(isUnknown)) return text
  return { ...deriveUnknown('template', parts), pattern: text, parts: parts.flatMap(listUnknownSections) }
}

function toMap(entries: readonly HclList[]): HclValue {
  if (entries.some(([key]) => isUnknown(key))) return deriveUnknown('object', entries)
  return new Map(entries.map(([key, item = null]) => [toText(key), item]))
}

function readMember(collection: HclValue, key: HclValue): HclValue {
  if (isUnknown(key)) return deriveUnknown('index', [collection, key])
  if (isUnknown(collection)) {
    const member = collection.member?.(toText(key))
    return member === undefined ? deriveUnknown('index', [collection, key]) : member
  }
  return orUnknown('index', [collection, key], () => {
    const item = isHclList(collection) ? collection[toNumber(key)] : undefined
    const member = isHclMap(collection) ? collection.get(toText(key)) : item
    return member === undefined ? failRendering('the key is missing') : member
  })
}

function splat(collection: HclValue, result: Expression, scope: HclScope): HclValue {
  if (collection === null) return []
  const readItem = (item: HclValue) => evaluateHcl(result, withNames(scope, new Map([[SPLAT_ITEM, item]])))
  if (isUnknown(collection))
    return deriveUnknown('splat', [collection, ...orNothing(() => readItem(readMember(collection, 0)))])
  return (isHclList(collection) || isHclSet(collection) ? toHclList(collection) : [collection]).map(readItem)
}

/** Returns the value, or nothing for an error. */
function orNothing<T>(work: () => T): T[] {
  const result = attempt(work)
  return result instanceof RenderError ? [] : [result]
}

/** Returns undefined if an expression fails. With doubts, it may still fail. */
function tryExpression(expression: Expression, scope: HclScope): { value: HclValue; doubts: HclList } | undefined {
  const doubts: HclValue[] = []
  const [value] = orNothing(() => evaluateHcl(expression, { ...scope, doubts }))
  if (isUnknown(value) && value.pattern === undefined) doubts.push(value)
  return value === undefined ? undefined : { value, doubts }
}

function evaluateCall({ name, args, isSpread }: Extract<Expression, { type: 'call' }>, scope: HclScope): HclValue {
  if (name === 'try') return evaluateTry(args, scope)
  if (name === 'can') {
    const result = tryExpression(args[0] ?? failRendering('an argument is missing'), scope)
    return result?.doubts.length ? deriveUnknown(name, result.doubts) : result !== undefined
  }
  if (name === '&&' || name === '||') {
    const values = args.flatMap(arg => orNothing(() => evaluateHcl(arg, scope)))
    const result = callFunction(name, values)
    // As in Terraform 1.12, an operand that decides the result hides an error in the other.
    return values.length < args.length && result === (name === '&&') ? failRendering('an operand is invalid') : result
  }
  const values = args.map(arg => evaluateHcl(arg, scope))
  if (isSpread && isUnknown(values.at(-1))) return deriveUnknown(name, values)
  const spread = isSpread ? [...values.slice(0, -1), ...toHclList(values.at(-1))] : values
  const fromFiles = scope.callWithFiles(name, spread)
  return fromFiles === undefined ? callFunction(name, spread) : fromFiles
}

/** An unknown argument may fail, so the arguments after it also decide the result. */
function evaluateTry(args: readonly Expression[], scope: HclScope): HclValue {
  const candidates: HclValue[] = []
  for (const arg of args) {
    const result = tryExpression(arg, scope)
    if (!result) continue
    // If the last argument fails, there is no result that could be wrong.
    const isFinal = result.doubts.length === 0 || arg === args.at(-1)
    if (isFinal) for (const doubt of result.doubts) scope.doubts?.push(doubt)
    if (isFinal && candidates.length === 0) return result.value
    candidates.push([result.value, result.doubts])
    if (isFinal) break
  }
  return candidates.length === 0 ? failRendering('all arguments fail') : deriveUnknown('try', candidates)
}

/** Whether a value can stand for more than one scalar of a chart's values. */
const hasStructure = (value: HclValue): boolean =>
  isCollectionValue(value) || (value !== null && toText(value).includes('\n'))

/** Gives a value the type that it has in common with the other branch: true ? 1 : "a" is "1". */
function convertBranch(value: HclValue, otherBranch: HclValue): HclValue {
  // Otherwise, "count = false ? unknown : 0" would be unknown. So an unknown branch is assumed to have the same type.
  if (isUnknown(otherBranch) && otherBranch.pattern === undefined) return value
  return orUnknown('conditional', [value, otherBranch], () => findConversion([value, otherBranch])(value))
}

function evaluateConditional({ condition, ifTrue, ifFalse }: Conditional, scope: HclScope): HclValue {
  const test = evaluateHcl(condition, scope)
  if (!isUnknown(test)) {
    const [taken, skipped] = toBoolean(test) ? [ifTrue, ifFalse] : [ifFalse, ifTrue]
    const value = evaluateHcl(taken, scope)
    if (typeof value === 'string' || value === null || isUnknown(value)) return value
    // Only the type of the other branch matters, so it reads no files.
    const forType = { ...scope, callWithFiles: () => undefined, choose: () => undefined, doubts: undefined }
    const [otherBranch = skipped.type === 'template' ? '' : null] = orNothing(() => evaluateHcl(skipped, forType))
    return convertBranch(value, otherBranch)
  }
  const branches = [ifTrue, ifFalse].flatMap(branch => orNothing(() => evaluateHcl(branch, scope)))
  const [first = failRendering('both branches fail'), second] = branches
  if (second === undefined || first === second) return first
  const choice = branches.some(hasStructure) ? scope.choose(test) : undefined
  if (choice === undefined) return deriveUnknown('conditional', [test, first, second])
  return choice ? convertBranch(first, second) : convertBranch(second, first)
}

function evaluateLoop(loop: Loop, scope: HclScope): HclValue {
  const collection = evaluateHcl(loop.collection, scope)
  const bind = ([key, item]: readonly [HclValue, HclValue]) =>
    withNames(scope, new Map([[loop.itemName, item]]).set(loop.keyName ?? '', key))
  if (isUnknown(collection)) {
    // No item and one item show which parts of a template's text the loop can change.
    const hasItem = loop.isDirective ? scope.choose(collection) : undefined
    if (hasItem !== undefined) return hasItem ? [evaluateHcl(loop.result, bind([collection, collection]))] : []
    // The body is evaluated once, so that a diff sees a change to it.
    const entry = [deriveUnknown('key', [collection]), readMember(collection, 0)] as const
    const body = orNothing(() => evaluateLoopBody(loop, bind(entry)))
    return deriveUnknown('for', [collection, body, loop.isGrouped ?? false])
  }
  const rows = listHclEntries(collection)
    .map(entry => evaluateLoopBody(loop, bind(entry)))
    .filter(({ length }) => length > 0)
  if (rows.some(([isKept, key]) => isUnknown(isKept) || isUnknown(key)))
    return deriveUnknown('for', [rows, loop.isGrouped ?? false])
  if (!loop.resultKey) return rows.map(([, , result = null]) => result)
  const groups = [...Map.groupBy(rows, ([, key]) => toText(key))]
  if (!loop.isGrouped && groups.length < rows.length) failRendering('a key is duplicated')
  const results = groups.map(([key, group]) => [key, group.map(([, , result = null]) => result)] as const)
  return new Map(results.map(([key, group]) => [key, loop.isGrouped ? group : (group[0] ?? null)]))
}

/** Returns the condition, the key and the result, or nothing if the condition is false. */
function evaluateLoopBody({ condition, resultKey, result }: Loop, scope: HclScope): HclList {
  const test = condition ? evaluateHcl(condition, scope) : true
  const isKept = isUnknown(test) ? (scope.choose(test) ?? test) : toBoolean(test)
  if (isKept === false) return []
  const evaluateRow = () => [isKept, resultKey ? evaluateHcl(resultKey, scope) : null, evaluateHcl(result, scope)]
  // An unknown condition can be what protects the result from an error.
  return isUnknown(isKept) ? (orNothing(evaluateRow)[0] ?? [isKept]) : evaluateRow()
}
