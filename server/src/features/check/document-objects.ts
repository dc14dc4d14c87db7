/**
 * Checks the objects of one document as each target builds them. Objects that no target builds are checked as written:
 * audit policies, patches, and objects embedded in strings.
 */

import { objectsOfDocument } from '../../analyzers/objects.ts'
import { once } from '../../base/memoize.ts'
import { flatMapTask, type Task } from '../../base/task.ts'
import { mayHaveWorkloads } from '../../cluster/pod-places.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createBaseline, type FindOld } from '../../workspace/baseline.ts'
import { type BuiltObject, findBuiltObjects } from '../../workspace/built-objects.ts'
import type { Cluster } from '../../workspace/snapshot/cluster.ts'
import type { SupportedObject } from '../../workspace/snapshot/supported-objects.ts'
import type { StreamDocument } from '../../yaml/document.ts'
import { checkBuiltObjects } from './built-findings.ts'
import { isMissingInMergedFile, withConditionNote } from './chart-files.ts'
import type { CheckSettings } from './check-settings.ts'
import { createProblemLimit, type ProblemLimit } from './listed-problems.ts'
import {
  type AnalyzerFinding,
  checkPolicy,
  checkWorkload,
  identifyFindingPlace,
  type SourceFinding,
} from './object-findings.ts'
import { withoutAcceptedOutput } from './overruled-findings.ts'
import { addSwitchedFindings, isForOtherVersions, mergeRenderedFindings } from './rendered-findings.ts'

/** The context that is shared while one document is checked. */
interface DocumentCheck {
  settings: CheckSettings
  findOld: FindOld
  limit: ProblemLimit
  /** The document's built objects (from kustomize or plain files), keyed by their path in the document. */
  buildsByPath: ReadonlyMap<string, BuiltObject>
  /** Returns a cluster of all objects as written. Undefined while some files are not loaded. */
  writtenCluster: (() => Cluster) | undefined
}

/**
 * Checks the objects of a document twice: as they are written, and as overlays and charts build them. A problem that
 * both checks find is reported once.
 */
export function* checkObjectsOfDocument(
  uri: string,
  document: StreamDocument,
  policies: readonly SupportedObject[],
  settings: CheckSettings,
): Task<SourceFinding[]> {
  const { snapshot, isIncomplete, onCrossDocumentRead, findOld = createBaseline(settings.baseline) } = settings
  const source = snapshot?.sourceDocument(uri, document.document)
  const allBuilds = snapshot && source ? yield* findBuiltObjects(snapshot, source, settings) : []
  const builtObjects = allBuilds.filter(({ release }) => !release?.isAlone)
  const file = snapshot?.files.get(uri)
  const chartFile = file && snapshot?.project().charts.isOfChart(file.path) ? file : undefined
  // Editing the values or an overlay can change these problems, even if the template currently renders nothing.
  if (chartFile || builtObjects.some(({ overlay }) => overlay !== undefined)) onCrossDocumentRead?.()

  const lookUp = snapshot && !isIncomplete ? (cluster: Cluster) => lookUpCluster(cluster, settings) : undefined
  const limit = createProblemLimit(settings)
  const builtSettings = snapshot && {
    ...settings,
    snapshot,
    findOld,
    limit,
    lookUp,
    writtenOf: createWrittenFinder(policies, document),
  }
  const builtFindings = builtSettings ? yield* checkBuiltObjects(document.document, builtObjects, builtSettings) : []

  const buildsByPath = indexBuilds(builtObjects, document)
  const writtenCluster = snapshot && lookUp && (() => lookUp(snapshot.written()))
  const check = { settings, findOld, limit, buildsByPath, writtenCluster }
  const { reports, superseded: supersededKeys } = yield* checkAsWritten(policies, check)
  const renderedFindings = builtFindings.filter(({ isRendered }) => isRendered)
  const textFindings = [
    ...reports.filter(report => !(chartFile && isForOtherVersions(report, chartFile))),
    ...builtFindings.filter(
      report => !report.isRendered && (supersededKeys.size === 0 || !supersededKeys.has(identifyFindingPlace(report))),
    ),
    ...(buildsByPath.size === 0 ? checkUnbuiltWorkloads(uri, document, settings) : []),
  ]
    .filter(report => !(snapshot && file && isMissingInMergedFile(report, file, snapshot)))
    .map(report => (chartFile ? withConditionNote(report, renderedFindings, chartFile) : report))

  const renderedObjects = builtObjects.filter(({ object }) => object.rendered)
  const switchedObjects = allBuilds.filter(({ release }) => release?.isAlone)
  if (!builtSettings || renderedObjects.length + switchedObjects.length === 0) return textFindings
  const checkAlone = (builds: readonly BuiltObject[]) =>
    checkBuiltObjects(document.document, builds, {
      ...builtSettings,
      lookUp: undefined,
      limit: createProblemLimit(settings),
    })
  const switchedFindings = yield* checkAlone(switchedObjects)
  // Check the rendered objects again without their cluster, to see which findings other objects resolve or change.
  const standaloneFindings =
    textFindings.length + switchedFindings.length === 0 ? [] : yield* checkAlone(renderedObjects)
  // The earlier version of a chart cannot always be rendered, so the output does not overrule a rejected change of the text.
  const changeFindings = policies.flatMap(policy =>
    textFindings.length > 0 && findOld(policy.object, policy.analyzer) ? compareWithBaseline(policy, check).added : [],
  )
  const outputFindings = [...renderedFindings, ...standaloneFindings, ...switchedFindings, ...changeFindings]
  const keptFindings = withoutAcceptedOutput(textFindings, outputFindings, document.document, allBuilds)
  const findings =
    renderedObjects.length === 0
      ? keptFindings
      : mergeRenderedFindings(keptFindings, renderedFindings, standaloneFindings)
  return addSwitchedFindings(findings, switchedFindings, standaloneFindings)
}

