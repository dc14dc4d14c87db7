import type { Problem } from '../api/problem.ts'
import { withPermissionFixes } from '../features/allow/permission-fix.ts'
import { checkSnapshot } from '../features/check/diagnostics.ts'
import type { SourceFile } from '../workspace/source-file.ts'
import type { OpenGroup } from './group.ts'
import { findUnreportedSyntaxErrors } from './named-syntax.ts'
import { BUILDING, runWithProgress } from './progress.ts'
import type { Terminal } from './terminal.ts'

/** Each batch looks at the list of all files, so their number must not grow with that list. */
const BATCHES = 100

/** The problems of a group's files. They are checked in batches, so that the terminal can count them. */
export function checkGroupFiles(opened: OpenGroup, terminal: Pick<Terminal, 'progress'>): Problem[] {
  const { snapshot, group, options, target } = opened
  const files = [...snapshot.files.values()].filter(file => !group.unchecked.has(file))
  if (files.length === 0) return []
  runWithProgress(snapshot.targets(), BUILDING, terminal)
  // Each batch would parse the baseline again.
  const batchSize = options.baseline ? files.length : Math.ceil(files.length / BATCHES)
  const namedUris = new Set(group.files.flatMap(file => (file.isNamed ? file.uri : [])))
  const isNamed = ({ uri }: SourceFile) => namedUris.has(uri)
  const problemsOfBatches: Problem[][] = []
  for (let start = 0; start < files.length; start += batchSize) {
    terminal.progress(`Checking files: ${start + 1} of ${files.length}`)
    const batch = new Set(files.slice(start, start + batchSize))
    const problems = checkSnapshot(snapshot, { ...options, target }, { isChecked: file => batch.has(file), isNamed })
    const syntaxErrors = [...batch].filter(isNamed).flatMap(file => findUnreportedSyntaxErrors(file, problems, options))
    // Each batch reports the problems of the options at its first file.
    problemsOfBatches.push(start === 0 ? problems : problems.filter(({ kind }) => kind !== 'config'), syntaxErrors)
  }
  terminal.progress('')
  return withPermissionFixes(problemsOfBatches.flat(), snapshot, { ...options, target })
}
