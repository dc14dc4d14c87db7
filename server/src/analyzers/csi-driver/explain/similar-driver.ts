/**
 * Finds the CSIDriver that a volume probably means. A volume without a CSIDriver is valid, so only a similar name shows
 * the mistake.
 */

import { findNearestWord } from '../../../kubernetes/nearest.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { type ExplanationDraft, withNotes } from '../../contract/explanation.ts'
import { quoteIfNeeded } from '../../shared/quoting.ts'

/** Shorter words tell the drivers of one vendor apart, such as "ebs" and "efs". */
const SHORTEST_MISSPELLED_WORD = 4

/** Finds the name that differs from `driver` only by a prefix or by typos. */
export function findSimilarDriver(driver: string, names: readonly string[]): string | undefined {
  if (hasPlaceholder(driver)) return undefined
  const differsByPrefix = (name: string) => name.endsWith(`.${driver}`) || driver.endsWith(`.${name}`)
  return names.find(name => !hasPlaceholder(name) && (differsByPrefix(name) || differsByTypos(driver, name)))
}

/** Compares word by word, because "disk.csi.example.com" and "file.csi.example.com" are also close as a whole. */
function differsByTypos(driver: string, name: string): boolean {
  const [words = [], otherWords = []] = [driver, name].map(text => text.split(/[.-]/))
  return words.length === otherWords.length && words.every((word, i) => isSameOrTypo(word, otherWords[i] ?? ''))
}

const isSameOrTypo = (word: string, otherWord: string): boolean =>
  word === otherWord ||
  (Math.max(word.length, otherWord.length) >= SHORTEST_MISSPELLED_WORD &&
    findNearestWord(word, [otherWord]) !== undefined)

/** Names both drivers, and takes the tick from the answer. A mount that fails anyway keeps its reason. */
export function withSimilarDriver(answer: ExplanationDraft, driver: string, similarDriver: string): ExplanationDraft {
  if (answer.kind !== 'csi-driver') return answer
  const text = `The volume's driver ${quoteIfNeeded(driver)} has no CSIDriver, but ${quoteIfNeeded(similarDriver)} has one`
  if (answer.outcome.published === false) return { ...answer, reason: () => withNotes(answer.reason(), text) }
  const dependsOn = [`whether the cluster has the driver ${quoteIfNeeded(driver)}`, ...answer.outcome.dependsOn]
  return { ...answer, reason: () => ({ text }), outcome: { ...answer.outcome, published: 'depends', dependsOn } }
}
