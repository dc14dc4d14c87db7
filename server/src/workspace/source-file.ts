import type { AnalyzerId } from '../analyzers/explanation.ts'
import type { DetectionSettings } from '../analyzers/find-analyzer.ts'
import { objectsOf } from '../analyzers/objects.ts'
import type { SourceText } from '../api/text.ts'
import { memoizeByObject, once } from '../base/memoize.ts'
import type { KubernetesObject } from '../objects/object.ts'
import type { SourceDocument } from '../objects/source-documents.ts'
import type { StreamDocument, YamlDocument, YamlStream } from '../yaml/document.ts'
import { parseStream } from '../yaml/stream.ts'
import { pathOf } from './kustomize/kustomization.ts'
import { mayBeManifest } from './supported-objects.ts'

/** One version of a file. Whatever is read from it is kept with it, and so is shared by all snapshots that contain it. */
export interface SourceFile {
  uri: string
  /** Without encoding, as kustomizations name it. */
  path: string
  /** For a live cluster: the analyzers whose objects could not be read. They give no answers. */
  lacks?: readonly AnalyzerId[] | undefined
  text(): string
  /** The content of an archive. */
  bytes?: Uint8Array | undefined
  stream(): YamlStream
  documents(): readonly SourceDocument[]
  /** The objects that can matter to a problem or an answer. A file without any is not parsed for this. */
  objects(): readonly KubernetesObject[]
}

/** A file that is parsed on demand. The ranges of its objects are those in the file. */
export function fileOfText(
  source: SourceText & Pick<SourceFile, 'lacks'>,
  settings: DetectionSettings = {},
): SourceFile {
  const { uri, text, bytes, lacks } = source
  const stream = once(() => parseStream(text))
  const documents = once(() => stream().documents.map(document => ({ uri, document })))
  const objects = once(() => (mayBeManifest(source, settings) ? documents().flatMap(objectsIn) : []))
  return { uri, path: pathOf(uri), lacks, text: () => text, bytes, stream, documents, objects }
}

/**
 * A file that is being edited. Its documents can move at any time, so the ranges of its objects count from the first line
 * of their document, and `stream` has the current places. An edit then only costs the documents that it touches.
 */
export const editedFile = (uri: string, stream: YamlStream): SourceFile => fileOfStream(uri, stream, standalone)

/** A file that is already parsed. */
export function fileOfStream(
  uri: string,
  stream: YamlStream,
  toSource = (uri: string, document: StreamDocument): SourceDocument => ({ uri, document }),
): SourceFile {
  const documents = once(() => stream.documents.map(at => toSource(uri, at)))
  const objects = once(() => documents().flatMap(objectsIn))
  const text = once(() => stream.documents.map(({ document }) => document.text).join(''))
  return { uri, path: pathOf(uri), text, stream: () => stream, documents, objects }
}

const standalones = new WeakMap<YamlDocument, SourceDocument>()

function standalone(uri: string, { document, index }: StreamDocument): SourceDocument {
  const known = standalones.get(document)
  if (known?.uri === uri) return known
  const source = { uri, document: { document, index, offset: 0, line: 0 } }
  standalones.set(document, source)
  return source
}

/** A setting can name any group for the label-permission webhook. */
const CUSTOM_RESOURCE = /apiVersion["']?: *["']?[\w-]{1,63}\./

export const objectsIn = memoizeByObject(({ uri, document }: SourceDocument): readonly KubernetesObject[] =>
  CUSTOM_RESOURCE.test(document.document.text) || mayBeManifest({ uri, text: document.document.text })
    ? objectsOf(uri, document)
    : [],
)
