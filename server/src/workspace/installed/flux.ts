/** Builds Kustomizations as Flux 2.7 does (kustomize-controller and pkg/kustomize/kustomize_generator.go). */

import { formatDoubtSentence } from '../../api/doubt.ts'
import { parseGitIgnore } from '../../base/git-ignore.ts'
import { memoize, memoizeByObject } from '../../base/memoize.ts'
import { flatMapTask, onceTask, type Task } from '../../base/task.ts'
import type { GapCause, GapInput } from '../../cluster/gap.ts'
import { IN_ALL_NAMESPACES, scopeOfDestination } from '../../cluster/gap.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader, readSpec, type StructReader, structAt } from '../../objects/struct-reader.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { hasPlaceholder, PLACEHOLDER } from '../../yaml/placeholder.ts'
import { withoutNestedCharts } from '../charts/find-charts.ts'
import { joinPath, listAncestorFolders, toFolderPrefix } from '../files/paths.ts'
import { withMetadata } from '../kustomize/labels.ts'
import type { Project } from '../project/project.ts'
import { fieldInputs } from '../targets/gap-inputs.ts'
import { type Resource, readObjectName, withRoot } from '../targets/resource.ts'
import {
  type Application,
  type Applied,
  buildEditedKustomization,
  type Context,
  formatApplicationTitle,
  formatDeployerTitle,
  scopeOfRelease,
  toGapApplication,
} from './application.ts'
import { readSourceReference } from './chart-source.ts'
import { readGitRepository } from './git-source.ts'
import type { Repository, Source } from './repository.ts'
import { canBeLocal } from './repository.ts'
import { maskNestedVariables, substituteVariables, type Variables } from './substitute.ts'

/** Identifies a remote destination cluster by the name in "kubeConfig". Returns "" for the local cluster. */
export function findDestinationCluster(spec: StructReader): string {
  const config = structAt(spec, 'kubeConfig')
  return structAt(config, 'secretRef').text('name') || structAt(config, 'configMapRef').text('name')
}

export function readFluxKustomization(object: KubernetesObject, repository: Repository): Application {
  const spec = readSpec(object)
  return readKustomizationSpec(object, spec, structAt(spec, 'sourceRef'), repository)
}

/**
 * Reads the root Kustomization that the Flux Operator generates from a FluxInstance's "sync". It replaces the file that
 * "flux bootstrap" writes.
 */
export function readFluxInstance(object: KubernetesObject, repository: Repository): Application[] {
  const sync = structAt(readSpec(object), 'sync')
  return sync.given('path') ? [readKustomizationSpec(object, sync, sync.text('url'), repository)] : []
}

/**
 * Reads a Flux Kustomization as an application. A source in another repository is resolved later, after its
 * GitRepository is applied, because the cluster can patch that object.
 */
function readKustomizationSpec(
  object: KubernetesObject,
  spec: StructReader,
  source: Source,
  repository: Repository,
): Application {
  const path = spec.text('path')
  const variableTitles = listVariableSources(object, spec)
  const toUnreadApplication = (cause: GapCause, doubt = repository.describeMissingPath(object, path)) => {
    const withVariableSources = (variableSources: readonly KubernetesObject[]) =>
      toGapApplication(describeKustomization(object, spec), {
        id: `objects ${formatDeployerTitle(object)} ${formatDoubtSentence(doubt)}`,
        title: `the objects of ${formatDeployerTitle(object)}`,
        ...doubt,
        at: ['spec', 'path'],
        cause,
        scope:
          canBeLocal(source) && !canDeployAnywhere(cause, object)
            ? scopeOfRelease(spec.text('targetNamespace'), object)
            : scopeOfDestination(spec.text('targetNamespace'), IN_ALL_NAMESPACES),
        inputs: [...listGapInputs(object, spec, source, repository), ...variableSources.flatMap(inputsOfVariables)],
      })
    const resolve = ({ find }: Context) => withVariableSources(variableTitles.flatMap(title => find(title) ?? []))
    return { ...withVariableSources([]), needs: variableTitles, resolve }
  }
  const readIfFolderExists = (artifact: Artifact) =>
    repository.list(joinPath(artifact.root, path)) ? toFolderApplication(object, spec, artifact) : undefined

  if (typeof source !== 'string' && !canBeLocal(source))
    return toUnreadApplication({ type: 'unsupported' }, { why: 'not-evaluated', about: `its ${source.text('kind')}` })
  const root = repository.rootOf(object, source, path)
  if (root !== undefined) {
    const gitRepository =
      typeof source === 'string' ? undefined : repository.fluxSourceFor(readSourceReference(source, object))
    return (
      readIfFolderExists({ root, gitRepository }) ??
      toUnreadApplication({ type: 'failure', path: joinPath(root, path) })
    )
  }
  if (typeof source === 'string') return toUnreadApplication({ type: 'remote' })
  const reference = readSourceReference(source, object)
  const resolve = (context: Context): Application => {
    const gitRepository = context.find(reference.key) ?? repository.fluxSourceFor(reference)
    const remote = readGitRepository(gitRepository)
    const downloadRoot = context.project.downloads.folderOf(remote)
    if (downloadRoot === undefined) return toUnreadApplication({ type: 'remote', source: remote }).resolve(context)
    return (
      readIfFolderExists({ root: downloadRoot, gitRepository }) ??
      toUnreadApplication({ type: 'failure' }, { why: 'invalid', message: `its source has no ${path}` }).resolve(
        context,
      )
    )
  }
  return { ...toUnreadApplication({ type: 'remote' }), needs: [reference.key, ...variableTitles], resolve }
}

