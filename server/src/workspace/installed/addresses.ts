/** Reads the source addresses from which Flux and Argo CD objects fetch their files. */

import type { RemoteSource } from '../../api/download.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { readSpec, type StructReader, structAt } from '../../objects/struct-reader.ts'
import { deployerKindOf } from '../files/deployers.ts'
import { readArgoRepository, readGitRepository } from './git-source.ts'
import { listWrittenSources, withNestedGenerators } from './repository.ts'

export interface SourceAddress {
  /** A URL, or the kind and name of a Flux source. */
  address: string
  /** For Git: the branch, tag or commit. "" is the default branch. A chart's version is an input of its gap instead. */
  revision: string
  /** Set if the revision can be downloaded. */
  remote?: RemoteSource | undefined
  /** True if `address` names a Flux source object, which has its own address. */
  isReference?: boolean
}

/** Lists the sources that a Flux or Argo CD object refers to. Returns an empty list for other objects. */
export function listSourceAddresses(object: KubernetesObject): SourceAddress[] {
  const spec = readSpec(object)
  if (object.apiVersion?.startsWith('source.toolkit.fluxcd.io/')) return listOfFluxSource(object, spec)
  switch (deployerKindOf(object)) {
    case 'Kustomization':
      return readReference(spec, 'sourceRef')
    case 'HelmRelease': {
      const chart = structAt(spec, 'chart', 'spec')
      const inline = chart.given('url') ? [{ address: chart.text('url'), revision: '' }] : []
      return [...inline, ...readReference(chart, 'sourceRef'), ...readReference(spec, 'chartRef')]
    }
    case 'FluxInstance':
      return readAddress(structAt(spec, 'sync'), 'url', 'ref')
    case 'Application':
      return listOfApplication(spec)
    case 'ApplicationSet':
      return [...listOfApplication(structAt(spec, 'template', 'spec')), ...listOfGenerators(spec)]
    default:
      return []
  }
}

function listOfFluxSource(object: KubernetesObject, spec: StructReader): SourceAddress[] {
  const address = spec.text('url') || [spec.text('endpoint'), spec.text('bucketName')].filter(Boolean).join('/')
  if (address === '') return readReference(spec, 'sourceRef')
  if (object.kind !== 'GitRepository') return [{ address, revision: '' }]
  return [{ address, revision: [...spec.textMap('ref').values()].join(' '), remote: readGitRepository(object) }]
}

function readReference(owner: StructReader, key: string): SourceAddress[] {
  const reference = owner.struct(key)
  const name = [reference?.text('namespace'), reference?.text('name')].filter(Boolean).join('/')
  return reference ? [{ address: `${reference.text('kind')} ${name}`, revision: '', isReference: true }] : []
}

function readAddress(owner: StructReader, urlKey: string, revisionKey: string): SourceAddress[] {
  const revision = owner.text(revisionKey)
  return owner.given(urlKey) ? [{ address: owner.text(urlKey), revision: revision === 'HEAD' ? '' : revision }] : []
}

function listOfApplication(spec: StructReader): SourceAddress[] {
  return listWrittenSources(spec).flatMap(source => {
    const isChart = source.given('chart') || source.text('repoURL').startsWith('oci://')
    return readAddress(source, 'repoURL', 'targetRevision').map(written =>
      isChart ? { ...written, revision: '' } : { ...written, remote: readArgoRepository(source) },
    )
  })
}

const listOfGenerators = (spec: StructReader): SourceAddress[] =>
  spec
    .structs('generators')
    .flatMap(withNestedGenerators)
    .flatMap(generator => readAddress(structAt(generator, 'git'), 'repoURL', 'revision'))
