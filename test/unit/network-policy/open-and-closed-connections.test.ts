import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { check, reach } from '../../../server/src/index.ts'
import { formatReach } from '../../../server/src/output/connections/formats.ts'
import { PRESETS } from '../../../server/src/rules/presets.ts'
import { withEdits } from '../../support/ranges.ts'

const checkAll = (texts: Parameters<typeof check>[0]) => check(texts, { presets: PRESETS })

const object = (apiVersion: string, kind: string, spec: string, name = 'web') =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n  name: ${name}\n  namespace: shop\n  labels: {app: ${name}}\nspec: {${spec}}\n`
const policy = (spec: string, name = 'web') => object('networking.k8s.io/v1', 'NetworkPolicy', spec, name)
const ingress = (rules: string) => policy(`podSelector: {matchLabels: {app: web}}, ingress: [${rules}]`)
const DNS = '{ports: [{port: 53}, {port: 53, protocol: UDP}]}'
const egress = (rules: string, name = 'web') =>
  policy(`podSelector: {}, policyTypes: [Egress], egress: [${rules}]`, name)
const pod = (container: string, name = 'web') => object('v1', 'Pod', `containers: [{${container}}]`, name)
const service = (type: string) =>
  object('v1', 'Service', `type: ${type}, selector: {app: web}, ports: [{port: 80}, {port: 443}]`)

const WEB = pod('ports: [{name: metrics, containerPort: 9102}]')
const DB = pod('ports: [{containerPort: 5432}]', 'db')
const REDIS = pod('ports: [{containerPort: 6379}]')
const job = (container: string) => object('batch/v1', 'Job', `template: {spec: {containers: [{${container}}]}}`, 'job')
const HTTPS = egress('{ports: [{port: 443}]}')
const CLIENT = object('v1', 'Pod', 'serviceAccountName: web')
const BINDING = object('rbac.authorization.k8s.io/v1', 'RoleBinding', '').replace(
  'spec: {}',
  'roleRef: {kind: ClusterRole, name: view}\nsubjects: [{kind: ServiceAccount, name: web, namespace: shop}]',
)
const INSIDE = '{from: [{podSelector: {}}]}'
const OUT = '{to: [{podSelector: {}}]}'
const MONITOR = object('monitoring.coreos.com/v1', 'PodMonitor', 'selector: {}, podMetricsEndpoints: [{port: metrics}]')
const API = object('apiregistration.k8s.io/v1', 'APIService', 'service: {name: web, namespace: shop}')
const CLUSTER_IP = '{to: [{ipBlock: {cidr: 10.96.0.1/32}}]}'
const NOT_TEST = '{from: [{podSelector: {matchExpressions: [{key: env, operator: NotIn, values: [test]}]}}]}'
const EXCEPT = '{from: [{ipBlock: {cidr: 8.0.0.0/8, except: [8.1.0.0/16, 8.2.0.0/16]}}]}'
const OPT_OUT = policy('podSelector: {matchExpressions: [{key: team, operator: DoesNotExist}]}')
const DENY = policy('podSelector: {}', 'deny')
const inOther = (text: string, name = 'other') => text.replace('namespace: shop', `namespace: ${name}`)
const NAMED = '{namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: Exists}]}}'
const definition = (versions: string) =>
  object(
    'apiextensions.k8s.io/v1',
    'CustomResourceDefinition',
    `versions: [${versions}], conversion: {strategy: Webhook, webhook: {clientConfig: {service: {name: web, namespace: shop}}}}`,
  )

/** The only problem of each row is a warning in its first file. */
const WARNINGS: [name: string, rule: string, ...texts: string[]][] = [
  ['all ports of a database', 'sensitive-port-open', ingress('{}'), REDIS],
  [
    'a named port',
    'sensitive-port-open',
    ingress('{ports: [{port: sql}]}'),
    pod('ports: [{name: sql, containerPort: 3306}]'),
  ],
  ['a NodePort with two ports', 'caller-blocked', ingress(INSIDE), WEB, service('NodePort')],
  ['a PodMonitor', 'caller-blocked', ingress(''), WEB, MONITOR],
  ['an APIService', 'caller-blocked', ingress(INSIDE), WEB, service('ClusterIP'), API],
  ['the cluster IP of kube-apiserver', 'caller-blocked', egress(`${DNS}, ${CLUSTER_IP}`)],
  ['a label that avoids the isolation', 'opt-out-label', OPT_OUT],
  ['a database without a policy', 'unprotected-workloads', ingress(INSIDE), WEB, DB],
  [
    'a monitor for all namespaces',
    'caller-blocked',
    ingress(''),
    WEB,
    inOther(MONITOR).replace('selector', 'namespaceSelector: {any: true}, selector'),
  ],
  [
    'a conversion webhook',
    'caller-blocked',
    ingress(INSIDE),
    WEB,
    service('ClusterIP'),
    definition('{name: v1}, {name: v2}'),
  ],
  ['every namespace with a name', 'sensitive-port-open', ingress(`{from: [${NAMED}]}`), REDIS],
]

const OTHERS: [name: string, expected: string[], ...texts: string[]][] = [
  [
    'half of the internet',
    ['warning sensitive-port-open'],
    ingress('{from: [{ipBlock: {cidr: 0.0.0.0/1}}], ports: [{port: 22}]}'),
  ],
  ['an exception that the policy allows by name', [], ingress(`${EXCEPT}, {from: [{ipBlock: {cidr: 8.1.0.0/16}}]}`)],
  [
    'two exceptions with one cause',
    ['warning except-undone'],
    ingress(`${EXCEPT}, {from: [{ipBlock: {cidr: 8.0.0.0/9}}]}`),
  ],
  [
    'a spare port name',
    ['hint unknown-port-name'],
    ingress('{ports: [{port: http}, {port: https}]}'),
    pod('ports: [{name: http, containerPort: 80}]'),
  ],
  [
    'the ports of both Service and pod',
    ['hint service-port'],
    ingress('{ports: [{port: 80}, {port: 8000}]}'),
    WEB,
    service('ClusterIP').replace('80', '80, targetPort: 8000'),
  ],
  ['a monitor for another namespace', [], ingress(INSIDE), WEB, inOther(MONITOR)],
  ['nothing to convert', [], ingress(INSIDE), WEB, service('ClusterIP'), definition('{name: v1}')],
  [
    'an exclusion that every namespace undoes',
    ['warning except-undone'],
    ingress(`{from: [${NAMED.replace('Exists', 'NotIn, values: [test]')}, ${NAMED}]}`),
  ],
  [
    'a namespace without policies',
    ['warning unprotected-workloads'],
    DENY,
    inOther(DENY, 'third'),
    inOther(WEB),
    inOther(DB),
  ],
  ['"default" without policies', [], DENY, inOther(WEB, 'default')],
  ['a default deny for any namespace', [], DENY, inOther(DENY, '{{ .Release.Namespace }}'), inOther(DB)],
  ['an image without ports', ['information allows-everything'], ingress('{}'), pod('image: postgres')],
  ['a port that other programs also use', [], ingress('{ports: [{port: 9200}]}'), WEB],
  [
    'SSH, whatever the name',
    ['warning sensitive-port-open'],
    policy('podSelector: {}, ingress: [{ports: [{port: 22}]}]', 'gitea'),
  ],
  ['Prometheus may run in the namespace', ['information caller-blocked'], ingress(INSIDE), WEB, MONITOR],
  ['any pod may be Prometheus', [], ingress('{from: [{podSelector: {matchLabels: {a: b}}}]}'), WEB, MONITOR],
  [
    'a pod that no file shows may be kube-apiserver',
    [],
    ingress('{from: [{podSelector: {matchLabels: {a: b}}}]}'),
    WEB,
    service('ClusterIP'),
    API,
  ],
  ['one of two ports', ['information caller-blocked'], ingress('{ports: [{port: 443}]}'), WEB, service('LoadBalancer')],
  [
    'Prometheus in the namespace',
    [],
    ingress(INSIDE),
    WEB,
    MONITOR,
    object('monitoring.coreos.com/v1', 'Prometheus', ''),
  ],
  [
    'another way to kube-apiserver',
    [],
    egress(CLUSTER_IP),
    egress(`${DNS}, {to: [{ipBlock: {cidr: 10.0.0.0/16}}]}`, 'b'),
  ],
  ['an exclusion that another rule undoes', ['warning except-undone'], ingress(`${NOT_TEST}, ${INSIDE}`)],
  ['a label next to a default deny', [], OPT_OUT, DENY],
  ['a default deny in a template', [], ingress(INSIDE), WEB, DB, DENY.replace('shop', '{{ .Release.Namespace }}')],
  [
    'no DNS for kube-apiserver',
    ['information dns-blocked', 'information allows-everything'],
    egress('{ports: [{port: 6443}]}'),
    WEB,
  ],
  ['HTTPS without DNS', ['warning dns-blocked', 'information allows-everything'], HTTPS, CLIENT],
  [
    'HTTPS without DNS for a controller',
    ['information dns-blocked', 'information allows-everything'],
    HTTPS,
    CLIENT,
    BINDING,
  ],
  [
    'two unrelated labels that are "allowed"',
    [],
    ingress('{from: [{podSelector: {matchLabels: {scraping: allowed}}}]}'),
    WEB.replace('labels: {', 'labels: {internet: allowed, '),
  ],
  [
    'two ports to anywhere',
    ['information allows-everything', 'information allows-everything'],
    egress('{ports: [{port: 6443}]}, {ports: [{port: 5432}]}, {ports: [{port: 53}, {port: 53, protocol: UDP}]}'),
  ],
  [
    'one port to anywhere over TCP and UDP',
    ['information allows-everything'],
    egress(
      '{ports: [{port: 6443}]}, {ports: [{port: 6443, protocol: UDP}]}, {ports: [{port: 53}, {port: 53, protocol: UDP}]}',
    ),
  ],
  [
    'a port to anywhere next to everything',
    ['information allows-everything', 'hint redundant-rule'],
    egress('{}, {ports: [{port: 443}]}'),
  ],
  ['a complete isolation', [], policy('podSelector: {matchLabels: {app: web}}, policyTypes: [Ingress, Egress]')],
  [
    'a test of a chart',
    [],
    ingress(INSIDE),
    WEB,
    pod('', 'test').replace('labels:', 'annotations: {helm.sh/hook: test}\n  labels:'),
  ],
  [
    'several namespaces without policies',
    ['information unprotected-workloads', 'information unprotected-workloads'],
    DENY,
    inOther(WEB),
    inOther(WEB, 'third'),
  ],
  [
    'a label for tenants next to everything',
    ['information allows-everything', 'hint redundant-rule'],
    ingress('{}, {from: [{namespaceSelector: {}, podSelector: {matchLabels: {a: b}}}]}'),
  ],
  [
    'a workload that is exempt in another checker',
    [],
    DENY,
    inOther(WEB).replace('labels:', 'annotations: {kube-score/ignore: pod-networkpolicy}\n  labels:'),
  ],
  [
    'a project that only protects single programs',
    ['information unprotected-workloads'],
    ingress(INSIDE),
    inOther(WEB),
  ],
  [
    'a placeholder in a comment',
    ['warning unprotected-workloads'],
    ingress(INSIDE),
    WEB,
    `# namespace: NAMESPACE\n${DB}`,
  ],
  [
    'a database in kube-system',
    ['warning unprotected-workloads'],
    ...[ingress(INSIDE), DB].map(one => inOther(one, 'kube-system')),
  ],
  ['a job without ports', [], ingress(INSIDE), WEB, job('')],
  [
    'a job with a port',
    ['information unprotected-workloads'],
    ingress(INSIDE),
    WEB,
    job('ports: [{containerPort: 80}]'),
  ],
  ['two policies without DNS', ['warning dns-blocked'], egress(OUT), egress(OUT, 'b')],
  ['a database with only egress policies', ['warning unprotected-workloads'], egress(DNS), DB],
  ['files without a namespace', [], ...[DENY, WEB].map(text => text.replace('  namespace: shop\n', ''))],
]

