/** Finds the calls of helm() and helm_resource() in a Tiltfile. Starlark is not evaluated, so only literal arguments are known. */

import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import type { Span } from '../../yaml/tree.ts'
import { listKeysOfAssignments } from './keys.ts'
import type { UnevaluatedTool, WrittenRelease } from './tool.ts'

/** The parameters that can be passed by position. */
const PARAMETERS = new Map([
  ['helm', ['chart', 'name', 'namespace', 'values', 'set']],
  ['helm_resource', ['name', 'chart', 'deps', 'release_name', 'namespace']],
])

const TOKEN = /#.*|"""[\s\S]*?(?:"""|$)|'''[\s\S]*?(?:'''|$)|"(?:[^"\\\n]|\\.)*"?|'(?:[^'\\\n]|\\.)*'?|[\w.]+|\S/g

interface Call extends Span {
  name: string
  /** The tokens of each argument. */
  args: string[][]
}

function listCalls(text: string): Call[] {
  const calls: Call[] = []
  let call: Call | undefined
  let depth = 0
  for (const { 0: token, index } of text.matchAll(TOKEN)) {
    if (token.startsWith('#')) continue
    if (!call) {
      if (PARAMETERS.has(token) && text[index + token.length] === '(')
        call = { name: token, start: index, end: index, args: [] }
      continue
    }
    if (')]}'.includes(token)) depth--
    if (depth === 0 && token === ')') {
      calls.push({ ...call, end: index + 1 })
      call = undefined
    } else if (depth === 0 || (depth === 1 && token === ',')) call.args.push([])
    else call.args.at(-1)?.push(token)
    if ('([{'.includes(token)) depth++
  }
  return calls
}

/** Reads a string or a list of strings. An item that starts with a string, such as 'tag=' + tag, keeps that start. */
function readStrings(tokens: readonly string[]): string[] {
  if (tokens[0] !== '[') return tokens.length === 0 ? [] : [readString(tokens)]
  const inner = tokens.slice(1, -1)
  if (tokens.at(-1) !== ']' || inner.includes(']')) return [PLACEHOLDER]
  const items: string[][] = [[]]
  for (const token of inner) token === ',' ? items.push([]) : items.at(-1)?.push(token)
  return items.filter(item => item.length > 0).map(readString)
}

function readString([first = '', ...rest]: readonly string[]): string {
  if (!/^["']/.test(first) || rest.includes('if')) return PLACEHOLDER
  const text = first.slice(1, -1)
  return rest.length === 0 ? text : text.replace(/[%{].*/, '') + PLACEHOLDER
}

/** Lists the arguments of some options in helm_resource's flags, written as "--set=a=1" or as two items. */
const listOptionArguments = (flags: readonly string[], option: RegExp): string[] =>
  flags.flatMap((flag, i) => {
    const [name = '', ...rest] = flag.split('=')
    if (!option.test(name)) return []
    return rest.length > 0 ? rest.join('=') : (flags[i + 1] ?? [])
  })

function readCall({ name, args, start, end }: Call, text: string): WrittenRelease[] {
  const byName = new Map(
    args.map((tokens, i) => (tokens[1] === '=' ? [tokens[0], tokens.slice(2)] : [PARAMETERS.get(name)?.[i], tokens])),
  )
  const read = (parameter: string) => readStrings(byName.get(parameter) ?? [])
  const [chart] = read('chart')
  if (chart === undefined) return []
  const flags = read('flags')
  const hasUnknownFlags = flags.includes(PLACEHOLDER) || args.some(([first]) => first === '*')
  const assignments = [...read('set'), ...listOptionArguments(flags, /^--set(?:-\w+)?$/)]
  return [
    {
      span: { start, end },
      text: text.slice(start, end),
      chart,
      name: read('release_name')[0] ?? read('name')[0],
      namespace: read('namespace')[0],
      valuesFiles: [...read('values'), ...listOptionArguments(flags, /^(?:-f|--values)$/)],
      keys: [...assignments.flatMap(listKeysOfAssignments), ...(hasUnknownFlags ? [PLACEHOLDER] : [])],
    },
  ]
}

export const TILT: UnevaluatedTool = {
  name: 'Tilt',
  fileName: /(?:^|\/)Tiltfile$/,
  words: /helm(?:_resource)?\(/,
  bases: ['folder'],
  listReleases: text => listCalls(text).flatMap(call => readCall(call, text)),
}
