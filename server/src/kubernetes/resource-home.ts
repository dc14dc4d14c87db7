import type { GroupResource } from './resource-table.ts'
import { findResourceInGroup, isServedAt, servedResourcesNamed } from './resources.ts'
import type { Minor } from './version.ts'

/** The group that now serves "ingresses" or "ingresses/status"; undefined if there is none, or if it is the same one. */
export function findCurrentGroup(group: string, item: string, minor: Minor): GroupResource | undefined {
  const [name = ''] = item.split('/', 1)
  const moved = findResourceInGroup(group, name)?.movedTo
  const [home] = servedResourcesNamed(name, minor)
  const successor = moved ? findResourceInGroup(moved.group, moved.resource) : home
  if (!successor || !isServedAt(successor, minor) || successor.group === group) return undefined
  return { group: successor.group, resource: successor.resource + item.slice(name.length) }
}
