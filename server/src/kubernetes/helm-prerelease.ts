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
 * Rewrites one term of a version constraint with a "-0" suffix, so that it also accepts pre-releases. A version without
 * a patch number covers all its patches, so ">1.34" becomes ">=1.35.0-0", and "<=1.34" becomes "<1.35.0-0".
 */
function comparator(
  originalText: string,
  sign: string,
  major: number,
  minor: number,
  patch: number | undefined,
): string {
  const nextVersion = patch === undefined ? `${major}.${minor + 1}.0-0` : `${major}.${minor}.${patch + 1}-0`
  const sameVersion = `${major}.${minor}.${patch ?? 0}-0`
  switch (sign) {
    case '>':
      return `>=${nextVersion}`
    case '<=':
    case '=<':
      return `<${nextVersion}`
    case '=':
      return patch === undefined ? `~${sameVersion}` : originalText
    case '!=':
      return originalText
    default:
      return `${sign}${sameVersion}`
  }
}
