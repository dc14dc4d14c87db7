/** Reads the jobs of a GitLab pipeline. */

import { fileNameOfPath } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import type { Node } from '../../yaml/tree.ts'
import { locateText } from '../unevaluated-text.ts'
import { listIncludedPaths, listPipelineFiles, type PipelineFile } from './gitlab-includes.ts'
import { interpolateInputs } from './gitlab-inputs.ts'
import { childAt, describeNode, listItems, listJobEntries, parseJobFile, scalarTextOf } from './job-yaml.ts'
import { combineAxes, type Row, readMatrixValue } from './matrix.ts'
import type { Caller } from './passed-variables.ts'
import { readPassed } from './passed-variables.ts'
import type { Paths } from './paths.ts'
import type { Job, Run } from './programs.ts'
import { Scope } from './scope.ts'
import { parseEmbeddedScript } from './script.ts'
import { Shell } from './shell.ts'
import { type Budget, ROOT } from './symbols.ts'

const KEYWORDS = /^(?:\..*|default|include|stages|variables|workflow|image|services|cache|before_script|after_script)$/

/** A node of one of the pipeline's files. */
interface Layer extends PipelineFile {
  node: Node | undefined
}

const listTexts = (node: Node | undefined): string[] =>
  [node, ...listItems(node)].flatMap(item => scalarTextOf(item) ?? [])

const childOf = (layer: Layer, ...keys: readonly string[]): Layer => ({ ...layer, node: childAt(layer.node, ...keys) })

/** The layers that have a key. GitLab merges their mappings. For any other value, the last one counts. */
const listAt = (layers: readonly Layer[], ...keys: readonly string[]): Layer[] =>
  layers.map(layer => childOf(layer, ...keys)).filter(({ node }) => node)

/** A job's definitions and the jobs that it extends, in ascending precedence. */
function listLayers(job: readonly Layer[], roots: readonly Layer[], budget: Budget): Layer[] {
  const bases = listTexts(listAt(job, 'extends').at(-1)?.node)
  return [...bases.flatMap(name => budget.nest(() => listLayers(listAt(roots, name), roots, budget))), ...job]
}

function listCommands(layer: Layer | undefined, roots: readonly Layer[], budget: Budget): Layer[] {
  if (!layer) return []
  const { node } = layer
  if (node?.type === 'scalar') return [layer]
  const children =
    node?.tag === '!reference'
      ? listAt(roots, ...listTexts(node)).slice(-1)
      : listItems(node).map(item => ({ ...layer, node: item }))
  return children.flatMap(child => budget.nest(() => listCommands(child, roots, budget)))
}

function listRows(matrix: Node | undefined): Row[] {
  const toAxes = (item: Node) =>
    listJobEntries(item).map(([name, axis]) => listTexts(axis).map(value => new Map([[name, value]])))
  return listItems(matrix).flatMap(
    item => combineAxes(toAxes(item)) ?? [new Map(listJobEntries(item).map(([name]) => [name, '$']))],
  )
}

type Declared = ReadonlyMap<string, Layer | string | undefined>

/** Variables can refer to each other in any order. One with a description is a default in the form that starts a pipeline. */
function expandVariable(
  name: string,
  layer: Layer | string | undefined,
  declared: Declared,
  run: Run,
  outer: readonly string[] = [],
): string {
  const { symbols } = run
  if (typeof layer === 'string') return layer
  const text = scalarTextOf(layer?.node) ?? scalarTextOf(childAt(layer?.node, 'value'))
  if (!layer || text === undefined || outer.includes(name)) return symbols.variable(name)
  const value = interpolateInputs(text, layer, run).replace(
    /\$(?:(\w+)|\{(\w+)\})/g,
    (_, bare?: string, braced?: string) => {
      const inner = bare ?? braced ?? ''
      return symbols.budget.nest(() => expandVariable(inner, declared.get(inner), declared, run, [...outer, name]))
    },
  )
  return childAt(layer.node, 'description') ? symbols.variable(name, value) : symbols.limit(value)
}

const listVariables = (owners: readonly Layer[]): [string, Layer][] =>
  listAt(owners, 'variables').flatMap(layer =>
    listJobEntries(layer.node).map(([name, node]): [string, Layer] => [name, { ...layer, node }]),
  )

