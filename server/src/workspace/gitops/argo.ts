/** Applications of Argo CD 3.1: reposerver/repository/repository.go. */

import type { RemoteChart } from '../../api/download.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { createReuse } from '../../base/reuse.ts'
import { mapTask, type Task } from '../../base/task.ts'
import type { Gap, GapInput } from '../../cluster/gap.ts'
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
import { type Charts, isChartFile, toFolderPrefix } from '../charts/find-charts.ts'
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
  knownNamespace,
  type Reading,
  toGapApplication,
} from './application.ts'
import { readSpec, structAt } from './kinds.ts'
import { joinPath, type Repository } from './repository.ts'
import { substituteVariables } from './substitute.ts'

/** An Application as it is written, or as an ApplicationSet fills it in. */
interface ArgoApplication {
  object: KubernetesObject
  name: string
  spec: StructReader
  /** `spec` is the same as long as these are. */
  inputs: readonly unknown[]
}

export const readWrittenApplication = (object: KubernetesObject): ArgoApplication => ({
  object,
  name: readObjectName(object).name,
  spec: readSpec(object),
  inputs: [object],
})

const OWN_CLUSTER = /^(?:in-cluster|kubernetes\.default\.svc(?:\.cluster\.local)?(?::443)?)$/

/** One for the sources that are in the files or were downloaded, and a gap for each of the others. */
export function readArgoApplication(
  application: ArgoApplication,
  { repository, project }: Pick<Reading, 'repository' | 'project'>,
): Application[] {
  const { object, name, spec } = application
  const destination = structAt(spec, 'destination')
  const cluster = (destination.text('name') || destination.text('server')).replace(/^https?:\/\/|\/$/g, '')
  const title = formatApplicationTitle('Application', { namespace: readObjectName(object).namespace, name })
  // A cluster with a variable in its name is unknown, so it may be this one.
  const common = { object, title, cluster: OWN_CLUSTER.test(cluster) || /[{\ue000]/.test(cluster) ? '' : cluster }
  const namespace = destination.text('namespace')
  const sources = sourcesOf(spec)
    .filter(source => !source.given('ref') || source.given('path') || source.given('chart'))
    .map(source => ({ source, content: contentOf(source, application, repository, project.charts) }))
  const known = sources.flatMap(({ source, content }) => ('reason' in content ? [] : { source, ...content }))
  const gaps = sources.flatMap(({ source, content }, i): Application[] => {
    if (!('reason' in content)) return []
    const withInputs = (inputs?: GapInput[]) =>
      toGapApplication(
        { ...common, title: `${title} ${i}` },
        { ...content, namespace: knownNamespace(namespace), inputs },
      )
    return [{ ...withInputs(), resolve: context => withInputs(inputsOfSource(source, application, context)) }]
  })
  function* apply(context: Context): Task<Applied> {
    const parts = yield* mapTask(known.entries(), ([i, { source, folder, downloaded }]) => {
      const ofSource = { ...context, reuse: context.reuse(`source ${i}`, [], createReuse) }
      return downloaded
        ? installChart(downloaded, releaseOf(source, folder, application, ofSource), ofSource)
        : buildSource(source, folder, application, ofSource)
    })
    const change = context.reuse('namespace', [namespace], () =>
      memoizeByObject((resource: Resource) => {
        const literal = substituteVariables(resource, undefined)
        return namespace === '' ? literal : withRoot(literal, inDefaultNamespace(literal.object, namespace).root)
      }),
    )
    return context.reuse('sources', [change, ...parts], () => mergeSources(parts, change, namespace))
  }
  if (known.length === 0) return gaps
  const local = known.find(({ downloaded }) => !downloaded)
  if (!local) return [{ ...common, isDownloaded: true, apply }, ...gaps]
  const root = repository.rootOf(object, local.source.text('repoURL'), local.source.text('path'))
  return [{ ...common, folder: local.folder, root, apply }, ...gaps]
}

const sourcesOf = (spec: StructReader): StructReader[] =>
  spec.items('sources').length > 0 ? spec.structs('sources') : [structAt(spec, 'source')]

function contentOf(
  source: StructReader,
  application: ArgoApplication,
  repository: Repository,
  charts: Charts,
): { folder: string; downloaded?: Chart } | Gap {
  if (!source.given('chart') && !source.text('repoURL').startsWith('oci://')) {
    const folder = folderOf(source, application, repository)
    return typeof folder === 'string' ? { folder } : folder
  }
  const remote = remoteChartOf(source)
  const downloaded = charts.downloaded(remote)
  if (downloaded) return { folder: downloaded.folder, downloaded }
  return { reason: `the chart of Application ${application.name} (not in these files)`, remote }
}

/** A repository of charts without a scheme is an OCI registry. With "oci://", the URL is that of the artifact itself. */
function remoteChartOf(source: StructReader): RemoteChart | undefined {
  const [url, name, version] = [source.text('repoURL'), source.text('chart'), source.text('targetRevision')]
  if (source.given('plugin')) return undefined
  const isArtifact = url.startsWith('oci://') && (name === '' || url.endsWith(`/${name}`))
  if (isArtifact) return parseRemoteArtifact(url, version)
  return parseRemoteChart(url.includes('://') ? url : `oci://${url}`, name, version)
}

function folderOf(source: StructReader, { object, name }: ArgoApplication, repository: Repository): string | Gap {
  const path = source.text('path')
  const root = repository.rootOf(object, source.text('repoURL'), path)
  const folder = root === undefined ? undefined : joinPath(root, path)
  const files = folder === undefined ? undefined : repository.list(folder)
  const gap = (cause: string) => ({ reason: `the objects of Application ${name} (${cause})` })
  if (folder === undefined || !files) return { ...gap(repository.lackOf(object, path)), isError: root !== undefined }
  if (source.given('plugin')) return gap('a plugin builds them')
  if (files.some(file => isKustomization(file) || isChartFile(file))) return folder
  if (['kustomize', 'helm'].some(key => !structAt(source, key).empty))
    return gap(`${path} has no kustomization or chart`)
  // The files of Jsonnet may not have been read.
  const isJsonnet = !structAt(source, 'directory', 'jsonnet').empty || files.some(file => file.endsWith('.jsonnet'))
  return isJsonnet ? gap('Jsonnet builds them') : folder
}

/** If several sources have an object, the last one wins. */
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
    gaps: parts.flatMap(({ gaps }) => gaps.map(gap => ({ ...gap, near: gap.near ?? [namespace] }))),
    files: parts.flatMap(({ files }) => files),
    excluded: parts.flatMap(({ excluded = [] }) => excluded),
    assumptions: parts.flatMap(({ assumptions = [] }) => assumptions),
  }
}

