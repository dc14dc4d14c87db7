/** Kustomizations of Flux 2.7: kustomize-controller and pkg/kustomize/kustomize_generator.go. */

import { memoize, memoizeByObject } from '../../base/memoize.ts'
import type { Task } from '../../base/task.ts'
import { flatMapTask, onceTask } from '../../base/task.ts'
import { matchesGlob } from '../../helm/pattern.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader, type StructReader } from '../../objects/struct-reader.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { hasPlaceholder, PLACEHOLDER } from '../../yaml/placeholder.ts'
import { toFolderPrefix } from '../charts/find-charts.ts'
import { fieldInputs } from '../gap-inputs.ts'
import { listPathPrefixes } from '../kustomize/kustomization.ts'
import { type Resource, readObjectName } from '../kustomize/resource.ts'
import type { Project } from '../project.ts'
import {
  type Application,
  type Applied,
  buildEditedKustomization,
  type Context,
  formatApplicationTitle,
  formatDeployerTitle,
  knownNamespace,
  toGapApplication,
} from './application.ts'
import { readSpec, structAt } from './kinds.ts'
import { foldersAround, joinPath, type Repository, type Source } from './repository.ts'
import { substituteVariables, type Variables } from './substitute.ts'

/** With "kubeConfig", the objects go to another cluster. */
export function findTargetCluster(spec: StructReader): string {
  const config = structAt(spec, 'kubeConfig')
  return structAt(config, 'secretRef').text('name') || structAt(config, 'configMapRef').text('name')
}

export function readFluxKustomization(object: KubernetesObject, repository: Repository): Application {
  const spec = readSpec(object)
  return readKustomizationSpec(object, spec, structAt(spec, 'sourceRef'), repository)
}

/** The Flux Operator makes the first Kustomization from "sync", in place of the file that "flux bootstrap" writes. */
export function readFluxInstance(object: KubernetesObject, repository: Repository): Application[] {
  const sync = structAt(readSpec(object), 'sync')
  return sync.given('path') ? [readKustomizationSpec(object, sync, sync.text('url'), repository)] : []
}

function readKustomizationSpec(
  object: KubernetesObject,
  spec: StructReader,
  source: Source,
  repository: Repository,
): Application {
  const [path, namespace] = [spec.text('path'), spec.text('targetNamespace')]
  const common = { object, title: formatDeployerTitle(object), cluster: findTargetCluster(spec) }
  const root = repository.rootOf(object, source, path)
  const folder = root === undefined ? undefined : joinPath(root, path)
  if (folder === undefined || !repository.list(folder))
    return toGapApplication(common, {
      reason: `the objects of ${common.title} (${repository.lackOf(object, path)})`,
      isError: root !== undefined,
      namespace: knownNamespace(namespace),
      inputs: [
        ...fieldInputs(
          object,
          ['spec'],
          spec.keys().filter(key => !SCHEDULING.includes(key)),
        ),
        ...(typeof source === 'string'
          ? [{ name: 'sync', node: nodeAt(object.root, ['spec', 'sync']) }]
          : repository.inputsOfSource(`${source.text('kind')} ${source.text('name')}`)),
      ],
    })
  const needs = structAt(spec, 'postBuild')
    .structs('substituteFrom')
    .map(source => formatValuesSourceTitle(source, object))
  const prepare = (context: Context) => {
    const labels = [...structAt(spec, 'commonMetadata').textMap('labels')]
    const components = spec.texts('components').map(component => joinPath(folder, component))
    const edit = {
      namespace,
      prefix: spec.text('namePrefix'),
      suffix: spec.text('nameSuffix'),
      labels: labels.length > 0 ? [{ to: 'objects', added: labels, folder } as const] : [],
      components: components.filter(component => !spec.bool('ignoreMissingComponents') || repository.list(component)),
      resources: context.project.kustomizationAt(folder) ? [] : listManifestsBelow(folder, context.project, repository),
    }
    return buildEditedKustomization(
      folder,
      { ...edit, patches: spec, object, inputs: [object, ...edit.components] },
      context,
    )
  }
  function* apply(context: Context): Task<Applied> {
    const variables = variablesOf(spec, needs.map(context.find))
    return yield* withVariables(yield* prepare(context), variables, context)
  }
  return { ...common, folder, root, needs, prepare, apply }
}

