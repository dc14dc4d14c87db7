import { fileOfText } from '../../workspace/files/source-file.ts'
import { findBuildFiles } from '../input/build-files.ts'
import { findMissingFiles } from '../input/group.ts'
import type { FilesToCheck } from '../input/load-input.ts'

/**
 * Adds the files that builds read although they are ignored or skipped, as context files (`around`). A change there
 * affects the build, so `diff` compares them.
 */
export function withIgnoredBuildFiles(input: FilesToCheck, cwd: string): FilesToCheck {
  const { groups, reader } = input
  const inputPaths = new Set(groups.flatMap(({ files }) => files.map(({ path }) => path)))
  const completedGroups = groups.map(group => {
    const { manifests, others } = findBuildFiles(group.files, { reader, cwd, isKnown: path => inputPaths.has(path) })
    const files = [...manifests.map(uri => fileOfText({ uri, text: reader.fileAt(uri).text() })), ...others]
    return { ...group, around: [...group.around, ...findMissingFiles([...group.files, ...group.around], files)] }
  })
  return { ...input, groups: completedGroups }
}
