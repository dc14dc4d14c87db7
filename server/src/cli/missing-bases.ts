import { sourceDocuments } from '../objects/source-documents.ts'
import {
  filesOf,
  isKustomization,
  pathOf,
  readKustomization,
  withFolders,
} from '../workspace/kustomize/kustomization.ts'
import type { FileGroup } from './files-to-check.ts'
import type { Terminal } from './terminal.ts'

/** Reports a kustomization that uses other files than the given ones, because answers then leave them out. */
export function reportMissingBases(groups: readonly FileGroup[], { err }: Terminal): void {
  const files = groups.flatMap(group => group.files)
  const given = new Set(files.flatMap(({ uri }) => withFolders(pathOf(uri))))
  for (const kustomization of sourceDocuments(files.filter(({ uri }) => isKustomization(uri))).flatMap(
    readKustomization,
  )) {
    const { folder, remote } = kustomization
    const missing = filesOf(kustomization).find(path => !given.has(path)) ?? remote[0]
    if (missing === undefined) continue
    const place = folder || '.'
    err(
      `whichrule: ${place} also uses ${missing}, which is not in these files. To include it, use --kustomize ${place} instead.`,
    )
    return
  }
}
