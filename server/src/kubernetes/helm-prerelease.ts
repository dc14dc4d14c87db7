/**
 * Rewrites a constraint so that it also matches pre-release versions such as "v1.35.2-gke.1000". Helm's library
 * Masterminds/semver excludes them unless the constraint itself has a pre-release. Returns undefined if the constraint
 * already includes them, or names a single version.
 */
export function withPrereleases(constraint: string): string | undefined {
  const range = constraint.replace(HYPHEN, '>=$1 <=$2')
  if (/\d-/.test(range)) return undefined
  const suggestion = range.replace(
    COMPARATOR,
    (word, sign: string | undefined, major: string, minor: string, patch?: string) =>
      comparator(word, sign ?? '=', Number(major), Number(minor), /^\d/.test(patch ?? '') ? Number(patch) : undefined),
  )
  return suggestion === range ? undefined : suggestion
}

/** "1.25 - 1.30" is a range; without spaces it would be a pre-release. */
const HYPHEN = /v?(\d{1,4}(?:\.\d{1,6}){1,2})\s{1,9}-\s{1,9}v?(\d{1,4}(?:\.\d{1,6}){1,2})/g

const COMPARATOR = /(>=|=>|<=|=<|!=|>|<|=|~>|~|\^)?\s{0,9}v?(\d{1,4})\.(\d{1,4})(?:\.(\d{1,6}|[xX*]))?(?![\d.])/g

/**
 * Rewrites one comparator with a "-0" suffix. A version without a patch number covers all its patches, so ">1.34"
 * becomes ">=1.35.0-0", and "<=1.34" becomes "<1.35.0-0".
 */
function comparator(word: string, sign: string, major: number, minor: number, patch: number | undefined): string {
  const next = patch === undefined ? `${major}.${minor + 1}.0-0` : `${major}.${minor}.${patch + 1}-0`
  const same = `${major}.${minor}.${patch ?? 0}-0`
  switch (sign) {
    case '>':
      return `>=${next}`
    case '<=':
    case '=<':
      return `<${next}`
    case '=':
      return patch === undefined ? `~${same}` : word
    case '!=':
      return word
    default:
      return `${sign}${same}`
  }
}
