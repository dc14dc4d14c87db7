import type { SourceText } from '../../../../server/src/index.ts'
import { documents } from '../../../support/remote-manifests.ts'

export const deployment = (name: string, namespace = 'shop') => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name, namespace },
  spec: { selector: { matchLabels: { app: name } }, template: { metadata: { labels: { app: name } } } },
})

export const app = (name: string) => ({ podSelector: { matchLabels: { app: name } } })

export const policy = (name: string, spec: object, namespace = 'shop') => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name, namespace },
  spec,
})

/** A policy that admits a peer to the pods of db. */
export const admit = (name: string, peer: object, ...ports: number[]) =>
  policy(name, { ...app('db'), ingress: [{ from: [peer], ports: ports.map(port => ({ port })) }] })

export const CLOSED = policy('closed', { podSelector: {}, policyTypes: ['Ingress'] })

export interface Overlay {
  objects?: object[]
  /** Further fields of its kustomization. */
  fields?: object
}

export function writeOverlays(base: object[], overlays: Record<string, Overlay>): SourceText[] {
  const writeFolder = (folder: string, { objects = [], fields }: Overlay, bases: string[]) => [
    {
      uri: `${folder}/kustomization.yaml`,
      text: documents({ resources: [...bases, ...(objects.length > 0 ? ['all.yaml'] : [])], ...fields }),
    },
    ...(objects.length > 0 ? [{ uri: `${folder}/all.yaml`, text: documents(...objects) }] : []),
  ]
  return [
    ...writeFolder('base', { objects: base }, []),
    ...Object.entries(overlays).flatMap(([name, overlay]) => writeFolder(name, overlay, ['../base'])),
  ]
}

/** Policies that change no connection. Without a scope, `reach` lists the installation with the most objects. */
export const PADDING = [1, 2, 3].map(number => ({
  ...CLOSED,
  metadata: { name: `closed-${number}`, namespace: 'shop' },
}))
