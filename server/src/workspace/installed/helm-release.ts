/** Builds HelmReleases as Flux 2.7 does (helm-controller and pkg/chartutil/values.go). */

import type { RemoteChart, RemoteSource } from '../../api/download.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { Task } from '../../base/task.ts'
import { type GapInput, scopeOfDestination } from '../../cluster/gap.ts'
import { sha256Hex } from '../../helm/functions/encodings.ts'
import type { Chart } from '../../helm/render/chart.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader, readSpec, type StructReader, structAt } from '../../objects/struct-reader.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { joinPath, resolvePath } from '../files/paths.ts'
import { findPostRendererFailures } from '../kustomize/failures.ts'
import { readImageChange, withChangedImages } from '../kustomize/images.ts'
import { applyPatch } from '../kustomize/patches.ts'
import { readPatches } from '../kustomize/read-patches.ts'
import type { Project } from '../project/project.ts'
import { fieldInputs, identifyChart, sourceInput, versionInput } from '../targets/gap-inputs.ts'
import { type Resource, readObjectName } from '../targets/resource.ts'
import { nameSource } from '../targets/source-name.ts'
import {
  type Application,
  type Applied,
  type Context,
  formatDeployerTitle,
  type ReadableApplication,
  type ReadContext,
  toGapApplication,
  type UnreadApplication,
} from './application.ts'
import { findChartSource, hasInlineOciChart, readChartReference } from './chart-source.ts'
import { findDestinationCluster, formatValuesSourceTitle, withOwnerLabels } from './flux.ts'
import { inputOfValuesSource, readReleaseValues } from './release-values.ts'
import { installChart } from './releases.ts'

/** Reads a Flux HelmRelease, using the chart in this repository if there is one, and a remote chart otherwise. */
export function readHelmRelease(object: KubernetesObject, { repository, project }: ReadContext): Application {
  const template = structAt(readSpec(object), 'chart', 'spec')
  const path = template.text('chart')
  const source = structAt(template, 'sourceRef')
  // Only these source kinds reference the chart by path, so only they can point into this repository.
  const isPath = ['GitRepository', 'Bucket'].includes(source.text('kind'))
  if (!isPath || hasInlineOciChart(object)) return readRemoteRelease(object, project)
  const root = repository.rootOf(object, source, path)
  const chart = root === undefined ? undefined : project.charts.at(joinPath(root, path))
  if (root === undefined || !chart) return readRemoteRelease(object, project)
  return { ...toChartApplication(object, { chart, root, template }, project), folder: chart.folder }
}

/**
 * Reads a HelmRelease whose chart is not in this repository. The chart is resolved later, after its source object is
 * applied, because the cluster can patch that object.
 */
function readRemoteRelease(object: KubernetesObject, project: Project): Application {
  const resolve = ({ find, repository }: Context): Application => {
    const { remote, template } = findChartSource(
      object,
      reference => find(reference.key) ?? repository.fluxSourceFor(reference),
    )
    const root = project.downloads.folderOf(remote)
    const chart =
      root === undefined
        ? undefined
        : project.charts.at(remote?.type === 'git' ? joinPath(root, template.text('chart')) : root)
    if (root !== undefined && chart) return toChartApplication(object, { chart, root, template }, project)
    const inputs = inputsOfRelease(object, remote?.type === 'chart' ? remote : undefined, { find, repository })
    return toMissingChartApplication(object, { remote: root === undefined ? remote : undefined, inputs })
  }
  return {
    ...toMissingChartApplication(object),
    needs: [readChartReference(object).key, ...listValuesSources(object)],
    resolve,
  }
}

const describeReleaseObject = (object: KubernetesObject) => ({
  object,
  title: formatDeployerTitle(object),
  cluster: findDestinationCluster(readSpec(object)),
})

const readTargetNamespace = (object: KubernetesObject): string =>
  readSpec(object).text('targetNamespace') || readObjectName(object).namespace

