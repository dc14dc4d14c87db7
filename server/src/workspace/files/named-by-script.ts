/** Searches the scripts of a repository for a path. They are not evaluated, so a script may read, write or apply it. */

import { isInstallerFileName, isKustomization, isYamlFileName, toTypedPath } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { SourceFile } from './source-file.ts'
import type { WorkTree } from './work-tree.ts'

/** Pipelines and task runners keep their commands in YAML without an apiVersion. */
const isScript = (file: SourceFile): boolean =>
  isInstallerFileName(toTypedPath(file)) ||
  /(?:^|\/)(?:package\.json|Dockerfile)$/.test(file.path) ||
  (isYamlFileName(file.path) && !isKustomization(file.path) && !/^apiVersion:/m.test(file.text()))

const listScripts = memoizeByObject((workTree: WorkTree) => workTree.scan().files.filter(isScript))

export function isNamedByScript(name: string, workTree: WorkTree): boolean {
  const steps = name.split('/')
  return listScripts(workTree).some(file => {
    const lines = file.text().includes(steps.at(-1) ?? '') ? file.text().split('\n') : []
    const words = lines.filter(line => !/^\s*#/.test(line)).flatMap(line => line.split(/[\s"'`=<>;,:|&]+/))
    return words.some(word => canMeanPath(word, steps))
  })
}

/** A script can run in any folder, so only the steps after its last variable or ".." count. A plain word is no path. */
function canMeanPath(word: string, steps: readonly string[]): boolean {
  const written = word.replace(/^\(|[/)]+$/g, '').split('/')
  const known = written.slice(written.findLastIndex(step => /^\.{0,2}$|[$(){}%*]/.test(step)) + 1)
  return /[./]/.test(word) && known.length > 0 && known.join('/') === steps.slice(-known.length).join('/')
}
