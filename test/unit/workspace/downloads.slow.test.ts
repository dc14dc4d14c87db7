import assert from 'node:assert/strict'
import { describe, test } from 'vitest'
import { runSync } from '../../../server/src/base/task.ts'
import { findMissingSources, listDownloadableSources } from '../../../server/src/features/query/missing-sources.ts'
import { type FindDownload, openWorkspace, type RemoteSource, type TraceStep } from '../../../server/src/index.ts'
import { fileOfText } from '../../../server/src/workspace/files/source-file.ts'
import { createSnapshot } from '../../../server/src/workspace/snapshot/snapshot.ts'

type Files = Record<string, string>

const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1'
const access = (name: string, namespace: string, rules: string) => `apiVersion: v1
kind: ServiceAccount
metadata: {name: ${name}, namespace: ${namespace}}
---
${RBAC}
kind: Role
metadata: {name: ${name}, namespace: ${namespace}}
rules:
  - {apiGroups: [""], resources: [pods], verbs: [get]}
${rules}
---
${RBAC}
kind: RoleBinding
metadata: {name: ${name}, namespace: ${namespace}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: ${name}}
subjects: [{kind: ServiceAccount, name: ${name}, namespace: ${namespace}}]
`
const CHART: Files = {
  'Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.2.3',
  'values.yaml': 'rules: []',
  'templates/rbac.yaml': access(
    '"{{ .Release.Name }}"',
    '"{{ .Release.Namespace }}"',
    '{{- with .Values.rules }}{{ toYaml . | nindent 2 }}{{ end }}',
  ),
  'templates/mistake.yaml': `${RBAC}\nkind: ClusterRole\nmetadata: {name: "{{ .Release.Name }}-x"}\nrules: [{apiGroups: [""], resources: [pod], verbs: [gett]}]`,
  'templates/crd.yaml':
    'apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: "{{ .Release.Name }}"}',
  'crds/large.yaml': 'kind: CustomResourceDefinition',
}

/** A cache that has these files for every source. `reads` are the paths that were read, with repeats. */
function cacheWith(files: Files) {
  const reads: string[] = []
  const findDownload: FindDownload = () => ({
    uri: '/cache/web',
    files: Object.entries(files).map(([path, text]) => ({
      path,
      read() {
        reads.push(path)
        return new TextEncoder().encode(text)
      },
    })),
  })
  return { findDownload, reads }
}

const textsOf = (files: Files) => Object.entries(files).map(([uri, text]) => ({ uri, text }))
const open = (files: Files, cached: Files = CHART) => openWorkspace(textsOf(files), cacheWith(cached))
const missingIn = (files: Files) =>
  listDownloadableSources(runSync(findMissingSources(createSnapshot(textsOf(files).map(file => fileOfText(file))))))

const SOURCE = 'apiVersion: source.toolkit.fluxcd.io/v1'
const SECRETS = '{rules: [{apiGroups: [""], resources: [secrets], verbs: [list]}]}'
const release = (spec: string, values = SECRETS, name = 'web') =>
  `apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: ${name}, namespace: shop}\nspec:\n  ${spec}\n  values: ${values}\n`
const fromRepository = (version: string) =>
  `chart: {spec: {chart: web, version: "${version}", sourceRef: {kind: HelmRepository, name: charts, namespace: flux}}}`
const helmRepository = (url: string) =>
  `${SOURCE}\nkind: HelmRepository\nmetadata: {name: charts, namespace: flux}\nspec: {url: "${url}"}`
const artifact = (ref: string) =>
  `${SOURCE}\nkind: OCIRepository\nmetadata: {name: web, namespace: shop}\nspec: {url: "oci://example.com/charts/web", ref: ${ref}}`
const application = (source: string) =>
  `apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: web}\nspec:\n  destination: {namespace: shop}\n  ${source}`
const FLUX = {
  'cluster/sync.yaml':
    'apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: apps, namespace: flux}\nspec: {path: ./apps, sourceRef: {kind: GitRepository, name: flux}}',
}
const HTTPS = 'https://example.com'
const chart = (repository: string, version: string): RemoteSource => ({
  type: 'chart',
  repository,
  name: 'web',
  version,
})
const OCI = 'oci://example.com/charts'
const BY_REFERENCE = release('chartRef: {kind: OCIRepository, name: web}')
const PLAIN_RELEASE = {
  'apps/web.yaml': release(fromRepository('1.2.3')),
  'sources/charts.yaml': helmRepository(`${HTTPS}/`),
}
const QUESTION = 'list secrets -n shop --as shop/web'

