import type { Problem } from '../api/problem.ts'
import { withPermissionFixes } from '../features/allow/permission-fix.ts'
import { checkSnapshot } from '../features/check/diagnostics.ts'
import type { SourceFile } from '../workspace/source-file.ts'
import type { OpenGroup } from './group.ts'
import { findUnreportedSyntaxErrors } from './named-syntax.ts'
import { BUILDING, runWithProgress } from './progress.ts'
import type { Terminal } from './terminal.ts'

/** Each batch scans the whole file list, so a fixed batch count avoids quadratic time. */
const BATCHES = 100

/** Checks a group's files, in batches so that progress can be shown. */
export function checkGroupFiles(openGroup: OpenGroup, terminal: Pick<Terminal, 'progress'>): Problem[] {
  const { snapshot, group, options, target } = openGroup
  const files = [...snapshot.files.values()].filter(file => !group.unchecked.has(file))
  if (files.length === 0) return []
  runWithProgress(snapshot.targets(), BUILDING, terminal)
  // Each batch would parse the baseline again.
  const batchSize = options.baseline ? files.length : Math.ceil(files.length / BATCHES)
  const namedUris = new Set(group.files.flatMap(file => (file.isNamed ? file.uri : [])))
  const isNamedByUser = ({ uri }: SourceFile) => namedUris.has(uri)
  const problemsOfBatches: Problem[][] = []
  for (let start = 0; start < files.length; start += batchSize) {
    terminal.progress(`Checking files: ${start + 1} of ${files.length}`)
    const batch = new Set(files.slice(start, start + batchSize))
    const problems = checkSnapshot(
      snapshot,
      { ...options, target },
      { isChecked: file => batch.has(file), isNamed: isNamedByUser },
    )
    const syntaxErrors = [...batch]
      .filter(isNamedByUser)
      .flatMap(file => findUnreportedSyntaxErrors(file, problems, options))
    // Every batch reports invalid options, so the duplicates are dropped.
    problemsOfBatches.push(start === 0 ? problems : problems.filter(({ kind }) => kind !== 'config'), syntaxErrors)
  }
  terminal.progress('')
  return withPermissionFixes(problemsOfBatches.flat(), snapshot, { ...options, target })
}
