import {
  type DocumentHighlight,
  type Location,
  LSPErrorCodes,
  type ReferenceParams,
  type WorkspaceEdit,
} from 'vscode-languageserver'
import type { ObjectPlace } from '../../analyzers/reference.ts'
import { groupBy } from '../../base/group-by.ts'
import type { Task } from '../../base/task.ts'
import { navigationAt } from '../../features/editor/navigation.ts'
import { prepareRenaming, renameEdits } from '../../features/editor/rename.ts'
import { findValuesDefinitions, valuesReferenceAt } from '../../features/editor/values-definition.ts'
import { markerLinksAtPosition } from '../../features/markers/links.ts'
import { findAnsweringPlaces } from '../../features/query/comments/definition.ts'
import { findWrittenPlace, type KubernetesObject } from '../../objects/object.ts'
import { rangeOfPlace } from '../../objects/ranges.ts'
import { openChartDeployment } from '../asked.ts'
import { documentAtLine } from '../convert.ts'
import { createFileContext } from '../diagnostics/checker.ts'
import { relocateObject } from '../located-object.ts'
import { readPositionParam, readTextParam } from '../params.ts'
import { createResponseError } from '../requests.ts'
import type { OpenText } from '../session.ts'

type Cursor = ReturnType<typeof navigate> extends Task<infer T> ? T : never

/** A handler that gets what is at the cursor, after all files were read. */
const atCursor =
  <P, R>(answer: (cursor: Cursor, params: P) => R) =>
  async (text: OpenText, params: P): Promise<Task<R>> => {
    const { session, uri, scope } = text
    await session.workspace.whenRead(uri)
    return (function* () {
      return answer(
        yield* navigate({ ...text, fileContext: createFileContext(session, uri, scope.options) }, params),
        params,
      )
    })()
  }

/** On a line of a template with a reference and a value, the cursor decides. */
export const handleDefinition = atCursor(({ navigation, answering, values, markers, toLocations }): Location[] => {
  if (markers().length > 0) return markers()
  const objects = navigation?.origin ? navigation.definitions : []
  const { places = [], isAtCursor = false } = values() ?? {}
  return toLocations([answering(), isAtCursor ? places : [], objects, places].find(targets => targets.length > 0) ?? [])
})

export const handleReferences = atCursor(({ navigation, toLocations }, { context }: ReferenceParams): Location[] =>
  navigation
    ? toLocations([...(context?.includeDeclaration ? navigation.definitions : []), ...navigation.references()])
    : [],
)

/** null lets the editor highlight equal words, as it does without a server. */
export const handleDocumentHighlights = atCursor(({ uri, navigation, toLocations }): DocumentHighlight[] | null => {
  if (!navigation?.word) return null
  const isSelector = navigation.word.at.part === 'entry'
  const places = [
    ...navigation.definitions.filter(({ object }) => object.uri === uri),
    ...(isSelector ? [] : navigation.references(uri)),
  ]
  const ranges = toLocations(places).flatMap(location => (location.uri === uri ? { range: location.range } : []))
  return ranges.length === 0 ? null : ranges
})

export const handlePrepareRename = atCursor(({ navigation, snapshot, toLocations }) => {
  const [word] = toLocations(navigation?.word ? [navigation.word] : [])
  return navigation && word
    ? { range: word.range, placeholder: orReject(prepareRenaming(navigation, snapshot)).name }
    : null
})

export const handleRename = atCursor(({ navigation, snapshot, placed }, params): WorkspaceEdit | null => {
  if (!navigation) return null
  const { edits } = orReject(
    renameEdits(orReject(prepareRenaming(navigation, snapshot)), readTextParam(params, 'newName'), navigation, placed),
  )
  const byFile = Array.from(
    groupBy(edits, ({ uri }) => uri),
    ([uri, fileEdits]) => [uri, fileEdits.map(({ range, newText }) => ({ range, newText }))],
  )
  return { changes: Object.fromEntries(byFile) }
})

function orReject<T extends object>(result: T | { problem: string }): T {
  if ('problem' in result) throw createResponseError(LSPErrorCodes.RequestFailed, result.problem)
  return result
}

function* navigate(text: OpenText, params: unknown) {
  const { session, uri, document, options } = text
  const { snapshot } = text.fileContext
  const { line, character } = session.converter.position(document.stream(), readPositionParam(params))
  const at = documentAtLine(document.stream(), line)
  const position = { line: line - (at?.line ?? 0), character }
  const deployed = yield* openChartDeployment(text)
  const placed = (object: KubernetesObject) => relocateObject(object, snapshot, session.converter)
  const toLocation = (place: ObjectPlace): Location => {
    const { object, at } = findWrittenPlace(place.object, place.at)
    return { uri: object.uri, range: rangeOfPlace(placed(object), at) }
  }
  return {
    uri,
    snapshot,
    placed,
    navigation: at && navigationAt(snapshot, at.document, position, deployed),
    answering: () =>
      at ? findAnsweringPlaces(uri, { ...at, offset: 0, line: 0 }, position.line, { ...options, snapshot }) : [],
    markers: (): Location[] =>
      markerLinksAtPosition(uri, document.stream(), { line, character }, snapshot).map(({ uri, range }) => ({
        uri,
        range,
      })),
    values() {
      const reference = deployed && at && valuesReferenceAt(at.document, position)
      return reference && { ...reference, places: findValuesDefinitions(deployed, uri, reference.keys) }
    },
    /** A template can print several objects from one line. */
    toLocations: (places: readonly ObjectPlace[]): Location[] => [
      ...new Map(places.map(toLocation).map(location => [JSON.stringify(location), location])).values(),
    ],
  }
}
