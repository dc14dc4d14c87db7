import type { Diagnostic } from 'vscode-languageserver'
import type { CheckOptions, Problem } from '../../api/problem.ts'
import { once } from '../../base/memoize.ts'
import { runSync, type Task } from '../../base/task.ts'
import { CONFIG_FILE } from '../../config/config.ts'
import { readConfig } from '../../config/read-config.ts'
import { checkDocumentTask } from '../../features/check/diagnostics.ts'
import { findFinishedProblems } from '../../features/check/unfinished.ts'
import { hasExpectations } from '../../features/query/comments/read.ts'
import { ruleIds } from '../../rules/index.ts'
import type { FindOld } from '../../workspace/baseline.ts'
import { isFileOfChart } from '../../workspace/charts/chart-deployment.ts'
import { resolvePath } from '../../workspace/kustomize/kustomization.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { createSnapshot } from '../../workspace/snapshot.ts'
import type { StreamDocument, YamlDocument } from '../../yaml/document.ts'
import { parseDocument } from '../../yaml/parse-document.ts'
import { parseStream } from '../../yaml/stream.ts'
import type { Converter } from '../convert.ts'
import type { Baselines } from '../files/baselines.ts'
import type { Workspace } from '../files/workspace.ts'
import { findDocumentOfObject } from '../located-object.ts'
import { cachePerDocument, type Results } from '../per-document.ts'
import { type Selections, snapshotWithDeployment } from '../selection.ts'
import { optionsWithApiServerVersion } from '../server-version.ts'
import { documentsOfProblems, type Locate } from './place-diagnostic.ts'
import { type DiagnosticWriter, moveRange, toDiagnostic } from './to-diagnostic.ts'

/** The problems of a document, in lines counted from its own first one. */
export interface Checked {
  problems: Problem[]
  /** The same object as long as the problems are the same. */
  diagnostics: Diagnostic[]
  /** The other documents that they refer to. These can move. */
  elsewhere: readonly { uri: string; document: YamlDocument }[]
  /** The revision of the related files; undefined if no rule asked for them, so that their changes do not matter. */
  revision: number | undefined
  /** The line that was being written. */
  writing: number | undefined
}

/** The context of a check: the target cluster and the related files. */
export interface FileContext {
  options: CheckOptions
  snapshot: Snapshot
  /** The related files are still being read. */
  isIncomplete: boolean
  /** The same as long as the files belong to the same deployments. */
  layout: unknown
  /** The previous version of the file, if it is known. */
  old?: FindOld | undefined
  locate: Locate
  /** The latest change that can affect the problems of a document that depend on others. */
  revisionOf(document: YamlDocument): number
  /** The line of the document that is being written; absent if all problems are needed. */
  writingIn?(document: YamlDocument): number | undefined
}

export type Checker = Results<Checked, FileContext>

export const createChecker = (converter: Converter, writer: DiagnosticWriter): Checker =>
  cachePerDocument(
    converter,
    function* ({ uri, at, fileContext, toClient, before }) {
      let isDependent = hasExpectations(at.document)
      const checkedProblems = yield* problemsOf(uri, at, fileContext, () => {
        isDependent = true
      })
      const revision = isDependent || fileContext.isIncomplete ? fileContext.revisionOf(at.document) : undefined
      const writing = fileContext.writingIn?.(at.document)
      const problems =
        writing === undefined ? checkedProblems : yield* finishedIn(uri, at, fileContext, writing, checkedProblems)
      const newDiagnostics = problems.map(problem => toDiagnostic(problem, toClient, writer))
      const diagnostics =
        before && isSameDiagnostics(before.diagnostics, newDiagnostics) ? before.diagnostics : newDiagnostics
      return { problems, diagnostics, elsewhere: documentsOfProblems(problems), revision, writing }
    },
    ({ elsewhere, revision, writing }, { snapshot, revisionOf, writingIn }, document) =>
      writing === writingIn?.(document) &&
      (revision === undefined || revision === revisionOf(document)) &&
      elsewhere.every(place => isDownloaded(place.uri, snapshot) || snapshot.sourceDocument(place.uri, place.document)),
  )

