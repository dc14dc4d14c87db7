/** Applications of Argo CD 3.1: reposerver/repository/repository.go. */

import type { RemoteChart } from '../../api/download.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { createReuse } from '../../base/reuse.ts'
import { mapTask, type Task } from '../../base/task.ts'
import type { Gap, GapCause, GapInput } from '../../cluster/gap.ts'
import { IN_TARGET, placeNear } from '../../cluster/gap.ts'
import type { Chart } from '../../helm/chart.ts'
import { matchesGlob } from '../../helm/pattern.ts'
import { parseRemoteArtifact, parseRemoteChart } from '../../helm/remote-chart.ts'
import type { ValuesLayer } from '../../helm/types.ts'
import { inDefaultNamespace } from '../../objects/applied-to.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader, type StructReader } from '../../objects/struct-reader.ts'
import { keyName } from '../../yaml/key.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { parseDocument } from '../../yaml/parse-document.ts'
import type { Node } from '../../yaml/tree.ts'
import { isChartFile, toFolderPrefix } from '../charts/find-charts.ts'
import { readInlineValues } from '../charts/inline-values.ts'
import { fieldInputs, inputsOfValues, versionInput } from '../gap-inputs.ts'
import { isKustomization, resolvePath } from '../kustomize/kustomization.ts'
import { gapsOfUnread, type Resource, readObjectName, withRoot } from '../kustomize/resource.ts'
import type { SourceFile } from '../source-file.ts'
import {
  type Application,
  type Applied,
  buildEditedKustomization,
  type Context,
  formatApplicationTitle,
  formatDeployerTitle,
  installChart,
  type Reading,
  scopeOfInstallation,
  toGapApplication,
} from './application.ts'
import { readArgoRepository } from './git-source.ts'
import { readSpec, structAt } from './kinds.ts'
import { joinPath } from './repository.ts'
import { substituteVariables } from './substitute.ts'

/** An Application as it is written, or as an ApplicationSet fills it in. */
interface ArgoApplication {
  object: KubernetesObject
  name: string
  spec: StructReader
  /** `spec` only changes if one of these does, so results can be reused. */
  inputs: readonly unknown[]
}

export const readWrittenApplication = (object: KubernetesObject): ArgoApplication => ({
  object,
  name: readObjectName(object).name,
  spec: readSpec(object),
  inputs: [object],
})

const OWN_CLUSTER = /^(?:in-cluster|kubernetes\.default\.svc(?:\.cluster\.local)?(?::443)?)$/

/** One application for all sources that are in the files or were downloaded, and a gap for each of the other sources. */
export function readArgoApplication(
  application: ArgoApplication,
  { repository, project }: Pick<Reading, 'repository' | 'project'>,
): Application[] {
  const { object, name, spec } = application
  const title = formatApplicationTitle('Application', { namespace: readObjectName(object).namespace, name })
  const common = { object, title, cluster: readDestinationCluster(spec) }
  // A source with only "ref" provides files of values, and no objects.
  const sources = listSources(spec)
    .filter(source => !source.given('ref') || source.given('path') || source.given('chart'))
    .map(source => ({ source, content: findSourceContent(source, application, { repository, project }) }))
  const gaps = sources.flatMap(({ source, content }, i) =>
    'reason' in content ? toSourceGap({ ...common, title: `${title} ${i}` }, content, source, application) : [],
  )
  const knownSources = sources.flatMap(({ source, content }) => ('reason' in content ? [] : { source, ...content }))
  if (knownSources.length === 0) return gaps

  const apply = (context: Context) => applySources(knownSources, application, context)
  const local = knownSources.find(({ isDownloaded }) => !isDownloaded)
  if (!local) return [{ ...common, isDownloaded: true, apply }, ...gaps]
  const root = repository.rootOf(object, local.source.text('repoURL'), local.source.text('path'))
  return [{ ...common, folder: local.folder, root, apply }, ...gaps]
}

