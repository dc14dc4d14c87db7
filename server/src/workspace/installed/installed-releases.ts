/** Builds the releases of one script, job or helmfile. */

import { isSizeOrPlace } from '../../base/access-keys.ts'
import { fileNameOfPath, isTerraformFile } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { createReuse, type Reuse } from '../../base/reuse.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { type Gap, type GapInput, IN_ALL_NAMESPACES, IN_TARGET, scopeOfDestination } from '../../cluster/gap.ts'
import type { ValuesLayer } from '../../helm/model/types.ts'
import type { Chart } from '../../helm/render/chart.ts'
import type { ChartReference, InstalledRelease, InstallPlan, Unknown } from '../../installers/plan.ts'
import { elidePlaceholders, hasPlaceholder } from '../../yaml/placeholder.ts'
import { flattenTree } from '../../yaml/same-content.ts'
import { createOpenChart, defaultReleaseName, type InstallableChart } from '../charts/chart-target.ts'
import {
  describeUnreadPart,
  findDecidingValues,
  inputsOfDecidingValues,
  inputsOfPlaceholders,
  inputsOfUnknown,
  keepDecidingSources,
  nameUnknown,
} from '../charts/deciding-values.ts'
import { listAssumptionsOfOpenRelease } from '../charts/describe-release.ts'
import type { Project } from '../project/project.ts'
import { toCloudGap } from '../targets/cloud-gaps.ts'
import { identifyChart, inputsOfValues, listUnknownKeys, sourceInput, versionInput } from '../targets/gap-inputs.ts'
import { listReleases, withAssumptions } from '../targets/resource.ts'
import { nameSource } from '../targets/source-name.ts'
import type { PlanIdentity, Target } from '../targets/target.ts'
import type { Applied } from './application.ts'
import { describeUnreadArchive, listArchivePaths, type UnreadChart } from './installed-archives.ts'
import { buildManifest } from './installed-manifests.ts'
import { installChart } from './releases.ts'

interface PlanContext {
  project: Project
  kubernetesVersion: string
  plan: InstallPlan
  /** The releases of Flux and Argo CD, as NAMESPACE/NAME. */
  adopted: ReadonlySet<string>
  /** The values files of several plans. */
  sharedPaths: ReadonlySet<string>
  /** This plan's cache. */
  reuse: Reuse
}

/** A release with its chart, which is undefined if that is remote and not downloaded, or an archive that cannot be loaded. */
export interface ResolvedRelease {
  release: InstalledRelease
  chart: Chart | undefined
  /** Unique in its plan. */
  key: string
}

/** Returns what both kinds of release are rendered with. */
function describe({ release, key }: ResolvedRelease, chart: Chart, context: PlanContext) {
  const { project, plan } = context
  const { origin } = release
  const editableFile = findEditableFile(release, context)
  const fileName = project.pathFromConfiguration(origin.file.path)
  const findFiles = (inputs: readonly string[]) =>
    [plan.file.path, ...inputs, ...listValuesPaths(release)].flatMap(path => project.fileAt(path) ?? [])
  const files = findFiles(plan.inputs)
  return {
    title: `release ${key}`,
    findUnknown() {
      const unknown = findDecidingValues(chart, release, fileName)
      if (unknown.length === 0) return { unknown, unknownInputs: [] }
      return {
        unknown,
        unknownInputs: [
          ...inputsOfDecidingValues(chart, release),
          ...inputsOfCalls(release, plan),
          ...inputsOfPlaceholders(keepDecidingSources(chart, release.placeholderSources ?? [])),
        ],
      }
    },
    installer: { editableFile, origin },
    files,
    inputs: [
      chart,
      ...(release.decidingInputs ? findFiles(release.decidingInputs.map(({ path }) => path)) : files),
      // A template can also compute values from whether a file exists.
      ...release.values.map(serializeLayer),
      release.name,
      release.namespace,
      editableFile,
      ...release.unknown.map(({ text }) => text),
    ],
  }
}

const serializeLayer = memoizeByObject((layer: ValuesLayer): string => {
  if ('root' in layer) return flattenTree(layer.root).join('\0')
  return 'set' in layer ? layer.set : layer.file.path
})

/** A caller can only change what the command leaves unknown. */
const inputsOfCalls = ({ values, unknown }: InstalledRelease, { calls = [] }: InstallPlan): GapInput[] =>
  unknown.length + listUnknownKeys(inputsOfValues(values)).length > 0 ? inputsOfUnknown(calls) : []

export const findKnownNamespace = ({ namespace }: InstalledRelease): string | undefined =>
  namespace === undefined || hasPlaceholder(namespace) ? undefined : namespace

