/** Checks a group of files and, with --fix, applies, writes and reports its fixes. */

import type { Problem, Severity } from '../../api/problem.ts'
import { titleOfTarget } from '../../api/target-names.ts'
import type { SourceText } from '../../api/text.ts'
import { quoteForShell } from '../../base/shell.ts'
import { runSync } from '../../base/task.ts'
import { listAnd, listOr } from '../../base/wording.ts'
import { explainGenerated } from '../../features/allow/generated-files.ts'
import { isRootCause } from '../../features/fix/fix-rounds.ts'
import { type FixSettings, fixTexts, type RefusedFix } from '../../features/fix/fix-texts.ts'
import { runUninterrupted } from '../../node/files/uninterrupted.ts'
import { findBrokenBuild } from '../../workspace/dependents/broken-builds.ts'
import { createDependentsFinder } from '../../workspace/dependents/dependents.ts'
import { nameDependents } from '../../workspace/dependents/names.ts'
import { type FileGroup, type OpenGroup, openFileGroup } from '../input/group.ts'
import { type TextFile, writeTextFile } from '../input/text-file.ts'
import type { Terminal } from '../terminal/terminal.ts'
import { checkGroupFiles } from './check-group.ts'
import { hasSeverityAtLeast, riskOfFixes } from './report.ts'

export interface FixOptions {
  /** Only problems that are shown are fixed. */
  least: Severity
  fix?: boolean | undefined
  unsafe?: boolean | undefined
}

export interface GroupResult extends OpenGroup {
  texts: readonly SourceText[]
  problems: Problem[]
  fixed: ReadonlyMap<string, string[]>
  rejected: string[]
  refused: RefusedFix[]
  /** The targets that use a fixed file, if the command has not read all of them. */
  affectedTargets: string[]
}

const checkTexts = (texts: readonly SourceText[], opened: OpenGroup, terminal: Terminal): Problem[] =>
  checkGroupFiles({ ...opened, ...openFileGroup(opened.group, opened.options, texts) }, terminal)

export const withFixedTexts = (result: GroupResult): OpenGroup =>
  result.fixed.size > 0 ? openFileGroup(result.group, result.options, result.texts) : result

const NO_FIXES = { fixed: new Map<string, string[]>(), rejected: [], refused: [], affectedTargets: [] }

export function checkGroup(
  opened: OpenGroup,
  { fix, unsafe = false, least }: FixOptions,
  terminal: Terminal,
): GroupResult {
  const { files, config } = opened.group
  if (!fix || config?.isComplete === false)
    return { ...opened, texts: files, problems: checkGroupFiles(opened, terminal), ...NO_FIXES }
  const writable = new Set(files.filter(file => file.writable).map(({ uri }) => uri))
  const texts = files.map(({ uri, text }) => ({ uri, text }))
  const findDependents = createDependentsFinder(opened.snapshot)
  const isWritable = (uri: string) => writable.has(uri)
  const settings: FixSettings = {
    isWritable,
    unsafe,
    isShown: hasSeverityAtLeast(least),
    *findBrokenBuild(texts, earlierTexts) {
      for (const uri of texts.keys()) {
        const reason = explainGenerated(uri, opened.snapshot)
        if (reason !== undefined) return { uris: [uri], reason }
      }
      return yield* findBrokenBuild(texts, findDependents, earlierTexts)
    },
  }
  const result = fixTexts(texts, changed => checkTexts(changed, opened, terminal), settings)
  const { targets, hasFurther } = runSync(nameDependents([...result.fixed.keys()], findDependents))
  const problems = result.problems.map(problem => withoutRefusedFixes(problem, result.refused))
  return {
    ...opened,
    ...result,
    affectedTargets: hasFurther ? targets : [],
    problems: unsafe ? problems.map(withoutPermissionFix) : problems,
  }
}

function withoutRefusedFixes(problem: Problem, refused: readonly RefusedFix[]): Problem {
  const titles = refused.flatMap(({ uris, title }) => (uris.includes(problem.uri) ? title : []))
  return titles.length > 0
    ? { ...problem, fixes: problem.fixes.filter(({ title }) => !titles.includes(title)) }
    : problem
}

