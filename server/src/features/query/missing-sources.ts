import { DOWNLOAD_ADVICE } from '../../api/answer-notes.ts'
import type { RemoteSource } from '../../api/download.ts'
import type { ExplainOptions, Remedy } from '../../api/explanation.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { DISPLAY_LIMITS } from '../../base/limits.ts'
import type { Task } from '../../base/task.ts'
import { listAnd, NAMES_LIMIT, shortenList } from '../../base/wording.ts'
import { canBeDownloaded, type Gap, listGapNames, needsValues, remoteSourceOf } from '../../cluster/gap.ts'
import { CONFIG_FILE } from '../../config/config.ts'
import { nameDependency } from '../../workspace/charts/install.ts'
import { deployerKindOf } from '../../workspace/files/deployers.ts'
import { keyOfSource } from '../../workspace/files/downloads.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { isEnabled, isEntryPoint, type Target } from '../../workspace/targets/target.ts'

/** A source that was not read. */
export interface UnreadSource {
  /** Its entry for `assumeEmpty`: "HelmRelease shop/db". */
  name: string
  /** Undefined if it is of a kind that cannot be downloaded, such as a Git branch. */
  source: RemoteSource | undefined
  /** The download may fail: the source is listed in `assumeEmpty`, or only the baseline uses it. */
  isOptional?: boolean
}

/**
 * Lists the remote sources that `whichrule download` has to try, also if `assumeEmpty` names them. Once downloaded, they
 * can reference further sources.
 */
export function* findMissingSources(
  snapshot: Snapshot,
  { target: requestedTarget }: ExplainOptions = {},
): Task<UnreadSource[]> {
  const { built: builtTargets, charts } = yield* snapshot.targets()
  const isRequestedTarget = ({ path }: { path: string }) =>
    typeof requestedTarget !== 'string' || snapshot.nameOf(path) === requestedTarget
  // A gap is a source that could not be read. Unless the user names a target, those that nothing deploys are skipped.
  const isGapNeeded = requestedTarget === undefined ? createAppliedTest(builtTargets) : () => true
  const gaps = builtTargets
    .filter(isRequestedTarget)
    .flatMap(target => target.gaps.filter(gap => isGapNeeded(gap, target)))
  const dependencies = charts
    .filter(isRequestedTarget)
    .flatMap(({ chart }) =>
      chart.missingSources.map(({ dependency, source }) => ({ name: nameDependency(dependency, chart), source })),
    )
  const ofGaps = gaps
    .filter(({ scope }) => scope.kinds?.length !== 0)
    .flatMap(gap => (gap.name === undefined ? [] : { name: gap.name, source: remoteSourceOf(gap) }))
  return [...ofGaps, ...dependencies]
    .map(unread => ({ ...unread, isOptional: snapshot.project().assumeEmpty.includes(unread.name) }))
    .filter(({ source, isOptional }) => source !== undefined || !isOptional)
}

export const listDownloadableSources = (unread: readonly UnreadSource[]): RemoteSource[] =>
  distinctBy(
    unread.flatMap(({ source }) => source ?? []),
    keyOfSource,
  )

/**
 * Returns a predicate for gaps (unread sources) that can actually be deployed. If the repository has a self-managing
 * cluster, Flux and Argo CD objects outside all entry points are assumed to be unused.
 */
export function createAppliedTest(targets: readonly Target[]): (gap: Gap, target: Target) => boolean {
  const hasCluster = targets.some(target => target.isCluster && isEnabled(target))
  return ({ object }, target) =>
    isEnabled(target) && (!hasCluster || isEntryPoint(target) || !object || !deployerKindOf(object))
}

/** Says how to provide what was not read. */
export function findRemedy(gaps: readonly Gap[]): Remedy {
  if (gaps.some(canBeDownloaded)) return { id: 'download', text: DOWNLOAD_ADVICE }
  if (gaps.some(({ cause }) => cause.type === 'dependency'))
    return { id: 'build-dependencies', text: 'Run "helm dependency build"' }
  if (gaps.some(needsValues)) return SET_VALUES
  if (gaps.length > 0 && gaps.every(({ cloudGrant }) => cloudGrant))
    return { id: 'ask-cloud', text: 'Check that in the cloud' }
  const names = listGapNames(gaps)
  if (names.length > 0)
    return {
      id: 'assume-empty',
      text: adviseAssumeEmpty(
        names,
        gaps.some(({ name }) => name === undefined),
      ),
    }
  return { id: 'list-targets', text: 'For details, run "whichrule targets"' }
}

function adviseAssumeEmpty(names: readonly string[], hasOthers: boolean): string {
  const [pronoun, adds] = names.length > 1 ? ['They', 'they add'] : ['It', 'it adds']
  const subject = hasOthers ? listAnd(shortenList(names, NAMES_LIMIT)) : pronoun
  return `${subject} cannot be downloaded. To assume that ${adds} nothing, ${formatAssumeEmptyEdit(names)}`
}

function formatAssumeEmptyEdit(names: readonly string[]): string {
  if (names.length > DISPLAY_LIMITS.names) return `use assumeEmpty in ${CONFIG_FILE}`
  return `add "assumeEmpty: [${names.map(formatSourceEntry).join(', ')}]" to ${CONFIG_FILE}`
}

/** Formats an entry of `assumeEmpty` as a YAML scalar. */
export const formatSourceEntry = (name: string): string =>
  /^\w[\w ./-]*$/.test(name) ? name : `'${name.replaceAll("'", "''")}'`

export const SET_VALUES: Remedy = {
  id: 'set-values',
  text: 'Pass the real values with --values or --set, or define a target in .whichrule.yaml',
}

/**
 * Like `findRemedy`, for an expectation about these targets. Without `gaps`, the cause is a change to an object that
 * only the real tool can compute.
 */
export function adviseOnGaps(gaps: readonly Gap[], targets: readonly Target[], hasDownloadCommand = false): string {
  if (gaps.some(canBeDownloaded)) {
    const advice = hasDownloadCommand ? 'Use the quick fix Download Remote Charts' : DOWNLOAD_ADVICE
    return `${advice}. If that fails, and you trust the source to add nothing, ${formatAssumeEmptyEdit(listGapNames(gaps))}`
  }
  const kustomizations = targets.filter(({ source }) => source === 'kustomization')
  const ownIds = new Set(kustomizations.flatMap(target => target.gaps.map(gap => gap.id)))
  const canKubectlBuild =
    kustomizations.length > 0 && gaps.every(gap => gap.cause.type === 'unsupported' && ownIds.has(gap.id))
  const { id, text } = findRemedy(gaps)
  return id === 'list-targets' && canKubectlBuild
    ? 'To let kubectl build it, move the expectation to a target, and run "whichrule check --target NAME --external"'
    : text
}