export const listValuesPaths = ({ values }: InstalledRelease): string[] =>
  values.flatMap(layer => ('file' in layer ? layer.file.path : []))

export const identifyPlan = ({
  name,
  alternatives = name,
  file,
  inputs,
  passiveInputs = [],
  releases,
  isPublished,
  tool,
  assumptions = [],
  isForFlags,
}: InstallPlan): PlanIdentity => ({
  name,
  isForFlags,
  omitsArguments: assumptions.length > 0 && !isTerraformFile(file.path),
  isPublished,
  isWhole: tool === 'helm' && releases.every(({ conditions, chart }) => !conditions && chart.type !== 'unknown'),
  conditions: new Map(
    releases.flatMap(({ name, namespace, conditions }) => (conditions ? [[`${namespace}/${name}`, conditions]] : [])),
  ),
  alternatives,
  passivePaths: passiveInputs,
  usedPaths: new Set([
    file.path,
    ...inputs,
    ...releases.flatMap(listValuesPaths),
    ...releases.flatMap(listArchivePaths),
  ]),
})

/** An edit of a file that another plan has too would also open that one. */
function findEditableFile(release: InstalledRelease, { sharedPaths }: PlanContext): string | undefined {
  const { editableFile } = release
  if (editableFile === undefined || !sharedPaths.has(editableFile)) return editableFile
  return listValuesPaths(release).findLast(path => !sharedPaths.has(path)) ?? editableFile
}

export function toOpenChart(resolved: ResolvedRelease, chart: Chart, context: PlanContext): InstallableChart {
  const { project, plan, reuse } = context
  const { release, key } = resolved
  const { findUnknown, inputs, ...fields } = describe(resolved, chart, context)
  const { assumptions = [] } = plan
  return reuse(`open ${key}`, [...inputs, ...fields.files, ...assumptions, ...project.assumeEmpty], () => {
    const definition = {
      name: `${plan.name}:${key}`,
      helm: chart.folder,
      release: release.name,
      namespace: findKnownNamespace(release),
    }
    const open = {
      ...fields,
      assumptions,
      plan: identifyPlan(plan),
      values: release.values,
      ...findUnknown(),
    }
    return createOpenChart(chart, definition, open, project)
  })
}

export function* buildPlan(releases: readonly ResolvedRelease[], context: PlanContext): Task<Target | undefined> {
  const { plan, project, reuse } = context
  const { manifests = [], cloudGrants = [] } = plan
  if (releases.length + manifests.length + plan.unread.length + cloudGrants.length === 0) return undefined
  const builds = [
    ...(yield* mapTask(releases, release => buildRelease(release, context))),
    ...manifests.map(manifest => reuse(`manifest ${manifest.id}`, [manifest], () => buildManifest(manifest, project))),
  ]
  const ownPaths = [plan.file.path, ...plan.inputs]
  return reuse('target', [...builds, ...cloudGrants, ...ownPaths.map(project.fileAt)], () => ({
    source: 'installation',
    path: plan.name,
    plan: identifyPlan(plan),
    files: new Set([...ownPaths, ...builds.flatMap(({ files }) => files)]),
    resources: builds.flatMap(({ resources }) =>
      resources.map(resource => withAssumptions(resource, plan.assumptions ?? [])),
    ),
    gaps: [
      ...cloudGrants.map(toCloudGap),
      ...plan.unread.map(part => toUnreadGap(part, plan)),
      ...[...listSelections(plan), ...listConditions(releases), ...listCircumstances(plan)].map(toGapForDiff),
      ...builds.flatMap(({ gaps }) => gaps),
    ],
    releases: listReleases(builds),
    assumptions: [],
  }))
}

function* buildRelease(resolved: ResolvedRelease, context: PlanContext): Task<Applied> {
  const { release, chart, key } = resolved
  const reuse = context.reuse(`release ${key}`, [], createReuse)
  if (!chart) {
    const files = [
      ...release.values.flatMap(layer => ('file' in layer ? layer.file : [])),
      ...listArchivePaths(release).flatMap(path => context.project.fileAt(path) ?? []),
    ]
    const inputs = [context.plan.file, ...context.plan.inputs.map(context.project.fileAt), ...files]
    return reuse('gap', [...inputs, context.adopted.has(`${release.namespace}/${key}`)], () => ({
      resources: [],
      gaps: toChartGaps(resolved, context),
      files: files.map(({ path }) => path),
    }))
  }
  const { findUnknown, inputs, title, installer } = describe(resolved, chart, context)
  const { name = defaultReleaseName(chart), namespace = 'default', values, skipCrds } = release
  const settings = {
    name,
    namespace,
    values,
    skipCrds,
    title,
    installer,
    inputs,
    ...reuse('unknown', inputs, findUnknown),
    assumed: listAssumptionsOfOpenRelease(chart, {
      name: release.name === undefined ? name : undefined,
      namespace: release.namespace === undefined ? namespace : undefined,
    }),
  }
  const applied = yield* installChart(chart, settings, { ...context, reuse })
  if (!release.isDisabled) return applied
  return reuse('disabled', [applied], () => ({
    ...applied,
    resources: applied.resources.map(resource => ({ ...resource, optional: chart.folder })),
    gaps: [],
  }))
}