/** A permission that is still missing after --fix --unsafe is left to `allow`, so the report does not offer its fix again. */
const withoutPermissionFix = (problem: Problem): Problem =>
  problem.missingRequests ? { ...problem, fixes: [] } : problem

/**
 * Writes the changed files and reports the fixes on standard error. Files that cannot be written are reported
 * unchanged.
 */
export async function writeFixed(result: GroupResult, terminal: Terminal): Promise<GroupResult> {
  const { group, fixed: fixTitlesByUri } = result
  const files = new Map<string, TextFile>(group.files.map(file => [file.uri, file]))
  const write = (source: SourceText): SourceText => {
    const file = files.get(source.uri)
    if (!file || file.text === source.text) return source
    const problem = writeTextFile(file, source.text)
    if (problem !== undefined) {
      terminal.fail(`${file.uri} was not fixed: ${problem}.`)
      return { uri: file.uri, text: file.text }
    }
    for (const title of fixTitlesByUri.get(file.uri) ?? []) terminal.err(`fixed ${file.uri}: ${title}`)
    return source
  }
  const texts = await runUninterrupted(() => result.texts.map(write))
  reportOtherOutcomes(result, terminal)
  const isWritten = texts.every((source, i) => source === result.texts[i])
  return isWritten ? result : { ...result, texts, problems: checkTexts(texts, result, terminal) }
}

/** Reports the fixes that were left out, and the builds outside of the passed paths that the others change. */
export function reportOtherOutcomes({ rejected, refused, affectedTargets }: GroupResult, terminal: Terminal): void {
  for (const uri of rejected) terminal.err(`stopped fixing ${uri}: a fix would have made it invalid`)
  const refusals = refused.map(({ uris, title, reason }) => `not fixed ${listAnd(uris)}: ${title}, because ${reason}`)
  for (const line of new Set(refusals)) terminal.err(line)
  if (affectedTargets.length > 0) terminal.err(`the fixes affect ${listAnd(affectedTargets.map(titleOfTarget))}`)
}

/**
 * Reports the files that are not fixed because their configuration is invalid, and may have been meant to ignore them.
 */
export function failIncomplete(groups: readonly FileGroup[], terminal: Terminal): void {
  for (const { config, files } of groups) {
    if (config?.isComplete !== false) continue
    const which = files.length === 1 ? `${files[0]?.uri} was` : `${files.length} files were`
    terminal.fail(`${which} not fixed: correct ${config.uri} first, because it can exclude files.`)
  }
}

/** Prints the `allow` command for each permission that no fix has granted. */
function reportMissingPermissions(problems: readonly Problem[], terminal: Terminal): void {
  const requests = problems.filter(({ missingRequests }) => missingRequests).flatMap(({ request }) => request ?? [])
  for (const request of new Set(requests))
    terminal.err(`not granted: run whichrule allow ${quoteForShell(request)} with the same paths and target options`)
}

/** Reports how many unsafe fixes were skipped, their risks, and the permissions that no fix could grant. */
export function reportSkippedFixes(
  results: readonly GroupResult[],
  { least, unsafe }: FixOptions,
  terminal: Terminal,
): void {
  const problems = results.flatMap(result => result.problems).filter(hasSeverityAtLeast(least))
  if (unsafe) reportMissingPermissions(problems, terminal)
  const risks = problems.filter(isRootCause).flatMap(({ fixes }) => riskOfFixes(fixes) ?? [])
  if (risks.length === 0) return
  const fixes = risks.length === 1 ? '1 fix' : `${risks.length} fixes`
  // With --unsafe, a fix only remains if its problem appeared after another fix.
  const how = unsafe ? 'run --fix --unsafe again' : 'apply with --fix --unsafe'
  terminal.err(`skipped ${fixes} that would ${listOr([...new Set(risks)])}: ${how}`)
}
