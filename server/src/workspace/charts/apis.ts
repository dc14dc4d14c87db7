/** The APIs of add-ons: which ones a release asks for in .Capabilities, and which ones CRDs define. */

import type { ChartFile, Output, Release, Rendering } from '../../helm/types.ts'
import { isBuiltInGroup } from '../../kubernetes/resources.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader, type StructReader } from '../../objects/struct-reader.ts'
import { parseStream } from '../../yaml/stream.ts'

export interface ReleaseApis {
  /** Those that could change an answer if the cluster had them: "cilium.io/v2", "cilium.io/v2/CiliumNetworkPolicy". */
  absentApis: readonly string[]
  /** The APIs of a group that its skipped CRDs define. */
  findSkippedApis(group: string): readonly string[]
}

export const groupOfApi = (api: string): string => api.replace(/\/.*/, '')

const isOfAddOn = (api: string): boolean => groupOfApi(api).includes('.') && !isBuiltInGroup(groupOfApi(api))

/** The APIs of add-ons that these templates have asked for in vain. */
export function findAbsentApis(
  { asked }: Rendering,
  release: Release,
  isWanted: (file: ChartFile) => boolean,
): string[] {
  const apis = asked.flatMap(({ file, apis }) => (isWanted(file) ? apis : []))
  return [...new Set(apis)].filter(api => isOfAddOn(api) && !release.apis?.includes(api))
}

/** What Helm's .Capabilities.APIVersions has because of an object: each served version, alone and with the kind. */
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

/** The APIs of the CRDs that downloaded files have printed, and that name a group. They are not among the objects. */
export function findDefinedApis(outputs: readonly Pick<Output, 'origin' | 'text'>[], group: string): string[] {
  return outputs
    .filter(
      ({ origin, text }) => origin.file.download && text.includes('CustomResourceDefinition') && text.includes(group),
    )
    .flatMap(({ text }) => parseStream(text.replace(SCHEMA_LINES, '')).documents)
    .map(({ document }) => createReader(document.root, []))
    .flatMap(definition => (definition.text('kind') === 'CustomResourceDefinition' ? readServedApis(definition) : []))
}

/** Lines that are indented this far belong to a schema. They are megabytes, and say nothing about the API. */
const SCHEMA_LINES = /^ {13}.*\n/gm
