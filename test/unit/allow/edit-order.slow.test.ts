/** Which edit comes first. test/cases/commands/allow has further cases. */
import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { type AllowOptions, openWorkspace } from '../../../server/src/index.ts'
import { granted, manifest, workload } from '../../support/allow-manifests.ts'

type Files = Record<string, string>

function allow(files: Files, request: string, options: AllowOptions = {}) {
  const sources = Object.entries(files).map(([uri, text]) => ({ uri, text }))
  const { edits, ...allowance } = openWorkspace(sources).allow(request, options)
  const written = Object.fromEntries((edits[0]?.files ?? []).map(({ uri, text }) => [uri, text]))
  return { ...allowance, edits, titles: edits.map(({ title }) => title), written }
}

const RBAC = 'rbac.authorization.k8s.io/v1'
const WEB = '{ kind: ServiceAccount, name: web, namespace: shop }'
const ACCOUNT = manifest('v1', 'ServiceAccount', 'shop/web')
const rule = (resource: string, verbs = 'get', more = '') =>
  `{ apiGroups: [''], resources: [${resource}], verbs: [${verbs}]${more} }`
const clusterRole = (name: string, rules: string, metadata = '') =>
  manifest(RBAC, 'ClusterRole', name, `rules: [${rules}]`, metadata)
const clusterBinding = (name: string, subjects = WEB) =>
  manifest(RBAC, 'ClusterRoleBinding', name, `roleRef: { kind: ClusterRole, name: ${name} }\nsubjects: [${subjects}]`)
const boundRole = (name: string, rules: string) => clusterRole(name, rules) + clusterBinding(name)
const titlesFor = (text: string, request: string) =>
  allow({ 'a.yaml': ACCOUNT + text }, `${request} --as shop/web`).titles

describe('the role of a program', () => {
  it('is extended at its scope, and the second edit only grants the request', () => {
    assert.deepEqual(titlesFor(boundRole('web', rule('pods', 'get, patch')), 'delete pods a -n blog'), [
      'Add delete on pods to ClusterRole web (for all namespaces)',
      'Grant delete on pods named a to shop/web (new Role in blog)',
    ])
  })

  it('gets its first write only in the namespace of the request', () => {
    assert.deepEqual(titlesFor(boundRole('web', rule('pods')), 'delete pods a -n blog'), [
      'Grant delete on pods to shop/web (new Role in blog)',
      'Grant delete on pods named a to shop/web (new Role in blog)',
      'Add delete on pods to ClusterRole web (for all namespaces)',
    ])
  })

  it.each([
    ['a Secret', rule('pods'), 'get secrets a', /secrets named a/],
    [
      'a resource whose rule has names',
      rule('configmaps', 'get', ', resourceNames: [b]'),
      'get configmaps a',
      /named a/,
    ],
    ['an identity', rule('pods'), 'impersonate serviceaccounts a', /named a/],
  ])('keeps the name of %s', (_, rules, request, expected) => {
    assert.match(titlesFor(boundRole('web', rules), `${request} -n shop`)[0] ?? '', expected)
  })

  it('is the one with the most verbs on the resource, and else the one with the most rules', () => {
    const roles =
      boundRole('small', rule('pods', 'get, list')) + boundRole('large', `${rule('pods')}, ${rule('nodes')}`)
    assert.match(titlesFor(roles, 'delete pods -A')[0] ?? '', /ClusterRole small/)
    assert.match(titlesFor(roles, 'get services -A')[0] ?? '', /ClusterRole large/)
  })

  it('is a collected one if the bound role is aggregated', () => {
    const aggregated = manifest(
      RBAC,
      'ClusterRole',
      'web',
      'aggregationRule: { clusterRoleSelectors: [{ matchLabels: { to: web } }] }',
    )
    const roles = aggregated + clusterBinding('web') + clusterRole('part', rule('pods'), '  labels: { to: web }\n')
    assert.equal(titlesFor(roles, 'get nodes')[0], 'Add get on nodes to ClusterRole part')
  })

  it('is not the first choice if another account shares it', () => {
    const shared = clusterRole('web', rule('pods')) + clusterBinding('web', `${WEB}, ${WEB.replace('web', 'db')}`)
    assert.deepEqual(titlesFor(shared, 'get nodes'), [
      'Grant get on nodes to shop/web (new ClusterRole)',
      'Add get on nodes to ClusterRole web. It also allows get on nodes for shop/db',
    ])
  })

  it('does not take the binding of an account that exists', () => {
    const objectsOfSameName = manifest('v1', 'ServiceAccount', 'blog/web') + clusterRole('web', rule('nodes'))
    const [first = ''] = titlesFor(objectsOfSameName + clusterBinding('web', WEB.replace('shop', 'blog')), 'get nodes')
    assert.match(first, /new ClusterRole/)
  })
})

