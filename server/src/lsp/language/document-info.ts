import { flatMapTask, type Task } from '../../base/task.ts'
import {
  describeNewerVersion,
  formatMinors,
  listMinors,
  type Minor,
  resolveVersionRange,
} from '../../kubernetes/version.ts'
import { supportedObjects } from '../../workspace/snapshot/supported-objects.ts'
import type { Converter } from '../connection/convert.ts'
import { cachePerDocumentSettings, type PerDocument } from '../diagnostics/per-document.ts'
import type { DocumentInfo, ObjectInfo } from '../protocol.ts'
import type { OpenText } from '../session/session.ts'

/** An object, and the Kubernetes versions that it is checked for. */
interface ObjectWithVersions extends ObjectInfo {
  minors: readonly Minor[]
}

/** The supported objects in a document. */
export const createObjectInventory = (converter: Converter): PerDocument<ObjectWithVersions[]> =>
  cachePerDocumentSettings(converter, ({ uri, streamDocument, fileContext }) =>
    supportedObjects(uri, streamDocument).map(({ object, analyzer: { id } }) => ({
      kind: id,
      title: formatKind(id),
      minors: listMinors(resolveVersionRange(fileContext.kubernetesVersion, object)),
    })),
  )

/**
 * Turns the id "audit-policy" into "Audit policy", and "csi-driver" into "CSI driver". kube-apiserver keeps its
 * spelling.
 */
const formatKind = (id: string): string =>
  id === 'kube-apiserver' ? id : id.replaceAll('-', ' ').replace(/^(?:rbac|csi)\b|^./, first => first.toUpperCase())

/** Answers whichrule/document: the objects in a file, and the Kubernetes versions that apply to them. */
export function* handleDocumentInfo({ session, uri, stream, options }: OpenText): Task<DocumentInfo> {
  const inventory = session.memo(createObjectInventory)
  const objects = yield* flatMapTask(stream.documents, streamDocument => inventory.get(uri, streamDocument, options))
  const objectMinors = [...new Set(objects.flatMap(({ minors }) => minors))].sort((a, b) => a - b)
  const checkedMinors =
    objectMinors.length > 0 ? objectMinors : listMinors(resolveVersionRange(options.kubernetesVersion))
  const isNewer = describeNewerVersion(options.kubernetesVersion) !== undefined
  return {
    kubernetesVersion: formatMinors(checkedMinors),
    ...(isNewer && { newerVersion: options.kubernetesVersion }),
    objects: objects.map(({ minors: _, ...object }) => object),
  }
}