export const listValuesSources = (object: KubernetesObject): string[] =>
  readSpec(object)
    .structs('valuesFrom')
    .map(item => formatValuesSourceTitle(item, object))

/** Returns the entries of `assumeEmpty` for a release's "valuesFrom", by the titles of the objects. */
export function nameValuesSources(release: KubernetesObject): Map<string, string> {
  const { namespace } = readObjectName(release)
  return new Map(
    readSpec(release)
      .structs('valuesFrom')
      .map(item => [
        formatValuesSourceTitle(item, release),
        nameSource({ type: 'object', kind: item.text('kind'), namespace, name: item.text('name') }),
      ]),
  )
}

/**
 * Lists the inputs that a diff compares for a release whose chart is unavailable: the chart's source and version, the
 * values, and the release settings.
 */
function inputsOfRelease(
  release: KubernetesObject,
  remote: RemoteChart | undefined,
  { find, repository }: Pick<Context, 'find' | 'repository'>,
): GapInput[] {
  const template = structAt(readSpec(release), 'chart', 'spec')
  const source = remote
    ? [versionInput(remote.version), sourceInput(`${remote.repository}/${remote.name}`)]
    : [
        versionInput(template.text('version')),
        ...fieldInputs(release, template.path, ['chart', 'sourceRef', 'url', 'ref']),
        ...fieldInputs(release, ['spec'], ['chartRef']),
        ...repository.inputsOfSource(readChartReference(release)),
      ]
  return [
    ...source,
    ...readSpec(release)
      .structs('valuesFrom')
      .map(item => inputOfValuesSource(item, find(formatValuesSourceTitle(item, release)))),
    { name: '', node: nodeAt(release.root, ['spec', 'values']) },
    { name: 'valuesFiles', node: nodeAt(release.root, ['spec', 'chart', 'spec', 'valuesFiles']) },
    ...fieldInputs(release, ['spec'], ['releaseName', 'targetNamespace', 'postRenderers']),
  ]
}

/** Creates the gap application for a HelmRelease whose chart is unavailable. */
function toMissingChartApplication(
  object: KubernetesObject,
  { remote, inputs }: { remote?: RemoteSource | undefined; inputs?: GapInput[] } = {},
): UnreadApplication {
  const chart = remote?.type === 'chart' ? remote.name : structAt(readSpec(object), 'chart', 'spec').text('chart')
  return toGapApplication(describeReleaseObject(object), {
    id: `chart ${formatDeployerTitle(object)}`,
    title: `the chart of ${formatDeployerTitle(object)}`,
    ...identifyChart(chart, readObjectName(object).name),
    at: ['spec', readSpec(object).given('chartRef') ? 'chartRef' : 'chart'],
    cause: { type: 'remote', source: remote },
    scope: scopeOfDestination(readTargetNamespace(object)),
    inputs,
  })
}

/** The resolved chart of a HelmRelease. The "valuesFiles" in `template` are relative to `root`. */
interface ReleaseChart {
  chart: Chart
  root: string
  template: StructReader
}

/**
 * Creates the application for a HelmRelease whose chart was found. As in Flux, the default release name is
 * "TARGETNAMESPACE-NAME", and post-renderers patch the output.
 */
function toChartApplication(
  object: KubernetesObject,
  releaseChart: ReleaseChart,
  project: Project,
): ReadableApplication {
  const spec = readSpec(object)
  const common = describeReleaseObject(object)
  const defaultName = [spec.text('targetNamespace'), readObjectName(object).name].filter(Boolean).join('-')
  const needs = listValuesSources(object)
  function* apply(context: Context): Task<Applied> {
    const sources = needs.map(context.find)
    const { defaults, missingFiles } = findValuesFiles(releaseChart, project)
    const { valuesPath, ...values } = readReleaseValues(object, sources, releaseChart.chart, project)
    const names = nameValuesSources(object)
    const toSource = (title: string) => ({ title, name: names.get(title) })
    const settings = {
      ...values,
      title: common.title,
      inlineValues: { object, path: valuesPath },
      name: shortenReleaseName(spec.text('releaseName') || defaultName),
      namespace: readTargetNamespace(object) || 'default',
      defaults,
      skipCrds: skipsCrds(spec),
      unknown: [...missingFiles, ...values.unknown].map(toSource),
      unknownTexts: values.unknownTexts.map(toSource),
      hasSecretValues: sources.some(source => source?.kind === 'Secret'),
      inputs: [object, ...sources],
    }
    return applyPostRenderers(yield* installChart(releaseChart.chart, settings, context))(object)
  }
  return { ...common, type: 'readable', needs, apply }
}

