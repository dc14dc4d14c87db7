/** Runs the rules on what each deployment builds from a document, and leads their findings back to its text. */

import type { Analyzer } from '../../analyzers/analyzer.ts'
import type { Finding } from '../../analyzers/finding.ts'
import { joined } from '../../analyzers/quoting.ts'
import type { CheckOptions } from '../../api/problem.ts'
import { groupBy } from '../../base/group-by.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { type KubernetesObject, sourceOf } from '../../objects/object.ts'
import { withSeverity } from '../../rules/severity.ts'
import type { FindOld } from '../../workspace/baseline.ts'
import type { BuiltObject } from '../../workspace/built-objects.ts'
import { admittedPolicies, serverSettingsOf, validatePolicies } from '../../workspace/choice/admitted.ts'
import { type Cluster, inNamespace } from '../../workspace/cluster.ts'
import { nameOf } from '../../workspace/kustomize/resource.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { SupportedObject } from '../../workspace/supported-objects.ts'
import type { FixPlan } from '../../yaml/change.ts'
import type { YamlDocument } from '../../yaml/document.ts'
import type { Path } from '../../yaml/path.ts'
import type { ProblemLimit } from './listed-problems.ts'
import {
  type AnalyzerFinding,
  placeKeyOf,
  policyFindings,
  type SourceFinding,
  workloadFindings,
} from './object-findings.ts'
import { inOutput, isAboutUnsetValue } from './rendered-findings.ts'

export interface BuiltSettings extends CheckOptions {
  snapshot: Snapshot
  findOld: FindOld
  limit: ProblemLimit
  /** A built object as it is written in the document that is checked. */
  writtenOf(built: KubernetesObject): SupportedObject | undefined
  /** Returns the cluster that a rule asks for; absent while some files are not known yet. */
  lookUp: ((cluster: Cluster) => Cluster) | undefined
}

/** The findings whose place is in this document. One that several overlays have is listed once. */
export function* builtFindings(
  document: YamlDocument,
  built: readonly BuiltObject[],
  settings: BuiltSettings,
): Task<SourceFinding[]> {
  const byObject = groupBy(built, ({ object }) => `${object.uri} ${object.index} ${object.path}`)
  const found: SourceFinding[] = []
  for (const builds of byObject.values()) {
    const each = yield* mapTask(builds, function* (build) {
      const policy = build === builds[0] ? settings.snapshot.reader.policyOf(build.object) : undefined
      if (policy && settings.limit.isReached()) return []
      const own = yield* findingsOf(build, settings)
      return (policy ? settings.limit.add(policy, own) : own)
        .filter(({ finding }) => !isAboutUnsetValue(finding, build))
        .map(one => (build.object.rendered ? { ...one, finding: inOutput(one.finding, build) } : one))
        .map(one => toSource(one, inNamespace(build.object, settings.namespace)))
        .filter(({ object }) => object.outer === document)
        .map(one => ({ ...one, build }))
    })
    const all = each.flat()
    for (const one of builds[0]?.overlay === undefined ? all : mergeOverlays(all, builds, settings.snapshot))
      found.push(one)
  }
  return found
}

/** Only the object's own deployment can contradict it, and only what all that can share its cluster lack is missing. */
function* findingsOf(build: BuiltObject, settings: BuiltSettings): Task<AnalyzerFinding[]> {
  const { snapshot, lookUp, namespace } = settings
  const object = inNamespace(build.object, namespace)
  const ofWorkload = workloadFindings(object, settings, { cluster: lookUp && (() => lookUp(build.shared())) })
  const analyzer = snapshot.reader.policyOf(build.object)?.analyzer
  if (!analyzer?.applyDefaults) return ofWorkload
  // The earlier version of an object is not built, so it is only compared with one that is not either.
  const findOld = build.overlay === undefined ? settings.findOld : undefined
  let hasLookedUp = false
  const findIn = (cluster: () => Cluster): AnalyzerFinding[] =>
    policyFindings({ object, analyzer }, settings, {
      findOld,
      cluster:
        lookUp &&
        (() => {
          hasLookedUp = true
          return lookUp(withAdmitted(cluster(), build.object, analyzer, settings))
        }),
    })
  if (lookUp) yield* validatePolicies(build.own(), analyzer, serverSettingsOf(settings))
  const own = findIn(build.own)
  if (!own.some(({ finding }) => withSeverity(finding, settings).length > 0)) return [...own, ...ofWorkload]
  const places = new Set(own.map(placeKeyOf))
  const wider = hasLookedUp ? yield* build.withCharts() : undefined
  const found = wider && wider !== build.own() ? findIn(() => wider).filter(one => places.has(placeKeyOf(one))) : own
  return [...withWrittenNames(found, build, settings), ...ofWorkload]
}

