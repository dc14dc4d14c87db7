import { escapeMarkdown, inlineCode, joinParagraphs } from '../../../base/markdown.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import type { Spot } from '../../../yaml/spot.ts'
import type { KeySuggestion } from '../../editing.ts'
import type { AnyObject } from '../model.ts'
import { findKnownAnnotation, KNOWN_ANNOTATIONS } from './table.ts'
import type { ValueSyntax } from './value-syntax.ts'

/** The annotations that have an effect on a kind of object, with their valid values. */
export const annotationSuggestions = (kind: AnyObject['kind']): KeySuggestion[] =>
  KNOWN_ANNOTATIONS.filter(
    ({ key, on, label }) => !label && !key.endsWith('.') && on.some(annotatedKind => annotatedKind === kind),
  ).map(({ key, value, means }) => ({
    key,
    values: value ? valuesOf(value) : [],
    documentation: () => escapeMarkdown(means),
  }))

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
  { path: start }: KubernetesObject,
  { path, part }: Omit<Spot, 'span'>,
): string | undefined {
  const [first, holder, key, ...rest] = path.slice(start.length)
  if (first !== 'metadata' || (holder !== 'annotations' && holder !== 'labels')) return undefined
  const known = rest.length === 0 && part === 'key' ? findKnownAnnotation(String(key)) : undefined
  if (!known || (known.label === true) !== (holder === 'labels')) return undefined
  const needs = known.needs === undefined ? undefined : `Has no effect without ${inlineCode(known.needs)}.`
  return joinParagraphs(escapeMarkdown(known.means), `Read on ${escapeMarkdown(known.belongs)}.`, needs)
}
