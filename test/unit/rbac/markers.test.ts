import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { applyFixes } from '../../../server/src/features/fix/apply-fixes.ts'
import { openWorkspace, type TraceStep } from '../../../server/src/index.ts'

type Files = Record<string, string>

const open = (files: Files) => openWorkspace(Object.entries(files).map(([uri, text]) => ({ uri, text })))
const problemsIn = (files: Files) => open(files).check()
const summaryOf = (files: Files) =>
  problemsIn(files).map(({ rule, uri, range }) => `${rule} ${uri}:${range.start.line + 1}`)

/** The files after the first fix of the first problem. */
function fixed(files: Files): Files {
  const fixes = problemsIn(files)[0]?.fixes.slice(0, 1) ?? []
  assert.equal(fixes.length, 1)
  return Object.fromEntries(applyFixes(new Map(Object.entries(files)), fixes).texts)
}

const MARKER = '// +kubebuilder:rbac:'
const PODS = `${MARKER}groups="",resources=pods,verbs=get;list`
const JOBS = `${MARKER}groups=batch,resources=jobs,verbs=get;list;create`
const go = (...lines: string[]) =>
  `package controller\n\n${lines.join('\n')}\n\nfunc Reconcile() {}\n\n//go:generate controller-gen rbac:roleName=manager\n`

const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1'
const rule = (group: string, resource: string, verbs: string) =>
  `- apiGroups: ["${group}"]\n  resources: [${resource}]\n  verbs: [${verbs}]\n`
const POD_RULE = rule('', 'pods', 'get, list')
const JOB_RULE = rule('batch', 'jobs', 'get, list, create')
const role = (rules: string, name = 'manager') =>
  `${RBAC}\nkind: ClusterRole\nmetadata:\n  name: ${name}\nrules:\n${rules}`
const binding = (name: string) =>
  `${RBAC}\nkind: ClusterRoleBinding\nmetadata: {name: ${name}}\nroleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: ${name}}\nsubjects: [{kind: ServiceAccount, name: ${name}, namespace: shop}]\n`

const OPERATOR: Files = {
  'controller/oven.go': go(PODS, JOBS),
  'config/any-name.yaml': role(POD_RULE + JOB_RULE),
  'config/binding.yaml': binding('manager'),
}

