import type { Diagnostic } from 'vscode-languageserver'
import type { Analyzer } from '../analyzers/analyzer.ts'
import type { DeployedObjects } from '../analyzers/deployed-objects.ts'
import type { CheckOptions, Problem } from '../api/problem.ts'
import { runSync, type Task } from '../base/task.ts'
import { CONFIG_FILE } from '../config/config.ts'
import { readConfig } from '../config/read-config.ts'
import { checkTask, supportedObjects } from '../features/check/diagnostics.ts'
import { finishedProblems } from '../features/check/unfinished.ts'
import { ruleIds } from '../rules/index.ts'
import type { FindDeployed } from '../workspace/around.ts'
import type { FindOld } from '../workspace/baseline.ts'
import type { FindKustomizeUse } from '../workspace/kustomize/kustomize-use.ts'
import type { StreamDocument, YamlDocument } from '../yaml/document.ts'
import { parseDocument } from '../yaml/parse-document.ts'
import { parseStream } from '../yaml/stream.ts'
import type { Baselines } from './baselines.ts'
import type { Converter } from './convert.ts'
import { perDocument, type Results } from './per-document.ts'
import { documentsOfProblems, type Locate } from './place-diagnostic.ts'
import { optionsFor } from './server-version.ts'
import { type DiagnosticWriter, moveRange, toDiagnostic } from './to-diagnostic.ts'
import type { Workspace } from './workspace.ts'

/** The problems of a document, in lines counted from its own first one. */
export interface Checked {
  problems: Problem[]
  /** The same object as long as the problems are the same. */
  diagnostics: Diagnostic[]
  /** The other documents that they refer to. These can move. */
  elsewhere: readonly YamlDocument[]
  /** The state of the related files; undefined if no rule asked for them, so that their changes do not matter. */
  state: number | undefined
  /** The line that was being written. */
  writing: number | undefined
}

/** The context of a check: the target cluster and the related files. */
export interface FileContext {
  options: CheckOptions
  /** undefined while the related files are still being read. */
  deployed?: FindDeployed | undefined
  findKustomizeUse?: FindKustomizeUse | undefined
  /** What kustomize does with the file. Equal texts have the same result. */
  use?: string | undefined
  /** The previous version of the file, if it is known. */
  old?: FindOld | undefined
  locate: Locate
  /** See TextIndex. */
  stateOf(document: YamlDocument): number
  isReplaced(document: YamlDocument): boolean
  /** The line of the document that is being written; absent if all problems are needed. */
  writingIn?(document: YamlDocument): number | undefined
}

export type Checker = Results<Checked, FileContext>

export const createChecker = (converter: Converter, writer: DiagnosticWriter): Checker =>
  perDocument(
    converter,
    function* ({ uri, at, fileContext, toClient, before }) {
      const { deployed: findDeployed } = fileContext
      // Related files can change during a pause, and then the result is not that of their new state.
      let state = findDeployed ? undefined : fileContext.stateOf(at.document)
      const deployed = (analyzer: Analyzer) => {
        state ??= fileContext.stateOf(at.document)
        return findDeployed?.(analyzer) as DeployedObjects
      }
      const all = yield* problemsOf(uri, at, { ...fileContext, deployed: findDeployed && deployed })
      const writing = fileContext.writingIn?.(at.document)
      const problems = writing === undefined ? all : yield* finishedIn(uri, at, fileContext, writing, all)
      const found = problems.map(problem => toDiagnostic(problem, toClient, writer))
      const diagnostics = before && isSameDiagnostics(before.diagnostics, found) ? before.diagnostics : found
      return { problems, diagnostics, elsewhere: documentsOfProblems(problems), state, writing }
    },
    ({ elsewhere, state, writing }, { isReplaced, stateOf, writingIn }, document) =>
      writing === writingIn?.(document) &&
      (state === undefined || state === stateOf(document)) &&
      !elsewhere.some(isReplaced),
  )

function* finishedIn(
  uri: string,
  at: StreamDocument,
  { options, old, findKustomizeUse }: FileContext,
  line: number,
  all: Problem[],
): Task<Problem[]> {
  const { text, format } = at.document
  // The related files include the current version of this one, which would look like another object next to the changed
  // one.
  const fileContext = { options, old, findKustomizeUse }
  const check = (text: string) =>
    problemsOf(uri, { ...at, document: parseDocument(text, { templates: true, format }) }, fileContext)
  return format === 'json' || isConfiguration(uri) ? all : yield* finishedProblems(text, line, all, check)
}

const isSameDiagnostics = (a: readonly Diagnostic[], b: readonly Diagnostic[]): boolean =>
  a.length === b.length && JSON.stringify(a) === JSON.stringify(b)

/** The problems of a file that is one document, without related files. */
export const problemsIn = (uri: string, text: string, options: CheckOptions): Problem[] =>
  parseStream(text).documents.flatMap(at => runSync(problemsOf(uri, at, { options })))

const isConfiguration = (uri: string): boolean => uri.endsWith(`/${CONFIG_FILE}`)

function* problemsOf(
  uri: string,
  at: StreamDocument,
  { options, old, deployed, findKustomizeUse }: Pick<FileContext, 'options' | 'old' | 'deployed' | 'findKustomizeUse'>,
): Task<Problem[]> {
  const settings = { ...options, ...(findKustomizeUse && { findKustomizeUse }) }
  // The related files are read without a namespace, and both must be the same.
  const read = () => supportedObjects(uri, at, { ...settings, namespace: undefined })
  if (!isConfiguration(uri)) return yield* checkTask(uri, at, settings, old, deployed, read())
  return at.index === 0 ? readConfig({ uri, text: at.document.text }, ruleIds).problems : []
}

export interface LookupSources {
  workspace: Workspace
  baselines: Baselines
  converter: Converter
}

/** A file with its current related files. */
export function fileContextOf(
  { workspace, baselines, converter }: LookupSources,
  uri: string,
  options: CheckOptions,
): FileContext {
  const { index, isRead } = workspace.around(uri)
  return {
    options: optionsFor(uri, index, options),
    deployed: isRead ? index.deployed : undefined,
    findKustomizeUse: index.findKustomizeUse,
    use: index.findKustomizeUse(uri)?.text,
    old: baselines.find(uri, options),
    stateOf(document) {
      const state = index.stateOf(document)
      return isRead || state === 0 ? state : UNREAD
    },
    isReplaced: index.isReplaced,
    locate(uri, outer) {
      const at = index.placeOf({ uri, outer })
      return at && { toClient: range => moveRange(converter.toClient(alone(outer), range), at.line) }
    },
  }
}

/** The related files are still being read, so everything that depends on them will be checked again. */
const UNREAD = -1

const alone = (document: YamlDocument) => ({ documents: [{ document, index: 0, offset: 0, line: 0 }] })
