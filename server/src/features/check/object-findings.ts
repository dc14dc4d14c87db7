import type { Analyzer } from '../../analyzers/contract/analyzer.ts'
import { type CheckContext, resolveServerSettings, runUnguarded } from '../../analyzers/contract/context.ts'
import type { DeployedObjects } from '../../analyzers/contract/deployed-objects.ts'
import type { Finding } from '../../analyzers/contract/finding.ts'
import { analyzers } from '../../analyzers/index.ts'
import type { CheckOptions } from '../../api/problem.ts'
import { prefilter } from '../../base/prefilter.ts'
import { type Chart, readChartObject } from '../../cluster/chart.ts'
import { formatMinors, listMinors, type Minor, resolveVersionRange } from '../../kubernetes/version.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { documentAsObject } from '../../objects/whole-object.ts'
import { createFileLookups } from '../../workspace/answers/names-in-files.ts'
import type { FindOld } from '../../workspace/baseline.ts'
import { listScriptsAround, nameInWorkTree } from '../../workspace/files/named-by-script.ts'
import { resolvePath } from '../../workspace/files/paths.ts'
import { isReplacedIn } from '../../workspace/files/script-commands.ts'
import { type Cluster, getClusterPart } from '../../workspace/snapshot/cluster.ts'
import { listWordsOfScripts } from '../../workspace/snapshot/replaced-words.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import type { SupportedObject } from '../../workspace/snapshot/supported-objects.ts'
import { createTogetherTest } from '../../workspace/snapshot/together.ts'
import { admittedPolicies } from '../../workspace/target-selection/admitted.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { withAssumedVersion } from './assumed-version.ts'
import type { CheckSettings } from './check-settings.ts'
import { withoutDuplicatingFixes } from './misspelled-keys.ts'
import { withoutTemplateArtifacts } from './template-findings.ts'

/** A finding with the analyzer that reported it. */
export interface AnalyzerFinding {
  analyzer: Analyzer
  finding: Finding
  /** The affected Kubernetes versions. Undefined if all checked versions are affected. */
  versions?: string | undefined
}

/** A finding that is mapped to its source location. */
export interface SourceFinding extends AnalyzerFinding {
  object: KubernetesObject
  /** True if the finding comes from rendered template output. */
  isRendered?: boolean
}

/** The context in which an object is checked. */
interface Surroundings {
  /** Called when a rule asks for other objects; absent if they are not known. */
  cluster?: (() => Cluster) | undefined
  findOld?: FindOld | undefined
  isEnabledForCheck?: boolean
}

/** Runs an analyzer's rules on an object, for every Kubernetes version in the configured range. */
export function checkPolicy(
  { object, analyzer }: SupportedObject,
  options: CheckOptions & Pick<CheckSettings, 'snapshot' | 'runRule'>,
  { cluster, findOld, isEnabledForCheck }: Surroundings,
): AnalyzerFinding[] {
  const { kubernetesVersion, snapshot, runRule } = options
  const { gates, bucketPermission } = resolveServerSettings(options)
  // Skip the built-in objects of a live cluster, such as the default ClusterRoles.
  if (object.isFromLiveCluster && analyzer.storage?.isDefault?.(object, resolveVersionRange(kubernetesVersion).to))
    return []
  const context: Omit<CheckContext, 'version'> = {
    gates,
    runRule,
    isVersionAssumed: (kubernetesVersion ?? object.clusterVersion) === undefined,
    bucketPermission,
    old: findOld?.(object, analyzer),
    before: findOld?.ofOtherKind,
    deployed: cluster && (() => cluster().deployed(analyzer)),
    areTogether: snapshot?.memo(createTogetherTest),
    listDefinitions: snapshot && (() => snapshot.memo(listWrittenDefinitions)),
    listTexts: snapshot?.memo(createFileLookups).listTexts,
    isEnabledForCheck,
    releaseName: object.rendered?.release?.name,
    // Only the template text shows for which Kubernetes versions a field is rendered.
    chart: snapshot && !object.rendered ? () => findChartOfTemplate(object, snapshot) : undefined,
  }
  const check = (version: Minor) =>
    withoutDuplicatingFixes(analyzer.check(object, { ...context, version }), object).filter(
      finding => !snapshot || !isAboutReplacedWord(finding, object, snapshot),
    )
  const findingsIn = (version: Minor) =>
    withoutTemplateArtifacts(check(version), object, variant =>
      analyzer.check(variant, { ...context, version, deployed: undefined }),
    )
  const minors = listMinors(resolveVersionRange(kubernetesVersion, object))
  if (minors.length > 1) return checkEachVersion(minors, findingsIn).map(report => ({ ...report, analyzer }))
  const findings = minors.flatMap(findingsIn)
  return (context.isVersionAssumed ? withAssumedVersion(findings, check) : findings).map(finding => ({
    analyzer,
    finding,
  }))
}

