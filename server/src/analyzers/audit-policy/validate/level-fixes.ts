import { findNearestWord } from '../../../kubernetes/nearest.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { deref } from '../../../yaml/fields.ts'
import type { Path } from '../../../yaml/path.ts'
import type { Node } from '../../../yaml/tree.ts'
import { correctItemFix, isListed, removeListItem, type TextList } from '../../shared/lists.ts'
import { LEVELS, STAGES } from '../model/levels.ts'

/** Words for "do not log"; most of them are false in YAML. */
const NOT_RECORDED = new Set(['off', 'no', 'n', 'false', '0', 'never', 'nothing', 'disabled'])

/**
 * Finds the level or stage that is closest to a word. Both lists are searched together, so that the level
 * RequestResponse is not mistaken for a misspelled stage.
 */
export function suggestLevelOrStage(word: string): { level?: string; stage?: string } {
  const suggestion = findNearestWord(word.trim(), [...LEVELS, ...STAGES])
  if (suggestion === undefined) return {}
  return LEVELS.some(level => level === suggestion) ? { level: suggestion } : { stage: suggestion }
}

/** For an invalid item of omitStages: the intended stage, or every stage that is not listed as a choice. */
export function invalidStageFixes(list: TextList, index: number): FixPlan[] {
  const word = list.items[index] ?? ''
  const { level, stage } = suggestLevelOrStage(word)
  if (level) return [{ title: `Remove "${word}"`, changes: removeListItem(list, index) }]
  if (stage) return correctItemFix(list, index, [stage])
  return STAGES.filter(validStage => !isListed(list, validStage))
    .flatMap(validStage => correctItemFix(list, index, [validStage]))
    .map(fix => ({ ...fix, preferred: false }))
}

/** For an invalid level at `path`: the intended level, or every level as a choice. */
export function invalidLevelFixes(written: string | Node | undefined, path: Path): FixPlan[] {
  const text = typeof written === 'string' ? written : textOfScalar(written)
  if (text === undefined) return []
  const word = text.trim()
  const suggestion = NOT_RECORDED.has(word.toLowerCase()) ? 'None' : suggestLevelOrStage(word).level
  const set = (level: string, preferred: boolean): FixPlan => ({
    title: `Change to "${level}"`,
    preferred,
    changes: [{ op: 'set', path, value: level }],
  })
  // Reports show only the first fix, so None goes last.
  const choices = [...LEVELS.filter(level => level !== 'None'), 'None']
  return suggestion === undefined ? choices.map(level => set(level, false)) : [set(suggestion, true)]
}

function textOfScalar(node: Node | undefined): string | undefined {
  const resolved = deref(node)
  return resolved?.type === 'scalar' ? resolved.text : undefined
}
