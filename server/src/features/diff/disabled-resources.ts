/** Lists the changed resources of Terraform that no installation has an instance of. The users of a module can turn them on. */

import type { NotCompared } from '../../api/diff.ts'
import { formatDoubtedSource } from '../../api/doubt.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import type { Task } from '../../base/task.ts'
import { readWorkloadAccount } from '../../cluster/account-use.ts'
import type { GapInput } from '../../cluster/gap.ts'
import { mapVersions, otherVersion, VERSIONS, type Version, type Versions } from '../../objects/changes.ts'
import type { InstalledDeclaration } from '../../workspace/installed/find-plans.ts'
import { isDecidingKind, readManifestObjects } from '../../workspace/installed/installed-manifests.ts'
import { getClusterPart } from '../../workspace/snapshot/cluster.ts'
import { formatLine, lineOfOrigin } from '../../workspace/snapshot/gap-places.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { findChangedInputKeys } from '../../workspace/targets/gap-inputs.ts'
import type { Omission } from './omissions/omission.ts'
import { actionOnVersion, toNotCompared } from './omissions/omission.ts'

/** What a disabled resource would mean for access. */
interface Effect {
  resource: InstalledDeclaration
  /** The resource is new or edited if no other in the other version has it. */
  signature: string
  inputs: GapInput[]
}

export function* listDisabledResources(snapshots: Versions<Snapshot>): Task<NotCompared[]> {
  const targets = { before: yield* snapshots.before.targets(), after: yield* snapshots.after.targets() }
  const declared = mapVersions(version => targets[version].declarations)
  const enabled = [...declared.before, ...declared.after].filter(({ disabled }) => !disabled)
  const enabledIds = new Set(enabled.map(({ id }) => id))
  const effects = mapVersions(version =>
    declared[version]
      .filter(({ id }) => !enabledIds.has(id))
      .flatMap(resource => findEffect(resource, snapshots[version]) ?? []),
  )
  const changed = VERSIONS.toReversed().flatMap(version =>
    findChanged(version, effects).map(resource => ({ ...resource, version })),
  )
  return distinctBy(changed, ({ id }) => id).map(({ id, origin, plan, address, version }) => {
    const isInBoth = declared[otherVersion(version)].some(each => each.id === id)
    const hint = { ...lineOfOrigin(origin), version }
    const omission: Omission = {
      target: snapshots.after.nameOf(plan),
      change: { action: isInBoth ? 'changes' : actionOnVersion(version), subject: address },
      why: 'disabled',
      hints: [hint],
      paths: targets[version].built.filter(({ path }) => path === plan).map(({ files }) => files),
    }
    return toNotCompared(
      { ...omission, reason: formatDoubtedSource(formatLine(hint, snapshots.after), omission) },
      snapshots,
    )
  })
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
  const byCall = mapVersions(side =>
    Map.groupBy(effects[side], ({ resource }) => `${resource.plan} ${resource.address}`),
  )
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
