/**
 * Runs the rules on the objects that each target builds from a document, and maps the findings back to the source text.
 */

import type { Analyzer } from '../../analyzers/contract/analyzer.ts'
import { resolveServerSettings } from '../../analyzers/contract/context.ts'
import type { Finding } from '../../analyzers/contract/finding.ts'
import { joinShortList } from '../../analyzers/shared/quoting.ts'
import type { CheckOptions } from '../../api/problem.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { findWrittenPlace, type KubernetesObject } from '../../objects/object.ts'
import { applyConfiguredSeverity } from '../../rules/severity.ts'
import { createConditionalTest } from '../../workspace/answers/template-conditions.ts'
import type { FindOld } from '../../workspace/baseline.ts'
import type { BuiltObject } from '../../workspace/built-objects.ts'
import { findRenderedBaseline } from '../../workspace/rendered-baseline.ts'
import { type Cluster, placeInNamespace } from '../../workspace/snapshot/cluster.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import type { SupportedObject } from '../../workspace/snapshot/supported-objects.ts'
import { admittedPolicies, validatePolicies } from '../../workspace/target-selection/admitted.ts'
import { readObjectName } from '../../workspace/targets/resource.ts'
import type { FixPlan } from '../../yaml/change.ts'
import type { YamlDocument } from '../../yaml/document.ts'
import { spanOfPlace } from '../../yaml/locate.ts'
import type { Path, Place } from '../../yaml/path.ts'
import type { ProblemLimit } from './listed-problems.ts'
import {
  type AnalyzerFinding,
  checkPolicy,
  checkWorkload,
  identifyFindingPlace,
  type SourceFinding,
} from './object-findings.ts'
import { isAboutToggleValue, isAboutUnsetValue, withRenderingNote } from './rendered-findings.ts'

interface BuiltSettings extends CheckOptions {
  snapshot: Snapshot
  findOld: FindOld
  limit: ProblemLimit
  /** Returns the source of a built object in the checked document. */
  writtenOf(built: KubernetesObject): SupportedObject | undefined
  /**
   * Called when a rule accesses the cluster, and returns the cluster to use. Undefined while some files are not loaded
   * yet.
   */
  lookUp: ((cluster: Cluster) => Cluster) | undefined
}

/**
 * Checks built objects and returns the findings located in this document. A finding that several overlays share is
 * reported once.
 */
export function* checkBuiltObjects(
  document: YamlDocument,
  builtObjects: readonly BuiltObject[],
  settings: BuiltSettings,
): Task<SourceFinding[]> {
  // A chart's file can also be applied as a plain manifest. Rendered findings have different locations, so the two kinds
  // of build cannot be compared here. `mergeRenderedFindings` merges them later.
  const buildsByObject = Map.groupBy(
    builtObjects,
    ({ object }) => `${object.uri} ${object.index} ${object.path} ${Boolean(object.rendered)}`,
  )
  const findings: SourceFinding[] = []
  for (const builds of buildsByObject.values()) {
    const reportsByBuild = yield* mapTask(builds, function* (build) {
      // Only an object's first build counts toward the limit on problems per document.
      const policy = build === builds[0] ? settings.snapshot.reader.policyOf(build.object) : undefined
      if (policy && settings.limit.isReached()) return []
      const reports = yield* checkBuild(build, settings)
      return (policy ? settings.limit.add(policy, reports) : reports)
        .filter(({ finding }) => !isAboutUnsetValue(finding, build) && !isAboutToggleValue(finding, build))
        .map(report =>
          build.object.rendered ? { ...report, finding: withRenderingNote(report.finding, build) } : report,
        )
        .map(report => toSourceFinding(report, placeInNamespace(build.object, settings.namespace)))
        .filter(({ object }) => object.outer === document)
        .map(report => ({ ...report, build }))
    })
    const reportsOfBuilds = reportsByBuild.flat()
    for (const report of builds[0]?.overlay === undefined
      ? reportsOfBuilds
      : mergeOverlayFindings(reportsOfBuilds, builds, settings.snapshot))
      findings.push(report)
  }
  return findings
}

/**
 * Checks an object that Helm or kustomize may have built, in two passes. The first sees only the object's own chart,
 * overlay or folder. The second adds everything that can be installed next to it, and keeps the findings that persist.
 * So a Role that another chart provides is not reported as missing.
 */
