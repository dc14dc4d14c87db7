/** Formats and classifies the addresses of remote sources, without using the network. */

import type { RemoteSource } from '../../api/download.ts'
import { hideCredentials } from '../../base/hide-credentials.ts'

/** The source in one line, without passwords and tokens. */
export function formatRemoteSource(source: RemoteSource): string {
  if (source.type === 'resources') return hideCredentials(source.url)
  if (source.type === 'git') return `${hideCredentials(source.url)} ${source.revision}`
  return `${hideCredentials(source.repository)}/${source.name} ${source.version}`.trimEnd()
}

/** Returns a short name for a source, such as "cert-manager 1.16.0" or "install.yaml". */
export function titleOfSource(source: RemoteSource): string {
  if (source.type === 'resources') return lastSegmentOf(source.url)
  if (source.type === 'chart') return `${source.name} ${source.version.replace(/^(sha256:.{8}).*/, '$1')}`.trimEnd()
  const revision = isCommit(source.revision) ? source.revision.slice(0, 8) : source.revision
  return `${lastSegmentOf(source.url).replace(/\.git$/, '')} ${revision}`
}

/** Returns the end of a URL's path. The user and the parameters are left out, because they can have a token. */
function lastSegmentOf(url: string): string {
  const [withoutParameters = ''] = hideCredentials(url).split(/[?#]/)
  return withoutParameters.split(/[/@]/).findLast(segment => segment !== '') ?? ''
}

/** Returns the host that a download contacts first, with its port. It is "" if the address names none. */
export function hostOfSource(source: RemoteSource): string {
  const url = hideCredentials(source.type === 'chart' ? source.repository : rewriteToHttps(source.url))
  return URL.canParse(url) ? new URL(url).host : ''
}

/** Rewrites an SSH address, or a short form of kustomize, to a URL with HTTPS. Other addresses stay as they are. */
export const rewriteToHttps = (address: string): string =>
  address
    .replace(/^git::/i, '')
    .replace(/^ssh:\/\/(?:[\w.-]+@)?([^/:]+)(?::\d+)?\//, 'https://$1/')
    .replace(/^\w[\w.-]*@([^/:]+)[:/]/, 'https://$1/')
    .replace(/^github\.com[:/]/i, 'https://github.com/')

export const isDigest = (version: string): boolean => /^sha256:[0-9a-f]{64}$/.test(version)

export const isCommit = (revision: string): boolean => /^[0-9a-f]{40}$/i.test(revision)

/** In the tag of an OCI artifact, "_" replaces "+". */
const isExactVersion = (version: string): boolean => /^v?\d+\.\d+\.\d+(?:[-+_][\w.+-]+)?$/.test(version)

const COMMIT_IN_URL = /[/=][0-9a-f]{40}(?:[/&]|$)/

/**
 * Whether the server may have something newer for it: a range, a Git tag, or resources without a commit.
 * A URL does not tell a branch from a tag.
 */
export function isMutableSource(source: RemoteSource): boolean {
  if (source.type === 'git') return !isCommit(source.revision)
  if (source.type === 'resources') return !COMMIT_IN_URL.test(source.url)
  return !isExactVersion(source.version) && !isDigest(source.version)
}