const filesOf = (texts: string[]) =>
  texts.map((text, i) => ({ uri: `file:///${text.startsWith('resources') ? 'kustomization' : i}.yaml`, text }))
const problemsIn = (...texts: string[]) =>
  checkAll(filesOf(texts)).map(({ severity, rule }) => `${severity} ${rule.replace('netpol/', '')}`)

const UNKNOWN_CHANGE = 'resources: [0.yaml]\ntransformers: [plugin.yaml]'

describe('connections that should be open or closed', () => {
  for (const [name, rule, first = '', ...others] of WARNINGS) {
    const warning = `warning ${rule}`
    it(`${name} is reported and fixed`, () => {
      assert.deepEqual(problemsIn(first, ...others), [warning])
      const fixed = withEdits(first, checkAll(filesOf([first, ...others]))[0]?.fixes[0]?.edits ?? [])
      assert.deepEqual(
        problemsIn(fixed, ...others).filter(one => /^(?:warning|error)/.test(one)),
        [],
      )
    })
    it(`${name} is unknown with another engine or a plugin of kustomize`, () => {
      for (const more of [object('projectcalico.org/v3', 'GlobalNetworkPolicy', 'selector: all()'), UNKNOWN_CHANGE]) {
        assert.ok(!problemsIn(first, ...others, more).includes(warning), more)
      }
    })
  }
  for (const [name, expected, ...texts] of OTHERS) it(name, () => assert.deepEqual(problemsIn(...texts), expected))

  it('a namespace without policies is reported at its server, which gets a default deny', () => {
    const [problem, ...others] = checkAll(filesOf([DENY, inOther(WEB), inOther(DB)]))
    assert.deepEqual([problem?.uri, problem?.path, others], ['file:///2.yaml', 'metadata.name', []])
    assert.deepEqual(problemsIn(DENY, inOther(WEB), withEdits(inOther(DB), problem?.fixes[0]?.edits ?? [])), [])
  })

  it('the default deny works with the namespace and the labels that kustomize sets', () => {
    const checkWith = (db: string) =>
      checkAll([
        ...filesOf([db, 'resources: [0.yaml]\nnamespace: moved\ncommonLabels: {team: a}']),
        { uri: 'file:///shop/deny.yaml', text: DENY },
      ])
    const [problem] = checkWith(DB)
    assert.match(problem?.message ?? '', /in namespace "moved"/)
    assert.deepEqual(checkWith(withEdits(DB, problem?.fixes[0]?.edits ?? [])), [])
  })

  it('a policy of a base protects the namespace of each overlay', () => {
    const overlays = ['a', 'b'].flatMap(name => [
      [`${name}/kustomization`, `resources: [../base, db.yaml]\nnamespace: ${name}`],
      [`${name}/db`, DB],
    ])
    const files = [['base/kustomization', 'resources: [deny.yaml]'], ['base/deny', DENY], ...overlays]
    assert.deepEqual(checkAll(files.map(([name, text = '']) => ({ uri: `file:///${name}.yaml`, text }))), [])
  })

  it('copies of a workload count once', () =>
    assert.match(
      checkAll(filesOf([ingress(INSIDE), WEB, WEB, DB, DB]))[0]?.message ?? '',
      /1 of 2 workloads in these files \(db\)/,
    ))

  it('reach counts the workloads without a policy', () => {
    const text = formatReach(reach(filesOf([ingress(INSIDE), WEB, DB])), 'text')
    assert.match(text, /1 of 2 workloads accepts connections from everywhere.*\n2 of 2 workloads can connect/)
  })
})