/**
 * A pinned release of another project stays in the namespace of its Kustomization. A branch is usually a team's own repository, and
 * Flux's namespace says nothing about where its objects go.
 */
const canDeployAnywhere = (cause: GapCause, kustomization: KubernetesObject): boolean =>
  cause.type === 'remote' && !cause.source && readObjectName(kustomization).namespace === 'flux-system'

const inputsOfVariables = (source: KubernetesObject): GapInput[] =>
  ['data', 'stringData'].map(field => ({ name: '', node: nodeAt(source.root, [field]) }))

/** The files of a source. `gitRepository` is set if these files define the source. */
interface Artifact {
  root: string
  gitRepository?: KubernetesObject | undefined
}

const describeKustomization = (object: KubernetesObject, spec: StructReader) => ({
  object,
  title: formatDeployerTitle(object),
  cluster: findDestinationCluster(spec),
})

const listVariableSources = (object: KubernetesObject, spec: StructReader): string[] =>
  structAt(spec, 'postBuild')
    .structs('substituteFrom')
    .map(item => formatValuesSourceTitle(item, object))

/** Creates an application that builds a Kustomization's folder and then substitutes variables. */
function toFolderApplication(object: KubernetesObject, spec: StructReader, artifact: Artifact): Application {
  const { root } = artifact
  const needs = listVariableSources(object, spec)
  const prepare = (context: Context) => buildFolder(artifact, object, spec, context)
  function* apply(context: Context): Task<Applied> {
    const variables = readVariables(spec, needs.map(context.find))
    const built = yield* withVariables(yield* prepare(context), variables, context)
    return context.reuse('labeled', [built, object], () => labelNamespaces(built, object))
  }
  return {
    ...describeKustomization(object, spec),
    type: 'readable',
    folder: joinPath(root, spec.text('path')),
    root,
    source: artifact.gitRepository,
    needs,
    prepare,
    apply,
  }
}

const labelNamespaces = (built: Applied, owner: KubernetesObject): Applied => ({
  ...built,
  resources: built.resources.map(resource => withOwnerLabels(resource, 'kustomize', owner)),
})

/** Flux labels each object with its owner. Only a Namespace gets these labels here, because a policy can select it by them. */
export function withOwnerLabels(
  resource: Resource,
  controller: 'kustomize' | 'helm',
  owner: KubernetesObject,
): Resource {
  if (resource.object.kind !== 'Namespace' || owner.kind === 'FluxInstance') return resource
  const labels = Object.entries(readObjectName(owner))
    .filter(([, value]) => value !== '')
    .map(([key, value]) => [`${controller}.toolkit.fluxcd.io/${key}`, value] as const)
  return withRoot(resource, withMetadata(resource.object.root, 'labels', labels))
}

/**
 * Lists the settings of a Flux Kustomization whose folder is unavailable. A diff compares them in place of its objects.
 */
function listGapInputs(
  object: KubernetesObject,
  spec: StructReader,
  source: Source,
  repository: Repository,
): GapInput[] {
  const fields = spec.keys().filter(key => !SCHEDULING_FIELDS.includes(key))
  const sourceInputs =
    typeof source === 'string'
      ? [{ name: 'sync', node: nodeAt(object.root, ['spec', 'sync']) }]
      : repository.inputsOfSource(readSourceReference(source, object))
  return [...fieldInputs(object, ['spec'], fields), ...sourceInputs]
}

/**
 * Builds the folder of a Flux Kustomization. If the folder has no kustomization, Flux generates one with all manifests
 * below it.
 */
function buildFolder(
  artifact: Artifact,
  object: KubernetesObject,
  spec: StructReader,
  context: Context,
): Task<Applied> {
  const { project, repository } = context
  const folder = joinPath(artifact.root, spec.text('path'))
  const labels = [...structAt(spec, 'commonMetadata').textMap('labels')]
  const components = spec
    .texts('components')
    .map(component => joinPath(folder, component))
    .filter(component => !spec.bool('ignoreMissingComponents') || repository.list(component))
  const edit = {
    namespace: spec.text('targetNamespace'),
    prefix: spec.text('namePrefix'),
    suffix: spec.text('nameSuffix'),
    labels: labels.length > 0 ? [{ to: 'objects', added: labels, folder } as const] : [],
    components,
    resources: project.kustomizationAt(folder)
      ? []
      : listManifestsBelow(folder, project, repository).filter(path => !isIgnoredBySource(path, artifact)),
  }
  return buildEditedKustomization(folder, { ...edit, patches: spec, object, inputs: [object, ...components] }, context)
}

