/** Resolves kubectl's KIND/NAME in the forms of a request that otherwise expect NAMESPACE/NAME. */

import { runSync } from '../../base/task.ts'
import type { NameLookups, PodsMatch } from '../model/request-files.ts'
import { readWorkloadKind } from './connection.ts'

/**
 * Finds the workloads that a text such as "deploy/web" means. There are none if the files or the request have a namespace
 * "deploy". Those in the request's namespace take precedence.
 */
export function findWorkloadsOfKind(
  text: string,
  requestNamespace: string | undefined,
  lookups: NameLookups | undefined,
): PodsMatch[] {
  const [word = '', podName, ...furtherParts] = text.split('/')
  const kind = podName && furtherParts.length === 0 ? readWorkloadKind(word) : undefined
  if (!kind || !podName || !lookups || word === requestNamespace || runSync(lookups.hasNamespace(word))) return []
  const workloads = runSync(lookups.findPods({ type: 'pod', podName })).filter(
    match => !match.isReleaseName && match.account !== undefined && (kind === 'Pod' || match.kind === kind),
  )
  const hasRequestNamespace = workloads.some(({ namespace }) => namespace === requestNamespace)
  return hasRequestNamespace
    ? workloads.filter(({ namespace = requestNamespace }) => namespace === requestNamespace)
    : workloads
}
