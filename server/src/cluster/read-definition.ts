import type { KubernetesObject } from '../objects/object.ts'
import { createReader } from '../objects/struct-reader.ts'

/** A custom resource, as its CustomResourceDefinition names it. */
export interface Definition {
  group: string
  resource: string
  /** Its singular, kind and short names, in lowercase. */
  names: readonly string[]
  namespaced: boolean
}

/** undefined if it is not a CustomResourceDefinition. */
export function readCrd({ kind, apiVersion, root, path }: KubernetesObject): Definition | undefined {
  if (kind !== 'CustomResourceDefinition' || !apiVersion?.startsWith('apiextensions.k8s.io/')) return undefined
  const spec = createReader(root, path).struct('spec')
  const names = spec?.struct('names')
  if (!spec || !names) return undefined
  return {
    group: spec.text('group'),
    resource: names.text('plural'),
    names: [names.text('singular'), names.text('kind').toLowerCase(), ...names.texts('shortNames')],
    namespaced: spec.text('scope') !== 'Cluster',
  }
}
