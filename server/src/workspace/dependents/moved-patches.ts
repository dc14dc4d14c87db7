/** Compares what the patches of a build do before and after an edit. */

import { mapVersions, type Versions } from '../../objects/changes.ts'
import { hasUnknownChanges } from '../../objects/object.ts'
import { nodeAt } from '../../yaml/locate.ts'
import type { Path } from '../../yaml/path.ts'
import { childrenOf, isCollection, type MappingNode, type Node } from '../../yaml/tree.ts'
import { nodeToValue } from '../../yaml/value.ts'
import { type AppliedPatch, type Resource, readObjectName } from '../targets/resource.ts'

export interface ChangedPatch {
  /** 'moved': it names an item by its index, and another item is there now. */
  change: 'fails' | 'moved' | 'detached' | 'attached'
  patch: AppliedPatch
  /** The patched object. It is from before the edit, unless the edit has added it. */
  resource: Resource
}

/** Finds the first patch that an edit has turned to something else. `resources` are those that one build has from one file. */
export const findChangedPatch = (resources: Versions<readonly Resource[]>): ChangedPatch | undefined =>
  pairResources(resources)
    .map(({ old, now }) => comparePatches(old, now))
    .find(change => change !== undefined)

/**
 * Finds an edited object that a build changes in an unknown way, such as by a plugin. That change can select the object by its
 * identity, or an item by its index. So only an edit that keeps the identity and the length of each list is harmless.
 */
export function findUnverifiedChange(resources: Versions<readonly Resource[]>): Resource | undefined {
  const hasUnknownPatch = ({ object }: Resource) => hasUnknownChanges(object) && !object.rendered
  const describeShape = ({ object }: Resource) =>
    JSON.stringify([object.apiVersion, object.kind, readObjectName(object).name, listLengths(object.root)])
  return pairResources(resources).find(
    ({ old, now }) =>
      old &&
      hasUnknownPatch(old) &&
      old.object.document.problems.length === 0 &&
      describeShape(old) !== describeShape(now),
  )?.old
}

function listLengths(node: Node | undefined): number[] {
  if (!isCollection(node)) return []
  const below = childrenOf(node).flatMap(({ value }) => listLengths(value))
  return node.type === 'sequence' ? [node.items.length, ...below] : below
}

/** A fix or a rename keeps the order of the objects, and an edit that adds one keeps their names. */
function pairResources({
  before,
  after,
}: Versions<readonly Resource[]>): { old: Resource | undefined; now: Resource }[] {
  const byName = Map.groupBy(before, identifyAsWritten)
  return after.map((now, i) => ({
    old: before.length === after.length ? before[i] : byName.get(identifyAsWritten(now))?.shift(),
    now,
  }))
}

const identifyAsWritten = ({ names: [written] }: Resource): string => JSON.stringify(written)

const identifyPatch = ({ listedIn, at, operation }: AppliedPatch): string =>
  JSON.stringify([listedIn.uri, at, operation])

function comparePatches(old: Resource | undefined, now: Resource): ChangedPatch | undefined {
  if (old === now) return undefined
  const { appliedPatches: oldPatches = [] } = old ?? {}
  const { appliedPatches: newPatches = [] } = now
  // The patches of a broken object have no effect that could be kept.
  if (oldPatches.some(({ hasFailed }) => hasFailed) || old?.object.document.problems.length) return undefined
  const failed = newPatches.find(({ hasFailed }) => hasFailed)
  if (failed) return { change: 'fails', patch: failed, resource: old ?? now }
  if (!old) return undefined
  const unmatched = Map.groupBy(newPatches, identifyPatch)
  for (const patch of oldPatches) {
    const counterpart = unmatched.get(identifyPatch(patch))?.shift()
    if (!counterpart) return { change: 'detached', patch, resource: old }
    const roots = { before: patch.root, after: counterpart.root }
    if (patch.paths?.some((path, i) => hasMovedItem(roots, { before: path, after: counterpart.paths?.[i] ?? [] })))
      return { change: 'moved', patch, resource: old }
  }
  // A fix of the apiVersion or kind can rightly bring back the patches that were written for an object.
  const [attached] = old.names[0]?.name === now.names[0]?.name ? [] : [...unmatched.values()].flat()
  return attached && { change: 'attached', patch: attached, resource: old }
}

/** Whether an index in a path names another item than before. */
function hasMovedItem(roots: Versions<MappingNode>, paths: Versions<Path>): boolean {
  return paths.before.some((before, depth) => {
    const after = paths.after[depth]
    if (typeof before !== 'number' || typeof after !== 'number') return false
    const nodes = mapVersions(version => nodeAt(roots[version], paths[version].slice(0, depth)))
    if (before === after && nodes.before === nodes.after) return false
    const lists = mapVersions(version => {
      const list = nodes[version]
      return list?.type === 'sequence' ? list.items.map(({ value }) => JSON.stringify(nodeToValue(value))) : []
    })
    return lists.before[before] !== lists.after[after] && !(before === after && isEditedInPlace(lists))
  })
}

/** Whether no item of a list was removed or has another index. Items may have been changed, or added at the end. */
const isEditedInPlace = ({ before, after }: Versions<readonly string[]>): boolean =>
  after.length >= before.length && before.every((item, i) => item === after[i] || !after.includes(item))