/** These files replace fields of the source: mergeSourceParameters. */
const overridesIn = (folder: string, name: string, { project }: Context): SourceFile[] =>
  ['', `-${name}`].flatMap(end => project.fileAt(`${toFolderPrefix(folder)}.argocd-source${end}.yaml`) ?? [])

/** Only what tools write there is followed: parameters, and images, which change no answer. */
const overrideOf = memoizeByObject(({ text }: SourceFile) => {
  const { root, problems } = parseDocument(text())
  const keysOf = (node: Node | undefined) =>
    node?.type === 'mapping' ? node.entries.map(({ key }) => keyName(key) ?? '') : []
  const fields = keysOf(root).flatMap(key => keysOf(nodeAt(root, [key])).map(inner => `${key}.${inner}`))
  const isKnown =
    problems.length === 0 && fields.every(field => ['helm.parameters', 'kustomize.images'].includes(field))
  return { isKnown, helm: fields.includes('helm.parameters') ? structAt(createReader(root, []), 'helm') : undefined }
})

function* buildSource(source: StructReader, folder: string, application: ArgoApplication, context: Context) {
  const { object, name, inputs } = application
  const { project, reuse } = context
  const unknown = overridesIn(folder, name, context).find(file => !overrideOf(file).isKnown)
  if (unknown) {
    const reason = `the objects of Application ${name} (${unknown.path.slice(toFolderPrefix(folder).length)} changes them)`
    return reuse(
      'override',
      [unknown, object],
      (): Applied => ({ resources: [], gaps: [{ reason, object }], files: [] }),
    )
  }
  const chart = source.given('kustomize') ? undefined : project.charts.at(folder)
  if (chart) return yield* installChart(chart, releaseOf(source, folder, application, context), context)
  if (!project.kustomizationAt(folder)) return readDirectory(structAt(source, 'directory'), folder, context)
  const settings = structAt(source, 'kustomize')
  const added = [...settings.textMap('commonLabels')]
  const to = !settings.bool('labelWithoutSelector')
    ? 'selectors'
    : settings.bool('labelIncludeTemplates')
      ? 'templates'
      : 'objects'
  const edit = {
    namespace: settings.text('namespace'),
    prefix: settings.text('namePrefix'),
    suffix: settings.text('nameSuffix'),
    labels: added.length > 0 ? [{ to, added, folder } as const] : [],
    components: settings.texts('components').map(component => joinPath(folder, component)),
  }
  return yield* buildEditedKustomization(folder, { ...edit, patches: settings, object, inputs }, context)
}

