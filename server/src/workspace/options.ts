import { formatMinor, type Minor, NEWEST, parseVersionRange, type VersionRange } from '../kubernetes/version.ts'
import type { KubernetesObject } from '../objects/object.ts'

/**
 * The versions to check: those that the user has set, or else the version that the files tell for the object, or else the
 * newest. Callers have already rejected a text that is not a supported version.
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

/** [33, 34, 36] to "1.33-1.34, 1.36". */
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
