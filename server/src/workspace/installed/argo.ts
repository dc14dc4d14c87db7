/**
 * Turns an Argo CD Application into the objects that it deploys. For example, `path: apps/shop` with the destination
 * namespace shop gives the output of the kustomization in apps/shop, with shop as the default namespace.
 *
 * 1. `findSourceContent` finds the folder or downloaded chart of each source. If a source cannot be read, a `Gap`
 *    records that its objects are unknown.
 * 2. `buildSource` builds it with Helm or kustomize, or reads its plain files.
 * 3. `mergeSources` joins the objects of all sources, and puts them into the destination namespace.
 *
 * This mirrors Argo CD 3.1 (reposerver/repository/repository.go).
 */

import type { Doubt } from '../../api/doubt.ts'
import { formatDoubtSentence } from '../../api/doubt.ts'
import type { RemoteChart } from '../../api/download.ts'
import { isChartFile, isKustomization } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { createReuse } from '../../base/reuse.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { type Gap, type GapCause, type GapInput, IN_TARGET, placeNear } from '../../cluster/gap.ts'
import { groupOfApiVersion } from '../../cluster/pod-places.ts'
import { parseRemoteArtifact, parseRemoteChart } from '../../helm/load/remote-chart.ts'
import type { Chart } from '../../helm/render/chart.ts'
import { applyToNamespace } from '../../objects/applied-to.ts'
import { changeFieldAt, withTextFields } from '../../objects/changed-tree.ts'
import { createKubernetesObject } from '../../objects/object.ts'
import { createReader, type StructReader, structAt } from '../../objects/struct-reader.ts'
import { joinPath, toFolderPrefix } from '../files/paths.ts'
import { withMetadata } from '../kustomize/labels.ts'
import { identifyChart } from '../targets/gap-inputs.ts'
import { listReleases, type Resource, readObjectName, toResource, withRoot } from '../targets/resource.ts'
import { nameSource } from '../targets/source-name.ts'
import {
  type Application,
  type ApplicationIdentity,
  type Applied,
  buildEditedKustomization,
  type Context,
  formatApplicationTitle,
  formatDeployerTitle,
  type ReadContext,
  scopeOfRelease,
  toGapApplication,
} from './application.ts'
import { listDirectoryPaths, readDirectory } from './argo-directory.ts'
import { inputsOfSource, readRelease, substituteBuildEnvironment } from './argo-helm.ts'
import {
  type ArgoApplication,
  findOverrideFiles,
  listSources,
  readDestinationCluster,
  readDestinationNamespace,
  readOverride,
} from './argo-spec.ts'
import { readArgoRepository } from './git-source.ts'
import { installChart } from './releases.ts'
import { substituteVariables } from './substitute.ts'

/**
 * Converts an Argo CD Application into one application for all its local or downloaded sources, plus a gap for each
 * other source.
 */
export function readArgoApplication(
  application: ArgoApplication,
  reading: Pick<ReadContext, 'repository' | 'project'>,
): Application[] {
  const { object, name, spec } = application
  const title = formatApplicationTitle('Application', { namespace: readObjectName(object).namespace, name })
  const commonFields = { object, title, cluster: readDestinationCluster(spec) }
  const sources = findSourceContents(application, reading)
  const gaps = sources.flatMap(({ source, content }, i) =>
    isGap(content) ? toSourceGap({ ...commonFields, title: `${title} ${i}` }, content, source, application) : [],
  )
  const knownSources = sources.flatMap(({ source, content }) => (isGap(content) ? [] : { source, ...content }))
  if (knownSources.length === 0 && readNamespaceLabels(application).length === 0) return gaps

  const apply = (context: Context) => applySources(knownSources, application, context)
  const localSource = knownSources.find(({ isDownloaded }) => !isDownloaded)
  if (!localSource) return [{ ...commonFields, type: 'readable', apply }, ...gaps]
  const root = reading.repository.rootOf(object, localSource.source.text('repoURL'), localSource.source.text('path'))
  return [{ ...commonFields, type: 'readable', folder: localSource.folder, root, apply }, ...gaps]
}

/** Pairs each source that has objects with its content. A source with only "ref" provides values files. */
const findSourceContents = (application: ArgoApplication, reading: Pick<ReadContext, 'repository' | 'project'>) =>
  listSources(application.spec)
    .filter(source => !source.given('ref') || source.given('path') || source.given('chart'))
    .map(source => ({ source, content: findSourceContent(source, application, reading) }))

