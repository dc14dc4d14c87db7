import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { type ExplainOptions, openWorkspace, type TraceStep } from '../../../../server/src/index.ts'

const workload = (name: string) => `apiVersion: apps/v1
kind: Deployment
metadata: { name: {{ include "shop.name" . }}-${name} }
spec:
  template:
    metadata: { labels: { app: ${name}, release: {{ .Release.Name }} } }
`

const SHOP: Readonly<Record<string, string>> = {
  'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
  'values.yaml': 'isolate: false\nport: 5432\nrules:\n  - apiGroups: [""]\n    resources: [pods]\n    verbs: [get]\n',
  'templates/_helpers.tpl': `{{- define "shop.name" -}}
{{- if contains .Chart.Name .Release.Name }}{{ .Release.Name }}{{ else }}{{ .Release.Name }}-shop{{ end }}
{{- end }}
{{- define "shop.peer" -}}
podSelector:
  matchLabels: { app: web }
{{- end }}
`,
  'templates/workloads.yaml': ['web', 'db', 'jobs'].map(workload).join('---\n'),
  'templates/policy.yaml': `{{- if .Values.isolate }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: db }
spec:
  podSelector: { matchLabels: { app: db, release: {{ .Release.Name }} } }
  ingress:
    - from:
        - {{ include "shop.peer" . | indent 10 | trim }}
      ports: [{ port: {{ required "port is required" .Values.port }} }]
{{- end }}
`,
  'templates/rbac.yaml': `apiVersion: v1
kind: ServiceAccount
metadata: { name: {{ include "shop.name" . }} }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: reader }
rules:
  {{- toYaml .Values.rules | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: reader }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader }
subjects: [{ kind: ServiceAccount, name: {{ include "shop.name" . }}, namespace: {{ .Release.Namespace }} }]
`,
}

const inFolder = (folder: string, files: Readonly<Record<string, string>>) =>
  Object.entries(files).map(([path, text]) => ({ uri: `${folder}/${path}`, text }))

const shopWith = (changed: Record<string, string> = {}) => openWorkspace(inFolder('shop', { ...SHOP, ...changed }))
const valuesWith = (from: string, to: string) => ({ 'values.yaml': SHOP['values.yaml']?.replace(from, to) ?? '' })
const ISOLATED = valuesWith('false', 'true')

function ask(request: string, changed: Record<string, string> = {}, options: ExplainOptions = {}) {
  const [answer] = shopWith(changed).explain(request, options)
  assert.ok(answer && 'allowed' in answer.outcome)
  return { ...answer, ...answer.outcome }
}

const linesOf = (steps: readonly TraceStep[]): string[] =>
  steps.flatMap(({ uri, range, steps = [] }) => [`${uri}:${range.start.line + 1}`, ...linesOf(steps)])

describe('A question tells the release and the namespace', () => {
  const CASES: [request: string, release: string, namespace: string][] = [
    ['shop-jobs -> shop-db 5432', 'shop', 'default'],
    ['eu/shop-jobs -> eu/shop-db 5432', 'shop', 'eu'],
    ['eu/blue-shop-jobs -> eu/blue-shop-db 5432', 'blue', 'eu'],
    ['eu/shop-2-jobs -> eu/shop-2-db 5432', 'shop-2', 'eu'],
    ['eu/(app=jobs) -> eu/(app=db,release=blue) 5432', 'blue', 'eu'],
    ['eu/(app=jobs) -> eu/(app=db,release=blue,role=replica) 5432', 'blue', 'eu'],
    ['ops/(app=probe) -> eu/blue-shop-db 5432', 'blue', 'eu'],
    ['get pods -n billing --as system:serviceaccount:eu:blue-shop', 'blue', 'eu'],
  ]
  for (const [request, release, namespace] of CASES)
    it(request, () => {
      const { allowed, assumptions, targets } = ask(request, ISOLATED)
      assert.deepEqual(
        { allowed, assumptions, targets },
        {
          allowed: false,
          assumptions: [`chart shop with values.yaml, release ${release}, namespace ${namespace}`],
          targets: ['shop'],
        },
      )
    })

  for (const account of ['shop-db', 'shopp', 'workshop', 'blue-shopp', 'shop-jbos'])
    it(`but not with the account ${account}`, () => {
      assert.notEqual(ask(`get pods -n eu --as system:serviceaccount:eu:${account}`).allowed, true)
    })

  it('but not if its definition has them', () => {
    const target = { helm: 'shop', release: 'green', namespace: 'us', set: ['isolate=true'] }
    assert.deepEqual(ask('us/(app=jobs) -> us/(app=db,release=blue) 5432', {}, { target }).assumptions, [
      'chart shop with values.yaml + isolate=true, release green, namespace us',
    ])
  })
})

