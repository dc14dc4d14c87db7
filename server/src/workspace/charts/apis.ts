/** Finds the add-on APIs that a release looks up in .Capabilities, and the APIs that CRDs define. */

import type { ChartFile, Output, Release, Rendering } from '../../helm/model/types.ts'
import { isBuiltInGroup } from '../../kubernetes/resources.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader, type StructReader } from '../../objects/struct-reader.ts'
import { parseStream } from '../../yaml/parse/stream.ts'

export interface ReleaseApis {
  /** Missing APIs whose presence could change an answer: "cilium.io/v2", "cilium.io/v2/CiliumNetworkPolicy". */
  absentApis: readonly string[]
  /** Returns the APIs of a group that are defined by CRDs that the release rendered but did not parse. */
  findSkippedApis(group: string): readonly string[]
}

export const groupOfApi = (api: string): string => api.replace(/\/.*/, '')

export const groupApis = (apis: readonly string[]): Map<string, string[]> => Map.groupBy(new Set(apis), groupOfApi)

const isOfAddOn = (api: string): boolean => groupOfApi(api).includes('.') && !isBuiltInGroup(groupOfApi(api))

/** Lists the add-on APIs that the selected templates looked up and did not find. */
export function findAbsentApis(
  { asked }: Rendering,
  release: Release,
  isWanted: (file: ChartFile) => boolean,
): string[] {
  const apis = asked.flatMap(({ file, apis }) => (isWanted(file) ? apis : []))
  return [...new Set(apis)].filter(api => isOfAddOn(api) && !release.apis?.includes(api))
}

/**
 * Lists the entries that a CRD adds to Helm's .Capabilities.APIVersions: each served version, with and without the
 * kind.
 */
export const listApisOfCrd = ({ kind, root, path }: KubernetesObject): string[] =>
  kind === 'CustomResourceDefinition' ? readServedApis(createReader(root, path)) : []

function readServedApis(definition: StructReader): string[] {
  const spec = definition.struct('spec')
  if (!spec) return []
  return spec
    .structs('versions')
    .filter(version => version.bool('served') !== false)
    .map(version => `${spec.text('group')}/${version.text('name')}`)
    .flatMap(api => [api, `${api}/${spec.struct('names')?.text('kind')}`])
}

/**
 * Lists the APIs of the CRDs in downloaded templates whose output mentions `group`. These CRDs are not among the
 * target's objects, so they are parsed here.
 */
export function findDefinedApis(outputs: readonly Pick<Output, 'origin' | 'text'>[], group: string): string[] {
  return outputs
    .filter(
      ({ origin, text }) => origin.file.download && text.includes('CustomResourceDefinition') && text.includes(group),
    )
    .flatMap(({ text }) => parseStream(text.replace(SCHEMA_LINES, '')).documents)
    .map(({ document }) => createReader(document.root, []))
    .flatMap(definition => (definition.text('kind') === 'CustomResourceDefinition' ? readServedApis(definition) : []))
}

/**
 * Matches deeply indented lines, which belong to a CRD's schema. Schemas can be megabytes long and are not needed here.
 */
const SCHEMA_LINES = /^ {13}.*\n/gm