/**
 * Runs a check for each version and merges identical findings. A finding lists its versions unless it occurs in all of
 * them.
 */
function checkEachVersion(minors: readonly Minor[], check: (version: Minor) => Finding[]) {
  const versionedFindings = minors.flatMap(version => check(version).map(finding => ({ version, finding })))
  const groups = Map.groupBy(versionedFindings, ({ finding: { rule, at, apiServer, message } }) =>
    JSON.stringify([rule, at, apiServer?.path, message]),
  )
  return [...groups.values()].flatMap(sameFindings => {
    const affectedMinors = [...new Set(sameFindings.map(({ version }) => version))]
    const versions = affectedMinors.length < minors.length ? formatMinors(affectedMinors) : undefined
    return sameFindings.slice(0, 1).map(({ finding }) => ({ finding, versions }))
  })
}

/** Returns the findings that are reported on a workload, such as a namespace without policies. */
export function checkWorkload(
  object: KubernetesObject,
  options: CheckOptions & Pick<CheckSettings, 'runRule'>,
  { cluster }: Surroundings,
): AnalyzerFinding[] {
  const { to: version } = resolveVersionRange(options.kubernetesVersion)
  const { runRule = runUnguarded } = options
  return getClusterPart(object).workloads.flatMap(workload =>
    analyzers.flatMap(analyzer => {
      // After a syntax error the content is partly guessed.
      const standaloneFindings =
        object.document.problems.length > 0 ? [] : analyzer.relations?.checkWorkloadAlone?.(workload, version, runRule)
      const related =
        cluster &&
        analyzer.relations?.checkWorkload?.(workload, () => admittedIn(cluster(), analyzer, options), version, runRule)
      return [...(standaloneFindings ?? []), ...(related ?? [])].map(finding => ({ analyzer, finding }))
    }),
  )
}

/** Both copies of an object that is defined twice stay, so that a rule can tell that it is in doubt. */
function admittedIn(cluster: Cluster, analyzer: Analyzer, options: CheckOptions): DeployedObjects {
  const { accepted, rejected } = admittedPolicies(cluster, analyzer, resolveServerSettings(options))
  return (rejected.length === 0 ? cluster : accepted).deployed(analyzer)
}

/**
 * Returns a key made of a finding's rule and location. The message is excluded, because object names in it can differ
 * between builds.
 */
export const identifyFindingPlace = ({ finding: { rule, at } }: Pick<AnalyzerFinding, 'finding'>): string =>
  JSON.stringify([rule, at.path, at.part, at.inside, at.span?.start])

/** Finds the chart whose templates folder contains the object's file. */
function findChartOfTemplate({ uri }: KubernetesObject, { files }: Snapshot): Chart | undefined {
  const end = `/${uri}`.lastIndexOf('/templates/')
  const file = end < 0 ? undefined : files.get(`${uri.slice(0, end)}Chart.yaml`)
  const [object] = file?.documents().flatMap(({ document }) => documentAsObject(file.uri, document) ?? []) ?? []
  return object && readChartObject(object)
}

/** `snapshot.written()` has the same definitions, but it parses all files. */
const listWrittenDefinitions = ({ files, writtenObjectsIn }: Snapshot) =>
  [...files.values()]
    .filter(file => mayHaveDefinition(file.text()))
    .flatMap(file => writtenObjectsIn(file).flatMap(object => getClusterPart(object).definitions))

const mayHaveDefinition = prefilter((text: string) => text.includes('ResourceDefinition'))

/** The scripts outside of the passed files are only searched for an error in a value with capitals. */
function isAboutReplacedWord({ severity, at }: Finding, object: KubernetesObject, snapshot: Snapshot): boolean {
  const node = severity === 'error' && !object.rendered ? nodeAt(object.document.root, at.path) : undefined
  if (node?.type !== 'scalar' || !/[A-Z]{3}/.test(node.text)) return false
  const path = nameInWorkTree(resolvePath(object.uri), snapshot)
  const replaced = listWordsOfScripts(snapshot.memo(listScriptsAround), {})
  return replaced.some(each => node.text.includes(each.word) && isReplacedIn(each, path))
}
