/** The installers that use a HelmRelease. Each combines a chart source with a layout of the release's files. */

import { createChart, createPatches, VALUES_FILE } from '../app.ts'
import {
  createConfigMap,
  type Files,
  inFolder,
  listPaths,
  printKustomization,
  printYaml,
  UNRELATED_FILES,
} from '../files.ts'
import { APP, type Feature, INITIAL_STATE, type Installer, ifInput, ifInstalled, type State } from '../model.ts'
import {
  createEntryPoint,
  createFluxKustomization,
  createOciRepository,
  createSource,
  createSourceRef,
  DEPLOY_FOLDER,
  OWN_SOURCE_REF,
} from './flux.ts'

interface ChartSource {
  /** The chart's folder, if it is in the repository. */
  folder?: string
  /** The fields of the release's spec that name the chart. */
  createFields(state: State): object
  createSource?(state: State): object
}

const createLocalSource = (folder: string): ChartSource => ({
  folder,
  createFields: () => ({ chart: { spec: { chart: `./${folder}`, sourceRef: OWN_SOURCE_REF } } }),
})

const LOCAL = createLocalSource(`${APP}/chart`)

const ELSEWHERE = createLocalSource('charts/web')

const LOCAL_REF: ChartSource = {
  folder: `${APP}/chart`,
  createFields: () => ({ chartRef: createSourceRef('HelmChart', 'web') }),
  createSource: () =>
    createSource('HelmChart', 'web', {
      chart: `./${APP}/chart`,
      sourceRef: { kind: 'GitRepository', name: 'flux-system' },
    }),
}

const REMOTE: ChartSource = {
  createFields: ({ version }) => ({
    chart: { spec: { chart: 'web', version, sourceRef: createSourceRef('HelmRepository', 'acme') } },
  }),
  createSource: ({ host }) => createSource('HelmRepository', 'acme', { url: `https://${host}` }),
}

const REMOTE_REF: ChartSource = {
  createFields: () => ({ chartRef: createSourceRef('OCIRepository', 'web') }),
  createSource: createOciRepository,
}

const INLINE_OCI: ChartSource = {
  createFields: ({ host, version }) => ({
    chart: { kind: 'OCIRepository', spec: { url: `oci://${host}/web`, ref: { tag: version } } },
  }),
}

const CONFIG_MAP = 'web-values'

const ENTRY_POINT = createEntryPoint([createFluxKustomization('web', DEPLOY_FOLDER)])

function createRelease(state: State, name: string, chartFields: object): object {
  const hasConfigMap = state.input === 'configMap' || state.input === 'generatedConfigMap'
  const spec = {
    interval: '1h',
    ...chartFields,
    values: ifInput(state, 'inlineValues', state.values),
    valuesFrom: hasConfigMap ? [{ kind: 'ConfigMap', name: CONFIG_MAP }] : undefined,
    postRenderers: ifInput(state, 'inlinePatch', [{ kustomize: { patches: createPatches(state) } }]),
  }
  return {
    apiVersion: 'helm.toolkit.fluxcd.io/v2',
    kind: 'HelmRelease',
    metadata: { name, namespace: state.namespace },
    spec,
  }
}

const createReleases = (state: State, source: ChartSource): object[] =>
  ifInstalled(state, createRelease(state, 'web', source.createFields(state)))

function createResources(state: State, source: ChartSource, releases = createReleases(state, source)): Files {
  const configMap = createConfigMap(CONFIG_MAP, 'shop', { 'values.yaml': printYaml(state.values) })
  return {
    ...UNRELATED_FILES,
    'source.yaml': printYaml(source.createSource?.(state)),
    'release.yaml': printYaml(...releases),
    'config.yaml': ifInput(state, 'configMap', printYaml(configMap)),
  }
}

