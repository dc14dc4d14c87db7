/**
 * Finds the requests that two versions of an audit policy log differently. A missing policy is treated as logging
 * nothing.
 */

import type { AuditChange } from '../../../api/diff.ts'
import type { Doubt } from '../../../api/doubt.ts'
import type { AuditOutcome } from '../../../api/explanation.ts'
import { mapVersions, type Suspect, VERSIONS } from '../../../objects/changes.ts'
import { hasEncryptedValues } from '../../../objects/object.ts'
import { toApiRequest } from '../../../request/model/normalize.ts'
import type { Compared, DiffDraft } from '../../contract/diff.ts'
import { chooseUnknownCause } from '../../contract/truth.ts'
import { toRecording } from '../../shared/recordings.ts'
import { buildExactAuditRule } from '../allow/exact-rule.ts'
import { readAcceptedAuditPolicy } from '../evaluate/accepted.ts'
import { LEVELS } from '../model/levels.ts'
import type { AuditPolicy } from '../model/model.ts'
import { readAuditPolicy } from '../model/read.ts'
import { describeOutcomeDetail, findOutcomeChanges, type OutcomeChange, withTypicalExamples } from './changes.ts'
import { markAuditDangers, UNLOGGED_DANGER } from './dangers.ts'

/**
 * Compares two versions of an audit policy, and returns example requests that are logged differently, each with the
 * edits that cause the difference. A missing policy counts as having no rules. Requests in `except` are ignored.
 */
export function diffAuditPolicies({ changes, except, ...compared }: Compared): DiffDraft {
  const objects = mapVersions(version => compared[version].objects[0])
  const version = objects.after ? 'after' : 'before'
  const object = objects[version]
  const minor = compared[version].context.version
  const isEncrypted = VERSIONS.some(side => objects[side] && hasEncryptedValues(objects[side]))
  const hasUnknownParts = isEncrypted || VERSIONS.some(side => objects[side]?.document.template)
  const isSameText = objects.before?.document.text === objects.after?.document.text
  if (!object || (hasUnknownParts ? isSameText : !changes.isChanged(version, object))) return {}
  const wholePolicy: Suspect = { version, object, path: object.path }
  const reportNotCompared = (doubt: Doubt) => ({
    notCompared: [{ ...doubt, subject: 'an audit policy', cause: changes.causes([wholePolicy])[0] }],
  })
  const unknownPartsNotice =
    hasUnknownParts &&
    reportNotCompared(isEncrypted ? { why: 'encrypted' } : { why: 'not-evaluated', about: 'its template code' })
  const [before, after] = VERSIONS.map(side =>
    objects[side]
      ? readAcceptedAuditPolicy(objects[side], minor)
      : readAuditPolicy({ ...object.root, entries: [] }, NO_FILE),
  )
  if (!before || !after)
    return (
      unknownPartsNotice ||
      reportNotCompared(
        after ? { why: 'invalid', about: 'the earlier version' } : { why: 'rejected', about: 'kube-apiserver' },
      )
    )
  // Excepted requests are masked by prepending rules with level None. Failed logins cannot be masked, because no rule
  // can match only them.
  const maskingRules = except.flatMap(request =>
    'verb' in request && request.user !== null ? buildExactAuditRule(request, 'None') : [],
  )
  const withMaskingRules = (policy: AuditPolicy) => ({ ...policy, rules: [...maskingRules, ...policy.rules] })
  const policies = [withMaskingRules(before), withMaskingRules(after)] as const
  const differences = findOutcomeChanges(...policies, minor)
  const changesWithDangers =
    differences && markAuditDangers(withTypicalExamples(differences, policies, minor), policies, after, minor)
  if (!changesWithDangers)
    return reportNotCompared({ why: 'over-limit', message: 'too many requests are logged differently' })
  const locateInVersions = (paths: readonly (Suspect['path'] | undefined)[]) =>
    VERSIONS.flatMap((side, i) =>
      objects[side] && paths[i] ? { version: side, object: objects[side], path: paths[i] } : [],
    )
  const settingLocations = ['omitStages', 'omitManagedFields'].flatMap(key =>
    locateInVersions([before, after].map(policy => [...policy.path, key])).reverse(),
  )
  const audit = changesWithDangers.map(change => {
    const [likeliestCause = wholePolicy, ...otherCauses] = locateInVersions(
      change.rules.map(rule => rule?.path),
    ).reverse()
    const detail = describeOutcomeDetail(change)
    const danger = objects.after ? change.danger : UNLOGGED_DANGER
    return {
      request: toApiRequest(change.request),
      ...mapVersions(side => toRecording(change[side])),
      logs: directionOf(change),
      ...(danger && { danger }),
      ...(detail && { detail }),
      ...(hasUnknownParts && { dependsOn: [chooseUnknownCause([objects.before, objects.after]).on] }),
      causes: changes.causes([likeliestCause, ...otherCauses, ...settingLocations]),
    }
  })
  return { audit, ...unknownPartsNotice }
}

const NO_FILE = { path: [], document: 0, kindLeftOut: false, isPart: false, complete: true }

function directionOf({ before, after }: OutcomeChange): AuditChange['logs'] {
  const levelOf = ({ level, events }: AuditOutcome) => (events?.length ? LEVELS.indexOf(level) : 0)
  const growth =
    levelOf(after) - levelOf(before) ||
    (after.events?.length ?? 0) - (before.events?.length ?? 0) ||
    Number(before.omitManagedFields) - Number(after.omitManagedFields)
  if (growth < 0) return 'less'
  return growth > 0 ? 'more' : 'other stages'
}
