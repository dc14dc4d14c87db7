/**
 * Reports YAML that is out of sync with kubebuilder markers: a generated role that grants more than its markers, or a
 * chart that grants less than the generated role.
 */

import type { Finding } from '../../analyzers/contract/finding.ts'
import { listRoleExtensions } from '../../analyzers/rbac/allow/extend-role.ts'
import { joinGrantedRules } from '../../analyzers/rbac/analysis/join-rules.ts'
import { isEffectiveMarker } from '../../analyzers/rbac/analysis/markers/parse.ts'
import {
  createGrantTest,
  splitGrantedRule,
  splitGrantedRules,
  summarizePermissions,
  withoutResourceNames,
} from '../../analyzers/rbac/analysis/markers/permissions.ts'
import type { IndexedRole } from '../../analyzers/rbac/model/model.ts'
import type { CheckOptions } from '../../api/problem.ts'
import type { GrantedRule } from '../../api/request.ts'
import { memoize } from '../../base/memoize.ts'
import { mapTask, onceTask, type Task } from '../../base/task.ts'
import { findNearestWord } from '../../kubernetes/nearest.ts'
import { isBuiltInGroup, resourcesInGroup } from '../../kubernetes/resources.ts'
import { findWrittenPlace, type KubernetesObject } from '../../objects/object.ts'
import { createTextObject } from '../../objects/text-object.ts'
import { resolvePath } from '../../workspace/files/paths.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import type { StreamDocument, YamlDocument } from '../../yaml/document.ts'
import { lineStart } from '../../yaml/edit/lines.ts'
import { atEntry, atKey } from '../../yaml/path.ts'
import { writeChanges } from '../fix/source-edits/changes.ts'
import type { FileEdit } from '../fix/source-edits/file-edit.ts'
import { type ChartCopy, findChartCopies, findMissingInCharts } from '../markers/chart-copy.ts'
import { listGeneratedRoles, listMarkers, rulesOfMarkers } from '../markers/generated-roles.ts'
import { createMarkerFaultTest } from './go-problems.ts'
import type { RuleRunner } from './rule-runner.ts'

interface RoleFinding {
  object: KubernetesObject
  finding: Finding
}

/**
 * Compares a document with the kubebuilder RBAC markers. Reports rules of a generated role that have no marker, and a
 * chart that grants less than the generated role.
 */
export function* findingsFromMarkers(
  uri: string,
  document: StreamDocument,
  snapshot: Snapshot,
  options: CheckOptions,
  { runRule, runTask }: RuleRunner,
): Task<RoleFinding[]> {
  const generatedRoles = snapshot.memo(listGeneratedRoles)
  const roleFindings = generatedRoles
    .filter(({ role }) => role.object.outer === document.document)
    .flatMap(({ role }) => runRule('rbac/generated-role-outdated', () => findUnmarkedRules(role, snapshot)))
  if (generatedRoles.length === 0 || !snapshot.project().charts.isOfChart(resolvePath(uri))) return roleFindings
  const host = createTextObject(uri, document)
  const drifts = (yield* runTask('rbac/chart-lacks-permission', snapshot.memo(createDriftFinder)(options))).filter(
    drift => drift.document === document.document,
  )
  return [...roleFindings, ...drifts.map(({ finding }) => ({ object: host, finding }))]
}

/**
 * Finds the permissions of a generated role that no marker has. Any marker counts here, because it is not certain which
 * files controller-gen reads for a role.
 */
function findUnmarkedRules(role: IndexedRole, snapshot: Snapshot): RoleFinding[] {
  const markers = snapshot.memo(listMarkers).filter(({ marker }) => isEffectiveMarker(marker))
  const isMarked = createGrantTest(rulesOfMarkers(markers))
  const findings = role.model.rules.flatMap((rule): Finding[] => {
    const unmarked = splitGrantedRule(rule).filter(permission => !isMarked(permission))
    if (unmarked.length === 0) return []
    const message = `No marker gives ${summarizePermissions(unmarked)}, so controller-gen removes it at its next run. To keep it, add a marker.`
    return [{ rule: 'rbac/generated-role-outdated', severity: 'warning', message, at: atEntry(rule.path) }]
  })
  return findings.map((finding, i) => ({ object: role.object, finding: { ...finding, isFallback: i > 0 } }))
}

