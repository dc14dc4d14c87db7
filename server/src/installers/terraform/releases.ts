/** Converts a helm_release to the model of plans. */

import { fileNameOfPath, isArchive } from '../../base/file-names.ts'
import { parseRemoteArtifact, parseRemoteChart } from '../../helm/load/remote-chart.ts'
import { hasPlaceholder, PLACEHOLDER } from '../../yaml/placeholder.ts'
import { distinctUnknowns, exploreOutcomes, formatKeys, listDifferences } from '../outcomes.ts'
import type { ChartReference, InstalledRelease, Unknown } from '../plan.ts'
import { mergeSources, type ValuesSource } from '../values-sources.ts'
import { listNestedBlocks, readAttribute, readAttributes } from './blocks.ts'
import { findUnknown, fingerprintOf, type HclValue, isCollectionValue, isUnknown, toText } from './hcl/values.ts'
import type { Run } from './references.ts'
import { evaluateValues, toUnknownSource, toValuesSources } from './release-values.ts'
import type { ResourceInstance } from './resources.ts'

const toPattern = (value: HclValue): string => (isCollectionValue(value) ? PLACEHOLDER : toText(value ?? ''))

/** A repository that is not a URL is a folder, or the name of a repository that Helm knows. */
function resolveChart(chart: string, repository: string, version: string, { run }: ResourceInstance): ChartReference {
  const { lookup, rootFolder } = run
  const paths = `${repository}${chart}`.includes('://') ? [] : [repository ? `${repository}/${chart}` : chart, chart]
  const folder = paths.map(path => lookup.join(rootFolder, path)).find(path => lookup.isChart(path))
  if (folder !== undefined) return { type: 'local', folder }
  const [path = ''] = paths
  const archives = paths.filter(isArchive).map(written => lookup.findArchive(rootFolder, written))
  const archive = archives.find(({ paths }) => paths.length > 0) ?? archives[0]
  if (archive) return archive
  const isPattern = hasPlaceholder(path) && path.includes('/') && !hasPlaceholder(repository)
  const fitting = isPattern
    ? lookup.matchCharts(path.startsWith(PLACEHOLDER) ? path : lookup.join(rootFolder, path))
    : []
  if (fitting.length > 0) return { type: 'unknown', folders: fitting }
  const source = chart.startsWith('oci://')
    ? parseRemoteArtifact(chart, version)
    : parseRemoteChart(repository, chart, version)
  // A query can have a token, and the name is printed.
  return { type: 'remote', name: fileNameOfPath(chart.replace(/\?.*/s, '').replace(/\/$/, '')), version, source }
}

/** Evaluates the values once for each way that their unknown conditions can go. Only the keys that differ are unknown. */
function readAllBranches(resource: ResourceInstance): { sources: ValuesSource[]; written: HclValue } {
  const { run } = resource
  const { forks } = run
  const plain = evaluateValues(resource)
  const written = [plain.texts, plain.sets]
  if (run.forks === forks) return { sources: toValuesSources(plain, resource), written }
  const { outcomes, isComplete } = exploreOutcomes(decide => {
    run.decide = decide
    const values = evaluateValues(resource)
    run.decide = undefined
    return toValuesSources(values, resource)
  })
  const [first = [], ...others] = outcomes
  const merged = mergeSources(first)
  const paths = isComplete ? others.flatMap(sources => listDifferences(merged, mergeSources(sources))) : [[]]
  const differences = paths.length > 0 ? [{ unknown: toUnknownSource(written, formatKeys(paths)) }] : []
  const otherUnknowns = others.flat().flatMap(({ unknown }) => (unknown ? { unknown } : []))
  return { sources: [...first, ...otherUnknowns, ...differences], written }
}

function listStrings(value: HclValue): string[] {
  if (typeof value === 'string') return [value]
  return isCollectionValue(value) ? [...value.values()].flatMap(listStrings) : []
}

/** The script can be the program or one of its arguments. */
function describeRenderers(renderers: readonly HclValue[], { lookup, rootFolder, readPaths }: Run): string {
  const paths = listStrings(renderers).map(path => lookup.join(rootFolder, path))
  for (const path of paths) readPaths.add(path)
  return [fingerprintOf(renderers), ...paths.flatMap(path => lookup.fileAt(path)?.text() ?? [])].join('\n')
}

/** Lists what can change or remove any object of the release. */
function listWholeChanges({ block, scope, presence, run }: ResourceInstance): Unknown[] {
  const blocks = listNestedBlocks(block, 'postrender', scope).map(nested => readAttributes(nested.block, nested.scope))
  const renderers = [...blocks, readAttribute(block, 'postrender', scope)].filter(renderer => renderer !== null)
  return [
    ...(renderers.length > 0 ? [{ title: 'a post-renderer', text: describeRenderers(renderers, run) }] : []),
    ...(isUnknown(presence) ? [toUnknownSource(presence)] : []),
  ].map(unknown => ({ ...unknown, affectsAllObjects: true }))
}

function listUnknownFingerprints(value: HclValue): string[] {
  if (isUnknown(value)) return [value.fingerprint]
  return isCollectionValue(value) && findUnknown(value) ? [...value.values()].flatMap(listUnknownFingerprints) : []
}

export function readTerraformRelease(resource: ResourceInstance): InstalledRelease {
  const { block, scope, origin, presence } = resource
  const fields = ['name', 'namespace', 'chart', 'repository', 'version'].map(key => readAttribute(block, key, scope))
  const [name = '', namespace = '', chart = '', repository = '', version = ''] = fields.map(toPattern)
  const { sources, written } = presence === false ? { sources: [], written: null } : readAllBranches(resource)
  const inputs = [fields, written]
  return {
    origin,
    chart: resolveChart(chart, repository, version, resource),
    name: name === '' || hasPlaceholder(name) ? undefined : name,
    namespace: namespace || 'default',
    values: sources.flatMap(({ layer }) => layer ?? []),
    unknown: distinctUnknowns([...sources.flatMap(({ unknown }) => unknown ?? []), ...listWholeChanges(resource)]),
    placeholderSources: findUnknown(inputs) && listUnknownFingerprints(inputs).join(),
    editableFile: sources.findLast(({ editableFile }) => editableFile)?.editableFile,
    isDisabled: presence === false,
    skipCrds: readAttribute(block, 'skip_crds', scope) === true,
  }
}
