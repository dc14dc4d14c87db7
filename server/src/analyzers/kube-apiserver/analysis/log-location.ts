import { findMountOfPath, pathOnNode, resolveFileFlag, type ServerContext } from '../model/review.ts'

/** Describes where the log file ends up: on the node, in a shared volume, or only in the container. */
export function describeLogLocation(written: string, context: ServerContext): string {
  const log = resolveFileFlag(context, 'audit-log-path')?.value
  if (log === undefined) return written
  const mount = findMountOfPath(log, context)
  const path = mount && pathOnNode(log, mount)
  if (path) return `${path} on the node`
  if (mount?.isShared) return `${log}, in a volume that another container mounts`
  const isLost = mount ? mount.source === 'pod' : !context.server.incomplete
  return `${log} in the container${isLost ? ', and lost with the pod' : ''}`
}
