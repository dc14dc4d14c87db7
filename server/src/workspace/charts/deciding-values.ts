/** Finds the policies that depend on values which an installer leaves unknown. An unknown image tag decides none. */

import { ROLES_AND_BINDINGS } from '../../analyzers/rbac/reads.ts'
import type { Doubt } from '../../api/doubt.ts'
import { listAnd, NAMES_LIMIT, shortenList } from '../../base/wording.ts'
import type { Gap, GapInput } from '../../cluster/gap.ts'
import { CONNECTION_POLICY_KINDS } from '../../cluster/network-policy-kinds.ts'
import { buildCallGraph, type CallGraph, type PlacedStatement } from '../../helm/analysis/call-graph.ts'
import type { ChartFile, Origin, ValuesLayer } from '../../helm/model/types.ts'
import type { Chart } from '../../helm/render/chart.ts'
import type { InstalledRelease, Unknown } from '../../installers/plan.ts'
import { spanOfPlace } from '../../yaml/locate.ts'
import { parseDocument } from '../../yaml/parse/parse-document.ts'
import { atEntry } from '../../yaml/path.ts'
import { elidePlaceholders } from '../../yaml/placeholder.ts'
import { formatFolderTitle } from '../files/paths.ts'
import {
  fileInput,
  findChangedInputKeys,
  groupInputsByKey,
  inputsOfValues,
  listUnknownKeys,
} from '../targets/gap-inputs.ts'
import { listAccessReaders } from './policy-lines.ts'
import { findFileKinds, listWrittenKinds } from './template-kinds.ts'
import type { UnknownValues } from './unknown-values.ts'

type ReleaseValues = Pick<InstalledRelease, 'values' | 'unknown'> & Partial<InstalledRelease>

const KIND_FAMILIES = [ROLES_AND_BINDINGS, CONNECTION_POLICY_KINDS, ['CSIDriver']]

/** `place` is the file that installs the chart. */
export function findDecidingValues(
  chart: Chart,
  { values, unknown, origin, placeholderSources = [] }: ReleaseValues,
  place: string,
): UnknownValues[] {
  const placeholderKeys = listUnknownKeys(inputsOfValues(values))
  if (placeholderKeys.length + unknown.length === 0) return []
  const graph = buildCallGraph(chart.loaded)
  const ofSources = unknown.map(source => ({
    title: `${source.title} in ${place}`,
    doubt: doubtOfUnknown(source),
    origin: source.origin ?? origin,
    kinds: [
      ...(source.keys ? listKinds(listAccessReaders(source.keys, graph), graph) : listKindsThatReadValues(graph)),
      ...(source.affectsAllObjects ? listAllKinds(chart) : []),
    ],
    // A diff then lists the change once, for the plan and for all of its releases.
    ownFields: source.isUnreadPart ? describeUnreadPart(source) : undefined,
  }))
  const ofPlaceholders = placeholderKeys.flatMap((key): UnknownValues | [] => {
    const sources = placeholderSources.filter(({ keys }) => keys?.includes(key) ?? true)
    const broken = sources.find(({ why }) => why !== undefined)
    const readers = listAccessReaders([key], graph)
    const kinds = listKinds(readers.filter(isMoreThanPrinted), graph)
    if (kinds.length === 0 && (readers.length === 0 || sources.length === 0)) return []
    return {
      title: `the unknown ${key} in ${place}`,
      doubt: doubtOfUnknown(broken ?? { title: `the value of ${key}` }),
      origin: broken?.origin ?? findOriginOfKey(key, values) ?? origin,
      kinds,
      ownFields: kinds.length === 0 && !broken ? describePrintedValue(sources) : undefined,
    }
  })
  // A source that changes no policy still excuses a template that fails without it.
  return [...ofSources, ...ofPlaceholders]
}

/** A placeholder that a policy only prints hides no object and excuses no failure. But a diff must compare its expression. */
const describePrintedValue = (sources: readonly Unknown[]): Partial<Gap> => ({
  cause: { type: 'unsupported' },
  isPrinted: true,
  inputs: inputsOfPlaceholders(sources),
})

/** Names a part of an installer that was not evaluated, and gives what a diff compares of it. */
export const describeUnreadPart = (part: Unknown): Pick<Gap, 'subject' | 'inputs' | 'isUnreadPart'> => ({
  subject: nameUnknown(part.title),
  isUnreadPart: true,
  inputs: [
    ...inputsOfUnknown([part]).map(input => ({ ...input, title: '' })),
    ...(part.otherFiles ?? []).map(file => ({ ...fileInput(file.path, file.path, file.text()), title: 'an input' })),
  ],
})

