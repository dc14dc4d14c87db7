/** The built-in objects of templates, as `helm template` 4.2 has them. */
import type { Instance } from './coalesce.ts'
import type { LoadedChart } from './load.ts'
import { listAt, textAt } from './metadata.ts'
import { NOWHERE, type Source, sourceOf } from './trace.ts'
import type { ChartFile, Release } from './types.ts'
import { type Dict, dictOf, isDict, listOf, structOf, type Value, valueAt } from './value.ts'

/** What client-go registers, whatever the version of the cluster. A group that ends with "." is in k8s.io. */
const API_VERSIONS: Readonly<Record<string, string>> = {
  'admissionregistration.': 'v1 v1alpha1 v1beta1',
  'internal.apiserver.': 'v1alpha1',
  apps: 'v1 v1beta1 v1beta2',
  'authentication.': 'v1 v1alpha1 v1beta1',
  'authorization.': 'v1 v1beta1',
  autoscaling: 'v1 v2',
  batch: 'v1 v1beta1',
  'certificates.': 'v1 v1beta1 v1alpha1',
  'coordination.': 'v1alpha2 v1beta1 v1',
  'discovery.': 'v1 v1beta1',
  'events.': 'v1 v1beta1',
  extensions: 'v1beta1',
  'flowcontrol.apiserver.': 'v1 v1beta1 v1beta2 v1beta3',
  'networking.': 'v1 v1beta1',
  'node.': 'v1 v1alpha1 v1beta1',
  policy: 'v1 v1beta1',
  'rbac.authorization.': 'v1 v1beta1 v1alpha1',
  'resource.': 'v1 v1beta2 v1beta1 v1alpha3',
  'scheduling.': 'v1alpha2 v1beta1 v1',
  'storage.': 'v1beta1 v1 v1alpha1',
  'storagemigration.': 'v1beta1',
  'apiextensions.': 'v1beta1 v1',
}

export function sharedObjectsOf({ name, namespace, kubernetesVersion }: Release): Record<string, Value> {
  const [Major = '', Minor = '', patch = '0'] = kubernetesVersion.split('.')
  const versions = Object.entries(API_VERSIONS).flatMap(([group, all]) =>
    all.split(' ').map(version => `${group.replace(/\.$/, '.k8s.io')}/${version}`),
  )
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
      APIVersions: listOf(['v1', ...versions], 'common.VersionSet'),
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
    Maintainers: listOf(listAt(fields, 'maintainers').map(one => dictOf(textsOf(one, 'Name Email URL')))),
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
