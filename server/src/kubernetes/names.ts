/**
 * Which names the API server accepts, as in k8s.io/apimachinery: pkg/util/validation/validation.go and
 * pkg/api/validation/path/name.go (the same from 1.24 to 1.37). Lengths are checked before the patterns are.
 */

const DNS1123_LABEL = /^[a-z0-9](?:[-a-z0-9]*[a-z0-9])?$/
const DNS1123_SUBDOMAIN = /^[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*$/
const QUALIFIED_NAME = /^[A-Za-z0-9](?:[-A-Za-z0-9_.]*[A-Za-z0-9])?$/

/** Names of Namespaces, Services and others: at most 63 characters, no dots. */
export const isDns1123Label = (text: string): boolean => text.length <= 63 && DNS1123_LABEL.test(text)

/** API groups and most object names: at most 253 characters. */
export const isDns1123Subdomain = (text: string): boolean => text.length <= 253 && DNS1123_SUBDOMAIN.test(text)

/** The API server's errors for a text that is not a DNS-1123 subdomain, in its order; [] for a valid one. */
export function dns1123SubdomainProblem(text: string): string[] {
  const problems: string[] = []
  if (utf8Length(text) > 253) problems.push('must be no more than 253 characters')
  if (!DNS1123_SUBDOMAIN.test(text)) problems.push(SUBDOMAIN_RULE)
  return problems
}

const SUBDOMAIN_RULE =
  "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and " +
  "end with an alphanumeric character (e.g. 'example.com', regex used for validation is " +
  "'[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"

/** The length in bytes, as in Go. */
export function utf8Length(text: string): number {
  let bytes = 0
  for (const char of text) bytes += utf8LengthOfCodePoint(char.codePointAt(0) ?? 0)
  return bytes
}

function utf8LengthOfCodePoint(code: number): number {
  if (code < 0x80) return 1
  if (code < 0x800) return 2
  return code < 0x10000 ? 3 : 4
}

/** `app`, `app.kubernetes.io/name`: IsQualifiedName. */
export function isLabelKey(text: string): boolean {
  const slash = text.indexOf('/')
  const name = text.slice(slash + 1)
  if (slash >= 0 && !isDns1123Subdomain(text.slice(0, slash))) return false
  return name.length <= 63 && QUALIFIED_NAME.test(name)
}

/** Like a label key, but the prefix can have uppercase letters: ValidateAnnotations converts the key to lowercase. */
export const isAnnotationKey = (text: string): boolean => isLabelKey(text.toLowerCase())

/** Can be empty. */
export const isLabelValue = (text: string): boolean => text === '' || (text.length <= 63 && QUALIFIED_NAME.test(text))

/** Names of RBAC objects, and names in field selectors: IsValidPathSegmentName. */
export const isPathSegmentName = (text: string): boolean => text !== '.' && text !== '..' && !/[/%]/.test(text)

/** The server's error for an invalid port name: IsValidPortName of apimachinery, pkg/util/validation. */
export function portNameProblem(name: string): string | undefined {
  if (name.length > 15) return 'must be no more than 15 characters'
  if (!/^[-a-z0-9]+$/.test(name)) return 'must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)'
  if (!/[a-z]/.test(name)) return 'must contain at least one letter (a-z)'
  if (name.includes('--')) return 'must not contain consecutive hyphens'
  if (name.startsWith('-') || name.endsWith('-')) return 'must not begin or end with a hyphen'
  return undefined
}

/** The API server sets this label on every namespace, regardless of the file. */
export const NAMESPACE_NAME_LABEL = 'kubernetes.io/metadata.name'

/** Cilium gives a pod the labels of its namespace, with this before each key. */
export const CILIUM_NAMESPACE_LABEL_PREFIX = 'io.cilium.k8s.namespace.labels.'

/** Checks whether a Service is the one through which pods reach kube-apiserver. */
export const isApiService = (namespace: string, name: string): boolean =>
  namespace === 'default' && name === 'kubernetes'

/** The labels that Helm's conventions use for the name of a release. */
export const RELEASE_KEYS = ['app.kubernetes.io/instance', 'release']
