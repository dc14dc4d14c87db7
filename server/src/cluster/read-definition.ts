import type { KubernetesObject } from '../objects/object.ts'
import { createReader, type StructReader } from '../objects/struct-reader.ts'

/** A custom resource, as its CustomResourceDefinition names it. */
export interface Definition {
  group: string
  resource: string
  /** Its singular, kind and short names, in lowercase. */
  names: readonly string[]
  namespaced: boolean
}

/** The custom resources that a CRD defines, or for which Crossplane creates CRDs from a CompositeResourceDefinition. */
export function readDefinitions({ kind, apiVersion, root, path }: KubernetesObject): Definition[] {
  const isCrd = kind === 'CustomResourceDefinition' && apiVersion?.startsWith('apiextensions.k8s.io/')
  const isComposite = kind === 'CompositeResourceDefinition' && apiVersion?.startsWith('apiextensions.crossplane.io/')
  const spec = isCrd || isComposite ? createReader(root, path).struct('spec') : undefined
  if (!spec) return []
  const defaultScope = apiVersion === 'apiextensions.crossplane.io/v1' ? 'Cluster' : 'Namespaced'
  const namespaced = !(spec.text('scope') || defaultScope).endsWith('Cluster')
  return [...readNames(spec, 'names', namespaced), ...readNames(spec, 'claimNames', true)]
}

function readNames(spec: StructReader, key: string, namespaced: boolean): Definition[] {
  const names = spec.struct(key)
  if (!names) return []
  const words = [names.text('singular'), names.text('kind').toLowerCase(), ...names.texts('shortNames')]
  return [{ group: spec.text('group'), resource: names.text('plural'), names: words, namespaced }]
}