interface Drift {
  document: YamlDocument
  /** The finding's spans are relative to `document`. */
  finding: Finding
}

/**
 * Returns a cached search for charts that grant less than the generated roles. Call it through `snapshot.memo`, because
 * every chart document needs the same result.
 */
function createDriftFinder(snapshot: Snapshot): (options: CheckOptions) => Task<Drift[]> {
  const search = memoize((kubernetesVersion: string | undefined) =>
    onceTask(function* () {
      const options = kubernetesVersion === undefined ? {} : { kubernetesVersion }
      const isFromFaultyMarker = createMarkerFaultTest(snapshot, options)
      const drifts = yield* mapTask(yield* findChartCopies(snapshot, options), function* (copy) {
        const missing = yield* findMissingInCharts(copy, snapshot, options)
        return describeDrift(
          copy,
          missing.filter(permission => !isFromFaultyMarker(permission) && !hasMisspelledResource(permission)),
          snapshot,
        )
      })
      return drifts.flat()
    }),
  )
  return ({ kubernetesVersion }) => search(kubernetesVersion)()
}

/** Whether a permission for one resource has a typo of a built-in one, so that no request needs it. */
function hasMisspelledResource({ apiGroups: [group] = [], resources: [resource] = [] }: GrantedRule): boolean {
  if (group === undefined || resource === undefined || !isBuiltInGroup(group)) return false
  const names = resourcesInGroup(group).map(known => known.resource)
  return !names.includes(resource) && !resource.includes('/') && findNearestWord(resource, names) !== undefined
}

/**
 * Creates the finding for permissions that a chart lacks. It is placed on the chart's role that is most similar to the
 * generated role, or in the named template that renders that role's rules.
 */
function describeDrift(
  { generated, release, roles }: ChartCopy,
  missing: readonly GrantedRule[],
  snapshot: Snapshot,
): Drift[] {
  const isInGenerated = createGrantTest(generated.role.model.rules.map(withoutResourceNames))
  const countSharedPermissions = ({ model }: IndexedRole) =>
    splitGrantedRules(model.rules.map(withoutResourceNames)).filter(isInGenerated).length
  const [role] = roles.toSorted((a, b) => countSharedPermissions(b) - countSharedPermissions(a))
  if (!role || missing.length === 0) return []
  const alternativeEdits = listRoleExtensions(role, joinGrantedRules(missing)).map(changes =>
    writeChanges(role.object, changes, snapshot),
  )
  const edits = alternativeEdits.find(({ length }) => length > 0) ?? []
  const { object, at } = findWrittenPlace(role.object, atKey([...role.model.path, 'rules']))
  const place = placeInDocument(edits, snapshot) ?? { document: object.outer, span: at.span, edits: [] }
  const permissionsText = summarizePermissions(missing)
  const origin = snapshot.nameOf(resolvePath(generated.role.object.uri))
  const finding: Finding = {
    rule: 'rbac/chart-lacks-permission',
    severity: 'information',
    message: `Chart ${release.chart.name} does not grant ${permissionsText}, which the operator has in ${origin}. A request that needs this gets a 403.`,
    at: {
      path: [],
      part: 'value',
      span: (place.document === object.outer ? at.span : place.span) ?? { start: 0, end: 0 },
    },
    fixes:
      place.edits.length > 0
        ? [{ title: `Add ${permissionsText}`, preferred: true, changes: [], edits: place.edits }]
        : [],
  }
  return [{ document: place.document, finding }]
}

/**
 * Converts file edits to document-relative edits, with a span on the line of the first edit. Returns undefined unless
 * all edits are in one document.
 */
function placeInDocument(edits: readonly FileEdit[], { files }: Snapshot) {
  const [first] = edits
  const documentAt = ({ uri, span }: FileEdit) =>
    files
      .get(uri)
      ?.stream()
      .documents.findLast(({ offset }) => offset <= span.start)
  const host = first && documentAt(first)
  if (!host || edits.some(edit => documentAt(edit) !== host)) return undefined
  const { document, offset } = host
  const start = first.span.start - offset
  return {
    document,
    span: { start: lineStart(document.text, start), end: start },
    edits: edits.map(({ span, newText }) => ({
      span: { start: span.start - offset, end: span.end - offset },
      newText,
    })),
  }
}
