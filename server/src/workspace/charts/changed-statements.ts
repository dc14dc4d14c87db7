/** The statements of a chart's templates that a change has touched, or that read a value which it has touched. */

import { diffArrays } from 'diff'
import { groupBy } from '../../base/group-by.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { findLastIndexBefore } from '../../base/search.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { mayHaveTokenSecret } from '../../cluster/account-use.ts'
import { WORKLOAD_KINDS } from '../../cluster/pod-places.ts'
import {
  buildCallGraph,
  type CallGraph,
  isControlStatement,
  listOperands,
  type PlacedStatement,
} from '../../helm/call-graph.ts'
import type { Chart } from '../../helm/chart.ts'
import {
  isBehindClusterCondition,
  onlyDecidesName,
  readsReleaseNameOrNamespace,
  readsUpgradeField,
} from '../../helm/cluster-conditions.ts'
import { findUndecidedStatements } from '../../helm/cluster-reads.ts'
import type { Coverage, CoverageGoal } from '../../helm/cover.ts'
import type { Statement } from '../../helm/template/parse.ts'
import type { ChartFile, Release } from '../../helm/types.ts'
import type { Span } from '../../yaml/tree.ts'
import { findChangedInputKeys, valuesTextInput } from '../gap-inputs.ts'
import { findPlainKinds } from './plain-documents.ts'
import { findTemplateKinds } from './template-kinds.ts'
import { isAtReadField, listFieldsAt } from './workload-fields.ts'

/** The text of a file in the other version; undefined if it has none. */
export type CounterpartOf = (path: string) => string | undefined

/** What a change of a chart has touched. */
export interface ChangedStatements {
  graph: CallGraph
  edited: ReadonlySet<PlacedStatement>
  /** Those that may read a changed value or file. */
  reading: readonly PlacedStatement[]
}

/** undefined if no file has changed. Changes of downloaded charts do not count. */
export function findChangedStatements(chart: Chart, counterpartOf: CounterpartOf): ChangedStatements | undefined {
  const changedFiles = chart.files.filter(
    file => !file.download && !file.path.endsWith('.tgz') && file.text() !== counterpartOf(file.path),
  )
  if (changedFiles.length === 0) return undefined
  const graph = buildCallGraph(chart.loaded)
  const counterpartText = (file: ChartFile) => counterpartOf(file.path) ?? ''
  const edited = new Set(changedFiles.flatMap(file => statementsOnChangedLines(file, graph, counterpartText(file))))
  const reading = changedFiles.flatMap(file => statementsReadingFile(file, counterpartText(file), graph))
  return { graph, edited, reading }
}

/** The statements that a change concerns, and that can print something which an answer reads. */
const listRelevantStatements = ({ graph, edited, reading }: ChangedStatements): PlacedStatement[] =>
  [...new Set([...edited, ...reading])].filter(targetStatement => canChangeAnswer(targetStatement, graph))

const isInPolicy = (targetStatement: PlacedStatement, graph: CallGraph): boolean =>
  listContents(targetStatement, graph).has('policy')

/** Whether an edited statement has to be compared with each of its possible results. */
function canDecide(targetStatement: PlacedStatement, { graph, edited }: ChangedStatements): boolean {
  if (!edited.has(targetStatement)) return false
  return isControlStatement(targetStatement.statement)
    ? guardsOldText(targetStatement, edited)
    : isInPolicy(targetStatement, graph)
}

/** The statements that a diff has to run. */
export function listCoverageGoals(changed: ChangedStatements): CoverageGoal[] {
  const { graph } = changed
  const targetStatements = listRelevantStatements(changed)
  // A new rule can be without effect in a Role, and dangerous in the ClusterRole that a value makes of it.
  const inPolicies = targetStatements.filter(targetStatement => isInPolicy(targetStatement, graph))
  const templates = new Set(inPolicies.flatMap(targetStatement => [...graph.pathTo(targetStatement).templates]))
  const choosingKind = [...templates].flatMap(template => statementsChoosingKind(template, graph))
  return [
    ...targetStatements.map(targetStatement => ({
      targetStatement,
      needsBothBranches: canDecide(targetStatement, changed),
    })),
    ...choosingKind.map(targetStatement => ({ targetStatement, needsBothBranches: true, isOptional: true })),
  ]
}

