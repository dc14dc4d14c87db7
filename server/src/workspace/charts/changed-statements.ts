/** The statements of a chart's templates that a change has touched, or that read a value which it has touched. */
import { diffArrays } from 'diff'
import { distinctBy } from '../../base/distinct-by.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { lastBefore } from '../../base/search.ts'
import { type CallGraph, callGraphOf, isControl, operandsIn, type PlacedStatement } from '../../helm/call-graph.ts'
import type { Chart } from '../../helm/chart.ts'
import type { CoverageGoal } from '../../helm/cover.ts'
import type { ChartFile } from '../../helm/types.ts'
import type { Span } from '../../yaml/tree.ts'
import { changedKeys, valuesText } from '../gap-inputs.ts'

/** The text of a file in the other version; undefined if it has none. */
export type CounterpartOf = (path: string) => string | undefined

/** Only those that can change an object which an answer reads. Downloaded charts have the values that they get. */
export function changedStatements(chart: Chart, counterpartOf: CounterpartOf): CoverageGoal[] {
  const isSource = ({ path, download }: ChartFile) => !download && /(?:^|\/)(?:templates\/|values\.yaml$)/.test(path)
  const changedFiles = chart.files.filter(file => isSource(file) && file.text() !== counterpartOf(file.path))
  if (changedFiles.length === 0) return []
  const graph = callGraphOf(chart.loaded)
  const edited = new Set(
    changedFiles.flatMap(file => statementsOnChangedLines(file, graph, counterpartOf(file.path) ?? '')),
  )
  const reading = changedFiles
    .filter(({ path }) => !path.includes('templates/'))
    .flatMap(file =>
      statementsReading(changedKeys([valuesText(file.text())], [valuesText(counterpartOf(file.path) ?? '')]), graph),
    )
  return [...new Set([...edited, ...reading])]
    .filter(target => canChangeAnswer(target, graph))
    .map(target => ({ target, needsBothBranches: edited.has(target) && guardsOldText(target, edited) }))
}

