/**
 * Finds markers that controller-gen ignores or rejects. Mistakes in the permissions of a well-formed marker are left to
 * the lint rules for roles.
 */

import { listOr } from '../../../../base/wording.ts'
import type { Definition } from '../../../../cluster/read-definition.ts'
import { findNearestWord } from '../../../../kubernetes/nearest.ts'
import { detectLineEnding, lineStart } from '../../../../yaml/edit/lines.ts'
import { deletion, insertion, type SpanEdit } from '../../../../yaml/span-edit.ts'
import type { Span } from '../../../../yaml/tree.ts'
import { ARGUMENT_NAMES, findMarkerArgument, MARKER_PREFIX, type Marker } from './parse.ts'
import { formatMarkerItem } from './write.ts'

export interface MarkerMistake {
  span: Span
  severity: 'error' | 'warning'
  message: string
  fix?: { title: string; edits: readonly SpanEdit[] } | undefined
}

/** Why controller-gen does not read a marker. */
export function explainIgnoredMarker(marker: Marker, text: string): MarkerMistake {
  const { comment, prefix } = marker
  const createWarning = (reason: string, fix?: MarkerMistake['fix']): MarkerMistake => ({
    span: marker,
    severity: 'warning',
    message: `controller-gen ignores this marker, because ${reason}.`,
    fix,
  })
  switch (comment.place) {
    case 'block':
      return createWarning('it is in a block comment. Start its line with //')
    case 'inside declaration':
      return createWarning('it is inside a declaration. Move it to the top level', moveToTopLevel(marker, text))
    case 'above declaration':
      return createWarning(
        'it is in the comment directly above a declaration. Separate them with an empty line',
        separateFromDeclaration(marker, text),
      )
    case 'free':
      return createWarning(`it does not start with "${MARKER_PREFIX}"`, {
        title: `Change to "${MARKER_PREFIX}"`,
        edits: [{ span: prefix, newText: MARKER_PREFIX }],
      })
  }
}

/**
 * Returns the fix that takes a marker out of a doc comment by adding an empty line. If that would also detach
 * documentation above the marker, the fix moves the marker instead.
 */
function separateFromDeclaration(marker: Marker, text: string): MarkerMistake['fix'] {
  const start = lineStart(text, marker.comment.start)
  const linesAbove = text.slice(startOfCommentLines(text, start), start).split('\n')
  const hasDocumentation = linesAbove.some(line => line.trim() !== '' && !line.includes(MARKER_PREFIX))
  if (hasDocumentation) return moveToTopLevel(marker, text)
  return {
    title: 'Add an empty line after the markers',
    edits: [insertion(endOfMarkerLines(marker, text), detectLineEnding(text))],
  }
}

/** The start of the comment lines directly above the line of an offset. */
function startOfCommentLines(text: string, offset: number): number {
  let start = lineStart(text, offset)
  while (start > 0 && text.startsWith('//', previousLineStart(text, start))) start = previousLineStart(text, start)
  return start
}

/** Returns the start of the line above the one that begins at `start`. CRLF is skipped as one line break. */
const previousLineStart = (text: string, start: number): number =>
  lineStart(text, start - (text.endsWith('\r\n', start) ? 2 : 1))

/** Returns the end of the run of consecutive marker lines, so that one empty line fixes all of them. */
function endOfMarkerLines({ comment }: Marker, text: string): number {
  const following = /(?:\r?\n[ \t]*\/\/[^\r\n]*)*?(?=\r?\n(?![ \t]*\/\/ ?\+kubebuilder:rbac:))/y
  following.lastIndex = comment.end
  return following.test(text) ? following.lastIndex : comment.end
}

function moveToTopLevel({ comment }: Marker, text: string): MarkerMistake['fix'] {
  const start = lineStart(text, comment.start)
  if (text.slice(start, comment.start).trim() !== '') return undefined
  const top = startOfCommentLines(text, comment.declarationStart)
  const lineBreak = detectLineEnding(text)
  return {
    title: 'Move the marker above the declaration',
    edits: [
      insertion(top, text.slice(comment.start, comment.end) + lineBreak + lineBreak),
      deletion(start, comment.end + lineBreak.length),
    ],
  }
}

/** The first mistake in the arguments of a marker that controller-gen reads. */
export function findArgumentMistake(marker: Marker): MarkerMistake | undefined {
  return findUnknownArgument(marker) ?? findMissingVerbs(marker) ?? findMissingGroup(marker) ?? findLiteralValue(marker)
}

const rejected = (span: Span, reason: string, fix?: MarkerMistake['fix']): MarkerMistake => ({
  span,
  severity: 'error',
  message: `controller-gen rejects this marker: ${reason}`,
  fix,
})