function* checkBuild(build: BuiltObject, settings: BuiltSettings): Task<AnalyzerFinding[]> {
  const { snapshot, lookUp, namespace } = settings
  const object = placeInNamespace(build.object, namespace)
  const workloadFindings = yield* checkBuiltWorkload(object, build, settings)
  const analyzer = snapshot.reader.policyOf(build.object)?.analyzer
  if (!analyzer?.storage) return workloadFindings
  const findOld = chooseBaseline(build, settings)
  let hasReadOtherObjects = false
  const checkInCluster = (cluster: () => Cluster): AnalyzerFinding[] =>
    checkPolicy({ object, analyzer }, settings, {
      findOld,
      isEnabledForCheck: Boolean(build.release?.toggles.length),
      cluster:
        lookUp &&
        (() => {
          hasReadOtherObjects = true
          return lookUp(withAdmitted(cluster(), build.object, analyzer, settings))
        }),
    })
  if (lookUp) yield* validatePolicies(build.targetCluster(), analyzer, resolveServerSettings(settings))
  const firstPassFindings = checkInCluster(build.targetCluster)
  if (!firstPassFindings.some(({ finding }) => applyConfiguredSeverity(finding, settings).length > 0))
    return [...firstPassFindings, ...workloadFindings]
  const places = new Set(firstPassFindings.map(identifyFindingPlace))
  const widerCluster = hasReadOtherObjects ? yield* build.withCharts() : undefined
  const confirmedFindings =
    widerCluster && widerCluster !== build.targetCluster()
      ? checkInCluster(() => widerCluster).filter(report => places.has(identifyFindingPlace(report)))
      : firstPassFindings
  return [...withWrittenNames(confirmedFindings, build, settings), ...workloadFindings]
}

/** The earlier version of a chart is rendered. The other objects of an overlay are compared as written, by the caller. */
function chooseBaseline(build: BuiltObject, settings: BuiltSettings): FindOld | undefined {
  const { findOld, snapshot } = settings
  if (build.overlay === undefined) return findOld
  return build.object.rendered && findRenderedBaseline(build, findOld, snapshot, settings)
}

/**
 * Checks a workload in its shared cluster. A permission is only missing if no chart of the repository grants it either. A
 * workload under a condition of an unrendered template is checked alone.
 */
function* checkBuiltWorkload(
  object: KubernetesObject,
  build: BuiltObject,
  settings: BuiltSettings,
): Task<AnalyzerFinding[]> {
  const lookUp = settings.snapshot.memo(createConditionalTest)(object) ? undefined : settings.lookUp
  const checkInCluster = (cluster: () => Cluster) =>
    checkWorkload(object, settings, { cluster: lookUp && (() => lookUp(cluster())) })
  const reports = checkInCluster(build.shared)
  if (!reports.some(({ finding }) => finding.missingRequests)) return reports
  const widerCluster = yield* build.withCharts()
  const confirmedPlaces = new Set(checkInCluster(() => widerCluster).map(identifyFindingPlace))
  return reports.filter(report => !report.finding.missingRequests || confirmedPlaces.has(identifyFindingPlace(report)))
}

/**
 * Removes rejected and replaced policies from the cluster, so that rules see the same policies as queries. If the
 * checked object is itself rejected or replaced, the cluster is returned unfiltered.
 */
function withAdmitted(cluster: Cluster, object: KubernetesObject, analyzer: Analyzer, settings: CheckOptions): Cluster {
  const { accepted, leftOut } = admittedPolicies(cluster, analyzer, resolveServerSettings(settings))
  return leftOut.size === 0 || leftOut.has(object) ? cluster : accepted
}

/**
 * Restores source names in the findings of an object that kustomize renamed, because messages and fixes must use the
 * names in the files. Rechecks the object as written and substitutes the matching findings.
 */
function withWrittenNames(reports: AnalyzerFinding[], build: BuiltObject, settings: BuiltSettings): AnalyzerFinding[] {
  const sourcePolicy =
    build.overlay === undefined || build.object.rendered ? undefined : settings.writtenOf(build.object)
  if (!sourcePolicy || readObjectName(sourcePolicy.object).name === readObjectName(build.object).name) return reports
  const { lookUp, snapshot } = settings
  const sourceReports = checkPolicy(sourcePolicy, settings, { cluster: lookUp && (() => lookUp(snapshot.written())) })
  const byPlace = Map.groupBy(sourceReports, identifyFindingPlace)
  return reports.map(report => {
    const isPatched = findWrittenPlace(build.object, report.finding.at).object !== build.object
    const sourceReport = isPatched ? undefined : byPlace.get(identifyFindingPlace(report))?.shift()
    return sourceReport && (!build.object.patches?.length || sourceReport.finding.severity === report.finding.severity)
      ? sourceReport
      : report
  })
}

/**
 * Maps a finding from a built object to the file, patch or template in which the field is written. Keeps only the fixes
 * that apply to unpatched fields in the object's own file.
 */