/** Helm allows 53 characters, so Flux replaces the end of a longer name with a hash (release.ShortenName). */
function shortenReleaseName(name: string): string {
  if (name.length <= 53 || hasPlaceholder(name)) return name
  return `${name.slice(0, 40)}-${sha256Hex(name).slice(0, 12)}`
}

/** By default, Flux creates the files in crds/ when it installs a chart, and skips them when it upgrades it. */
function skipsCrds(spec: StructReader): boolean {
  const install = structAt(spec, 'install')
  const upgrade = structAt(spec, 'upgrade')
  const skipsAtInstall = install.text('crds') === 'Skip' || install.bool('skipCRDs') === true
  return skipsAtInstall && ['', 'Skip'].includes(upgrade.text('crds'))
}

/** The field of a HelmRelease for the action in a hook's name, such as "pre-delete". */
const ACTIONS_BY_EVENT = new Map(
  Object.entries({ install: 'install', upgrade: 'upgrade', rollback: 'rollback', delete: 'uninstall' }),
)

/** Checks whether an object is a hook that never runs, because "disableHooks" is set for all of its actions. */
function isDisabledHook({ object }: Resource, spec: StructReader): boolean {
  const hooks = structAt(createReader(object.root, []), 'metadata', 'annotations').text('helm.sh/hook')
  const actions = hooks
    .split(',')
    .flatMap(hook => ACTIONS_BY_EVENT.get(hook.trim().replace(/^(?:pre|post)-/, '')) ?? [])
  return actions.length > 0 && actions.every(action => structAt(spec, action).bool('disableHooks'))
}

/** Resolves the files in "valuesFiles", which replace the chart's values.yaml. */
function findValuesFiles({ root, template }: ReleaseChart, project: Project) {
  const files = template.texts('valuesFiles').map(path => project.fileAt(joinPath(root, path)) ?? path)
  return {
    defaults: files.length > 0 ? files.filter(file => typeof file !== 'string') : undefined,
    missingFiles: template.bool('ignoreMissingValuesFiles') ? [] : files.filter(file => typeof file === 'string'),
  }
}

/** Removes the disabled hooks from a chart's output, and applies the patches and images of "postRenderers". */
const applyPostRenderers = memoizeByObject((built: Applied) =>
  memoizeByObject((object: KubernetesObject): Applied => {
    const renderers = readSpec(object).structs('postRenderers')
    const patches = renderers.flatMap(renderer => [
      ...readPatches(
        { object },
        'patches',
        { documentsAt: () => [], read: document => document },
        structAt(renderer, 'kustomize'),
      ),
    ])
    const change = (resource: Resource) =>
      patches.reduce<Resource | undefined>(
        (current, patch) => current && applyPatch(current, patch, resolvePath(object.uri)),
        resource,
      )
    const images = renderers.flatMap(renderer => structAt(renderer, 'kustomize').structs('images').map(readImageChange))
    const resources = built.resources
      .filter(resource => !isDisabledHook(resource, readSpec(object)))
      .flatMap(resource => change(resource) ?? [])
      .map(resource => withOwnerLabels(withChangedImages(resource, images), 'helm', object))
    const failures = findPostRendererFailures({ ...built, resources }, resolvePath(object.uri))
    return { ...built, resources, gaps: [...built.gaps, ...failures] }
  }),
)
