/** The built-in objects of templates, as `helm install` 4.2 has them in a cluster without add-ons. */
import { memoize } from '../base/memoize.ts'
import { builtInResources, servedAt } from '../kubernetes/resources.ts'
import type { Minor } from '../kubernetes/version.ts'
import type { Instance } from './coalesce.ts'
import type { LoadedChart } from './load.ts'
import { listAt, textAt } from './metadata.ts'
import { NOWHERE, type Source, sourceOf } from './trace.ts'
import type { ChartFile, Release } from './types.ts'
import { type Dict, dictOf, isDict, listOf, structOf, type Value, valueAt } from './value.ts'

/**
 * What discovery lists, with and without the kind (GetVersionSet in pkg/action/action.go). Alpha versions are off by default,
 * and so are the beta versions of resources that had none before Kubernetes 1.24 (KEP-3136).
 */
const servedApis = memoize((minor: Minor): string[] => {
  const apis = builtInResources.flatMap(({ group, kind, versions, origin }) => {
    const hasOldBeta = versions.some(({ version, introduced }) => version.includes('beta') && introduced < 24)
    return versions
      .filter(version => origin !== 'metrics-server' && servedAt(version, minor))
      .filter(({ version }) => !version.includes('alpha') && (hasOldBeta || !version.includes('beta')))
      .map(({ version }) => (group ? `${group}/${version}` : version))
      .flatMap(api => [api, `${api}/${kind}`])
  })
  return [...new Set(apis)]
})

/** `asked` gets each API that a template asks for. */
export function sharedObjectsOf(
  { name, namespace, kubernetesVersion }: Release,
  asked: string[],
): Record<string, Value> {
  const [Major = '', Minor = '', patch = '0'] = kubernetesVersion.split('.')
  const build = { Version: 'v4.2.0', GitCommit: '', GitTreeState: 'clean', GoVersion: 'go1.26' }
  return {
    Release: dictOf({
      Name: name,
      Namespace: namespace,
      Service: 'Helm',
      Revision: 1n,
      IsInstall: true,
      IsUpgrade: false,
    }),
    Capabilities: structOf('*common.Capabilities', {
      KubeVersion: structOf('common.KubeVersion', { Version: `v${Major}.${Minor}.${patch}`, Major, Minor }),
      APIVersions: Object.assign(listOf(servedApis(Number(Minor)), 'common.VersionSet'), { asked }),
      HelmVersion: structOf('version.BuildInfo', build),
    }),
  }
}

/** The fields of Go's structs start with a capital letter. */
const textsOf = (fields: Value, names: string): Record<string, Value> =>
  Object.fromEntries(
    names.split(' ').map(name => [
      name,
      textAt(
        fields,
        name.replace(/^(?:API|URL|.)/, start => start.toLowerCase()),
      ),
    ]),
  )

export function chartObjectOf({ chart: { fields }, name, dependencies }: Instance, isRoot: boolean): Dict {
  const annotations = valueAt(fields, ['annotations'])
  const keys = isDict(annotations) ? [...annotations.keys()] : []
  return dictOf({
    ...textsOf(fields, 'APIVersion AppVersion Condition Description Home Icon KubeVersion Tags Type Version'),
    Name: name,
    IsRoot: isRoot,
    Deprecated: valueAt(fields, ['deprecated']) === true,
    Annotations: dictOf(
      Object.fromEntries(keys.map(key => [key, textAt(annotations ?? null, key)])),
      'map[string]string',
    ),
    Keywords: listOf(listAt(fields, 'keywords')),
    Sources: listOf(listAt(fields, 'sources')),
    Maintainers: listOf(listAt(fields, 'maintainers').map(maintainer => dictOf(textsOf(maintainer, 'Name Email URL')))),
    Dependencies: listOf(
      dependencies.map(({ fields, key }) =>
        dictOf({
          ...textsOf(fields, 'Alias Condition Repository Version'),
          Name: key,
          Enabled: true,
          Tags: listOf(listAt(fields, 'tags')),
        }),
      ),
    ),
  })
}

export const sourceIn = ({ isArchived }: LoadedChart, file: ChartFile): Source =>
  isArchived ? NOWHERE : sourceOf(file)

export function filesObjectOf(chart: LoadedChart): Dict {
  const files = dictOf({}, 'engine.files')
  for (const [path, file] of chart.files) {
    if (!/^(?:templates\/|(?:Chart\.(?:yaml|lock)|values\.(?:yaml|schema\.json))$)/.test(path))
      files.set(path, { value: { read: () => file.text(), source: sourceIn(chart, file) } })
  }
  return files
}
