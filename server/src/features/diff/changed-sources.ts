/**
 * Reports sources whose URL or branch changed. The owner of the new location controls the deployed objects. The
 * repository does not show those objects, and a download only shows what the server returned once.
 */

import type { OmissionDraft } from '../../analyzers/contract/diff.ts'
import type { NotCompared } from '../../api/diff.ts'
import type { Doubt } from '../../api/doubt.ts'
import { isChartFile, isKustomization } from '../../base/file-names.ts'
import { hideCredentials } from '../../base/hide-credentials.ts'
import { remoteSourceOf } from '../../cluster/gap.ts'
import { formatKindAndName, type ObjectChanges, type Versions } from '../../objects/changes.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { listRemoteDependencies, type RemoteDependency } from '../../workspace/charts/dependencies.ts'
import { resolvePath } from '../../workspace/files/paths.ts'
import { listSourceAddresses, type SourceAddress } from '../../workspace/installed/addresses.ts'
import { listHelmChartItems } from '../../workspace/project/generator-inputs.ts'
import type { Kustomization } from '../../workspace/project/kustomization.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import type { Target } from '../../workspace/targets/target.ts'
import { nodeToValue } from '../../yaml/value.ts'
import { findChangedFiles } from './inputs/changed-files.ts'
import { causeOfObject, toNotCompared } from './omissions/omission.ts'

const UNKNOWN_SERVER: Doubt = { why: 'outside-files', about: 'what the new source contains' }

/** The objects of a Git source were taken from these files, if they have its path. */
const UNKNOWN_REPOSITORY: Doubt = { why: 'outside-files', about: 'whether that is this repository and branch' }

/**
 * Finds a cluster's Flux and Argo CD objects that pull from a new address or revision. Skips addresses that a gap
 * already reports.
 */
export function findChangedAddresses(
  objects: Versions<readonly KubernetesObject[]>,
  changes: ObjectChanges,
  targets: readonly Target[],
  snapshot: Snapshot,
): OmissionDraft[] {
  const addressesOf = (object: KubernetesObject) => object.memo(listSourceAddresses)
  const changedObjects = objects.after.filter(
    object => addressesOf(object).length > 0 && changes.isChanged('after', object),
  )
  if (changedObjects.length === 0) return []
  const oldAddresses = objects.before.flatMap(addressesOf)
  const unreadSourceValues = listGapSourceValues(targets)
  return changedObjects.flatMap(object => {
    const counterpart = changes.counterpart('after', object)
    const knownAddresses = counterpart ? addressesOf(counterpart) : oldAddresses
    return addressesOf(object)
      .filter(source => counterpart !== undefined || !source.isReference)
      .filter(
        source =>
          isUnseen(source, knownAddresses, snapshot) && !unreadSourceValues.some(values => hasAddress(values, source)),
      )
      .map(source => ({
        cause: causeOfObject(object, changes),
        subject: `${formatKindAndName(object)}, with the source ${formatAddress(source)}`,
        ...(hasOwnFiles(object) ? UNKNOWN_REPOSITORY : UNKNOWN_SERVER),
      }))
  })
}

/**
 * Checks whether a source must be reported as new. A new tag or commit of a known address is exempt if it was
 * downloaded, because it can then be compared.
 */
function isUnseen({ address, revision, remote }: SourceAddress, known: readonly SourceAddress[], snapshot: Snapshot) {
  const withAddress = known.filter(source => withoutGitSuffix(source.address) === withoutGitSuffix(address))
  if (withAddress.some(source => source.revision === revision)) return false
  return withAddress.length === 0 || snapshot.project().downloads.folderOf(remote) === undefined
}

const hasOwnFiles = ({ kind = '' }: KubernetesObject): boolean => /^(?:Application(?:Set)?|GitRepository)$/.test(kind)

const withoutGitSuffix = (address: string): string => address.replace(/(\.git)?\/?$/, '')

/** For each gap with inputs, all strings that describe its source. */
const listGapSourceValues = (targets: readonly Target[]): Set<string>[] =>
  targets
    .flatMap(({ gaps }) => gaps)
    .flatMap(gap => {
      const values = gap.inputs?.map(input => ('node' in input ? nodeToValue(input.node) : Object.values(input)))
      return values ? new Set(listStrings([values, remoteSourceOf(gap)])) : []
    })