describe('a marker without effect', () => {
  it.each([
    [
      'above a declaration',
      `package a\n\n${PODS}\n${JOBS}\n// Run runs.\nfunc Run() {}\n`,
      `package a\n\n${PODS}\n${JOBS}\n\n// Run runs.\nfunc Run() {}\n`,
    ],
    [
      'in a function',
      `package a\n\n// Run runs.\nfunc Run() {\n\t${PODS}\n}\n`,
      `package a\n\n${PODS}\n\n// Run runs.\nfunc Run() {\n}\n`,
    ],
    [
      'in documentation',
      `package a\n\n// Run runs.\n${PODS}\nfunc Run() {}\n`,
      `package a\n\n${PODS}\n\n// Run runs.\nfunc Run() {}\n`,
    ],
    ['without its plus', go(PODS.replace('+', '')), go(PODS)],
    ['with a space after its plus', go(PODS.replace('+', '+ ')), go(PODS)],
    ['with a typo', go(PODS.replace('kubebuilder', 'kubebulder')), go(PODS)],
    ['with a comma between verbs', go(PODS.replace(';', ',')), go(PODS)],
    ['with an unknown argument', go(PODS.replace('resources', 'resource')), go(PODS)],
    ['with an empty group', go(PODS.replace('""', '')), go(PODS)],
    ['with single quotes', go(PODS.replace('""', "''")), go(PODS)],
    ['with a quoted list', go(PODS.replace('get;list', '"get;list"')), go(PODS)],
    ['with a comment after it', go(`${PODS} // for the cache`), go(PODS)],
    ['with a singular resource', go(PODS.replace('pods', 'pod')), go(PODS)],
    ['with a wrong group', go(JOBS.replace('batch', 'apps')), go(JOBS)],
  ])('%s is reported and fixed', (_, text, expected) => {
    assert.equal(problemsIn({ 'a.go': text })[0]?.rule, 'rbac/marker-without-effect')
    assert.deepEqual(fixed({ 'a.go': text }), { 'a.go': expected })
  })

  it.each([
    ['directly above the package clause', { 'a.go': `${PODS}\npackage a\n` }],
    [
      'with braces and the group "core"',
      { 'a.go': go(`${MARKER}groups=core,resources={pods,"pods/log"},verbs={get}`) },
    ],
    [
      'below a comment that disables the rule',
      { 'a.go': go('// whichrule-disable-next-line rbac/marker-without-effect -- later', PODS.replace('+', '')) },
    ],
    [
      'below stacked comments, of which the first disables the rule',
      {
        'a.go': go(
          '// whichrule-disable-next-line rbac/marker-without-effect',
          '// whichrule-disable-next-line rbac/generated-role-outdated',
          PODS.replace('+', ''),
        ),
      },
    ],
    ['with CRLF', { 'a.go': go(PODS).replaceAll('\n', '\r\n') }],
    ['after brackets in strings', { 'a.go': `package a\n\nconst a, b = "{", '('\n\n${PODS}\n` }],
    ['in a string', { 'a.go': `package a\n\nvar scaffold = \`\n${PODS}\nfunc Run() {}\`\n` }],
    ['in a test or in vendored code', { 'a_test.go': go(`${MARKER}x=y`), 'vendor/a/a.go': go(`${MARKER}x=y`) }],
    ['whose permissions another one gives', { 'a.go': `${go(PODS)}\n${PODS}\nfunc Run() {}\n` }],
  ])('is not reported %s', (_, files) => {
    assert.deepEqual(summaryOf(files), [])
  })

  it('has a group that is nearly that of a CRD', () => {
    const crd =
      'apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: ovens.kiln.example.com}\nspec:\n  group: kiln.example.com\n  scope: Namespaced\n  names: {kind: Oven, plural: ovens}\n'
    const marker = (group: string) => go(`${MARKER}groups=${group},resources=ovens,verbs=get`)
    assert.equal(
      fixed({ 'a.go': marker('kiln.example.com.example.com'), 'crd.yaml': crd })['a.go'],
      marker('kiln.example.com'),
    )
    assert.deepEqual(summaryOf({ 'a.go': marker('bakery.example.org'), 'crd.yaml': crd }), [])
  })

  it('is one problem, although the generated role has the same mistake', () => {
    const files = {
      ...OPERATOR,
      'controller/oven.go': go(PODS.replace('pods', 'pod'), JOBS),
      'config/any-name.yaml': role(POD_RULE.replace('pods', 'pod') + JOB_RULE),
    }
    assert.deepEqual(summaryOf(files), ['rbac/marker-without-effect controller/oven.go:3'])
  })
})

