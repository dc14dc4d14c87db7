import type { CheckOptions } from '../../api/problem.ts'
import { memoizeByObject, once } from '../../base/memoize.ts'
import { createAcceptedBaseline, type FindOld } from '../../workspace/baseline.ts'
import type { YamlDocument } from '../../yaml/document.ts'
import { parseStream } from '../../yaml/stream.ts'
import { isObject, type Params } from '../params.ts'
import { type Content, decodeFileContent } from './file-source.ts'

/** The versions of files before the current changes, such as in the last commit, if the client sends them. */
export interface Baselines {
  /** As in whichrule/baseline. */
  set(files: Params): void
  /** By URI. The same object until the next `set`, and undefined before the first. */
  contents(): ReadonlyMap<string, Content> | undefined
  /** Whether the earlier version of a file is known, and lacks this document. */
  isChanged(uri: string, document: YamlDocument): boolean
  /** The same object while the file and the options stay the same. */
  find(uri: string, options: CheckOptions): FindOld | undefined
}

export function createBaselines(): Baselines {
  let contents: Map<string, Content> | undefined
  let known = new Map<string, ReturnType<typeof readBefore>>()
  return {
    set(files) {
      const sent = Object.entries(files).map(([uri, sentContent]) => [uri, contentIn(sentContent)] as const)
      const kept = (uri: string, content: Content) => (contents?.get(uri) === content ? known.get(uri) : undefined)
      known = new Map(sent.map(([uri, content]) => [uri, kept(uri, content) ?? readBefore(uri, content)]))
      contents = new Map(sent)
    },
    contents: () => contents,
    isChanged: (uri, document) => known.get(uri)?.documents().has(textOf(document)) === false,
    find: (uri, options) => known.get(uri)?.find?.(options),
  }
}

function contentIn(sent: unknown): Content {
  const { text, base64 } = isObject(sent) ? sent : {}
  return decodeFileContent(typeof text === 'string' ? { text } : typeof base64 === 'string' ? { base64 } : null)
}

function readBefore(uri: string, content: Content) {
  const text = typeof content === 'string' ? content : ''
  return {
    documents: once(() => new Set(parseStream(text).documents.map(({ document }) => textOf(document)))),
    find:
      text === ''
        ? undefined
        : memoizeByObject((options: CheckOptions) => createAcceptedBaseline([{ uri, text }], options)),
  }
}

/** Git can change line breaks, and a document that moves can gain or lose its separator. */
const textOf = memoizeByObject(({ text }: YamlDocument) => text.replaceAll(/\r|^---$/gm, '').trim())
