/** HelmReleases of Flux 2.7: helm-controller and pkg/chartutil/values.go. */

import { memoizeByObject } from '../../base/memoize.ts'
import type { Task } from '../../base/task.ts'
import type { ValuesLayer } from '../../helm/types.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { StructReader } from '../../objects/struct-reader.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { parseDocument } from '../../yaml/parse-document.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { valuesIn } from '../charts/inline-values.ts'
import { pathOf } from '../kustomize/kustomization.ts'
import { patched, readPatches } from '../kustomize/patches.ts'
import type { Project } from '../kustomize/project.ts'
import { nameOf, type Resource } from '../kustomize/resource.ts'
import {
  type Application,
  type Applied,
  asGap,
  type Context,
  installChart,
  knownNamespace,
  type Reading,
  titleOfObject,
} from './application.ts'
import { clusterOf, dataOf, titleOfSource } from './flux.ts'
import { specOf, structAt } from './kinds.ts'
import { joinPath } from './repository.ts'

export function readHelmRelease(object: KubernetesObject, { repository, project }: Reading): Application {
  const spec = specOf(object)
  const template = structAt(spec, 'chart', 'spec')
  const [path, source] = [template.text('chart'), structAt(template, 'sourceRef')]
  const common = { object, title: titleOfObject(object), cluster: clusterOf(spec) }
  const target = spec.text('targetNamespace')
  const namespace = target || nameOf(object).namespace
  const isPath = ['GitRepository', 'Bucket'].includes(source.text('kind'))
  const root = isPath ? repository.rootOf(object, source, path) : undefined
  const chart = root === undefined ? undefined : project.charts.at(joinPath(root, path))
  if (root === undefined || !chart)
    return asGap(common, {
      reason: `the chart of ${common.title} (not in these files)`,
      namespace: knownNamespace(namespace),
    })
  const items = spec.structs('valuesFrom')
  const needs = items.map(item => titleOfSource(item, object))

  const apply = function* (context: Context): Task<Applied> {
    const sources = needs.map(context.find)
    // An optional Secret is more likely to be created by hand.
    const isAbsent = items.map((item, i) => !sources[i] && item.bool('optional') && item.text('kind') === 'ConfigMap')
    const layers = items.map((item, i) => layerFrom(item, sources[i], project))
    const files = template.texts('valuesFiles').map(one => project.fileAt(joinPath(root, one)) ?? one)
    const missing = template.bool('ignoreMissingValuesFiles') ? [] : files.filter(one => typeof one === 'string')
    const own = nodeAt(object.root, ['spec', 'values'])
    const settings = {
      ...common,
      name: spec.text('releaseName') || [target, nameOf(object).name].filter(Boolean).join('-'),
      namespace: namespace || 'default',
      defaults: files.length > 0 ? files.filter(one => typeof one !== 'string') : undefined,
      values: [
        ...layers.flatMap(layer => (layer && 'root' in layer ? layer : [])),
        ...(own ? [valuesIn(object, [...spec.path, 'values'], own, project)] : []),
        ...layers.flatMap(layer => (layer && 'set' in layer ? layer : [])),
      ],
      unknown: [...missing, ...needs.filter((_, i) => !layers[i] && !isAbsent[i])],
      assumed: needs.flatMap((one, i) => (isAbsent[i] ? `no optional ${one}` : [])),
      inputs: [object, ...sources],
    }
    return postRendered(yield* installChart(chart, settings, context))(object)
  }
  return { ...common, folder: chart.folder, needs, apply }
}

/** undefined if the values are missing, encrypted or in a Secret. */
function layerFrom(
  item: StructReader,
  source: KubernetesObject | undefined,
  project: Project,
): ValuesLayer | undefined {
  const [key, target] = [item.text('valuesKey') || 'values.yaml', item.text('targetPath')]
  const text = source?.memo(dataOf).get(key)
  if (!source || text === undefined || hasPlaceholder(text)) return undefined
  const [, , quoted] = /^(["'])(.*)\1$/s.exec(text) ?? []
  if (target !== '') return { set: `${target}=${quoted ?? text}`, isString: quoted !== undefined }
  const { root, problems } = parseDocument(text)
  if (problems.length > 0) return undefined
  return root ? valuesIn(source, [...source.path, 'data', key], root, project) : { set: '' }
}

/** "postRenderers" are patches of kustomize. */
const postRendered = memoizeByObject((built: Applied) =>
  memoizeByObject((object: KubernetesObject): Applied => {
    const renderers = specOf(object).structs('postRenderers')
    const patches = renderers.flatMap(one => [
      ...readPatches(
        { object },
        'patches',
        { documentsAt: () => [], read: document => document },
        structAt(one, 'kustomize'),
      ),
    ])
    const change = (resource: Resource) =>
      patches.reduce<Resource | undefined>((one, patch) => one && patched(one, patch, pathOf(object.uri)), resource)
    return { ...built, resources: built.resources.flatMap(one => change(one) ?? []) }
  }),
)
