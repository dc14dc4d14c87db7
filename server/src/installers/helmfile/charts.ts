/** Resolves the field "chart" of a release. */

import { isArchive } from '../../base/file-names.ts'
import { parseRemoteArtifact, parseRemoteChart } from '../../helm/load/remote-chart.ts'
import { spendCharacters, spendSteps } from '../../helm/model/failure.ts'
import type { Dict } from '../../helm/model/value.ts'
import { hasPlaceholder, PLACEHOLDER } from '../../yaml/placeholder.ts'
import { nameOf } from '../lookup.ts'
import type { ChartReference } from '../plan.ts'
import type { Scope } from './render.ts'
import { applyDefaults } from './unknown-values.ts'
import { asDict, itemsAt, textAt } from './yaml-values.ts'

/** The URL of each repository by its name. */
export function readRepositories(spec: Dict): Map<string, string> {
  const entries = itemsAt(spec, 'repositories').map(({ value }): [string, string] => {
    const repository = asDict(value)
    const url = applyDefaults(textAt(repository, 'url'))
    const needsScheme = textAt(repository, 'oci') === 'true' && !url.includes('://')
    return [textAt(repository, 'name'), needsScheme ? `oci://${url}` : url]
  })
  return new Map(entries)
}

function findSource(chart: string, version: string, repositories: ReadonlyMap<string, string>) {
  if (chart.startsWith('oci://')) return parseRemoteArtifact(chart, version)
  const [alias = '', ...path] = chart.split('/')
  const url = repositories.get(alias)?.replace(/\/$/, '') ?? ''
  if (url.startsWith('oci://')) return parseRemoteArtifact([url, ...path].join('/'), version)
  return parseRemoteChart(url, path.join('/'), version)
}

/** A local folder need not have a chart, because helmfile also installs plain manifests and kustomizations. */
export function resolveChart(
  { lookup, folder }: Scope,
  release: Dict,
  repositories: ReadonlyMap<string, string>,
): ChartReference {
  const chart = applyDefaults(textAt(release, 'chart') || textAt(release, 'directory')) || PLACEHOLDER
  const path = lookup.join(folder, chart)
  if (lookup.isChart(path) || lookup.isFolder(path)) return { type: 'local', folder: path }
  const isRemote = chart.includes('://') || repositories.has(chart.split('/')[0] ?? '')
  if (isArchive(chart) && !isRemote) return lookup.findArchive(folder, chart)
  if (hasPlaceholder(chart) && !isRemote)
    return {
      type: 'unknown',
      folders: lookup.matchCharts(
        chart.startsWith(PLACEHOLDER) ? chart.replace(/^\ue000\/(?:\.\.\/)*/, PLACEHOLDER) : path,
      ),
    }
  // An OCI address can end with a tag or a digest.
  const [, address = chart, tag = ''] = /^(oci:\/\/.*\/[^/:@]*)[:@]([^/]*)$/s.exec(chart) ?? []
  const version = applyDefaults(textAt(release, 'version')) || tag
  // A query can have a token, and the name is printed.
  const name = nameOf(address.replace(/\?.*/s, '').replace(/\/$/, ''))
  return { type: 'remote', name, version, source: findSource(address, version, repositories) }
}

/** The chart folders that a text names, for a helmfile that cannot be evaluated. */
export function findNamedCharts({ lookup, folder }: Scope, text: string): string[] {
  spendCharacters(text.length)
  const paths = new Set(text.replace(/\{\{[^{}]*\}\}/g, PLACEHOLDER).match(/[\w./\ue000-]+/g))
  const quoted = text.match(/(?<=")[\w./-]+(?=")/g) ?? []
  spendSteps(10 * (paths.size + quoted.length))
  return [...paths, ...quoted].flatMap(written => {
    const path = lookup.join(folder, written)
    if (!hasPlaceholder(written)) return lookup.isChart(path) ? path : []
    return /\w\//.test(written) ? lookup.matchCharts(written.startsWith(PLACEHOLDER) ? written : path) : []
  })
}
