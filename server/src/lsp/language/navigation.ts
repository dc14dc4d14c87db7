import type { DocumentHighlight, Location, ReferenceParams } from 'vscode-languageserver'
import type { ObjectPlace } from '../../analyzers/contract/reference.ts'
import type { Position } from '../../api/text.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import type { Task } from '../../base/task.ts'
import { type Navigation, navigationAt } from '../../features/editor/navigation.ts'
import { findValuesDefinitions, valuesReferenceAt } from '../../features/editor/values-definition.ts'
import { markerLinksAtPosition } from '../../features/markers/links.ts'
import { findAnsweringPlaces } from '../../features/query/comments/definition.ts'
import { findWrittenPlace, type KubernetesObject } from '../../objects/object.ts'
import { rangeOfPlace } from '../../objects/ranges.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import type { OpenTarget } from '../../workspace/target-selection/open-target.ts'
import type { StreamDocument } from '../../yaml/document.ts'
import { documentAtLine } from '../connection/convert.ts'
import { readPositionParam } from '../connection/params.ts'
import { createFileContext } from '../diagnostics/checker.ts'
import { relocateObject } from '../files/located-object.ts'
import { openChartTarget } from '../session/query-context.ts'
import type { OpenText } from '../session/session.ts'

/** What is at the cursor, and what is needed to convert the places that it leads to. */
export interface Cursor {
  text: OpenText
  snapshot: Snapshot
  /** The position in the lines of the file. */
  filePosition: Position
  streamDocument: StreamDocument | undefined
  /** The position in the lines of `streamDocument`. */
  position: Position
  /** It is only set in the files of a chart. */
  deployed: OpenTarget | undefined
  navigation: Navigation | undefined
}

/** Creates a handler that waits until all files were read, because a name can be defined or used in any of them. */
export function createAllFilesHandler<P, R>(answer: (text: OpenText, params: P) => Task<R>) {
  function* answerWithAllFiles(text: OpenText, params: P): Task<R> {
    const fileContext = createFileContext(text.session, text.uri, text.scope.options)
    return yield* answer({ ...text, fileContext }, params)
  }
  return async (text: OpenText, params: P): Promise<Task<R>> => {
    await text.session.workspace.whenRead(text.uri)
    return answerWithAllFiles(text, params)
  }
}

export const createCursorHandler = <P, R>(answer: (cursor: Cursor, params: P) => R) =>
  createAllFilesHandler(function* (text, params: P) {
    return answer(yield* readCursor(text, readPositionParam(params)), params)
  })

export function* readCursor(text: OpenText, clientPosition: Position): Task<Cursor> {
  const { snapshot } = text.fileContext
  const stream = text.document.stream()
  const filePosition = text.session.converter.position(stream, clientPosition)
  const streamDocument = documentAtLine(stream, filePosition.line)
  const position = { line: filePosition.line - (streamDocument?.line ?? 0), character: filePosition.character }
  const deployed = yield* openChartTarget(text)
  const navigation = streamDocument && navigationAt(snapshot, streamDocument.document, position, deployed)
  return { text, snapshot, filePosition, streamDocument, position, deployed, navigation }
}

/**
 * Answers textDocument/definition with the first of these that exist: the Go markers that generate a rule, the rules
 * that decide a comment's request, or the referenced objects or Helm values.
 */
export const handleDefinition = createCursorHandler((cursor): Location[] => {
  const markers = findGoMarkers(cursor)
  if (markers.length > 0) return markers
  const decidingRules = findRulesForComment(cursor)
  if (decidingRules.length > 0) return toLocations(cursor, decidingRules)
  // A line of a template can both refer to an object and print a value. The value wins if the cursor is on it.
  const objects = cursor.navigation?.origin ? cursor.navigation.definitions : []
  const { places: values = [], isAtCursor = false } = findHelmValues(cursor) ?? {}
  const prefersValues = objects.length === 0 || (isAtCursor && values.length > 0)
  return toLocations(cursor, prefersValues ? values : objects)
})

/** Finds the kubebuilder markers that generate the role's rule at the cursor. */
function findGoMarkers({ text, snapshot, filePosition }: Cursor): Location[] {
  const links = markerLinksAtPosition(text.uri, text.document.stream(), filePosition, snapshot)
  return links.map(({ uri, range }) => ({ uri, range }))
}

/** Finds the rules that decide the request in an "expect" or "explain" comment. */
function findRulesForComment({ text, snapshot, streamDocument, position }: Cursor): readonly ObjectPlace[] {
  if (!streamDocument) return []
  const standalone = { ...streamDocument, offset: 0, line: 0 }
  return findAnsweringPlaces(text.uri, standalone, position.line, { ...text.options, snapshot })
}

/** Finds where the value is set that a template's line reads from `.Values`. */
function findHelmValues({ text, deployed, streamDocument, position }: Cursor) {
  const reference = deployed && streamDocument && valuesReferenceAt(streamDocument.document, position)
  return reference && { ...reference, places: findValuesDefinitions(deployed, text.uri, reference.keys) }
}

export const handleReferences = createCursorHandler((cursor, { context }: ReferenceParams): Location[] => {
  const { navigation } = cursor
  const references = navigation?.references() ?? []
  // Any YAML document is an object, so a declaration without references would be a result in every file.
  if (!navigation || references.length === 0) return []
  const definitions = context?.includeDeclaration ? navigation.definitions : []
  return toLocations(cursor, [...definitions, ...references])
})

/**
 * Answers textDocument/documentHighlight with the places in this file that define or use the word at the cursor. The
 * result null lets the editor highlight equal words, as it does without a server.
 */
export const handleDocumentHighlights = createCursorHandler((cursor): DocumentHighlight[] | null => {
  const { navigation } = cursor
  const { uri } = cursor.text
  if (!navigation?.word) return null
  const isSelector = navigation.word.at.part === 'entry'
  const references = isSelector ? [] : navigation.references(uri)
  if (!navigation.origin && references.length === 0) return null
  const places = [...navigation.definitions.filter(({ object }) => object.uri === uri), ...references]
  const locations = toLocations(cursor, places).filter(location => location.uri === uri)
  return locations.length === 0 ? null : locations.map(({ range }) => ({ range }))
})

export const relocateForClient = ({ text, snapshot }: Cursor, object: KubernetesObject): KubernetesObject =>
  relocateObject(object, snapshot, text.session.converter)

export function toLocation(cursor: Cursor, place: ObjectPlace): Location {
  const written = findWrittenPlace(place.object, place.at)
  return { uri: written.object.uri, range: rangeOfPlace(relocateForClient(cursor, written.object), written.at) }
}

/**
 * Converts places in objects to LSP locations. Each location is listed once, because a template can print several
 * objects from one line.
 */
function toLocations(cursor: Cursor, places: readonly ObjectPlace[]): Location[] {
  const locations = places.map(place => toLocation(cursor, place))
  return distinctBy(locations, location => JSON.stringify(location))
}
