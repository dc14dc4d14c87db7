/** The objects that name remote charts. JSON is also YAML. */

export const documents = (...objects: object[]): string => objects.map(object => JSON.stringify(object)).join('\n---\n')

const role = (name: string, verb = 'get'): string =>
  documents({
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'Role',
    metadata: { name, namespace: 'shop' },
    rules: [{ apiGroups: [''], resources: ['pods'], verbs: [verb] }],
  })

/** Grants the verb on pods to the user of this name, so that an answer shows whether the text was read. */
export const grant = (user: string, verb = 'get'): string =>
  `${role(user, verb)}\n---\n${documents({
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'RoleBinding',
    metadata: { name: user, namespace: 'shop' },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: user },
    subjects: [{ apiGroup: 'rbac.authorization.k8s.io', kind: 'User', name: user }],
  })}`

const fluxObject = (group: string, kind: string, name: string, spec: object) => ({
  apiVersion: `${group}.toolkit.fluxcd.io/${group === 'helm' ? 'v2' : 'v1'}`,
  kind,
  metadata: { name, namespace: 'shop' },
  spec,
})

export const helmRelease = (url: string, name: string, version: string): string =>
  documents(
    fluxObject('source', 'HelmRepository', name, { url, ...(url.startsWith('oci:') && { type: 'oci' }) }),
    fluxObject('helm', 'HelmRelease', name, {
      chart: { spec: { chart: name, version, sourceRef: { kind: 'HelmRepository', name } } },
    }),
  )

export const releaseWithChartRef = (registry: string, name: string, ref: object): string =>
  documents(
    fluxObject('source', 'OCIRepository', name, { url: `${registry}/${name}`, ref }),
    fluxObject('helm', 'HelmRelease', name, { chartRef: { kind: 'OCIRepository', name } }),
  )

export const application = (repoURL: string, chart: string, targetRevision: string): string =>
  documents({
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'Application',
    metadata: { name: chart, namespace: 'argocd' },
    spec: {
      source: { repoURL, chart, targetRevision },
      destination: { server: 'https://kubernetes.default.svc', namespace: 'shop' },
    },
  })

export const kustomization = (fields: object) => ({ 'kustomization.yaml': documents(fields) })