/** The statements that ask whether the release is an upgrade, in the templates that a change concerns. */
export function listUpgradeReads(changed: ChangedStatements): PlacedStatement[] {
  const { graph } = changed
  const templatesOf = (placed: PlacedStatement) => [...graph.pathTo(placed).templates]
  const concerned = new Set(listRelevantStatements(changed).flatMap(templatesOf))
  return graph.statements.filter(
    placed => readsUpgradeField(placed.statement) && templatesOf(placed).some(template => concerned.has(template)),
  )
}

/**
 * The changed statements that decide access, but that no values can get compared, because they depend on the cluster or on
 * the release. `unreached` are the statements for which no values were found.
 */
export function listStatementsBeyondValues(
  changed: ChangedStatements,
  unreached: readonly PlacedStatement[],
): PlacedStatement[] {
  const { graph } = changed
  const comparingName = listRelevantStatements(changed).filter(
    targetStatement =>
      canDecide(targetStatement, changed) && isInPolicy(targetStatement, graph) && comparesRelease(targetStatement),
  )
  const guarded = unreached.filter(
    targetStatement =>
      listAccessSites(targetStatement, graph).length > 0 && isBehindClusterCondition(targetStatement, graph),
  )
  return [...comparingName, ...guarded]
}

/** The places in templates where a statement prints a part of a policy, or the identity of a workload. */
export const listAccessSites = (targetStatement: PlacedStatement, graph: CallGraph): PlacedStatement[] =>
  [...graph.pathTo(targetStatement).callSites].filter(canDecideAccess)

const getStatementText = ({ file, statement }: PlacedStatement): string =>
  file.text().slice(statement.start, statement.end)

const COMPARING_FUNCTION = /^(?:eq|ne|has\w*|contains|get|index|regexMatch)$/

/** Whether code asks under which name or in which namespace the chart is installed. No value can set that, so only one of its cases is rendered. */
const comparesRelease = ({ statement }: PlacedStatement): boolean =>
  readsReleaseNameOrNamespace(statement) &&
  !onlyDecidesName(statement) &&
  listOperands(statement).some(operand => operand.type === 'function' && COMPARING_FUNCTION.test(operand.name))

/**
 * The places where a change together with something that is read from the cluster decides a policy, or the account or
 * the labels of a workload. It renders the release with its own values and with those of the coverage.
 */
export function* findPlacesDecidedByCluster(
  changed: ChangedStatements,
  chart: Chart,
  release: Release,
  { renderings }: Coverage,
): Task<PlacedStatement[]> {
  const { graph, edited, reading } = changed
  if (edited.size + reading.length === 0) return []
  const written = unwrapStatements(new Set(graph.statements))
  const changes = {
    edited: unwrapStatements(edited),
    reading: unwrapStatements(new Set(reading)),
    renderedBothWays: unwrapStatements(new Set(listUpgradeReads(changed))),
    isWritten: (statement: Statement) => written.has(statement),
  }
  const results = yield* mapTask([[], ...renderings.map(({ set }) => set)], set => {
    const values = [...release.values, ...set.map(argument => ({ set: argument }))]
    return findUndecidedStatements(chart.loaded, { ...release, values }, changes, chart.budget)
  })
  if (results.includes(undefined)) return listRelevantStatements(changed)
  return graph.statements.filter(
    placed =>
      placed.definition === undefined &&
      results.some(undecided => undecided?.has(placed.statement)) &&
      canDecideAccess(placed),
  )
}

/** Charts choose the version of an API by what the cluster serves. That changes no access. */
const FIELDS_WITHOUT_ACCESS = ['apiVersion', 'annotations']

/** The fields of a workload that say who it is. */
const IDENTITY_FIELDS = ['kind', 'namespace', 'labels', 'selector', 'serviceAccount', 'serviceAccountName']

