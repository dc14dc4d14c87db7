/** Finds the label that a selector misspells. */
import { isLabelKey, isLabelValue } from '../../../../kubernetes/names.ts'
import { editDistance, findNearestWord } from '../../../../kubernetes/nearest.ts'
import { type LabelSelector, type Labels, meetsRequirement } from '../../../../objects/selectors.ts'
import type { Change } from '../../../../yaml/change.ts'
import type { Path } from '../../../../yaml/path.ts'

export type Label = readonly [key: string, value: string]

/** The one label that keeps a selector from matching, and the label that was probably meant. */
export interface LabelTypo {
  at: Path
  written: Label
  meant: Label
}

/** "app: web" */
export const formatLabelEntry = ([key, value]: Label): string => `${key}: ${value}`

export function writeTypoCorrection({ at, written, meant: [key, value] }: LabelTypo): Change {
  return written[0] === key ? { op: 'set', path: at, value } : { op: 'rename', path: at, to: key }
}

export function withoutTypo(selector: LabelSelector, { written, meant }: LabelTypo): LabelSelector {
  const labels = Array.from(selector.matchLabels, label => (label[0] === written[0] ? meant : label))
  return { ...selector, matchLabels: new Map(labels) }
}

/**
 * Whether a typo is one edit in a word without digits. Words that differ more are usually different names, such as
 * "docker" and "worker".
 */
export function isSingleTypo({ written, meant }: LabelTypo): boolean {
  const part = written[0] === meant[0] ? 1 : 0
  return !/\d/.test(written[part]) && editDistance(written[part], meant[part], 1) !== undefined
}

/**
 * Finds a typo in one key or value of a selector, given a candidate label set that meets all other conditions. A typo
 * of one edit (`isSingleTypo`) takes precedence.
 */
export function findLabelTypo(selector: LabelSelector, candidates: Iterable<Labels>): LabelTypo | undefined {
  let firstTypo: LabelTypo | undefined
  for (const labels of candidates) {
    for (const selectorLabel of selector.matchLabels) {
      const [key, value] = selectorLabel
      if (labels.get(key) === value || !meetsOtherConditions(selector, key, labels)) continue
      const intendedLabel = findSimilarLabel(selectorLabel, labels)
      const typo = intendedLabel && {
        at: [...selector.path, 'matchLabels', key],
        written: selectorLabel,
        meant: intendedLabel,
      }
      if (typo && isSingleTypo(typo)) return typo
      firstTypo ??= typo
    }
  }
  return firstTypo
}

function findSimilarLabel([key, value]: Label, labels: Labels): Label | undefined {
  const actualValue = labels.get(key)
  if (actualValue !== undefined) {
    const isSimilar = !isVariant(value, actualValue) && findNearestWord(value, [actualValue]) !== undefined
    return isSimilar && isLabelValue(actualValue) ? [key, actualValue] : undefined
  }
  const keys = [...labels.keys()].filter(labelKey => labels.get(labelKey) === value && isLabelKey(labelKey))
  const similarKey = findNearestWord(key, keys)
  return similarKey === undefined ? undefined : [similarKey, value]
}

/** "team-a" and "team-b", "db1" and "db2": similar names that differ on purpose. */
function isVariant(firstName: string, secondName: string): boolean {
  if (firstName.replace(/\d/g, '') === secondName.replace(/\d/g, '')) return true
  const a = firstName.split(/[-_.]/)
  const b = secondName.split(/[-_.]/)
  if (a.length !== b.length || a.length < 2) return false
  return a.every((part, i) => part === b[i] || (part.length <= SHORT && (b[i] ?? '').length <= SHORT))
}

const SHORT = 3

/** Whether the labels meet all conditions except the label `key`. */
function meetsOtherConditions({ matchLabels, matchExpressions }: LabelSelector, key: string, labels: Labels): boolean {
  for (const [otherKey, value] of matchLabels) if (otherKey !== key && labels.get(otherKey) !== value) return false
  return matchExpressions.every(requirement => meetsRequirement(labels, requirement))
}
