/** Resolves the chart argument of a helm command. */

import { chartNameOfArchive, listArchivePatterns } from '../../base/archive-names.ts'
import { fileNameOfPath, folderOfPath, isArchive } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { parseRemoteArtifact, parseRemoteChart } from '../../helm/load/remote-chart.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import { listArchives, toArchiveReference } from '../archives.ts'
import type { ChartReference } from '../plan.ts'
import { indexFolders, matchCharts, rootOf, toAbsolute } from './paths.ts'
import type { Run } from './programs.ts'
import { isKnown, MARKER, toPlaceholders } from './symbols.ts'

/** The argument and the flags --repo and --version, with the defaults of their variables. */
interface ChartArguments {
  chart: string
  repository: string | undefined
  version: string
  folder: string
  start: string
}

const ANY = '\ue0100\ue011'

/** Also finds the repositories that another job or target adds. */
const findRepositories = memoizeByObject(
  (file: ChartFile) =>
    new Map(
      [...file.text().matchAll(/ repo add (?:--\S+ )?([\w.-]+) +["']?(https?:[^\s"';]+)/g)].map(([, name, url]) => [
        name,
        url,
      ]),
    ),
)

/** The folders of the charts that `helm package` would turn into an archive of this name. "" is any name. */
function findPackagedCharts(name: string, { paths: { files } }: Run): string[] {
  return [...files.chartFolders].filter(folder => {
    const declared = /^name: *["']?([\w.-]+)/m.exec(files.fileAt(files.join(folder, 'Chart.yaml'))?.text() ?? '')?.[1]
    return name === '' || name === (declared ?? fileNameOfPath(folder))
  })
}

/** The path in a command such as $(ls packages/shop-*.tgz). A name alone can be in any folder, as with find. */
function findListedArchive(chart: string, { symbols }: Run): string | undefined {
  const source = symbols.sole(chart)?.key ?? ''
  const [path, ...others] = new Set(source.startsWith('(') ? listArchivePatterns(source) : [])
  if (path === undefined) return undefined
  if (others.length > 0) return `${ANY}/*.tgz`
  return path.includes('/') ? path.replace(/^\*/, ANY) : `${ANY}/${path}`
}

/** In shop-$VERSION.tgz, the variable is no part of the chart's name. A wildcard or another variable can be. */
function hasVersionVariable(chart: string, { symbols }: Run): boolean {
  const [variable] = symbols.list(fileNameOfPath(chart))
  return (
    /^[^*\ue010]+-\ue010/.test(fileNameOfPath(chart)) && /version|(?:\b|_)(?:ver|tag)\b/i.test(variable?.title ?? '')
  )
}

/** An archive that is left over from an earlier run does not count if this run packages that chart again. */
function resolveArchive({ chart, folder, start }: ChartArguments, run: Run): ChartReference {
  const absolute = folderOfPath(chart).startsWith('\ue010') ? chart : toAbsolute(folder, chart)
  const path = run.paths.resolve(absolute, start) ?? absolute
  const name = chartNameOfArchive(chart)
  const isNameComplete = hasVersionVariable(chart, run)
  const candidates = listArchives(run.paths.files).filter(
    file => !isNameComplete || chartNameOfArchive(file) === name || !/-v?\d+\.\d/.test(fileNameOfPath(file)),
  )
  const archive = toArchiveReference(toPlaceholders(path).replaceAll('*', PLACEHOLDER), candidates)
  const folders = findPackagedCharts(name, run)
  const isPackagedHere = run.packaged.some(packaged => name === '' || name === packaged.name)
  const isOwn = folders.length > 0 && (archive.paths.length === 0 || isPackagedHere)
  return isOwn ? { type: 'unknown', folders } : archive
}

/** Returns undefined for a local path that is not a chart. */
export function resolveChartArgument(given: ChartArguments, run: Run, file: ChartFile): ChartReference | undefined {
  const { chart, repository, folder, start } = given
  const { files } = run.paths
  const version = toPlaceholders(given.version)
  const name = toPlaceholders(fileNameOfPath(chart))
  const fromRepository = (url = ''): ChartReference => ({
    type: 'remote',
    name,
    version,
    source: parseRemoteChart(toPlaceholders(url), name, version),
  })
  if (repository !== undefined) return fromRepository(repository)
  if (chart.startsWith('oci://')) {
    const [, url = '', tag = version] = /^(.*?)(?::([^:/]+))?$/s.exec(toPlaceholders(chart)) ?? []
    return { type: 'remote', name: fileNameOfPath(url), version: tag, source: parseRemoteArtifact(url, tag) }
  }
  if (chart.includes('://')) return fromRepository()
  if (isArchive(chart)) return resolveArchive(given, run)
  const listed = findListedArchive(chart, run)
  if (listed !== undefined) return resolveArchive({ ...given, chart: listed }, run)
  const absolute = chart.startsWith('\ue010') ? chart : toAbsolute(folder, chart)
  const path = run.paths.resolve(absolute, start)
  if (path !== undefined && files.chartFolders.has(path)) return { type: 'local', folder: path }
  const alias = /^(\w[\w.-]*)\/[^/]+$/.exec(chart)?.[1]
  const url = alias && (run.repositories.get(alias) ?? findRepositories(file).get(alias))
  if (url) return fromRepository(url)
  if (!isKnown(absolute)) {
    // Nothing is known about the folders before the last "..".
    const pattern = path ?? absolute.replace(/^.*\/\.\.(?=\/|$)/s, ANY).replace(/\/\.(?=\/|$)|\/$/g, '')
    const folders = matchCharts(files)(pattern.replace(MARKER, ANY))
    if (folders.length > 0) return { type: 'unknown', folders }
  }
  // The repository can be checked out in another folder.
  const root = rootOf(files).length
  const moved = [...files.chartFolders].filter(
    each => each.includes('/', root + 1) && absolute.replace(/\/\.?$/, '').endsWith(toAbsolute('', each.slice(root))),
  )
  if (moved.length === 1 && moved[0]) return { type: 'local', folder: moved[0] }
  if (!alias || /^(?:charts?|helm|deploy)$/.test(alias)) return undefined
  return indexFolders(files).has(run.paths.resolve(toAbsolute(folder, alias), start) ?? alias)
    ? undefined
    : fromRepository()
}