/**
 * Creates the gap application for a source that cannot be built. The gap's inputs, which a diff compares, are added in
 * `resolve`, when values files can be looked up.
 */
function toSourceGap(
  common: ApplicationIdentity,
  gap: SourceGap,
  source: StructReader,
  application: ArgoApplication,
): Application {
  const scope = scopeOfRelease(readDestinationNamespace(application), application.object)
  const name = nameSource({ type: 'object', kind: 'Application', namespace: '', name: application.name })
  const namedGap = {
    ...gap,
    name,
    applicationName: application.name,
    at: source.path.slice(application.object.path.length),
  }
  const withInputs = (inputs?: GapInput[]) => toGapApplication(common, { ...namedGap, scope, inputs })
  return { ...withInputs(), resolve: context => withInputs(inputsOfSource(source, application, context)) }
}

type SourceGap = Omit<Gap, 'scope'>

const isGap = (content: object): content is SourceGap => 'cause' in content

/** A source whose files can be read. */
interface KnownSource {
  source: StructReader
  folder: string
  /** Set for a remote chart. */
  downloaded?: Chart
  isDownloaded: boolean
}

/** Builds each source of an Application, and puts objects without a namespace into its destination, as Argo CD does. */
function* applySources(sources: readonly KnownSource[], application: ArgoApplication, context: Context): Task<Applied> {
  const sourceBuilds = yield* mapTask(sources.entries(), ([i, { source, folder, downloaded: downloadedChart }]) => {
    const sourceContext = { ...context, reuse: context.reuse(`source ${i}`, [], createReuse) }
    return downloadedChart
      ? installChart(downloadedChart, readRelease(source, folder, application, sourceContext), sourceContext)
      : buildSource(source, folder, application, sourceContext)
  })
  const namespace = readDestinationNamespace(application)
  const placeInDestination = context.reuse('namespace', [namespace], () => createPlacer(namespace))
  return context.reuse('sources', [placeInDestination, ...sourceBuilds, ...application.inputs], () =>
    mergeSources([buildManagedNamespace(application), ...sourceBuilds], placeInDestination, namespace),
  )
}

/** Caches `toDestination` for one namespace. The cache outlives the build's context, so it is created without it. */
const createPlacer = (namespace: string) => memoizeByObject((resource: Resource) => toDestination(resource, namespace))

/** Masks the unresolved variables of an object, and gives it the destination's namespace if it has none. */
function toDestination(resource: Resource, namespace: string): Resource {
  const masked = substituteVariables(resource, undefined)
  return namespace === '' ? masked : withRoot(masked, applyToNamespace(masked.object, namespace).root)
}

/** Reads the labels of "managedNamespaceMetadata", which only apply if Argo CD may create the namespace. */
function readNamespaceLabels(application: ArgoApplication): [string, string][] {
  const policy = structAt(application.spec, 'syncPolicy')
  const isManaged =
    policy.texts('syncOptions').includes('CreateNamespace=true') && readDestinationNamespace(application) !== ''
  return isManaged ? [...structAt(policy, 'managedNamespaceMetadata').textMap('labels')] : []
}

/** Builds the destination's Namespace, if the Application labels it. A manifest of that Namespace replaces it. */
function buildManagedNamespace(application: ArgoApplication): Applied {
  const labels = readNamespaceLabels(application)
  if (labels.length === 0) return { resources: [], gaps: [], files: [] }
  const type = { apiVersion: 'v1', kind: 'Namespace' }
  const metadata = withTextFields(undefined, [['name', readDestinationNamespace(application)]])
  const unlabeled = changeFieldAt(withTextFields(undefined, Object.entries(type)), ['metadata'], () => metadata)
  const root = withMetadata(unlabeled, 'labels', labels)
  return {
    resources: [toResource(createKubernetesObject({ ...application.object, ...type, root, implied: true }))],
    gaps: [],
    files: [],
  }
}

/** Argo CD does not apply an object with the hook "Skip". */
const isSkipped = ({ object }: Resource): boolean =>
  /(?:^|,) *Skip *(?:,|$)/.test(
    structAt(createReader(object.root, []), 'metadata', 'annotations').text('argocd.argoproj.io/hook'),
  )

/**
 * Finds the local folder or downloaded chart for one source of an Application. If there is none, the source is a gap.
 */