/** Whether a statement of a template, or the branches of a condition, print a policy or the identity of a workload. */
function canDecideAccess(placed: PlacedStatement): boolean {
  const { file, statement } = placed
  const span = { start: statement.start, end: findEnd(statement) }
  const text = file.text()
  const next = text.indexOf('\n---', span.end)
  const documents = text.slice(text.lastIndexOf('\n---', span.start) + 1, next < 0 ? text.length : next)
  const content = canStartDocument(placed) ? 'policy' : classifyText(documents)
  if (content === 'nothing' || file.path.endsWith('NOTES.txt')) return false
  const fields = listFieldsAt(file, span)
  // A condition without text of its own can end a loop, or set a variable.
  if (content === 'policy')
    return fields.length === 0 || fields.some(field => !FIELDS_WITHOUT_ACCESS.includes(field ?? ''))
  return fields.some(field => field === undefined || IDENTITY_FIELDS.includes(field))
}

/** The span of a condition ends before its branches. */
function findEnd(statement: Statement): number {
  const last = isControlStatement(statement) ? (statement.otherwise.at(-1) ?? statement.body.at(-1)) : undefined
  return last ? findEnd(last) : statement.end
}

/** The code on a line with "kind:", and the conditions with such a line in both of their branches. */
function statementsChoosingKind(template: ChartFile, graph: CallGraph): PlacedStatement[] {
  const text = template.text()
  const hasKind = (branch: readonly Statement[]) =>
    branch.some(inner => inner.type === 'text' && /^kind:/m.test(inner.text))
  return graph.statementsIn(template).filter(({ statement }) => {
    if (statement.type === 'text') return false
    const isOnKindLine = text.startsWith('kind:', text.lastIndexOf('\n', statement.start) + 1)
    return isOnKindLine || (isControlStatement(statement) && hasKind(statement.body) && hasKind(statement.otherwise))
  })
}

/**
 * The statements of a chart that may read a file which is not a template. A template can read the values, and with
 * .Files any other file of its chart.
 */
function statementsReadingFile(file: ChartFile, counterpart: string, graph: CallGraph): PlacedStatement[] {
  if (graph.statementsIn(file).length > 0) return []
  if (/(?:^|\/)values\.yaml$/.test(file.path))
    return statementsReading(
      findChangedInputKeys([valuesTextInput(file.text())], [valuesTextInput(counterpart)]),
      graph,
    )
  const readsFiles = ({ statement }: PlacedStatement) =>
    listOperands(statement).some(({ fields }) => fields.includes('Files'))
  return graph.statements.filter(readsFiles)
}

/**
 * The template statements on the lines that differ from `counterpart`, the other version of the file. YAML comments do
 * not count.
 */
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
    const first = Math.max(findLastIndexBefore(spans, line.start), 0)
    const onLine = statements.slice(first, findLastIndexBefore(spans, line.end) + 1)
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
  if (!isControlStatement(statement)) return false
  const editedStatements = unwrapStatements(edited)
  return [...statement.body, ...statement.otherwise].some(
    inner => !editedStatements.has(inner) && !(inner.type === 'text' && inner.text.trim() === ''),
  )
}

const unwrapStatements = memoizeByObject(
  (placed: ReadonlySet<PlacedStatement>) => new Set(Array.from(placed, ({ statement }) => statement)),
)

/**
 * The statements that may read one of these values. `keys` are paths with dots. Inside a "with", and after a variable,
 * a template only names the end of a path.
 */
