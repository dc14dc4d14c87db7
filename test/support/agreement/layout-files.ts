/** Writes a generated layout: each app with one way to install it, and the policies that are kept apart from the apps. */
import { denyAll, manifest } from '../allow-manifests.ts'
import { chart, type Files, fluxCluster, ingressPolicy, overlay, remoteRelease } from '../small-projects.ts'
import {
  type App,
  PEERS,
  type Peer,
  printObjects,
  printSwitchedObjects,
  printTemplate,
  SWITCHES,
  type Switch,
} from './app-objects.ts'

export type InstalledApp = ConfiguredApp & { readonly installer: keyof typeof INSTALLERS }

interface ConfiguredApp extends App {
  /** The switches that are on by default. */
  readonly enabled: readonly Switch[]
  /** The switch that the installer of a chart inverts, or that only the overlay prod has. */
  readonly flag: Switch | undefined
  /** A values file of the chart that no installer names. */
  readonly furtherValues: FurtherValues | undefined
  /** A default deny for the app's namespace. */
  readonly defaultDeny: keyof typeof DEFAULT_DENIES | undefined
  /** Whom a policy in a further folder admits. */
  readonly exception: Peer | undefined
}

interface FurtherValues {
  readonly place: keyof typeof VALUES_PATHS
  /** The file inverts this switch. */
  readonly key: Switch
  readonly hasUnknownKey: boolean
}

export const VALUES_PATHS = {
  'in the chart': name => `charts/${name}/values-prod.yaml`,
  'example in the chart': name => `charts/${name}/values-example.yaml`,
  'environment in the chart': name => `charts/${name}/envs/prod/values.yaml`,
  'environment prod': name => `envs/prod/${name}.yaml`,
  'environment test': name => `envs/test/${name}.yaml`,
  'named after the chart': name => `deploy/${name}-values.yaml`,
} satisfies Record<string, (name: string) => string>

const printInverted = ({ enabled }: ConfiguredApp, key: Switch, separator = ': '): string =>
  `${key}${separator}${!enabled.includes(key)}`

const printFlagValues = (app: ConfiguredApp): string => `{ ${app.flag ? printInverted(app, app.flag) : ''} }`

function createChart(app: ConfiguredApp): Files {
  const { name, enabled, furtherValues } = app
  const values = SWITCHES.map(key => `${key}: ${enabled.includes(key)}\n`).join('')
  const files = {
    ...chart(`charts/${name}`, printTemplate(app), values),
    [`charts/${name}/Chart.yaml`]: `apiVersion: v2\nname: ${name}\nversion: 1.0.0\n`,
  }
  if (!furtherValues) return files
  const { place, key, hasUnknownKey } = furtherValues
  return { ...files, [VALUES_PATHS[place](name)]: `${printInverted(app, key)}\n${hasUnknownKey ? 'region: eu\n' : ''}` }
}

function createScript(app: ConfiguredApp, source: string): Files {
  const { name, namespace, flag } = app
  const set = flag ? ` --set ${printInverted(app, flag, '=')}` : ''
  return { [`deploy-${name}.sh`]: `#!/bin/sh\nhelm upgrade --install ${name} ${source} -n ${namespace}${set}\n` }
}

const printLocalRelease = (app: ConfiguredApp): string =>
  manifest(
    'helm.toolkit.fluxcd.io/v2',
    'HelmRelease',
    `${app.namespace}/${app.name}`,
    `spec:
  chart: { spec: { chart: ./charts/${app.name}, sourceRef: { kind: GitRepository, name: flux-system, namespace: flux-system } } }
  values: ${printFlagValues(app)}`,
  )

const printHelmfile = (app: ConfiguredApp): string =>
  `releases: [{ name: ${app.name}, namespace: ${app.namespace}, chart: ../charts/${app.name}, values: [${printFlagValues(app)}] }]\n`

