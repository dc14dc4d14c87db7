/** Reads the jobs of a GitHub workflow. */

import { once } from '../../base/memoize.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import type { Node } from '../../yaml/tree.ts'
import { noteTestCluster } from './clusters.ts'
import { runForeignCode, runForeignStep } from './foreign-code.ts'
import { childAt, listItems, listJobEntries, parseJobFile, scalarTextOf } from './job-yaml.ts'
import { combineAxes, type Matrix, type Row, readMatrixValue } from './matrix.ts'
import { toAbsolute } from './paths.ts'
import type { Job, Run } from './programs.ts'
import { type Condition, negate, Scope } from './scope.ts'
import { parseEmbeddedScript } from './script.ts'
import { EXPORTED, Shell } from './shell.ts'
import { isKnown, ROOT } from './symbols.ts'
import { listCodeOfMapping } from './yaml-code.ts'

const CLUSTER_ACTION = /(?:^|[/_-])(?:kind|k3d|minikube)(?:$|[/@_-])/i
const OTHER_LANGUAGE = /\b(?:pwsh|powershell|cmd|python|node|deno|ruby|perl)(?![a-z])/
const POWERSHELL_SYNTAX = / `\r?$|\$env:|\s\.\\\w/m

interface Context {
  root: Node | undefined
  job: Node | undefined
  matrix: Matrix
  scope: Scope
}

function toRow(node: Node | undefined, name = ''): Row {
  if (node?.type !== 'mapping') return new Map([[name, scalarTextOf(node) ?? '$']])
  return new Map(
    listJobEntries(node).flatMap(([key, value]): [string, string][] =>
      name === '' ? [...toRow(value, key)] : [[`${name}.${key}`, scalarTextOf(value) ?? '$']],
    ),
  )
}

function listRows(matrix: Node | undefined): Row[] {
  const axes = listJobEntries(matrix).filter(([key]) => key !== 'include' && key !== 'exclude')
  const [included = [], excluded = []] = ['include', 'exclude'].map(key =>
    listItems(childAt(matrix, key)).map(item => toRow(item)),
  )
  if (axes.length === 0) return included
  const combined = combineAxes(
    axes.map(([key, axis]) =>
      (axis?.type === 'sequence' ? listItems(axis) : [undefined]).map(item => toRow(item, key)),
    ),
  )
  if (!combined) return []
  const originals = combined.filter(
    row => !excluded.some(exclusion => [...exclusion].every(([key, value]) => row.get(key) === value)),
  )
  const fits = (row: Row, extra: Row): boolean => [...extra].every(([key, value]) => (row.get(key) ?? value) === value)
  return [
    ...originals.map(row => new Map([row, ...included.filter(extra => fits(row, extra))].flatMap(part => [...part]))),
    ...included.filter(extra => !originals.some(row => fits(row, extra))),
  ]
}

function evaluateOperand(expression: string, { root, matrix, scope }: Context): string {
  const { symbols } = scope
  const literal = /^'([^']*)'$|^(true|false|\d+)$/.exec(expression)
  if (literal) return literal[1] ?? literal[2] ?? ''
  if (!/^[\w.-]+$/.test(expression)) return symbols.computed(expression, 'an expression')
  const title = `\${{ ${expression} }}`
  const [, context, name = ''] = /^(?:github\.event\.(?=inputs))?(\w+)\.(.*)$/.exec(expression) ?? []
  if (expression === 'github.workspace') return ROOT
  if (context === 'env') return scope.get(`step.${name}`) ?? scope.get(EXPORTED + name) ?? symbols.variable(name)
  if (context === 'matrix') return readMatrixValue(matrix, name, title, symbols)
  if (context !== 'inputs') return symbols.create({ key: expression, title })
  const triggers = childAt(root, 'on') ?? childAt(root, 'true')
  const [fallback] = listJobEntries(triggers).flatMap(
    ([, trigger]) => scalarTextOf(childAt(trigger, 'inputs', name, 'default')) ?? [],
  )
  return symbols.create({ key: `inputs.${name}`, title, fallback: fallback?.includes('${{') ? undefined : fallback })
}

function evaluate(expression: string, context: Context): string {
  const [, left, right] = /^([\w.-]+) *\|\| *('[^']*'|[\w.-]+)$/.exec(expression) ?? []
  if (left === undefined || right === undefined) return evaluateOperand(expression, context)
  const { symbols } = context.scope
  const [value, fallback] = [evaluateOperand(left, context), evaluateOperand(right, context)]
  const unknown = symbols.sole(value)
  return unknown && !unknown.split
    ? symbols.create({ ...unknown, fallback: unknown.fallback || fallback })
    : value || fallback
}

const expand = (text: string, context: Context): string =>
  text.replace(/\$\{\{(.{0,1000}?)\}\}/gs, (_, expression: string) => evaluate(expression.trim(), context))

function testStep(text: string | undefined, context: Context): Condition {
  const test = text?.replace(/^\s*\$\{\{|\}\}\s*$/g, '').trim() ?? 'true'
  if (/^(?:true|false|always\(\)|success\(\))$/.test(test)) return test !== 'false'
  const [, left, operator, right = ''] = /^([\w.-]+) *([=!]=) *('[^']*'|\w+)$/.exec(test) ?? []
  if (left === undefined) return context.scope.unknown(test)
  const [a, b] = [evaluate(left, context), evaluate(right, context)]
  // GitHub ignores case.
  const isEqual = a.toLowerCase() === b.toLowerCase() || context.scope.equals(a, b)
  return operator === '==' ? isEqual : negate(isEqual)
}

function readSetting(step: Node, key: string, { job, root }: Context): string | undefined {
  const owners = [step, ...[job, root].map(owner => childAt(owner, 'defaults', 'run'))]
  return owners.flatMap(owner => scalarTextOf(childAt(owner, key)) ?? [])[0]
}

/** Returns undefined for a POSIX shell. If neither the step nor its runner decides the language, the syntax does. */
function findOtherLanguage(step: Node, code: string, context: Context): string | undefined {
  const shell = expand(readSetting(step, 'shell', context) ?? '', context)
  if (shell !== '' && isKnown(shell)) return OTHER_LANGUAGE.exec(shell.toLowerCase())?.[0]
  const runner = childAt(context.job, 'runs-on')
  const labels = [runner, childAt(runner, 'labels')].flatMap(node => [node, ...listItems(node)])
  const system = expand(labels.map(scalarTextOf).join(' '), context)
  if (shell === '' && /ubuntu|linux|macos/i.test(system)) return undefined
  return (shell === '' && /windows/i.test(system)) || POWERSHELL_SYNTAX.test(code) ? 'pwsh' : undefined
}

function runStep(step: Node, file: ChartFile, context: Context, run: Run): true {
  const { scope } = context
  const code = childAt(step, 'run')
  if (CLUSTER_ACTION.test(scalarTextOf(childAt(step, 'uses')) ?? '')) noteTestCluster(true, run, scope)
  const { offset } = parseJobFile(file)
  const span = { start: offset + (code ?? step).start, end: offset + (code ?? step).end }
  const written = file.text().slice(span.start, span.end)
  const changes = scope.isolate(() => {
    const variables = listJobEntries(childAt(step, 'env')).map(
      ([name, value]) => [name, expand(scalarTextOf(value) ?? '', context)] as const,
    )
    for (const [name, value] of variables) for (const prefix of ['', 'step.']) scope.set(prefix + name, value)
    const path = expand(readSetting(step, 'working-directory', context) ?? '.', context).replaceAll('\\', '/')
    scope.set('PWD', toAbsolute(ROOT, path))
    if (code?.type !== 'scalar') {
      const inputs = [step, childAt(step, 'with')].flatMap(node =>
        node?.type === 'mapping' ? listCodeOfMapping(node) : [],
      )
      const pieces = inputs.map(piece => ({ ...piece, code: expand(piece.code, context), span }))
      return runForeignCode(pieces, written, file, scope, run)
    }
    const language = findOtherLanguage(step, code.text, context)
    const text = expand(code.text, context)
    if (language) runForeignStep(text, /pwsh|powershell|cmd/.test(language) ? '.ps1' : '.py', file, span, scope, run)
    else new Shell(run, scope).runScript(parseEmbeddedScript(text, file, span))
  })
  for (const [name, value] of changes)
    if (name.startsWith(EXPORTED)) for (const key of [name, name.slice(EXPORTED.length)]) scope.set(key, value)
  // Only a plain "echo" is read. Any other write can set the names in the step, and a file can set all.
  const unread = code && written.replace(/^.*\becho .*>> *"?\$\{?GITHUB_ENV.*/gm, '')
  if (unread?.includes('GITHUB_ENV')) {
    const names = Array.from(unread.matchAll(/\b(\w+)(?:=|<<)/g), ([, name = '']) => name)
    for (const name of names) for (const prefix of ['', EXPORTED]) scope.set(prefix + name, undefined)
    if (names.length === 0) scope.doubt()
    run.passed.push({ title: 'a write to GITHUB_ENV', text: unread })
  }
  return true
}

function readMatrix(job: Node | undefined): Matrix {
  const labels = [childAt(job, 'name'), childAt(job, 'environment'), childAt(job, 'environment', 'name')]
  const text = labels.map(scalarTextOf).join(' ')
  const names = new Set(Array.from(text.matchAll(/\{\{\s*matrix\.([\w.-]+)\s*\}\}/g), ([, name]) => name))
  return { rows: listRows(childAt(job, 'strategy', 'matrix')), isLabel: name => names.has(name) }
}

function runJob(job: Node | undefined, matrix: Matrix, file: ChartFile, run: Run): void {
  const { root } = parseJobFile(file)
  const scope = new Scope(run.symbols)
  const context = { root, job, matrix, scope }
  scope.set('GITHUB_WORKSPACE', ROOT)
  for (const [name, node] of [root, job].flatMap(owner => listJobEntries(childAt(owner, 'env')))) {
    const value = expand(scalarTextOf(node) ?? '', context)
    for (const prefix of ['', EXPORTED]) scope.set(prefix + name, value)
  }
  if (testStep(scalarTextOf(childAt(job, 'if')), context) === false) return
  for (const step of listItems(childAt(job, 'steps')))
    scope.branch(testStep(scalarTextOf(childAt(step, 'if')), context), () => runStep(step, file, context, run))
}

export function listGitHubJobs(file: ChartFile): Job[] {
  return listJobEntries(childAt(parseJobFile(file).root, 'jobs')).map(([name, job]) => {
    const matrix = once(() => readMatrix(job))
    return { name: `${file.path}@${name}`, evaluate: run => runJob(job, matrix(), file, run) }
  })
}