describe('a generated role', () => {
  const NODES = `${MARKER}groups="",resources=nodes,verbs=get`

  it('has no problem if it is up to date', () => {
    assert.deepEqual(summaryOf(OPERATOR), [])
  })

  it('is outdated at a marker that it lacks, and at a rule that no marker gives', () => {
    assert.deepEqual(summaryOf({ ...OPERATOR, 'controller/oven.go': go(PODS, JOBS, NODES) }), [
      'rbac/generated-role-outdated controller/oven.go:5',
    ])
    assert.deepEqual(summaryOf({ ...OPERATOR, 'controller/oven.go': go(JOBS) }), [
      'rbac/generated-role-outdated config/any-name.yaml:6',
    ])
  })

  it.each([
    ['a role with a part of its permissions', { 'config/editor.yaml': role(JOB_RULE, 'editor') }],
    ['the package of another program', { 'cmd/tool/main.go': go(PODS, NODES) }],
    [
      'a second generated role',
      { 'cmd/tool/main.go': go(PODS, NODES), 'config/tool.yaml': role(POD_RULE + rule('', 'nodes', 'get'), 'tool') },
    ],
  ])('is not confused with %s', (_, files) => {
    assert.deepEqual(summaryOf({ ...OPERATOR, ...files }), [])
  })

  it('lacks the markers of a new controller in its package', () => {
    assert.deepEqual(summaryOf({ ...OPERATOR, 'controller/new.go': go(NODES) }), [
      'rbac/generated-role-outdated controller/new.go:3',
    ])
  })

  it('can be generated from single files of a package', () => {
    const agent = { 'controller/agent.go': go(NODES), 'config/agent.yaml': role(rule('', 'nodes', 'get'), 'agent') }
    assert.deepEqual(summaryOf({ ...OPERATOR, ...agent }), [])
  })

  it('leads from the rule that allows a request to its marker', () => {
    const flatten = (steps: readonly TraceStep[]): TraceStep[] =>
      steps.flatMap(step => [step, ...flatten(step.steps ?? [])])
    const steps = flatten(open(OPERATOR).explain('create jobs -A --as shop/manager')[0]?.trace ?? [])
    assert.deepEqual(
      steps.filter(({ uri }) => uri.endsWith('.go')).map(({ range }) => range.start.line),
      [3],
    )
  })

  it.each([
    ['delete pods a -n shop', [`${PODS};delete`, JOBS]],
    ['get pods/log a -n shop', [PODS, `${MARKER}groups="",resources=pods/log,verbs=get`, JOBS]],
    ['list deployments -A', [PODS, JOBS, `${MARKER}groups=apps,resources=deployments,verbs=list;watch`]],
  ])('is edited together with its markers for %s', (request, markers) => {
    const { edits, advice = [] } = open(OPERATOR).allow(`${request} --as shop/manager`)
    const written = Object.fromEntries(edits[0]?.files.map(({ uri, text }) => [uri, text]) ?? [])
    assert.equal(written['controller/oven.go'], go(...markers))
    assert.deepEqual(summaryOf({ ...OPERATOR, ...written }), [])
    assert.match(advice.join(), /Run controller-gen/)
  })
})

describe("the operator's chart", () => {
  const chart = (rules: string, folder = 'chart'): Files => ({
    [`${folder}/Chart.yaml`]: `apiVersion: v2\nname: ${folder}\nversion: 1.0.0\n`,
    [`${folder}/values.yaml`]: 'pods: false\n',
    [`${folder}/templates/rbac.yaml`]: `${role(rules, folder)}---\n${binding(folder)}`,
  })

  it('lacks a permission, and the fix adds it', () => {
    const files = { ...OPERATOR, ...chart(JOB_RULE) }
    assert.deepEqual(summaryOf(files), ['rbac/chart-lacks-permission chart/templates/rbac.yaml:5'])
    assert.deepEqual(summaryOf(fixed(files)), [])
  })

  it.each([
    ['behind a switch', chart(`${JOB_RULE}{{- if .Values.pods }}\n${POD_RULE}{{- end }}\n`)],
    [
      'behind a condition that no value decides',
      chart(`${JOB_RULE}{{- if .Release.IsUpgrade }}\n${POD_RULE}{{- end }}\n`),
    ],
    [
      'for other names',
      chart(`${JOB_RULE}${rule('', 'pods', 'get')}  resourceNames: [a]\n${rule('', 'pods', 'list')}`),
    ],
    ['in a second chart', { ...chart(JOB_RULE), ...chart(POD_RULE, 'agent') }],
  ])('may have it %s', (_, files) => {
    assert.deepEqual(summaryOf({ ...OPERATOR, ...files }), [])
  })

  it('is named after an edit of the markers, and the marker is printed after an edit of the chart', () => {
    const workspace = open({ ...OPERATOR, ...chart(POD_RULE + JOB_RULE) })
    assert.match(workspace.allow('get nodes --as shop/manager').advice?.join() ?? '', /The chart chart has a copy/)
    const { edits, advice = [] } = workspace.allow('get nodes --as shop/chart')
    assert.deepEqual(
      edits[0]?.files.map(({ uri }) => uri),
      ['chart/templates/rbac.yaml'],
    )
    assert.match(advice.join(), /oven\.go:3: \/\/ \+kubebuilder:rbac:groups="",resources=nodes,verbs=get/)
  })
})