/** "" for the cluster in which Argo CD runs. A name with a variable is unknown, so it is assumed to be that cluster. */
function readDestinationCluster(spec: StructReader): string {
  const destination = structAt(spec, 'destination')
  const cluster = (destination.text('name') || destination.text('server')).replace(/^https?:\/\/|\/$/g, '')
  return OWN_CLUSTER.test(cluster) || /[{\ue000]/.test(cluster) ? '' : cluster
}

const readDestinationNamespace = ({ spec }: ArgoApplication): string => structAt(spec, 'destination').text('namespace')

/**
 * Makes the application for a source that cannot be built. The inputs of the gap, which a diff compares, are only known
 * once its files of values can be looked up.
 */
function toSourceGap(
  common: Pick<Application, 'object' | 'title' | 'cluster'>,
  gap: SourceGap,
  source: StructReader,
  application: ArgoApplication,
): Application {
  const scope = scopeOfInstallation(readDestinationNamespace(application), application.object)
  const withInputs = (inputs?: GapInput[]) => toGapApplication(common, { ...gap, scope, inputs })
  return { ...withInputs(), resolve: context => withInputs(inputsOfSource(source, application, context)) }
}

type SourceGap = Pick<Gap, 'id' | 'reason' | 'cause'>

interface KnownSource {
  source: StructReader
  folder: string
  /** Set for a chart from a server. */
  downloaded?: Chart
  isDownloaded: boolean
}

/** Builds each source of an Application, and puts objects without a namespace into its destination, as Argo CD does. */
function* applySources(sources: readonly KnownSource[], application: ArgoApplication, context: Context): Task<Applied> {
  const parts = yield* mapTask(sources.entries(), ([i, { source, folder, downloaded }]) => {
    const ofSource = { ...context, reuse: context.reuse(`source ${i}`, [], createReuse) }
    return downloaded
      ? installChart(downloaded, readRelease(source, folder, application, ofSource), ofSource)
      : buildSource(source, folder, application, ofSource)
  })
  const namespace = readDestinationNamespace(application)
  const placeInDestination = context.reuse('namespace', [namespace], () =>
    memoizeByObject((resource: Resource) => {
      const literal = substituteVariables(resource, undefined)
      return namespace === '' ? literal : withRoot(literal, inDefaultNamespace(literal.object, namespace).root)
    }),
  )
  return context.reuse('sources', [placeInDestination, ...parts], () =>
    mergeSources(parts, placeInDestination, namespace),
  )
}

const listSources = (spec: StructReader): StructReader[] =>
  spec.items('sources').length > 0 ? spec.structs('sources') : [structAt(spec, 'source')]

/**
 * Finds the local folder or downloaded chart for one source of an Application. If there is none, the source is a gap.
 */
function findSourceContent(
  source: StructReader,
  application: ArgoApplication,
  reading: Pick<Reading, 'repository' | 'project'>,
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
    reason: `the chart of Application ${application.name} (not in these files)`,
    cause: { type: 'remote', source: remote },
  }
}

/** A repository of charts without a scheme is an OCI registry. With "oci://", the URL is that of the artifact itself. */
function readRemoteChart(source: StructReader): RemoteChart | undefined {
  const [url, name, version] = [source.text('repoURL'), source.text('chart'), source.text('targetRevision')]
  if (source.given('plugin')) return undefined
  const isArtifact = url.startsWith('oci://') && (name === '' || url.endsWith(`/${name}`))
  if (isArtifact) return parseRemoteArtifact(url, version)
  return parseRemoteChart(url.includes('://') ? url : `oci://${url}`, name, version)
}

/**
 * Finds the local folder that a Git source points to. It is a gap if it is missing, or is built by a tool that we
 * cannot run.
 */
function findSourceFolder(
  source: StructReader,
  { object, name }: ArgoApplication,
  { repository, project }: Pick<Reading, 'repository' | 'project'>,
): string | SourceGap {
  const path = source.text('path')
  const remote = source.given('plugin') ? undefined : readArgoRepository(source)
  const root = repository.rootOf(object, source.text('repoURL'), path) ?? project.downloads.folderOf(remote)
  const folder = root === undefined ? undefined : joinPath(root, path)
  const files = folder === undefined ? undefined : repository.list(folder)
  const gap = (detail: string, cause: GapCause = { type: 'unsupported' }) => ({
    id: `objects Application ${name} ${detail}`,
    reason: `the objects of Application ${name} (${detail})`,
    cause,
  })
  if (folder === undefined || !files)
    return gap(
      repository.lackOf(object, path),
      root === undefined ? { type: 'remote', source: remote } : { type: 'failure' },
    )
  if (source.given('plugin')) return gap('a plugin builds them')
  if (files.some(file => isKustomization(file) || isChartFile(file))) return folder
  if (['kustomize', 'helm'].some(key => !structAt(source, key).empty))
    return gap(`${path} has no kustomization or chart`)
  // The files of Jsonnet may not have been read.
  const directory = structAt(source, 'directory')
  const paths = listDirectoryPaths(directory, folder, repository).filter(file => /\.(?:j|lib)sonnet$/.test(file))
  const isJsonnet = !structAt(directory, 'jsonnet').empty || paths.some(file => file.endsWith('.jsonnet'))
  return isJsonnet ? gap('Jsonnet builds them', { type: 'unsupported', paths }) : folder
}

