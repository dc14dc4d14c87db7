/** The objects of Flux, Argo CD and Kyverno that make a controller apply further objects. */
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader, type StructReader } from '../../objects/struct-reader.ts'

const GROUPS = {
  Kustomization: 'kustomize.toolkit.fluxcd.io',
  FluxInstance: 'fluxcd.controlplane.io',
  HelmRelease: 'helm.toolkit.fluxcd.io',
  Application: 'argoproj.io',
  ApplicationSet: 'argoproj.io',
} as const

/**
 * The kind of an object of Flux or Argo CD that applies others. Returns undefined for other objects, and for one that
 * is embedded in another.
 */
export function deployerKindOf({ apiVersion, kind, outerPath }: KubernetesObject): keyof typeof GROUPS | undefined {
  const deployerKind = kind as keyof typeof GROUPS
  return outerPath.length === 0 &&
    Object.hasOwn(GROUPS, deployerKind) &&
    apiVersion?.startsWith(`${GROUPS[deployerKind]}/`)
    ? deployerKind
    : undefined
}

/** Names the tool that reconciles a Flux or Argo CD object. */
export const nameGitOpsTool = ({ apiVersion }: KubernetesObject): string =>
  apiVersion?.startsWith(`${GROUPS.Application}/`) ? 'Argo CD' : 'Flux'

/** A quick search for Kustomizations and instances of Flux, Applications and ApplicationSets. */
export const mayHaveEntryPoint = (text: string): boolean =>
  text.includes('kustomize.toolkit.fluxcd.io/v') ||
  (text.includes('fluxcd.controlplane.io/v') && text.includes('FluxInstance')) ||
  (text.includes('argoproj.io/v') && /kind["']?: *["']?Application/.test(text))

/** The same for all objects that decide what is applied: also HelmReleases, sources, ResourceSets and rules that generate objects. */
export const mayHaveDeployer = (text: string): boolean =>
  text.includes('.toolkit.fluxcd.io/v') ||
  text.includes('fluxcd.controlplane.io/v') ||
  mayHaveEntryPoint(text) ||
  (text.includes('kyverno.io/v') && text.includes('generate'))

/** A struct that is missing is read as an empty one. */
export const structAt = (owner: StructReader, ...keys: string[]): StructReader =>
  keys.reduce((outer, key) => outer.struct(key) ?? createReader(undefined, [...outer.path, key]), owner)

export const readSpec = ({ root, path }: KubernetesObject): StructReader => structAt(createReader(root, path), 'spec')

export const isFluxSource = ({ apiVersion, kind }: KubernetesObject): boolean =>
  apiVersion?.startsWith('source.toolkit.fluxcd.io/') === true &&
  ['GitRepository', 'HelmRepository', 'OCIRepository', 'HelmChart'].includes(kind ?? '')
