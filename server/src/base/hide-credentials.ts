/**
 * Matches the values in a URL's query string that must be hidden. Any parameter can contain a token, so only the
 * parameters that kustomize defines stay visible. Text before "==" is treated as padded base64, and not as a parameter
 * name.
 */
const PARAMETER_VALUE = /([?&])(?!(?:ref|version|timeout|submodules)=)([\w.-]+=(?!=))?[^\s&"']+/g

/** Text before an "@" that has a query after a path, or a named parameter. A lone "?" or "&" can be in a password. */
const QUERY_IN_LOGIN = /\/[^/?]*\?|[?&][\w.-]+=/

/** The last "@", apart from that of an OCI digest, and the text before it. */
const UP_TO_LAST_AT = /^.*@(?!sha256:)/s

/**
 * Matches text before an "@" that is not a login: "cdn.example.com/app@" in a URL, or "git@" in an SSH address. Neither
 * has a colon, so neither has a password.
 */
const WITHOUT_LOGIN = { url: /^[\w-]+\.[\w.-]+\/[^:]*$/, other: /^[^:]*$/ }

/** A URL parser ends the host at these characters, so it would take the start of such a login for the host. */
const END_OF_HOST = /[\s/\\?#]/

/**
 * Splits a text around its possible login, which is everything from the first "://" to the last "@". Passwords are
 * often not URL-encoded, so they can contain any delimiter.
 */
function splitAtLogin(text: string): { before: string; login: string; after: string } {
  const head = UP_TO_LAST_AT.exec(text)?.[0] ?? ''
  const before = /^.*?:\/\//s.exec(head)?.[0] ?? ''
  const login = head.slice(before.length)
  if (WITHOUT_LOGIN[before === '' ? 'other' : 'url'].test(login)) return { before: '', login: '', after: text }
  return { before, login, after: text.slice(head.length) }
}

/** Tells whether a URL can be read both with a password and with an "@" in its path, such as "https://a:1/b@c". */
export function hasAmbiguousLogin(url: string): boolean {
  const { login } = splitAtLogin(url)
  // If a login looks like a parameter, the host is hidden with it.
  return END_OF_HOST.test(login) || QUERY_IN_LOGIN.test(login)
}

/**
 * Removes logins and tokens from a URL or a message. Leaves "***" where the removed text may not have been a
 * credential.
 */
export function hideCredentials(text: string): string {
  const { before, login, after } = splitAtLogin(text)
  // The "@" can be in the value of a parameter, which then continues after it.
  if (QUERY_IN_LOGIN.test(login)) return `${hideParameters(before)}***`
  return hideParameters(`${before}${END_OF_HOST.test(login) ? '***@' : ''}${after}`)
}

const hideParameters = (text: string): string => text.replace(PARAMETER_VALUE, '$1$2***')