function readDirectory(settings: StructReader, folder: string, { project, repository, reuse }: Context): Applied {
  const paths = [...(repository.list(folder) ?? [])]
  for (const path of settings.bool('recurse') ? paths : [])
    for (const child of repository.list(path) ?? []) paths.push(child)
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

function releaseOf(source: StructReader, folder: string, application: ArgoApplication, context: Context) {
  const { object, name, spec, inputs } = application
  const { project, repository } = context
  const helm = structAt(source, 'helm')
  const files = helm.texts('valueFiles').flatMap(written => {
    const [, ref, path = written] = /^(?:\$([^/]*))?\/(.*)/.exec(written) ?? []
    const referredSource =
      ref === undefined ? source : sourcesOf(spec).find(candidateSource => candidateSource.text('ref') === ref)
    const inRepository =
      referredSource &&
      repository.rootOf(object, referredSource.text('repoURL'), referredSource.text('path') || resolvePath(path, '..'))
    const start = path === written || referredSource?.given('chart') ? folder : inRepository
    const file = start === undefined ? undefined : project.fileAt(joinPath(start, path))
    const isSkipped = start !== undefined && !written.includes('://') && helm.bool('ignoreMissingValueFiles')
    return file ?? (isSkipped ? [] : written)
  })
  const key = helm.given('valuesObject') ? 'valuesObject' : 'values'
  const path = [...helm.path, key]
  const inlineValues =
    key === 'values' ? parseDocument(helm.text(key)).root : nodeAt(object.root, path.slice(object.path.length))
  const overrides = overridesIn(folder, name, context)
  const values: ValuesLayer[] = [
    ...files.flatMap(file => (typeof file === 'string' ? [] : { file })),
    ...(inlineValues ? [readInlineValues(object, path, inlineValues, project)] : []),
    ...(overrides.flatMap(file => overrideOf(file).helm ?? []).at(-1) ?? helm).structs('parameters').map(toSetArgument),
  ]
  const others = helm.items('fileParameters').map(({ node }) => createReader(node, []).text('path'))
  return {
    object,
    valuesPath: [...source.path, 'helm', inlineValues ? key : 'valuesObject'],
    title: `Application ${name}`,
    name: helm.text('releaseName') || name,
    namespace: helm.text('namespace') || structAt(spec, 'destination').text('namespace') || 'default',
    values,
    unknown: [...files.filter(file => typeof file === 'string'), ...others],
    inputs: [...inputs, ...overrides],
  }
}

/** With the files of values, which can change while the Application stays the same. */
function inputsOfSource(source: StructReader, application: ArgoApplication, context: Context): GapInput[] {
  const { name, namespace, values, unknown } = releaseOf(source, NO_FOLDER, application, context)
  const path = source.path.slice(application.object.path.length)
  return [
    versionInput(source.text('targetRevision')),
    ...['repoURL', 'chart', 'path'].map(key => ({ name: key, text: source.text(key) })),
    ...fieldInputs(application.object, path, ['kustomize', 'directory', 'plugin']),
    { name: 'release', text: [name, namespace, ...unknown].join() },
    ...inputsOfValues(values),
  ]
}

/** No path has this character. */
const NO_FOLDER = '\0'

/** Argo CD escapes the commas of a value, unless it is a list. */
function toSetArgument(parameter: StructReader): ValuesLayer {
  const value = parameter.text('value')
  const escaped = value.startsWith('{') && value.endsWith('}') ? value : value.replace(/(?<!\\),/g, '\\,')
  return { set: `${parameter.text('name')}=${escaped}`, isString: parameter.bool('forceString') === true }
}
