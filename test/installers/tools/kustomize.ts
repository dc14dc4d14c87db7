import {
  createChart,
  createKustomization,
  createManifests,
  createPatches,
  createPatchFile,
  createValuesFile,
  VALUES_FILE,
} from '../app.ts'
import { type Files, inFolder, listPaths, printKustomization, printYaml, UNRELATED_FILES } from '../files.ts'
import { APP, type Feature, INITIAL_STATE, type Installer, ifInput, ifInstalled, type State } from '../model.ts'

const OVERLAY_FEATURES: Feature[] = ['inlinePatch', 'patchFile', 'namespace', 'uninstall']

function createOverlay(state: State, bases: string[], fields?: object): Files {
  const resources = [...listPaths(UNRELATED_FILES), ...bases]
  const kustomization = printKustomization({
    namespace: state.namespace,
    patches: createPatches(state),
    resources,
    ...fields,
  })
  return { 'kustomization.yaml': kustomization, ...UNRELATED_FILES, ...createPatchFile(state) }
}

const createBaseAndOverlay = (state: State): Files => ({
  ...inFolder(`${APP}/base`, createKustomization(state)),
  ...inFolder(`${APP}/prod`, createOverlay(state, ifInstalled(state, '../base'))),
})

function createComponent(state: State): Files {
  const manifests = createManifests(state)
  const component = {
    apiVersion: 'kustomize.config.k8s.io/v1alpha1',
    kind: 'Component',
    resources: listPaths(manifests),
  }
  return { ...manifests, 'kustomization.yaml': printYaml(component) }
}

const formatRemoteBase = ({ host, version }: State): string => `https://${host}/acme/web.git//deploy?ref=${version}`

const createChartItem = (state: State, releaseName: string): object => ({
  name: 'web',
  releaseName,
  namespace: state.namespace,
  valuesInline: ifInput(state, 'inlineValues', state.values),
  valuesFile: ifInput(state, 'valuesFile', VALUES_FILE),
})

const createRemoteChartItem = (state: State, releaseName: string): object => ({
  ...createChartItem(state, releaseName),
  repo: `https://${state.host}`,
  version: state.version,
})

/** Each item sets its own namespace, so the kustomization has none. */
const createHelmCharts = (state: State, helmCharts: object[]): Files =>
  inFolder(APP, { ...createOverlay(state, [], { namespace: undefined, helmCharts }), ...createValuesFile(state) })

export const KUSTOMIZE_INSTALLERS: Record<string, Installer> = {
  kustomization: {
    features: ['local', 'inlinePatch', 'patchFile', 'namespace'],
    createFiles: state =>
      inFolder(APP, {
        ...createKustomization(state, { namespace: state.namespace, patches: createPatches(state) }),
        ...createPatchFile(state),
      }),
  },
  overlay: { features: ['local', ...OVERLAY_FEATURES], createFiles: createBaseAndOverlay },
  'configured-overlay': {
    features: ['local', ...OVERLAY_FEATURES],
    createFiles: createBaseAndOverlay,
    createTargets: () => ({ web: { kustomize: `${APP}/prod` } }),
  },
  component: {
    features: ['local', ...OVERLAY_FEATURES],
    createFiles: state => ({
      ...inFolder(`${APP}/part`, createComponent(state)),
      ...inFolder(`${APP}/prod`, createOverlay(state, [], { components: ifInstalled(state, '../part') })),
    }),
  },
  'remote-base': {
    features: ['remote', ...OVERLAY_FEATURES],
    createFiles: state => inFolder(APP, createOverlay(state, ifInstalled(state, formatRemoteBase(state)))),
  },
  'helmcharts-local': {
    features: ['local', 'chart', 'inlineValues', 'valuesFile', ...OVERLAY_FEATURES],
    createFiles: state => ({
      ...createHelmCharts(state, ifInstalled(state, createChartItem(state, 'web'))),
      ...inFolder(`${APP}/charts/web`, createChart(state)),
    }),
  },
  'helmcharts-remote': {
    features: ['remote', 'inlineValues', 'valuesFile', ...OVERLAY_FEATURES],
    createFiles: state => createHelmCharts(state, ifInstalled(state, createRemoteChartItem(state, 'web'))),
  },
  'helmcharts-remote-twice': {
    features: ['remote', 'inlineValues', 'valuesFile', 'namespace', 'uninstall'],
    createFiles: state =>
      createHelmCharts(state, [
        createRemoteChartItem(INITIAL_STATE, 'first'),
        ...ifInstalled(state, createRemoteChartItem(state, 'web')),
      ]),
  },
}
