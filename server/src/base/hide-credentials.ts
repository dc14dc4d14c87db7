/** What follows "://". A password can have spaces, so this goes on to an "@" if there is a colon without a port. */
const AFTER_SCHEME = /(?<=:\/\/)(?:[^\s/:@[]*:(?!\d+(?![^\s/"',)]))[^@\n]{0,200}@)?(?:(?!:\/\/)\S)*/g

/** A name with a dot, an IPv6 address or localhost, and then perhaps a port. */
const HOST = /^(?:[\w-]+\.[\w.-]+|\[[\da-f:.]+\]|localhost)(?::\d+)?(?=[/?#]|$)/i

/** Servers accept tokens under many names, so only the parameters that kustomize defines are shown. */
const PARAMETER_VALUE = /([?&](?!(?:ref|version|timeout|submodules)=)[\w.-]+=)[^\s&"']+/g

/** The text without what its URLs have for signing in. */
export const hideCredentials = (text: string): string =>
  text.replace(AFTER_SCHEME, withoutUser).replace(PARAMETER_VALUE, '$1***')

/**
 * Removes the user and the password from a URL without its scheme. People do not encode passwords, so these can have any
 * character, and an "@" after a slash is ambiguous. What looks like a host stays, because it is the one that is contacted.
 */
function withoutUser(address: string): string {
  const rest = address.replace(/^[^/]*@/, '')
  const end = rest.replace(/@sha256:.*/, '').lastIndexOf('@')
  if (end < 0) return rest
  const host = HOST.exec(rest)?.[0]
  if (host === undefined) return `***${rest.slice(end)}`
  const mayHavePassword = rest !== address || host.includes(':')
  return mayHavePassword ? `${host}/***${rest.slice(end)}` : rest
}
