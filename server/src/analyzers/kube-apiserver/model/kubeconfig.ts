import type { KubernetesObject } from '../../../objects/object.ts'
import { createReader, type StructReader } from '../../../objects/struct-reader.ts'
import { fieldOf } from '../../../yaml/fields.ts'

/** The entries that a kubeconfig's current context selects. Each is undefined if its name does not resolve. */
export interface Kubeconfig {
  root: StructReader
  context: StructReader | undefined
  cluster: StructReader | undefined
  user: StructReader | undefined
}

/**
 * Detects a kubeconfig heuristically. Three of the five usual fields are enough, so files with mistakes are still
 * recognized.
 */
export function isKubeconfig({ kind, apiVersion, root }: KubernetesObject): boolean {
  const fields = ['clusters', 'contexts', 'current-context'].filter(key => fieldOf(root, key))
  return fields.length + Number(kind === 'Config') + Number(apiVersion === 'v1') >= 3
}

/**
 * Resolves the current context. As in k8s.io/client-go/tools/clientcmd 1.34, a missing name is "" and selects an
 * unnamed entry.
 */
export function readKubeconfig(object: KubernetesObject): Kubeconfig {
  const root = createReader(object.root, object.path)
  const findByName = (section: string, name = '') => {
    const entry = listKubeconfigEntries(root, section).find(namedEntry => namedEntry.text('name') === name)
    return entry && (entry.struct(section) ?? createReader(undefined, entry.path))
  }
  const context = findByName('context', root.text('current-context'))
  return {
    root,
    context,
    cluster: findByName('cluster', context?.text('cluster')),
    user: findByName('user', context?.text('user')),
  }
}

export const listKubeconfigEntries = (root: StructReader, part: string): StructReader[] =>
  root.items(`${part}s`).map(({ node, path }) => createReader(node, path))
