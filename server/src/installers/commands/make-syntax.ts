/** Parses a Makefile into assignments, conditionals and rules. */

import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import type { Span } from '../../yaml/tree.ts'
import { splitWords } from './symbols.ts'

export interface MakeAssignment {
  type: 'assignment'
  name: string
  operator: string
  value: string
}

interface RecipeLine extends Span {
  text: string
}

export interface Conditional {
  type: 'conditional'
  test: string
  arms: [MakeStatement[], MakeStatement[]]
}

export type MakeStatement = MakeAssignment | Conditional | { type: 'include'; paths: string }

export interface Target {
  prerequisites: string[]
  variables: MakeAssignment[]
  /** Each line with the conditionals around it. */
  recipe: { line: RecipeLine; within: readonly { test: string; arm: number }[] }[]
}

export interface Makefile {
  statements: MakeStatement[]
  targets: Map<string, Target>
  /** True if the parser stopped at a conditional that is nested too deeply. */
  isCutOff: boolean
}

/** The operator of an assignment that is not imitated. Its value is only a default, whatever is assigned later. */
export const UNKNOWN = 'unknown'

function parseAssignment(text: string): MakeAssignment | undefined {
  const [, name, operator = '', value = ''] =
    /^(?:(?:export|override|private)\s+)*([\w.-]+)\s*(:{0,3}=|[?+!]=)\s*(.*)$/s.exec(text) ?? []
  const isRare = /^(?:\w+\s+)*override\s/.test(text)
  return name === undefined ? undefined : { type: 'assignment', name, operator: isRare ? UNKNOWN : operator, value }
}

function splitLines(text: string): RecipeLine[] {
  const lines: RecipeLine[] = []
  let start = 0
  for (const { 0: ending, index } of `${text}\n`.matchAll(/\\?\r?\n/g)) {
    if (ending.startsWith('\\')) continue
    lines.push({ start, end: index, text: text.slice(start, index).replaceAll('\r\n', '\n') })
    start = index + ending.length
  }
  return lines
}

function addRule(text: string, targets: Map<string, Target>, isConditional: boolean): Target[] {
  const [, names = '', rest = ''] = /^([^:=]+)::?(.*)$/s.exec(text) ?? []
  const assignment = parseAssignment(rest.trim())
  return splitWords(names).map(name => {
    const target = targets.get(name) ?? { prerequisites: [], variables: [], recipe: [] }
    if (assignment) target.variables.push(isConditional ? { ...assignment, operator: UNKNOWN } : assignment)
    else for (const word of splitWords(rest)) target.prerequisites.push(word)
    targets.set(name, target)
    return target
  })
}

export const parseMakefile = memoizeByObject((file: ChartFile): Makefile => {
  const makefile: Makefile = { statements: [], targets: new Map(), isCutOff: false }
  const open: { conditional: Conditional; arm: 0 | 1; isChained: boolean }[] = []
  const add = (statement: MakeStatement) =>
    (open.at(-1)?.conditional.arms[open.at(-1)?.arm ?? 0] ?? makefile.statements).push(statement)
  let current: Target[] = []
  let defined: MakeAssignment | undefined
  for (const line of splitLines(file.text())) {
    const text = line.text
      .replace(/\\\n\s*/g, ' ')
      .replace(/(?<!\\)#.*/s, '')
      .trim()
    const [, isElse, test] = /^(else\b\s*)?(ifn?(?:eq|def)\b.*)?$/s.exec(text) ?? []
    const assignment = parseAssignment(text)
    const top = open.at(-1)
    if (defined) {
      if (text === 'endef') defined = undefined
      else defined.value += `${defined.value && '\n'}${line.text}`
    } else if (line.text.startsWith('\t') && current.length > 0) {
      const within = open.map(({ conditional, arm }) => ({ test: conditional.test, arm }))
      for (const target of current) target.recipe.push({ line, within })
    } else if (isElse || test) {
      if (isElse && top) top.arm = 1
      if (!test) continue
      if (open.length > INPUT_LIMITS.helmCommands.makeConditionals) return { ...makefile, isCutOff: true }
      const conditional: Conditional = { type: 'conditional', test, arms: [[], []] }
      add(conditional)
      open.push({ conditional, arm: 0, isChained: isElse !== undefined })
    } else if (text === 'endif') while (open.pop()?.isChained);
    else if (assignment) {
      // make keeps the space before a comment.
      add(
        /\S[ \t]+#/.test(line.text) && assignment.value ? { ...assignment, value: `${assignment.value} ` } : assignment,
      )
      current = []
    } else if (/^define\s/.test(text)) {
      defined = { type: 'assignment', name: splitWords(text)[1] ?? '', operator: '=', value: '' }
      add(defined)
    } else if (/^[-s]?include\s/.test(text)) add({ type: 'include', paths: text.replace(/^\S+/, '') })
    else if (text !== '') current = addRule(text, makefile.targets, open.length > 0)
  }
  return makefile
})
