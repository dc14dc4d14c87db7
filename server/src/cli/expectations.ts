/** Selects the expectations that `check` evaluates, and lists them for its summary. */

import { dirname, resolve } from 'node:path'
import type { Problem } from '../api/problem.ts'
import type { Range } from '../api/text.ts'
import { runSync } from '../base/task.ts'
import { type Expectation, listConfiguredExpectations } from '../config/expectations.ts'
import { checkConfiguredExpectations } from '../features/check/diagnostics.ts'
import { listExpectationComments } from '../features/query/comments/expectations.ts'
import { hasExpectations } from '../features/query/comments/read.ts'
import { supportedObjects } from '../workspace/supported-objects.ts'
import { rangeOfSpan } from '../yaml/lines.ts'
import { parseStream } from '../yaml/stream.ts'
import { isInFolders } from './files-around.ts'
import type { OpenGroup } from './group.ts'

export interface CheckedExpectation {
  uri: string
  range: Range
  /** "shop/web -> shop/db 5432 => allowed", followed by its target. */
  title: string
}

export interface ExpectationResults {
  checked: CheckedExpectation[]
  /** The number of those in the configuration whose files the command did not read. */
  skipped: number
  /** The problems in the configuration. Those of comments are among the problems of their files. */
  problems: Problem[]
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
    checked: [...expectations.map(each => describe(each, uri, rangeOfSpan(document, spanOf(each)))), ...comments],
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
        ({ host, comments }) => comments.map(comment => describe(comment, uri, host.toRange(spanOf(comment)))),
      ),
    ),
  )
}

const spanOf = ({ request, expected = request }: Expectation) => ({ start: request.start, end: expected.end })

function describe({ request, expected, target }: Expectation, uri: string, range: Range): CheckedExpectation {
  const text = [request.text, expected?.text].filter(Boolean).join(' => ')
  return { uri, range, title: target === undefined ? text : `${text} (${target})` }
}

/** Finds the problem of a broken or invalid expectation. */
export const findExpectationProblem = (
  { uri, range }: CheckedExpectation,
  problems: readonly Problem[],
): Problem | undefined =>
  problems.find(problem => {
    const { line } = problem.range.start
    return (
      problem.rule.startsWith('expect/') && problem.uri === uri && range.start.line <= line && line <= range.end.line
    )
  })