describe('A policy that the values disable', () => {
  it('gets a note if it would change the answer', () => {
    const { allowed, notes } = ask('shop-jobs -> shop-db 5432')
    assert.deepEqual([allowed, notes], [true, ['With isolate=true: denied']])
    assert.deepEqual(ask('shop-web -> shop-db 5432').notes, [])
  })
  it('is enabled while its template is open', () => {
    const { allowed, assumptions } = ask('shop-jobs -> shop-db 5432', {}, { openFile: 'shop/templates/policy.yaml' })
    assert.deepEqual(
      [allowed, assumptions[0]],
      [false, 'chart shop with values.yaml + isolate=true, release shop, namespace default'],
    )
  })
})

describe('A chart next to plain files with the same workloads', () => {
  const plainWorkloads = (...names: string[]) =>
    names
      .map(
        name => `apiVersion: apps/v1
kind: Deployment
metadata: { name: shop-${name}, namespace: eu }
spec: { template: { metadata: { labels: { app: ${name} } } } }
`,
      )
      .join('---\n')
  const DENY_ALL = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: deny, namespace: eu }
spec: { podSelector: {} }
`
  const open = (files: Record<string, string>) =>
    openWorkspace([
      ...Object.entries(SHOP).map(([path, text]) => ({ uri: `shop/${path}`, text })),
      ...Object.entries(files).map(([uri, text]) => ({ uri, text })),
    ])

  it('is installed into their namespace, so that their policies apply', () => {
    const workspace = open({ 'plain/workloads.yaml': plainWorkloads('web', 'db'), 'policies/deny.yaml': DENY_ALL })
    const [answer] = workspace.explain('shop-web -> shop-db 5432')
    assert.deepEqual(answer?.table?.find(({ word }) => word === 'Denied')?.targets, [
      'shop with policies/deny.yaml',
      'plain/workloads.yaml with policies/deny.yaml',
    ])
  })

  it('enables a disabled workload that no other target has', () => {
    const workspace = open({
      'shop/templates/ui.yaml': `{{- if .Values.ui }}\n${['ui', 'api'].map(workload).join('---\n')}{{- end }}\n`,
      'install/all.yaml': plainWorkloads('web', 'db', 'jobs'),
    })
    const [answer] = workspace.explain('shop-ui -> shop-api 80')
    assert.deepEqual(answer?.targets, ['shop'])
    assert.match(answer?.assumptions.join() ?? '', /ui=true/)
  })
})

it('A pasted denial of a misspelled account suggests the request for the right one', () => {
  const binding = `apiVersion: v1\nkind: ServiceAccount\nmetadata: { name: courier, namespace: post }\n---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: courier, namespace: post }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
subjects: [{ kind: ServiceAccount, name: courier, namespace: post }]
`
  const [answer] = openWorkspace([{ uri: 'rbac.yaml', text: binding }]).explain(
    'User "system:serviceaccount:post:curier" cannot list resource "pods" in API group "" in the namespace "post"',
  )
  assert.deepEqual([answer?.word, answer?.suggestion?.names], ['Denied', 'post/courier'])
})

describe('A value leads back', () => {
  it('to the definition that prints it', () => {
    assert.ok(linesOf(ask('shop-web -> shop-db 5432', ISOLATED).trace).includes('shop/templates/_helpers.tpl:5'))
  })
  it('to the values that toYaml prints', () => {
    const [permission] = shopWith().permissions({ user: 'system:serviceaccount:eu:shop' }).permissions
    assert.deepEqual([permission?.uri, permission?.range.start.line], ['shop/values.yaml', 3])
  })
})

describe('The problems of a chart', () => {
  const problemsOf = (changed: Record<string, string>) =>
    shopWith(changed)
      .check()
      .filter(({ uri }) => !uri.endsWith('workloads.yaml'))
      .map(({ uri, range, rule }) => `${uri}:${range.start.line + 1} ${rule}`)
  it('are none if it is right', () => assert.deepEqual(problemsOf({}), []))
  it('are in the values file if it has the mistake', () => {
    assert.deepEqual(problemsOf(valuesWith('[pods]', '[pod]')), ['shop/values.yaml:5 rbac/unknown-resource'])
  })
  it('are at the action that prints the value, also if the template is disabled', () => {
    assert.deepEqual(problemsOf(valuesWith('5432', '99999')), ['shop/templates/policy.yaml:10 apiserver/invalid'])
  })
  it('are reported once if the text has them too', () => {
    const text = SHOP['templates/rbac.yaml']?.replace('kind: Role, name', 'kind: Roll, name') ?? ''
    const problems = problemsOf({ 'templates/rbac.yaml': text }).filter(one => one.includes('apiserver/'))
    assert.deepEqual(problems, ['shop/templates/rbac.yaml:14 apiserver/not-supported'])
  })
})

describe('A template that fails', () => {
  const failing = valuesWith('false\nport: 5432', 'true')
  it('is a gap with its line and reason', () => {
    const { allowed, dependsOn } = ask('shop-jobs -> shop-db 5432', failing)
    assert.equal(allowed, 'depends')
    assert.match(dependsOn.join(), /templates\/policy\.yaml:10 \(not set: port is required\)/)
    assert.match(shopWith(failing).targets()[0]?.gaps.join() ?? '', /port is required/)
  })
  it('does not matter to answers about other kinds', () => {
    assert.equal(ask('get secrets -n eu --as system:serviceaccount:eu:shop', failing).allowed, false)
  })
})

describe('A missing dependency', () => {
  const lacking = {
    ...ISOLATED,
    'Chart.yaml': `${SHOP['Chart.yaml']}dependencies: [{ name: cache, version: 1.0.0 }]\n`,
  }
  it('is a gap for workloads that no file shows', () => {
    assert.match(ask('eu/shop-web -> eu/shop-cache 6379', lacking).dependsOn.join(), /the dependency cache/)
  })
  it('is a gap for a workload whose name only starts like that of another', () => {
    const changed = {
      ...lacking,
      'templates/own.yaml': workload('').replace('}}- }', '}} }').replace('app: ,', 'app: own,'),
    }
    assert.match(ask('eu/shop-web -> eu/shop-cache 6379', changed).dependsOn.join(), /the dependency cache/)
  })
  it('can change the verdict for the others', () => {
    assert.match(ask('eu/shop-jobs -> eu/shop-db 5432', lacking).dependsOn.join(), /the dependency cache/)
  })
})

describe('Among several charts', () => {
  const blog = {
    'Chart.yaml': 'apiVersion: v2\nname: blog\nversion: 1.0.0\n',
    'templates/all.yaml': `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: deny }
