/**
 * Accounts for each changed role, binding and network policy, so that "No change" does not rest on a comparison that
 * found nothing. Such an object must cause an entry, or be not compared, or else it is listed.
 */

import type { ChangedPolicy } from '../../analyzers/contract/diff.ts'
import { ROLES_AND_BINDINGS } from '../../analyzers/rbac/reads.ts'
import type { NotCompared } from '../../api/diff.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { memoize } from '../../base/memoize.ts'
import type { Cause, ObjectChanges, Version } from '../../objects/changes.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { readObjectName } from '../../workspace/targets/resource.ts'
import type { Path } from '../../yaml/path.ts'

/** What one comparison knows about the changed objects. */
export interface Findings {
  changes: ObjectChanges
  changedPolicies: readonly ChangedPolicy[]
  entryCauses: readonly Cause[]
  omissionCauses: readonly Cause[]
  describe(cause: Cause): Pick<NotCompared, 'target' | 'location'> & { reason: string }
}

/** Collects over all comparisons of a diff, because an object can have its effect in only one of them. */
export interface EffectTracker {
  add(findings: Findings): void
  /** A role or binding that only loses something is only listed if the diff would otherwise say "No change". */
  listWithoutEffect(isDiffEmpty: boolean): NotCompared[]
}

/** A changed object, or one new rule of it. */
interface Edit {
  source: string
  /** From the object's root. */
  path: Path
  onlyLoses: boolean
  item: NotCompared
}

export function createEffectTracker(): EffectTracker {
  const edits: Edit[] = []
  const causePathsIn = memoize((_source: string): Path[] => [])
  const hasEffect = ({ source, path }: Pick<Edit, 'source' | 'path'>) =>
    causePathsIn(source).some(causePath => overlaps(causePath, path))
  return {
    add({ changes, changedPolicies, entryCauses, omissionCauses, describe }) {
      for (const cause of new Set(entryCauses))
        causePathsIn(identifySource(cause, changes)).push(cause.at.path.slice(cause.object.path.length))
      for (const cause of omissionCauses) causePathsIn(identifySource(cause, changes)).push([])
      for (const policy of changedPolicies) {
        const { version, object } = policy
        const source = identifySource(policy, changes)
        const onlyLoses = version === 'before' && ROLES_AND_BINDINGS.includes(object.kind ?? '')
        for (const path of listEditedPaths(policy, changes).filter(path => !hasEffect({ source, path }))) {
          const [cause] = changes.causes([{ version, object, path: [...object.path, ...path] }])
          edits.push({ source, path, onlyLoses, item: { ...describe(cause), showsNoEffect: true } })
        }
      }
    },
    listWithoutEffect(isDiffEmpty) {
      const items = edits.filter(edit => !hasEffect(edit) && (isDiffEmpty || !edit.onlyLoses)).map(({ item }) => item)
      return distinctBy(items, ({ reason, location }) => `${reason} ${location?.uri}`)
    },
  }
}

/** Each new rule of an existing policy needs an entry of its own, so that a visible edit hides no other. */
const listEditedPaths = ({ version, object, rules }: ChangedPolicy, changes: ObjectChanges): readonly Path[] =>
  version === 'after' && rules.length > 0 && changes.counterpart(version, object) ? rules : [[]]

/** Identifies where an object is written, in the new version if it has one. A chart is compared in several namespaces. */
function identifySource(written: { version: Version; object: KubernetesObject }, changes: ObjectChanges): string {
  const object = (written.version === 'before' && changes.counterpart('before', written.object)) || written.object
  return JSON.stringify([object.uri, object.index, object.path, object.kind, readObjectName(object).name])
}

const overlaps = (a: Path, b: Path): boolean => a.every((step, i) => i >= b.length || step === b[i])
