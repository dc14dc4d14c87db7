/** Lists the changed resources of Terraform that no installation has an instance of. The users of a module can turn them on. */

import type { NotCompared } from '../../api/diff.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { groupBy } from '../../base/group-by.ts'
import type { Task } from '../../base/task.ts'
import { readWorkloadAccount } from '../../cluster/account-use.ts'
import type { GapInput } from '../../cluster/gap.ts'
import { mapVersions, otherVersion, type Version, type Versions } from '../../objects/changes.ts'
import type { InstalledDeclaration } from '../../workspace/installed/find-plans.ts'
import { isDecidingKind, readManifestObjects } from '../../workspace/installed/installed-manifests.ts'
import { getClusterPart } from '../../workspace/snapshot/cluster.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { findChangedInputKeys } from '../../workspace/targets/gap-inputs.ts'
import { lineAt, lineStartsOf } from '../../yaml/lines.ts'
import { describeUncomparedLine } from './undecided-lines.ts'

/** What a disabled resource would mean for access. */
interface Effect {
  resource: InstalledDeclaration
  /** The resource is new or edited if no other in the other version has it. */
  signature: string
  inputs: GapInput[]
}

export function* listDisabledResources(snapshots: Versions<Snapshot>): Task<NotCompared[]> {
  const declared = {
    before: (yield* snapshots.before.targets()).declarations,
    after: (yield* snapshots.after.targets()).declarations,
  }
  const enabled = [...declared.before, ...declared.after].filter(({ disabled }) => !disabled)
  const enabledIds = new Set(enabled.map(({ id }) => id))
  const effects = mapVersions(version =>
    declared[version]
      .filter(({ id }) => !enabledIds.has(id))
      .flatMap(resource => findEffect(resource, snapshots[version]) ?? []),
  )
  const changed = [...findChanged('after', effects), ...findChanged('before', effects)]
  const { nameOf } = snapshots.after
  return distinctBy(changed, ({ id }) => id).map(({ origin: { file, start }, plan }) => ({
    target: nameOf(plan),
    ...describeUncomparedLine(`${nameOf(file.path)}:${lineAt(lineStartsOf(file.text()), start) + 1}`, 'isOff'),
  }))
}

/** Returns undefined for an object that decides no request. Of a workload, only the account and the labels count. */
function findEffect(resource: InstalledDeclaration, snapshot: Snapshot): Effect | undefined {
  const { id, definition, disabled } = resource
  if (!disabled) return undefined
  if ('fingerprint' in disabled)
    return { resource, signature: definition, inputs: [{ name: 'block', text: disabled.fingerprint }] }
  const objects = readManifestObjects(disabled, snapshot.project())?.map(({ object }) => object)
  if (!objects || objects.some(isDecidingKind)) {
    const { content, unknown } = disabled
    const fileText = 'file' in content ? content.file.text() : content.text
    const inputs = [
      { name: 'object', fileText },
      { name: 'unknown', text: 'file' in content ? '' : (unknown?.text ?? '') },
    ]
    return { resource, signature: definition, inputs }
  }
  const inputs = objects
    .flatMap(object => getClusterPart(object).workloads)
    .map(pods => ({
      name: 'pods',
      text: JSON.stringify([readWorkloadAccount(pods).account, pods.hostNetwork, ...pods.labels]),
    }))
  return inputs.length > 0 ? { resource, signature: id, inputs } : undefined
}

/** Ignores a block that was only renamed or moved, and a new call of its module that also disables it. */
function findChanged(version: Version, effects: Versions<readonly Effect[]>): InstalledDeclaration[] {
  const byCall = mapVersions(side => groupBy(effects[side], ({ resource }) => `${resource.plan} ${resource.address}`))
  const otherSignatures = new Set(effects[otherVersion(version)].map(({ signature }) => signature))
  const listInputs = (instances: readonly Effect[]) =>
    distinctBy(instances, ({ inputs }) => JSON.stringify(inputs)).flatMap(({ inputs }) => inputs)
  return [...byCall[version]].flatMap(([call, instances]) => {
    const counterparts = byCall[otherVersion(version)].get(call)
    const isChanged =
      instances.some(({ signature }) => !otherSignatures.has(signature)) ||
      (counterparts && findChangedInputKeys(listInputs(counterparts), listInputs(instances)).length > 0)
    return isChanged ? instances.map(({ resource }) => resource) : []
  })
}
