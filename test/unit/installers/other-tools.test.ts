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

const HELM = 'helm upgrade --install web chart -n shop'
const azure = (step: string) => `steps:\n  - ${step}\n`
const variable = (name: string) => `$\{${name}}`

test.each([
  ['Jenkinsfile', `steps { sh '${HELM} --set a.b=1' }`, ['a.b']],
  [
    'Jenkinsfile',
    `sh """\n  cd x\n  ${HELM} \\\\\n    --set a=${variable('env.A')} -f prod.yaml\n"""`,
    ['a', 'policy.enabled'],
  ],
  ['Jenkinsfile.prod', `sh(script: "${HELM} " +\n  "--set a=" + tag, label: 'b')`, ['a']],
  ['Jenkinsfile', `dir('chart') { sh 'helm upgrade web . --set a=1' }`, ['a']],
  ['Jenkinsfile', `sh "helm upgrade web ${variable('WORKSPACE')}/chart --set a=1"`, ['a']],
  [
    'Jenkinsfile',
    `stage('a') { sh 'kind create cluster; ${HELM} --set a=1' }\nstage('b') { sh '${HELM} --set b=1' }`,
    ['b'],
  ],
  ['Jenkinsfile', `sh "${HELM} $FLAGS"`, undefined],
  ['deploy.py', `run([\n  "helm", "upgrade", "web", "chart",\n  "--set", f"a={tag()!r}",\n], check=True)`, ['a']],
  ['deploy.py', `result = run(["helm", "install", name, "chart", "--set", "a=1"])`, ['a']],
  ['deploy.py', `run(["helm", "install", "web", "chart"] + flags)`, undefined],
  ['deploy.py', `command = ["helm", "install", "web", "chart"]\ncommand += ["--set", "a=1"]`, undefined],
  ['ci.yml', azure(`script: >\n      ${HELM}\n      --set a=$(tag),b=${variable('{ parameters.b }')}`), ['a', 'b']],
  ['ci.yml', azure(`bash: sh -c "${HELM} --set a=1" > log 2>&1`), ['a']],
  ['ci.yml', azure(`run: { command: "${HELM} --set a=<< parameters.a >>" }`), ['a']],
  [
    'ci.yml',
    azure('{ task: HelmDeploy@0, inputs: { command: upgrade, chartPath: chart, overrideValues: a=1 } }'),
    ['a'],
  ],
  ['ci.yml', azure('helm/upgrade_helm_chart: { chart: chart, values_to_override: a=1 }'), ['a']],
  ['.drone.yml', azure(`commands: ["${HELM} --set a=1"]`), ['a']],
])('a helm command in %s sets unknown values: %s', (path, text, keys) =>
  assert.deepEqual(
    read(path, text).flatMap(({ releases }) => releases.map(({ unknown }) => unknown[0]?.keys)),
    [keys],
  ),
)

test.each([
  ['Jenkinsfile', `sh '${HELM} --wait'`],
  ['Jenkinsfile', `// sh '${HELM} --set a=1'`],
  ['Jenkinsfile', `echo '${HELM} --set a=1'`],
  ['Jenkinsfile', `sh '${HELM} --set a=1 --dry-run'`],
  ['Jenkinsfile', `sh 'helm template web chart --set a=1'`],
  ['Jenkinsfile', `sh 'helm install web other/chart --set a=1'`],
  ['tool.py', `"""\n${HELM} --set a=1\n"""`],
  ['ci.yml', azure(`run: kind create cluster\n  - run: ${HELM} --set a=1`)],
  ['issue.yml', `placeholder: ${HELM} --set a=1`],
  ['.gitlab-ci.yml', `a: { script: "${HELM} --set a=1" }`],
])('%s is no unknown installer: %s', (path, text) => assert.deepEqual(read(path, text), []))

test.each([
  ['Jenkinsfile', `environment {\n  A = 'VALUE'\n}\nsh "${HELM} --set a=$A"`, true],
  ['Jenkinsfile', `environment {\n  B = 'VALUE'\n}\nsh "${HELM} --set a=$A"`, false],
  ['deploy.py', `a = "VALUE"\nrun(f"${HELM} --set a={a}")`, true],
  ['ci.yml', `variables:\n  - name: a\n    value: VALUE\n${azure(`script: ${HELM} --set a=$(a)`)}`, true],
])('a diff compares the definitions of the variables in %s: %s', (path, text, isCompared) =>
  assert.equal(read(path, text)[0]?.releases[0]?.unknown[0]?.text.includes('VALUE'), isCompared),
)
