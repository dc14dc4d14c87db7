import type { KubernetesObject } from '../objects/object.ts'
import { readerOf } from '../objects/struct-reader.ts'

/** The Chart.yaml of a Helm chart. */
export interface Chart {
  object: KubernetesObject
  name: string
  /** "https://…/my-chart/": the start of the chart's paths; "" if they are relative to its folder. */
  folder: string
  /** The Kubernetes versions that it supports (">=1.25.0-0"); "" if it has none. */
  kubeVersion: string
  /** The folders of subcharts that values can disable. */
  optional: readonly string[]
}

const FILE = 'Chart.yaml'

/** undefined if it is not a Chart.yaml. */
export function readChart(object: KubernetesObject): Chart | undefined {
  const { uri, apiVersion, kind, root, path } = object
  if (!`/${uri}`.endsWith(`/${FILE}`) || kind !== undefined || !(apiVersion === 'v1' || apiVersion === 'v2'))
    return undefined
  const own = readerOf(root, path)
  const folder = uri.slice(0, -FILE.length)
  const dependencies = own.items('dependencies').map(({ node, path }) => readerOf(node, path))
  const optional = dependencies.filter(one => one.given('condition') || one.given('tags'))
  return {
    object,
    name: own.text('name'),
    folder,
    kubeVersion: own.text('kubeVersion'),
    optional: optional.map(one => `${folder}charts/${one.text('name')}/`),
  }
}
