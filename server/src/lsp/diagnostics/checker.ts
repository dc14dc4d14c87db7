import type { Diagnostic } from 'vscode-languageserver'
import type { CheckOptions, Problem } from '../../api/problem.ts'
import { memoize, memoizeByObject } from '../../base/memoize.ts'
import { runSync, type Task } from '../../base/task.ts'
import { listConfiguredExpectations } from '../../config/expectations.ts'
import { findExtraDocumentProblems, listAssumeEmptyItems, readConfig } from '../../config/read-config.ts'
import { checkAssumedSources } from '../../features/check/assumed-sources.ts'
import { checkConfiguredExpectations, checkDocumentTask } from '../../features/check/diagnostics.ts'
import { type ProblemWithoutFixes, withoutFixes } from '../../features/check/problems.ts'
import { findFinishedProblems } from '../../features/check/unfinished.ts'
import { hasExpectations } from '../../features/query/comments/read.ts'
import { formatMinor, type Minor } from '../../kubernetes/version.ts'
import { ruleIds } from '../../rules/index.ts'
import type { FindOld } from '../../workspace/baseline.ts'
import { resolvePath } from '../../workspace/files/paths.ts'
import { withServerVersion } from '../../workspace/snapshot/audit-setup.ts'
import { createSnapshot, type Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { supportedObjects } from '../../workspace/snapshot/supported-objects.ts'
import type { StreamDocument, YamlDocument } from '../../yaml/document.ts'
import { parseDocument } from '../../yaml/parse/parse-document.ts'
import { parseStream } from '../../yaml/parse/stream.ts'
import { type Converter, moveRange, streamOfDocument } from '../connection/convert.ts'
import type { Baselines } from '../files/baselines.ts'
import { findDocumentOfObject } from '../files/located-object.ts'
import { isConfigurationUri } from '../files/shared-uris.ts'
import type { Workspace } from '../files/workspace.ts'
import { type Selections, snapshotWithTarget } from '../settings/selection.ts'
import { cachePerDocument, type DocumentCache, type StandaloneDocument } from './per-document.ts'
import { documentsOfProblems, type Locate } from './place-diagnostic.ts'
import { type DiagnosticWriter, toDiagnostic } from './to-diagnostic.ts'

/** The cached check result of one YAML document. Line numbers are relative to the document's start. */
export interface Checked {
  problems: ProblemWithoutFixes[]
  /** The same object as long as the problems are the same. */
  diagnostics: Diagnostic[]
  /** The other documents that the problems refer to. These can move or be deleted. */
  relatedDocuments: readonly { uri: string; document: YamlDocument }[]
  /** The revision of the related files. It is undefined if no rule asked for them, so that their changes do not matter. */
  revision: number | undefined
}

/** The context of a check: the target cluster and the related files. */
export interface FileContext {
  options: CheckOptions
  snapshot: Snapshot
  /** The related files are still being read. */
  isIncomplete: boolean
  /** A cache key that keeps its identity while the files belong to the same targets. */
  layout: unknown
  /** The previous version of the file, if it is known. */
  old?: FindOld | undefined
  locate: Locate
  /** The number of the latest change that can affect the problems of other documents. */
  revision: number
}

export type Checker = DocumentCache<Checked, FileContext>

export const createChecker = (converter: Converter, writer: DiagnosticWriter): Checker =>
  cachePerDocument(converter, standalone => checkDocument(standalone, writer), isStillValid)

/**
 * Checks one YAML document, and returns its problems with what `isStillValid` needs to decide whether they can be
 * reused.
 */
function* checkDocument(
  { uri, streamDocument, fileContext, toClient, previousResult }: StandaloneDocument<FileContext, Checked>,
  writer: DiagnosticWriter,
): Task<Checked> {
  const { document } = streamDocument
  let dependsOnOtherDocuments = hasExpectations(document)
  const problems = yield* findProblems(uri, streamDocument, fileContext, () => {
    dependsOnOtherDocuments = true
  })
  const revision = dependsOnOtherDocuments || fileContext.isIncomplete ? fileContext.revision : undefined
  const newDiagnostics = problems.map(problem => toDiagnostic(problem, toClient, writer))
  const isUnchanged = previousResult && isSameDiagnostics(previousResult.diagnostics, newDiagnostics)
  const diagnostics = isUnchanged ? previousResult.diagnostics : newDiagnostics
  const relatedDocuments = documentsOfProblems(problems)
  const checked = { problems: problems.map(withoutFixes), diagnostics, relatedDocuments, revision }
  fileContext.snapshot.memo(createFixableProblems).set(checked, problems)
  return checked
}

/** The problems of each result with their fixes. The snapshot owns them, because a result outlives its snapshot. */
const createFixableProblems = () => new WeakMap<Checked, Problem[]>()

/**
 * Returns the problems of a valid result with their fixes, in the same order. If the result is from an earlier snapshot,
 * the document is checked again.
 */
export function* findFixableProblems(
  uri: string,
  streamDocument: StreamDocument,
  fileContext: FileContext,
  checked: Checked,
): Task<Problem[]> {
  const cache = fileContext.snapshot.memo(createFixableProblems)
  const problems =
    cache.get(checked) ?? (yield* findProblems(uri, { ...streamDocument, offset: 0, line: 0 }, fileContext))
  cache.set(checked, problems)
  return problems
}

/**
 * Whether a cached result still applies. It does not if a document that it depends on, or a document that its problems
 * refer to, has changed.
 */
function isStillValid(checked: Checked, { snapshot, revision }: FileContext): boolean {
  if (checked.revision !== undefined && checked.revision !== revision) return false
  return checked.relatedDocuments.every(
    related => isDownloaded(related.uri, snapshot) || snapshot.sourceDocument(related.uri, related.document),
  )
}

/** A downloaded file is never edited, and the ranges of its objects already count from its start. */
const isDownloaded = (uri: string, snapshot: Snapshot): boolean =>
  snapshot.project().fileAt(resolvePath(uri))?.download !== undefined

/** Leaves out the problems that only exist because the user has not finished typing a line of the document. */
export function* withoutUnfinishedProblems(
  uri: string,
  streamDocument: StreamDocument,
  { options, old: findBaselineObject, snapshot }: FileContext,
  typedLine: number,
  problems: ProblemWithoutFixes[],
): Task<ProblemWithoutFixes[]> {
  const { text, format } = streamDocument.document
  if (format === 'json' || isConfigurationUri(uri)) return problems
  // Variants of the text are checked without the related files. These include the current text, whose object would look
  // like a duplicate of the variant's.
  const fileContext = { options, old: findBaselineObject, snapshot, isIncomplete: true }
  const checkVariant = (variant: string) =>
    findProblems(uri, { ...streamDocument, document: parseDocument(variant, { templates: true, format }) }, fileContext)
  return yield* findFinishedProblems(text, typedLine, problems, checkVariant)
}

const isSameDiagnostics = (a: readonly Diagnostic[], b: readonly Diagnostic[]): boolean =>
  a.length === b.length && JSON.stringify(a) === JSON.stringify(b)

/** The problems of a file that is one document, without related files. */
export const checkSingleDocument = (uri: string, text: string, options: CheckOptions): Problem[] =>
  parseStream(text).documents.flatMap(streamDocument => runSync(findProblems(uri, streamDocument, { options })))

/** Returns the problems of a manifest's or a configuration's document. */
function* findProblems(
  uri: string,
  streamDocument: StreamDocument,
  { options, old, snapshot, isIncomplete }: Pick<FileContext, 'options'> & Partial<FileContext>,
  onCrossDocumentRead?: () => void,
): Task<Problem[]> {
  if (!isConfigurationUri(uri))
    return yield* checkDocumentTask(uri, streamDocument, {
      ...options,
      snapshot,
      isIncomplete,
      findOld: old,
      onCrossDocumentRead,
    })
  if (streamDocument.index > 0) return findExtraDocumentProblems(uri, streamDocument)
  const { problems } = readConfig({ uri, text: streamDocument.document.text }, ruleIds)
  if (!snapshot || isIncomplete) return problems
  if (listAssumeEmptyItems(streamDocument).length > 0) onCrossDocumentRead?.()
  // A live cluster is not read for a check, and a new target only exists once the configuration is saved.
  const expectations = listConfiguredExpectations(streamDocument.document).filter(
    ({ target }) => target === undefined || snapshot.settings.targets?.some(({ name }) => name === target),
  )
  return [
    ...problems,
    ...(yield* checkAssumedSources(uri, streamDocument, snapshot, options)).problems,
    ...(yield* checkConfiguredExpectations(uri, streamDocument, expectations, { ...options, snapshot })),
  ]
}

export interface LookupSources {
  workspace: Pick<Workspace, 'current' | 'lastBuilt'>
  selections: Pick<Selections, 'selectionFor'>
  baselines: Pick<Baselines, 'find'>
  converter: Converter
}

/**
 * Collects the inputs, besides its own text, that are needed to check a file or answer an editor request about it: the
 * options, a snapshot of the other files (to find a binding's Role, for example), and the file's baseline version
 * (`old`). `layout` and `revision` only serve to invalidate cached results. `locate` converts ranges in another YAML
 * document to editor positions, for a diagnostic's related information.
 */
export function createFileContext(
  { workspace, selections, baselines, converter }: LookupSources,
  uri: string,
  options: CheckOptions,
): FileContext {
  const { snapshot: workspaceSnapshot, isRead: areAllFilesRead } = workspace.current(uri)
  // If the user has selected values for this file's chart, the chart is rendered with them.
  const snapshot = snapshotWithTarget(selections.selectionFor(uri)?.selection, workspaceSnapshot, uri)
  const { grouped: groupTargetsIntoClusters } = runSync(snapshot.targets())
  const { layout } = runSync(groupTargetsIntoClusters())
  return {
    options: optionsWithApiServerVersion(uri, snapshot, options),
    snapshot,
    isIncomplete: !areAllFilesRead,
    layout: toCacheKey(layout),
    old: baselines.find(uri, options),
    revision: areAllFilesRead ? snapshot.revisions.latest : REVISION_WHILE_READING,
    locate(uri, yamlDocument) {
      if (isDownloaded(uri, snapshot)) return { toClient: range => range }
      const streamDocument = findDocumentOfObject({ uri, outer: yamlDocument }, snapshot)
      return (
        streamDocument && {
          toClient: range => moveRange(converter.toClient(streamOfDocument(yamlDocument), range), streamDocument.line),
        }
      )
    },
  }
}

/** Returns a key with the same identity as a value. A cached result must not keep the clusters of an old layout. */
const toCacheKey = memoizeByObject((_: object) => Symbol())

/**
 * Like `createFileContext`, for a request that cannot wait until charts and overlays are built again. It uses the last
 * built snapshot, and is marked incomplete.
 */
export function fileContextWithoutBuild(
  { workspace }: LookupSources,
  uri: string,
  fileOptions: CheckOptions,
): FileContext {
  const snapshot = workspace.lastBuilt(uri) ?? createSnapshot([])
  const options = optionsWithApiServerVersion(uri, snapshot, fileOptions)
  return {
    options,
    snapshot,
    isIncomplete: true,
    layout: undefined,
    revision: REVISION_WHILE_READING,
    locate: () => undefined,
  }
}

/** No real revision has this number, so results from incomplete files are checked again after all files were read. */
const REVISION_WHILE_READING = -1

/** The options for a file. If it is the audit policy of a kube-apiserver, all features use the version of that server. */
function optionsWithApiServerVersion(uri: string, snapshot: Snapshot, options: CheckOptions): CheckOptions {
  const firstDocument = snapshot.files.get(uri)?.stream().documents[0]
  if (options.kubernetesVersion !== undefined || !firstDocument) return options
  if (!MAY_BE_AUDIT_POLICY.test(firstDocument.document.text)) return options
  const [policy] = supportedObjects(uri, firstDocument)
  if (!policy || policy.object.clusterVersion !== undefined) return options
  const version = withServerVersion(policy, () => snapshot.written().policies).object.clusterVersion
  return version === undefined ? options : withVersion(options)(version)
}

/** This text search is only a heuristic, which saves reading the objects of most other files. */
const MAY_BE_AUDIT_POLICY = /audit\.k8s\.io|\blevel\b/

/**
 * Sets kubernetesVersion in a copy of the options. It returns the same object for the same version, because cached
 * results are compared by identity.
 */
const withVersion = memoizeByObject((options: CheckOptions) =>
  memoize((version: Minor): CheckOptions => ({ ...options, kubernetesVersion: formatMinor(version) })),
)
