/** Converts a helm_release to the model of plans. */

import { fileNameOfPath, isArchive } from '../../base/file-names.ts'
import { parseRemoteArtifact, parseRemoteChart } from '../../helm/load/remote-chart.ts'
import { hasPlaceholder, PLACEHOLDER } from '../../yaml/placeholder.ts'
import {
  describeConditions,
  type Exploration,
  exploreOutcomes,
  formatKeys,
  listDifferences,
  mergeByOutcome,
  printValuesAt,
} from '../outcomes.ts'
import type { ChartReference, InstalledRelease, Unknown } from '../plan.ts'
import { distinctUnknowns, groupBySource } from '../unknowns.ts'
import { listPlaceholderSources, mergeSources, type ValuesSource } from '../values-sources.ts'
import { evaluateBlock, listNestedBlocks, readAttribute, readAttributes, typeOfBlock } from './blocks.ts'
import { fingerprintOf, type HclValue, isCollectionValue, isUnknown, listParts, toText } from './hcl/values.ts'
import type { Run } from './references.ts'
import {
  evaluateValues,
  listUses,
  locateArgument,
  SET_FIELDS,
  toUnknownSource,
  toValuesSources,
} from './release-values.ts'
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
function readAllBranches(resource: ResourceInstance): { sources: ValuesSource[]; placeholders: Unknown[] } {
  const { run } = resource
  const { forks } = run
  const plain = evaluateValues(resource)
  if (run.forks === forks) {
    const sources = toValuesSources(plain, resource)
    return { sources, placeholders: listPlaceholderSources(sources) }
  }
  const explored = exploreOutcomes(decide => {
    run.decide = decide
    const values = evaluateValues(resource)
    run.decide = undefined
    return toValuesSources(values, resource)
  })
  const { outcomes, isComplete } = explored
  const merged = outcomes.map(mergeSources)
  const paths = isComplete ? merged.flatMap(values => listDifferences(merged[0], values)) : [[]]
  const whole = toUnknownSource(
    [plain.texts, plain.sets],
    locateArgument(resource, 'values', ...SET_FIELDS),
    formatKeys(paths),
  )
  const { title, text } = describeConditions(
    explored,
    merged.map(values => printValuesAt(values, paths)),
  )
  const condition =
    isComplete && whole.why !== 'invalid' ? { title, text, keys: whole.keys, origin: whole.origin } : whole
  const [first = []] = outcomes
  const unknowns = [...mergeUnknowns(explored), ...(paths.length > 0 ? [condition] : [])]
  return {
    sources: [...first.map(({ unknown: _, ...source }) => source), ...unknowns.map(unknown => ({ unknown }))],
    placeholders: mergeByOutcome(explored, outcomes.map(listPlaceholderSources)),
  }
}

const mergeUnknowns = (explored: Exploration<ValuesSource[]>): Unknown[] =>
  mergeByOutcome(
    explored,
    explored.outcomes.map(sources => sources.flatMap(({ unknown }) => unknown ?? [])),
  )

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
function listWholeChanges(resource: ResourceInstance): Unknown[] {
  const { type, block, scope, presence, run } = resource
  const describe = (title: string, argument: string, text: string): Unknown => ({
    title,
    origin: locateArgument(resource, argument),
    why: 'not-evaluated',
    text,
  })
  const blocks = listNestedBlocks(block, 'postrender', scope).map(nested => readAttributes(nested.block, nested.scope))
  const renderers = [...blocks, readAttribute(block, 'postrender', scope)].filter(renderer => renderer !== null)
  const others = [...block.attributes.keys(), ...block.blocks.map(typeOfBlock)].filter(
    name => !PLAIN_ARGUMENTS.has(name) && !SET_FIELDS.includes(name) && !READ_ARGUMENT.test(name),
  )
  const text = others.length > 0 ? fingerprintOf(evaluateBlock(block, scope)) : ''
  return [
    ...others.map(name => describe(`the argument ${name}`, name, text)),
    // Its manifests can be filtered or changed before they are applied.
    ...(type === 'helm_template' ? [describe(`the use of data.${block.labels.join('.')}`, '', '')] : []),
    ...(renderers.length > 0 ? [describe('a post-renderer', 'postrender', describeRenderers(renderers, run))] : []),
    ...(isUnknown(presence) ? [toUnknownSource(presence, locateArgument(resource, 'count', 'for_each'))] : []),
  ].map(unknown => ({ ...unknown, affectsAllObjects: true }))
}

const NAMING_ARGUMENTS = ['name', 'namespace', 'chart', 'repository', 'version']

export function readTerraformRelease(resource: ResourceInstance): InstalledRelease {
  const { block, scope, origin, presence } = resource
  const fields = NAMING_ARGUMENTS.map(key => readAttribute(block, key, scope))
  const [name = '', namespace = '', chart = '', repository = '', version = ''] = fields.map(toPattern)
  const { sources, placeholders } = presence === false ? { sources: [], placeholders: [] } : readAllBranches(resource)
  // These are not values, but any template can read them.
  const ofNames = NAMING_ARGUMENTS.flatMap((key, at) =>
    listUses(fields[at] ?? null, [key, toPattern(fields[at])], locateArgument(resource, key), undefined),
  )
  return {
    origin,
    chart: resolveChart(chart, repository, version, resource),
    name: name === '' || hasPlaceholder(name) ? undefined : name,
    namespace: namespace || 'default',
    values: sources.flatMap(({ layer }) => layer ?? []),
    unknown: distinctUnknowns([...sources.flatMap(({ unknown }) => unknown ?? []), ...listWholeChanges(resource)]),
    placeholderSources: groupBySource([...ofNames, ...placeholders]),
    editableFile: sources.findLast(({ editableFile }) => editableFile)?.editableFile,
    isDisabled: presence === false,
    skipCrds: readAttribute(block, 'skip_crds', scope) === true,
  }
}