/** Next to an unknown value, a diff must watch the known values that policies read, because these may be off without it. */
export function inputsOfDecidingValues(
  chart: Chart,
  { values, unknown }: Pick<InstalledRelease, 'values' | 'unknown'>,
): GapInput[] {
  const graph = buildCallGraph(chart.loaded)
  const inputs = inputsOfValues(values)
  const topKeys = new Set(findChangedInputKeys([], inputs).map(key => key.replace(/\..*/, '')))
  const only = [...topKeys].filter(key => listAccessReaders([key], graph).length > 0)
  return [
    ...inputsOfUnknown(unknown.filter(({ isUnreadPart }) => !isUnreadPart)),
    ...inputs.map(input => ({ ...input, only })),
  ]
}

export const inputsOfUnknown = (unknown: readonly Unknown[]): GapInput[] =>
  unknown.map(({ title, text, origin, keys }) => ({
    name: title,
    title: title === origin?.file.path ? 'an input' : nameUnknown(title),
    keys,
    text,
    path: origin?.file.path,
    offset: origin?.start,
  }))

/** The edit can be in a constant next to the variable, so the keys say more than the variable's name. */
export const inputsOfPlaceholders = (sources: readonly Unknown[]): GapInput[] =>
  inputsOfUnknown(sources).map(input =>
    input.keys?.length ? { ...input, title: `the source of ${listAnd(shortenList(input.keys, NAMES_LIMIT))}` } : input,
  )

/** The title of a file is its path, which is absolute in the editor. */
export const nameUnknown = (name: string): string =>
  elidePlaceholders(/^(?:\/|[\w+.-]+:\/)/.test(name) ? formatFolderTitle(name) : name)

/** Keeps the sources of the placeholders that a role, a policy or a workload's identity reads. */
export function keepDecidingSources(chart: Chart, sources: readonly Unknown[]): Unknown[] {
  const graph = buildCallGraph(chart.loaded)
  return sources.filter(({ keys }) => !keys || listAccessReaders(keys, graph).length > 0)
}

export const doubtOfUnknown = ({ title, why, message }: Omit<Unknown, 'text'>): Doubt => ({
  why: why ?? 'unknown-value',
  about: nameUnknown(title),
  message,
})

/** Finds where the last layer that has a key sets it. A flag of a command has no place of its own. */
export function findOriginOfKey(key: string, layers: readonly ValuesLayer[]): Origin | undefined {
  const layer = layers.findLast(each => groupInputsByKey(inputsOfValues([each])).has(key))
  if (!layer || 'set' in layer) return undefined
  if ('root' in layer) return layer.originOf(key.split('.'))
  const { start, end } = spanOfPlace(parseDocument(layer.file.text()).root, atEntry(key.split('.')))
  return { file: layer.file, start, end }
}

/** A placeholder is a string. A condition takes it for true, and it cannot stand for a list or a map. */
const isMoreThanPrinted = ({ file, statement }: PlacedStatement): boolean =>
  statement.type !== 'action' ||
  statement.pipeline.slots.length > 0 ||
  /\b(?:to[A-Z]\w*|ternary|eq|ne|include|tpl)\b/.test(file.text().slice(statement.start, statement.end))

const listKinds = (readers: readonly PlacedStatement[], graph: CallGraph): string[] =>
  listFamilies(readers.flatMap(reader => [...graph.pathTo(reader).templates]))

const listKindsThatReadValues = (graph: CallGraph): string[] =>
  listFamilies(
    [...new Set(graph.statements.map(({ file }) => file))]
      .filter(file => file.text().includes('Values'))
      .filter(file => findFileKinds(file) || /^kind:/m.test(file.text())),
  )

const listAllKinds = ({ files }: Chart): string[] =>
  listFamilies(files.filter(file => file.path.includes('templates/') && /^kind:/m.test(file.text())))

/** A role and its binding only work together. A template of unknown kinds can print any. */
function listFamilies(templates: readonly ChartFile[]): string[] {
  const canPrint = (file: ChartFile, family: readonly string[]) => {
    const kinds = findFileKinds(file) ?? listWrittenKinds(file.text())
    return kinds.length === 0
      ? findFileKinds(file) === undefined
      : kinds.some(kind => kind === '' || family.includes(kind))
  }
  return KIND_FAMILIES.filter(family => templates.some(file => canPrint(file, family))).flat()
}
