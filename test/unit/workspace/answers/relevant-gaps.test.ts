import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { INPUT_LIMITS } from '../../../../server/src/base/limits.ts'
import { PRESETS } from '../../../../server/src/rules/presets.ts'
import { binding, CHART, data, type Files, object, open } from '../installed/files.ts'

const REQUEST = 'get pods -n shop --as ada'

const answerOf = (files: Files) => open(files).explain(REQUEST)[0]

const dependsOn = (files: Files) => answerOf(files)?.outcome.dependsOn.join()

const BINDING = binding('ada', 'view', 'namespace: shop')
const OTHER_BINDING = binding('other', 'view', 'namespace: blog')

describe('A file that a test of Chainsaw names', () => {
  const PARTIAL = object('rbac.authorization.k8s.io/v1', 'RoleBinding', 'ada', '', 'namespace: shop')
  const withTest = (actions: string, text: string, kind = 'Test'): Files => ({
    'e2e/chainsaw-test.yaml': object(
      'chainsaw.kyverno.io/v1alpha1',
      kind,
      'roles',
      kind === 'Test' ? `spec: {steps: [{try: [${actions}]}]}` : `spec: {try: [${actions}]}`,
    ),
    'e2e/expected.yaml': text,
    'e2e/other.yaml': OTHER_BINDING,
  })
  const hasErrors = (files: Files) =>
    open(files)
      .check()
      .some(({ uri, severity }) => uri === 'e2e/expected.yaml' && severity === 'error')
  const CASES: [actions: string, isApplied: boolean, kind?: string][] = [
    ['{assert: {file: expected.yaml}}', false],
    ['{error: {file: expected.yaml}}', false],
    ['{patch: {file: ../e2e/expected.yaml}}', false],
    ['{assert: {file: "exp*.yaml"}}', false],
    ['{assert: {file: expected.yaml}}', false, 'StepTemplate'],
    ['{apply: {file: expected.yaml}}, {assert: {file: expected.yaml}}', true],
    ['{assert: {file: missing.yaml}}', true],
  ]
  for (const [actions, isApplied, kind = 'Test'] of CASES) {
    it(`is ${isApplied ? '' : 'not '}validated and deployed with ${actions} in a ${kind}`, () => {
      assert.equal(hasErrors(withTest(actions, PARTIAL, kind)), isApplied)
      assert.equal(answerOf(withTest(actions, BINDING, kind))?.verdict.startsWith('Allowed') ?? false, isApplied)
    })
  }
})

describe('A template that fails', () => {
  const FAIL = '{{ fail "no host" }}'
  const withTemplate = (name: string, text: string): Files => ({
    ...CHART,
    'charts/web/templates/_helpers.tpl': `{{ define "validate" }}${FAIL}{{ end }}{{ define "print" }}{{ toYaml .Values.extra }}{{ end }}`,
    'charts/web/templates/binding.yaml': OTHER_BINDING,
    [`charts/web/templates/${name}`]: text,
  })
  const CASES: [name: string, text: string, isGap: boolean][] = [
    ['validate.yaml', `# Checks the values.\n{{ if not .Values.host }}${FAIL}{{ end }}`, false],
    ['validate.yaml', '{{ $host := required "no host" .Values.host }}', false],
    ['validate.yaml', '{{ include "validate" . | nindent 0 }}', false],
    ['NOTES.txt', `Open {{ .Values.host }}${FAIL}`, false],
    ['extra.yaml', `${FAIL}{{ include "print" . }}`, false],
    ['extra.yaml', `${FAIL}{{ .Values.a.b }}{{ include "print" . }}`, true],
    ['extra.yaml', `${FAIL}{{ print "kind: RoleBinding" }}`, true],
    ['extra.yaml', `{{ if .Values.host }}\n${BINDING}{{ else }}${FAIL}{{ end }}`, true],
  ]
  for (const [name, text, isGap] of CASES) {
    it(`is ${isGap ? '' : 'not '}a gap: ${JSON.stringify(text.slice(0, 50))} in ${name}`, () =>
      assert.match(dependsOn(withTemplate(name, text)) ?? 'no answer', isGap ? /no host/ : /^$/))
  }
})

it('A List that is nested too deeply is a gap', () => {
  const item = `{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: ada, namespace: shop},
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}, subjects: [{kind: User, name: ada}]}`
  const atDepth = (depth: number): Files => ({
    'list.yaml': `${'{apiVersion: v1, kind: List, items: ['.repeat(depth)}${item}${']}'.repeat(depth)}`,
    'other.yaml': OTHER_BINDING,
  })
  assert.match(answerOf(atDepth(INPUT_LIMITS.listDepth))?.verdict ?? '', /^Allowed/)
  assert.match(
    dependsOn(atDepth(INPUT_LIMITS.listDepth + 1)) ?? '',
    /a List at list\.yaml:1 \(too large: more than 20 levels/,
  )
})

describe('A gap that can only have RoleBindings', () => {
  const workspace = open({
    ...CHART,
    'charts/web/templates/binding.yaml': OTHER_BINDING,
    'charts/web/templates/failing.yaml': 'kind: RoleBinding\n{{ fail "no host" }}',
  })
  const CASES = { 'list pods': true, 'list pods -A': false, 'list nodes': false, 'get /metrics': false }
  for (const [request, canMatter] of Object.entries(CASES)) {
    it(`${canMatter ? 'can' : 'cannot'} change who can ${request}`, () => {
      assert.equal(/no host/.test(workspace.whoMay(request).dependsOn.join()), canMatter)
    })
  }
})

describe('A replacement', () => {
  const VALUE = 'Not/For/Output'
  const withSource = (kind: string, field: string, generator = ''): Files => ({
    'app/kustomization.yaml': `resources: [binding.yaml${generator ? '' : ', source.yaml'}]\n${generator}
replacements:
- source: {kind: ${kind}, fieldPath: ${field}.role}
  targets: [{select: {kind: RoleBinding}, fieldPaths: [roleRef.name]}]`,
    'app/binding.yaml': BINDING,
    ...(generator === '' && { 'app/source.yaml': data(kind, 'settings', `${field}: {role: ${VALUE}}`, 'shop') }),
  })
  function outputOf(files: Files): string {
    const workspace = open(files, { presets: PRESETS })
    return JSON.stringify([workspace.check(), workspace.explain(REQUEST), workspace.targets()])
  }

  it('shows the value of a ConfigMap', () => assert.ok(outputOf(withSource('ConfigMap', 'data')).includes(VALUE)))

  const SECRETS = {
    data: withSource('Secret', 'data'),
    stringData: withSource('Secret', 'stringData'),
    generator: withSource('Secret', 'data', `secretGenerator: [{name: settings, literals: [role=${VALUE}]}]`),
  }
  for (const [place, files] of Object.entries(SECRETS)) {
    it(`does not reveal the ${place} of a Secret`, () => {
      for (const text of [VALUE, btoa(VALUE)]) assert.ok(!outputOf(files).includes(text))
      assert.notEqual(dependsOn(files) ?? '', '')
    })
  }
})
