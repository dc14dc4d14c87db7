/** Turns the changes that were not compared into blocks: one for each changed file and reason. */

import { withPeriod } from '../../api/answer-notes.ts'
import type { NotCompared } from '../../api/diff.ts'
import { adviseOnDoubt, formatDoubtSentences } from '../../api/doubt.ts'
import { distinguishTargets } from '../../api/target-names.ts'
import { formatChange, joinChanges } from '../../api/uncompared-change.ts'
import { cutList, formatQuantity, listAnd, NAMES_LIMIT, PHRASES_LIMIT, shortenList } from '../../base/wording.ts'
import type { DraftBlock } from './blocks.ts'
import { distinct } from './blocks.ts'
import type { DraftLine } from './lines.ts'

export const BROKEN_TITLE = 'Broken by the change'

/** Blocks with the same reason follow each other, so that a report can print it once. The first one has the advice. */
export function draftOmissionBlocks(items: readonly NotCompared[], isForEditor: boolean): DraftBlock[] {
  const sorted = items.toSorted((a, b) => Number(b.isError === true) - Number(a.isError === true))
  return [...Map.groupBy(sorted, ({ isError, why }) => `${isError} ${why}`).values()].flatMap(ofReason => {
    const advice = adviseOnDoubt(ofReason[0].why, isForEditor)
    return [...Map.groupBy(groupByFile(ofReason), ofFile => toBlock(ofFile).doubt).values()].flatMap((alike, i) =>
      alike.map(ofFile => toBlock(ofFile, i === 0 ? advice : undefined)),
    )
  })
}

const groupByFile = (items: readonly NotCompared[]) =>
  Map.groupBy(items, ({ changedLine, why }) => `${why} ${changedLine?.uri}`).values()

/** Several targets can have the same change, and each can name other keys. */
const groupByChange = (items: readonly NotCompared[]) => [
  ...Map.groupBy(items, ({ change: { action, subject } }) => `${action} ${subject}`).values(),
]

/** "2 changes". Equal changes of several targets count once. */
export const countChanges = (items: readonly NotCompared[]): string =>
  formatQuantity([...groupByFile(items)].flatMap(groupByChange).length, 'change')

/** Further values, as in "infra@prod+unknown", or a single release, as in "helmfile.yaml:db", make no other environment. */
function listTargets(items: readonly NotCompared[]): string[] {
  const targets = new Set(items.map(({ target }) => target).filter(Boolean))
  return [...targets].filter(target => !targets.has(target.replace(/[+:][^+:]*$/, '')) || !/[+:]/.test(target))
}

function toBlock(items: readonly [NotCompared, ...NotCompared[]], advice?: string): DraftBlock {
  const [{ isError }] = items
  const targets = listTargets(items)
  const namesTargets = groupByChange(items).some(ofChange => listTargets(ofChange).length > 1)
  const affects = namesTargets ? [`Affects ${listAnd(shortenList(distinguishTargets(targets), NAMES_LIMIT))}.`] : []
  return {
    titles: isError ? [BROKEN_TITLE] : [],
    location: undefined,
    targets,
    lines: joinSubjects(groupByChange(items).map(toLine)).sort((a, b) => lineOf(a) - lineOf(b)),
    doubt: [...describeDoubts(items), ...(advice ? [advice] : []), ...affects].join(' '),
  }
}

/** One edited line can do the same to several charts. */
function joinSubjects(lines: readonly DraftLine[]): DraftLine[] {
  const groups = Map.groupBy(lines, line => JSON.stringify([lineOf(line), { ...line.omission?.change, subject: '' }]))
  return Array.from(groups.values(), ([first, ...others]) => {
    if (!first.omission || others.length === 0) return first
    const subjects = [first, ...others].flatMap(({ omission }) => omission?.change.subject ?? [])
    const change = { ...first.omission.change, subject: listAnd(shortenList(subjects, NAMES_LIMIT)) }
    const reasons = distinct([first, ...others].flatMap(line => line.reasons ?? []))
    return { ...first, text: formatChange(change), omission: { ...first.omission, change }, reasons }
  })
}

const lineOf = ({ omission }: DraftLine): number => omission?.changedLine?.range?.start.line ?? 0

function toLine(items: readonly [NotCompared, ...NotCompared[]]): DraftLine {
  // An item that names a key has the line of that key.
  const { changedLine } = items.find(({ change }) => change.version ?? change.setKeys ?? change.removedKeys) ?? items[0]
  const change = joinChanges([items[0].change, ...items.map(item => item.change)])
  return {
    sign: '?',
    text: formatChange(change),
    omission: { change, ...(changedLine && { changedLine }) },
    reasons: distinct(items.map(({ reason }) => reason)),
  }
}

function describeDoubts(items: readonly NotCompared[]): string[] {
  const current = items.filter(({ isInBaseline }) => !isInBaseline)
  const sentences = formatDoubtSentences(current.length > 0 ? current : items).map(withPeriod)
  const { shown, more } = cutList(sentences, PHRASES_LIMIT)
  return [...(current.length > 0 ? [] : ['Before the change:']), ...shown, ...(more ? [`${more} like that.`] : [])]
}
