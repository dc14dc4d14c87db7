import type { FixPlan } from '../../../../yaml/change.ts'
import type { Path } from '../../../../yaml/path.ts'
import { levelOfAuditRule } from '../../evaluate/evaluate.ts'
import type { AuditPolicy, AuditRule } from '../../model/model.ts'

/** Whether the rule logs events at all. Unknown levels are reported elsewhere. */
export function isLoggingRule(rule: AuditRule): boolean {
  const level = levelOfAuditRule(rule)
  return level !== undefined && level !== 'None'
}

/** Returns the path of `stage` in the rule's omitStages, with the policy's omitStages as a fallback. */
export function findOmittedStagePath(
  policy: AuditPolicy,
  rule: AuditRule | undefined,
  stage: string,
): Path | undefined {
  const owner = [rule, policy].find(ruleOrPolicy => ruleOrPolicy?.omitStages.includes(stage))
  return owner && [...owner.path, 'omitStages', owner.omitStages.indexOf(stage)]
}

/** Returns a fix that removes a stage from the owner's omitStages, or the whole list if it would be empty. */
export function removeOmittedStageFix(
  owner: { path: Path; omitStages: string[] },
  stage: string,
  preferred: boolean,
): FixPlan {
  const listPath = [...owner.path, 'omitStages']
  const stageIndexes = owner.omitStages.flatMap((name, i) => (name === stage ? [i] : []))
  const emptiesList = stageIndexes.length === owner.omitStages.length
  const changes = emptiesList
    ? [{ op: 'remove' as const, path: listPath }]
    : stageIndexes.reverse().map(i => ({ op: 'remove' as const, path: [...listPath, i] }))
  return { title: `Remove ${stage} from omitStages`, preferred, changes }
}
