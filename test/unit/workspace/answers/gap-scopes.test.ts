import assert from 'node:assert/strict'
import { describe, test } from 'vitest'
import { runSync } from '../../../../server/src/base/task.ts'
import { findMissingSources, listDownloadableSources } from '../../../../server/src/features/query/missing-sources.ts'
import { type FindDownload, openWorkspace } from '../../../../server/src/index.ts'
import { fileOfText } from '../../../../server/src/workspace/files/source-file.ts'
import { createSnapshot } from '../../../../server/src/workspace/snapshot/snapshot.ts'

type Files = Record<string, string>

const textsOf = (files: Files) => Object.entries(files).map(([uri, text]) => ({ uri, text }))

/** The cache has the same files for every source. */
function explain(request: string, files: Files, cached?: Files) {
  const findDownload: FindDownload = () =>
    cached && {
      uri: '/cache/source',
      files: Object.entries(cached).map(([path, text]) => ({ path, read: () => new TextEncoder().encode(text) })),
    }
  const [answer] = openWorkspace(textsOf(files), { findDownload }).explain(request)
  assert.ok(answer)
  return answer
}

const missingIn = (files: Files) =>
  listDownloadableSources(runSync(findMissingSources(createSnapshot(textsOf(files).map(file => fileOfText(file))))))

const FLUX = 'apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization'
const SYNC = `${FLUX}\nmetadata: {name: sync, namespace: flux}\nspec: {path: ./cluster, sourceRef: {kind: GitRepository, name: self}}`
const URL = 'https://example.com/bell.git'

const gitRepository = (spec: string) =>
  `apiVersion: source.toolkit.fluxcd.io/v1\nkind: GitRepository\nmetadata: {name: bell, namespace: bell}\nspec: {url: "${URL}", ${spec}}`
const kustomization = (path: string) =>
  `${FLUX}\nmetadata: {name: bell, namespace: bell}\nspec: {path: ${path}, sourceRef: {kind: GitRepository, name: bell}}`
const release = (spec = '', name = 'bell') => `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: ${name}, namespace: bell}
spec:
  chart: {spec: {chart: ./charts/${name}, sourceRef: {kind: GitRepository, name: bell}}}
  ${spec}`
const application = (revision: string) => `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: bell, namespace: argocd}
spec: {destination: {namespace: bell}, source: {repoURL: "${URL}", path: deploy/prod, targetRevision: "${revision}"}}`
const fluxCluster = (spec: string, ...objects: string[]) => ({
  'cluster/sync.yaml': SYNC,
  'cluster/bell.yaml': [gitRepository(spec), ...objects].join('\n---\n'),
})

const binding = (role: string) => `apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: ${role}, namespace: bell}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: ${role}}
subjects: [{kind: ServiceAccount, name: ringer, namespace: bell}]
`
const chart = (name: string, files: Files): Files =>
  Object.fromEntries(
    Object.entries({ 'Chart.yaml': `apiVersion: v2\nname: ${name}\nversion: 1.0.0`, ...files }).map(([path, text]) => [
      `charts/${name}/${path}`,
      text,
    ]),
  )

const TAG = 'ref: {tag: v1.0.0}'
const READ = 'list pods -n bell --as system:serviceaccount:bell:ringer'
const WRITE = 'delete pods -n bell --as system:serviceaccount:bell:ringer'

describe('Git sources', () => {
  const REPOSITORY = {
    'deploy/prod/kustomization.yaml': 'resources: [../base]',
    'deploy/base/kustomization.yaml': 'resources: [binding.yaml]',
    'deploy/base/binding.yaml': binding('view'),
    'samples/binding.yaml': binding('edit'),
    ...chart('bell', { 'templates/binding.yaml': binding('view') }),
  }

  test.each([
    ['a Kustomization', fluxCluster(TAG, kustomization('./deploy/prod'))],
    ['a HelmRelease', fluxCluster(TAG, release())],
    ['an Application', { 'bell.yaml': application('v1.0.0') }],
    ['a source that ignores files', fluxCluster(`${TAG}, ignore: "/*\\n!/deploy/base"`, kustomization('./'))],
  ])('A download closes the gap of %s', (_, files) => {
    assert.deepEqual(missingIn(files), [{ type: 'git', url: URL, revision: 'v1.0.0' }])
    assert.equal(explain(READ, files).word, 'Depends')
    assert.deepEqual(
      [READ, WRITE].map(request => explain(request, files, REPOSITORY).word),
      ['Allowed', 'Denied'],
    )
  })

  test('What follows a branch or a range is not downloaded', () => {
    for (const ref of ['ref: {branch: main}', 'ref: {semver: 1.x, tag: v1.0.0}', 'interval: 1h'])
      assert.deepEqual(missingIn(fluxCluster(ref, kustomization('./deploy/prod'))), [])
    for (const revision of ['HEAD', 'release-1.2', '1.*'])
      assert.deepEqual(missingIn({ 'bell.yaml': application(revision) }), [])
  })

  test('What no cluster applies is not downloaded', () => {
    const apps = `${FLUX}\nmetadata: {name: apps, namespace: flux}\nspec: {path: ./apps, sourceRef: {kind: GitRepository, name: self}}`
    const retired = { 'retired/bell.yaml': `${gitRepository(TAG)}\n---\n${release()}` }
    assert.equal(missingIn(retired).length, 1)
    const cluster = { 'cluster/sync.yaml': SYNC, 'cluster/apps.yaml': apps, 'apps/binding.yaml': binding('view') }
    assert.deepEqual(missingIn({ ...cluster, ...retired }), [])
  })
})

