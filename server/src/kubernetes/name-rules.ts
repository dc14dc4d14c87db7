import { dns1123SubdomainProblem, isPathSegmentName } from './names.ts'

/** The valid names for objects of a kind. */
export interface NameRule {
  isName(name: string): boolean
  /** Whether it is a valid metadata.generateName. */
  isPrefix(prefix: string): boolean
  /** The valid characters, for messages. */
  words: string
  /** The valid name that was probably meant, if any. */
  correct(name: string): string | undefined
}

const isSubdomain = (name: string): boolean => dns1123SubdomainProblem(name).length === 0

/** NameIsDNSSubdomain of apimachinery, pkg/api/validation/generic.go: most kinds. */
export const subdomainName: NameRule = {
  isName: isSubdomain,
  isPrefix: prefix => isSubdomain(maskTrailingDash(prefix)),
  words: 'at most 253 lowercase letters, digits, "-" and ".", with a letter or digit at both ends of each part',
  correct(name) {
    const corrected = name
      .slice(0, 253)
      .toLowerCase()
      .replace(/[^a-z0-9.-]+/g, '-')
      .split('.')
      .map(trimDashes)
      .filter(part => part !== '')
      .join('.')
    return corrected !== '' && isSubdomain(corrected) ? corrected : undefined
  },
}

/** ValidatePathSegmentName, pkg/api/validation/path/name.go: RBAC. */
export const pathSegmentName: NameRule = {
  isName: isPathSegmentName,
  isPrefix: prefix => !/[/%]/.test(prefix),
  words: 'any text without "/" and "%", except "." and ".."',
  correct: name => {
    const corrected = name.replace(/[/%]/g, '-')
    return isPathSegmentName(corrected) ? corrected : undefined
  },
}

/** A prefix can end with "-", because the server adds more characters. */
const maskTrailingDash = (prefix: string): string =>
  prefix.length > 1 && prefix.endsWith('-') ? `${prefix.slice(0, -2)}a` : prefix

function trimDashes(text: string): string {
  let start = 0
  let end = text.length
  while (text[start] === '-') start++
  while (end > start && text[end - 1] === '-') end--
  return text.slice(start, end)
}

/** The server keeps this many characters of the prefix, and adds five random ones (names/generate.go). */
const GENERATED = 58

/** An example of a name that the server generates from metadata.generateName. */
export const exampleGeneratedName = (prefix: string): string => `${prefix.slice(0, GENERATED)}x5x5x`
