/** What can be said about a source without contacting it. */
import type { RemoteSource } from '../../api/download.ts'

/** The same for sources that share an entry of the cache. */
export const keyOf = (source: RemoteSource): string =>
  JSON.stringify(source.type === 'chart' ? [source.repository, source.name, source.version] : [source.url])

/** The source in one line, without passwords and tokens. */
export function addressOf(source: RemoteSource): string {
  if (source.type === 'resources') return hideCredentials(source.url)
  return `${hideCredentials(source.repository)}/${source.name} ${source.version}`.trimEnd()
}

const USER_INFO = /(?<=:\/\/)[^\s/]*@/g

/** Servers accept tokens under many names, so only the parameters that kustomize defines are shown. */
const PARAMETER_VALUE = /([?&](?!(?:ref|version|timeout|submodules)=)[\w.-]+=)[^\s&"']+/g

/** The text without what its URLs have for signing in. */
export const hideCredentials = (text: string): string => text.replace(USER_INFO, '').replace(PARAMETER_VALUE, '$1***')

export const isDigest = (version: string): boolean => /^sha256:[0-9a-f]{64}$/.test(version)

/** In the tag of an OCI artifact, "_" replaces "+". */
const isExactVersion = (version: string): boolean => /^v?\d+\.\d+\.\d+(?:[-+_][\w.+-]+)?$/.test(version)

const COMMIT = /[/=][0-9a-f]{40}(?:[/&]|$)/

/**
 * Whether the server may have something newer for it: a range, or resources without a commit.
 * A URL does not tell a branch from a tag.
 */
export function canMove(source: RemoteSource): boolean {
  if (source.type === 'resources') return !COMMIT.test(source.url)
  return !isExactVersion(source.version) && !isDigest(source.version)
}
