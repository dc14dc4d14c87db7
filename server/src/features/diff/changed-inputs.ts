/** Words how the inputs of an unread source differ, such as a remote chart's version and values. */

import { formatShortList, unquoted } from '../../analyzers/shared/quoting.ts'
import type { GapInput } from '../../cluster/gap.ts'
import { findChangedInputKeys, VERSION } from '../../workspace/targets/gap-inputs.ts'

/**
 * Summarizes changed inputs, as in "version 1.0.0 → 2.0.0; rbac.create and replicas changed". Returns undefined if
 * nothing changed.
 */
export function describeInputs(before: readonly GapInput[], after: readonly GapInput[]): string | undefined {
  const keys = findChangedInputKeys(before, after)
  if (keys.length === 0) return undefined
  const oldVersions = formatVersions(before)
  const newVersions = formatVersions(after)
  const hasNewVersion = oldVersions !== newVersions
  const shownNames = new Map([...before, ...after].map(({ name, shownName }) => [name, shownName]))
  const otherKeys = [
    ...new Set(
      keys.filter(key => key !== VERSION || !hasNewVersion).map(key => shownNames.get(key) ?? (key || 'values')),
    ),
  ]
  return [
    ...(hasNewVersion ? [`version ${oldVersions} → ${newVersions}`] : []),
    ...(otherKeys.length > 0 ? [`${formatShortList(otherKeys, unquoted)} changed`] : []),
  ].join('; ')
}

export function formatVersions(inputs: readonly GapInput[]): string {
  const versions = inputs.flatMap(input => (input.name === VERSION && 'text' in input ? input.text : []))
  return [...new Set(versions)].map(version => version.replace(/^(sha256:.{12}).*/, '$1') || 'newest').join(' and ')
}
