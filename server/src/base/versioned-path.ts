/** Paths with a version, such as "deploy/v1.2.0/rbac.yaml". Projects keep one copy of their manifests for each release. */

/** "v2", "1.34", "1.2.0-rc1" or the range "1.20-1.24". It does not match plain numbers, as in "cluster-2" or "01-rbac". */
const VERSION = /(?:(?<![a-z\d])v\d+(?:\.\d+)*|\d+(?:\.\d+)+)(?:-v?\d+(?:\.\d+)+)?(?:-(?:alpha|beta|rc)\.?\d*)?/gi

export interface VersionedPath {
  /** The text around the versions. It is the same for all copies of a file. */
  literals: string[]
  /** The versions, in a form that `isOlderVersion` compares. */
  version: string
}

/** undefined if the path has no version. */
export function parseVersionedPath(path: string): VersionedPath | undefined {
  const versions = path.match(VERSION)
  if (!versions) return undefined
  // The suffix sorts a release after its prereleases.
  return { literals: path.split(VERSION), version: versions.map(text => `${text.replace(/^v/i, '')}-z`).join() }
}

export const isOlderVersion = (a: VersionedPath, b: VersionedPath): boolean =>
  a.version.localeCompare(b.version, 'en', { numeric: true }) < 0
