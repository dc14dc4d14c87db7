/**
 * Makes sure that a diff mentions every role, binding and network policy that changed. If such an object causes no
 * reported effect, and is not listed as not compared, it is listed with the reason "no-effect".
 */

import type { ChangedPolicy, DiffDraft } from '../../analyzers/contract/diff.ts'
import { ROLES_AND_BINDINGS } from '../../analyzers/rbac/reads.ts'
import type { Diff, NotCompared } from '../../api/diff.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import type { Cause, ObjectChanges, Version, Versions } from '../../objects/changes.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { readObjectName } from '../../workspace/targets/resource.ts'
import type { Path } from '../../yaml/path.ts'
import type { ChangedGap } from './changed-gaps.ts'
import { findHidingGaps } from './hidden-objects.ts'
import type { Variant } from './inputs/comparison.ts'
import type { createClusterLocator } from './locate.ts'
import { isEmptyDiff } from './merge.ts'
import type { Omission } from './omissions/omission.ts'
import { fromDraft, toNotCompared } from './omissions/omission.ts'
import { isInvalidManifest } from './uncompared-files.ts'

/** The result of one comparison, before it has ranges. */
interface ComparisonResult {
  drafts: readonly DiffDraft[]
  variant: Variant | undefined
  changes: ObjectChanges
  gaps: readonly ChangedGap[]
  omissions: readonly { cause: Cause }[]
  /** The files of the compared targets. */
  paths: Omission['paths']
  locator: Pick<ReturnType<typeof createClusterLocator>, 'targetOf' | 'locationOf'>
}

/** Collects over all comparisons of a diff, because an object can have its effect in only one of them. */
export interface EffectTracker {
  add(result: ComparisonResult): void
  /** A role or binding that only loses something is only listed if the diff would otherwise say "No change". */
  listWithoutEffect(diff: Diff): NotCompared[]
}

/** A changed object, or one new rule of it. */
interface Edit {
  source: string
  /** From the object's root. */
  path: Path
  onlyLoses: boolean
  item: Omission
}

export function createEffectTracker(snapshots: Versions<Snapshot>): EffectTracker {
  const edits: Edit[] = []
  const causePathsBySource = new Map<string, Path[]>()
  function recordCause(source: string, path: Path): void {
    const paths = causePathsBySource.get(source) ?? []
    paths.push(path)
    causePathsBySource.set(source, paths)
  }
  const hasEffect = ({ source, path }: Pick<Edit, 'source' | 'path'>) =>
    (causePathsBySource.get(source) ?? []).some(causePath => overlaps(causePath, path))

  function add({ drafts, variant, changes, gaps, omissions, paths, locator }: ComparisonResult): void {
    const entries = drafts.flatMap(({ permissions = [], connections = [] }) => [...permissions, ...connections])
    for (const cause of new Set(entries.flatMap(({ causes }) => causes)))
      recordCause(identifySource(cause, changes), cause.at.path.slice(cause.object.path.length))
    for (const { cause } of [...omissions, ...gaps]) if (cause) recordCause(identifySource(cause, changes), [])
    // A what-if with entries is already in the report, so its other changes are not listed.
    if (variant?.isWhatIf && entries.length > 0) return
    const changedPolicies = drafts.flatMap(draft => draft.findChangedPolicies?.() ?? [])
    for (const policy of changedPolicies.filter(policy => findHidingGaps(policy, gaps, changes).length === 0)) {
      const { version, object } = policy
      const source = identifySource(policy, changes)
      const onlyLoses = version === 'before' && ROLES_AND_BINDINGS.includes(object.kind ?? '')
      for (const path of listEditedPaths(policy, changes).filter(path => !hasEffect({ source, path }))) {
        const [cause] = changes.causes([{ version, object, path: [...object.path, ...path] }])
        const item = fromDraft({ cause, why: 'no-effect' }, changes, locator.locationOf)
        edits.push({ source, path, onlyLoses, item: { ...item, target: locator.targetOf(cause.object), paths } })
      }
    }
  }

  function listWithoutEffect(diff: Diff): NotCompared[] {
    const items = edits
      .filter(edit => !hasEffect(edit) && (isEmptyDiff(diff) || !edit.onlyLoses))
      .map(({ source, path, item }) => (hasEffect({ source, path: [] }) ? withRuleName(item, path) : item))
    return distinctBy(
      items.filter(item => !isInInvalidFile(item, snapshots)),
      ({ change, location }) => `${change.subject} ${location?.uri}`,
    ).map(item => toNotCompared({ ...item, reason: item.change.subject }, snapshots))
  }

  return { add, listWithoutEffect }
}

/** Names the rule at `path`, for a policy whose other rules have an effect: "ingress rule 2 of NetworkPolicy shop/db". */
function withRuleName(item: Omission, path: Path): Omission {
  const [list, index] = path.slice(-2)
  return { ...item, change: { ...item.change, subject: `${list} rule ${Number(index) + 1} of ${item.change.subject}` } }
}

/** Whether an item is in a file with invalid YAML, which is already listed as not compared. */
function isInInvalidFile({ location }: Omission, snapshots: Versions<Snapshot>): boolean {
  const file = location && snapshots.after.files.get(location.uri)
  return file !== undefined && isInvalidManifest(file, snapshots)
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
