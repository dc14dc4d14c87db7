import type { Workload } from '../../../cluster/workload.ts'
import { isLabelKey, isLabelValue } from '../../../kubernetes/names.ts'
import { findNearestWord } from '../../../kubernetes/nearest.ts'
import { type LabelSelector, type Labels, meetsRequirement, selectsAll } from '../../../objects/selectors.ts'
import type { Change } from '../../../yaml/change.ts'
import type { Path } from '../../../yaml/path.ts'
import type { PolicyContext } from '../policy-context.ts'
import { isExclusion } from './covers.ts'

/** What a selector nearly matches. Otherwise, other files or operators may create its pods. */
type UnmatchedSelector =
  /** It has the labels in this workload's own metadata, which its pods do not have. */
  { owner: Workload; near?: undefined } | { owner?: undefined; near: NearLabel }

/** For workloads in these namespaces. undefined if the selector matches one, or nearly matches none. */
export function findUnmatchedSelector(
  selector: LabelSelector,
  namespaces: readonly string[],
  { lookup, cluster }: PolicyContext,
): UnmatchedSelector | undefined {
  if (selector.incomplete || selectsAll(selector)) return undefined
  // A selector that only excludes labels matches nearly every workload's own metadata.
  if (selector.matchLabels.size === 0 && selector.matchExpressions.every(isExclusion)) return undefined
  const known = namespaces.filter(name => cluster.workloadsIn(name).length > 0)
  if (known.length === 0 || known.some(name => cluster.workloadsIn(name).some(({ incomplete }) => incomplete)))
    return undefined
  if (known.some(name => lookup.workloads(name, selector).length > 0)) return undefined
  const owner = known.flatMap(name => lookup.owners(name, selector)).find(({ kind }) => kind !== 'Pod')
  if (owner) return { owner }
  // A gap can have pods with similar labels, but hardly pods with the labels of another workload.
  if (known.some(lookup.hasIncomplete)) return undefined
  const near = findLabelTypo(selector, labelsIn(known, cluster))
  return near && { near }
}

function* labelsIn(namespaces: readonly string[], { workloadsIn }: PolicyContext['cluster']) {
  for (const name of namespaces) for (const { labels } of workloadsIn(name)) yield labels
}

export type Label = readonly [key: string, value: string]

/** The one label that keeps a selector from matching, and the label that was probably meant. */
export interface NearLabel {
  at: Path
  written: Label
  meant: Label
  /** "app: web" */
  suggestion: string
  change: Change
}

/** A typo in one key or value, while one of the sets meets all other conditions. */
export function findLabelTypo(selector: LabelSelector, candidates: Iterable<Labels>): NearLabel | undefined {
  for (const labels of candidates) {
    for (const [key, value] of selector.matchLabels) {
      if (labels.get(key) === value || !othersHold(selector, key, labels)) continue
      const typo = slipIn(selector.path, key, value, labels)
      if (typo) return typo
    }
  }
  return undefined
}

function slipIn(path: Path, key: string, value: string, labels: Labels): NearLabel | undefined {
  const at = [...path, 'matchLabels', key]
  const written: Label = [key, value]
  const had = labels.get(key)
  if (had !== undefined) {
    if (!isLabelValue(had) || isVariant(value, had) || findNearestWord(value, [had]) === undefined) return undefined
    return { at, written, meant: [key, had], suggestion: `${key}: ${had}`, change: { op: 'set', path: at, value: had } }
  }
  const keys = [...labels]
    .filter(([labelKey, its]) => its === value && isLabelKey(labelKey))
    .map(([labelKey]) => labelKey)
  const suggestion = findNearestWord(key, keys)
  return suggestion === undefined
    ? undefined
    : {
        at,
        written,
        meant: [suggestion, value],
        suggestion: `${suggestion}: ${value}`,
        change: { op: 'rename', path: at, to: suggestion },
      }
}

/** "team-a" and "team-b", "db1" and "db2": similar names that differ on purpose. */
function isVariant(firstName: string, secondName: string): boolean {
  if (firstName.replace(/\d/g, '') === secondName.replace(/\d/g, '')) return true
  const [a, b] = [firstName.split(/[-_.]/), secondName.split(/[-_.]/)]
  if (a.length !== b.length || a.length < 2) return false
  return a.every((part, i) => part === b[i] || (part.length <= SHORT && (b[i] ?? '').length <= SHORT))
}

const SHORT = 3

/** Whether the labels meet all conditions except the label `key`. */
function othersHold({ matchLabels, matchExpressions }: LabelSelector, key: string, labels: Labels): boolean {
  for (const [otherKey, value] of matchLabels) if (otherKey !== key && labels.get(otherKey) !== value) return false
  return matchExpressions.every(requirement => meetsRequirement(labels, requirement))
}
