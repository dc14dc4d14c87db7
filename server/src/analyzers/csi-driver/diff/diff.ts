/**
 * Describes how changes to CSIDrivers affect mounts. Objects are compared after defaulting, so writing out a default is
 * not a change.
 */

import type { DriverChange } from '../../../api/diff.ts'
import type { Doubt } from '../../../api/doubt.ts'
import { flatMapTask, type Task } from '../../../base/task.ts'
import { mapVersions, type Version } from '../../../objects/changes.ts'
import { canDifferFromText, hasEncryptedValues, type KubernetesObject } from '../../../objects/object.ts'
import type { ExplainContext } from '../../contract/context.ts'
import type { Compared, DiffDraft, EntryDraft } from '../../contract/diff.ts'
import { areModelsEqual } from '../../shared/compare-lists.ts'
import { formatLostModes, listDriverEffects } from '../analysis/effects.ts'
import { type DriverOf, driversByName, readDriverWithDefaults } from '../model/driver-of.ts'
import type { SpecField } from '../model/model.ts'
import { specFields } from '../model/schema.ts'
import { tokenLifetimeSeconds } from '../model/served.ts'
import { analyzeDriver } from '../validate/analyze.ts'
import { isImmutableDriverField } from '../validate/validate-changes.ts'
import { diffMounts } from './mounts.ts'

export function* diffDrivers(compared: Compared): Task<DiffDraft> {
  const byName = mapVersions(version => driversByName(compared[version].objects))
  const drafts = yield* flatMapTask([...new Set([...byName.after.keys(), ...byName.before.keys()])], name => {
    const { before, after } = mapVersions(version => byName[version].get(name)?.at(-1))
    const object = after ?? before
    const version = after ? 'after' : 'before'
    return object && compared.changes.isChanged(version, object)
      ? [changesOf(name, version, object, before, compared)]
      : []
  })
  drafts.push(diffMounts(compared))
  return {
    drivers: drafts.flatMap(draft => draft.drivers ?? []),
    notCompared: drafts.flatMap(draft => draft.notCompared ?? []),
  }
}

const REMOVED = 'Removed. PVC-backed volumes are mounted with the defaults, and inline volumes are not mounted.'

/**
 * Describes the changes to one CSIDriver. `object` is the new version, unless the driver was removed; `version` is then
 * "before". An entry with the field "" is about the whole driver.
 */
function changesOf(
  driverName: string,
  version: Version,
  object: KubernetesObject,
  oldObject: KubernetesObject | undefined,
  { changes, after: { context } }: Compared,
): DiffDraft {
  const causesAt = (...path: string[]) => changes.causes([{ version, object, path: [...object.path, ...path] }])
  const entry = (field: string, effect: string): EntryDraft<DriverChange> => {
    const causes = field ? causesAt('spec', field) : causesAt('metadata', 'name')
    return { driver: driverName, field, effect, mustRecreate: isImmutableDriverField(field, context.version), causes }
  }
  if (version === 'before') return { drivers: [entry('', REMOVED)] }
  const doubt = findDoubt(object, oldObject, context)
  if (doubt) return { notCompared: [{ ...doubt, cause: causesAt()[0] }] }
  const newDriver = readDriverWithDefaults(object, context)
  const oldDriver = oldObject && readDriverWithDefaults(oldObject, context)
  const effects = listDriverEffects(newDriver, context.version)
  if (!oldDriver) return { drivers: [entry('', ['New.', ...effects.map(({ words }) => words)].join(' '))] }
  const changedFields = (Object.keys(specFields) as SpecField[]).filter(
    field => !areModelsEqual(normalizeField(oldDriver, field), normalizeField(newDriver, field)),
  )
  const lostModes = formatLostModes(oldDriver, newDriver)
  const describeEffect = (field: string) =>
    (field === 'volumeLifecycleModes' && lostModes) || effects.find(({ fields }) => fields.includes(field))?.words
  return { drivers: changedFields.map(field => entry(field, describeEffect(field) ?? 'Has no effect now.')) }
}

function findDoubt(
  object: KubernetesObject,
  oldObject: KubernetesObject | undefined,
  context: ExplainContext,
): Doubt | undefined {
  const objects = oldObject ? [object, oldObject] : [object]
  if (objects.some(canDifferFromText))
    return objects.some(hasEncryptedValues)
      ? { why: 'encrypted' }
      : { why: 'not-evaluated', about: 'template code or invalid YAML' }
  if (analyzeDriver(object, context).rejected) return { why: 'rejected', about: 'kube-apiserver' }
  return oldObject && analyzeDriver(oldObject, context).rejected
    ? { why: 'invalid', about: 'the earlier version' }
    : undefined
}

/**
 * Normalizes a field for comparison. The order of tokenRequests is ignored. The order of volumeLifecycleModes matters,
 * because that list is immutable.
 */
const normalizeField = ({ stored }: DriverOf, field: SpecField): unknown =>
  field === 'tokenRequests'
    ? stored.tokenRequests.map(tokenRequest => `${tokenLifetimeSeconds(tokenRequest)} ${tokenRequest.audience}`).sort()
    : (stored[field] ?? false)
