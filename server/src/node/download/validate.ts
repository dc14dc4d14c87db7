/**
 * Validates untrusted addresses and versions, so that Helm, kubectl and Git cannot interpret them as options, local
 * paths or plugins. The validators throw an error with the reason.
 */
import type { RemoteChart } from '../../api/download.ts'
import { hasAmbiguousLogin } from '../../base/hide-credentials.ts'
import { listOr } from '../../base/wording.ts'
import { isDigest, rewriteToHttps } from './source.ts'

/** An optional user, a host that does not start like an option, and an optional port. */
const AUTHORITY = /^(?:[\w.~%!$&+=:][\w.~%!$&+=:-]*@)?(?:[A-Za-z0-9][\w.-]*|\[[0-9A-Fa-f:]+\])(?::\d+)?$/

/** The characters of URLs, without quotes and backslashes. */
const PATH_AND_PARAMETERS = /^[\w.~%!$&()*+,;=:@/?-]*$/

/** If kustomize cannot use a URL, it joins it to its folder as a path. */
const PARENT_FOLDER = /(?:[/=]|%2f)(?:\.|%2e){2}(?:[/?&]|%2f|$)/i

function validateUrl(url: string, schemes: readonly string[]): void {
  const [, scheme = '', authority = '', rest = ''] = /^([a-z]+:\/\/)([^/?]*)(.*)$/s.exec(url) ?? []
  if (!schemes.includes(scheme)) throw new Error(`Only addresses with ${listOr(schemes)} are downloaded.`)
  const isValid = AUTHORITY.test(authority) && PATH_AND_PARAMETERS.test(rest) && !PARENT_FOLDER.test(rest)
  if (!isValid) throw new Error('The address is not a valid URL.')
  validateLogin(url)
}

/** Makes sure that the contacted host is not in the part of the address that is never printed. */
function validateLogin(address: string): void {
  if (hasAmbiguousLogin(address))
    throw new Error('The host of the address is ambiguous. Write "@" in a path as %40, and "/" in a password as %2F.')
}

/** In a registry, a chart's name can have several segments. */
const CHART_NAME = /^\w[\w.+-]*(?:\/\w[\w.+-]*)*$/

const VERSION_OR_RANGE = /^(?!-)[\w.+*^~<>=!|, -]*$/

export function validateRemoteChart({ repository, name, version }: RemoteChart): void {
  validateUrl(repository, ['https://', 'http://', 'oci://'])
  if (!CHART_NAME.test(name)) throw new Error('The name of the chart is not valid.')
  const isValidVersion = VERSION_OR_RANGE.test(version) || (repository.startsWith('oci://') && isDigest(version))
  if (!isValidVersion) throw new Error('The version is not valid.')
}

/** The name of a tag, or a commit. With ":", "*" or a leading "+", it would become another kind of refspec. */
const REVISION = /^\w[\w.+@/-]*$/

export function validateRevision(revision: string): void {
  if (!REVISION.test(revision) || revision.includes('..')) throw new Error('The tag or commit is not valid.')
}

/** Returns an address as a URL with HTTPS or HTTP, which kustomize and Git cannot take for a local path. */
export function toSafeUrl(address: string): string {
  const url = rewriteToHttps(address)
  validateUrl(url, ['https://', 'http://'])
  // The URL lacks the port of an SSH address, which may have been the start of a password.
  validateLogin(address)
  const parameters = new URLSearchParams(url.slice(url.indexOf('?') + 1))
  const revisions = [...parameters.getAll('ref'), ...parameters.getAll('version')]
  if (!revisions.every(revision => /^(?:\w[\w./@+ -]*)?$/.test(revision))) throw new Error('The ref is not valid.')
  return url
}

/** On Windows, these name another folder, a stream of another file or a device, or lose their last character. */
const SPECIAL_ON_WINDOWS = /[:\\]|^(?:con|prn|aux|nul|com\d|lpt\d)(?:\.|$)|[. ]$/i

/** Tells whether a part of a downloaded path names an ordinary file or folder inside its parent. */
export const isSafeSegment = (segment: string): boolean =>
  !['', '.', '..'].includes(segment) && !(process.platform === 'win32' && SPECIAL_ON_WINDOWS.test(segment))