/** Joins the objects of an Application's sources. If several sources have an object, the last one wins. */
function mergeSources(parts: readonly Applied[], change: (resource: Resource) => Resource, namespace: string) {
  const resourcesBySource = parts.map(({ resources }) => resources.map(change))
  const keyOf = ({ object, optional }: Resource) => `${object.memo(formatDeployerTitle)} ${optional}`
  const last = new Map(
    resourcesBySource.flatMap((resources, i) => resources.map(resource => [keyOf(resource), i] as const)),
  )
  return {
    resources: resourcesBySource.flatMap((resources, i) =>
      resources.filter(resource => last.get(keyOf(resource)) === i),
    ),
    gaps: parts.flatMap(({ gaps }) => gaps.map(gap => placeNear(gap, [namespace]))),
    files: parts.flatMap(({ files }) => files),
    excluded: parts.flatMap(({ excluded = [] }) => excluded),
    releases: parts.flatMap(({ releases = [] }) => releases),
    assumptions: parts.flatMap(({ assumptions = [] }) => assumptions),
  }
}

/** Argo CD lets ".argocd-source.yaml" in the folder replace fields of the source (mergeSourceParameters). */
const findOverrideFiles = (folder: string, name: string, { project }: Context): SourceFile[] =>
  ['', `-${name}`].flatMap(end => project.fileAt(`${toFolderPrefix(folder)}.argocd-source${end}.yaml`) ?? [])

/**
 * Only the fields that Argo CD's image updater writes are understood: Helm's parameters, and images, which are ignored.
 */
const readOverride = memoizeByObject(({ text }: SourceFile) => {
  const { root, problems } = parseDocument(text())
  const keysOf = (node: Node | undefined) =>
    node?.type === 'mapping' ? node.entries.map(({ key }) => keyName(key) ?? '') : []
  const fields = keysOf(root).flatMap(key => keysOf(nodeAt(root, [key])).map(inner => `${key}.${inner}`))
  const isKnown =
    problems.length === 0 && fields.every(field => ['helm.parameters', 'kustomize.images'].includes(field))
  return { isKnown, helm: fields.includes('helm.parameters') ? structAt(createReader(root, []), 'helm') : undefined }
})

/**
 * Builds one source of an Application. Argo CD chooses the tool by the content of the folder: Helm, kustomize, or none.
 */
function* buildSource(source: StructReader, folder: string, application: ArgoApplication, context: Context) {
  const { object, name, inputs } = application
  const { project, reuse } = context
  const unknown = findOverrideFiles(folder, name, context).find(file => !readOverride(file).isKnown)
  if (unknown) {
    const reason = `the objects of Application ${name} (${unknown.path.slice(toFolderPrefix(folder).length)} changes them)`
    return reuse(
      'override',
      [unknown, object],
      (): Applied => ({
        resources: [],
        gaps: [
          {
            id: `override ${unknown.path} ${formatDeployerTitle(object)}`,
            reason,
            cause: { type: 'unsupported' },
            scope: IN_TARGET,
            object,
          },
        ],
        files: [],
      }),
    )
  }
  const chart = source.given('kustomize') ? undefined : project.charts.at(folder)
  if (chart) return yield* installChart(chart, readRelease(source, folder, application, context), context)
  if (!project.kustomizationAt(folder)) return readDirectory(structAt(source, 'directory'), folder, context)
  const settings = structAt(source, 'kustomize')
  const added = [...settings.textMap('commonLabels')]
  const to = readLabelScope(settings)
  const edit = {
    namespace: settings.text('namespace'),
    prefix: settings.text('namePrefix'),
    suffix: settings.text('nameSuffix'),
    labels: added.length > 0 ? [{ to, added, folder } as const] : [],
    components: settings.texts('components').map(component => joinPath(folder, component)),
  }
  return yield* buildEditedKustomization(folder, { ...edit, patches: settings, object, inputs }, context)
}

function readLabelScope(kustomize: StructReader): 'selectors' | 'templates' | 'objects' {
  if (!kustomize.bool('labelWithoutSelector')) return 'selectors'
  return kustomize.bool('labelIncludeTemplates') ? 'templates' : 'objects'
}

/** The files and folders in the folder of a source, and with "recurse" those below. */
function listDirectoryPaths(settings: StructReader, folder: string, { list }: Reading['repository']): string[] {
  const paths = [...(list(folder) ?? [])]
  for (const path of settings.bool('recurse') ? paths : []) for (const child of list(path) ?? []) paths.push(child)
  return paths
}