function findUnknownArgument(marker: Marker): MarkerMistake | undefined {
  const badArgument = marker.arguments.find(({ name, hasValue }) => !hasValue || !ARGUMENT_NAMES.includes(name))
  if (!badArgument) return undefined
  // In "verbs=get,list", "list" is parsed as an argument without a value.
  if (!badArgument.hasValue) {
    const commas = marker.arguments
      .filter(({ hasValue }) => !hasValue)
      .map(({ start }) => ({ start: start - 1, end: start }))
    const edits = commas.map(span => ({ span, newText: ';' }))
    return rejected(badArgument, 'a comma starts the next argument. Separate the items of a list with ";".', {
      title: 'Change to ";"',
      edits,
    })
  }
  const suggestedName = badArgument.name === 'apiGroups' ? 'groups' : findNearestWord(badArgument.name, ARGUMENT_NAMES)
  const span = { start: badArgument.start, end: badArgument.start + badArgument.name.length }
  if (suggestedName === undefined)
    return rejected(span, `"${badArgument.name}" is not an argument. Use ${listOr(ARGUMENT_NAMES)}.`)
  const fix = { title: `Rename to "${suggestedName}"`, edits: [{ span, newText: suggestedName }] }
  return rejected(span, `"${badArgument.name}" is not an argument. Did you mean "${suggestedName}"?`, fix)
}

const findMissingVerbs = (marker: Marker): MarkerMistake | undefined =>
  findMarkerArgument(marker, 'verbs')
    ? undefined
    : rejected(marker, 'it has no "verbs". Add them, as in verbs=get;list.')

function findMissingGroup(marker: Marker): MarkerMistake | undefined {
  if (marker.rule.apiGroups || !marker.rule.resources) return undefined
  const groups = findMarkerArgument(marker, 'groups')
  const edit = groups ? insertion(groups.end, '""') : insertion(marker.prefix.end, 'groups="",')
  return {
    span: groups ?? marker,
    severity: 'error',
    message:
      'This marker gives a rule without apiGroups, which kube-apiserver rejects. Use groups="" for the core group.',
    fix: { title: 'Use the core group', edits: [edit] },
  }
}

/**
 * Common syntax mistakes in values. controller-gen does not validate values, so the characters become part of a name
 * that matches no request.
 */
const LITERAL_VALUES: readonly { pattern: RegExp; cause: string; repair(text: string): string }[] = [
  {
    pattern: /\s\/\//,
    cause: 'a comment after a marker is part of its last value',
    repair: text => text.replace(/\s+\/\/.*/, ''),
  },
  {
    pattern: /^'.*'$/,
    cause: 'single quotes are part of the value',
    repair: text => formatMarkerItem(text.slice(1, -1)),
  },
  {
    pattern: /[;,]/,
    cause: 'a quoted list is one value',
    repair: text =>
      text
        .split(/\s*[;,]\s*/)
        .map(formatMarkerItem)
        .join(';'),
  },
]

/** Finds a marker value that controller-gen copies literally into the role, where it matches nothing. */
function findLiteralValue(marker: Marker): MarkerMistake | undefined {
  for (const item of marker.arguments.flatMap(({ items }) => items)) {
    const literal = LITERAL_VALUES.find(({ pattern }) => pattern.test(item.text))
    if (!literal) continue
    const newText = literal.repair(item.text)
    const fix = { title: `Change to ${newText}`, edits: [{ span: item, newText }] }
    return {
      span: item,
      severity: 'warning',
      message: `"${item.text}" grants nothing: ${literal.cause}. Use ${newText}.`,
      fix,
    }
  }
  return undefined
}

/**
 * Finds an API group in a marker that is a near match of a known CRD's group. `isGranted` checks whether another marker
 * already has the correct group.
 */
export function findWrongCustomGroup(
  marker: Marker,
  definitions: readonly Definition[],
  isGranted: (definition: Definition) => boolean,
): MarkerMistake | undefined {
  const resources = (marker.rule.resources ?? []).map(name => name.replace(/\/.*/, ''))
  const ungrantedCrds = definitions.filter(
    definition => resources.includes(definition.resource) && !isGranted(definition),
  )
  for (const item of findMarkerArgument(marker, 'groups')?.items ?? []) {
    if (definitions.some(({ group }) => group === item.text)) continue
    const definition = ungrantedCrds.find(
      ({ group }) => item.text.startsWith(`${group}.`) || findNearestWord(item.text, [group]),
    )
    if (!definition) continue
    const { group, resource } = definition
    const message = `This marker grants nothing: the CRD of ${resource} has the group "${group}", not "${item.text}".`
    const fix = { title: `Change to "${group}"`, edits: [{ span: item, newText: group }] }
    return { span: item, severity: 'warning', message, fix }
  }
  return undefined
}
