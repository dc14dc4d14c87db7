/** Computes the `KustomizeUse` of each file from the built targets. */
import { memoize, memoizeByObject, memoizeUntilDropped } from '../../base/memoize.ts'
import type { Reuse } from '../../base/reuse.ts'
import { createKubernetesObject, type KubernetesObject } from '../../objects/object.ts'
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import { resolvePath } from '../files/paths.ts'
import type { SourceFile } from '../files/source-file.ts'
import type { Project } from '../project/project.ts'
import type { Target } from '../targets/target.ts'
import { applyKustomizeUse, type FindKustomizeUse, type KustomizeUse } from './kustomize-use.ts'
import { withAddedLabels } from './labels.ts'

/**
 * Creates a lookup from a file's URI to the namespace and labels that all overlays including the file agree on. The
 * namespace is "" if they disagree. The lookup returns undefined for a file that no kustomization includes.
 */
export function findKustomizeUses(project: Project, builtTargets: readonly Target[]): FindKustomizeUse {
  const inclusions = builtTargets.flatMap(({ source, resources }) => {
    if (source === 'files') return []
    const written = resources.flatMap(({ object, names }) =>
      object.kind === 'ServiceAccount' ? names.slice(0, 1) : [],
    )
    const accounts = new Set(written.map(({ namespace, name }) => `${namespace || 'default'}/${name}`))
    return resources.flatMap(({ object, namespace: written, labels }) => {
      // Skip an entry point's plain files and charts. `addedLabels` is only set on objects that passed through a
      // kustomization.
      if (source === 'entry point' && object.addedLabels === undefined) return []
      const namespace = written.replace(/\$\{[^{}]*\}/g, PLACEHOLDER)
      const uris = new Set([object.uri, ...(object.patches ?? []).map(patch => patch.object.uri)])
      return Array.from(uris, uri => ({ uri, namespace, labels, accounts }))
    })
  })
  const inclusionsByFile = Map.groupBy(inclusions, ({ uri }) => uri)
  return memoize(uri => {
    const inclusions = inclusionsByFile.get(uri) ?? []
    const isPatch = project.isPatch(resolvePath(uri))
    if (inclusions.length === 0 && !isPatch && !project.isIncluded(resolvePath(uri))) return undefined
    const [firstNamespace = '', ...otherNamespaces] = new Set(inclusions.map(inclusion => inclusion.namespace))
    return {
      isPatch,
      namespace: otherNamespaces.length === 0 ? firstNamespace : '',
      labels:
        inclusions[0]?.labels.filter(labelSet => inclusions.every(({ labels }) => labels.includes(labelSet))) ?? [],
      accounts: [...new Set(inclusions.map(inclusion => inclusion.accounts))],
    }
  })
}

/**
 * Returns a file's objects with the overlays' common namespace and labels, for editor features. NetworkPolicies get no
 * labels, because edits need their selectors as written.
 */
export function withKustomizeUse(file: SourceFile, use: KustomizeUse | undefined, reuse: Reuse) {
  if (!use) return listObjectsWithoutUse(file)
  const change = reuse(`use ${file.uri}`, [use], () =>
    memoizeByObject((written: KubernetesObject) => {
      const object = applyKustomizeUse(written, use)
      const isLabeled = use.labels.length > 0 && object.kind !== 'NetworkPolicy'
      return isLabeled
        ? createKubernetesObject({ ...object, root: withAddedLabels(object.root, object, use.labels) })
        : object
    }),
  )
  return file.objects().map(change)
}

const listObjectsWithoutUse = memoizeUntilDropped((file: SourceFile) =>
  file.objects().map(object => object.memo(applyNoUse)),
)

const applyNoUse = (object: KubernetesObject): KubernetesObject => applyKustomizeUse(object, undefined)
