/** Reports a call of controller-runtime's event recorder if neither a marker nor the role of a workload grants its permissions. */

import { listRoleExtensions } from '../../analyzers/rbac/allow/extend-role.ts'
import { rulesOnResource } from '../../analyzers/rbac/allow/grantee.ts'
import { joinGrantedRules } from '../../analyzers/rbac/analysis/join-rules.ts'
import { isEffectiveMarker } from '../../analyzers/rbac/analysis/markers/parse.ts'
import { createGrantTest, summarizePermissions } from '../../analyzers/rbac/analysis/markers/permissions.ts'
import {
  EVENT_RECORDER,
  EVENTS_GROUP,
  findRecorderCall,
  hasNewRecorder,
  RECORDER_REQUIREMENTS,
} from '../../analyzers/rbac/analysis/requirements/event-recorder.ts'
import { formatMissingRequirements, type Requirement } from '../../analyzers/rbac/analysis/requirements/requirement.ts'
import { type GrantedRole, indexRbac } from '../../analyzers/rbac/evaluate/rbac-index.ts'
import type { IndexedRole } from '../../analyzers/rbac/model/model.ts'
import { ROLES_AND_BINDINGS } from '../../analyzers/rbac/reads.ts'
import type { CheckOptions, Fix, Problem } from '../../api/problem.ts'
import type { GrantedRule } from '../../api/request.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { isGoFile, isGoModuleFile, isGoSource } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { mapTask, runSync, type Task } from '../../base/task.ts'
import { failedTemplateOf } from '../../cluster/gap.ts'
import { readPodTexts } from '../../cluster/read-containers.ts'
import { ruleDocsPath } from '../../rules/rule-page.ts'
import { type ChartTarget, toReleaseOptions } from '../../workspace/charts/chart-target.ts'
import { listAncestorFolders, resolvePath } from '../../workspace/files/paths.ts'
import type { SourceFile } from '../../workspace/files/source-file.ts'
import { getClusterPart } from '../../workspace/snapshot/cluster.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { appliedObjects, type Target } from '../../workspace/targets/target.ts'
import type { Span } from '../../yaml/tree.ts'
import { writeChanges } from '../fix/source-edits/changes.ts'
import { type FileEdit, isEncryptedFile } from '../fix/source-edits/file-edit.ts'
import {
  type LocatedMarker,
  listGeneratedRoles,
  listMarkers,
  rangeInFile,
  rulesOfMarkers,
} from '../markers/generated-roles.ts'
import { editMarkers } from '../markers/marker-edits.ts'

const RULE = 'rbac/missing-permission'

interface RecorderCall {
  file: SourceFile
  span: Span
}

/** Reports missing event recorder permissions once per Go module, at the first recorder call. */
export function findRecorderProblems(snapshot: Snapshot, options: CheckOptions): Problem[] {
  const calls = listFirstCalls(snapshot)
  if (calls.length === 0) return []
  const markers = snapshot.memo(listMarkers).filter(({ marker }) => isEffectiveMarker(marker))
  const requirementsWithoutMarker = withoutGranted(RECORDER_REQUIREMENTS, rulesOfMarkers(markers))
  if (requirementsWithoutMarker.length === 0) return []

  const { roles, missing: missingRequirements } = runSync(
    compareWithRoles(requirementsWithoutMarker, snapshot, options),
  )
  // Without markers and roles, the operator gets its permissions elsewhere.
  if (missingRequirements.length === 0 || markers.length + roles.length === 0) return []
  return calls.map(call => {
    const rules = joinGrantedRules(missingRequirements.map(({ rule }) => rule))
    const edits =
      markers.length > 0 ? editMarkerAndRole(rules, call, markers, snapshot) : editBestRole(rules, roles, snapshot)
    return toProblem(call, missingRequirements, toFixes(rules, edits, snapshot))
  })
}

const callInFile = memoizeByObject((file: SourceFile) => findRecorderCall(file.text()))

/** Finds the first recorder call in each Go module whose controller-runtime version has the new event recorder. */
function listFirstCalls({ files, nameOf }: Snapshot): RecorderCall[] {
  const goFiles = [...files.values()].filter(({ path }) => isGoFile(path) && isGoSource(nameOf(path)))
  const modules = new Map(
    goFiles.filter(({ path }) => isGoModuleFile(path)).map(file => [resolvePath(file.path, '..'), file]),
  )
  const moduleOf = ({ path }: SourceFile) => listAncestorFolders(path).flatMap(folder => modules.get(folder) ?? [])[0]
  const calls = goFiles
    .filter(file => hasNewRecorder(moduleOf(file)?.text() ?? ''))
    .toSorted((a, b) => a.path.localeCompare(b.path))
    .flatMap(file => {
      const span = callInFile(file)
      return span ? { file, span } : []
    })
  return distinctBy(calls, ({ file }) => moduleOf(file)?.path)
}

function withoutGranted(requirements: readonly Requirement[], rules: readonly GrantedRule[]): Requirement[] {
  const isGranted = createGrantTest(rules)
  return requirements.filter(({ rule }) => !isGranted(rule))
}

/**
 * Finds the roles of all workloads, and the requirements that none of them grants with any chart values. The files do not say which
 * workload runs the Go program, so any of them counts.
 */
