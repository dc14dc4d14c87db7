/**
 * Finds the line of a change that a reviewer should look at. Values reach a chart through YAML, HCL, templates and flags, so
 * the edited lines are searched by their text. That only chooses a link, and decides no result.
 */

import type { ChangedLine } from '../../../api/diff.ts'
import type { Range } from '../../../api/text.ts'
import { memoize, memoizeByObject, once } from '../../../base/memoize.ts'
import type { Version, Versions } from '../../../objects/changes.ts'
import { mapVersions, VERSIONS } from '../../../objects/changes.ts'
import type { EditedLine } from '../../../workspace/files/changed-lines.ts'
import { listEditedLines } from '../../../workspace/files/changed-lines.ts'
import type { Snapshot } from '../../../workspace/snapshot/snapshot.ts'
import { splitLines } from '../../../yaml/lines.ts'
import { findChangedFiles, isFileUnchanged } from '../inputs/changed-files.ts'

/** A file that probably has the change, and the 0-based line at which its part starts. */
export interface LineHint {
  path: string
  line?: number | undefined
  version?: Version | undefined
}

export interface LineSearch {
  /** The likeliest comes first. */
  hints: readonly LineHint[]
  /** The further files of the target. */
  paths?: readonly ReadonlySet<string>[] | undefined
  /** The changed key: "rbac.create". */
  key?: string | undefined
  /** The kind of the changed object. A further file that names it, such as a patch, comes first. */
  kind?: string | undefined
  isRemoval?: boolean | undefined
}

interface KeyedLine extends EditedLine {
  /** The keys above it and its own, by indentation: ".spec.values.rbac.create." */
  keys: string
}

/** How well a line fits the key, from the best fit to none. */
const FITS = {
  path: ({ keys, text }: KeyedLine, key: string) => keys.includes(`.${key}.`) || hasWord(text, key),
  word: ({ text }: KeyedLine, key: string) => hasWord(text, key.replace(/.*\./, '')),
  variable: ({ text }: KeyedLine, name: string) => hasWord(text, name),
  none: () => true,
}

const hasWord = (text: string, word: string): boolean => text.includes(word) && text.split(/[^\w./-]+/).includes(word)

const SEARCH_ORDER = [
  ['hinted', 'path'],
  ['hinted', 'word'],
  ['further', 'path'],
  ['hinted', 'variable'],
  ['further', 'variable'],
  ['hinted', 'none'],
  ['further', 'word'],
  ['further', 'none'],
] as const

/** Returns the first hint as it is, if none of the files has changed. */
export function findChangedLine(search: LineSearch, snapshots: Versions<Snapshot>): ChangedLine | undefined {
  const { hints, paths = [], key, kind } = search
  const { linesOf, changedPaths } = indexChanges(snapshots)
  const hasKind = (path: string) =>
    Number(Boolean(kind && snapshots.after.project().fileAt(path)?.text().includes(kind)))
  const further = once(() =>
    changedPaths()
      .filter(path => paths.some(set => set.has(path)))
      .sort((a, b) => hasKind(b) - hasKind(a))
      .map((path): LineHint => ({ path })),
  )
  const variables = once(() => listVariablesOfKey(search, snapshots.after))
  for (const [files, fit] of SEARCH_ORDER.filter(([, fit]) => key || fit === 'none'))
    for (const hint of files === 'hinted' ? hints : further()) {
      const lines = linesOf(hint.path).filter(line =>
        (fit === 'variable' ? variables() : [key ?? '']).some(name => FITS[fit](line, name)),
      )
      const line = chooseLine(lines, hint, search.isRemoval === true)
      if (line) return toChangedLine({ path: hint.path, ...positionOf(line) }, snapshots)
    }
  return hints[0] && toChangedLine(hints[0], snapshots)
}

/** Lists the variables in the key's value, as in `create: ${RBAC}`. Their definition may be the line that has changed. */
function listVariablesOfKey({ hints, key = '' }: LineSearch, snapshot: Snapshot): string[] {
  return hints
    .flatMap(({ path }) => splitLines(snapshot.project().fileAt(path)?.text() ?? ''))
    .filter(line => hasWord(line, key.replace(/.*\./, '')))
    .flatMap(line => line.match(/(?<=\$\{)\w+/g) ?? [])
}

const positionOf = ({ isRemoved, before, after }: EditedLine) =>
  isRemoved ? ({ line: before, version: 'before' } as const) : ({ line: after, version: 'after' } as const)

/** Takes the first line from the hint on. Of a line that was replaced, that is its new text. */
function chooseLine(lines: readonly EditedLine[], { line = 0, version = 'after' }: LineHint, isRemoval: boolean) {
  const removed = lines.filter(({ isRemoved }) => isRemoved)
  const candidates = isRemoval && removed.length > 0 ? removed : lines
  const nearest = candidates.find(candidate => candidate[version] >= line) ?? candidates.at(-1)
  if (isRemoval || !nearest?.isRemoved) return nearest
  return (
    lines.find(({ isRemoved, after }) => !isRemoved && after >= nearest.after && after <= nearest.after + 2) ?? nearest
  )
}

function toChangedLine({ path, line, version = 'after' }: LineHint, snapshots: Versions<Snapshot>): ChangedLine {
  const uri = snapshots[version].project().fileAt(path)?.uri ?? path
  return { uri, range: rangeOfLine(line ?? 0), ...(version === 'before' && { isRemoved: true }) }
}

export const rangeOfLine = (line: number): Range => ({ start: { line, character: 0 }, end: { line, character: 0 } })

const indexChanges = memoizeByObject((snapshots: Versions<Snapshot>) => ({
  changedPaths: once(() => [
    ...new Set(VERSIONS.toReversed().flatMap(version => findChangedFiles(snapshots, version).map(({ path }) => path))),
  ]),
  linesOf: memoize((path: string): KeyedLine[] => {
    if (isFileUnchanged(path, snapshots)) return []
    const lines = mapVersions(version => splitLines(snapshots[version].project().fileAt(path)?.text() ?? ''))
    const keys = mapVersions(version => listKeysOfLines(lines[version]))
    return listEditedLines(lines.before, lines.after).map(line => ({
      ...line,
      keys: (line.isRemoved ? keys.before[line.before] : keys.after[line.after]) ?? '',
    }))
  }),
}))

/** A key of YAML, JSON or HCL at the start of a line. */
const KEY = /^([\s-]*)["']?([^\s"':=#{}]+)["']? *[:=]/

function listKeysOfLines(lines: readonly string[]): string[] {
  const parents: { indent: number; keys: string }[] = []
  return lines.map(text => {
    const [, indent, key] = KEY.exec(text) ?? []
    if (indent === undefined) return parents.at(-1)?.keys ?? ''
    while ((parents.at(-1)?.indent ?? -1) >= indent.length) parents.pop()
    const keys = `${parents.at(-1)?.keys ?? '.'}${key}.`
    parents.push({ indent: indent.length, keys })
    return keys
  })
}