function createScope(layers: readonly Layer[], roots: readonly Layer[], run: Run): Scope {
  const { symbols } = run
  const declared = new Map<string, Layer | string | undefined>([['CI_PROJECT_DIR', ROOT]])
  const variables = listVariables([...roots, ...layers])
  for (const [name, layer] of variables) declared.set(name, layer.condition ? undefined : layer)
  const environment = listAt(layers, 'environment').at(-1)
  const environmentName = environment && (listAt([environment], 'name')[0] ?? environment)
  declared.set('CI_ENVIRONMENT_NAME', environmentName)
  // Which rule applies is unknown, and so are the variables that rules set.
  const rules = [...listAt(roots, 'workflow', 'rules').slice(-1), ...listAt(layers, 'rules').slice(-1)]
  const ofRules = listVariables(rules.flatMap(layer => listItems(layer.node).map(node => ({ ...layer, node }))))
  for (const [name] of ofRules) declared.delete(name)
  const rows = listRows(childAt(listAt(layers, 'parallel').at(-1)?.node, 'matrix'))
  const labels = new Set(scalarTextOf(environmentName?.node)?.match(/(?<=\$\{?)\w+/g))
  const matrix = { rows, isLabel: (name: string) => labels.has(name) }
  for (const name of new Set(rows.flatMap(row => [...row.keys()])))
    declared.set(name, readMatrixValue(matrix, name, `$${name}`, symbols))
  for (const [name, layer] of [...variables, ...ofRules]) {
    if (declared.get(name) !== undefined) continue
    const text = `${name}=${symbols.describe(expandVariable(name, layer, declared, run))}`
    run.passed.push({ title: 'a variable that depends on rules', text })
  }
  const scope = new Scope(symbols)
  for (const [name, layer] of declared) scope.set(name, expandVariable(name, layer, declared, run))
  scope.doubt(createOverrideTest(layers, roots, rules))
  for (const [name, value] of readPassed(listTriggers(roots, run), symbols)) scope.set(name, value)
  scope.set('PWD', ROOT)
  return scope
}

/** A dotenv report wins over a job's variables. A reference can stand for any variables, and `inherit` can drop them. */
function createOverrideTest(layers: readonly Layer[], roots: readonly Layer[], rules: readonly Layer[]) {
  const jobs = roots.flatMap(root => listJobEntries(root.node).map(([, node]) => node))
  const reports = jobs
    .filter(job => childAt(job, 'artifacts', 'reports', 'dotenv'))
    .map(describeNode)
    .join()
  const referenced = [...listAt(layers, 'variables'), ...rules]
    .flatMap(({ node }) => [node, ...listItems(node)])
    .flatMap(node => (node?.tag === '!reference' ? listAt(roots, ...listTexts(node).slice(0, 1)) : []))
  const isAnyName =
    listAt(layers, 'inherit', 'variables').length > 0 ||
    referenced.some(({ node }) => describeNode(node).includes('"variables"'))
  return (name: string) => isAnyName || reports.includes(`${name}=`)
}

/** The variables of a job that starts a child pipeline, and those of its own pipeline, win over the child's. */
function listTriggers(roots: readonly Layer[], run: Run): Caller[] {
  const name = fileNameOfPath(roots.at(-1)?.file.path ?? '')
  const parents = run.paths.files.files.filter(
    file => /\.ya?ml$/.test(file.path) && hasTrigger(file) && file.text().includes(name),
  )
  return parents.flatMap(file => {
    const { root } = parseJobFile(file)
    const jobs = listJobEntries(root).filter(([, job]) =>
      describeNode(childAt(job, 'trigger', 'include')).includes(name),
    )
    return jobs.map(([, job]) => {
      const entries = [root, job].flatMap(owner => listJobEntries(childAt(owner, 'variables')))
      run.inputs.add(file)
      run.passed.push({
        title: `the call from ${fileNameOfPath(file.path)}`,
        origin: locateText(file, 'trigger:'),
        text: entries.map(([key, node]) => key + describeNode(node)).join(),
      })
      return {
        words: [],
        variables: new Map(entries.map(([key, node]) => [key, scalarTextOf(node)?.match(/^[^$]*$/)?.[0]])),
      }
    })
  })
}

const hasTrigger = memoizeByObject((file: ChartFile) => !file.unreadReason && file.text().includes('trigger:'))

function runJob(job: readonly Layer[], roots: readonly Layer[], run: Run): void {
  const { symbols } = run
  const layers = listLayers(job, roots, symbols.budget)
  const inherited = listTexts(listAt(layers, 'inherit', 'default').at(-1)?.node)
  const hasDefaults = inherited.length === 0 || inherited.some(text => text === 'true' || text === 'before_script')
  const scripts = [
    listAt([...(hasDefaults ? [...roots, ...listAt(roots, 'default')] : []), ...layers], 'before_script'),
    listAt(layers, 'script'),
  ]
  const commands = scripts.flatMap(script => listCommands(script.at(-1), roots, symbols.budget))
  const shell = new Shell(run, createScope(layers, roots, run))
  for (const { file } of roots.slice(0, -1)) run.inputs.add(file)
  for (const command of commands) {
    const { node, file } = command
    if (node?.type !== 'scalar') continue
    const { offset } = parseJobFile(file)
    const code = interpolateInputs(node.text, command, run)
    shell.runScript(parseEmbeddedScript(code, file, { start: offset + node.start, end: offset + node.end }))
  }
}

/** A job that includes with `rules` define is one job for each of them, because they usually exclude each other. */
function listVersions(name: string, definitions: readonly Layer[], roots: readonly Layer[], file: ChartFile): Job[] {
  return [...new Set(definitions.map(({ condition }) => condition))].map(included => {
    const assume = (layer: Layer): Layer => (layer.condition === included ? { ...layer, condition: undefined } : layer)
    const job = definitions.map(assume).filter(({ condition }) => !condition)
    return { name: `${(included ?? file).path}@${name}`, evaluate: run => runJob(job, roots.map(assume), run) }
  })
}

export function listGitLabJobs(file: ChartFile, { files }: Paths): Job[] {
  if (listIncludedPaths(files).has(file.path)) return []
  const roots = listPipelineFiles(file, files).map(part => ({ ...part, node: parseJobFile(part.file).root }))
  const definitions = roots.flatMap(root => listJobEntries(root.node).map(([name, node]) => ({ ...root, name, node })))
  return [...Map.groupBy(definitions, ({ name }) => name)]
    .filter(([name]) => !KEYWORDS.test(name))
    .flatMap(([name, layers]) => listVersions(name, layers, roots, file))
}
