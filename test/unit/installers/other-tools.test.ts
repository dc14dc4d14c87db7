import assert from 'node:assert/strict'
import { posix } from 'node:path'
import { test } from 'vitest'
import { readOtherTools } from '../../../server/src/installers/other-tools.ts'

const PROD = 'policy:\n  enabled: true\n'

function read(path: string, text: string) {
  const texts = { 'chart/values.yaml': 'a: 1\n', 'prod.yaml': PROD, [path]: text }
  const files = Object.entries(texts).map(([path, text]) => ({ path, text: () => text }))
  return readOtherTools({
    files,
    fileAt: wanted => files.find(file => file.path === wanted),
    chartFolders: new Set(['chart']),
    root: '',
    join: (folder, relative) => posix.join(folder, relative).replace(/\/$/, ''),
  })
}

const skaffold = (fields: string) =>
  `apiVersion: skaffold/v4beta6\ndeploy:\n  helm:\n    releases:\n      - { name: web, chartPath: chart, ${fields} }\n`
const ansible = (fields: string) => `- tasks:\n    - kubernetes.core.helm: { name: web, ${fields} }\n`
const drone = (fields: string) =>
  `kind: pipeline\n---\nsteps:\n  - image: pelotech/drone-helm3\n    settings: { release: web, chart: ./chart, ${fields} }\n`

test.each([
  ['Skaffold', 'skaffold.yaml', skaffold('namespace: shop, setValues: { image.tag: a }, valuesFiles: [prod.yaml]')],
  [
    'Tilt',
    'Tiltfile',
    "k8s_yaml(helm(\n  './chart', # (\n  name='web', namespace='shop', values=['prod.yaml'], set=['image.tag=' + tag]))",
  ],
  [
    'Tilt',
    'Tiltfile',
    "helm_resource('web', 'chart', namespace='shop', flags=['--set', 'image.tag=a', '--values=prod.yaml'])",
  ],
  [
    'Fleet',
    'fleet.yaml',
    'defaultNamespace: shop\nhelm: { chart: chart, releaseName: web, values: { image: { tag: a } } }\ntargetCustomizations:\n  - helm: { valuesFiles: [prod.yaml] }\n',
  ],
  [
    'Ansible',
    'play/site.yml',
    ansible(
      'chart_ref: "{{ playbook_dir }}/../chart", release_namespace: shop, values: { image: { tag: "{{ tag }}" } }, values_files: [../prod.yaml]',
    ),
  ],
  ['Drone', '.drone.yml', drone('namespace: shop, values: "image.tag=$TAG", values_files: [prod.yaml]')],
])('%s installs a chart with unknown values in %s', (tool, path, text) => {
  const [plan, ...others] = read(path, text)
  assert.deepEqual([plan?.name, plan?.tool, plan?.inputs, others], [path, tool, ['prod.yaml'], []])
  const [release, ...otherReleases] = plan?.releases ?? []
  assert.ok(release && otherReleases.length === 0)
  const { chart, name, namespace, values, unknown, origin } = release
  assert.deepEqual([chart, name, namespace, values], [{ type: 'local', folder: 'chart' }, 'web', 'shop', []])
  assert.deepEqual(unknown[0]?.keys, ['image.tag', 'policy.enabled'])
  assert.ok(unknown[0]?.text.includes(PROD) && unknown[0].text.includes('tag'))
  assert.match(text.slice(origin.start, origin.end), /^(?:\{|helm).*web.*[})]$/s)
})

test.each([
  ['a missing file', 'skaffold.yaml', skaffold('valuesFiles: [secret.yaml]'), undefined],
  ['a variable', 'site.yml', ansible('chart_ref: chart, values: "{{ all }}"'), undefined],
  ['a computed list', 'Tiltfile', "helm('chart', set=['a=1'] + more)", undefined],
  ['a ConfigMap', 'chart/fleet.yaml', 'helm: { valuesFrom: [{ configMapKeyRef: { name: a } }] }', undefined],
  ['a list index', '.drone.yml', drone('values: ["rbac.rules[0].verbs=get"]'), ['rbac.rules']],
  ['a key with a dot', 'skaffold.yaml', skaffold('overrides: { labels: { a.io/b: c } }'), ['labels']],
])('the keys of %s', (_, path, text, keys) =>
  assert.deepEqual(
    read(path, text).map(({ releases }) => releases[0]?.unknown[0]?.keys),
    [keys],
  ),
)

test('a computed namespace is unknown', () => {
  const [plan] = read('site.yml', ansible('chart_ref: chart, namespace: "{{ env }}", values: { a: 1 }'))
  assert.deepEqual(
    plan?.releases.map(({ name, namespace }) => [name, namespace]),
    [['web', undefined]],
  )
})

test.each([
  ['no values', 'skaffold.yaml', skaffold('namespace: shop')],
  ['only the default values', 'skaffold.yaml', skaffold('valuesFiles: [chart/values.yaml]')],
  ['a README', 'README.md', skaffold('setValues: { a: 1 }')],
  ['a lint job', '.drone.yml', drone('mode: lint, values: a=1')],
  ['a removal', 'site.yml', ansible('chart_ref: chart, state: absent, values: { a: 1 }')],
  ['a remote chart', 'fleet.yaml', 'helm: { repo: https://example.com, chart: chart, values: { a: 1 } }'],
  ['a comment', 'Tiltfile', "# helm('chart', set=['a=1'])"],
])('%s gives no plan', (_, path, text) => assert.deepEqual(read(path, text), []))