function listStrings(value: unknown): string[] {
  if (typeof value === 'string') return [value]
  return typeof value === 'object' && value !== null ? Object.entries(value).flat().flatMap(listStrings) : []
}

const hasAddress = (values: ReadonlySet<string>, { address, revision }: SourceAddress): boolean =>
  [address, ...revision.split(' ')].every(part => part === '' || values.has(part))

const formatAddress = ({ address, revision }: SourceAddress): string =>
  `${hideCredentials(address)}${revision === '' ? '' : ` at ${revision}`}`

/**
 * Finds new remote URLs in kustomizations, and changed chart dependencies. Sources that could not be read are already
 * in `reportedEntries`; this adds those that were downloaded, or for which a local chart substitutes.
 */
export function findChangedRemotes(
  snapshots: Versions<Snapshot>,
  reportedEntries: readonly NotCompared[],
): NotCompared[] {
  const { nameOf } = snapshots.after
  const isListed = (name: string) => reportedEntries.some(({ dependency }) => dependency === name)
  return findChangedFiles(snapshots, 'after').flatMap(({ path }) => {
    const folder = resolvePath(path, '..')
    const dependencies =
      isChartFile(path) || path.endsWith('requirements.yaml') ? listNewDependencies(folder, snapshots) : []
    const sources = [
      ...listNewUrls(path, snapshots).map(url => `the source ${url}`),
      ...dependencies
        .filter(({ name }) => !isListed(name))
        .map(({ name, version, url }) => `the dependency ${name} ${version} from ${hideCredentials(url)}`),
    ]
    return sources.map(subject =>
      toNotCompared(
        { target: nameOf(folder), change: { action: 'adds', subject }, hints: [{ path }], ...UNKNOWN_SERVER },
        snapshots,
      ),
    )
  })
}

/**
 * Returns a kustomization's downloaded URLs that its old version did not have. A new kustomization is compared with all
 * old kustomizations.
 */
function listNewUrls(path: string, { before, after }: Versions<Snapshot>): string[] {
  const folder = resolvePath(path, '..')
  const kustomization = after.project().kustomizationAt(folder)
  if (!kustomization || resolvePath(kustomization.object.uri) !== path) return []
  const oldKustomization = before.project().kustomizationAt(folder)
  const oldKustomizations = oldKustomization ? [oldKustomization] : listKustomizations(before)
  const knownUrls = new Set(oldKustomizations.flatMap(listRemotes).map(({ url }) => url))
  return listRemotes(kustomization)
    .filter(({ url, remote }) => !knownUrls.has(url) && after.project().downloads.folderOf(remote) !== undefined)
    .map(({ url }) => url)
}

const listKustomizations = ({ files, project }: Snapshot): Kustomization[] =>
  [...files.values()].flatMap(
    ({ path }) => (isKustomization(path) && project().kustomizationAt(resolvePath(path, '..'))) || [],
  )

/** Lists a kustomization's remote resources and charts, with credentials and revisions stripped from the URLs. */
const listRemotes = (kustomization: Kustomization) =>
  [
    ...kustomization.remote.map(remoteSourceOf),
    ...listHelmChartItems(kustomization).map(({ remote }) => remote),
  ].flatMap(remote =>
    remote
      ? { remote, url: hideCredentials(remote.type === 'chart' ? remote.repository : remote.url).replace(/\?.*/, '') }
      : [],
  )

/**
 * Returns a chart's changed dependencies that must be reported. A new version is exempt if exactly that version is
 * vendored or downloaded. A new repository URL is always reported.
 */
function listNewDependencies(folder: string, { before, after }: Versions<Snapshot>): RemoteDependency[] {
  const [oldChart, chart] = [before, after].map(({ project }) => project().charts.at(folder))
  const earlierCharts = oldChart
    ? [oldChart]
    : [...before.project().charts.folders].flatMap(path => before.project().charts.at(path) ?? [])
  const oldDependencies = earlierCharts.flatMap(listRemoteDependencies)
  return (chart ? listRemoteDependencies(chart) : []).filter(({ name, version, url, isVendoredOrDownloaded }) => {
    const sameUrlDependencies = oldDependencies.filter(dependency => dependency.url === url)
    const isSame = sameUrlDependencies.some(dependency => dependency.name === name && dependency.version === version)
    return sameUrlDependencies.length === 0 || !(isSame || isVendoredOrDownloaded)
  })
}
