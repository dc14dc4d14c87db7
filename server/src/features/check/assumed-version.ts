import type { Finding } from '../../analyzers/contract/finding.ts'
import { once } from '../../base/memoize.ts'
import { CONFIG_FILE } from '../../config/config.ts'
import { formatMinor, type Minor, NEWEST, OLDEST } from '../../kubernetes/version.ts'
import { formatPath, type Path } from '../../yaml/path.ts'

const NOTE = `Kubernetes ${formatMinor(NEWEST)} is assumed. For an older cluster, set kubernetesVersion or "ignore" in ${CONFIG_FILE}.`

/**
 * Adds a note to each error that does not occur in the oldest supported Kubernetes version. Used when no version is
 * configured, so that the newest version is only an assumption.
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
    const dependsOnVersion = isError(finding) && !isOldError(finding.at.path)
    return dependsOnVersion ? { ...finding, message: `${finding.message} ${NOTE}` } : finding
  })
}

const isError = ({ severity }: Finding): boolean => severity === 'error'
