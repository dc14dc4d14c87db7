import type { CandidateEdit, Denial } from '../../analyzers/contract/candidate-edit.ts'
import type { Task } from '../../base/task.ts'
import { formatKindAndName } from '../../objects/changes.ts'
import { findCauses } from '../../workspace/answers/mistakes.ts'
import { chooseFix } from '../../workspace/target-selection/admitted.ts'
import { mustWithholdFixes } from '../fix/half-item-guard.ts'
import type { EditScope } from './edit-scope.ts'

/** Puts the quick fixes of `check` first among the candidate edits, if errors in policies cause the denial. */
export function* withQuickFixes(denial: Denial, scope: EditScope): Task<Denial> {
  const fixable = scope
    .listMistakes()
    .filter(mistake => chooseFix(mistake) && !mustWithholdFixes(mistake.object, mistake.finding))
  const causes = yield* findCauses(fixable, function* (fixed) {
    yield
    return scope.findDenialWithout(fixed)?.key !== denial.key
  })
  const fixes = causes.flatMap(mistake => {
    const { object } = mistake
    const fix = chooseFix(mistake)
    return fix ? { object, changes: fix.changes, title: `${fix.title} (${formatKindAndName(object)})` } : []
  })
  if (fixes.length === 0) return denial
  const quickFix: CandidateEdit = {
    title: fixes.map(({ title }) => title).join('. '),
    edits: fixes,
    isQuickFix: true,
    correction: { mayClose: () => false },
  }
  return { ...denial, candidateEdits: [quickFix, ...denial.candidateEdits] }
}
