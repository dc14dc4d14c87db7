/** Converts a helm_release to the model of plans. */

import { fileNameOfPath, isArchive } from '../../base/file-names.ts'
import { parseRemoteArtifact, parseRemoteChart } from '../../helm/load/remote-chart.ts'
import { hasPlaceholder, PLACEHOLDER } from '../../yaml/placeholder.ts'
import { distinctUnknowns, exploreOutcomes, formatKeys, listDifferences } from '../outcomes.ts'
import type { ChartReference, InstalledRelease, Unknown } from '../plan.ts'
import { mergeSources, type ValuesSource } from '../values-sources.ts'
import { evaluateBlock, listNestedBlocks, readAttribute, readAttributes, typeOfBlock } from './blocks.ts'
import {
  findUnknown,
  fingerprintOf,
  type HclValue,
  isCollectionValue,
  isUnknown,
  listParts,
  toText,
} from './hcl/values.ts'
import type { Run } from './references.ts'
import { evaluateValues, SET_FIELDS, toUnknownSource, toValuesSources } from './release-values.ts'
import type { ResourceInstance } from './resources.ts'

export const toPattern = (value: HclValue | undefined): string =>
  isCollectionValue(value) ? PLACEHOLDER : toText(value ?? '')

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

/** The script can be the program or one of its arguments. */
function describeRenderers(renderers: readonly HclValue[], { lookup, rootFolder, readPaths }: Run): string {
  const paths = listParts(renderers).flatMap(path => (typeof path === 'string' ? lookup.join(rootFolder, path) : []))
  for (const path of paths) readPaths.add(path)
  return [fingerprintOf(renderers), ...paths.flatMap(path => lookup.fileAt(path)?.text() ?? [])].join('\n')
}

/** Terraform's own arguments, and those of a release that set no value and change no object. */
export const PLAIN_ARGUMENTS = new Set(
  Object.values({
    terraform: 'count for_each provider providers source depends_on lifecycle provisioner connection timeouts',
    chart: 'name namespace chart version devel description verify keyring lint dependency_update pass_credentials',
    repository:
      'repository repository_username repository_password repository_ca_file repository_cert_file repository_key_file',
    upgrade: 'atomic cleanup_on_fail force_update recreate_pods replace max_history take_ownership upgrade_install',
    run: 'create_namespace timeout wait wait_for_jobs disable_openapi_validation render_subchart_notes set_wo_revision',
  }).flatMap(names => names.split(' ')),
)

/** These are evaluated, or only concern hooks and the values of an earlier run. */
const READ_ARGUMENT = /^(?:values|postrender|skip_crds|disable_webhooks|disable_crd_hooks|reset_values|reuse_values)$/

/** Lists what can change or remove any object of the release. */
function listWholeChanges({ type, block, scope, presence, run }: ResourceInstance): Unknown[] {
  const blocks = listNestedBlocks(block, 'postrender', scope).map(nested => readAttributes(nested.block, nested.scope))
  const renderers = [...blocks, readAttribute(block, 'postrender', scope)].filter(renderer => renderer !== null)
  const others = [...block.attributes.keys(), ...block.blocks.map(typeOfBlock)].filter(
    name => !PLAIN_ARGUMENTS.has(name) && !SET_FIELDS.includes(name) && !READ_ARGUMENT.test(name),
  )
  const text = others.length > 0 ? fingerprintOf(evaluateBlock(block, scope)) : ''
  return [
    ...others.map(name => ({ title: `the argument ${name}`, text })),
    // Its manifests can be filtered or changed before they are applied.
    ...(type === 'helm_template' ? [{ title: `the use of data.${block.labels.join('.')}`, text: '' }] : []),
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