/** Fields that only affect when objects are applied, so a diff ignores them. */
const SCHEDULING_FIELDS = [
  'interval',
  'retryInterval',
  'timeout',
  'wait',
  'dependsOn',
  'healthChecks',
  'healthCheckExprs',
]

/**
 * Substitutes the variables of "postBuild" in all objects. An object is only substituted again if it or a variable has
 * changed.
 */
export function withVariables(
  build: Applied,
  variables: Variables | undefined,
  { reuse }: Pick<Context, 'reuse'>,
): Task<Applied> {
  const substituteInResource = reuse(
    'variables',
    [variables && JSON.stringify([...variables.values]), variables?.isComplete],
    () => memoizeByObject((resource: Resource) => substituteVariables(resource, variables)),
  )
  const substitute = function* (): Task<Applied> {
    const resources = yield* flatMapTask(build.resources, resource => [substituteInResource(resource)])
    return { ...build, resources, generated: build.generated?.map(substituteInResource) }
  }
  return reuse('substituted', [build, substituteInResource], () => onceTask(substitute))()
}

/**
 * Returns the title of the object that an item of "substituteFrom" or "valuesFrom" references. It is in the owner's
 * namespace.
 */
export const formatValuesSourceTitle = (item: StructReader, owner: KubernetesObject): string =>
  formatApplicationTitle(item.text('kind'), { namespace: readObjectName(owner).namespace, name: item.text('name') })

/**
 * Reads the entries of a ConfigMap or Secret. SOPS-encrypted values and all values of a Secret are replaced with
 * placeholders, so that variable substitution cannot leak them into an answer.
 */
export function readConfigData({ root, kind }: KubernetesObject): Map<string, string> {
  const fields = createReader(root, [])
  const entries = [...fields.textMap('data'), ...fields.textMap('stringData')]
  return new Map(entries.map(([key, text]) => [key, kind === 'Secret' || text.includes('ENC[') ? PLACEHOLDER : text]))
}

/**
 * Collects the postBuild variables, or returns undefined if there are none. A missing or secret source marks the set as
 * incomplete.
 */
function readVariables(spec: StructReader, sources: readonly (KubernetesObject | undefined)[]): Variables | undefined {
  const read = sources.flatMap(source => (source ? [...source.memo(readConfigData)] : []))
  const variables = [...read, ...structAt(spec, 'postBuild').textMap('substitute')]
  const values = new Map(variables.map(([name, text]) => [name, maskNestedVariables(text.replaceAll('\n', ''))]))
  const isComplete = !sources.includes(undefined) && !read.some(([, text]) => hasPlaceholder(text))
  return values.size === 0 && isComplete ? undefined : { values, isComplete }
}

/**
 * Lists the resources of the kustomization that Flux generates for a folder: all YAML files, recursively. A subfolder
 * with a kustomization is listed as one resource.
 */
export function listManifestsBelow(top: string, project: Project, { list }: Repository): string[] {
  const manifests: string[] = []
  const folders = [top]
  for (const folder of folders) {
    for (const path of list(folder) ?? []) {
      if (project.kustomizationAt(path)) {
        if (!isIgnoredByFlux(`${path}/kustomization.yaml`, project)) manifests.push(path)
      } else if (list(path)) folders.push(path)
      else if (/\.ya?ml$/.test(path) && !isIgnoredByFlux(path, project)) manifests.push(path)
    }
  }
  return withoutNestedCharts(manifests, top, project.charts)
}

/** Whether Flux leaves a file out of its source. The last matching line of the nearest .sourceignore decides. */
function isIgnoredByFlux(path: string, { fileAt }: Project): boolean {
  const verdicts = listAncestorFolders(path).map(folder => {
    const file = fileAt(`${toFolderPrefix(folder)}.sourceignore`)
    return file && readIgnorePatterns(file)(path.slice(toFolderPrefix(folder).length))
  })
  return verdicts.find(verdict => verdict !== undefined) === 'ignored'
}

/** Without "ignore", Flux leaves out the files of CI services and tools. These are the ones that can be YAML. */
const DEFAULT_IGNORE =
  '.github/\n.circleci/\n.travis.yml\n.gitlab-ci.yml\nappveyor.yml\n.drone.yml\ncloudbuild.yaml\ncodeship-*.yml\n.goreleaser.yml\n.sops.yaml\n.flux.yaml'

const readSourcePatterns = memoizeByObject((gitRepository: KubernetesObject) =>
  readIgnorePatterns({ text: () => readSpec(gitRepository).text('ignore') || DEFAULT_IGNORE }),
)

/** Whether the field "ignore" of a GitRepository leaves out a file or folder. */
function isIgnoredBySource(path: string, { root, gitRepository }: Artifact): boolean {
  const relative = path.slice(toFolderPrefix(root).length)
  return gitRepository !== undefined && readSourcePatterns(gitRepository)(relative) === 'ignored'
}

/** Returns a cached test for the paths of manifests and of folders with a kustomization. */
const readIgnorePatterns = memoizeByObject(({ text }: { text(): string }) => {
  const verdictOf = parseGitIgnore(text())
  return memoize((path: string) => verdictOf(path, !/\.ya?ml$/.test(path)))
})
