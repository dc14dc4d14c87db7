/** Short names for lists of peers, which the overview and the lists of one workload share. */

import type { Reach, ReachWorkload } from '../../api/reach.ts'
import { DISPLAY_LIMITS } from '../../base/limits.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { appendMore, cutList, type ListLimit } from '../../base/wording.ts'
import { FILES_NAMESPACE, formatNamespacedName } from '../../objects/applied-to.ts'

export interface PeerName {
  text: string
  /** The namespace that belongs in front of `text`. */
  namespace?: string
}

export const groupWorkloadsByNamespace = memoizeByObject(({ ends }: Reach) =>
  Map.groupBy(
    ends.filter(end => end.type === 'workload'),
    ({ namespace }) => namespace,
  ),
)

export const formatWholeNamespace = (namespace: string): string => `all workloads in ${namespace}`

/**
 * Names workloads. All or nearly all workloads of a namespace get one name: "all workloads in shop (except db)". `self`
 * is the workload whose peers they are.
 */
export function nameWorkloads(reach: Reach, workloads: readonly ReachWorkload[], self?: ReachWorkload): PeerName[] {
  const nameOf = (workload: ReachWorkload) => (workload === self ? { text: 'its own pods' } : toPeerName(workload))
  return [...Map.groupBy(workloads, ({ namespace }) => namespace)].flatMap(([namespace, members]) => {
    if (namespace === '' || members.length <= 2) return members.map(nameOf)
    // A single pod is never its own peer, so its namespace is complete without it.
    const included = new Set(self?.kind === 'Pod' ? [self, ...members] : members)
    const exceptions = (groupWorkloadsByNamespace(reach).get(namespace) ?? []).filter(end => !included.has(end))
    if (exceptions.length > DISPLAY_LIMITS.names || members.length < 2 * exceptions.length + 2)
      return members.map(nameOf)
    const suffix = exceptions.length > 0 ? ` (except ${exceptions.map(end => toPeerName(end).text).join(', ')})` : ''
    return { text: formatWholeNamespace(namespace) + suffix }
  })
}

function toPeerName({ title, namespace, name, podLabels }: ReachWorkload): PeerName {
  // The title has more than these two if several kinds share the name.
  const isPlain = namespace !== '' && !podLabels && title === formatNamespacedName(namespace, name)
  return isPlain ? { text: formatNamespacedName(FILES_NAMESPACE, name), namespace } : { text: title }
}

const PAGE_LIMIT: ListLimit = { most: DISPLAY_LIMITS.rows, kept: DISPLAY_LIMITS.rows - 1 }

/** Lists names with each namespace once: "shop/{cart, web}, db/postgres and 5 more". */
export function formatPeerNames(names: readonly PeerName[], limit = PAGE_LIMIT): string {
  const { shown, more } = cutList(names, limit)
  const phrases = Array.from(Map.groupBy(shown, name => name.namespace ?? name).values(), group => {
    const namespace = group[0]?.namespace
    const list = group.map(({ text }) => text).join(', ')
    if (namespace === undefined) return list
    return group.length > 1 ? `${namespace}/{${list}}` : `${namespace}/${list}`
  })
  return appendMore(phrases.join(', '), more)
}
