import type { UncomparedChange } from '../../../api/diff.ts'
import type { Doubt } from '../../../api/doubt.ts'
import { distinctBy } from '../../../base/distinct-by.ts'
import { isCodeFileName } from '../../../base/file-names.ts'
import { mapVersions, VERSIONS, type Versions } from '../../../objects/changes.ts'
import type { EditedLine } from '../../../workspace/files/changed-lines.ts'
import { findEditedLine } from '../../../workspace/files/changed-lines.ts'
import { resolvePath } from '../../../workspace/files/paths.ts'
import { findChangedKey, isUnevaluatedProgram } from '../../../workspace/installed/unevaluated-programs.ts'
import { isSamplePath } from '../../../workspace/project/test-data.ts'
import type { Snapshot } from '../../../workspace/snapshot/snapshot.ts'
import { findChangedFiles } from './changed-files.ts'

export interface UnreadChange extends Doubt {
  uri: string
  /** Default: the file. */
  subject?: string | undefined
  action?: UncomparedChange['action'] | undefined
  /** Its first edited line. */
  line?: EditedLine | undefined
  /** True if it only matters if an installer tries to read it. */
  isOnlyForInstallers?: boolean | undefined
  /** True if an installer evaluates it, provided that the snapshots have it. */
  isLoadedByInstallers?: boolean | undefined
  /** The texts of a program, which only matters if it sets a value for a chart. A version without it has an empty one. */
  code?: Versions<string> | undefined
}

/** Of the changed programs, also those in the snapshots, keeps those that may set another value for a role or policy. */
export function withDecidingPrograms(changes: readonly UnreadChange[], snapshots: Versions<Snapshot>): UnreadChange[] {
  const { project, settings } = snapshots.after
  const loaded = VERSIONS.flatMap(version => findChangedFiles(snapshots, version))
    .filter(({ path }) => isCodeFileName(path))
    .map(({ uri }) => ({ uri, code: mapVersions(version => snapshots[version].files.get(uri)?.text() ?? '') }))
  const programs = distinctBy(
    [...changes, ...loaded].flatMap(({ uri, code }) => (code ? { uri, code } : [])),
    ({ uri }) => uri,
  )
  const deciding = programs.flatMap(({ uri, code }): UnreadChange | [] => {
    const path = resolvePath(uri)
    if (isSamplePath(path, settings) || settings.isIgnored?.(uri)) return []
    const isUnevaluated = VERSIONS.some(version => isUnevaluatedProgram(path, code[version]))
    const key = isUnevaluated ? findChangedKey(code, project().charts) : undefined
    return key === undefined
      ? []
      : {
          uri,
          subject: `a line that may set ${key}`,
          why: 'not-evaluated',
          about: 'this program',
          line: findEditedLine(code, key.replace(/.*\./, '')),
        }
  })
  return [...changes.filter(({ code }) => !code), ...deciding]
}