function toSourceFinding(report: AnalyzerFinding, builtObject: KubernetesObject): SourceFinding {
  const { finding } = report
  if (finding.object) return { ...report, object: finding.object }
  const isPatchedOrRendered = (object: KubernetesObject | undefined) => object?.patches ?? object?.rendered
  if (!isPatchedOrRendered(builtObject) && !finding.related?.some(({ object }) => isPatchedOrRendered(object)))
    return { ...report, object: builtObject }
  const { object, at } = findReportedPlace(builtObject, finding.at)
  const related = finding.related?.map(relatedPlace => {
    const source = findWrittenPlace(relatedPlace.object ?? builtObject, relatedPlace.at)
    return { at: source.at, message: relatedPlace.message, ...(source.object !== object && { object: source.object }) }
  })
  const fixes = object === builtObject ? finding.fixes?.filter(fix => isInFile(fix, builtObject)) : []
  return {
    ...report,
    object,
    isRendered: builtObject.rendered !== undefined,
    finding: { ...finding, at, related, fixes },
  }
}

/**
 * Finds the source of a place, in a document that is checked with this object. Those are the documents that print its
 * lines. So if a helper prints only a part of a line, the place is the line that calls the helper.
 */
function findReportedPlace(builtObject: KubernetesObject, at: Place): { object: KubernetesObject; at: Place } {
  const { rendered, document } = builtObject
  const source = findWrittenPlace(builtObject, at)
  if (!rendered || rendered.documents().has(source.object.outer)) return source
  const { start } = at.span ?? spanOfPlace(document.root, at)
  const lineStart = document.text.lastIndexOf('\n', start) + 1
  const lineEnd = document.text.indexOf('\n', start)
  const span = { start: lineStart, end: lineEnd < 0 ? document.text.length : lineEnd }
  return findWrittenPlace(builtObject, { ...at, span })
}

/** Checks whether a fix only changes values that no patch has written or moved. */
function isInFile({ changes }: FixPlan, { patches = [], path: objectPath }: KubernetesObject): boolean {
  const overlap = (a: Path, b: Path) => a.every((step, i) => i >= b.length || step === b[i])
  const paths = changes.flatMap(change => {
    const path = change.op === 'insert' ? [...change.path, change.key] : change.path
    return 'to' in change && typeof change.to !== 'string' ? [path, change.to] : [path]
  })
  return paths.every(path => !patches.some(patch => overlap(patch.path, path.slice(objectPath.length))))
}

type OverlayFinding = SourceFinding & { build: BuiltObject }

/**
 * Deduplicates the findings of an object that several overlays build. If only some overlays have the problem, the
 * message names them. A fix is only kept if it is identical in all affected overlays.
 */
function mergeOverlayFindings(
  reports: readonly OverlayFinding[],
  builds: readonly BuiltObject[],
  snapshot: Snapshot,
): SourceFinding[] {
  const overlayNames = [...new Set(builds.map(({ overlay }) => snapshot.nameOf(overlay ?? '')))]
  const formatNames = (affectedOverlays: readonly string[]) => joinShortList(affectedOverlays, 'and', name => name)
  return [
    ...Map.groupBy(reports, report => `${identifyFindingPlace(report)} ${report.finding.severity}`).values(),
  ].flatMap(sameReports => {
    const reportsByBuild = [...Map.groupBy(sameReports, ({ build }) => build).values()]
    const affectedOverlays = [...new Set(sameReports.map(({ build }) => snapshot.nameOf(build.overlay ?? '')))]
    const others = overlayNames.filter(name => !affectedOverlays.includes(name))
    const note = others.length > 0 ? ` In ${formatNames(affectedOverlays)}, but not in ${formatNames(others)}.` : ''
    const hasUnknownChange = sameReports.every(({ build }) => build.object.changedBy !== undefined)
    return (reportsByBuild[0] ?? []).map(({ build, ...report }, i) => {
      const isCommon = (fix: FixPlan) =>
        reportsByBuild.every(others =>
          others[i]?.finding.fixes?.some(otherFix => JSON.stringify(otherFix) === JSON.stringify(fix)),
        )
      const { message, fixes } = report.finding
      const finding = {
        ...report.finding,
        message: message + note,
        fixes: reportsByBuild.length > 1 ? fixes?.filter(isCommon) : fixes,
      }
      return { ...report, finding: hasUnknownChange ? withUnknownChange(finding) : finding }
    })
  })
}

/**
 * Downgrades a validation error to a warning. A base can have a placeholder such as "cidr: PATCH_ME", which the
 * overlays may replace in a way that Whichrule cannot evaluate.
 */
const withUnknownChange = (finding: Finding): Finding =>
  finding.rule === 'apiserver/invalid'
    ? { ...finding, severity: 'warning', message: `${finding.message} The overlays may replace this.` }
    : finding
