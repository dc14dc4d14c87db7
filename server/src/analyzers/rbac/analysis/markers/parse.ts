/**
 * Parses the "// +kubebuilder:rbac:…" markers of a Go file (controller-tools 0.21: pkg/rbac/parser.go and
 * pkg/markers/parse.go).
 */

import type { GrantedRule } from '../../../../api/request.ts'
import { findNearestWord } from '../../../../kubernetes/nearest.ts'
import type { Span } from '../../../../yaml/tree.ts'
import type { RuleList } from '../../model/model.ts'
import { findGoComments, type GoComment } from './go-comments.ts'

export const MARKER_PREFIX = '+kubebuilder:rbac:'

/** The arguments that are lists, with the list of a role's rule that each fills. */
export const LIST_ARGUMENTS = {
  groups: 'apiGroups',
  resources: 'resources',
  resourceNames: 'resourceNames',
  urls: 'nonResourceURLs',
  verbs: 'verbs',
} as const satisfies Record<string, RuleList>

export const ARGUMENT_NAMES: readonly string[] = [...Object.keys(LIST_ARGUMENTS), 'namespace', 'roleName']

/** All spans are offsets in the file. */
export interface Marker extends Span {
  comment: GoComment
  /** The prefix as written, which may be a misspelling of `MARKER_PREFIX`. */
  prefix: Span & { text: string }
  arguments: readonly MarkerArgument[]
  rule: GrantedRule
  /** The arguments "namespace" and "roleName". Markers with the same values become one role. */
  role: { namespace: string; roleName: string }
}

interface MarkerArgument extends Span {
  name: string
  /** False for a word without "=", as "list" in "verbs=get,list". */
  hasValue: boolean
  hasBraces: boolean
  items: readonly MarkerItem[]
}

interface MarkerItem extends Span {
  /** Without its quotes. */
  text: string
}

/**
 * Parses all RBAC markers, including markers that controller-gen rejects, or ignores because of their position or a
 * typo.
 */
export function parseMarkers(text: string): Marker[] {
  return findGoComments(text).flatMap(comment =>
    Array.from(text.slice(comment.start, comment.end).matchAll(CANDIDATE)).flatMap(match => {
      const [line, lead = '', prefix = ''] = match
      if (!findNearestWord(prefix.replace(/[+ ]/g, '').toLowerCase(), [MARKER_PREFIX.slice(1)]) && !isPrefix(prefix))
        return []
      const start = comment.start + match.index
      const prefixSpan = { start: start + lead.length, end: start + lead.length + prefix.length, text: prefix }
      const end = start + line.replace(/\s*(?:\*\/)?\s*$/, '').length
      return toMarker({ start, end }, comment, prefixSpan, parseArguments(text, prefixSpan.end, end))
    }),
  )
}

/** A line of a comment that starts with two words and an argument. */
const CANDIDATE = /^((?:\/[/*])?[ \t]*)(\+? ?\w+:+ ?\w+[:,]+ ?)(?=\w+=)[^\r\n]*/gm

const isPrefix = (text: string): boolean => text.replace(/[+ ]/g, '') === MARKER_PREFIX.slice(1)

function toMarker(span: Span, comment: GoComment, prefix: Marker['prefix'], parsed: MarkerArgument[]): Marker {
  const itemsOf = (name: string) =>
    parsed.findLast(argument => argument.name === name)?.items.map(({ text }) => text) ?? []
  const lists = Object.entries(LIST_ARGUMENTS).flatMap(([name, list]) => {
    const items = itemsOf(name).map(item => (name === 'groups' && item === 'core' ? '' : item))
    return items.length > 0 ? [[list, items] as const] : []
  })
  const markerRole = { namespace: itemsOf('namespace').join(';'), roleName: itemsOf('roleName').join(';') }
  return { ...span, comment, prefix, arguments: parsed, rule: Object.fromEntries(lists), role: markerRole }
}

const ARGUMENT = /([^=,]*)(?:=((?:"[^"]*"|`[^`]*`|\{[^}]*\}|[^,])*))?,?/g

function parseArguments(text: string, start: number, end: number): MarkerArgument[] {
  return Array.from(text.slice(start, end).matchAll(ARGUMENT)).flatMap(
    ({ 0: whole, 1: name = '', 2: value, index }) => {
      if (whole.trim() === '') return []
      const valueStart = start + index + name.length + 1
      const hasBraces = value?.startsWith('{') === true
      return {
        start: start + index,
        end: value === undefined ? valueStart - 1 : valueStart + value.length,
        name: name.trim(),
        hasValue: value !== undefined,
        hasBraces,
        items: parseItems(value ?? '', valueStart, hasBraces),
      }
    },
  )
}

function parseItems(value: string, offset: number, hasBraces: boolean): MarkerItem[] {
  const pattern = hasBraces ? /"[^"]*"|`[^`]*`|[^{},\s][^,}]*/g : /"[^"]*"|`[^`]*`|[^;\s][^;]*/g
  return Array.from(value.matchAll(pattern), ({ 0: written, index }) => ({
    start: offset + index,
    end: offset + index + written.trimEnd().length,
    text: written.trimEnd().replace(/^(["`])(.*)\1$/, '$2'),
  }))
}

export const findMarkerArgument = (marker: Marker, name: string): MarkerArgument | undefined =>
  marker.arguments.findLast(argument => argument.name === name)

/** Whether controller-gen reads it at all. */
export const isReadByGenerator = ({ comment, prefix }: Marker): boolean =>
  comment.place === 'free' && prefix.text.trimEnd() === MARKER_PREFIX

/** Whether controller-gen turns it into a rule. */
export const isEffectiveMarker = (marker: Marker): boolean =>
  isReadByGenerator(marker) &&
  findMarkerArgument(marker, 'verbs') !== undefined &&
  marker.arguments.every(({ name, hasValue }) => hasValue && ARGUMENT_NAMES.includes(name))
