/** The files of a repository that were not passed. They can still show that a permission is needed. */

import { isInstallerFileName, isManifestFileName, isTerraformFile } from '../../base/file-names.ts'
import type { SourceFile } from '../../workspace/files/source-file.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'

/** Lists the manifests and installers, each with its name in the repository as its URI. For use with `snapshot.memo`. */
export function listOutsideFiles({ files, settings }: Snapshot): SourceFile[] {
  const [firstUri = ''] = files.keys()
  const workTree = settings.findWorkTree?.(firstUri)
  if (!workTree?.hasGit) return []
  const loaded = new Set(Array.from(files.keys(), uri => workTree.nameOf(uri)))
  const isRead = ({ uri }: SourceFile) => isManifestFileName(uri) || isTerraformFile(uri) || isInstallerFileName(uri)
  return workTree.scan().files.filter(file => !loaded.has(file.uri) && isRead(file))
}
