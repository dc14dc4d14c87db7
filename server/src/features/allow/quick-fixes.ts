/** Offers the quick fixes of `check` as edits, if errors in policies decide a request. */

import type { CandidateEdit, Denial } from '../../analyzers/contract/candidate-edit.ts'
import { withPeriod } from '../../api/answer-notes.ts'
import { runSync, type Task } from '../../base/task.ts'
import { formatKindAndName } from '../../objects/changes.ts'
import { describeMistake, findCauses } from '../../workspace/answers/mistakes.ts'
import { chooseFix, type Mistake } from '../../workspace/target-selection/admitted.ts'
import { mustWithholdFixes } from '../fix/half-item-guard.ts'

export interface MistakeScope {
  /** Returns the denial for the question's first denied request, if these mistakes were fixed. */
  findDenialWithout(fixed: readonly Mistake[]): Denial | undefined
  /** The errors in policies, roles and bindings. */
  listMistakes(): readonly Mistake[]
}

/** Puts the quick fixes first among the candidate edits, if errors cause the denial. */
export function* withQuickFixes(denial: Denial, scope: MistakeScope): Task<Denial> {
  if (denial.candidateEdits.some(({ isQuickFix }) => isQuickFix)) return denial
  const causes = yield* findFixableCauses(denial, scope)
  if (causes.length === 0) return denial
  const quickFix = { ...toCandidateEdit(causes), correction: { mayClose: () => false } }
  return { ...denial, candidateEdits: [quickFix, ...denial.candidateEdits] }
}

/**
 * A connection that is only open because its policy has an error closes once that is fixed. So the error counts as its first
 * denial, and the search then adds the rule that is missing.
 */
export function findDenialOnceFixed(scope: MistakeScope): Denial | undefined {
  const causes = runSync(findFixableCauses(undefined, scope))
  const denial = causes.length > 0 ? scope.findDenialWithout(causes) : undefined
  if (!denial) return undefined
  const errors = causes.map(mistake => withPeriod(describeMistake(mistake))).join(' ')
  const advice = `${errors} The files only allow the connection because of that, so the edit fixes it.`
  const quickFix = { ...toCandidateEdit(causes), advice, correction: { mayClose: () => true } }
  return { key: `${denial.key} once fixed`, requests: denial.requests, candidateEdits: [quickFix] }
}

function findFixableCauses(denial: Denial | undefined, scope: MistakeScope): Task<readonly Mistake[]> {
  const fixable = scope
    .listMistakes()
    .filter(mistake => chooseFix(mistake) && !mustWithholdFixes(mistake.object, mistake.finding))
  return findCauses(fixable, function* (fixed) {
    yield
    return scope.findDenialWithout(fixed)?.key !== denial?.key
  })
}

function toCandidateEdit(mistakes: readonly Mistake[]): CandidateEdit {
  const fixes = mistakes.flatMap(mistake => {
    const { object } = mistake
    const fix = chooseFix(mistake)
    return fix ? { object, changes: fix.changes, title: `${fix.title} (${formatKindAndName(object)})` } : []
  })
  return { title: fixes.map(({ title }) => title).join('. '), edits: fixes, isQuickFix: true }
}