spec: { podSelector: {} }
---
apiVersion: v1
kind: Pod
metadata: { name: {{ .Release.Name }} }
`,
  }
  const workspace = openWorkspace([...inFolder('shop', SHOP), ...inFolder('blog', blog)])
  const answerTo = (request: string) =>
    workspace.explain(request).map(one => [one.verdict.split(/:| at/)[0], one.targets])
  it('those that have what the question names are asked first', () => {
    assert.deepEqual(answerTo('eu/blue-shop-web -> eu/blue-shop-db 80'), [['Depends on the installation', ['shop']]])
    assert.deepEqual(answerTo('eu/shop-web -> eu/blog 80'), [['Denied', ['blog', 'shop']]])
  })
  it('each is a target', () => {
    assert.deepEqual(
      workspace.targets().map(({ name, source }) => `${source} ${name}`),
      ['chart shop', 'chart blog'],
    )
  })
})

it('A test of a chart is not installed', () => {
  const hook = (name: string) => ({
    'templates/hook.yaml': `apiVersion: v1\nkind: Pod\nmetadata: { name: a, annotations: { helm.sh/hook: ${name} } }\n`,
  })
  const count = (changed: Record<string, string>) => shopWith(changed).targets()[0]?.objects ?? 0
  assert.deepEqual([count(hook('test')), count(hook('pre-install'))], [count({}), count({}) + 1])
})

describe('A policy that asks for an API', () => {
  const behind = (api: string, kubernetesVersion = '1.34') => {
    const text = SHOP['templates/policy.yaml']?.replace('.Values.isolate', `.Capabilities.APIVersions.Has "${api}"`)
    return ask('shop-jobs -> shop-db 5432', { 'templates/policy.yaml': text ?? '' }, { kubernetesVersion })
  }
  it.each([
    ['networking.k8s.io/v1/NetworkPolicy', '1.34', true],
    ['v1/Pod', '1.34', true],
    ['policy/v1beta1', '1.24', true],
    ['policy/v1beta1', '1.25', false],
    ['resource.k8s.io/v1beta1', '1.34', false],
  ])('%s in %s is installed: %s', (api, version, isInstalled) => {
    const { allowed, assumptions } = behind(api, version)
    assert.deepEqual([allowed, assumptions.length], [!isInstalled, 1])
  })
  it('of an add-on is tried with and without it, and the answer says which it shows', () => {
    const { allowed, assumptions } = behind('cilium.io/v2')
    assert.deepEqual([allowed, assumptions.at(-1)], ['depends', 'no API cilium.io/v2'])
  })
})

it('If the values cannot be read, the answer names the place and does not use the text of the templates', () => {
  const { allowed, verdict, trace } = ask('shop-web -> shop-db 5432', { 'values.yaml': 'port: [1\n' })
  assert.deepEqual([allowed, trace], ['depends', []])
  assert.match(
    verdict,
    /^Depends: These files have nothing about .* chart shop at shop\/values\.yaml:1 \(cannot be rendered: invalid YAML/,
  )
})

it('A rejected policy is named if it selects the pod of a denied connection', () => {
  const rejectedFor = (app: string) => ({
    ...ISOLATED,
    'templates/more.yaml': `apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: { name: more }
spec: { podSelector: { matchLabels: { app: ${app} } }, ingress: [{ ports: [{ port: 99999 }] }] }\n`,
  })
  assert.match(
    ask('shop-jobs -> shop-db 5432', rejectedFor('db')).verdict,
    /^Denied.*NetworkPolicy more has an error. kube-apiserver rejects/,
  )
  assert.doesNotMatch(ask('shop-jobs -> shop-db 5432', rejectedFor('web')).verdict, /rejects/)
})
