/**
 * Finds the files with partial objects that Chainsaw tests compare with the cluster. These files are never applied as
 * manifests.
 */

import { memoizeByObject } from '../../base/memoize.ts'
import { matchesGlob } from '../../helm/functions/pattern.ts'
import { createReader, structAt } from '../../objects/struct-reader.ts'
import { resolvePath } from '../files/paths.ts'
import type { SourceFile } from '../files/source-file.ts'

/** Returns the paths of the files that a test uses as an assertion or patch, and that no test applies. */
export function findAssertionFiles(files: readonly SourceFile[]): Set<string> {
  const uses = files.flatMap(listFilesUsedByTest)
  if (uses.length === 0) return new Set()
  const listPaths = (operations: readonly string[]) =>
    uses.flatMap(({ operation, path }) => {
      if (!operations.includes(operation)) return []
      return path.includes('*') ? files.flatMap(file => (matchesGlob(path, file.path) ? file.path : [])) : path
    })
  const applied = new Set(listPaths(APPLYING_OPERATIONS))
  return new Set(listPaths(PARTIAL_OPERATIONS).filter(path => !applied.has(path)))
}

const APPLYING_OPERATIONS = ['apply', 'create', 'update']
const PARTIAL_OPERATIONS = ['assert', 'error', 'patch']

export const listFilesUsedByTest = memoizeByObject((file: SourceFile) => {
  if (!/\.ya?ml$/.test(file.path) || file.path.includes('/templates/')) return []
  if (!file.text().includes('chainsaw.kyverno.io/')) return []
  const tests = file.documents().map(({ document }) => createReader(document.document.root, []))
  const specs = tests
    .filter(test => test.text('apiVersion').startsWith('chainsaw.kyverno.io/'))
    .map(test => structAt(test, 'spec'))
  // A Test has a list of steps, while a StepTemplate's spec is a single step.
  const actions = specs.flatMap(spec => [spec, ...spec.structs('steps')]).flatMap(step => step.structs('try'))
  return actions.flatMap(action =>
    [...APPLYING_OPERATIONS, ...PARTIAL_OPERATIONS].flatMap(operation => {
      const name = structAt(action, operation).text('file')
      return name === '' ? [] : { operation, path: resolvePath(file.uri, `../${name}`) }
    }),
  )
})
