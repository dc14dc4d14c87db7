/** Parses references to remote charts, as used by chart dependencies, Flux, Argo CD and kustomize. */

import type { RemoteChart } from '../../api/download.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'

/** Returns undefined if the URL scheme needs a Helm plugin, or if an argument has an unresolved variable. */
export function parseRemoteChart(repository: string, name: string, version: string): RemoteChart | undefined {
  const hasVariable = [repository, name, version].some(text => hasPlaceholder(text) || /\$\{|\{\{/.test(text))
  if (hasVariable || name === '' || !/^(?:https?|oci):\/\//.test(repository)) return undefined
  return { type: 'chart', repository: repository.replace(/\/$/, ''), name, version }
}

/** Like `parseRemoteChart`, for an OCI artifact URL, which ends with the chart's name. */
export function parseRemoteArtifact(url: string, version: string): RemoteChart | undefined {
  const steps = url.replace(/\/$/, '').split('/')
  return parseRemoteChart(steps.slice(0, -1).join('/'), steps.at(-1) ?? '', version)
}
