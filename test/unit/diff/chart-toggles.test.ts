/** Which changes of a chart fail `--fail-on danger`, if the chart's own values do not show them. */
import assert from 'node:assert/strict'
import { describe, test } from 'vitest'
import type { Diff } from '../../../server/src/api/diff.ts'
import { type FindDownload, openWorkspace } from '../../../server/src/index.ts'
import { isCertainDanger } from '../../../server/src/output/diff/plan.ts'
import { describeOmission, diffAfter, type Files, sourcesOf } from './project.ts'

const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1'
const BINDING = `${RBAC}\nkind: ClusterRoleBinding\nmetadata: {name: web}\nroleRef: {kind: ClusterRole, name: web}\nsubjects: [{kind: User, name: ada}]\n`
const rule = (resource: string) => `- {apiGroups: [""], resources: [${resource}], verbs: [get]}\n`
const when = (condition: string, text: string) => `{{- if ${condition} }}\n${text}{{- end }}\n`
const role = (rules: string, prefix = ''): Files => ({
  'chart/templates/role.yaml': `${prefix}${RBAC}\nkind: ClusterRole\nmetadata: {name: web}\nrules:\n${rule('pods')}${rules}`,
})
const [SECRETS, EVENTS] = [rule('secrets'), rule('events')]
const CHART_YAML = 'apiVersion: v2\nname: web\nversion: 1.0.0\n'
const CHART: Files = {
  'chart/Chart.yaml': CHART_YAML,
  'chart/values.yaml': 'vault: {enabled: false}\ndebug: false\nrestricted: true\n',
  'chart/templates/binding.yaml': BINDING,
  'chart/templates/_helpers.tpl':
    '{{ define "hasApi" }}{{ if .Capabilities.APIVersions.Has "a/v1" }}yes{{ end }}{{ end }}',
  ...role(''),
}

/** "secrets fails", "secrets passes", or "not compared". */
const listVerdicts = ({ permissions, notCompared }: Diff): string[] => [
  ...permissions.map(entry => `${entry.rule.resources} ${isCertainDanger(entry) ? 'fails' : 'passes'}`),
  ...notCompared.map(() => 'not compared'),
]

const verdictsOf = (before: Files, edits: Files) => listVerdicts(diffAfter({ ...CHART, ...before }, edits))

describe('a dangerous rule behind a switch', () => {
  const VAULT = '.Values.vault.enabled'

  const NEW_SWITCH = { 'chart/values.yaml': `${CHART['chart/values.yaml']}extra: false\n` }

  test('passes if the switch is new', () =>
    assert.deepEqual(verdictsOf({}, { ...NEW_SWITCH, ...role(when('.Values.extra', SECRETS)) }), ['secrets passes']))

  test('fails if both versions have the switch', () =>
    assert.deepEqual(verdictsOf(role(when(VAULT, EVENTS)), role(when(VAULT, EVENTS + SECRETS))), ['secrets fails']))

  test('passes if it needs an existing switch and a new switch', () => {
    const after = { ...NEW_SWITCH, ...role(when(VAULT, EVENTS + when('.Values.extra', SECRETS))) }
    assert.deepEqual(verdictsOf(role(when(VAULT, EVENTS)), after), ['secrets passes'])
  })

  test('fails if an existing switch is added to its condition', () => {
    const before = role(when(VAULT, EVENTS) + when('.Values.debug', SECRETS))
    const after = role(when(VAULT, EVENTS) + when(`or .Values.debug ${VAULT}`, SECRETS))
    assert.deepEqual(verdictsOf(before, after), ['secrets fails'])
  })

  test('fails for an existing switch, although a new switch has the same danger', () => {
    const after = { ...NEW_SWITCH, ...role(when('.Values.extra', SECRETS) + when(VAULT, EVENTS + SECRETS)) }
    assert.deepEqual(verdictsOf(role(when(VAULT, EVENTS)), after), ['secrets fails'])
  })

  test('passes if the switch is a word', () => {
    const before = { 'chart/values.yaml': 'mode: single\n', ...role(when('eq .Values.mode "ha"', EVENTS)) }
    assert.deepEqual(verdictsOf(before, role(when('eq .Values.mode "ha"', EVENTS + SECRETS))), ['secrets passes'])
  })

  test.each([
    ['chart/values-prod.yaml', 'debug: false\nextra: true\n', 'secrets fails'],
    ['envs/helmfile.yaml', 'releases: [{name: app, chart: ../chart, values: [{extra: true}]}]', 'secrets fails'],
    ['envs/apps.yaml', 'releases: [{values: [{extra: true}]}]', 'secrets passes'],
  ])('that is new and set in %s as %j: %s', (path, text, verdict) => {
    const after = { ...NEW_SWITCH, ...role(when('.Values.extra', SECRETS)) }
    assert.deepEqual(verdictsOf({ [path]: text }, after), [verdict])
  })

  test('is no error if the switch breaks the rendering', () => {
    const { notCompared } = diffAfter(CHART, role(when(VAULT, `${EVENTS}  bad: [\n`)))
    assert.deepEqual(
      notCompared.map(({ isError }) => isError),
      [undefined],
    )
  })
})