const SOURCES: [name: string, files: Files, source: RemoteSource][] = [
  [
    'a HelmRepository',
    { ...FLUX, 'apps/web.yaml': release(fromRepository('1.2.3')), 'apps/z.yaml': helmRepository(HTTPS) },
    chart(HTTPS, '1.2.3'),
  ],
  ['a HelmRelease without an entry point', PLAIN_RELEASE, chart(HTTPS, '1.2.3')],
  [
    'an OCIRepository',
    { ...FLUX, 'apps/web.yaml': BY_REFERENCE, 'apps/z.yaml': artifact('{tag: 1.2.3}') },
    chart(OCI, '1.2.3'),
  ],
  [
    'an OCIRepository that a kustomization patches',
    {
      ...FLUX,
      'apps/web.yaml': `${BY_REFERENCE}---\n${artifact('{tag: 1.0.0}')}`,
      'apps/kustomization.yaml':
        'resources: [web.yaml]\npatches: [{target: {kind: OCIRepository}, patch: "[{op: add, path: /spec/ref/digest, value: \'sha256:ab\'}]"}]',
    },
    chart(OCI, 'sha256:ab'),
  ],
  [
    'a HelmChart',
    {
      ...FLUX,
      'apps/web.yaml': release('chartRef: {kind: HelmChart, name: web, namespace: flux}'),
      'apps/chart.yaml': `${SOURCE}\nkind: HelmChart\nmetadata: {name: web, namespace: flux}\nspec: {chart: web, version: 1.2.3, sourceRef: {kind: HelmRepository, name: charts}}`,
      'apps/z.yaml': helmRepository(OCI),
    },
    chart(OCI, '1.2.3'),
  ],
  [
    'an Application',
    {
      'apps/web.yaml': application(
        `source: {repoURL: example.com/charts, chart: web, targetRevision: 1.2.3, helm: {valuesObject: ${SECRETS}}}`,
      ),
    },
    chart(OCI, '1.2.3'),
  ],
  [
    'an Application with values in this repository',
    {
      'apps/web.yaml': application(`sources:
    - {repoURL: "${HTTPS}", chart: web, targetRevision: 1.2.3, helm: {valueFiles: [$values/values/web/prod.yaml]}}
    - {repoURL: "https://example.com/cluster.git", ref: values}`),
      'values/web/prod.yaml': SECRETS,
    },
    chart(HTTPS, '1.2.3'),
  ],
  [
    'helmCharts',
    {
      'kustomization.yaml': `helmCharts: [{name: web, repo: "${HTTPS}", version: 1.2.3, releaseName: web, namespace: shop, valuesInline: ${SECRETS}}]`,
    },
    chart(HTTPS, '1.2.3'),
  ],
  [
    'a dependency, in the version of the lock file',
    {
      'Chart.yaml': `apiVersion: v2\nname: shop\nversion: 1.0.0\ndependencies: [{name: web, version: 1.x, repository: "${HTTPS}"}]`,
      'Chart.lock': `dependencies: [{name: web, version: 1.2.3, repository: "${HTTPS}"}]`,
      'values.yaml': `web: ${SECRETS}`,
      'templates/front.yaml': access('front', '"{{ .Release.Namespace }}"', ''),
    },
    chart(HTTPS, '1.2.3'),
  ],
]

describe.each(SOURCES)('the chart of %s', (_, files, source) => {
  test('gets a further rule in the values of its user', () => {
    const [edit] = open(files).allow('get configmaps -n shop --as shop/web').edits
    const [{ uri = '', text = '' } = {}, ...further] = edit?.files ?? []
    assert.deepEqual([files[uri]?.includes('rules: [{apiGroups'), further], [true, []])
    assert.match(text, /secrets.*configmaps/s)
    assert.doesNotMatch(text, /kind: Role/)
  })

  test('is a gap that names the download', () => {
    assert.deepEqual(missingIn(files), [source])
    const [answer] = openWorkspace(textsOf(files)).explain(QUESTION)
    assert.deepEqual([answer?.word, answer?.needsDownload], ['Depends', true])
  })

  test('answers with the values once it is downloaded', () => {
    const workspace = open(files)
    assert.equal(workspace.explain(QUESTION)[0]?.word, 'Allowed')
    const [denied] = workspace.explain('delete secrets -n shop --as shop/web')
    assert.deepEqual([denied?.word, denied?.needsDownload], ['Denied', undefined])
    assert.deepEqual(workspace.check(), [])
  })
})

