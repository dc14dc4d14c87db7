import { hasEncryptedValues } from '../../../objects/object.ts'
import type { PolicyContext } from '../analysis/policy-context.ts'

/** Returns the closing sentence of a hover about an incomplete part of a policy. */
export function describeIncompleteness(
  { incomplete }: { incomplete: boolean },
  { object }: PolicyContext,
): string | undefined {
  if (!incomplete) return undefined
  if (hasEncryptedValues(object)) return 'Part of this is encrypted.'
  return object.document.template
    ? 'Part of this comes from a template or could not be read.'
    : 'Part of this could not be read.'
}
