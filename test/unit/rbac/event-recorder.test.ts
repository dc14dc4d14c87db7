/** rbac/missing-permission for controller-runtime's event recorder. */
import assert from 'node:assert/strict'
import { describe, test } from 'vitest'
import { fixTexts } from '../../../server/src/features/fix/fix-texts.ts'
import { openWorkspace } from '../../../server/src/index.ts'

type Files = Record<string, string>

const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1'
const rule = (group: string, resource: string, verbs: string) =>
  `- apiGroups: ["${group}"]\n  resources: [${resource}]\n  verbs: [${verbs}]\n`
const OLD_EVENTS = rule('', 'events', 'create, patch')
const NEW_EVENTS = rule('events.k8s.io', 'events', 'create, patch')
const role = (rules: string) => `${RBAC}\nkind: ClusterRole\nmetadata:\n  name: harbor\nrules:\n${rules}`
const binding = (name: string, roleName: string, account: string) =>
  `${RBAC}\nkind: ClusterRoleBinding\nmetadata: {name: ${name}}\nroleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: ${roleName}}\nsubjects: [{kind: ServiceAccount, name: ${account}, namespace: port}]\n`
const POD =
  'apiVersion: v1\nkind: Pod\nmetadata: {name: harbor, namespace: port}\nspec:\n  serviceAccountName: harbor\n  containers: [{name: a, image: a}]\n'
const main = (body: string, markers = '') => `package main\n\n${markers}\nfunc main() {\n\t${body}\n}\n`
const goMod = (version: string) =>
  `module example.com/harbor\n\nrequire (\n\tsigs.k8s.io/controller-runtime ${version}\n)\n`
const CALL = 'mgr.GetEventRecorder("harbor")'

const PROGRAM: Files = { 'go.mod': goMod('v0.23.1'), 'main.go': main(CALL) }
const ACCOUNT = `${POD}---\n${binding('harbor', 'harbor', 'harbor')}`
const OPERATOR: Files = { ...PROGRAM, 'deploy/role.yaml': role(OLD_EVENTS), 'deploy/pod.yaml': ACCOUNT }
const chartWith = (rules: string): Files => ({
  ...PROGRAM,
  'chart/Chart.yaml': 'apiVersion: v2\nname: harbor\nversion: 1.0.0\n',
  'chart/values.yaml': 'events: false\n',
  'chart/templates/role.yaml': role(rules),
  'chart/templates/pod.yaml': ACCOUNT,
})

const textsOf = (files: Files) => Object.entries(files).map(([uri, text]) => ({ uri, text }))
const check = (texts: ReturnType<typeof textsOf>) =>
  openWorkspace(texts)
    .check()
    .filter(problem => problem.rule === 'rbac/missing-permission')
const placesIn = (files: Files) => check(textsOf(files)).map(({ uri, range }) => `${uri}:${range.start.line + 1}`)

describe('warns at the call', () => {
  test.each<[string, Files]>([
    ['with a constant as the argument', { ...OPERATOR, 'main.go': main('mgr.GetEventRecorder(name)') }],
    ['once for a module', { ...OPERATOR, 'worker/run.go': main(CALL) }],
    [
      'although an account without a workload is cluster-admin',
      { ...OPERATOR, 'admin.yaml': binding('admin', 'cluster-admin', 'ci') },
    ],
    [
      'if the role only reads the new events',
      { ...OPERATOR, 'deploy/role.yaml': role(rule('events.k8s.io', 'events', 'list')) },
    ],
    ['for the role of a chart', chartWith(OLD_EVENTS)],
  ])('%s', (_, files) => assert.deepEqual(placesIn(files), ['main.go:5']))

  test('and names only the missing verb', () => {
    const [problem] = check(
      textsOf({ ...OPERATOR, 'deploy/role.yaml': role(rule('events.k8s.io', 'events', 'create')) }),
    )
    assert.match(problem?.message ?? '', /needs patch on events \(events\.k8s\.io\)\. Repeated events are lost\.$/)
  })
})

describe('is silent', () => {
  const MARKER = '// +kubebuilder:rbac:groups=events.k8s.io,resources=events,verbs=create;patch\n'
  test.each<[string, Files]>([
    ['if the role grants it', { ...OPERATOR, 'deploy/role.yaml': role(NEW_EVENTS) }],
    ['if a marker grants it', { ...OPERATOR, 'main.go': main(CALL, MARKER) }],
    ['if a disabled block grants it', chartWith(`${OLD_EVENTS}{{- if .Values.events }}\n${NEW_EVENTS}{{- end }}\n`)],
    [
      'if the account has a role that is not in the files',
      { ...OPERATOR, 'deploy/more.yaml': binding('more', 'unknown', 'harbor') },
    ],
    ['without roles and markers', { ...PROGRAM, 'deploy/pod.yaml': POD }],
    ['before controller-runtime v0.23', { ...OPERATOR, 'go.mod': goMod('v0.22.4') }],
    [
      'in a nested module without it',
      { ...OPERATOR, 'main.go': main(''), 'tool/go.mod': goMod('v0.19.0'), 'tool/main.go': main(CALL) },
    ],
    ['in a string', { ...OPERATOR, 'main.go': main(`log(\`${CALL}\`)`) }],
    ['for a getter without arguments', { ...OPERATOR, 'main.go': main('deps.GetEventRecorder( /* none */ )') }],
    [
      'after a disable comment',
      { ...OPERATOR, 'main.go': main(`// whichrule-disable-next-line rbac/missing-permission\n\t${CALL}`) },
    ],
  ])('%s', (_, files) => assert.deepEqual(placesIn(files), []))
})

describe('the fix', () => {
  function fix(files: Files): Files {
    const { texts, problems } = fixTexts(textsOf(files), check, { unsafe: true })
    assert.deepEqual(problems, [])
    return Object.fromEntries(texts.filter(({ uri, text }) => text !== files[uri]).map(({ uri, text }) => [uri, text]))
  }

  test('edits the marker together with the generated role', () => {
    const marker = '// +kubebuilder:rbac:groups="",resources=events,verbs=create;patch\n'
    const changed = fix({ ...OPERATOR, 'main.go': main(CALL, marker) })
    assert.deepEqual(Object.keys(changed), ['main.go', 'deploy/role.yaml'])
    for (const text of Object.values(changed)) assert.match(text, /events\.k8s\.io/)
  })

  test('edits the template of a chart without markers', () =>
    assert.deepEqual(Object.keys(fix(chartWith(OLD_EVENTS))), ['chart/templates/role.yaml']))
})
