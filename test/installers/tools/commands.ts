/** The installers that are no Kubernetes objects: helm commands, helmfile and Terraform. */

import { createChart, createChartNextToValues, createValuesFile, VALUES_FILE } from '../app.ts'
import { type Files, inFolder, printYaml, removeMissingFiles, UNRELATED_FILES } from '../files.ts'
import { APP, type Feature, type Installer, ifInput, ifInstalled, type State } from '../model.ts'

const LOCAL_FEATURES: Feature[] = [
  'local',
  'chart',
  'helmRelease',
  'capabilities',
  'valuesFile',
  'parameter',
  'namespace',
]
const REMOTE_FEATURES: Feature[] = ['remote', 'valuesFile', 'parameter', 'namespace', 'uninstall']

const listParameters = (state: State) => Object.entries(ifInput(state, 'parameter', state.values) ?? {})

/** `folder` is the path of the app from where the command runs, with a slash. */
const formatCommand = (state: State, folder: string, chart = `${folder}chart`, namespace = state.namespace): string =>
  [
    `helm upgrade --install web ${chart} -n ${namespace}`,
    ifInput(state, 'valuesFile', `-f ${folder}${VALUES_FILE}`) ?? [],
    listParameters(state).map(([key, value]) => `--set ${key}=${value}`),
  ]
    .flat()
    .join(' ')

const formatRemoteCommand = (state: State): string =>
  formatCommand(state, '', `web --repo https://${state.host} --version ${state.version}`)

const printScript = (...commands: string[]): string => ['#!/bin/sh', 'cd "$(dirname "$0")"', ...commands, ''].join('\n')

const createRelease = (state: State, fields: object): object => ({
  name: 'web',
  namespace: state.namespace,
  installed: state.isInstalled,
  values: [ifInput(state, 'valuesFile', VALUES_FILE), ifInput(state, 'inlineValues', state.values)].filter(Boolean),
  set: listParameters(state).map(([name, value]) => ({ name, value })),
  ...fields,
})

const printHelmRelease = (state: State, ...attributes: string[]): string =>
  [
    'resource "helm_release" "web" {',
    `count = ${Number(state.isInstalled)}`,
    'name = "web"',
    `namespace = "${state.namespace}"`,
    ...attributes,
    `values = [${ifInput(state, 'valuesFile', `file("${VALUES_FILE}")`) ?? `yamlencode(${JSON.stringify(ifInput(state, 'inlineValues', state.values) ?? {})})`}]`,
    `set = ${JSON.stringify(listParameters(state).map(([name, value]) => ({ name, value })))}`,
    '}\n',
  ].join('\n')

const withChart = (createInstaller: (state: State) => Files, features: Feature[] = LOCAL_FEATURES): Installer => ({
  features,
  createFiles: state => ({ ...createChartNextToValues(state), ...createInstaller(state) }),
})

const ARCHIVE = 'web-1.0.0.tgz'

const withArchive = (createInstaller: (state: State) => Files, features: Feature[] = LOCAL_FEATURES): Installer => ({
  features,
  createFiles: state =>
    inFolder(APP, {
      ...UNRELATED_FILES,
      [ARCHIVE]: JSON.stringify(removeMissingFiles(inFolder('web', createChart(state)))),
      ...createValuesFile(state),
      ...createInstaller(state),
    }),
})

export const COMMAND_INSTALLERS: Record<string, Installer> = {
  script: withChart(state => ({ [`${APP}/deploy.sh`]: printScript(formatCommand(state, './')) })),
  'script-any-namespace': withChart(
    state => ({ [`${APP}/deploy.sh`]: printScript(formatCommand(state, './', './chart', '"$1"')) }),
    LOCAL_FEATURES.filter(feature => feature !== 'namespace'),
  ),
  'script-archive': withArchive(state => ({ 'deploy.sh': printScript(formatCommand(state, './', ARCHIVE)) })),
  'helmfile-archive': withArchive(
    state => ({ 'helmfile.yaml': printYaml({ releases: [createRelease(state, { chart: `./${ARCHIVE}` })] }) }),
    [...LOCAL_FEATURES, 'inlineValues', 'uninstall'],
  ),
  'terraform-archive': withArchive(
    state => ({ 'main.tf': printHelmRelease(state, `chart = "./${ARCHIVE}"`) }),
    [...LOCAL_FEATURES, 'inlineValues', 'uninstall'],
  ),
  'script-remote': {
    features: REMOTE_FEATURES,
    createFiles: state =>
      inFolder(APP, {
        ...UNRELATED_FILES,
        ...createValuesFile(state),
        'deploy.sh': printScript('helm version', ...ifInstalled(state, formatRemoteCommand(state))),
      }),
  },
  makefile: withChart(state => ({ [`${APP}/Makefile`]: `deploy:\n\t${formatCommand(state, './')}\n` })),
  workflow: withChart(state => ({
    '.github/workflows/deploy.yaml': printYaml({
      on: 'push',
      jobs: { deploy: { steps: [{ run: formatCommand(state, `${APP}/`) }] } },
    }),
  })),
  'gitlab-job': withChart(state => ({
    '.gitlab-ci.yml': printYaml({ deploy: { script: [formatCommand(state, `${APP}/`)] } }),
  })),
  helmfile: withChart(
    state => ({ [`${APP}/helmfile.yaml`]: printYaml({ releases: [createRelease(state, { chart: './chart' })] }) }),
    [...LOCAL_FEATURES, 'inlineValues', 'uninstall'],
  ),
  terraform: withChart(
    state => ({ [`${APP}/main.tf`]: printHelmRelease(state, 'chart = "./chart"') }),
    [...LOCAL_FEATURES, 'inlineValues', 'uninstall'],
  ),
  'terraform-remote': {
    features: [...REMOTE_FEATURES, 'inlineValues'],
    createFiles: state =>
      inFolder(APP, {
        ...createValuesFile(state),
        'main.tf': printHelmRelease(
          state,
          'chart = "web"',
          `repository = "https://${state.host}"`,
          `version = "${state.version}"`,
        ),
      }),
  },
  'helmfile-remote': {
    features: [...REMOTE_FEATURES, 'inlineValues'],
    createFiles: state =>
      inFolder(APP, {
        ...createValuesFile(state),
        'helmfile.yaml': printYaml({
          repositories: [{ name: 'acme', url: `https://${state.host}` }],
          releases: [createRelease(state, { chart: 'acme/web', version: state.version })],
        }),
      }),
  },
}
