/** How charts name each other, and how Flux, Argo CD and kustomize name a chart on a server. */

import type { RemoteChart } from '../api/download.ts'
import { hasPlaceholder } from '../yaml/placeholder.ts'

/** undefined if it is not on a server that Helm knows without a plugin, or if a variable is left in one of the texts. */
export function parseRemoteChart(repository: string, name: string, version: string): RemoteChart | undefined {
  const hasVariable = [repository, name, version].some(text => hasPlaceholder(text) || /\$\{|\{\{/.test(text))
  if (hasVariable || name === '' || !/^(?:https?|oci):\/\//.test(repository)) return undefined
  return { type: 'chart', repository: repository.replace(/\/$/, ''), name, version }
}

/** The same for the URL of an OCI artifact, which ends with the chart's name. */
export function parseRemoteArtifact(url: string, version: string): RemoteChart | undefined {
  const steps = url.replace(/\/$/, '').split('/')
  return parseRemoteChart(steps.slice(0, -1).join('/'), steps.at(-1) ?? '', version)
}
