import type { Fix, FixRisk, Problem, Severity } from '../../api/problem.ts'
import { formatQuantity, listAnd } from '../../base/wording.ts'
import type { ListedExpectation } from '../../features/check/expectations.ts'
import { SEVERITIES } from '../../rules/severity.ts'
import type { NameObject } from '../input/group.ts'

/** The result of `check`, before it is formatted. */
export interface CheckReport {
  /** The checked version or range; several if configurations differ. */
  kubernetesVersion: string
  /** In the order of the files and of the lines. */
  problems: Problem[]
  /** The problems that are left out because of their severity. */
  minor?: readonly Problem[]
  /** The current content of each file, by the problems' `uri`; includes configuration files with problems. */
  texts: ReadonlyMap<string, string>
  /** The checked files, in order. */
  files: string[]
  /** The files that `--fix` can write, and those that it cannot because of their encoding. */
  writable: ReadonlySet<string>
  notUtf8: ReadonlySet<string>
  /** The number of YAML or JSON documents in the files. Reads them again. */
  documents(): number
  /** The number of files without supported objects. Reads some of them again. */
  empty(): number
  /** Files that a configuration or --exclude ignores. */
  ignored: number
  /** Files that were found but not read. */
  unread: number
  /** The charts and other targets that have a build error, such as a failing template. */
  failedTargets?: readonly string[]
  /** The unread sources that `assumeEmpty` names. */
  assumedEmpty: readonly string[]
  /** Whether something failed, so that the report is incomplete. */
  hasFailed: boolean
  expectations: readonly ExpectationResult[]
  /** The lowest severity that gives exit status 1. */
  failOn: FailOn
  /** Only set if the current folder was checked because no path was given. */
  defaultFolder?: { ignoresStdin: boolean } | undefined
}

/** It is met if it has neither a `skipReason` nor a `problem`. The problem is also among those of the report. */
export interface ExpectationResult extends ListedExpectation {
  problem?: Problem | undefined
  /** The names of the configured targets, if it has no target of its own and is only about these. */
  configuredTargets: readonly string[]
}

/** "shop/web -> shop/db 5432 => allowed (production)" */
export const formatExpectationTitle = ({ text, target }: ListedExpectation): string =>
  target === undefined ? text : `${text} (${target})`

export function statusOfExpectation({ skipReason, problem }: ExpectationResult): 'met' | 'failed' | 'skipped' {
  if (skipReason !== undefined) return 'skipped'
  return problem ? 'failed' : 'met'
}

/** Describes the skipped expectations in one sentence for each file and reason, at the first of them. */
export function describeSkippedExpectations(expectations: readonly ExpectationResult[]) {
  const skipped = expectations.filter(({ skipReason }) => skipReason !== undefined)
  return Array.from(Map.groupBy(skipped, ({ uri, skipReason }) => `${uri} ${skipReason}`).values(), alike => {
    const [{ uri, range, skipReason }] = alike as [ExpectationResult]
    return { uri, range, message: `Skipped ${formatQuantity(alike.length, 'expectation')} in ${uri}: ${skipReason}.` }
  })
}

export const FAIL_ON = ['error', 'warning', 'never'] as const

export type FailOn = (typeof FAIL_ON)[number]

/**
 * Strips the "items[N]" prefix from the path of a live cluster object, because the user never sees the enclosing List.
 */
export const pathInObject = (path: string): string => path.replace(/^\.?items\[\d+\]\.?/, '')

/** What a format needs to know about its output. */
export interface View {
  color: boolean
  /** Answers also list the steps that do not decide. */
  isVerbose?: boolean
  /** Only for a running cluster. */
  nameObject?: NameObject | undefined
}

export type CheckFormat = (report: CheckReport, view: View) => string

export const hasSeverityAtLeast =
  (least: Severity) =>
  ({ severity }: Problem): boolean =>
    SEVERITIES.indexOf(severity) <= SEVERITIES.indexOf(least)

/** The report without problems that are less severe. */
export function filterReportBySeverity(report: CheckReport, least: Severity): CheckReport {
  const isShown = hasSeverityAtLeast(least)
  return {
    ...report,
    problems: report.problems.filter(isShown),
    minor: report.problems.filter(problem => !isShown(problem)),
  }
}

/** Why a problem needs --unsafe; undefined if it has a safe fix, or none that --fix applies. */
export const riskOfFixes = (fixes: readonly Fix[]): FixRisk | undefined =>
  fixes.some(({ safe }) => safe) ? undefined : fixes.find(({ risk }) => risk !== undefined)?.risk

/** Whether the problems give exit status 1. Problems that --severity hides count too. */
export const isFailedReport = ({
  problems,
  minor = [],
  failOn,
}: Pick<CheckReport, 'problems' | 'minor' | 'failOn'>): boolean =>
  failOn !== 'never' && [...problems, ...minor].some(hasSeverityAtLeast(failOn))

/** Returns the sentence about the sources that are assumed to be empty, if any, for the formats that have no summary. */
export const describeAssumedSources = ({ assumedEmpty }: Pick<CheckReport, 'assumedEmpty'>): string[] =>
  assumedEmpty.length > 0 ? [`Not read, and assumed to be empty: ${listAnd(assumedEmpty)}.`] : []
