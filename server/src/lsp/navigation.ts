import type { Location, ReferenceParams } from 'vscode-languageserver'
import type { ObjectPlace } from '../kinds/reference.ts'
import { navigationAt } from '../service/navigation.ts'
import { rangeOfPlace } from '../service/ranges.ts'
import { documentAtLine } from './convert.ts'
import { positionIn } from './params.ts'
import { placedObject } from './placed-object.ts'
import type { OpenText } from './session.ts'

export async function definition(text: OpenText, params: unknown): Promise<Location[]> {
  const { found, toLocation } = await navigate(text, params)
  return found?.origin ? found.definitions.map(toLocation) : []
}

export async function references(text: OpenText, params: ReferenceParams): Promise<Location[]> {
  const { found, toLocation } = await navigate(text, params)
  if (!found) return []
  return [...(params.context?.includeDeclaration ? found.definitions : []), ...found.references()].map(toLocation)
}

async function navigate({ session: { workspace, converter }, uri, document }: OpenText, params: unknown) {
  const index = await workspace.whenRead(uri)
  const { line, character } = converter.position(document.stream(), positionIn(params))
  const at = documentAtLine(document.stream(), line)
  return {
    found: at && navigationAt(index.contents(), at.document, { line: line - at.line, character }),
    toLocation: ({ object, at }: ObjectPlace): Location => ({
      uri: object.uri,
      range: rangeOfPlace(placedObject(object, index, converter), at),
    }),
  }
}