function createKustomizedFolder(state: State, resources: Files): Files {
  const generator = {
    name: CONFIG_MAP,
    namespace: 'shop',
    files: [`values.yaml=${VALUES_FILE}`],
    options: { disableNameSuffixHash: true },
  }
  const configMapGenerator = ifInput(state, 'generatedConfigMap', [generator])
  return inFolder(DEPLOY_FOLDER, {
    ...resources,
    [VALUES_FILE]: ifInput(state, 'generatedConfigMap', printYaml(state.values)),
    'kustomization.yaml': printKustomization({ resources: listPaths(resources), configMapGenerator }),
  })
}

interface Layout {
  features: Feature[]
  createFiles(state: State, source: ChartSource): Files
}

const PLAIN: Layout = {
  features: [],
  createFiles: (state, source) => inFolder(DEPLOY_FOLDER, createResources(state, source)),
}

const KUSTOMIZED: Layout = {
  features: ['generatedConfigMap'],
  createFiles: (state, source) => createKustomizedFolder(state, createResources(state, source)),
}

const WITH_ENTRY_POINT: Layout = {
  features: KUSTOMIZED.features,
  createFiles: (state, source) => ({ ...KUSTOMIZED.createFiles(state, source), ...ENTRY_POINT }),
}

const AFTER_ANOTHER_RELEASE: Layout = {
  features: [],
  createFiles(state, source) {
    const releases = [
      createRelease(INITIAL_STATE, 'first', source.createFields(state)),
      ...createReleases(state, source),
    ]
    return { ...createKustomizedFolder(state, createResources(state, source, releases)), ...ENTRY_POINT }
  },
}

const RELEASE_FEATURES: Feature[] = ['inlineValues', 'configMap', 'inlinePatch', 'namespace', 'uninstall']

function defineInstaller(source: ChartSource, layout: Layout): Installer {
  const { folder } = source
  const sourceFeatures: Feature[] = folder ? ['local', 'chart', 'helmRelease', 'capabilities'] : ['remote']
  return {
    features: [...sourceFeatures, ...RELEASE_FEATURES, ...layout.features],
    createFiles: state => ({
      ...(folder && inFolder(folder, createChart(state))),
      ...layout.createFiles(state, source),
    }),
  }
}

export const FLUX_RELEASE_INSTALLERS: Record<string, Installer> = {
  'release-local-plain': defineInstaller(LOCAL, PLAIN),
  'release-local-kustomized': defineInstaller(LOCAL, KUSTOMIZED),
  'release-local-flux': defineInstaller(LOCAL, WITH_ENTRY_POINT),
  'release-elsewhere-kustomized': defineInstaller(ELSEWHERE, KUSTOMIZED),
  'release-elsewhere-flux': defineInstaller(ELSEWHERE, WITH_ENTRY_POINT),
  'release-local-ref-kustomized': defineInstaller(LOCAL_REF, KUSTOMIZED),
  'release-local-ref-flux': defineInstaller(LOCAL_REF, WITH_ENTRY_POINT),
  'release-remote-plain': defineInstaller(REMOTE, PLAIN),
  'release-remote-kustomized': defineInstaller(REMOTE, KUSTOMIZED),
  'release-remote-flux': defineInstaller(REMOTE, WITH_ENTRY_POINT),
  'release-remote-twice': defineInstaller(REMOTE, AFTER_ANOTHER_RELEASE),
  'release-remote-ref-kustomized': defineInstaller(REMOTE_REF, KUSTOMIZED),
  'release-remote-ref-flux': defineInstaller(REMOTE_REF, WITH_ENTRY_POINT),
  'release-inline-oci-flux': defineInstaller(INLINE_OCI, WITH_ENTRY_POINT),
  // The release is in the cluster's folder, and the ConfigMap with its values is in the app's folder.
  'release-remote-apart': {
    features: ['configMap', 'generatedConfigMap'],
    createFiles: state => ({
      ...createKustomizedFolder(state, createResources(state, REMOTE, [])),
      ...ENTRY_POINT,
      'cluster/release.yaml': printYaml(...createReleases(state, REMOTE)),
    }),
  },
}