const printTerraformRelease = (app: ConfiguredApp): string => `resource "helm_release" "${app.name}" {
  name      = "${app.name}"
  namespace = "${app.namespace}"
  chart     = "\${path.module}/../charts/${app.name}"
  values    = ["${printFlagValues(app)}"]
}
`

const printPlain = (app: ConfiguredApp, namespace = app.namespace): string => printObjects(app, namespace, app.enabled)

function printTerraformManifests(app: ConfiguredApp): string {
  const documents = printPlain(app).split('---\n').slice(1)
  const printResource = (text: string, index: number) =>
    `resource "kubernetes_manifest" "${app.name}_${index}" {\n  manifest = yamldecode(<<EOT\n${text}EOT\n  )\n}\n`
  return documents.map(printResource).join('')
}

function createOverlays(app: ConfiguredApp): Files {
  const { name, namespace, flag, enabled } = app
  const shared = enabled.filter(key => key !== flag)
  const prodResources = flag ? '../../base, prod.yaml' : '../../base'
  return {
    ...overlay(`${name}/base`, printObjects(app, 'system', shared)),
    [`${name}/overlays/prod/kustomization.yaml`]: `resources: [${prodResources}]\nnamespace: ${namespace}\n`,
    ...(flag && { [`${name}/overlays/prod/prod.yaml`]: printSwitchedObjects(app, namespace, flag) }),
    [`${name}/overlays/dev/kustomization.yaml`]: 'resources: [../../base]\nnamespace: dev\n',
  }
}

export const INSTALLERS = {
  'plain files': app => ({ [`${app.name}/all.yaml`]: printPlain(app) }),
  kustomization: app => overlay(app.name, printPlain(app, 'system'), `namespace: ${app.namespace}\n`),
  overlays: createOverlays,
  'overlays for one namespace': app => ({
    ...createOverlays(app),
    [`${app.name}/overlays/dev/kustomization.yaml`]: `resources: [../../base]\nnamespace: ${app.namespace}\n`,
  }),
  'chart without an installer': createChart,
  script: app => ({ ...createChart(app), ...createScript(app, `./charts/${app.name}`) }),
  helmfile: app => ({ ...createChart(app), [`${app.name}/helmfile.yaml`]: printHelmfile(app) }),
  'Terraform with a chart': app => ({ ...createChart(app), [`terraform/${app.name}.tf`]: printTerraformRelease(app) }),
  'Terraform with manifests': app => ({ [`terraform/${app.name}.tf`]: printTerraformManifests(app) }),
  Flux: app => fluxCluster(app.name, printPlain(app)),
  'Flux with a chart': app => ({ ...createChart(app), ...fluxCluster(app.name, printLocalRelease(app)) }),
  'remote chart of a script': app => createScript(app, `${app.name} --repo https://example.com`),
  'remote chart of a HelmRelease': app => ({ [`${app.name}/release.yaml`]: remoteRelease(app.namespace) }),
} satisfies Record<string, (app: ConfiguredApp) => Files>

export const DEFAULT_DENIES = {
  folder: namespace => ({ [`policies/${namespace}.yaml`]: denyAll(`${namespace}/default-deny`) }),
  kustomization: namespace =>
    overlay(`baseline/${namespace}`, denyAll('default-deny', 'Ingress, Egress'), `namespace: ${namespace}\n`),
  chart: () => chart('baseline-chart', denyAll('default-deny')),
} satisfies Record<string, (namespace: string) => Files>

function createAppFiles(app: InstalledApp): Files {
  const { name, namespace, installer, defaultDeny, exception } = app
  return {
    ...INSTALLERS[installer](app),
    ...(defaultDeny && DEFAULT_DENIES[defaultDeny](namespace)),
    ...(exception && {
      [`exceptions/${name}.yaml`]: ingressPolicy(`${namespace}/${name}-exception`, name, PEERS[exception]),
    }),
  }
}

export const createLayoutFiles = (apps: readonly InstalledApp[]): Files =>
  Object.assign({}, ...apps.map(createAppFiles))