it('A person first gets only the request', () => {
  const files = { 'a.yaml': granted('shop/ada', rule('pods'), '{ kind: User, name: ada }') }
  assert.equal(allow(files, 'list pods -n shop --as ada').titles[0], 'Add list on pods to Role shop/ada')
})

it('One copy is edited, the others are named, and a target can be chosen', () => {
  const text = ACCOUNT + boundRole('web', rule('pods'))
  const files = { 'deploy/v1/a.yaml': text, 'deploy/a.yaml': text }
  const { written, edits } = allow(files, 'get nodes --as shop/web')
  assert.deepEqual([Object.keys(written), edits[0]?.otherCopies], [['deploy/a.yaml'], ['deploy/v1/a.yaml']])
  const chosen = allow(files, 'get nodes --as shop/web', { target: 'deploy/v1/a.yaml' })
  assert.deepEqual(Object.keys(chosen.written), ['deploy/v1/a.yaml'])
})

describe('the values of a chart', () => {
  const role = (rules: string) =>
    `apiVersion: ${RBAC}\nkind: ClusterRole\nmetadata: {name: web}\nrules:\n- ${rule('pods')}\n${rules}`
  const when = (condition: string, text: string) => `{{- if ${condition} }}\n${text}\n{{- end }}\n`
  const MORE = '{{- with .Values.more.rules }}\n{{ toYaml . }}\n{{- end }}\n'
  const chart = (template: string): Files => ({
    'chart/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
    'chart/values.yaml': 'nodes: false\nsources: [pod]\ntoken: ""\nmore:\n  rules: []\n',
    'chart/templates/account.yaml': ACCOUNT + clusterBinding('web'),
    'chart/templates/role.yaml': template,
  })
  const NODES = 'get nodes --as shop/web'
  const firstTitle = (template: string) => allow(chart(template), NODES).titles[0] ?? ''

  it.each([
    ['.Values.nodes', 'nodes=true'],
    ['has "node" .Values.sources', 'sources={pod,node}'],
  ])('are set for the condition %s', (condition, value) => {
    assert.equal(firstTitle(role(when(condition, `- ${rule('nodes')}`))), `Set ${value} in chart/values.yaml`)
  })

  it.each([
    ['needs a text that no file has', when('.Values.token', `- ${rule('nodes')}`)],
    ['grants everything', when('.Values.nodes', `- ${rule('"*", nodes')}`)],
    ['is a list that the authors leave to their users', MORE],
  ])('do not come first if the value %s', (_, rules) => {
    assert.equal(firstTitle(role(rules)), 'Add get on nodes to ClusterRole web')
  })

  const release = (values: string) =>
    manifest(
      'helm.toolkit.fluxcd.io/v2',
      'HelmRelease',
      'shop/web',
      `spec:\n  chart: { spec: { chart: ./chart, sourceRef: { kind: GitRepository, name: flux-system } } }\n${values}`,
    )
  const FLUX = manifest(
    'kustomize.toolkit.fluxcd.io/v1',
    'Kustomization',
    'flux-system/apps',
    'spec: { path: ./apps, sourceRef: { kind: GitRepository, name: flux-system } }',
  )
  const application = (helm: string) =>
    manifest(
      'argoproj.io/v1alpha1',
      'Application',
      'argocd/web',
      `spec:\n  destination: { namespace: shop }\n  source:\n    repoURL: https://example.com/a.git\n    path: chart\n    helm:\n${helm}`,
    )

  it.each<[string, Files, string, RegExp]>([
    [
      'a HelmRelease',
      { 'cluster/apps.yaml': FLUX, 'apps/web.yaml': release('  values:\n    token: a') },
      'apps/web.yaml',
      /token: a\n {4}more:\n {6}rules:\n.*nodes/s,
    ],
    [
      'the list that a HelmRelease has',
      {
        'cluster/apps.yaml': FLUX,
        'apps/web.yaml': release(`  values:\n    more:\n      rules:\n        # Why\n        - ${rule('services')}`),
      },
      'apps/web.yaml',
      /# Why\n.*services.*nodes/s,
    ],
    [
      'the text in an Application',
      { 'apps/web.yaml': application('      values: |\n        token: a') },
      'apps/web.yaml',
      /token: a\n {8}more:/,
    ],
    [
      'the empty file of an Application',
      { 'apps/web.yaml': application('      valueFiles: [prod.yaml]'), 'chart/prod.yaml': '# None yet' },
      'chart/prod.yaml',
      /^# None yet\nmore:/,
    ],
  ])('are written into %s', (_, files, uri, expected) => {
    const { written } = allow({ ...chart(role(MORE)), ...files }, NODES)
    assert.deepEqual(Object.keys(written), [uri])
    assert.match(written[uri] ?? '', expected)
  })

  it('switch a role on together with its list, but not first if the role has further rules', () => {
    const template = when('.Values.nodes', `${role(MORE)}${clusterBinding('web')}`)
    const files = {
      ...chart(template),
      'chart/templates/account.yaml': ACCOUNT,
      'apps/web.yaml': application('      valuesObject: { token: a }'),
    }
    const [first, ...others] = allow(files, NODES).titles
    assert.equal(first, 'Grant get on nodes to shop/web (new ClusterRole)')
    assert.match(others.join(), /with nodes and more\.rules in apps\/web\.yaml\. It also allows get on pods/)
  })

  it('are not an edit if they break the policy that denies', () => {
    const policy = `apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata:\n  name: db\n  namespace: shop\n  {{- with .Values.annotations }}\n  annotations: {{ toJson . }}\n  {{- end }}\nspec:\n  podSelector: { matchLabels: { app: db } }\n`
    const { written } = allow(chart(policy + workload('shop/web') + workload('shop/db')), 'shop/web -> shop/db 8080')
    assert.deepEqual(Object.keys(written), ['chart/templates/role.yaml'])
  })

  it('enable the account that is asked for, instead of taking its name for that of a release', () => {
    const rbac = (suffix: string) => {
      const name = `"{{ .Release.Name }}${suffix}"`
      const subject = `{ kind: ServiceAccount, name: ${name}, namespace: shop }`
      return manifest('v1', 'ServiceAccount', name) + clusterRole(name, rule('pods')) + clusterBinding(name, subject)
    }
    const files = { ...chart(when('.Values.nodes', rbac('-agent'))), 'chart/templates/account.yaml': rbac('') }
    const { written, notes = [] } = allow(files, 'get services -A --as shop/web-agent')
    assert.deepEqual(Object.keys(written), ['chart/templates/role.yaml'])
    assert.match(notes.join(), /nodes=true, release web,/)
  })

  it('get no Role for the namespace of one user', () => {
    const { edits } = allow(chart(role('')), 'get services -n bakery --as shop/web', { exact: true })
    assert.deepEqual([edits[0]?.files, edits[0]?.objects?.includes('bakery')], [[], true])
  })
})

describe('an audit event that was not denied', () => {
  const event = JSON.stringify({
    apiVersion: 'audit.k8s.io/v1',
    kind: 'Event',
    verb: 'get',
    requestURI: '/api/v1/namespaces/shop/secrets/db',
    user: { username: 'system:serviceaccount:shop:web' },
    objectRef: { resource: 'secrets', namespace: 'shop', name: 'db', apiVersion: 'v1' },
    responseStatus: { code: 200 },
  })

  it('gets no permission', () => {
    const { edits, remaining } = allow({ 'a.yaml': ACCOUNT + boundRole('web', rule('pods')) }, event)
    assert.deepEqual([edits, remaining[0]?.reason], [[], 'The event was not denied, so no permission is missing'])
  })

  it('gets a rule with level None for its user, verb and resource, which names the blind spot', () => {
    const { written, titles } = allow(
      { 'audit.yaml': 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n- level: Metadata\n' },
      event,
    )
    assert.match(written['audit.yaml'] ?? '', /level: None.*shop:web.*get.*secrets/s)
    assert.doesNotMatch(written['audit.yaml'] ?? '', /resourceNames|namespaces/)
    assert.match(titles[0] ?? '', /Blind spot: .*Secret/)
  })
})
