/** Generates the input of the growth scenarios. Where a generator plants a typo, it is in the last item. */

import { listCidrGroupFiles } from './applications.ts'
import type { Files } from './commands.ts'
import { applicationBase, applicationOverlay, inFolder, numbers } from './repository-files.ts'

/** A misspelled verb. `check` only reports it if it reads and renders the last item. */
export const TYPO = 'wacth'

const chooseVerb = (index: number, count: number): string => (index === count - 1 ? TYPO : 'watch')

const repeat = (count: number, text: (index: number) => string): string => numbers(count).map(text).join('')

const formatRule = (resource: string, verb: string, group = ''): string =>
  `  - apiGroups: ["${group}"]\n    resources: [${resource}]\n    verbs: [get, list, ${verb}]\n`

/** A service account with a role. */
const formatAccess = (name: string, namespace: string, rules: string): string => `apiVersion: v1
kind: ServiceAccount
metadata: { name: "${name}", namespace: "${namespace}" }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: "${name}", namespace: "${namespace}" }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: "${name}" }
subjects: [{ kind: ServiceAccount, name: "${name}", namespace: "${namespace}" }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: "${name}", namespace: "${namespace}" }
rules:
${rules}`

export const generateBase = (resource: string): Files =>
  Object.fromEntries(
    inFolder('base', {
      ...applicationBase('app'),
      'access.yaml': formatAccess('app', 'default', formatRule(resource, 'watch')),
    }),
  )

export const generateOverlays = (count: number): Files =>
  Object.fromEntries(
    numbers(count).map(index => [`team${index}/kustomization.yaml`, applicationOverlay(`team${index}`)]),
  )

export const generateRoles = (count: number, resource: string): Files =>
  Object.fromEntries(
    numbers(count).map(index => [
      `roles/team${index}.yaml`,
      formatAccess('app', `team${index}`, formatRule(resource, 'watch')),
    ]),
  )

/** One expectation for each role of `generateRoles`. Only the last one fails. */
export function generateExpectations(count: number): Files {
  const formatExpectation = (index: number) =>
    `  - list secrets -n '*' --as team${index}/app => ${index === count - 1 ? 'allowed' : 'denied'}\n`
  return { '.whichrule.yaml': `expect:\n${repeat(count, formatExpectation)}` }
}

const formatEvent = (namespace: string, resource: string, verb: string): string =>
  `${JSON.stringify({
    kind: 'Event',
    apiVersion: 'audit.k8s.io/v1',
    level: 'Metadata',
    auditID: `${namespace}-${verb}-${resource}`,
    stage: 'ResponseComplete',
    requestURI: `/api/v1/namespaces/${namespace}/${resource}`,
    verb,
    user: {
      username: `system:serviceaccount:${namespace}:app`,
      groups: ['system:serviceaccounts', 'system:authenticated'],
    },
    objectRef: { resource, namespace, apiVersion: 'v1' },
    responseStatus: { code: 200 },
  })}\n`

/** Six requests from each service account of `generateRoles`. */
export function generateLog(count: number): Files {
  const formatEvents = (index: number) =>
    ['configmaps', 'pods', 'services']
      .flatMap(resource => ['list', 'watch'].map(verb => formatEvent(`team${index}`, resource, verb)))
      .join('')
  return { 'audit.log': repeat(count, formatEvents) }
}

export const generateCidrGroup = (count: number): Files =>
  Object.fromEntries(listCidrGroupFiles(count, 443).map(({ uri, text }) => [uri, text]))

export function generateLargeRole(count: number): Files {
  const customRules = repeat(count - 1, index =>
    formatRule(`widget${index}s`, 'watch', `group${index >> 2}.example.com`),
  )
  return { 'role.yaml': formatAccess('operator', 'operators', customRules + formatRule('pods', TYPO)) }
}

/** A small chart with a Deployment, a Service, a NetworkPolicy and a role. */
function listChartFiles(name: string, verb: string): [string, string][] {
  const manifests = Object.entries(applicationBase('"{{ .Release.Name }}"')).filter(
    ([path]) => path !== 'kustomization.yaml',
  )
  const rules = formatRule('configmaps', '{{ .Values.verb }}')
  return inFolder(`charts/${name}`, {
    'Chart.yaml': `apiVersion: v2\nname: ${name}\nversion: 1.0.0\n`,
    'values.yaml': `verb: ${verb}\nowner: platform\n`,
    ...Object.fromEntries(manifests.map(([path, text]) => [`templates/${path}`, text])),
    'templates/access.yaml': formatAccess('{{ .Release.Name }}', '{{ .Release.Namespace }}', rules),
  })
}

export const generateCharts = (count: number): Files =>
  Object.fromEntries(numbers(count).flatMap(index => listChartFiles(`app${index}`, chooseVerb(index, count))))

export interface Installer {
  path: string
  header: string
  formatRelease: (name: string, verb: string) => string
}

export const HELMFILE: Installer = {
  path: 'helmfile.yaml',
  header: 'releases:\n',
  formatRelease: (name, verb) => `  - name: ${name}
    namespace: ${name}
    chart: ./charts/app
    values: [{ verb: ${verb}, owner: ${name} }]
`,
}

export const SHELL_SCRIPT: Installer = {
  path: 'deploy.sh',
  header: '#!/bin/sh\nset -e\n',
  formatRelease: (name, verb) =>
    `helm upgrade --install ${name} charts/app -n ${name} --set verb=${verb} --set owner=${name}\n`,
}

export const TERRAFORM: Installer = {
  path: 'main.tf',
  header: '',
  formatRelease: (name, verb) => `resource "helm_release" "${name}" {
  name      = "${name}"
  namespace = "${name}"
  chart     = "./charts/app"
  values    = [yamlencode({ verb = "${verb}", owner = "${name}" })]
}

resource "kubernetes_role_v1" "${name}" {
  metadata {
    name      = "pod-reader"
    namespace = helm_release.${name}.namespace
  }
  rule {
    api_groups = [""]
    resources  = ["pods"]
    verbs      = ["get", "list"]
  }
}

`,
}

/** Releases of one chart, each with its own namespace and values. */
export const generateReleases = (count: number, { path, header, formatRelease }: Installer): Files => ({
  ...Object.fromEntries(listChartFiles('app', 'watch')),
  [path]: header + repeat(count, index => formatRelease(`team${index}`, chooseVerb(index, count))),
})

/** An application that deploys the root of its source, next to many folders that an edit of the base does not reach. */
export const generateApplications = (count: number): Files =>
  Object.fromEntries(
    numbers(count).flatMap(index => [
      [`team${index}/access.yaml`, formatAccess('app', `team${index}`, formatRule('configmaps', 'watch'))],
      [
        `team${index}/application.yaml`,
        `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: { name: team${index} }
spec: { source: { repoURL: "https://example.com/team${index}.git", path: . } }
`,
      ],
    ]),
  )
