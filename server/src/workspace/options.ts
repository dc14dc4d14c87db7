import type { CheckContext } from '../analyzers/context.ts'
import type { CheckOptions } from '../api/problem.ts'
import { formatMinor, type Minor, NEWEST, parseVersionRange, type VersionRange } from '../kubernetes/version.ts'
import type { KubernetesObject } from '../objects/object.ts'

/**
 * Resolves the Kubernetes versions to check. The precedence is the user's setting, the version of the object's cluster,
 * and the newest version. Callers have already rejected unsupported version strings.
 */
export function resolveVersionRange(
  text: string | undefined,
  object?: Pick<KubernetesObject, 'clusterVersion'>,
): VersionRange {
  const { clusterVersion = NEWEST } = object ?? {}
  return (text === undefined ? undefined : parseVersionRange(text)) ?? { from: clusterVersion, to: clusterVersion }
}

export const listMinors = ({ from, to }: VersionRange): Minor[] =>
  Array.from({ length: to - from + 1 }, (_, i) => from + i)

/** Formats [33, 34, 36] as "1.33-1.34, 1.36". */
export function formatMinors(minors: readonly Minor[]): string {
  const runs: [Minor, Minor][] = []
  for (const minor of minors) {
    const last = runs.at(-1)
    if (last && last[1] === minor - 1) last[1] = minor
    else runs.push([minor, minor])
  }
  return runs
    .map(([from, to]) => (from === to ? formatMinor(from) : `${formatMinor(from)}-${formatMinor(to)}`))
    .join(', ')
}

/** The settings of one kube-apiserver, with every default filled in. */
export type ServerSettings = Pick<CheckContext, 'version' | 'gates' | 'bucketPermission'>

/**
 * Resolves the kube-apiserver settings. Uses the newest version of a range, and falls back to the version of the
 * object's cluster.
 */
export const resolveServerSettings = (
  options: Pick<CheckOptions, 'kubernetesVersion' | 'featureGates' | 'bucketPermission'>,
  object?: KubernetesObject,
): ServerSettings => ({
  version: resolveVersionRange(options.kubernetesVersion, object).to,
  gates: options.featureGates ?? {},
  bucketPermission: options.bucketPermission,
})
