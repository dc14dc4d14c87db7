/**
 * Creates Helm's built-in objects, such as .Capabilities, with the content that `helm install` 4.2 gives them in a
 * cluster without add-ons.
 */
import { memoize, memoizeByObject } from '../../base/memoize.ts'
import { builtInResources, isServedAt } from '../../kubernetes/resources.ts'
import type { Minor } from '../../kubernetes/version.ts'
import { encodeBase64 } from '../functions/encodings.ts'
import type { LoadedChart } from '../load/load.ts'
import { readListValue, readTextValue } from '../load/metadata.ts'
import { NOWHERE, type Source, sourceOfChartFile } from '../model/trace.ts'
import type { ChartFile, Release } from '../model/types.ts'
import { createDict, createList, createStruct, type Dict, helmValueAt, isDict, type Value } from '../model/value.ts'
import type { Instance } from './coalesce.ts'

/**
 * Lists the APIs that discovery reports, as "apps/v1" and "apps/v1/Deployment" (GetVersionSet in pkg/action/action.go).
 * Alpha versions are disabled by default, and so are the beta versions of resources that had no beta before Kubernetes
 * 1.24 (KEP-3136).
 */
const servedApis = memoize((minor: Minor): string[] => {
  const apis = builtInResources.flatMap(({ group, kind, versions, origin }) => {
    const hasOldBeta = versions.some(({ version, introduced }) => version.includes('beta') && introduced < 24)
    return versions
      .filter(version => origin !== 'metrics-server' && isServedAt(version, minor))
      .filter(({ version }) => !version.includes('alpha') && (hasOldBeta || !version.includes('beta')))
      .map(({ version }) => (group ? `${group}/${version}` : version))
      .flatMap(api => [api, `${api}/${kind}`])
  })
  return [...new Set(apis)]
})

/**
 * Creates .Release and .Capabilities, which all subcharts share. Each argument of `APIVersions.Has` is appended to
 * `queriedApis`.
 */
export function createSharedObjects(
  { name, namespace, kubernetesVersion, apis = [], isUpgrade = false }: Release,
  queriedApis: string[],
): Record<string, Value> {
  const [Major = '', Minor = '', patch = '0'] = kubernetesVersion.split('.')
  const build = { Version: 'v4.2.0', GitCommit: '', GitTreeState: 'clean', GoVersion: 'go1.26' }
  return {
    Release: createDict({
      Name: name,
      Namespace: namespace,
      Service: 'Helm',
      Revision: 1n,
      IsInstall: !isUpgrade,
      IsUpgrade: isUpgrade,
    }),
    Capabilities: createStruct('*common.Capabilities', {
      KubeVersion: createStruct('common.KubeVersion', { Version: `v${Major}.${Minor}.${patch}`, Major, Minor }),
      APIVersions: Object.assign(createList([...servedApis(Number(Minor)), ...apis], 'common.VersionSet'), {
        asked: queriedApis,
      }),
      HelmVersion: createStruct('version.BuildInfo', build),
    }),
  }
}

/** Reads Chart.yaml fields under their space-separated Go names: "AppVersion" reads `appVersion`. */
const textsOf = (fields: Value, names: string): Record<string, Value> =>
  Object.fromEntries(
    names.split(' ').map(name => [
      name,
      readTextValue(
        fields,
        name.replace(/^(?:API|URL|.)/, start => start.toLowerCase()),
      ),
    ]),
  )

/** Creates the .Chart object of templates from the fields of Chart.yaml. */
export function createChartObject({ chart: { fields }, name, dependencies }: Instance, isRoot: boolean): Dict {
  const annotations = helmValueAt(fields, ['annotations'])
  const keys = isDict(annotations) ? [...annotations.keys()] : []
  return createDict({
    ...textsOf(fields, 'APIVersion AppVersion Condition Description Home Icon KubeVersion Tags Type Version'),
    Name: name,
    IsRoot: isRoot,
    Deprecated: helmValueAt(fields, ['deprecated']) === true,
    Annotations: createDict(
      Object.fromEntries(keys.map(key => [key, readTextValue(annotations ?? null, key)])),
      'map[string]string',
    ),
    Keywords: createList(readListValue(fields, 'keywords')),
    Sources: createList(readListValue(fields, 'sources')),
    Maintainers: createList(
      readListValue(fields, 'maintainers').map(maintainer => createDict(textsOf(maintainer, 'Name Email URL'))),
    ),
    Dependencies: createList(
      dependencies.map(({ fields, key }) =>
        createDict({
          ...textsOf(fields, 'Alias Condition Repository Version'),
          Name: key,
          Enabled: true,
          Tags: createList(readListValue(fields, 'tags')),
        }),
      ),
    ),
  })
}

export const sourceOfFileInChart = ({ isArchived }: LoadedChart, file: ChartFile): Source =>
  isArchived ? NOWHERE : sourceOfChartFile(file)

const toBytes = (file: ChartFile, source: Source): Value => ({
  read: () => file.text(),
  toBase64: () => encodeBase64(file.text()),
  source,
})

/** The inputs of two runs are compared by identity. */
const getBytes = memoizeByObject((file: ChartFile) => toBytes(file, sourceOfChartFile(file)))

export function createFilesObject(chart: LoadedChart): Dict {
  const files = createDict({}, 'engine.files')
  for (const [path, file] of chart.files) {
    if (!/^(?:templates\/|(?:Chart\.(?:yaml|lock)|values\.(?:yaml|schema\.json))$)/.test(path))
      files.set(path, { value: chart.isArchived ? toBytes(file, NOWHERE) : getBytes(file) })
  }
  return files
}
