/**
 * Names the sources of objects that can stay unread. Users write these names under `assumeEmpty`, so they are a public format
 * that must not change with the wording of a message.
 */

import { hideCredentials } from '../../base/hide-credentials.ts'
import { elideVariables } from '../../base/wording.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { readObjectName } from './resource.ts'

type NamedSource =
  /** A Flux or Argo CD object, a rule that generates objects, or a Secret or ConfigMap with Helm values. */
  | { type: 'object'; kind: string; namespace: string; name: string }
  /** A remote resource or component of a kustomization. */
  | { type: 'url'; url: string }
  /** The plugins of a kustomization. `folder` is relative to .whichrule.yaml. */
  | { type: 'generators'; folder: string }
  /** An item of a kustomization's "helmCharts". */
  | { type: 'chart'; name: string }
  | { type: 'dependency'; name: string; chart: string }
  /** A policy whose kind, and usually also whose name, SOPS has encrypted. */
  | { type: 'encrypted'; fileName: string }

/** Returns the entry of `assumeEmpty` for a source, such as "HelmRelease shop/db". */
export function nameSource(source: NamedSource): string {
  switch (source.type) {
    case 'object': {
      // Argo CD identifies an Application by its name, and one that an ApplicationSet generates may state no namespace.
      const hasNamespace = source.namespace !== '' && source.kind !== 'Application'
      return elideVariables(`${source.kind} ${hasNamespace ? `${source.namespace}/` : ''}${source.name}`)
    }
    case 'url':
      return hideCredentials(source.url).replace(/\?.*/, '')
    case 'generators':
      return `generators of ${source.folder || '.'}`
    case 'chart':
      return `chart ${source.name}`
    case 'dependency':
      return `dependency ${source.name} of chart ${source.chart}`
    case 'encrypted':
      return `encrypted file ${source.fileName}`
  }
}

export const nameObjectSource = (object: KubernetesObject): string =>
  nameSource({ type: 'object', kind: object.kind ?? '', ...readObjectName(object) })
