import { flatMapTask, type Task } from '../base/task.ts'
import { describeNewerVersion, type Minor } from '../kubernetes/version.ts'
import { rangeOfPlace } from '../objects/ranges.ts'
import { formatMinors, listMinors, resolveVersionRange } from '../workspace/options.ts'
import { supportedObjects } from '../workspace/supported-objects.ts'
import type { Converter } from './convert.ts'
import { cachePerDocumentSettings, type PerDocument } from './per-document.ts'
import type { DocumentInfo, ObjectInfo } from './protocol.ts'
import type { OpenText } from './session.ts'

/** An object, and the Kubernetes versions that it is checked for. */
interface Inventoried extends ObjectInfo {
  minors: readonly Minor[]
}

/** The supported objects in a document. */
export const createObjectInventory = (converter: Converter): PerDocument<Inventoried[]> =>
  cachePerDocumentSettings(converter, ({ uri, at, fileContext, toClient }) =>
    supportedObjects(uri, at).map(({ object, analyzer: { id } }) => ({
      kind: id,
      title: kindInWords(id),
      document: object.index,
      minors: listMinors(resolveVersionRange(fileContext.kubernetesVersion, object)),
      start: toClient(rangeOfPlace(object, { path: object.path, part: 'value' })).start,
    })),
  )

/** "audit-policy" to "Audit policy", "csi-driver" to "CSI driver"; kube-apiserver is a name. */
const kindInWords = (id: string): string =>
  id === 'kube-apiserver' ? id : id.replaceAll('-', ' ').replace(/^(?:rbac|csi)\b|^./, first => first.toUpperCase())

/** Answers whichrule/document: the objects in a file, and the Kubernetes versions that apply to them. */
export function* handleDocumentInfo({ session, uri, stream, options }: OpenText): Task<DocumentInfo> {
  const inventory = session.memo(createObjectInventory)
  const minors = new Set<Minor>()
  const objects = yield* flatMapTask(stream.documents, at =>
    inventory.of(uri, at, options).map(({ start, minors: objectMinors, ...object }) => {
      for (const minor of objectMinors) minors.add(minor)
      return {
        ...object,
        document: at.index,
        start: { line: start.line + at.line, character: start.character },
      }
    }),
  )
  const checked =
    minors.size > 0 ? [...minors].sort((a, b) => a - b) : listMinors(resolveVersionRange(options.kubernetesVersion))
  const isNewer = describeNewerVersion(options.kubernetesVersion) !== undefined
  return {
    kubernetesVersion: formatMinors(checked),
    ...(isNewer && { newerVersion: options.kubernetesVersion }),
    objects,
  }
}