function findSourceContent(
  source: StructReader,
  application: ArgoApplication,
  reading: Pick<ReadContext, 'repository' | 'project'>,
): Omit<KnownSource, 'source'> | SourceGap {
  if (!source.given('chart') && !source.text('repoURL').startsWith('oci://')) {
    const folder = findSourceFolder(source, application, reading)
    return typeof folder === 'string'
      ? { folder, isDownloaded: reading.project.downloads.list(folder) !== undefined }
      : folder
  }
  const remote = readRemoteChart(source)
  const downloaded = reading.project.charts.downloaded(remote)
  if (downloaded) return { folder: downloaded.folder, downloaded, isDownloaded: true }
  return {
    id: `chart Application ${application.name}`,
    title: `the chart of Application ${application.name}`,
    ...identifyChart(source.text('chart') || remote?.name, application.name),
    cause: { type: 'remote', source: remote },
  }
}

/**
 * Reads the remote chart of a source. A repoURL without a scheme is an OCI registry, and an "oci://" URL can name the
 * artifact itself.
 */
function readRemoteChart(source: StructReader): RemoteChart | undefined {
  const url = source.text('repoURL')
  const name = source.text('chart')
  const version = source.text('targetRevision')
  if (source.given('plugin')) return undefined
  const isArtifact = url.startsWith('oci://') && (name === '' || url.endsWith(`/${name}`))
  if (isArtifact) return parseRemoteArtifact(url, version)
  return parseRemoteChart(url.includes('://') ? url : `oci://${url}`, name, version)
}

/**
 * Finds the folder that a Git source points to. Returns a gap if the folder is missing, or needs an unsupported tool
 * such as a plugin or Jsonnet.
 */
function findSourceFolder(
  source: StructReader,
  { object, name }: ArgoApplication,
  { repository, project }: Pick<ReadContext, 'repository' | 'project'>,
): string | SourceGap {
  const path = source.text('path')
  const remote = source.given('plugin') ? undefined : readArgoRepository(source)
  const root = repository.rootOf(object, source.text('repoURL'), path) ?? project.downloads.folderOf(remote)
  const folder = root === undefined ? undefined : joinPath(root, path)
  const files = folder === undefined ? undefined : repository.list(folder)
  const gap = (doubt: Doubt, cause: GapCause = { type: 'unsupported' }) => ({
    id: `objects Application ${name} ${formatDoubtSentence(doubt)}`,
    title: `the objects of Application ${name}`,
    ...doubt,
    cause,
  })
  if (folder === undefined || !files)
    return gap(
      repository.describeMissingPath(object, path),
      root === undefined ? { type: 'remote', source: remote } : { type: 'failure', path: folder },
    )
  if (source.given('plugin')) return gap({ why: 'not-evaluated', about: 'its plugin' })
  if (files.some(file => isKustomization(file) || isChartFile(file))) return folder
  if (['kustomize', 'helm'].some(key => !structAt(source, key).empty))
    return gap({ why: 'invalid', message: `${path} has no kustomization or chart` })
  // Also check the "jsonnet" settings, because Jsonnet files may not have been loaded.
  const directory = structAt(source, 'directory')
  const paths = listDirectoryPaths(directory, folder, repository).filter(file => /\.(?:j|lib)sonnet$/.test(file))
  const isJsonnet = !structAt(directory, 'jsonnet').empty || paths.some(file => file.endsWith('.jsonnet'))
  return isJsonnet ? gap({ why: 'not-evaluated', about: 'Jsonnet' }, { type: 'unsupported', paths }) : folder
}

/** Joins the objects of an Application's sources. If several have the same group, kind, namespace and name, the last one wins. */
function mergeSources(
  sourceBuilds: readonly Applied[],
  placeInDestination: (resource: Resource) => Resource,
  namespace: string,
) {
  const resourcesBySource = sourceBuilds.map(({ resources }) =>
    resources.filter(resource => !isSkipped(resource)).map(placeInDestination),
  )
  const keyOf = ({ object, optional }: Resource) =>
    JSON.stringify([groupOfApiVersion(object.apiVersion ?? ''), object.kind, readObjectName(object), optional])
  const lastSourceIndexByKey = new Map(
    resourcesBySource.flatMap((resources, i) => resources.map(resource => [keyOf(resource), i] as const)),
  )
  return {
    resources: resourcesBySource.flatMap((resources, i) =>
      resources.filter(resource => lastSourceIndexByKey.get(keyOf(resource)) === i),
    ),
    gaps: sourceBuilds.flatMap(({ gaps }) => gaps.map(gap => placeNear(gap, [namespace]))),
    files: sourceBuilds.flatMap(({ files }) => files),
    excluded: sourceBuilds.flatMap(({ excluded = [] }) => excluded),
    releases: listReleases(sourceBuilds),
    apiLookups: sourceBuilds.flatMap(({ apiLookups = [] }) => apiLookups),
    assumptions: sourceBuilds.flatMap(({ assumptions = [] }) => assumptions),
  }
}