function statementsReading(keys: readonly string[], graph: CallGraph): PlacedStatement[] {
  // The values of a subchart are below its name.
  const changed = new Set(keys.flatMap(key => [key, key.replace(/^[^.]*\./, '')]))
  const restsByPrefix = groupBy(
    [...changed].flatMap(key =>
      listKeyPrefixes(key.split('.')).map(prefix => ({ prefix, rest: key.slice(prefix.length + 1) })),
    ),
    ({ prefix }) => prefix,
  )
  const fieldsIn = ({ statement }: PlacedStatement) => listOperands(statement).map(({ fields }) => fields)
  const valuesIn = (placed: PlacedStatement) =>
    fieldsIn(placed).flatMap(fields => (fields.includes('Values') ? [fields.slice(fields.indexOf('Values') + 1)] : []))
  const isChanged = (path: readonly string[]) =>
    restsByPrefix.has(path.join('.')) || listKeyPrefixes(path).some(prefix => changed.has(prefix))

  const direct = graph.statements.filter(placed => valuesIn(placed).some(isChanged))
  const indirect = [...groupBy(direct, ({ file }) => file)].flatMap(([file, readers]) => {
    const paths = new Set(readers.flatMap(valuesIn).map(path => path.join('.')))
    const rests = [...paths].flatMap(path => restsByPrefix.get(path) ?? [])
    const relative = new Set(rests.flatMap(({ rest }) => listKeyPrefixes(rest.split('.'))))
    return graph
      .statementsIn(file)
      .filter(placed => fieldsIn(placed).some(fields => fields.length > 0 && relative.has(fields.join('.'))))
  })
  return [...direct, ...indirect]
}

/** ["a", "b"] to "a" and "a.b". */
const listKeyPrefixes = (steps: readonly string[]): string[] => steps.map((_, i) => steps.slice(0, i + 1).join('.'))

/** A heuristic for a helper that no template includes by name: it matters if it has a key of a role, binding or policy. */
const HELPER_POLICY_KEY = /\b(?:verbs|podSelector|roleRef|subjects)["']?:/

/**
 * Whether a statement can affect an object that an answer reads. A heuristic on the text of the templates that reach a
 * statement. It errs on the side of "yes".
 */
function canChangeAnswer(targetStatement: PlacedStatement, graph: CallGraph): boolean {
  if (
    targetStatement.statement.type === 'text' &&
    /^kind:.*(?:Role|NetworkPolicy)/m.test(getStatementText(targetStatement))
  )
    return true
  const contents = listContents(targetStatement, graph)
  // Nothing includes its definition by name, so only a computed name or "tpl" can run it.
  if (contents.size === 0) return HELPER_POLICY_KEY.test(getStatementText(targetStatement))
  if (contents.has('policy') || canStartDocument(targetStatement)) return true
  return contents.has('workload') && isAtReadField(targetStatement.file, targetStatement.statement)
}

const listContents = (targetStatement: PlacedStatement, graph: CallGraph) =>
  new Set(Array.from(graph.pathTo(targetStatement).templates, classifyContent))

/**
 * Whether a statement can print a further YAML document. What is printed at the start of a line, and is not indented,
 * can be any further object.
 */
function canStartDocument(targetStatement: PlacedStatement): boolean {
  const { file, statement, definition } = targetStatement
  const prints = statement.type === 'template' || (statement.type === 'action' && statement.pipeline.slots.length === 0)
  const isAtLineStart = statement.start === 0 || file.text()[statement.start - 1] === '\n'
  const isHarmless = /indent +[1-9]|\b(?:fail|required)\b/.test(getStatementText(targetStatement))
  return prints && definition === undefined && isAtLineStart && !isHarmless && !file.path.endsWith('NOTES.txt')
}

type Content = 'policy' | 'workload' | 'nothing'

const classifyContent = memoizeByObject(
  (template: ChartFile): Content => (template.path.endsWith('NOTES.txt') ? 'nothing' : classifyText(template.text())),
)

const ACTION = /\{\{.*?(?:\}\}|$)/gs

/** The most important thing that some documents of a template can print. One that hides its kind can be a policy. */
function classifyText(text: string): Content {
  const kinds = findTemplateKinds(text)
  const hidesKind = text
    .replace(ACTION, '')
    .split(/^---/m)
    .some(document => findPlainKinds(document) === undefined)
  const isPolicy = (kind: string) => /Role|NetworkPolicy|CSIDriver/.test(kind)
  if (mayHaveTokenSecret(text)) return 'policy'
  if (!kinds || hidesKind || kinds.some(isPolicy) || text.includes('audit.k8s.io')) return 'policy'
  return kinds.some(kind => [...WORKLOAD_KINDS, 'Service', 'Namespace'].includes(kind)) ? 'workload' : 'nothing'
}
