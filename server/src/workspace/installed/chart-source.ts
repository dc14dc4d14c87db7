/** Resolves where a HelmRelease's chart is published, as the source-controller of Flux 2.7 does. */

import type { RemoteChart, RemoteRepository } from '../../api/download.ts'
import { parseRemoteArtifact, parseRemoteChart } from '../../helm/load/remote-chart.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { readSpec, type StructReader, structAt } from '../../objects/struct-reader.ts'
import { readObjectName } from '../targets/resource.ts'
import { formatApplicationTitle } from './application.ts'
import { readGitRepository } from './git-source.ts'
import type { SourceReference } from './repository.ts'

type FindSource = (reference: SourceReference) => KubernetesObject | undefined

/** Reads a reference to a Flux source. Its key is the source's title: "HelmRepository flux-system/podinfo". */
export function readSourceReference(reference: StructReader, owner: KubernetesObject): SourceReference {
  const kind = reference.text('kind')
  const name = reference.text('name')
  const namespace = reference.text('namespace') || readObjectName(owner).namespace
  return { kind, name, key: formatApplicationTitle(kind, { namespace, name }) }
}

export function readChartReference(release: KubernetesObject): SourceReference {
  const spec = readSpec(release)
  const reference = spec.given('chartRef') ? structAt(spec, 'chartRef') : structAt(spec, 'chart', 'spec', 'sourceRef')
  return readSourceReference(reference, release)
}

/** Since Flux 2.10, `chart.spec` can be the spec of an OCIRepository. */
export const hasInlineOciChart = (release: KubernetesObject): boolean =>
  structAt(readSpec(release), 'chart').text('kind') === 'OCIRepository'

export interface ChartSource {
  /** For a Git repository, `template` has the chart's path. */
  remote: RemoteChart | RemoteRepository | undefined
  /** The spec that names the chart, and the files that replace its values.yaml. */
  template: StructReader
}

/**
 * Follows the references of a HelmRelease to where its chart is published. `template` is the spec that names the chart
 * and its values files, and `remote` is undefined unless the chart can be downloaded.
 */
export function findChartSource(release: KubernetesObject, find: FindSource): ChartSource {
  const inline = structAt(readSpec(release), 'chart', 'spec')
  if (hasInlineOciChart(release)) return { template: inline, remote: readOciArtifact(inline) }
  const source = find(readChartReference(release))
  const template = source?.kind === 'HelmChart' ? readSpec(source) : inline
  if (source?.kind === 'OCIRepository') return { template, remote: readOciArtifact(readSpec(source)) }
  const repository =
    source?.kind === 'HelmChart' ? find(readSourceReference(structAt(template, 'sourceRef'), source)) : source
  if (repository?.kind !== 'HelmRepository') return { template, remote: readGitRepository(repository) }
  return {
    template,
    remote: parseRemoteChart(readSpec(repository).text('url'), template.text('chart'), template.text('version')),
  }
}

/**
 * Reads the chart that the spec of an OCIRepository points to. The precedence is digest, semver range, tag. A digest can also be
 * appended to the tag, as Renovate does.
 */
function readOciArtifact(spec: StructReader): RemoteChart | undefined {
  const reference = structAt(spec, 'ref')
  const [tag = '', appendedDigest = ''] = reference.text('tag').split('@')
  return parseRemoteArtifact(
    spec.text('url'),
    reference.text('digest') || reference.text('semver') || appendedDigest || tag,
  )
}
