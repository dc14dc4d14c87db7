/** A Kubernetes minor version as a number: 37 is 1.37. */
export type Minor = number

export const OLDEST: Minor = 24
export const NEWEST: Minor = 37

export interface VersionRange {
  from: Minor
  to: Minor
}

/**
 * "1.36", "v1.36.2" or "1.33-1.36"; undefined for anything else and for versions before the oldest. A version after the
 * newest is treated as the newest.
 */
export function parseVersionRange(text: string): VersionRange | undefined {
  const ends = text.split('-').map(parseMinor)
  const [from, to = from] = ends
  if (from === undefined || to === undefined || ends.length > 2 || from > to) return undefined
  return ends.includes(undefined) ? undefined : { from: Math.min(from, NEWEST), to: Math.min(to, NEWEST) }
}

function parseMinor(text: string): Minor | undefined {
  const match = /^v?1\.(\d{1,3})(?:\.\d{1,4})?$/.exec(text.trim())
  const minor = match ? Number(match[1]) : Number.NaN
  return minor >= OLDEST ? minor : undefined
}

/** The note for a valid version or range that is newer than the known ones; undefined for any other. */
export function describeNewerVersion(text = ''): string | undefined {
  const last = parseMinor(text.split('-').at(-1) ?? '') ?? NEWEST
  if (last <= NEWEST) return undefined
  return `Kubernetes ${formatMinor(last)} is treated as ${formatMinor(NEWEST)}, the newest version that Whichrule knows. Newer fields are reported as unknown.`
}

/** Clamps a version or range to the newest known version. */
export function limitToNewest(text: string | undefined): string | undefined {
  const range = text && describeNewerVersion(text) ? parseVersionRange(text) : undefined
  return range ? [...new Set([range.from, range.to])].map(formatMinor).join('-') : text
}

/** Returns the error message for an invalid version or range. `text` is undefined if the value is not a string. */
export function versionProblem(text: string | undefined): string {
  const [from, to, ...more] = (text ?? '').split('-').map(parseMinor)
  if (from !== undefined && to !== undefined && from > to && more.length === 0) {
    return `"${text}" is reversed. Put the older version first: ${formatMinor(to)}-${formatMinor(from)}.`
  }
  const subject = text === undefined ? 'This' : `"${text}"`
  return `${subject} is not a supported Kubernetes version. Use the form 1.36, from ${formatMinor(OLDEST)}, or a range such as 1.33-1.36.`
}

export const formatMinor = (minor: Minor): string => `1.${minor}`

/** "1.9" to 9, for the tables, which have minor versions as strings. */
export const minorOfVersion = (version: string): Minor => Number(version.slice(version.indexOf('.') + 1))

/** The supported versions, for messages. */
export const KNOWN_VERSIONS = `${formatMinor(OLDEST)} to ${formatMinor(NEWEST)}`

/**
 * Resolves the Kubernetes versions to check. The precedence is the user's setting, the version of the object's cluster,
 * and the newest version. Callers have already rejected unsupported version strings.
 */
export function resolveVersionRange(
  text: string | undefined,
  object?: { clusterVersion?: Minor | undefined },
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
