import type { KubernetesObject } from '../objects/object.ts'
import { createReader } from '../objects/struct-reader.ts'

/** The Chart.yaml of a Helm chart. */
export interface Chart {
  object: KubernetesObject
  name: string
  /** The Kubernetes versions that it supports (">=1.25.0-0"); "" if it has none. */
  kubeVersion: string
}

export function readChartObject(object: KubernetesObject): Chart {
  const reader = createReader(object.root, object.path)
  return { object, name: reader.text('name'), kubeVersion: reader.text('kubeVersion') }
}
