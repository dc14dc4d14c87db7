/** The installers that use an Argo CD Application. Each combines a source with a layout, which says where the Application is. */

import { wrapInCondition } from '../app.ts'
import { type Files, inFolder, printChartYaml, printKustomization, printYaml, UNRELATED_FILES } from '../files.ts'
import { APP, type Installer, type State } from '../model.ts'
import {
  ARGO_SOURCES,
  type ArgoSource,
  createApplicationSpec,
  createArgoObject,
  createPathSource,
} from './argo-sources.ts'

type Layout = (application: string, state: State) => Files

const ARGO_FOLDER = `${APP}/argo`

const printApplication = (name: string, sources: object[], namespace: string): string =>
  printYaml(createArgoObject('Application', name, createApplicationSpec(sources, namespace)))

const ROOT_APPLICATION: Files = {
  'cluster/root.yaml': printApplication('root', [createPathSource(ARGO_FOLDER)], 'argocd'),
}

const createApplicationsChart: Layout = (application, { isInstalled }) => ({
  'Chart.yaml': printChartYaml('applications'),
  'values.yaml': printYaml({ web: { enabled: isInstalled } }),
  'templates/web.yaml': wrapInCondition('.Values.web.enabled', application),
})

const placeAt =
  (path: string): Layout =>
  (application, { isInstalled }) =>
    isInstalled ? { [path]: application } : {}

const placeAlone = placeAt(`${APP}/application.yaml`)

const placeBelowRoot: Layout = (application, state) => ({
  ...ROOT_APPLICATION,
  ...inFolder(ARGO_FOLDER, { ...UNRELATED_FILES, ...placeAt('web.yaml')(application, state) }),
})

const placeInAppOfApps: Layout = (application, state) => ({
  ...ROOT_APPLICATION,
  ...inFolder(ARGO_FOLDER, createApplicationsChart(application, state)),
})

const placeInHelmCharts: Layout = (application, state) =>
  inFolder(ARGO_FOLDER, {
    ...inFolder('charts/applications', createApplicationsChart(application, state)),
    'kustomization.yaml': printKustomization({ helmCharts: [{ name: 'applications', releaseName: 'applications' }] }),
  })

const defineInstaller = (source: ArgoSource, place: Layout): Installer => ({
  features: [...source.features, 'uninstall'],
  createFiles: state => ({
    ...source.createFiles(state),
    ...place(printApplication('web', source.createSources(state, APP), state.namespace), state),
  }),
})

export const ARGO_APPLICATION_INSTALLERS: Record<string, Installer> = {
  'argo-path-alone': defineInstaller(ARGO_SOURCES.path, placeAlone),
  'argo-path-root': defineInstaller(ARGO_SOURCES.path, placeBelowRoot),
  'argo-kustomize-alone': defineInstaller(ARGO_SOURCES.kustomize, placeAlone),
  'argo-chart-alone': defineInstaller(ARGO_SOURCES.chart, placeAlone),
  'argo-chart-root': defineInstaller(ARGO_SOURCES.chart, placeBelowRoot),
  'argo-chart-app-of-apps': defineInstaller(ARGO_SOURCES.chart, placeInAppOfApps),
  'argo-chart-in-helmcharts': defineInstaller(ARGO_SOURCES.chart, placeInHelmCharts),
  'argo-elsewhere-alone': defineInstaller(ARGO_SOURCES.elsewhere, placeAlone),
  'argo-remote-alone': defineInstaller(ARGO_SOURCES.remote, placeAlone),
  'argo-multi-alone': defineInstaller(ARGO_SOURCES.multi, placeAlone),
  // The app's folder only has the values file.
  'argo-multi-apart': { ...defineInstaller(ARGO_SOURCES.multi, placeAt('cluster/web.yaml')), features: ['valuesFile'] },
  'argo-multi-root': defineInstaller(ARGO_SOURCES.multi, placeBelowRoot),
  'argo-multi-app-of-apps': defineInstaller(ARGO_SOURCES.multi, placeInAppOfApps),
  'argo-umbrella-alone': defineInstaller(ARGO_SOURCES.umbrella, placeAlone),
  'argo-plugin-alone': defineInstaller(ARGO_SOURCES.plugin, placeAlone),
  'argo-plugin-root': defineInstaller(ARGO_SOURCES.plugin, placeBelowRoot),
}