/** Reads a source that is a plain folder. A source without a tool applies the manifests of its folder as they are. */
function readDirectory(settings: StructReader, folder: string, { project, repository, reuse }: Context): Applied {
  const paths = listDirectoryPaths(settings, folder, repository)
  const matches = (key: string, path: string) =>
    matchesGlob(settings.text(key).replace(/\*+/g, '**'), path.slice(toFolderPrefix(folder).length))
  const files = paths
    .filter(path => /\.(?:ya?ml|json)$/.test(path) && !project.charts.isOfChart(path) && !matches('exclude', path))
    .filter(path => settings.text('include') === '' || matches('include', path))
  const resources = files.map(project.resourcesAt)
  const gaps = files.flatMap(path => gapsOfUnread(project.fileAt(path)))
  const excluded = paths.filter(path => matches('exclude', path))
  return reuse('directory', [...files, ...resources, ...gaps, ...excluded], () => ({
    resources: resources.flat(),
    gaps,
    files,
    excluded,
  }))
}

/** The release of a Helm source. Its values are layered as Argo CD does it: files, inline values, and then parameters. */
function readRelease(source: StructReader, folder: string, application: ArgoApplication, context: Context) {
  const { object, name, inputs } = application
  const helm = structAt(source, 'helm')
  const files = helm
    .texts('valueFiles')
    .flatMap(written => findValuesFile(written, { source, folder }, application, context))
  const key = helm.given('valuesObject') ? 'valuesObject' : 'values'
  const path = [...helm.path, key]
  const inlineValues =
    key === 'values' ? parseDocument(helm.text(key)).root : nodeAt(object.root, path.slice(object.path.length))
  const overrides = findOverrideFiles(folder, name, context)
  const withParameters = overrides.flatMap(file => readOverride(file).helm ?? []).at(-1) ?? helm
  const values: ValuesLayer[] = [
    ...files.flatMap(file => (typeof file === 'string' ? [] : { file })),
    ...(inlineValues ? [readInlineValues(object, path, inlineValues, context.project)] : []),
    ...withParameters.structs('parameters').map(toSetArgument),
  ]
  const fileParameters = helm.items('fileParameters').map(({ node }) => createReader(node, []).text('path'))
  return {
    object,
    valuesPath: [...source.path, 'helm', inlineValues ? key : 'valuesObject'],
    title: `Application ${name}`,
    name: helm.text('releaseName') || name,
    namespace: helm.text('namespace') || readDestinationNamespace(application) || 'default',
    values,
    unknown: [...files.filter(file => typeof file === 'string'), ...fileParameters],
    inputs: [...inputs, ...overrides],
  }
}

/**
 * An item of "valueFiles" is relative to the chart, to the root of the repository ("/values.yaml"), or to another source
 * ("$values/shop.yaml"). A file that is missing is returned as it is written, unless Argo CD ignores that.
 */
function findValuesFile(
  written: string,
  { source, folder }: Pick<KnownSource, 'source' | 'folder'>,
  { object, spec }: ArgoApplication,
  { project, repository }: Context,
): (SourceFile | string)[] {
  const [, ref, path = written] = /^(?:\$([^/]*))?\/(.*)/.exec(written) ?? []
  const referred = ref === undefined ? source : listSources(spec).find(candidate => candidate.text('ref') === ref)
  const repositoryRoot =
    referred &&
    (repository.rootOf(object, referred.text('repoURL'), referred.text('path') || resolvePath(path, '..')) ??
      project.downloads.folderOf(referred.given('chart') ? undefined : readArgoRepository(referred)))
  const start = path === written || referred?.given('chart') ? folder : repositoryRoot
  const file = start === undefined ? undefined : project.fileAt(joinPath(start, path))
  if (file) return [file]
  const canBeIgnored = start !== undefined && !written.includes('://')
  return canBeIgnored && structAt(source, 'helm').bool('ignoreMissingValueFiles') ? [] : [written]
}

/** What a diff compares of a source that is a gap. Its files of values can change while the Application stays the same. */
function inputsOfSource(source: StructReader, application: ArgoApplication, context: Context): GapInput[] {
  const { name, namespace, values, unknown } = readRelease(source, NO_FOLDER, application, context)
  const path = source.path.slice(application.object.path.length)
  return [
    versionInput(source.text('targetRevision')),
    ...['repoURL', 'chart', 'path'].map(key => ({ name: key, text: source.text(key) })),
    ...fieldInputs(application.object, path, ['kustomize', 'directory', 'plugin']),
    { name: 'release', text: [name, namespace, ...unknown].join() },
    ...inputsOfValues(values),
  ]
}

/** A folder in which no file is found, because no path has this character. */
const NO_FOLDER = '\0'

/** Argo CD escapes the commas of a value, unless it is a list. */
function toSetArgument(parameter: StructReader): ValuesLayer {
  const value = parameter.text('value')
  const escaped = value.startsWith('{') && value.endsWith('}') ? value : value.replace(/(?<!\\),/g, '\\,')
  return { set: `${parameter.text('name')}=${escaped}`, isString: parameter.bool('forceString') === true }
}
