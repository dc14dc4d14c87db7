import type { Finding } from '../../analyzers/finding.ts'
import { once } from '../../base/memoize.ts'
import { CONFIG_FILE } from '../../config/config.ts'
import { formatMinor, type Minor, NEWEST, OLDEST } from '../../kubernetes/version.ts'
import { formatPath, type Path } from '../../yaml/path.ts'

const ASSUMED = `Kubernetes ${formatMinor(NEWEST)} is assumed.`
const FOR_KNOWN_VERSION = `${ASSUMED} For an older cluster, set kubernetesVersion or "ignore" in ${CONFIG_FILE}.`
const FOR_REMOVED_API = `${ASSUMED} kubernetesVersion starts at ${formatMinor(OLDEST)}, so list files for older clusters under "ignore".`

/**
 * No one has chosen the newest version, so an error that an older cluster does not have says that it is assumed. These
 * are removed APIs, and errors at a place where the oldest known version has none.
 */
export function withAssumedVersion(findings: Finding[], checkIn: (version: Minor) => Finding[]): Finding[] {
  const oldErrors = once(
    () =>
      new Map(
        checkIn(OLDEST)
          .filter(isError)
          .map(finding => [formatPath(finding.at.path), finding]),
      ),
  )
  const isOldError = (path: Path) =>
    oldErrors().has(formatPath(path)) ||
    // In an old version, the whole field with the mistake can be unknown.
    path.some((_, length) => oldErrors().get(formatPath(path.slice(0, length)))?.apiServer?.type === 'UnknownField')
  return findings.map(finding => {
    if (!isError(finding)) return finding
    const note = isOldError(finding.at.path)
      ? finding.tags?.includes('deprecated') && FOR_REMOVED_API
      : FOR_KNOWN_VERSION
    return note ? { ...finding, message: `${finding.message} ${note}` } : finding
  })
}

const isError = ({ severity }: Finding): boolean => severity === 'error'
