/**
 * Finds the problems in Go files: kubebuilder RBAC markers that have no effect, markers that the generated role lacks,
 * and calls that need a permission which nothing grants.
 */

import type { RunRule } from '../../analyzers/contract/context.ts'
import type { Finding } from '../../analyzers/contract/finding.ts'
import { analyzerById } from '../../analyzers/index.ts'
import {
  explainIgnoredMarker,
  findArgumentMistake,
  findWrongCustomGroup,
  type MarkerMistake,
} from '../../analyzers/rbac/analysis/markers/mistakes.ts'
import {
  findMarkerArgument,
  isEffectiveMarker,
  isReadByGenerator,
  LIST_ARGUMENTS,
  type Marker,
} from '../../analyzers/rbac/analysis/markers/parse.ts'
import {
  createGrantTest,
  splitGrantedRule,
  summarizePermissions,
} from '../../analyzers/rbac/analysis/markers/permissions.ts'
import { formatMarkerItem } from '../../analyzers/rbac/analysis/markers/write.ts'
import type { CheckOptions, Problem } from '../../api/problem.ts'
import type { GrantedRule } from '../../api/request.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { isGoFile } from '../../base/file-names.ts'
import type { Definition } from '../../cluster/read-definition.ts'
import { ruleDocsPath } from '../../rules/rule-page.ts'
import { applyConfiguredSeverity } from '../../rules/severity.ts'
import { resolvePath } from '../../workspace/files/paths.ts'
import { fileOfText } from '../../workspace/files/source-file.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import type { Change } from '../../yaml/change.ts'
import type { SpanEdit } from '../../yaml/span-edit.ts'
import {
  type GeneratedRole,
  type LocatedMarker,
  listGeneratedRoles,
  listMarkers,
  RUN_GENERATOR,
  rangeInFile,
  rulesOfMarkers,
} from '../markers/generated-roles.ts'
import type { CheckSettings } from './check-settings.ts'
import { findRecorderProblems } from './event-recorder.ts'
import { checkPolicy } from './object-findings.ts'
import { createRuleRunner } from './rule-runner.ts'

/** The RBAC rule IDs that report role entries that grant nothing. These rules also run on markers. */
export const DEAD_ENTRY_RULES: readonly string[] = [
  'rbac/unknown-resource',
  'rbac/unknown-verb',
  'rbac/literal-wildcard',
]

/** The problems of all Go files of a snapshot. Their ranges count from the start of their files. */
export function goFileProblems(snapshot: Snapshot, options: CheckOptions): Problem[] {
  // A mistake in a marker also explains an outdated role, so it is needed even if its rule is off.
  const { runRule, listFailures } = createRuleRunner(options, true)
  const problems = [
    ...findMarkerProblems(snapshot, options, runRule),
    ...runRule('rbac/missing-permission', () => findRecorderProblems(snapshot, options)),
  ]
  // These rules read all Go files together, so each file is affected by a failure.
  const failures = [...snapshot.files.keys()].filter(isGoFile).flatMap(uri => listFailures(uri))
  return [...failures, ...problems.filter(problem => !isDisabled(problem, snapshot))]
    .flatMap(problem => applyConfiguredSeverity(problem, options))
    .sort((a, b) => a.range.start.line - b.range.start.line)
}

function findMarkerProblems(snapshot: Snapshot, options: CheckOptions, runRule: RunRule): Problem[] {
  if (snapshot.memo(listMarkers).length === 0) return []
  const mistakes = runRule('rbac/marker-without-effect', () => findMistakes(snapshot, { ...options, runRule }))
  const isCorrect = (located: LocatedMarker) => !mistakes.some(mistake => mistake.located === located)
  return [
    ...mistakes.map(({ located, mistake }) => toProblem('rbac/marker-without-effect', located, mistake)),
    ...runRule('rbac/generated-role-outdated', () =>
      snapshot.memo(listGeneratedRoles).flatMap(generated => findOutdated(generated, isCorrect, snapshot)),
    ),
  ]
}

/**
 * Checks whether a comment disables a problem in a Go file. The directives are the same as in YAML, with "//" instead
 * of "#". Several "disable-next-line" comments can be stacked above one line.
 */
function isDisabled({ uri, rule, range }: Pick<Problem, 'uri' | 'rule' | 'range'>, { files }: Snapshot): boolean {
  const comments = (files.get(uri)?.text().split('\n') ?? []).map(parseDirective)
  const commentsAbove = comments.slice(0, range.start.line)
  const stackStart = commentsAbove.findLastIndex(({ directive }) => directive !== 'whichrule-disable-next-line') + 1
  const fileWideComments = comments.filter(({ directive }) => directive === 'whichrule-disable')
  return [...commentsAbove.slice(stackStart), ...fileWideComments].some(({ rules }) => rules.includes(rule))
}

/** Splits a line such as "// whichrule-disable rbac/a, rbac/b -- reason" into its first word and the rule IDs. */
function parseDirective(line: string): { directive: string; rules: string[] } {
  const [directive = '', ...rules] = line.replace(/^\s*\/\/\s*|\s--\s.*/g, '').split(/[\s,]+/)
  return { directive, rules }
}

interface LocatedMistake {
  located: LocatedMarker
  mistake: MarkerMistake
}

/**
 * The mistakes in RBAC markers: wrong arguments, markers that controller-gen ignores, and entries that match no
 * request.
 */
