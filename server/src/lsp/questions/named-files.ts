import { readObjectParam, readOptionalTextParam } from '../connection/params.ts'
import type { NamedFile } from '../protocol.ts'
import type { Session } from '../session/session.ts'

/** Answers whichrule/namedFiles. */
export async function handleNamedFiles({ workspace }: Session, params: unknown): Promise<NamedFile[]> {
  const askedUri = readOptionalTextParam(params, 'uri')
  const names = new Set([readObjectParam(params, 'params').names].flat())
  const groups = askedUri === undefined ? await workspace.groupsWhenRead() : [askedUri]
  const files = groups.flatMap(group => {
    const { files, nameOf } = workspace.current(group).snapshot
    return [...files.values()]
      .map(({ uri, path }) => ({ name: nameOf(path), uri }))
      .filter(({ name }) => names.has(name))
  })
  return [...Map.groupBy(files, ({ name }) => name).values()].flatMap(namesakes =>
    namesakes.every(({ uri }) => uri === namesakes[0]?.uri) ? namesakes.slice(0, 1) : [],
  )
}
