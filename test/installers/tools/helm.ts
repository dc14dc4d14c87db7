import { createChart, createChartNextToValues, createUmbrellaChart, createValuesFile, VALUES_FILE } from '../app.ts'
import { inFolder } from '../files.ts'
import { APP, type Feature, type Installer, ifInput } from '../model.ts'

const CHART_FEATURES: Feature[] = ['local', 'chart', 'helmRelease', 'capabilities', 'valuesFile']

export const HELM_INSTALLERS: Record<string, Installer> = {
  chart: {
    features: CHART_FEATURES,
    createFiles: state => inFolder(APP, { ...createChart(state), ...createValuesFile(state) }),
  },
  'configured-chart': {
    features: CHART_FEATURES,
    createFiles: createChartNextToValues,
    createTargets: state => ({
      web: { helm: `${APP}/chart`, namespace: 'shop', values: ifInput(state, 'valuesFile', [`${APP}/${VALUES_FILE}`]) },
    }),
  },
  subchart: {
    features: [...CHART_FEATURES, 'inlineValues'],
    createFiles: state =>
      inFolder(APP, { ...createUmbrellaChart(state), ...inFolder('charts/web', createChart(state)) }),
  },
  'file-dependency': {
    features: [...CHART_FEATURES, 'inlineValues', 'uninstall'],
    createFiles: state => ({
      ...inFolder(`${APP}/umbrella`, createUmbrellaChart(state, 'file://../chart')),
      ...inFolder(`${APP}/chart`, createChart(state)),
    }),
  },
  'remote-dependency': {
    features: ['remote', 'inlineValues', 'valuesFile', 'uninstall'],
    createFiles: state => inFolder(APP, createUmbrellaChart(state, `https://${state.host}`)),
  },
}