function findMistakes(snapshot: Snapshot, options: CheckOptions & Pick<CheckSettings, 'runRule'>): LocatedMistake[] {
  const markers = snapshot.memo(listMarkers)
  const effectiveMarkers = markers.filter(({ marker }) => isEffectiveMarker(marker))
  const isGranted = createGrantTest(rulesOfMarkers(effectiveMarkers))
  const { definitions } = snapshot.written().manifests
  const hasMarkerForResource = ({ group, resource }: Definition) =>
    rulesOfMarkers(effectiveMarkers).some(rule => rule.apiGroups?.includes(group) && rule.resources?.includes(resource))
  const mistakeOf = ({ marker, file }: LocatedMarker) => {
    if (isReadByGenerator(marker))
      return findArgumentMistake(marker) ?? findWrongCustomGroup(marker, definitions, hasMarkerForResource)
    // An ignored marker is harmless if other markers grant the same permissions.
    const permissions = splitGrantedRule(marker.rule)
    return permissions.length > 0 && permissions.every(isGranted)
      ? undefined
      : explainIgnoredMarker(marker, file.text())
  }
  const syntaxMistakes = markers.flatMap(located => {
    const mistake = mistakeOf(located)
    return mistake ? { located, mistake } : []
  })
  const wellFormedMarkers = effectiveMarkers.filter(
    located => !syntaxMistakes.some(mistake => mistake.located === located),
  )
  return [...syntaxMistakes, ...findDeadEntries(wellFormedMarkers, snapshot, options)]
}

/** Finds marker entries that match no request, by building a synthetic ClusterRole from the markers and checking it. */
function findDeadEntries(
  markers: readonly LocatedMarker[],
  snapshot: Snapshot,
  options: CheckOptions,
): LocatedMistake[] {
  const header = { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRole', metadata: { name: 'markers' } }
  const [object] = fileOfText({
    uri: 'markers.json',
    text: JSON.stringify({ ...header, rules: rulesOfMarkers(markers) }),
  }).objects()
  if (!object) return []
  const findings = checkPolicy({ object, analyzer: analyzerById('rbac') }, options, { cluster: snapshot.written })
  return findings.flatMap(({ finding }) => {
    const [, ruleIndex, list, itemIndex] = finding.at.path
    const located = markers[Number(ruleIndex)]
    const argument = Object.entries(LIST_ARGUMENTS).find(([, name]) => name === list)?.[0]
    const item =
      located && argument ? findMarkerArgument(located.marker, argument)?.items[Number(itemIndex)] : undefined
    if (!located || !item || !DEAD_ENTRY_RULES.includes(finding.rule) || finding.severity !== 'warning') return []
    return {
      located,
      mistake: {
        span: item,
        severity: 'warning',
        message: finding.message,
        fix: asFixOfMarker(finding, located.marker),
      },
    }
  })
}

/**
 * Translates a fix for a role's rule into a fix for its marker. Only fixes that replace list items can be translated.
 */
function asFixOfMarker({ fixes = [] }: Finding, marker: Marker): MarkerMistake['fix'] {
  const toEdit = (change: Change): SpanEdit[] => {
    const [, , list, index] = change.path
    const argument = Object.entries(LIST_ARGUMENTS).find(([, name]) => name === list)?.[0]
    const item = findMarkerArgument(marker, argument ?? '')?.items[Number(index)]
    return item && change.op === 'set' && typeof change.value === 'string'
      ? [{ span: item, newText: formatMarkerItem(change.value) }]
      : []
  }
  const plan = fixes.find(({ changes }) => changes.length > 0 && changes.every(change => toEdit(change).length > 0))
  return plan && { title: plan.title, edits: plan.changes.flatMap(toEdit) }
}

/** Reports the permissions that the generated role lacks. One command adds them all, so only the first marker gets the warning. */
function findOutdated(
  { role, markers }: GeneratedRole,
  isCorrect: (located: LocatedMarker) => boolean,
  snapshot: Snapshot,
): Problem[] {
  const rule = 'rbac/generated-role-outdated'
  const isInRole = createGrantTest(role.model.rules)
  const listMissing = ({ marker }: LocatedMarker) =>
    splitGrantedRule(marker.rule).filter(permission => !isInRole(permission))
  const outdatedMarkers = markers
    .filter(located => isCorrect(located) && listMissing(located).length > 0)
    .filter(({ file, marker }) => !isDisabled({ uri: file.uri, rule, range: rangeInFile(file, marker) }, snapshot))
  const [first] = outdatedMarkers
  if (!first) return []
  const missing = distinctBy(outdatedMarkers.flatMap(listMissing), permission => JSON.stringify(permission))
  const message = `The generated ${role.title} in ${snapshot.nameOf(resolvePath(role.object.uri))} lacks ${summarizePermissions(missing)}. ${RUN_GENERATOR}.`
  return [toProblem(rule, first, { span: first.marker, severity: 'warning', message })]
}

function toProblem(rule: string, { file }: LocatedMarker, { span, severity, message, fix }: MarkerMistake): Problem {
  const { uri } = file
  const edits = (fix?.edits ?? []).map(edit => ({ uri, range: rangeInFile(file, edit.span), newText: edit.newText }))
  return {
    rule,
    severity,
    message,
    uri,
    document: 0,
    kind: 'rbac',
    path: '',
    range: rangeInFile(file, span),
    docs: ruleDocsPath(rule),
    fixes: fix ? [{ title: fix.title, preferred: true, edits, safe: false, risk: 'grant more' }] : [],
  }
}

/** Returns a predicate for permissions that come from a marker entry that is already reported as a mistake. */
export function createMarkerFaultTest(snapshot: Snapshot, options: CheckOptions): (permission: GrantedRule) => boolean {
  const deadItems = findMistakes(snapshot, options).flatMap(({ located: { marker }, mistake }) =>
    isEffectiveMarker(marker)
      ? marker.arguments.flatMap(({ items }) => items.filter(item => item === mistake.span))
      : [],
  )
  return permission => deadItems.some(({ text }) => Object.values(permission).some(items => items.includes(text)))
}