test('remote resources are built like files of the kustomization, but a remote component stays a gap', () => {
  const url = 'https://example.com/web.yaml?ref=v1'
  const files = { 'kustomization.yaml': `namespace: shop\nresources: ["${url}"]` }
  assert.deepEqual(missingIn(files), [{ type: 'resources', url }])
  const workspace = open(files, { 'resources.yaml': access('web', 'upstream', '') })
  assert.equal(workspace.explain('get pods -n shop --as shop/web')[0]?.word, 'Allowed')
  assert.equal(workspace.explain(QUESTION)[0]?.word, 'Denied')
  assert.deepEqual(missingIn({ 'kustomization.yaml': `components: ["${url}"]` }), [])
})

test('a source with a variable, or with the scheme of a plugin, cannot be downloaded', () => {
  assert.deepEqual(missingIn({ ...PLAIN_RELEASE, 'apps/web.yaml': release(fromRepository('$' + '{VERSION}')) }), [])
  assert.deepEqual(missingIn({ ...PLAIN_RELEASE, 'sources/charts.yaml': helmRepository('s3://charts') }), [])
})

test('a gap does not show the password in a URL', () => {
  const files = { 'kustomization.yaml': 'resources: ["https://ada:hunter2@example.com/web.yaml?token=hunter2"]' }
  assert.deepEqual(openWorkspace(textsOf(files)).targets()[0]?.gaps, [
    'the objects from https://example.com/web.yaml at kustomization.yaml:1 (not downloaded)',
  ])
})

test('a range is an assumption, with the version that it got', () => {
  const assumptionsFor = (version: string) =>
    open({ ...FLUX, ...PLAIN_RELEASE, 'apps/web.yaml': release(fromRepository(version)) }).explain(QUESTION)[0]
      ?.assumptions
  assert.deepEqual(assumptionsFor('1.x'), ['version 1.2.3 of chart web for 1.x'])
  assert.deepEqual(assumptionsFor('v1.2.3'), [])
})

const matchingRules = (steps: readonly TraceStep[]): TraceStep[] =>
  steps.flatMap(step =>
    step.result === 'match' && /rules\[\d\]$/.test(step.path) ? step : matchingRules(step.steps ?? []),
  )

test('an answer leads to the values where these decide, and otherwise to the template', () => {
  const workspace = open({ ...FLUX, ...PLAIN_RELEASE })
  const placeOf = (request: string) =>
    matchingRules(workspace.explain(request)[0]?.trace ?? []).map(({ uri, range }) => `${uri}:${range.start.line + 1}`)
  assert.deepEqual(placeOf(QUESTION), ['apps/web.yaml:6'])
  assert.deepEqual(placeOf('get pods -n shop --as shop/web'), ['/cache/web/templates/rbac.yaml:9'])
})

test.each([FLUX, {}])('a problem that the values cause is shown at the values', entryPoint => {
  const values = SECRETS.replace('[list]', '[lsit]')
  const problems = open({
    ...entryPoint,
    ...PLAIN_RELEASE,
    'apps/web.yaml': release(fromRepository('1.2.3'), values),
  }).check()
  assert.deepEqual(
    problems.map(({ uri, range, rule }) => `${uri}:${range.start.line + 1} ${rule}`),
    ['apps/web.yaml:6 rbac/unknown-verb'],
  )
})

test('the files of a chart are read once for fifty releases', () => {
  const releases = Array.from({ length: 50 }, (_, i) => release(fromRepository('1.2.3'), SECRETS, `web${i}`))
  const cache = cacheWith(CHART)
  const workspace = openWorkspace(
    textsOf({ ...FLUX, ...PLAIN_RELEASE, 'apps/web.yaml': releases.join('---\n') }),
    cache,
  )
  assert.equal(workspace.whoMay('list secrets -n shop').holders.filter(({ name }) => name.startsWith('web')).length, 50)
  assert.deepEqual(workspace.targets()[0]?.gaps, [])
  assert.deepEqual(cache.reads.toSorted(), Object.keys(CHART).toSorted())
})

test('no edit changes or adds a downloaded file', () => {
  const workspace = open({ ...FLUX, ...PLAIN_RELEASE })
  const uris = workspace
    .allow('get configmaps -n shop --as shop/web')
    .edits.flatMap(({ files }) => files.map(({ uri }) => uri))
  assert.deepEqual([...new Set(uris)], ['apps/web.yaml'])
})