test('A chart finds the API of a CRD that another downloaded chart installs', () => {
  const files = fluxCluster(TAG, release(), release('', 'towers'))
  const crd = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: towers.town.example.com}
spec: {group: town.example.com, names: {kind: Tower, plural: towers}, versions: [{name: v1, served: true}]}`
  const bell = chart('bell', {
    'templates/view.yaml': binding('view'),
    'templates/edit.yaml': `{{ if .Capabilities.APIVersions.Has "town.example.com/v1/Tower" }}\n${binding('edit')}{{ end }}`,
  })
  const withCrd = explain(WRITE, files, { ...bell, ...chart('towers', { 'crds/tower.yaml': crd }) })
  assert.deepEqual([withCrd.word, withCrd.assumptions], ['Allowed', []])
  const withoutCrd = explain(WRITE, files, { ...bell, ...chart('towers', {}) })
  // Something outside of the files can have installed the CRD.
  assert.deepEqual([withoutCrd.word, withoutCrd.assumptions], ['Depends', ['no API town.example.com/v1/Tower']])
})

test('A value from a Secret leaves the answer definite, unless it is a switch', () => {
  const cached = chart('bell', {
    'values.yaml': 'password: ""\nwrites: false',
    'templates/view.yaml': binding('view'),
    'templates/edit.yaml': `{{ if .Values.writes }}\n${binding('edit')}{{ end }}`,
  })
  const answerFor = (path: string) =>
    explain(WRITE, fluxCluster(TAG, release(`valuesFrom: [{kind: Secret, name: s, targetPath: ${path}}]`)), cached).word
  assert.deepEqual(['password', 'writes'].map(answerFor), ['Denied', 'Depends'])
})

test('A download does not make an allowed connection depend on a policy that cannot close it', () => {
  const pod = (name: string, namespace: string) =>
    `apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}, namespace: ${namespace}, labels: {app: ${name}}}\nspec: {containers: [{name: a, image: a}]}`
  const policy = (name: string, ingress: string) =>
    `apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: ${name}, namespace: bell}\nspec: {podSelector: {}, ingress: ${ingress}}`
  const objects = [pod('rope', 'tower'), pod('clapper', 'bell'), policy('open', '[{}]')]
  const files = fluxCluster(TAG, release('valuesFrom: [{kind: Secret, name: s}]'), ...objects)
  for (const cached of [undefined, chart('bell', { 'templates/policy.yaml': policy('closed', '[]') })])
    assert.equal(explain('tower/rope -> bell/clapper 80', files, cached).word, 'Allowed')
})

test('The default of a variable is stated by the answers that read its object', () => {
  const apps = `${FLUX}
metadata: {name: apps, namespace: flux}
spec: {path: ./apps, sourceRef: {kind: GitRepository, name: self}, postBuild: {substituteFrom: [{kind: ConfigMap, name: c}]}}`
  const withVariable = binding('view').replace('name: ringer', `name: "\${account:-ringer}"`)
  const files = {
    'cluster/sync.yaml': SYNC,
    'cluster/apps.yaml': apps,
    'apps/view.yaml': withVariable,
    'apps/edit.yaml': binding('edit').replace('ringer', 'sexton'),
  }
  assert.deepEqual(explain(READ, files).assumptions, ['the default of the variable account'])
  assert.deepEqual(explain(READ.replace('ringer', 'sexton'), files).assumptions, [])
})

describe('Variables in namespaces', () => {
  const withPostBuild = (postBuild: string) => `${FLUX}
metadata: {name: apps, namespace: flux}
spec: {path: ./apps, sourceRef: {kind: GitRepository, name: self}, postBuild: ${postBuild}}`
  const ACCOUNT = 'apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: ringer, namespace: bell}'

  test('A subject gets the value of a variable that a kustomization has written into it', () => {
    const files = {
      'cluster/sync.yaml': SYNC,
      'cluster/apps.yaml': withPostBuild('{substitute: {team: bell}}'),
      'apps/kustomization.yaml': `{resources: [all.yaml], namespace: "\${team}"}`,
      'apps/all.yaml': `${ACCOUNT}\n---\n${binding('view')}`,
    }
    assert.equal(explain(READ, files).word, 'Allowed')
  })

  test('A value that is itself an unknown variable is unknown', () => {
    const files = {
      'cluster/sync.yaml': SYNC,
      'cluster/apps.yaml': withPostBuild(`{substitute: {team: "\${team}"}}`),
      'apps/view.yaml': binding('view').replaceAll('namespace: bell', `namespace: "\${team}"`),
    }
    assert.equal(explain(READ, files).word, 'Depends')
  })

  test('A chart in a namespace that is a variable can be in any', () => {
    const files = {
      'cluster/sync.yaml': SYNC,
      'cluster/account.yaml': ACCOUNT,
      'cluster/bell.yaml': release().replace('namespace: bell', `namespace: "\${team}"`),
    }
    assert.equal(explain(READ, files).word, 'Depends')
  })
})
