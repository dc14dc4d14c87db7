/** Which changes of a chart fail `--fail-on danger`, if the chart's own values do not show them. */
import assert from 'node:assert/strict'
import { describe, test } from 'vitest'
import type { Diff } from '../../../server/src/api/diff.ts'
import { type FindDownload, openWorkspace } from '../../../server/src/index.ts'
import { diffAfter, type Files, sourcesOf } from './project.ts'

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

/** "secrets fails", "? passes" */
const listVerdicts = ({ permissions, notCompared }: Diff): string[] => [
  ...permissions.map(
    ({ rule, danger, optInValues }) => `${rule.resources} ${danger && !optInValues ? 'fails' : 'passes'}`,
  ),
  ...notCompared.map(({ passesDanger }) => (passesDanger ? '? passes' : '? fails')),
]

const verdictsOf = (before: Files, edits: Files) => listVerdicts(diffAfter({ ...CHART, ...before }, edits))

describe('an invented value', () => {
  const VAULT = '.Values.vault.enabled'

  test('passes if it is a new switch', () =>
    assert.deepEqual(verdictsOf({}, role(when(VAULT, SECRETS))), ['secrets passes']))

  test('fails if both versions read it', () =>
    assert.deepEqual(verdictsOf(role(when(VAULT, EVENTS)), role(when(VAULT, EVENTS + SECRETS))), ['secrets fails']))

  test('passes if the line needs an existing switch and a new switch', () =>
    assert.deepEqual(
      verdictsOf(role(when(VAULT, EVENTS)), role(when(VAULT, EVENTS + when('.Values.debug', SECRETS)))),
      ['secrets passes'],
    ))

  test('fails if an existing switch is added to the condition of a dangerous rule', () => {
    const before = role(when(VAULT, EVENTS) + when('.Values.debug', SECRETS))
    const after = role(when(VAULT, EVENTS) + when(`or .Values.debug ${VAULT}`, SECRETS))
    assert.deepEqual(verdictsOf(before, after), ['secrets fails'])
  })

  test('does not hide the same danger of an existing switch', () => {
    const after = role(when('.Values.debug', SECRETS) + when(VAULT, EVENTS + SECRETS))
    assert.deepEqual(verdictsOf(role(when(VAULT, EVENTS)), after), ['secrets fails'])
  })

  test.each([
    ['releases: [{values: [{vault: {enabled: true}}]}]', 'secrets fails'],
    ['on: &on {enabled: true}\nprod: {vault: *on}', 'secrets fails'],
    ['releases: [{values: [{vault: {enabled: false}}]}]', 'secrets passes'],
    ['vault: {agent: {enabled: true}}', 'secrets passes'],
  ])('with %j in another file: %s', (text, verdict) =>
    assert.deepEqual(verdictsOf({ 'envs/prod.yaml': text }, role(when(VAULT, SECRETS))), [verdict]),
  )

  test('that breaks the rendering is no error', () => {
    const { notCompared } = diffAfter(CHART, role(when(VAULT, `${EVENTS}  bad: [\n`)))
    assert.deepEqual(
      notCompared.map(({ isError, passesDanger }) => [isError, passesDanger]),
      [[undefined, true]],
    )
  })
})

describe('a changed rule that no values enable', () => {
  const changeBehind = (condition: string, prefix = '') =>
    verdictsOf(role(when(condition, EVENTS), prefix), role(when(condition, EVENTS + SECRETS), prefix))

  test('passes if only values decide it', () =>
    assert.deepEqual(changeBehind('gt (len .Values.vault) 5'), ['? passes']))

  test.each([
    ['an API', '.Capabilities.APIVersions.Has "a/v1"'],
    ['a lookup', 'lookup "v1" "Secret" "a" "b"'],
    ['the namespace', 'eq .Release.Namespace "prod"'],
    ['a helper that asks for an API', 'include "hasApi" .'],
    ['a variable', '$has', '{{- $has := .Capabilities.APIVersions.Has "a/v1" }}\n'],
    ['an assignment', '$has', '{{- $has := false }}{{ if lookup "v1" "Pod" "a" "b" }}{{ $has = true }}{{ end }}\n'],
  ])('fails if %s decides it', (_, condition, prefix = '') =>
    assert.deepEqual(changeBehind(condition, prefix), ['? fails']),
  )
})

test.each(['.Release.IsUpgrade', '.Release.IsInstall', 'not .Release.IsInstall'])(
  'a rule behind %s is compared',
  condition => {
    assert.deepEqual(verdictsOf({}, role(when(condition, SECRETS))), ['secrets fails'])
    assert.deepEqual(verdictsOf({}, role(when(condition, EVENTS))), ['events passes'])
  },
)

describe('a remote dependency', () => {
  const dependingOn = (version: string): Files => ({
    'chart/Chart.yaml': `${CHART_YAML}dependencies: [{name: db, version: ${version}, repository: "https://example.com"}]`,
  })

  test('passes if it is removed', () =>
    assert.deepEqual(verdictsOf(dependingOn('1.0.0'), { 'chart/Chart.yaml': CHART_YAML }), ['? passes']))

  test('fails if only its new version is downloaded', () => {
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
    assert.deepEqual(listVerdicts(workspace.diff(sourcesOf({ ...CHART, ...dependingOn('1.0.0') }))), ['? fails'])
  })
})

test('a changed value behind an alias is named, and an anchor alone is no change', () => {
  const release = (values: string): Files => ({
    'release.yaml': `apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: a, namespace: b}\nspec:\n  chart: {spec: {chart: a, version: 1.0.0, sourceRef: {kind: HelmRepository, name: c}}}\n  values: ${values}\n`,
  })
  const reasonsAfter = (values: string) =>
    diffAfter(release('{a: {k: 1, m: [x]}, b: {k: 1, m: [x]}}'), release(values)).notCompared.map(
      ({ reason }) => reason,
    )
  assert.deepEqual(reasonsAfter('{a: &a {k: 1, m: [&x x]}, b: *a}'), [])
  assert.deepEqual(reasonsAfter('{a: &a {k: 1, m: [x]}, b: {<<: *a}}'), [])
  assert.match(reasonsAfter('{a: &a {k: 2, m: [x]}, b: *a}').join(), /a\.k, b\.k changed$/)
})
