import {
  type DocumentHighlight,
  type Location,
  LSPErrorCodes,
  type ReferenceParams,
  type WorkspaceEdit,
} from 'vscode-languageserver'
import type { ObjectPlace } from '../analyzers/reference.ts'
import { groupBy } from '../base/group-by.ts'
import { navigationAt } from '../features/editor/navigation.ts'
import { prepareRenaming, renameEdits } from '../features/editor/rename.ts'
import { answeringPlaces } from '../features/query/comments/definition.ts'
import type { KubernetesObject } from '../objects/object.ts'
import { rangeOfPlace } from '../objects/ranges.ts'
import { documentAtLine } from './convert.ts'
import { locatedObject } from './located-object.ts'
import { positionIn, textParam } from './params.ts'
import { rejection } from './requests.ts'
import type { OpenText } from './session.ts'

export async function definition(text: OpenText, params: unknown): Promise<Location[]> {
  const { found, answering, toLocation } = await navigate(text, params)
  const rules = answering()
  return (rules.length === 0 && found?.origin ? found.definitions : rules).map(toLocation)
}

export async function references(text: OpenText, params: ReferenceParams): Promise<Location[]> {
  const { found, toLocation } = await navigate(text, params)
  if (!found) return []
  return [...(params.context?.includeDeclaration ? found.definitions : []), ...found.references()].map(toLocation)
}

/** null lets the editor highlight equal words, as it does without a server. */
export async function highlights(text: OpenText, params: unknown): Promise<DocumentHighlight[] | null> {
  const { found, toLocation } = await navigate(text, params)
  if (!found?.word) return null
  const isSelector = found.word.at.part === 'entry'
  const places = [
    ...found.definitions.filter(({ object }) => object.uri === text.uri),
    ...(isSelector ? [] : found.references(text.uri)),
  ]
  return places.length === 0 ? null : places.map(place => ({ range: toLocation(place).range }))
}

export async function prepareRename(text: OpenText, params: unknown) {
  const { found, snapshot, toLocation } = await navigate(text, params)
  if (!found?.word) return null
  return { range: toLocation(found.word).range, placeholder: orReject(prepareRenaming(found, snapshot)).name }
}

export async function rename(text: OpenText, params: unknown): Promise<WorkspaceEdit | null> {
  const { found, snapshot, placed } = await navigate(text, params)
  if (!found) return null
  const { edits } = orReject(
    renameEdits(orReject(prepareRenaming(found, snapshot)), textParam(params, 'newName'), found, placed),
  )
  const byFile = Array.from(
    groupBy(edits, ({ uri }) => uri),
    ([uri, own]) => [uri, own.map(({ range, newText }) => ({ range, newText }))],
  )
  return { changes: Object.fromEntries(byFile) }
}

function orReject<T extends object>(result: T | { problem: string }): T {
  if ('problem' in result) throw rejection(LSPErrorCodes.RequestFailed, result.problem)
  return result
}

async function navigate({ session: { workspace, converter }, uri, document, options }: OpenText, params: unknown) {
  const snapshot = await workspace.whenRead(uri)
  const { line, character } = converter.position(document.stream(), positionIn(params))
  const at = documentAtLine(document.stream(), line)
  const placed = (object: KubernetesObject) => locatedObject(object, snapshot, converter)
  return {
    snapshot,
    placed,
    found: at && navigationAt(snapshot, at.document, { line: line - at.line, character }),
    answering: () =>
      at ? answeringPlaces(uri, { ...at, offset: 0, line: 0 }, line - at.line, { ...options, snapshot }) : [],
    toLocation: ({ object, at }: ObjectPlace): Location => ({
      uri: object.uri,
      range: rangeOfPlace(placed(object), at),
    }),
  }
}