function* compareWithRoles(requirements: readonly Requirement[], snapshot: Snapshot, options: CheckOptions) {
  const { built, charts, includedCharts } = yield* snapshot.targets()
  const releases = yield* mapTask([...charts, ...includedCharts], chart => chart.deploy(toReleaseOptions(options)))
  const optionalRules = yield* mapTask(releases.filter(mentionsEventsGroup), renderDisabledRules)
  const boundRoles = [...built, ...releases].flatMap(listRolesOfWorkloads)
  const roles = boundRoles.flatMap(({ role, rules }) =>
    [role, ...rules.map(({ from }) => from)].flatMap(source => source ?? []),
  )
  const mayGrantMore =
    boundRoles.some(({ complete }) => !complete) || optionalRules.some(({ hasUnknownRule }) => hasUnknownRule)
  const rules = [...boundRoles.flatMap(listRules), ...optionalRules.flatMap(({ rules }) => rules)]
  return { roles: [...new Set(roles)], missing: mayGrantMore ? [] : withoutGranted(requirements, rules) }
}

const listRules = ({ rules }: GrantedRole): GrantedRule[] => rules.map(({ rule }) => rule)

const mentionsEventsGroup = ({ chart }: ChartTarget): boolean =>
  chart.files.some(file => file.text().includes(EVENTS_GROUP))

/**
 * Returns the workloads' RBAC rules with a chart's toggles enabled. `hasUnknownRule` is true if template code that
 * could not be enabled or rendered mentions the events API group.
 */
function* renderDisabledRules(release: ChartTarget): Task<{ rules: GrantedRule[]; hasUnknownRule: boolean }> {
  const { renderings, unreached } = yield* release.coverKinds(ROLES_AND_BINDINGS)
  const variants = yield* mapTask(renderings, ({ set }) => release.withValues(set))
  const unknownTexts = [
    ...unreached.map(({ file, statement }) => file.text().slice(statement.start, statement.end)),
    ...release.gaps.flatMap(gap => failedTemplateOf(gap) ?? []),
  ]
  return {
    rules: variants.flatMap(listRolesOfWorkloads).flatMap(listRules),
    hasUnknownRule: unknownTexts.some(text => text.includes(EVENTS_GROUP)),
  }
}

/** The roles that are bound to the accounts of workloads. Accounts are matched by name, because files often omit the namespace. */
const listRolesOfWorkloads = memoizeByObject((target: Target): GrantedRole[] => {
  const objects = appliedObjects(target)
  const workloads = objects.flatMap(object => getClusterPart(object).workloads)
  const accounts = new Set(workloads.map(workload => readPodTexts(workload).serviceAccountName))
  const index = indexRbac(objects.filter(({ kind = '' }) => ROLES_AND_BINDINGS.includes(kind)))
  return index.bindings
    .filter(({ model }) => model.subjects.some(({ kind, name }) => kind === 'ServiceAccount' && accounts.has(name)))
    .map(index.roleOf)
})

/**
 * Adds rules to the markers and their generated role. Prefers the role with markers in the calling file, and then the
 * role with the most markers.
 */
function editMarkerAndRole(
  rules: readonly GrantedRule[],
  call: RecorderCall,
  markers: readonly LocatedMarker[],
  snapshot: Snapshot,
): FileEdit[] {
  const generatedRoles = snapshot.memo(listGeneratedRoles).toSorted((a, b) => b.markers.length - a.markers.length)
  const generated =
    generatedRoles.find(({ markers }) => markers.some(({ file }) => file === call.file)) ?? generatedRoles[0]
  if (!generated) return editMarkers(rules, { markers })
  return [...editMarkers(rules, generated), ...editRole(rules, generated.role, snapshot)]
}

const CORE_EVENTS: GrantedRule = { apiGroups: [''], resources: ['events'], verbs: [] }

/**
 * Adds rules to the best editable role. Prefers a role that already covers core events (used by the old recorder), and
 * then the role with the most rules.
 */
function editBestRole(rules: readonly GrantedRule[], roles: readonly IndexedRole[], snapshot: Snapshot): FileEdit[] {
  const hasEvents = (role: IndexedRole) => Number(rulesOnResource(role, CORE_EVENTS).length > 0)
  const ranked = roles.toSorted((a, b) => hasEvents(b) - hasEvents(a) || b.model.rules.length - a.model.rules.length)
  return ranked.map(role => editRole(rules, role, snapshot)).find(({ length }) => length > 0) ?? []
}

const editRole = (rules: readonly GrantedRule[], role: IndexedRole, snapshot: Snapshot): FileEdit[] =>
  listRoleExtensions(role, rules)
    .map(changes => writeChanges(role.object, changes, snapshot))
    .find(edits => edits.length > 0 && !edits.some(({ uri }) => isEncryptedFile(uri, snapshot))) ?? []

function toFixes(rules: readonly GrantedRule[], fileEdits: readonly FileEdit[], { files }: Snapshot): Fix[] {
  const edits = fileEdits.flatMap(({ uri, span, newText }) => {
    const file = files.get(uri)
    return file ? { uri, range: rangeInFile(file, span), newText } : []
  })
  const title = `Grant ${summarizePermissions(rules)}`
  return edits.length > 0 ? [{ title, preferred: true, edits, safe: false, risk: 'grant more' }] : []
}

function toProblem({ file, span }: RecorderCall, missing: readonly Requirement[], fixes: Fix[]): Problem {
  // Describe only the first consequence: if "create" is missing, a missing "patch" makes no further difference.
  const verbs = missing.flatMap(({ rule }) => rule.verbs ?? [])
  const merged = missing.slice(0, 1).map(first => ({ ...first, rule: { ...first.rule, verbs } }))
  return {
    rule: RULE,
    severity: 'warning',
    message: formatMissingRequirements(EVENT_RECORDER, merged),
    uri: file.uri,
    document: 0,
    kind: 'rbac',
    path: '',
    range: rangeInFile(file, span),
    docs: ruleDocsPath(RULE),
    fixes,
  }
}
