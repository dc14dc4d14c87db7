/** What can be said about a source without contacting it. */

import type { RemoteSource } from '../../api/download.ts'
import { hideCredentials } from '../../base/hide-credentials.ts'

/** The source in one line, without passwords and tokens. */
export function formatRemoteSource(source: RemoteSource): string {
  if (source.type === 'resources') return hideCredentials(source.url)
  return `${hideCredentials(source.repository)}/${source.name} ${source.version}`.trimEnd()
}

export const isDigest = (version: string): boolean => /^sha256:[0-9a-f]{64}$/.test(version)

/** In the tag of an OCI artifact, "_" replaces "+". */
const isExactVersion = (version: string): boolean => /^v?\d+\.\d+\.\d+(?:[-+_][\w.+-]+)?$/.test(version)

const COMMIT = /[/=][0-9a-f]{40}(?:[/&]|$)/

/**
 * Whether the server may have something newer for it: a range, or resources without a commit.
 * A URL does not tell a branch from a tag.
 */
export function isMutableSource(source: RemoteSource): boolean {
  if (source.type === 'resources') return !COMMIT.test(source.url)
  return !isExactVersion(source.version) && !isDigest(source.version)
}