function statementsOnChangedLines(file: ChartFile, graph: CallGraph, counterpart: string): PlacedStatement[] {
  const statements = graph.statementsIn(file)
  if (statements.length === 0) return []
  const text = file.text()
  const spans = statements.map(({ statement }) => statement)
  const hasContentIn = ({ statement }: PlacedStatement, line: Span) =>
    /\S/.test(text.slice(Math.max(statement.start, line.start), Math.min(statement.end, line.end)))
  return changedLines(text, counterpart).flatMap(line => {
    const content = text.slice(line.start, line.end)
    if (/^\s*#(?!.*\{\{)/.test(content)) return []
    const first = Math.max(lastBefore(spans, line.start), 0)
    const onLine = statements.slice(first, lastBefore(spans, line.end) + 1)
    // "else" and "end" are not statements, but moving one changes the condition of its neighbors.
    const neighbor = /\{\{-?\s*(?:else|end)\b/.test(content) ? statements[first]?.parent?.control : undefined
    return [...onLine.filter(placed => hasContentIn(placed, line)), ...(neighbor ? [neighbor] : [])]
  })
}

/** Comparing takes the square of this. Beyond it more lines are covered than needed, so nothing is missed. */
const MOST_EDITS = 2_000

/** The lines of a text that its counterpart lacks. All count as changed if the two have too little in common. */
function changedLines(text: string, counterpart: string): Span[] {
  const lines = text.split('\n')
  const parts = diffArrays(counterpart.split('\n'), lines, { maxEditLength: MOST_EDITS }) ?? [
    { added: true, removed: false, value: lines },
  ]
  const changed: Span[] = []
  let start = 0
  for (const { added, value } of parts.filter(({ removed }) => !removed)) {
    for (const line of value) {
      if (added) changed.push({ start, end: start + line.length })
      start += line.length + 1
    }
  }
  return changed
}

/** A condition around new text alone has no effect while it is false. */
function guardsOldText({ statement }: PlacedStatement, edited: ReadonlySet<PlacedStatement>): boolean {
  if (!isControl(statement)) return false
  const editedStatements = statementsOf(edited)
  return [...statement.body, ...statement.otherwise].some(
    inner => !editedStatements.has(inner) && !(inner.type === 'text' && inner.text.trim() === ''),
  )
}

const statementsOf = memoizeByObject(
  (placed: ReadonlySet<PlacedStatement>) => new Set(Array.from(placed, ({ statement }) => statement)),
)

/** `keys` are paths with dots. Inside a "with", and after a variable, a template only names the end of a path. */
function statementsReading(keys: readonly string[], graph: CallGraph): PlacedStatement[] {
  const contains = (outer: string, inner: string) => `${inner}.`.startsWith(`${outer}.`)
  const fieldsIn = ({ statement }: PlacedStatement) => operandsIn(statement).map(({ fields }) => fields)
  const matchesOf = (fields: readonly string[]) => {
    const path = fields.slice(fields.indexOf('Values') + 1).join('.')
    if (!fields.includes('Values') || path === '') return []
    // The values of a subchart are below its name.
    return keys
      .flatMap(key => [key, key.replace(/^[^.]*\./, '')])
      .flatMap(key => (contains(path, key) || contains(key, path) ? key.slice(path.length + 1) : []))
  }
  const direct = graph.statements.flatMap(placed =>
    fieldsIn(placed)
      .flatMap(matchesOf)
      .map(rest => ({ placed, rest })),
  )
  const indirect = distinctBy(
    direct.filter(({ rest }) => rest !== ''),
    ({ placed, rest }) => `${placed.file.path} ${rest}`,
  ).flatMap(({ placed, rest }) =>
    graph
      .statementsIn(placed.file)
      .filter(later => fieldsIn(later).some(fields => fields.length > 0 && contains(fields.join('.'), rest))),
  )
  return [...direct.map(({ placed }) => placed), ...indirect]
}

function canChangeAnswer(target: PlacedStatement, graph: CallGraph): boolean {
  const { templates } = graph.pathTo(target)
  // Nothing includes its definition by name, so only its own text tells what it is for.
  if (templates.size === 0) return /\b(?:verbs|podSelector|roleRef|subjects):/.test(target.file.text())
  const contents = new Set(Array.from(templates, contentOf))
  return contents.has('policy') || (contents.has('workload') && isAtFieldOfWorkload(target))
}

const WORKLOAD_KINDS = /^(?:Pod|Deployment|StatefulSet|DaemonSet|ReplicaSet|Job|CronJob|Service|Namespace)$/

/** The most important thing that a template can print. */
const contentOf = memoizeByObject((template: ChartFile): 'policy' | 'workload' | 'nothing' => {
  const text = template.text()
  if (template.path.endsWith('NOTES.txt') || /["']?helm\.sh\/hook["']?: *["']?test[\w-]*["']? *$/m.test(text))
    return 'nothing'
  const written = Array.from(text.matchAll(/^kind: *(.*)/gm), ([, kind = '']) => kind.replace(/["'\s]/g, ''))
  const isPolicy = (kind: string) => /Role|NetworkPolicy|CSIDriver/.test(kind)
  if (written.length === 0 || written.some(isPolicy) || /^items:|audit\.k8s\.io/m.test(text)) return 'policy'
  if (written.some(kind => kind.includes('{{')))
    return /^(?:rules|roleRef):|podSelector:/m.test(text) ? 'policy' : 'workload'
  return written.some(kind => WORKLOAD_KINDS.test(kind)) ? 'workload' : 'nothing'
})

const ON_THE_WAY = /^(?:spec|template|metadata|jobTemplate|containers|initContainers|volumes)$/
const READ_BY_ANSWERS =
  /^(?:kind|name|namespace|labels|selector|ports|serviceAccount|serviceAccountName|hostNetwork|csi)$/

/**
 * Most of a workload is arguments, probes and the like. This is a heuristic: a template is not YAML, so the indentation of its
 * lines has to tell which field a statement is in.
 */
function isAtFieldOfWorkload({ file, statement }: PlacedStatement): boolean {
  const text = file.text()
  const lines = text.slice(statement.start, statement.end).split('\n')
  let offset = statement.start
  return lines.some(line => {
    const field = keysAround(text, offset).find(key => !ON_THE_WAY.test(key))
    offset += line.length + 1
    return line.trim() !== '' && (field === undefined || READ_BY_ANSWERS.test(field))
  })
}

/** The keys that contain the line at an offset, the outermost first. A condition counts for the line after it. */
function keysAround(text: string, offset: number): string[] {
  const lineStart = text.lastIndexOf('\n', offset - 1) + 1
  const conditions = /(?:[ \t]*\{\{-?\s*(?:if|else|with|range|end|\$\w+ :?=)[^\n]*\}\}[ \t\r]*\n)*[^\n]*/y
  conditions.lastIndex = lineStart
  const lines = text
    .slice(0, lineStart + (conditions.exec(text)?.[0].length ?? 0))
    .split('\n')
    .reverse()
  const keys: string[] = []
  let depth = Number.POSITIVE_INFINITY
  for (const [i, line] of lines.entries()) {
    const [, indent = '', key] = /^([ -]*)(?:([\w./-]+):(?:\s|$))?/.exec(line) ?? []
    const printedDepth =
      i === 0 && key === undefined ? Number(/indent (\d+)/.exec(line)?.[1] ?? indent.length) + 1 : undefined
    if (printedDepth !== undefined) depth = printedDepth
    if (key === undefined || indent.length >= depth) continue
    keys.unshift(key)
    depth = indent.length
    if (depth === 0) break
  }
  return keys
}