test('the namespace of a kustomization does not move the objects of its charts, as in kustomize 5.8', () => {
  const cached = { ...CHART, 'templates/election.yaml': access('elector', 'kube-system', '') }
  const workspace = open(
    { 'kustomization.yaml': `namespace: shop\nhelmCharts: [{name: web, repo: "${HTTPS}", releaseName: web}]` },
    cached,
  )
  assert.equal(workspace.explain('get pods -n kube-system --as kube-system/elector')[0]?.word, 'Allowed')
  assert.equal(workspace.explain('get pods -n shop --as shop/web')[0]?.word, 'Allowed')
})

test('a chart can tell a duration by adding it to the time', () => {
  const guarded = (duration: string) =>
    `{{ $now := now }}{{ if ne $now ($now | dateModify "${duration}") }}\n${access('timer', 'shop', '')}{{ end }}`
  const verdictWordOf = (duration: string) =>
    open(PLAIN_RELEASE, { ...CHART, 'templates/timer.yaml': guarded(duration) }).explain(
      'get pods -n shop --as shop/timer',
    )[0]?.word
  assert.deepEqual(['5m', '0s', 'soon'].map(verdictWordOf), ['Allowed', 'Denied', 'Denied'])
})

test('an Application that the root excludes is disabled, and needs no download', () => {
  const root = application(
    'source: {repoURL: "https://example.com/cluster.git", path: apps, directory: {recurse: true, exclude: "retired/*"}}',
  ).replace('name: web', 'name: root')
  const web = application(`source: {repoURL: "${HTTPS}", chart: web, targetRevision: 1.2.3}`)
  assert.deepEqual(missingIn({ 'root.yaml': root, 'apps/web.yaml': web }), [chart(HTTPS, '1.2.3')])
  assert.deepEqual(missingIn({ 'root.yaml': root, 'apps/retired/web.yaml': web }), [])
})

test('if only one version of a chart is in the cache, its objects do not look added or removed', () => {
  const findDownload: FindDownload = source =>
    source.type === 'chart' && source.version === '1.2.3' ? cacheWith(CHART).findDownload(source) : undefined
  const filesWith = (version: string) =>
    textsOf({ ...FLUX, ...PLAIN_RELEASE, 'apps/web.yaml': release(fromRepository(version)) })
  for (const [before, after] of [
    ['1.2.3', '2.0.0'],
    ['2.0.0', '1.2.3'],
  ] as const) {
    const { permissions, notCompared } = openWorkspace(filesWith(after), { findDownload }).diff(filesWith(before))
    assert.deepEqual(permissions, [])
    assert.deepEqual(
      notCompared.map(({ reason, needsDownload }) => [reason, needsDownload]),
      [['the chart of HelmRelease shop/web (not downloaded)', true]],
    )
    assert.match(JSON.stringify(notCompared[0]?.change), /"version":.*"2\.0\.0"/)
  }
})

test('a new version of a chart is compared', () => {
  const newer = { ...CHART, 'values.yaml': SECRETS }
  const findDownload: FindDownload = source => {
    const version = source.type === 'chart' ? source.version : ''
    const download = cacheWith(version === '1.2.3' ? CHART : newer).findDownload(source)
    return download && { ...download, uri: `/cache/web-${version}` }
  }
  const filesWith = (version: string) =>
    textsOf({ ...FLUX, ...PLAIN_RELEASE, 'apps/web.yaml': release(fromRepository(version), '{}') })
  const { permissions, notCompared } = openWorkspace(filesWith('2.0.0'), { findDownload }).diff(filesWith('1.2.3'))
  assert.deepEqual(
    permissions.map(({ change, rule }) => [change, rule.verbs, rule.resources]),
    [['gained', ['list'], ['secrets']]],
  )
  assert.deepEqual(notCompared, [])
})

test.each(['', 'file:///repository/'])('a downloaded FluxInstance finds its folder in the repository "%s"', root => {
  const url = 'https://example.com/cluster.git'
  const files = {
    ...FLUX,
    ...PLAIN_RELEASE,
    'apps/git.yaml': `${SOURCE}\nkind: GitRepository\nmetadata: {name: flux, namespace: flux}\nspec: {url: "${url}"}`,
  }
  const instance = `apiVersion: fluxcd.controlplane.io/v1\nkind: FluxInstance\nmetadata: {name: flux}\nspec: {sync: {url: "${url}", path: cluster}}`
  const texts = textsOf(files).map(({ uri, text }) => ({ uri: root + uri, text }))
  const workspace = openWorkspace(texts, cacheWith({ ...CHART, 'templates/instance.yaml': instance }))
  assert.deepEqual(
    workspace.targets().flatMap(({ gaps }) => gaps),
    [],
  )
})
