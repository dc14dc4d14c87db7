/** The installers that apply the app with a Flux Kustomization. */

import { createKustomization, createManifests, createPatches } from '../app.ts'
import { createConfigMap, type Files, inFolder, printKustomization, printYaml, UNRELATED_ACCOUNT } from '../files.ts'
import { APP, type Feature, type Installer, ifInput, ifInstalled, REPOSITORY_URL, type State } from '../model.ts'

export const DEPLOY_FOLDER = `${APP}/deploy`

export const createSourceRef = (kind: string, name: string): object => ({ kind, name, namespace: 'flux-system' })

export const OWN_SOURCE_REF = createSourceRef('GitRepository', 'flux-system')

export const createSource = (kind: string, name: string, spec: object): object => ({
  apiVersion: 'source.toolkit.fluxcd.io/v1',
  kind,
  metadata: { name, namespace: 'flux-system' },
  spec: { interval: '1h', ...spec },
})

export const createOciRepository = ({ host, version }: State): object =>
  createSource('OCIRepository', 'web', { url: `oci://${host}/web`, ref: { tag: version } })

export const createFluxKustomization = (name: string, folder: string, spec?: object): object => ({
  apiVersion: 'kustomize.toolkit.fluxcd.io/v1',
  kind: 'Kustomization',
  metadata: { name, namespace: 'flux-system' },
  spec: { interval: '1h', prune: true, path: `./${folder}`, sourceRef: OWN_SOURCE_REF, ...spec },
})

/** The files that `flux bootstrap` writes, and a file with these objects next to them. */
export function createEntryPoint(objects: object[]): Files {
  const repository = createSource('GitRepository', 'flux-system', { url: REPOSITORY_URL, ref: { branch: 'main' } })
  return inFolder('cluster', {
    'flux-system/gotk-sync.yaml': printYaml(repository, createFluxKustomization('flux-system', 'cluster')),
    'flux-system/kustomization.yaml': printKustomization({ resources: ['gotk-sync.yaml'] }),
    'apps.yaml': printYaml(...objects),
  })
}

function createPostBuild(state: State): object | undefined {
  if (state.input === 'inlineVariable') return { substitute: { ACCOUNT: state.account } }
  return ifInput(state, 'variableFromConfigMap', { substituteFrom: [{ kind: 'ConfigMap', name: 'settings' }] })
}

/** The app's Flux Kustomization, and the ConfigMap with its variables. */
function createSyncObjects(state: State, sourceFields?: object): object[] {
  const spec = {
    targetNamespace: state.namespace,
    patches: createPatches(state),
    postBuild: createPostBuild(state),
    ...sourceFields,
  }
  const kustomizations = ifInstalled(state, createFluxKustomization('web', DEPLOY_FOLDER, spec))
  if (state.input !== 'variableFromConfigMap') return kustomizations
  return [createConfigMap('settings', 'flux-system', { ACCOUNT: state.account }), ...kustomizations]
}

/** The entry point reaches these objects, which are in the app's folder, through another Flux Kustomization. */
const createNestedEntryPoint = (objects: object[]): Files => ({
  ...createEntryPoint([createFluxKustomization('apps', 'apps')]),
  'apps/kustomization.yaml': printKustomization({ resources: ['web/sync.yaml'] }),
  [`${APP}/sync.yaml`]: printYaml(UNRELATED_ACCOUNT, ...objects),
})

const FEATURES: Feature[] = ['inlinePatch', 'inlineVariable', 'variableFromConfigMap', 'namespace', 'uninstall']

export const FLUX_INSTALLERS: Record<string, Installer> = {
  'flux-direct': {
    features: ['local', ...FEATURES],
    createFiles: state => ({
      ...inFolder(DEPLOY_FOLDER, createManifests(state)),
      ...createEntryPoint(createSyncObjects(state)),
    }),
  },
  'flux-nested': {
    features: ['local', ...FEATURES],
    createFiles: state => ({
      ...inFolder(DEPLOY_FOLDER, createKustomization(state)),
      ...createNestedEntryPoint(createSyncObjects(state)),
    }),
  },
  'flux-no-entry-point': {
    features: ['local', ...FEATURES],
    createFiles: state => ({
      ...inFolder(DEPLOY_FOLDER, createKustomization(state)),
      [`${APP}/sync.yaml`]: printYaml(...createSyncObjects(state)),
    }),
  },
  'flux-remote': {
    features: ['remote', ...FEATURES],
    createFiles: state =>
      createNestedEntryPoint([
        createOciRepository(state),
        ...createSyncObjects(state, { path: './', sourceRef: createSourceRef('OCIRepository', 'web') }),
      ]),
  },
}
