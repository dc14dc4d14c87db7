/** Reports the lines for which kustomize certainly rejects a build. */

import type { Finding } from '../../analyzers/contract/finding.ts'
import { titleOfTarget } from '../../api/target-names.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { isKustomization } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { Task } from '../../base/task.ts'
import { type Gap, mistakeOf } from '../../cluster/gap.ts'
import type { WrittenSpan } from '../../objects/object.ts'
import type { SourceDocument } from '../../objects/source-documents.ts'
import { type Absence, findAbsence } from '../../workspace/files/absence.ts'
import { mayHaveDeployer } from '../../workspace/files/deployers.ts'
import { formatFolderTitle, resolvePath } from '../../workspace/files/paths.ts'
import { findTestFolder, isSamplePath } from '../../workspace/project/test-data.ts'
import type { Targets } from '../../workspace/snapshot/find-targets.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import type { CheckSettings } from './check-settings.ts'

/** Returns the failures that are located in one document of a kustomization, an application or a transformer. */
export function* findBuildFailureFindings(
  { uri, document: { document } }: SourceDocument,
  snapshot: Snapshot,
  { onCrossDocumentRead, target }: CheckSettings,
): Task<Finding[]> {
  const path = resolvePath(uri)
  const canListPatches =
    isKustomization(path) || mayHaveDeployer(document.text) || document.text.includes('PatchTransformer')
  if (!canListPatches || findTestFolder(path, snapshot.settings) !== undefined) return []
  onCrossDocumentRead?.()
  const failures = (indexGapsByFile(yield* snapshot.targets()).get(uri) ?? []).filter(
    ({ source, targetPath }) =>
      source.object.outer.text === document.text &&
      (typeof target !== 'string' || snapshot.nameOf(targetPath) === target),
  )
  const findings = failures.flatMap(({ gap, source: { span } }): Finding[] => {
    const message = describeFailure(gap, snapshot)
    if (message === undefined) return []
    return [{ rule: 'kustomize/build-fails', severity: 'error', message, at: { path: [], part: 'value', span } }]
  })
  return distinctBy(findings, ({ at }) => at.span?.start)
}

const indexGapsByFile = memoizeByObject(({ built }: Targets) =>
  Map.groupBy(
    built.flatMap(({ path: targetPath, gaps }) =>
      gaps.flatMap(gap => {
        const source = locateFailure(gap)
        return source ? { gap, source, targetPath } : []
      }),
    ),
    ({ source }) => source.object.uri,
  ),
)

function locateFailure(gap: Gap): WrittenSpan | undefined {
  const { cause } = gap
  if (cause.type === 'rejected') return cause.source
  if (cause.type === 'missing') return cause.listedAt
  return cause.type === 'failure' && cause.isInvalidKustomization ? mistakeOf(gap)?.source : undefined
}

const REASONS: Partial<Record<Absence, string>> = {
  missing: 'does not exist. If it is generated, add it to .gitignore',
  'no kustomization': 'is a folder without a kustomization.yaml',
}

/** A sample often lists a file that its reader adds. The scaffold of operator-sdk lists one that "make bundle" writes. */
const isLeftToUser = (path: string, listedAt: WrittenSpan | undefined, settings: Snapshot['settings']): boolean =>
  path.endsWith('.clusterserviceversion.yaml') || isSamplePath(resolvePath(listedAt?.object.uri ?? ''), settings)

/** Returns undefined for a path that may exist, or that a script probably creates. */
function describeFailure(gap: Gap, { nameOf, settings }: Snapshot): string | undefined {
  const { cause } = gap
  if (cause.type === 'rejected')
    return `kustomize cannot build ${titleOfTarget(nameOf(cause.folder))}: ${cause.mistake}.`
  if (cause.type !== 'missing') return `kustomize cannot read this file: ${mistakeOf(gap)?.description}.`
  if (!cause.isPatch && isLeftToUser(cause.path, cause.listedAt, settings)) return undefined
  const absence = findAbsence(cause.path, settings)
  const reason = absence && REASONS[absence]
  const title = formatFolderTitle(cause.path)
  if (reason === undefined) return undefined
  return cause.isPatch
    ? `kustomize cannot read the patch ${title}: the file does not exist.`
    : `kustomize cannot include ${title}: it ${reason}.`
}
