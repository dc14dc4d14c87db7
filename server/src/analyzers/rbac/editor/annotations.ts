import { escapeMarkdown, inlineCode, joinParagraphs } from '../../../base/markdown.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import type { Spot } from '../../../yaml/spot.ts'
import type { KeySuggestion } from '../../contract/editing.ts'
import { findKnownAnnotation, KNOWN_ANNOTATIONS } from '../analysis/annotations/table.ts'
import type { ValueSyntax } from '../analysis/annotations/value-syntax.ts'
import type { AnyObject } from '../model/model.ts'

/** The annotations that have an effect on a kind of object, with their valid values. */
export const annotationSuggestions = (kind: AnyObject['kind']): KeySuggestion[] =>
  KNOWN_ANNOTATIONS.filter(
    ({ key, on, label }) => !label && !key.endsWith('.') && on.some(annotatedKind => annotatedKind === kind),
  ).map(({ key, value, means }) => ({
    key,
    values: value ? valuesOf(value) : [],
    documentation: () => escapeMarkdown(means),
  }))

/** Lists the completions for an annotation's value. Options have the form "name=value", or "name" if they take none. */
function valuesOf(syntax: ValueSyntax): string[] {
  switch (syntax.type) {
    case 'choice':
    case 'list':
      return [...syntax.of]
    case 'options':
      return Object.entries(syntax.of).flatMap(([name, values]) =>
        values.map(value => (value === '' ? name : `${name}=${value}`)),
      )
    default:
      return []
  }
}

/** The meaning of a well-known annotation, and the objects on which it is read. */
export function annotationKeyHover(
  { path: objectPath }: KubernetesObject,
  { path, part }: Omit<Spot, 'span'>,
): string | undefined {
  const [topLevelKey, metadataField, key, ...rest] = path.slice(objectPath.length)
  if (topLevelKey !== 'metadata' || (metadataField !== 'annotations' && metadataField !== 'labels')) return undefined
  const knownAnnotation = rest.length === 0 && part === 'key' ? findKnownAnnotation(String(key)) : undefined
  if (!knownAnnotation || (knownAnnotation.label === true) !== (metadataField === 'labels')) return undefined
  const prerequisiteNote =
    knownAnnotation.needs === undefined ? undefined : `Has no effect without ${inlineCode(knownAnnotation.needs)}.`
  return joinParagraphs(
    escapeMarkdown(knownAnnotation.means),
    `It belongs on ${escapeMarkdown(knownAnnotation.belongs)}.`,
    prerequisiteNote,
  )
}
