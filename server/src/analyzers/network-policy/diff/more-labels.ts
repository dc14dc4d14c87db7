/**
 * A placeholder pod only has the labels of one selector, but a real pod can have more. This file finds the changes that
 * need a second selector: a new egress rule for "task=nightly" to a server that only admits "made-by=scheduler".
 */
import { memoize, once } from '../../../base/memoize.ts'
import type { Task } from '../../../base/task.ts'
import { mapVersions } from '../../../objects/changes.ts'
import { SIDES, type TrafficSide } from '../evaluate/selection.ts'
import { type EndClass, listPoliciesOfBothVersions } from './ends.ts'
import { findPortChange, type PortChange } from './port-changes.ts'
import { type Comparison, changeBetween, decideInBothVersions, hasChangedPolicy, type Row } from './rows.ts'
import { listSelectorPods, type UnseenPod } from './unseen-pods.ts'

/** The pods whose policies changed, and one of their peers. */
type Pair = readonly [selectedEnd: EndClass, peer: EndClass]

/**
 * Finds one example row for each edit that causes none of `rows`, because the other side's policies deny the
 * connection. Labels are only combined for these edits, so other diffs get no longer.
 */
export function* findRowsWithMoreLabels(
  ends: readonly EndClass[],
  rows: readonly Row[],
  comparison: Comparison,
): Task<Row[]> {
  const causesOf = memoize(({ suspects: [first, ...others] }: PortChange) =>
    first ? comparison.changes.causes([first, ...others]) : [],
  )
  const reportedCauses = once(() => new Set(rows.flatMap(({ change }) => causesOf(change))))
  const isReported = (change: PortChange) => causesOf(change).some(cause => reportedCauses().has(cause))
  const selectors = once(() => listSelectorPods(listPoliciesOfBothVersions(comparison)))
  const variantsOf = memoize((end: EndClass) =>
    isFromSelector(end) ? selectors().flatMap(selector => addSelectorLabels(end, selector) ?? []) : [],
  )
  const placeholders = ends.filter(isFromSelector)
  const examples: Row[] = []
  for (const selectedEnd of ends.filter(end => hasChangedPolicy(end, comparison))) {
    const peers = isFromSelector(selectedEnd) ? ends : placeholders
    for (const side of SIDES)
      for (const peer of peers) {
        const change = findOneSidedChange([selectedEnd, peer], side, comparison)
        if (!change || isReported(change) || changeBetween(...toDirection([selectedEnd, peer], side), comparison))
          continue
        const pairs = [
          ...variantsOf(selectedEnd).map((variant): Pair => [variant, peer]),
          ...variantsOf(peer).map((variant): Pair => [selectedEnd, variant]),
        ]
        const example = findExample(pairs, side, comparison)
        if (!example || isReported(example.change)) continue
        examples.push(example)
        for (const cause of causesOf(example.change)) reportedCauses().add(cause)
      }
    yield
  }
  return examples
}

const isFromSelector = ({ members }: EndClass): boolean => members.every(({ selects }) => selects)

/** Orders a pair as source and destination. */
const toDirection = ([selectedEnd, peer]: Pair, side: TrafficSide): [from: EndClass, to: EndClass] =>
  side === 'egress' ? [selectedEnd, peer] : [peer, selectedEnd]

/** Compares the decisions of one side, as if the other side had the same policies. */
function findOneSidedChange(pair: Pair, side: TrafficSide, comparison: Comparison): PortChange | undefined {
  const decisions = decideInBothVersions(side, ...toDirection(pair, side), comparison)
  return findPortChange(decisions, decisions)
}

function findExample(pairs: readonly Pair[], side: TrafficSide, comparison: Comparison): Row | undefined {
  for (const pair of pairs) {
    const change = changeBetween(...toDirection(pair, side), comparison)
    if (change?.side === side) return { selectedEnd: pair[0], change, pods: [pair[1]], isHypothetical: true }
  }
  return undefined
}

/** Returns the placeholder with the labels of a second selector, or undefined if they add nothing or conflict. */
function addSelectorLabels(end: EndClass, selector: Required<UnseenPod>): EndClass | undefined {
  const [member] = end.members
  if (!member?.selects || selector.selects(end.after)) return undefined
  const title = `${member.title} that are also ${selector.pod.title}`
  const pods = mapVersions(version => ({
    ...end[version],
    title,
    labels: new Map([...end[version].labels, ...selector.pod.labels]),
  }))
  const matchesBoth = member.selects(pods.after) && selector.selects(pods.after)
  return matchesBoth ? { ...end, ...pods, members: [{ title, pod: pods.after }] } : undefined
}
