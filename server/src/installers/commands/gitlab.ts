/** Reads the jobs of a GitLab pipeline. */

import type { ChartFile } from '../../helm/model/types.ts'
import type { Node, ScalarNode } from '../../yaml/tree.ts'
import { childAt, listItems, listJobEntries, parseJobFile, scalarTextOf } from './job-yaml.ts'
import { combineAxes, type Row, readMatrixValue } from './matrix.ts'
import type { Job, Run } from './programs.ts'
import { Scope } from './scope.ts'
import { parseEmbeddedScript } from './script.ts'
import { Shell } from './shell.ts'
import { type Budget, ROOT, type Symbols } from './symbols.ts'

const KEYWORDS = /^(?:\..*|default|include|stages|variables|workflow|image|services|cache|before_script|after_script)$/

const listTexts = (node: Node | undefined): string[] =>
  [node, ...listItems(node)].flatMap(item => scalarTextOf(item) ?? [])

/** A job and the jobs that it extends, in ascending precedence. */
function listLayers(job: Node | undefined, root: Node | undefined, budget: Budget): (Node | undefined)[] {
  return [
    ...listTexts(childAt(job, 'extends')).flatMap(name =>
      budget.nest(() => listLayers(childAt(root, name), root, budget)),
    ),
    job,
  ]
}

function listCommands(node: Node | undefined, root: Node | undefined, budget: Budget): ScalarNode[] {
  if (node?.type === 'scalar') return [node]
  const children = node?.tag === '!reference' ? [childAt(root, ...listTexts(node))] : listItems(node)
  return children.flatMap(child => budget.nest(() => listCommands(child, root, budget)))
}

function listRows(matrix: Node | undefined): Row[] {
  const toAxes = (item: Node) =>
    listJobEntries(item).map(([name, axis]) => listTexts(axis).map(value => new Map([[name, value]])))
  return listItems(matrix).flatMap(
    item => combineAxes(toAxes(item)) ?? [new Map(listJobEntries(item).map(([name]) => [name, '$']))],
  )
}

/** Variables can refer to each other in any order. One with a description is a default in the form that starts a pipeline. */
function expandVariable(
  name: string,
  declared: ReadonlyMap<string, Node | string | undefined>,
  symbols: Symbols,
  outer: readonly string[],
): string {
  const node = declared.get(name)
  if (typeof node === 'string') return node
  const text = scalarTextOf(node) ?? scalarTextOf(childAt(node, 'value'))
  if (text === undefined || outer.includes(name)) return symbols.variable(name)
  const value = text.replace(/\$(?:(\w+)|\{(\w+)\}|\[\[.{0,200}?\]\])/g, (whole, bare?: string, braced?: string) =>
    symbols.budget.nest(() => expandVariable(bare ?? braced ?? whole, declared, symbols, [...outer, name])),
  )
  return childAt(node, 'description') ? symbols.variable(name, value) : symbols.limit(value)
}

function runJob(job: Node | undefined, file: ChartFile, run: Run): void {
  const { root, offset } = parseJobFile(file)
  const { symbols } = run
  const layers = listLayers(job, root, symbols.budget)
  const find = (key: string, owners = layers): Node | undefined =>
    childAt(
      owners.findLast(owner => childAt(owner, key)),
      key,
    )
  const scripts = [find('before_script', [root, childAt(root, 'default'), ...layers]), find('script')]
  const commands = scripts.flatMap(script => listCommands(script, root, symbols.budget))
  const declared = new Map<string, Node | string | undefined>([
    ['CI_PROJECT_DIR', ROOT],
    ...[root, ...layers].flatMap(owner => listJobEntries(childAt(owner, 'variables'))),
  ])
  const environment = find('environment')
  declared.set('CI_ENVIRONMENT_NAME', childAt(environment, 'name') ?? environment)
  // Which rule applies is unknown, and so are the variables that rules set.
  for (const rule of [childAt(root, 'workflow', 'rules'), find('rules')].flatMap(listItems))
    for (const [name] of listJobEntries(childAt(rule, 'variables'))) declared.delete(name)
  const rows = listRows(childAt(find('parallel'), 'matrix'))
  for (const name of new Set(rows.flatMap(row => [...row.keys()])))
    declared.set(name, readMatrixValue(rows, name, `$${name}`, symbols))
  const scope = new Scope(symbols)
  for (const name of declared.keys()) scope.set(name, expandVariable(name, declared, symbols, []))
  scope.set('PWD', ROOT)
  const shell = new Shell(run, scope)
  for (const { text, start, end } of commands) {
    const code = text.replace(/\$\[\[.{0,200}?\]\]/g, input => symbols.computed(input, 'an input'))
    shell.runScript(parseEmbeddedScript(code, file, { start: offset + start, end: offset + end }))
  }
}

export function listGitLabJobs(file: ChartFile): Job[] {
  return listJobEntries(parseJobFile(file).root)
    .filter(([name]) => !KEYWORDS.test(name))
    .map(([name, job]) => ({ name: `${file.path}@${name}`, evaluate: run => runJob(job, file, run) }))
}