/**
 * Returns the cluster for a rule and records the dependency, so that the editor rechecks the document when other
 * objects change.
 */
function lookUpCluster(cluster: Cluster, { onCrossDocumentRead, namespace }: CheckSettings): Cluster {
  onCrossDocumentRead?.()
  return namespace === undefined ? cluster : cluster.appliedTo(namespace)
}

/** Returns a function that finds the policy of this document from which an object is built. */
function createWrittenFinder(policies: readonly SupportedObject[], { document }: StreamDocument) {
  const byPath = once(
    () => new Map(policies.map(policy => [`${policy.object.outerPath} ${policy.object.path}`, policy])),
  )
  return ({ outer, path }: KubernetesObject) => (outer === document ? byPath().get(` ${path}`) : undefined)
}

const indexBuilds = (built: readonly BuiltObject[], { document }: StreamDocument): Map<string, BuiltObject> =>
  new Map(
    built
      .filter(({ object }) => object.outer === document && !object.rendered)
      .map(build => [build.object.path.join(), build]),
  )

/**
 * Checks the objects of a document without building them. `superseded` has the keys of the built objects' findings that
 * these reports replace (see `identifyFindingPlace`).
 */
function* checkAsWritten(policies: readonly SupportedObject[], check: DocumentCheck) {
  const { settings, findOld, limit, buildsByPath, writtenCluster } = check
  const superseded = new Set<string>()
  const reports = yield* flatMapTask(policies, (policy): SourceFinding[] => {
    const { object, analyzer } = policy
    const isApiObject = analyzer.storage !== undefined && object.outerPath.length === 0
    const build = isApiObject ? buildsByPath.get(object.path.join()) : undefined
    const attachObject = (findings: readonly AnalyzerFinding[]) => findings.map(report => ({ ...report, object }))
    if (!build) {
      // An API object without a build is a patch or a template, so it belongs to no cluster.
      const cluster = isApiObject ? undefined : writtenCluster
      return limit.isReached()
        ? []
        : attachObject(limit.add(policy, checkPolicy(policy, settings, { cluster, findOld })))
    }
    // `checkBuiltObjects` checks this object, but does not compare an overlay's objects with their previous version.
    if (build.overlay === undefined || !findOld(object, analyzer)) return []
    const { added: addedFindings, removed: removedPlaces } = compareWithBaseline(policy, check)
    for (const place of removedPlaces) superseded.add(place)
    return attachObject(addedFindings)
  })
  // A patch is also checked as part of the patched object. Prefer the findings in the patch itself, because only those
  // have fixes.
  for (const report of reports) if (report.object.outerPath.length === 0) superseded.add(identifyFindingPlace(report))
  return { reports, superseded }
}

/**
 * Returns the findings that appear or disappear when an object is checked against the baseline. The baseline is not
 * built with kustomize, so this uses the object as written.
 */
function compareWithBaseline(policy: SupportedObject, { settings, findOld, writtenCluster: cluster }: DocumentCheck) {
  const withBaseline = checkPolicy(policy, settings, { cluster, findOld })
  const placesWith = new Set(withBaseline.map(identifyFindingPlace))
  const placesWithout = new Set(checkPolicy(policy, settings, { cluster }).map(identifyFindingPlace))
  return {
    added: withBaseline.filter(report => !placesWithout.has(identifyFindingPlace(report))),
    removed: [...placesWithout].filter(place => !placesWith.has(place)),
  }
}

function checkUnbuiltWorkloads(uri: string, document: StreamDocument, settings: CheckSettings): SourceFinding[] {
  const objects = mayHaveWorkloads(document.document.text) ? objectsOfDocument(uri, document) : []
  return objects.flatMap(object => checkWorkload(object, settings, {}).map(report => ({ ...report, object })))
}
