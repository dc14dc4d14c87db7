import type { Path } from '../../../../yaml/path.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import { hasScriptPlaceholder } from '../../../../yaml/template/script-placeholder.ts'
import type { AnyObject } from '../../model/model.ts'
import type { AnnotatedKind } from './known-annotation.ts'

/** The annotations of a role, binding or service account, except those that a template or a script writes. */
export function listRbacAnnotations(
  model: AnyObject,
): { key: string; value: string; path: Path; holder: AnnotatedKind }[] {
  const { kind, metadata } = model
  if (kind === 'GuardedObject') return []
  return [...metadata.annotations].flatMap(([key, value]) =>
    hasPlaceholder(key) || hasPlaceholder(value) || hasScriptPlaceholder(value)
      ? []
      : [{ key, value, path: [...metadata.path, 'annotations', key], holder: kind }],
  )
}
