import type { AnalyzerId } from '../analyzers/explanation.ts'
import type { DetectionSettings } from '../analyzers/find-analyzer.ts'
import { objectsOfDocument } from '../analyzers/objects.ts'
import type { SourceText } from '../api/text.ts'
import { isGoFile } from '../base/file-names.ts'
import { memoizeByObject, once } from '../base/memoize.ts'
import type { Gap } from '../cluster/gap.ts'
import type { DownloadOrigin } from '../helm/types.ts'
import type { KubernetesObject } from '../objects/object.ts'
import type { SourceDocument } from '../objects/source-documents.ts'
import type { StreamDocument, YamlDocument, YamlStream } from '../yaml/document.ts'
import { parseStream } from '../yaml/stream.ts'
import { resolvePath } from './kustomize/kustomization.ts'
import { mayBeManifest } from './supported-objects.ts'

/** What is known about a running cluster. Apart from its gaps, it has no other objects of the kinds that were read. */
export interface StoredCluster {
  /** The name of kubectl's context, and its namespace if it has one. */
  context: string
  namespace?: string | undefined
  /** "1.34" */
  version: string
  /** The analyzers whose objects could not be read. They give no answers. */
  lacks: readonly AnalyzerId[]
  /** What the user cannot list. */
  gaps: readonly Gap[]
  /** The first line of each object, in order. */
  places: readonly { line: number; title: string }[]
}

/** One version of a file. Whatever is read from it is kept with it, and so is shared by all snapshots that contain it. */
export interface SourceFile {
  uri: string
  /** Without encoding, as kustomizations name it. */
  path: string
  /** Its objects are those that a running cluster has stored. It also has `outputOf`. */
  cluster?: StoredCluster | undefined
  /** For what kubectl or Helm prints: the target that it is, and the namespace of its objects that name none. */
  outputOf?: { name: string; assumptions: readonly string[]; namespace?: string } | undefined
  /** All of its objects are built, even those that can matter to no problem or answer. */
  isWhole?: boolean
  /** An editor has not opened this file of a chart, so its objects are only read if a kustomization takes it in. */
  isForHelm?: boolean
  /** Why its content is not known: "it is larger than 100 MB". It is a gap of each target that has it. */
  unreadReason?: string
  download?: DownloadOrigin
  text(): string
  /** The content of an archive, or of a file of a chart that is only decoded when it is needed. */
  bytes?: Uint8Array | undefined
  stream(): YamlStream
  documents(): readonly SourceDocument[]
  /** The objects that can matter to a problem or an answer. A file without any is not parsed for this. */
  objects(): readonly KubernetesObject[]
}

export const findStoredCluster = ({ files }: { files: ReadonlyMap<string, SourceFile> }): StoredCluster | undefined =>
  [...files.values()].find(({ cluster }) => cluster)?.cluster

/** A file that is parsed on demand. The ranges of its objects are those in the file. */
export function fileOfText(
  source: SourceText & Pick<SourceFile, 'cluster' | 'outputOf'>,
  settings: DetectionSettings = {},
): SourceFile {
  const { uri, text, bytes, cluster, outputOf } = source
  const stream = once(() => (isGoFile(uri) ? { documents: [] } : parseStream(text)))
  const documents = once(() => stream().documents.map(document => ({ uri, document })))
  const objects = once(() => (mayBeManifest(source, settings) ? documents().flatMap(listDocumentObjects) : []))
  return { uri, path: resolvePath(uri), cluster, outputOf, text: () => text, bytes, stream, documents, objects }
}

/**
 * A file that is being edited. Its documents can move at any time, so the ranges of its objects count from the first line
 * of their document, and `stream` has the current places. An edit then only costs the documents that it touches.
 */
export const editedFile = (uri: string, stream: YamlStream): SourceFile =>
  fileOfStream(uri, stream, toStandaloneDocument)

/** The same for a file that can be opened later, and is parsed on demand. `objects` tells when its objects count. */
export function savedFile(uri: string, content: string | Uint8Array, objects: 'all' | 'if named' | 'none'): SourceFile {
  const [text, bytes] = typeof content === 'string' ? [content, undefined] : ['', content]
  const parsed = once(() => editedFile(uri, isGoFile(uri) ? { documents: [] } : parseStream(text)))
  return {
    uri,
    path: resolvePath(uri),
    isForHelm: objects === 'if named',
    text: () => text,
    bytes,
    stream: () => parsed().stream(),
    documents: () => parsed().documents(),
    objects: () => (objects === 'none' ? [] : parsed().objects()),
  }
}

/** A file or folder that exists, and was not read. */
export const unreadFile = (uri: string, unreadReason: string): SourceFile => ({
  ...fileOfStream(uri, { documents: [] }),
  unreadReason,
})

/** A file that is already parsed. */
export function fileOfStream(
  uri: string,
  stream: YamlStream,
  toSource = (uri: string, document: StreamDocument): SourceDocument => ({ uri, document }),
): SourceFile {
  const documents = once(() => stream.documents.map(at => toSource(uri, at)))
  const objects = once(() => documents().flatMap(listDocumentObjects))
  const text = once(() => stream.documents.map(({ document }) => document.text).join(''))
  return { uri, path: resolvePath(uri), text, stream: () => stream, documents, objects }
}

/** The same file for printing what is built from it. */
export const wholeFile = (file: SourceFile): SourceFile => ({
  ...file,
  isWhole: true,
  objects: once(() => file.documents().flatMap(({ uri, document }) => objectsOfDocument(uri, document))),
})

const standalones = new WeakMap<YamlDocument, SourceDocument>()

function toStandaloneDocument(uri: string, { document, index }: StreamDocument): SourceDocument {
  const known = standalones.get(document)
  if (known?.uri === uri) return known
  const source = { uri, document: { document, index, offset: 0, line: 0 } }
  standalones.set(document, source)
  return source
}

/** Any custom resource is read, because a setting can name any group for the label-permission webhook. */
const CUSTOM_RESOURCE = /apiVersion["']?: *["']?[\w-]{1,63}\./

export const listDocumentObjects = memoizeByObject(({ uri, document }: SourceDocument): readonly KubernetesObject[] =>
  CUSTOM_RESOURCE.test(document.document.text) || mayBeManifest({ uri, text: document.document.text })
    ? objectsOfDocument(uri, document)
    : [],
)

/** Whether both have the same content, or both are missing. */
export function isSameFile(a: SourceFile | undefined, b: SourceFile | undefined): boolean {
  if (a === b || !a || !b) return a === b
  if (a.unreadReason !== b.unreadReason) return false
  // Two versions share the bytes of an unchanged file, which then need not be decoded.
  if (a.bytes !== undefined && a.bytes === b.bytes) return true
  return a.path.endsWith('.tgz') ? isSameBytes(a.bytes, b.bytes) : a.text() === b.text()
}

const isSameBytes = (a: Uint8Array = new Uint8Array(), b: Uint8Array = new Uint8Array()): boolean =>
  a.length === b.length && a.every((byte, i) => byte === b[i])