test.each([
  ['the size of a map', 'gt (len .Values.vault) 5'],
  ['any string', '.Values.token'],
  ['an API', '.Capabilities.APIVersions.Has "a/v1"'],
  ['a lookup', 'lookup "v1" "Secret" "a" "b"'],
  ['the namespace', 'eq .Release.Namespace "prod"'],
  ['an upgrade', '.Release.IsUpgrade'],
  ['a helper that asks for an API', 'include "hasApi" .'],
  ['a variable', '$has', '{{- $has := .Capabilities.APIVersions.Has "a/v1" }}\n'],
  ['an assignment', '$has', '{{- $has := false }}{{ if lookup "v1" "Pod" "a" "b" }}{{ $has = true }}{{ end }}\n'],
])('a changed rule is not compared if %s decides it', (_, condition, prefix = '') => {
  const before = {
    'chart/values.yaml': 'vault: {enabled: false}\ntoken: ""\n',
    ...role(when(condition, EVENTS), prefix),
  }
  assert.deepEqual(verdictsOf(before, role(when(condition, EVENTS + SECRETS), prefix)), ['not compared'])
})

describe('a weaker audit policy in a chart', () => {
  const AUDIT = {
    ...CHART,
    'chart/values.yaml': 'level: Metadata\n',
    'chart/templates/audit.yaml':
      'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: audit}\ndata:\n  policy.yaml: |\n    apiVersion: audit.k8s.io/v1\n    kind: Policy\n    rules:\n    - level: {{ .Values.level }}\n',
  }
  const QUIET = { 'chart/values-prod.yaml': 'level: None\n' }

  test('is certain if an existing values file selects it', () => {
    const { audit } = diffAfter({ ...AUDIT, 'chart/values-prod.yaml': 'level: Metadata\n' }, QUIET)
    assert.ok(audit.some(isCertainDanger))
  })

  test('is a what-if if a new values file selects it', () => {
    const { audit } = diffAfter(AUDIT, QUIET)
    assert.deepEqual([...new Set(audit.map(({ onlyWith }) => onlyWith))], ['chart/values-prod.yaml'])
  })
})

describe('a remote dependency', () => {
  const dependingOn = (version: string): Files => ({
    'chart/Chart.yaml': `${CHART_YAML}dependencies: [{name: db, version: ${version}, repository: "https://example.com"}]`,
  })

  test('is not compared if it is removed', () =>
    assert.deepEqual(verdictsOf(dependingOn('1.0.0'), { 'chart/Chart.yaml': CHART_YAML }), ['not compared']))

  test('is not compared if only its new version is downloaded', () => {
    const files = {
      'Chart.yaml': 'apiVersion: v2\nname: db\nversion: 2.0.0',
      'templates/admin.yaml': BINDING.replace('{name: web}', '{name: db}').replace('name: web', 'name: cluster-admin'),
    }
    const findDownload: FindDownload = source =>
      source.type === 'chart' && source.version === '2.0.0'
        ? {
            uri: '/cache/db',
            files: Object.entries(files).map(([path, text]) => ({ path, read: () => Buffer.from(text) })),
          }
        : undefined
    const workspace = openWorkspace(sourcesOf({ ...CHART, ...dependingOn('2.0.0') }), { findDownload })
    assert.deepEqual(listVerdicts(workspace.diff(sourcesOf({ ...CHART, ...dependingOn('1.0.0') }))), ['not compared'])
  })
})

test('a changed value behind an alias is named, and an anchor alone is no change', () => {
  const release = (values: string): Files => ({
    'release.yaml': `apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: a, namespace: b}\nspec:\n  chart: {spec: {chart: a, version: 1.0.0, sourceRef: {kind: HelmRepository, name: c}}}\n  values: ${values}\n`,
  })
  const reasonsAfter = (values: string) =>
    diffAfter(release('{a: {k: 1, m: [x]}, b: {k: 1, m: [x]}}'), release(values)).notCompared.map(describeOmission)
  assert.deepEqual(reasonsAfter('{a: &a {k: 1, m: [&x x]}, b: *a}'), [])
  assert.deepEqual(reasonsAfter('{a: &a {k: 1, m: [x]}, b: {<<: *a}}'), [])
  assert.match(reasonsAfter('{a: &a {k: 2, m: [x]}, b: *a}').join(), /^release\.yaml:6 sets a\.k and b\.k of /)
})

test('a role is compared first, and the lines beyond the budget of the search are listed', () => {
  const slowPod = (i: number) =>
    when(`.Values.pod${i}`, `{{- range until 300000 }}{{ end }}\napiVersion: v1\nkind: Pod\nmetadata: {name: p${i}}\n`)
  const pods = Array.from({ length: 40 }, (_, i) => [`chart/templates/a-${i}.yaml`, slowPod(i)])
  const { permissions, notCompared } = diffAfter(CHART, {
    ...Object.fromEntries(pods),
    ...role(when('.Values.vault.enabled', SECRETS)),
  })
  assert.deepEqual(
    permissions.map(({ rule }) => rule.resources),
    [['secrets']],
  )
  assert.match(notCompared.at(-1)?.reason ?? '', /a-\d+\.yaml:\d+ .*too large to try all values/)
})
