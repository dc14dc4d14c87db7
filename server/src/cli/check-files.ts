import { dirname, resolve } from 'node:path'
import type { Problem } from '../api/problem.ts'
import type { Range } from '../api/text.ts'
import { runSync } from '../base/task.ts'
import { type Expectation, listConfiguredExpectations } from '../config/expectations.ts'
import { withPermissionFixes } from '../features/allow/permission-fix.ts'
import { checkConfiguredExpectations, checkSnapshot } from '../features/check/diagnostics.ts'
import { listExpectationComments } from '../features/query/comments/expectations.ts'
import { hasExpectations } from '../features/query/comments/read.ts'
import type { SourceFile } from '../workspace/files/source-file.ts'
import { supportedObjects } from '../workspace/snapshot/supported-objects.ts'
import { rangeOfSpan } from '../yaml/lines.ts'
import { parseStream } from '../yaml/stream.ts'
import { isInFolders } from './files-around.ts'
import type { OpenGroup } from './group.ts'
import { findUnreportedSyntaxErrors } from './named-syntax.ts'
import { BUILDING, runWithProgress } from './progress.ts'
import type { CheckedExpectation, ExpectationResults } from './report.ts'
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

/** What the command was asked to check. */
export interface CheckScope {
  /** Absolute paths. */
  paths: readonly string[]
  /** The value of --target. */
  target: string | undefined
  cwd: string
}

/** Checks the expectations of a group's configuration, and lists them with those of its comments. */
export function checkGroupExpectations(opened: OpenGroup, scope: CheckScope): ExpectationResults {
  const { group, snapshot, options } = opened
  const comments = listCommentExpectations(opened)
  const [document] = parseStream(group.config?.text ?? '').documents
  if (!group.config || !document) return { checked: comments, skipped: 0, problems: [] }
  const { uri } = group.config
  // With only some of the files, a request would be denied or allowed for the wrong reason.
  const hasAllFiles =
    group.input !== 'options' &&
    scope.target === undefined &&
    isInFolders(dirname(resolve(scope.cwd, uri)), scope.paths)
  const isRead = ({ target }: Expectation): boolean => {
    if (target === undefined) return hasAllFiles
    return scope.target === undefined
      ? !!group.definitions?.some(({ name }) => name === target)
      : scope.target === target
  }
  const configured = listConfiguredExpectations(document.document)
  const expectations = configured.filter(isRead)
  return {
    checked: [
      ...expectations.map(each => describeExpectation(each, uri, rangeOfSpan(document, spanOf(each)))),
      ...comments,
    ],
    skipped: configured.length - expectations.length,
    problems: runSync(checkConfiguredExpectations(uri, document, expectations, { ...options, snapshot })),
  }
}

function listCommentExpectations({ group, snapshot, options }: OpenGroup): CheckedExpectation[] {
  const files = [...snapshot.files.values()].filter(
    file => !group.unchecked.has(file) && hasExpectations({ text: file.text() }),
  )
  return files.flatMap(({ uri, stream }) =>
    stream().documents.flatMap(document =>
      listExpectationComments(uri, document, supportedObjects(uri, document, options), snapshot).flatMap(
        ({ host, comments }) =>
          comments.map(comment => describeExpectation(comment, uri, host.toRange(spanOf(comment)))),
      ),
    ),
  )
}

const spanOf = ({ request, expected = request }: Expectation) => ({ start: request.start, end: expected.end })

function describeExpectation(
  { request, expected, target }: Expectation,
  uri: string,
  range: Range,
): CheckedExpectation {
  const text = [request.text, expected?.text].filter(Boolean).join(' => ')
  return { uri, range, title: target === undefined ? text : `${text} (${target})` }
}
