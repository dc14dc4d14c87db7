import type { KubernetesObject } from '../objects/object.ts'
import { readerOf } from '../objects/struct-reader.ts'

/** The Chart.yaml of a Helm chart. */
export interface Chart {
  object: KubernetesObject
  name: string
  /** The Kubernetes versions that it supports (">=1.25.0-0"); "" if it has none. */
  kubeVersion: string
}

export function readChart(object: KubernetesObject): Chart {
  const reader = readerOf(object.root, object.path)
  return { object, name: reader.text('name'), kubeVersion: reader.text('kubeVersion') }
}
