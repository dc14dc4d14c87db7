/** Adds permissions to the markers of a Go file. */

import type { GrantedRule } from '../../../../api/request.ts'
import { isSameJson } from '../../../../yaml/edit/difference.ts'
import { detectLineEnding } from '../../../../yaml/edit/lines.ts'
import { insertion, type SpanEdit } from '../../../../yaml/span-edit.ts'
import type { RuleList } from '../../model/model.ts'
import { findMarkerArgument, LIST_ARGUMENTS, MARKER_PREFIX, type Marker } from './parse.ts'

/**
 * Formats a rule as a +kubebuilder:rbac comment. The style, namespace and roleName are copied from `example`, an
 * existing marker with the text of its file.
 */
export function formatMarker(rule: GrantedRule, example?: { marker: Marker; text: string }): string {
  const { namespace = '', roleName = '' } = example?.marker.role ?? {}
  const commentStart = example ? example.text.slice(example.marker.start, example.marker.prefix.start) : '// '
  const coreGroup = example?.marker.arguments.some(({ items }) => items.some(({ text }) => text === 'core'))
    ? 'core'
    : '""'
  const lists = Object.entries(LIST_ARGUMENTS).flatMap(([name, list]) => {
    const items = (rule[list] ?? []).map(item => (item === '' ? coreGroup : formatMarkerItem(item)))
    return items.length > 0 ? `${name}=${items.join(';')}` : []
  })
  const roleArguments = Object.entries({ namespace, roleName }).flatMap(([name, value]) =>
    value === '' ? [] : `${name}=${value}`,
  )
  return `${commentStart}${MARKER_PREFIX}${[...lists, ...roleArguments].join(',')}`
}

/** Quotes an item if needed. A name from a pasted error can contain anything, even a line break. */
export const formatMarkerItem = (item: string): string => (/^[\w*./-]+$/.test(item) ? item : JSON.stringify(item))

/** How well a marker suits as the neighbor of a rule: 3 if it only lacks the verbs, 2 for the same resource, 1 for the same group. */
export function scoreMarkerCloseness(rule: GrantedRule, marker: Marker): number {
  if (isForSameObjects(rule, marker)) return 3
  const shares = (list: RuleList, nameOf = (item: string) => item) =>
    (rule[list] ?? []).some(item => marker.rule[list]?.some(candidate => nameOf(candidate) === nameOf(item)))
  if (!shares('apiGroups')) return 0
  return shares('resources', item => item.replace(/\/.*/, '')) ? 2 : 1
}

const isForSameObjects = ({ verbs: _, ...wanted }: GrantedRule, { rule: { verbs, ...present } }: Marker): boolean =>
  isSameJson(wanted, present)

/**
 * Returns the edit that adds a rule: it extends the marker if only the verbs differ, and otherwise inserts a new marker
 * after it.
 */
export function addToMarkers(rule: GrantedRule, marker: Marker, text: string): SpanEdit {
  const verbs = findMarkerArgument(marker, 'verbs')
  const lastVerb = verbs?.items.at(-1)
  if (!lastVerb || !isForSameObjects(rule, marker))
    return insertion(marker.comment.end, detectLineEnding(text) + formatMarker(rule, { marker, text }))
  const separator = verbs?.hasBraces ? ',' : ';'
  return insertion(lastVerb.end, (rule.verbs ?? []).map(verb => separator + formatMarkerItem(verb)).join(''))
}
