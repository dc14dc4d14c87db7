/** The sources that an Argo CD Application or ApplicationSet can install. */

import {
  createChart,
  createChartNextToValues,
  createKustomization,
  createManifests,
  createPatches,
  createUmbrellaChart,
  createValuesFile,
  VALUES_FILE,
} from '../app.ts'
import { type Files, inFolder } from '../files.ts'
import { APP, type Feature, ifInput, REPOSITORY_URL, type State } from '../model.ts'

export interface ArgoSource {
  features: Feature[]
  /** `folder` is the app's folder, or an ApplicationSet's variable for it. */
  createSources(state: State, folder: string): object[]
  createFiles(state: State): Files
}

export const createArgoObject = (kind: string, name: string, spec: object): object => ({
  apiVersion: 'argoproj.io/v1alpha1',
  kind,
  metadata: { name, namespace: 'argocd' },
  spec,
})

export const createApplicationSpec = (sources: object[], namespace: string): object => ({
  project: 'default',
  destination: { server: 'https://kubernetes.default.svc', namespace },
  ...(sources.length > 1 ? { sources } : { source: sources[0] }),
})

const OWN_REPOSITORY = { repoURL: REPOSITORY_URL, targetRevision: 'main' }

const VALUES_REF = { ...OWN_REPOSITORY, ref: 'values' }

export const createPathSource = (path: string, fields?: object): object => ({ ...OWN_REPOSITORY, path, ...fields })

const createRemoteSource = ({ host, version }: State, helm: object): object => ({
  repoURL: `https://${host}`,
  chart: 'web',
  targetRevision: version,
  helm,
})

function createHelmOptions(state: State, valuesFolder?: string): object {
  const parameters = Object.entries(state.values).map(([name, value]) => ({ name, value: String(value) }))
  return {
    releaseName: 'web',
    valuesObject: ifInput(state, 'inlineValues', state.values),
    valueFiles: valuesFolder && ifInput(state, 'valuesFile', [`${valuesFolder}/${VALUES_FILE}`]),
    parameters: ifInput(state, 'parameter', parameters),
  }
}

const HELM_FEATURES: Feature[] = ['inlineValues', 'valuesFile', 'parameter', 'namespace']

export const ARGO_SOURCES = {
  path: {
    features: ['local'],
    createSources: (_, folder) => [createPathSource(`${folder}/deploy`)],
    createFiles: state => inFolder(`${APP}/deploy`, createManifests(state)),
  },
  kustomize: {
    features: ['local', 'inlinePatch', 'namespace'],
    createSources: (state, folder) => [
      createPathSource(`${folder}/deploy`, {
        kustomize: { namespace: state.namespace, patches: createPatches(state) },
      }),
    ],
    createFiles: state => inFolder(`${APP}/deploy`, createKustomization(state)),
  },
  chart: {
    features: ['local', 'chart', 'capabilities', ...HELM_FEATURES],
    createSources: (state, folder) => [createPathSource(`${folder}/chart`, { helm: createHelmOptions(state, '..') })],
    createFiles: createChartNextToValues,
  },
  // The chart is outside of the app's folder.
  elsewhere: {
    features: ['local', 'chart', 'capabilities', ...HELM_FEATURES],
    createSources: (state, folder) => [
      createPathSource('charts/web', { helm: createHelmOptions(state, `$values/${folder}`) }),
      VALUES_REF,
    ],
    createFiles: state => ({
      ...inFolder('charts/web', createChart(state)),
      ...inFolder(APP, createValuesFile(state)),
    }),
  },
  remote: {
    features: ['remote', 'inlineValues', 'parameter', 'namespace'],
    createSources: state => [createRemoteSource(state, createHelmOptions(state))],
    createFiles: () => ({}),
  },
  // A remote chart, with a second source for its values file.
  multi: {
    features: ['remote', ...HELM_FEATURES],
    createSources: (state, folder) => [
      createRemoteSource(state, createHelmOptions(state, `$values/${folder}`)),
      VALUES_REF,
    ],
    createFiles: state => inFolder(APP, createValuesFile(state)),
  },
  umbrella: {
    features: ['remote', 'inlineValues', 'valuesFile', 'namespace'],
    createSources: (state, folder) => [
      createPathSource(`${folder}/chart`, { helm: { valueFiles: ifInput(state, 'valuesFile', [VALUES_FILE]) } }),
    ],
    // Uninstalling removes the Application, and the chart keeps its dependency.
    createFiles: state =>
      inFolder(`${APP}/chart`, createUmbrellaChart({ ...state, isInstalled: true }, `https://${state.host}`)),
  },
  plugin: {
    features: ['local', 'chart', 'valuesFile', 'namespace'],
    createSources: (_, folder) => [createPathSource(folder, { plugin: { name: 'helm-with-secrets' } })],
    createFiles: createChartNextToValues,
  },
} satisfies Record<string, ArgoSource>