/** These only decide when the objects are applied. */
const SCHEDULING = ['interval', 'retryInterval', 'timeout', 'wait', 'dependsOn', 'healthChecks', 'healthCheckExprs']

export function withVariables(
  built: Applied,
  variables: Variables | undefined,
  { reuse }: Pick<Context, 'reuse'>,
): Task<Applied> {
  const change = reuse('variables', [variables && JSON.stringify([...variables.values]), variables?.isComplete], () =>
    memoizeByObject((resource: Resource) => substituteVariables(resource, variables)),
  )
  const substitute = function* (): Task<Applied> {
    const resources = yield* flatMapTask(built.resources, resource => [change(resource)])
    return { ...built, resources, generated: built.generated?.map(change) }
  }
  return reuse('substituted', [built, change], () => onceTask(substitute))()
}

/** An item of "substituteFrom" or "valuesFrom" names an object in the same namespace. */
export const formatValuesSourceTitle = (item: StructReader, owner: KubernetesObject): string =>
  formatApplicationTitle(item.text('kind'), { namespace: readObjectName(owner).namespace, name: item.text('name') })

/**
 * The entries of a ConfigMap or Secret. What SOPS has encrypted is a placeholder. So is every value of a Secret: it could
 * otherwise reach an answer or the message of a template, in any encoding.
 */
export function readConfigData({ root, kind }: KubernetesObject): Map<string, string> {
  const fields = createReader(root, [])
  const entries = [...fields.textMap('data'), ...fields.textMap('stringData')]
  return new Map(entries.map(([key, text]) => [key, kind === 'Secret' || text.includes('ENC[') ? PLACEHOLDER : text]))
}

function variablesOf(spec: StructReader, sources: readonly (KubernetesObject | undefined)[]): Variables | undefined {
  const read = sources.flatMap(source => (source ? [...source.memo(readConfigData)] : []))
  const variables = [...read, ...structAt(spec, 'postBuild').textMap('substitute')]
  const values = new Map(variables.map(([name, text]) => [name, text.replaceAll('\n', '')]))
  const isComplete = !sources.includes(undefined) && !read.some(([, text]) => hasPlaceholder(text))
  return values.size === 0 && isComplete ? undefined : { values, isComplete }
}

/** What Flux takes in without a kustomization: all YAML files, and a subfolder with a kustomization as a whole. */
export function listManifestsBelow(top: string, project: Project, { list }: Repository): string[] {
  const isIgnored = (path: string) =>
    foldersAround(path)
      .reverse()
      .flatMap(folder => {
        const file = project.fileAt(`${toFolderPrefix(folder)}.sourceignore`)
        const relative = path.slice(toFolderPrefix(folder).length)
        return file ? patternsIn(file).filter(({ matches }) => matches(relative)) : []
      })
      .at(-1)?.isIgnored === true
  const manifests: string[] = []
  const waiting = [top]
  for (const folder of waiting) {
    for (const path of list(folder) ?? []) {
      const by = project.kustomizationAt(path)
      if (list(path) && !by) waiting.push(path)
      else if (by ? !isIgnored(`${path}/kustomization.yaml`) : /\.ya?ml$/.test(path) && !isIgnored(path))
        manifests.push(path)
    }
  }
  return manifests.filter(path => !project.charts.isOfChart(path))
}

/** The lines of a .sourceignore are those of a .gitignore. A name without a slash matches at any depth. */
const patternsIn = memoizeByObject(({ text }: { text(): string }) =>
  Array.from(text().matchAll(/^(!?)([^#\s]\S*)/gm), ([, negation, line = '']) => {
    const glob = line.replace(/^\/|\/$/g, '')
    const globs = [...new Set([glob, glob.replace(/(^|\/)\*\*\//, '$1')])]
    const partsOf = (path: string) => (/\/./.test(line) ? listPathPrefixes(path) : path.split('/'))
    const matches = memoize((path: string) => partsOf(path).some(part => globs.some(glob => matchesGlob(glob, part))))
    return { matches, isIgnored: negation === '' }
  }),
)