/**
 * Builds one source of an Application. If it names no tool, a kustomization in the folder wins over a chart (ExplicitType, and
 * discovery.go).
 */
function* buildSource(source: StructReader, folder: string, application: ArgoApplication, context: Context) {
  const { project, reuse } = context
  const unsupportedOverride = findOverrideFiles(folder, application.name, context).find(
    file => !readOverride(file).isKnown,
  )
  if (unsupportedOverride)
    return reuse('override', [unsupportedOverride, application.object], () =>
      toOverrideGap(unsupportedOverride.path, folder, application),
    )
  const tool = ['directory', 'kustomize', 'helm'].find(name => hasSettings(structAt(source, name)))
  const hasKustomization = project.kustomizationAt(folder) !== undefined
  const isHelm = tool === undefined ? !hasKustomization : tool === 'helm'
  const chart = project.charts.at(folder)
  if (chart && isHelm) return yield* installChart(chart, readRelease(source, folder, application, context), context)
  const built =
    !hasKustomization || tool === 'directory'
      ? readDirectory(structAt(source, 'directory'), folder, context)
      : yield* buildKustomizeSource(structAt(source, 'kustomize'), folder, application, context)
  // The files of a chart that loses to another tool belong to the source, so that the chart is no target of its own.
  return chart ? reuse('unused chart', [built, chart], () => withFilesOfChart(built, chart)) : built
}

const withFilesOfChart = (built: Applied, { files }: Chart): Applied => ({
  ...built,
  files: [...built.files, ...files.map(({ path }) => path)],
})

/** Argo CD removes the settings of a tool that only have zero values, such as "directory: {recurse: false}" (NormalizeSource). */
const hasSettings = (tool: StructReader): boolean =>
  tool
    .keys()
    .some(
      key =>
        tool.bool(key) ?? (tool.text(key) !== '' || tool.items(key).length > 0 || hasSettings(structAt(tool, key))),
    )

/** An .argocd-source file overrides a source's settings. If it cannot be evaluated, all objects of the source are unknown. */
function toOverrideGap(overridePath: string, folder: string, { object, name }: ArgoApplication): Applied {
  const fileName = overridePath.slice(toFolderPrefix(folder).length)
  const gap: Gap = {
    id: `override ${overridePath} ${formatDeployerTitle(object)}`,
    title: `the objects of Application ${name}`,
    about: `the settings in ${fileName}`,
    cause: { type: 'unsupported', paths: [overridePath] },
    scope: IN_TARGET,
    object,
  }
  return { resources: [], gaps: [gap], files: [] }
}

/** Builds a folder's kustomization with the `settings` under the source's key "kustomize", such as namePrefix. */
function buildKustomizeSource(
  settings: StructReader,
  folder: string,
  application: ArgoApplication,
  context: Context,
): Task<Applied> {
  const { object, inputs } = application
  const commonLabels = Array.from(
    settings.textMap('commonLabels'),
    ([key, value]) => [key, substituteBuildEnvironment(value, application)] as const,
  )
  const components = settings
    .texts('components')
    .map(component => joinPath(folder, component))
    .filter(component => !settings.bool('ignoreMissingComponents') || context.repository.list(component))
  const labelScope = readLabelScope(settings)
  const edit = {
    namespace: settings.text('namespace'),
    prefix: settings.text('namePrefix'),
    suffix: settings.text('nameSuffix'),
    labels: commonLabels.length > 0 ? [{ to: labelScope, added: commonLabels, folder } as const] : [],
    components,
  }
  return buildEditedKustomization(
    folder,
    { ...edit, patches: settings, object, inputs: [...inputs, ...components] },
    context,
  )
}

function readLabelScope(kustomize: StructReader): 'selectors' | 'templates' | 'objects' {
  if (!kustomize.bool('labelWithoutSelector')) return 'selectors'
  return kustomize.bool('labelIncludeTemplates') ? 'templates' : 'objects'
}