const describeRemoteChart = ({ name, version, source }: Extract<ChartReference, { type: 'remote' }>): UnreadChart => ({
  chartName: name,
  name: nameSource({ type: 'chart', name }),
  cause: { type: 'remote', source },
  inputs: [versionInput(version), sourceInput(`${source?.repository}/${name}`)],
})

function toChartGaps({ release, key }: ResolvedRelease, { project, adopted, plan }: PlanContext): Gap[] {
  const { chart, namespace = 'default', values, unknown, placeholderSources = [], origin } = release
  if (chart.type !== 'remote' && chart.type !== 'archive') return []
  const { chartName, inputs, ...fields } =
    chart.type === 'remote' ? describeRemoteChart(chart) : describeUnreadArchive(chart, project)
  // If the archive could be read, a query would fill in the namespace of its release.
  const isAnywhere = chart.type === 'archive' && findKnownNamespace(release) === undefined
  const scope = isAnywhere ? IN_ALL_NAMESPACES : scopeOfDestination(namespace)
  return [
    {
      id: `chart of release ${namespace}/${key}`,
      title: `the chart of release ${elidePlaceholders(`${namespace}/${key}`)}`,
      ...identifyChart(chartName, key),
      origin,
      ...fields,
      applicationName: key,
      ...(isAnywhere && { isForAnyRow: true }),
      // A script often installs a release once, until Flux or Argo CD takes it over. Only a diff then reads this gap.
      scope: adopted.has(`${namespace}/${key}`) ? { ...IN_TARGET, kinds: [] } : scope,
      inputs: [
        ...inputs,
        ...inputsOfUnknown(unknown),
        ...inputsOfPlaceholders(placeholderSources.filter(({ keys }) => !keys?.every(isSizeOrPlace))),
        ...inputsOfValues(values),
        ...inputsOfCalls(release, plan),
      ],
    },
  ]
}

/** What an installation's objects do not show. A diff lists it if only one version has it. */
type Circumstance = Pick<Gap, 'title' | 'about' | 'origin'>

/** A caller can switch from one of a script's plans to another, as with "deploy.sh prod". */
function listSelections({ name, alternatives = name, calls = [] }: InstallPlan): Circumstance[] {
  const suffixes = name.slice(alternatives.length).match(/[\w-]+/g) ?? []
  const call = calls.find(({ text }) => text.split(/[^\w-]+/).some(word => suffixes.some(suffix => suffix === word)))
  const title = `the call that selects ${fileNameOfPath(name)}`
  return call ? [{ title, about: 'which installation the cluster has', origin: call.origin }] : []
}

const listConditions = (releases: readonly ResolvedRelease[]): Circumstance[] =>
  releases
    .filter(({ release, chart }) => release.conditions && chart)
    .map(({ release: { origin }, key }) => ({
      title: `the condition around release ${key}`,
      about: 'whether it is true',
      origin,
    }))

const listCircumstances = ({ circumstances = [], file }: InstallPlan): Circumstance[] =>
  circumstances.map(title => ({ title, about: 'what the cluster then has', origin: { file, start: 0, end: 0 } }))

const toGapForDiff = (circumstance: Circumstance): Gap => ({
  ...circumstance,
  id: circumstance.title,
  why: 'outside-files',
  cause: { type: 'unsupported' },
  scope: { ...IN_TARGET, kinds: [] },
  inputs: [],
  isOnlyForDiff: true,
})

const toUnreadGap = (part: Unknown, { file }: InstallPlan): Gap => ({
  id: `unread ${part.title}`,
  title: part.affectsAllObjects ? nameUnknown(part.title) : `the releases of ${nameUnknown(part.title)}`,
  ...describeUnreadPart(part),
  why: part.why ?? 'not-evaluated',
  message: part.message,
  origin: part.origin ?? { file, start: 0, end: 0 },
  isForAnyRow: part.affectsAllObjects,
  cause: { type: 'unsupported' },
  scope: IN_ALL_NAMESPACES,
})
