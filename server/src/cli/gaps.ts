import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { runSync } from '../base/task.ts'
import { sourceDocuments } from '../objects/source-documents.ts'
import {
  filesOf,
  isKustomization,
  pathOf,
  readKustomization,
  withFolders,
} from '../workspace/kustomize/kustomization.ts'
import { nameOf } from '../workspace/kustomize/resource.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import type { FileGroup } from './files-to-check.ts'
import type { Terminal } from './terminal.ts'

/** Reports a kustomization that uses other files than the given ones, because answers then leave them out. */
export function reportMissingBases(groups: readonly FileGroup[], { cwd, err }: Terminal): void {
  const files = groups.flatMap(group => group.files)
  const given = new Set(files.flatMap(({ uri }) => withFolders(pathOf(uri))))
  for (const kustomization of sourceDocuments(files.filter(({ uri }) => isKustomization(uri))).flatMap(
    readKustomization,
  )) {
    const { folder, remote } = kustomization
    const missing =
      filesOf(kustomization).find(path => !given.has(path)) ?? remote[0]?.reason.replace('the objects from ', '')
    if (missing === undefined) continue
    const place = folder || '.'
    const isRemote = !filesOf(kustomization).includes(missing)
    const advice =
      isRemote || existsSync(resolve(cwd, missing))
        ? `is not in these files. To include it, use --kustomize ${place}${isRemote ? ' --external' : ''} instead`
        : 'does not exist'
    err(`whichrule: ${place} also uses ${missing}, which ${advice}.`)
    return
  }
}

/** Reports the first policy with a change that only kustomize itself can make, because no rule has seen the result. */
export function reportUnknownChanges(snapshot: Snapshot, { err }: Terminal): void {
  const changes = runSync(snapshot.deployments()).all.flatMap(({ path, resources }) =>
    resources.flatMap(({ object, optional }) => {
      const isKustomize = object.changedBy !== undefined && snapshot.project().kustomizationAt(object.changedBy)
      return isKustomize && optional === undefined && snapshot.reader.policyOf(object)
        ? { object, place: path || '.' }
        : []
    }),
  )
  const [first] = changes
  if (!first) return
  const { object, place } = first
  const others = changes.length > 1 ? ` and ${changes.length - 1} more` : ''
  err(
    `whichrule: some changes to ${object.kind} ${nameOf(object).name}${others} were not checked. To let kubectl make them, use --kustomize ${place} --external.`,
  )
}