/** Such a file is never edited, and the ranges of its objects count from its start. */
const isDownloaded = (uri: string, snapshot: Snapshot): boolean =>
  snapshot.project().fileAt(resolvePath(uri))?.download !== undefined

function* finishedIn(
  uri: string,
  at: StreamDocument,
  { options, old, snapshot }: FileContext,
  line: number,
  problems: Problem[],
): Task<Problem[]> {
  const { text, format } = at.document
  // The related files include the current version of this one, which would look like another object next to the changed
  // one.
  const fileContext = { options, old, snapshot, isIncomplete: true }
  const check = (text: string) =>
    problemsOf(uri, { ...at, document: parseDocument(text, { templates: true, format }) }, fileContext)
  return format === 'json' || isConfiguration(uri) ? problems : yield* findFinishedProblems(text, line, problems, check)
}

const isSameDiagnostics = (a: readonly Diagnostic[], b: readonly Diagnostic[]): boolean =>
  a.length === b.length && JSON.stringify(a) === JSON.stringify(b)

/** The problems of a file that is one document, without related files. */
export const checkSingleDocument = (uri: string, text: string, options: CheckOptions): Problem[] =>
  parseStream(text).documents.flatMap(at => runSync(problemsOf(uri, at, { options })))

const isConfiguration = (uri: string): boolean => uri.endsWith(`/${CONFIG_FILE}`)

function* problemsOf(
  uri: string,
  at: StreamDocument,
  { options, old, snapshot, isIncomplete }: Pick<FileContext, 'options'> & Partial<FileContext>,
  onLookUp?: () => void,
): Task<Problem[]> {
  if (!isConfiguration(uri))
    return yield* checkDocumentTask(uri, at, { ...options, snapshot, isIncomplete, findOld: old, onLookUp })
  return at.index === 0 ? readConfig({ uri, text: at.document.text }, ruleIds).problems : []
}

export interface LookupSources {
  workspace: Pick<Workspace, 'current' | 'lastBuilt'>
  selections: Pick<Selections, 'of'>
  baselines: Pick<Baselines, 'find'>
  converter: Converter
}

/** A file with its current related files. */
export function createFileContext(
  { workspace, selections, baselines, converter }: LookupSources,
  uri: string,
  options: CheckOptions,
): FileContext {
  const { snapshot: workspaceSnapshot, isRead } = workspace.current(uri)
  const snapshot = snapshotWithDeployment(selections.of(uri)?.choice, workspaceSnapshot, uri)
  const { cover, charts } = runSync(snapshot.deployments())
  const { layout } = runSync(cover())
  // A values file looks like a plain one, but has the problems of the objects that print its lines.
  const isOfChart = once(() => charts.some(chart => isFileOfChart(chart, resolvePath(uri))))
  return {
    options: optionsWithApiServerVersion(uri, snapshot, options),
    snapshot,
    isIncomplete: !isRead,
    layout,
    old: baselines.find(uri, options),
    revisionOf(document) {
      const source = snapshot.sourceDocument(uri, document)
      if (!isRead) return UNREAD
      return source && !hasExpectations(document) && !isOfChart()
        ? snapshot.revisionOf(source)
        : snapshot.revisions.latest
    },
    locate(uri, outer) {
      if (isDownloaded(uri, snapshot)) return { toClient: range => range }
      const at = findDocumentOfObject({ uri, outer }, snapshot)
      return at && { toClient: range => moveRange(converter.toClient(alone(outer), range), at.line) }
    },
  }
}

/** For a request that does not wait for the related files. */
export function fileContextWithoutBuild({ workspace }: LookupSources, uri: string, given: CheckOptions): FileContext {
  const snapshot = workspace.lastBuilt(uri) ?? createSnapshot([])
  const options = optionsWithApiServerVersion(uri, snapshot, given)
  return { options, snapshot, isIncomplete: true, layout: undefined, revisionOf: () => UNREAD, locate: () => undefined }
}

/** The related files are still being read, so everything that depends on them will be checked again. */
const UNREAD = -1

const alone = (document: YamlDocument) => ({ documents: [{ document, index: 0, offset: 0, line: 0 }] })
