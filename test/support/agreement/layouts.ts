/** Generates small repositories: a few apps, each with its grants and with one way to install it. */
import * as fc from 'fast-check'
import { manifest, workload } from '../allow-manifests.ts'
import { account, chart, type Files, fluxCluster, overlay, remoteRelease } from '../small-projects.ts'

interface App {
  readonly name: string
  readonly namespace: string
  /** The role of a ClusterRoleBinding. */
  readonly clusterRole: RoleName | undefined
  /** The role of a RoleBinding, and its namespace if that is not the app's. */
  readonly role: RoleName | undefined
  readonly roleNamespace: string | undefined
}

type InstalledApp = App & { readonly installer: keyof typeof INSTALLERS }

type RoleName = keyof typeof RULES

const RBAC = 'rbac.authorization.k8s.io/v1'
const NAMES = ['web', 'minter', 'operator']
const NAMESPACES = ['shop', 'ops', 'default']

/** A default role has no rule here. The last two rules are steps on a path to cluster-admin. */
const RULES = {
  'cluster-admin': undefined,
  edit: undefined,
  secrets: '{ apiGroups: [""], resources: [secrets], verbs: [get, list] }',
  leases: '{ apiGroups: [coordination.k8s.io], resources: [leases], verbs: [update] }',
  tokens: '{ apiGroups: [""], resources: [serviceaccounts/token], verbs: [create] }',
  pods: '{ apiGroups: [""], resources: [pods], verbs: [create] }',
}

/** `namespace` is the app's namespace as its files write it, which can be a template. */
function printObjects({ name, clusterRole, role, roleNamespace }: App, namespace: string): string {
  const subjects = `subjects: [{ kind: ServiceAccount, name: ${name}, namespace: ${namespace} }]`
  const printGrant = (kind: string, prefix: string, roleName: RoleName | undefined): string => {
    if (roleName === undefined) return ''
    const [rule, ownName] = [RULES[roleName], `${name}-${roleName}`]
    const roleRef = rule ? `{ kind: ${kind}, name: ${ownName} }` : `{ kind: ClusterRole, name: ${roleName} }`
    const binding = manifest(RBAC, `${kind}Binding`, prefix + ownName, `roleRef: ${roleRef}\n${subjects}`)
    return rule ? manifest(RBAC, kind, prefix + ownName, `rules: [${rule}]`) + binding : binding
  }
  return [
    account(`${namespace}/${name}`),
    workload(`${namespace}/${name}`, `serviceAccountName: ${name}`),
    printGrant('ClusterRole', '', clusterRole),
    printGrant('Role', `${roleNamespace ?? namespace}/`, role),
  ].join('')
}

const createChart = (app: App): Files => chart(`charts/${app.name}`, printObjects(app, '{{ .Release.Namespace }}'))

const createScript = ({ name, namespace }: App, source: string): Files => ({
  [`deploy-${name}.sh`]: `#!/bin/sh\nhelm upgrade --install ${name} ${source} -n ${namespace}\n`,
})

const printLocalRelease = ({ name, namespace }: App): string =>
  manifest(
    'helm.toolkit.fluxcd.io/v2',
    'HelmRelease',
    `${namespace}/${name}`,
    `spec: { chart: { spec: { chart: ./charts/${name}, sourceRef: { kind: GitRepository, name: flux-system, namespace: flux-system } } } }`,
  )

const printTerraformRelease = ({ name, namespace }: App): string => `resource "helm_release" "${name}" {
  name      = "${name}"
  namespace = "${namespace}"
  chart     = "\${path.module}/../charts/${name}"
}
`

function printTerraformManifests(app: App): string {
  const documents = printObjects(app, app.namespace).split('---\n').slice(1)
  const printResource = (text: string, index: number) =>
    `resource "kubernetes_manifest" "${app.name}_${index}" {\n  manifest = yamldecode(<<EOT\n${text}EOT\n  )\n}\n`
  return documents.map(printResource).join('')
}

const createEnvironment = (name: string, environment: string, namespace: string): Files => ({
  [`${name}/overlays/${environment}/kustomization.yaml`]: `resources: [../../base]\nnamespace: ${namespace}\n`,
})

const INSTALLERS = {
  'plain files': app => ({ [`${app.name}/all.yaml`]: printObjects(app, app.namespace) }),
  kustomization: app => overlay(app.name, printObjects(app, 'system'), `namespace: ${app.namespace}\n`),
  overlays: app => ({
    ...overlay(`${app.name}/base`, printObjects(app, 'system')),
    ...createEnvironment(app.name, 'prod', app.namespace),
    ...createEnvironment(app.name, 'dev', 'dev'),
  }),
  'chart without an installer': createChart,
  script: app => ({ ...createChart(app), ...createScript(app, `./charts/${app.name}`) }),
  helmfile: app => ({
    ...createChart(app),
    [`${app.name}/helmfile.yaml`]: `releases: [{ name: ${app.name}, namespace: ${app.namespace}, chart: ../charts/${app.name} }]\n`,
  }),
  'Terraform with a chart': app => ({ ...createChart(app), [`terraform/${app.name}.tf`]: printTerraformRelease(app) }),
  'Terraform with manifests': app => ({ [`terraform/${app.name}.tf`]: printTerraformManifests(app) }),
  Flux: app => fluxCluster(app.name, printObjects(app, app.namespace)),
  'Flux with a chart': app => ({ ...createChart(app), ...fluxCluster(app.name, printLocalRelease(app)) }),
  'remote chart of a script': app => createScript(app, `${app.name} --repo https://example.com`),
  'remote chart of a HelmRelease': app => ({ [`${app.name}/release.yaml`]: remoteRelease(app.namespace) }),
} satisfies Record<string, (app: App) => Files>

const keyOf = <T extends object>(table: T) => fc.constantFrom(...(Object.keys(table) as (keyof T)[]))

const app: fc.Arbitrary<InstalledApp> = fc.record({
  name: fc.constantFrom(...NAMES),
  namespace: fc.constantFrom(...NAMESPACES),
  installer: keyOf(INSTALLERS),
  clusterRole: fc.option(keyOf(RULES), { nil: undefined, freq: 3 }),
  role: fc.option(keyOf(RULES), { nil: undefined }),
  roleNamespace: fc.option(fc.constantFrom(...NAMESPACES), { nil: undefined, freq: 2 }),
})

/** A failed property prints the apps, from which `createLayoutFiles` makes the files. */
export const layouts: fc.Arbitrary<InstalledApp[]> = fc.uniqueArray(app, {
  minLength: 1,
  maxLength: NAMES.length,
  selector: ({ name }) => name,
})

export const createLayoutFiles = (apps: readonly InstalledApp[]): Files =>
  Object.assign({}, ...apps.map(app => INSTALLERS[app.installer](app)))
