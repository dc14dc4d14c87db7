/** The installers that use an ApplicationSet. Each combines a generator with a source. */

import { type Files, printYaml } from '../files.ts'
import { APP, type Installer, ifInstalled, REPOSITORY_URL, type State } from '../model.ts'
import { ARGO_SOURCES, type ArgoSource, createApplicationSpec, createArgoObject } from './argo-sources.ts'

interface Generator {
  /** The app's folder, as the template writes it. */
  folder: string
  /** The settings that the template takes from the generator. */
  variables?: Partial<State>
  /** Further fields of the ApplicationSet's spec. */
  fields?: object
  /** If the list is empty, the ApplicationSet does not exist. */
  createItems(state: State): object[]
  createFiles?(state: State): Files
}

const VARIABLES = { namespace: '{{ .namespace }}', version: '{{ .version }}', host: '{{ .host }}' }

const pickSettings = ({ namespace, version, host }: State): object => ({ namespace, version, host })

const createGitItem = (fields: object): object => ({ git: { repoURL: REPOSITORY_URL, revision: 'main', ...fields } })

const FILES_ITEM = createGitItem({ files: [{ path: 'apps/*/app.yaml' }] })

const LIST: Generator = {
  folder: 'apps/{{ .name }}',
  variables: VARIABLES,
  createItems: state => [{ list: { elements: ifInstalled(state, { name: 'web', ...pickSettings(state) }) } }],
}

const FILES: Generator = {
  folder: '{{ .path.path }}',
  variables: VARIABLES,
  createItems: () => [FILES_ITEM],
  createFiles: state => ({ [`${APP}/app.yaml`]: printYaml(...ifInstalled(state, pickSettings(state))) }),
}

const DIRECTORIES: Generator = {
  folder: '{{ .path.path }}',
  createItems({ isInstalled }) {
    const exclusions = isInstalled ? [] : [{ path: APP, exclude: true }]
    return [createGitItem({ directories: [{ path: 'apps/*' }, ...exclusions] })]
  },
  createFiles: () => ({ [`${APP}/README.md`]: 'The shop.\n' }),
}

const MATRIX: Generator = {
  ...FILES,
  createItems: () => [{ matrix: { generators: [FILES_ITEM, { list: { elements: [{ stage: 'prod' }] } }] } }],
}

const CLUSTERS: Generator = { folder: APP, createItems: state => ifInstalled(state, { clusters: {} }) }

const WITH_TEMPLATE_PATCH: Generator = {
  ...FILES,
  fields: { templatePatch: printYaml({ metadata: { labels: { tier: 'front' } } }) },
}

const WITH_SELECTOR: Generator = {
  ...FILES,
  createItems: () => [{ ...FILES_ITEM, selector: { matchExpressions: [{ key: 'namespace', operator: 'Exists' }] } }],
}

const PLUGIN: Generator = {
  folder: 'apps/{{ .name }}',
  createItems: state => ifInstalled(state, { plugin: { configMapRef: { name: 'tenants' } } }),
}

function createApplicationSet(state: State, generator: Generator, source: ArgoSource): object | undefined {
  const generators = generator.createItems(state)
  if (generators.length === 0) return undefined
  const templateState = { ...state, ...generator.variables }
  const spec = createApplicationSpec(source.createSources(templateState, generator.folder), templateState.namespace)
  const template = { metadata: { name: 'web' }, spec }
  return createArgoObject('ApplicationSet', 'apps', { goTemplate: true, generators, template, ...generator.fields })
}

const defineInstaller = (generator: Generator, source: ArgoSource): Installer => ({
  features: [...source.features, 'uninstall'],
  createFiles: state => ({
    ...source.createFiles(state),
    ...generator.createFiles?.(state),
    'cluster/apps.yaml': printYaml(createApplicationSet(state, generator, source)),
  }),
})

export const APPLICATION_SET_INSTALLERS: Record<string, Installer> = {
  'set-list-multi': defineInstaller(LIST, ARGO_SOURCES.multi),
  'set-files-path': defineInstaller(FILES, ARGO_SOURCES.path),
  'set-files-chart': defineInstaller(FILES, ARGO_SOURCES.chart),
  'set-files-multi': defineInstaller(FILES, ARGO_SOURCES.multi),
  'set-directories-path': defineInstaller(DIRECTORIES, ARGO_SOURCES.path),
  'set-directories-umbrella': defineInstaller(DIRECTORIES, ARGO_SOURCES.umbrella),
  'set-matrix-multi': defineInstaller(MATRIX, ARGO_SOURCES.multi),
  'set-clusters-multi': defineInstaller(CLUSTERS, ARGO_SOURCES.multi),
  'set-patched-path': defineInstaller(WITH_TEMPLATE_PATCH, ARGO_SOURCES.path),
  'set-patched-chart': defineInstaller(WITH_TEMPLATE_PATCH, ARGO_SOURCES.chart),
  'set-patched-multi': defineInstaller(WITH_TEMPLATE_PATCH, ARGO_SOURCES.multi),
  'set-selector-multi': defineInstaller(WITH_SELECTOR, ARGO_SOURCES.multi),
  'set-unknown-path': defineInstaller(PLUGIN, ARGO_SOURCES.path),
  'set-unknown-chart': defineInstaller(PLUGIN, ARGO_SOURCES.chart),
  'set-unknown-multi': defineInstaller(PLUGIN, ARGO_SOURCES.multi),
}
