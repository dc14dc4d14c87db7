/** Finds the changed lines of a chart that belong to a role, binding, network policy or CSIDriver, or name a workload's account. */

import { isChartNotes } from '../../base/file-names.ts'
import { memoize, memoizeByObject } from '../../base/memoize.ts'
import type { CallGraph, PlacedStatement } from '../../helm/analysis/call-graph.ts'
import { isControlStatement } from '../../helm/analysis/call-graph.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import { INSTALLER_ANNOTATION } from '../../objects/installer-annotations.ts'
import type { Span } from '../../yaml/tree.ts'
import type { ChangedStatements } from './changed-statements.ts'
import { createDocumentReader, findSpanWithBranches, listContents, POLICY_KIND } from './statement-relevance.ts'
import { findTemplateKinds, listWrittenKinds } from './template-kinds.ts'
import { findValueReaders, onlyOpensMap } from './value-readers.ts'
import { isNeverReadKey, listFieldsAt } from './workload-fields.ts'

/** A statement, and where its change starts. */
export interface PolicyLine {
  placed: PlacedStatement
  offset?: number | undefined
}

/** Lists the edited statements of policies, and those that read another changed file. */
export function listEditedPolicyLines({ graph, editedLines, fileReaders }: ChangedStatements): PolicyLine[] {
  const edited = editedLines.flatMap(line =>
    line.statements
      .filter(placed => isInPolicyField(placed, graph, placed.statement.type === 'text' ? line : undefined))
      .map(placed => ({ placed, offset: line.start })),
  )
  return [...edited, ...fileReaders.filter(placed => isInPolicyField(placed, graph)).map(placed => ({ placed }))]
}

/** Lists the statements of policies that may read one of these values. */
export function listPolicyReaders(keys: readonly string[], graph: CallGraph): PolicyLine[] {
  const keepInPolicies = (readers: readonly PlacedStatement[]) =>
    readers.filter(each => isInPolicyField(each, graph) || printsObjects(each))
  // Most changed values have no such reader, and one search for all keys shows that.
  if (keepInPolicies(findValueReaders(keys, graph)).length === 0) return []
  return keys.flatMap(key =>
    keepInPolicies(findValueReaders([key], graph))
      .filter(reader => !onlyOpensMap(reader, key, graph))
      .map(placed => ({ placed })),
  )
}

/** Like `listPolicyReaders`, but a helper that workloads use too also counts, such as that for the name of an account. */
export const listAccessReaders = (keys: readonly string[], graph: CallGraph): PlacedStatement[] =>
  keys.flatMap(createAccessReaderFinder(graph))

/** Each release of a chart asks for the same keys. */
const createAccessReaderFinder = memoizeByObject((graph: CallGraph) =>
  memoize((key: string) =>
    findValueReaders([key], graph)
      .filter(reader => printsObjects(reader) || isInPolicyField(reader, graph) || canPrintIntoPolicy(reader, graph))
      .filter(reader => !onlyOpensMap(reader, key, graph)),
  ),
)

/** Whether a template only prints objects from values, such as extraObjects. They can be of any kind. */
const printsObjects = ({ file, definition }: PlacedStatement): boolean =>
  definition === undefined && !isChartNotes(file.path) && !/^kind:|\b(?:include|template) "/m.test(file.text())

/**
 * Lists the calls of undefined helpers that can print into a policy, if a changed value is probably meant for their library:
 * the chart does not read it, or it overrides a name, as in the charts of `helm create`.
 */
export function listLibraryCalls(keys: readonly string[], graph: CallGraph): PolicyLine[] {
  const isForLibrary = (key: string) =>
    key.endsWith('Override') || (!isNeverReadKey(key) && findValueReaders([key], graph).length === 0)
  if (!keys.some(isForLibrary)) return []
  const definitions = new Set(graph.statements.map(({ definition }) => definition))
  const callsLibrary = ({ file, statement }: PlacedStatement) =>
    statement.type !== 'text' &&
    [...file.text().slice(statement.start, statement.end).matchAll(HELPER_CALL)].some(
      ([, name]) => !definitions.has(name),
    )
  return graph.statements
    .filter(placed => callsLibrary(placed) && canPrintIntoPolicy(placed, graph))
    .map(placed => ({ placed }))
}

const HELPER_CALL = /\b(?:include|template) +"([^"]+)"/g

const canPrintIntoPolicy = (placed: PlacedStatement, graph: CallGraph): boolean =>
  listCallSites(placed, graph).some(site => isInPolicyDocument(site) && printsAccess(site))

const listCallSites = (placed: PlacedStatement, graph: CallGraph) => [...graph.pathTo(placed).callSites]

/** A helper that workloads use too, such as that for a chart's name, does not count unless it has a policy's kind. */
function isInPolicyField(placed: PlacedStatement, graph: CallGraph, line?: Span): boolean {
  if (placed.definition === undefined || isInPolicyDocument(placed, line)) return printsAccess(placed, line)
  const callSites = listCallSites(placed, graph)
  const decidesAccess = (site: PlacedStatement) => printsAccess(site) || hasActiveMetadata(placed, line)
  return (
    !listContents(placed, graph).has('workload') &&
    callSites.some(site => isInPolicyDocument(site) && decidesAccess(site))
  )
}

const DESCRIPTIVE_FIELDS = ['apiVersion', 'annotations', 'labels']

function printsAccess(placed: PlacedStatement, line?: Span): boolean {
  if (!isInPolicyDocument(placed, line))
    return listFieldsAt(placed.file, line ?? placed.statement).join() === 'serviceAccountName'
  const span = line ?? findSpanWithBranches(placed.statement)
  const fields = listFieldsAt(placed.file, span)
  return (
    fields.length === 0 ||
    fields.some(field => !DESCRIPTIVE_FIELDS.includes(field ?? '')) ||
    hasActiveMetadata(placed, span)
  )
}

/** Whether a label or annotation does something: it aggregates a ClusterRole, or an installer obeys it. */
function hasActiveMetadata({ file, statement }: PlacedStatement, { start, end }: Span = statement): boolean {
  const text = file.text().slice(file.text().lastIndexOf('\n', start) + 1, end)
  return /aggregate/i.test(text) || INSTALLER_ANNOTATION.test(text)
}

export function isInPolicyDocument({ file, statement, definition }: PlacedStatement, line?: Span): boolean {
  if (!mayHavePolicy(file)) return false
  const span = line ?? (isControlStatement(statement) ? findSpanWithBranches(statement) : statement)
  return definition === undefined ? hasPolicyKindAround(file, span) : hasPolicyKind(findDefinitionAround(file, span))
}

const hasPolicyKindAround = createDocumentReader(hasPolicyKind)

function hasPolicyKind(text: string): boolean {
  const listedKinds = /^items:/m.test(text) ? (text.match(/^[ -]+kind:.*/gm) ?? []) : []
  return [...(findTemplateKinds(text) ?? listWrittenKinds(text)), ...listedKinds].some(kind => POLICY_KIND.test(kind))
}

const mayHavePolicy = memoizeByObject(
  (file: ChartFile) => POLICY_KIND.test(file.text()) || /^kind:.*\{\{/m.test(file.text()),
)

function findDefinitionAround(file: ChartFile, { start }: Span): string {
  const text = file.text()
  const next = text.indexOf('define "', start)
  return text.slice(Math.max(text.lastIndexOf('define "', start), 0), next < 0 ? undefined : next)
}