/** Rules see the policies that answers see. One that is rejected or replaced itself is still checked, next to all others. */
function withAdmitted(cluster: Cluster, object: KubernetesObject, analyzer: Analyzer, settings: CheckOptions): Cluster {
  const { accepted, leftOut } = admittedPolicies(cluster, analyzer, serverSettingsOf(settings))
  return leftOut.size === 0 || leftOut.has(object) ? cluster : accepted
}

/** If kustomize renames objects, messages and fixes still need the names in the files. */
function withWrittenNames(found: AnalyzerFinding[], build: BuiltObject, settings: BuiltSettings): AnalyzerFinding[] {
  const written = build.overlay === undefined || build.object.rendered ? undefined : settings.writtenOf(build.object)
  if (!written || nameOf(written.object).name === nameOf(build.object).name) return found
  const { lookUp, snapshot } = settings
  const all = policyFindings(written, settings, { cluster: lookUp && (() => lookUp(snapshot.written())) })
  const byPlace = groupBy(all, placeKeyOf)
  return found.map(one => {
    const isPatched = sourceOf(build.object, one.finding.at).object !== build.object
    const same = isPatched ? undefined : byPlace.get(placeKeyOf(one))?.shift()
    return same && (!build.object.patches?.length || same.finding.severity === one.finding.severity) ? same : one
  })
}

function toSource(found: AnalyzerFinding, built: KubernetesObject): SourceFinding {
  const { finding } = found
  const isMoved = (object: KubernetesObject | undefined) => object?.patches ?? object?.rendered
  if (!isMoved(built) && !finding.related?.some(({ object }) => isMoved(object))) return { ...found, object: built }
  const { object, at } = sourceOf(built, finding.at)
  const related = finding.related?.map(one => {
    const source = sourceOf(one.object ?? built, one.at)
    return { at: source.at, message: one.message, ...(source.object !== object && { object: source.object }) }
  })
  const fixes = object === built ? finding.fixes?.filter(fix => isInFile(fix, built)) : []
  return { ...found, object, isRendered: built.rendered !== undefined, finding: { ...finding, at, related, fixes } }
}

/** Whether a fix only changes values that no patch has written or moved. */
function isInFile({ changes }: FixPlan, { patches = [], path: own }: KubernetesObject): boolean {
  const overlap = (a: Path, b: Path) => a.every((step, i) => i >= b.length || step === b[i])
  const paths = changes.flatMap(change => {
    const path = change.op === 'insert' ? [...change.path, change.key] : change.path
    return 'to' in change && typeof change.to !== 'string' ? [path, change.to] : [path]
  })
  return paths.every(path => !patches.some(patch => overlap(patch.path, path.slice(own.length))))
}

type OverlayFinding = SourceFinding & { build: BuiltObject }

function mergeOverlays(
  all: readonly OverlayFinding[],
  builds: readonly BuiltObject[],
  snapshot: Snapshot,
): SourceFinding[] {
  const overlays = new Set(builds.map(({ overlay }) => overlay))
  return [...groupBy(all, one => `${placeKeyOf(one)} ${one.finding.severity}`).values()].flatMap(same => {
    const byBuild = [...groupBy(same, ({ build }) => build).values()]
    const names = [...new Set(same.map(({ build }) => snapshot.nameOf(build.overlay ?? '')))]
    const note = names.length < overlays.size ? ` Only in ${joined(names, 'and', name => name)}.` : ''
    const isUnknown = same.every(({ build }) => build.object.changedBy !== undefined)
    return (byBuild[0] ?? []).map(({ build, ...one }, i) => {
      const isCommon = (fix: FixPlan) =>
        byBuild.every(others => others[i]?.finding.fixes?.some(other => JSON.stringify(other) === JSON.stringify(fix)))
      const { message, fixes } = one.finding
      const finding = {
        ...one.finding,
        message: message + note,
        fixes: byBuild.length > 1 ? fixes?.filter(isCommon) : fixes,
      }
      return { ...one, finding: isUnknown ? withUnknownChange(finding) : finding }
    })
  })
}

/** A base can have a placeholder such as "cidr: PATCH_ME", and the overlays a change that only kustomize knows. */
const withUnknownChange = (finding: Finding): Finding =>
  finding.rule === 'apiserver/invalid'
    ? { ...finding, severity: 'warning', message: `${finding.message} The overlays may replace this.` }
    : finding
