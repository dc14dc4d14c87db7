/** Hovers and completion in files that kustomize or Helm builds. */
import assert from 'node:assert/strict'
import { describe, test } from 'vitest'
import { runSync } from '../../../server/src/base/task.ts'
import { hoverAt } from '../../../server/src/features/editor/hover.ts'
import { findInlayHints } from '../../../server/src/features/editor/inlay-hints.ts'
import type { SourceText } from '../../../server/src/index.ts'
import { parseStream } from '../../../server/src/yaml/parse/stream.ts'
import { snapshotOfTexts } from '../../support/snapshot.ts'
import { editorFiles } from '../client/editor-files.ts'
import { cursorIn } from './cursor.ts'
import { completeIn, hoverIn, markIn, textOf } from './in-files.ts'

const OVERLAYS = editorFiles('overlays')
const POLICY = 'base/policy.yaml'
const SELECTOR = '  |podSelector'

const withFiles = (files: readonly SourceText[], texts: Record<string, string>): SourceText[] => [
  ...files.filter(({ uri }) => !(uri in texts)),
  ...Object.entries(texts).map(([uri, text]) => ({ uri, text })),
]

const listSections = (markdown: string) =>
  Array.from(markdown.matchAll(/^\*\*In (.*)\*\*$/gm), ([, name]) => name?.replaceAll('\\', ''))

const application = (overlay: string) => `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: ${overlay}, namespace: argocd}
spec:
  source: {repoURL: https://git.example.com/shop.git, path: ${overlay}}
  destination: {server: https://kubernetes.default.svc}
`

const APPLICATIONS = { 'argocd/dev.yaml': application('dev'), 'argocd/prod.yaml': application('prod') }

describe('a hover in a base', () => {
  test('has a section for each overlay, and each is whole', () => {
    assert.deepEqual(hoverIn(OVERLAYS, POLICY, SELECTOR).split('\n\n'), [
      '**In dev**',
      'Selects pods with app=stock in namespace trial. In these files: Deployment dev-stock.',
      'The pods in this namespace that the policy applies to. An empty or missing selector selects all pods.',
      '**In prod**',
      'Selects pods with app=stock in namespace market. In these files: no workload.',
      'The pods in this namespace that the policy applies to. An empty or missing selector selects all pods.',
    ])
  })

  test('keeps the headings of ingress and egress in each section', () => {
    const policy = `${textOf(OVERLAYS, POLICY)}  egress:\n    - to:\n        - podSelector: {}\n`
    const markdown = hoverIn(
      withFiles(OVERLAYS, { [POLICY]: policy.replace(/.*policyTypes.*\n/, '') }),
      POLICY,
      'ki|nd',
    )
    for (const section of markdown.split('**In prod**')) assert.match(section, /Ingress.*1\. .*Egress.*1\. /s)
  })

  test('names the built object if one target applies several overlays', () =>
    assert.deepEqual(listSections(hoverIn(withFiles(OVERLAYS, APPLICATIONS), POLICY, SELECTOR)), [
      'argocd (NetworkPolicy trial/dev-stock)',
      'argocd (NetworkPolicy market/stock)',
    ]))

  test('has no section for one item of a List', () => {
    const item = (name: string) =>
      `- apiVersion: networking.k8s.io/v1\n  kind: NetworkPolicy\n  metadata: {name: ${name}}\n  spec:\n    podSelector: {}\n`
    const files = withFiles([], { 'list.yaml': `apiVersion: v1\nkind: List\nitems:\n${item('a')}${item('b')}` })
    assert.match(hoverIn(files, 'list.yaml', SELECTOR), /^Selects every pod/)
  })

  test('starts with the selected target', () =>
    assert.deepEqual(listSections(hoverIn(OVERLAYS, POLICY, SELECTOR, { preferredTarget: 'prod' })), ['prod', 'dev']))

  test('only names the overlays after the third', () => {
    const overlays = ['x', 'y'].map(name => [`${name}/kustomization.yaml`, `namespace: ${name}\nresources: [../base]`])
    const markdown = hoverIn(withFiles(OVERLAYS, Object.fromEntries(overlays)), POLICY, SELECTOR)
    assert.deepEqual(listSections(markdown), ['dev', 'prod', 'x'])
    assert.match(markdown, /It also differs in y\.$/)
  })

  test('gives a service account the user name with the prefix and the namespace', () => {
    const markdown = hoverIn(OVERLAYS, 'base/access.yaml', 'ServiceAccount\n    name: t|ill')
    assert.deepEqual(markdown.match(/system:serviceaccount:[\w:-]+/g), [
      'system:serviceaccount:trial:dev-till',
      'system:serviceaccount:market:till',
    ])
  })

  test('finds the role of a binding under its new name', () =>
    assert.match(
      hoverIn(OVERLAYS, 'base/access.yaml', 'Role\n  name: pr|ices'),
      /\*\*Role trial\/dev-prices\*\*\n\n- get on configmaps/,
    ))

  test('does not name a workload that is commented out', () => {
    const kustomization = 'namespace: trial\nresources:\n  - ../base\n  # - stock.yaml\n'
    const markdown = hoverIn(withFiles(OVERLAYS, { 'dev/kustomization.yaml': kustomization }), POLICY, SELECTOR)
    assert.match(markdown, /namespace trial\. In these files: no workload/)
  })

  test('says nothing about other objects between a key and the next build', () => {
    const { text, position } = cursorIn(markIn(textOf(OVERLAYS, POLICY), SELECTOR).replace('app: stock', 'app: till'))
    const hover = runSync(hoverAt(POLICY, parseStream(text), position, { snapshot: snapshotOfTexts(OVERLAYS) }))
    assert.match(hover?.markdown ?? '', /Selects pods with app=till/)
    assert.doesNotMatch(hover?.markdown ?? '', /In these files/)
  })
})

describe('a hover and a patch', () => {
  const REPLACED = withFiles(OVERLAYS, {
    'prod/kustomization.yaml': 'resources: [../base]\npatches: [{path: open.yaml, target: {kind: NetworkPolicy}}]\n',
    'prod/open.yaml': '- op: replace\n  path: /spec/podSelector\n  value:\n    matchLabels: {app: till}\n',
  })

  test('a merge patch is described as part of the patched object', () => {
    assert.match(hoverIn(OVERLAYS, 'prod/open.yaml', '- |podSelector'), /namespace market.*Deployment till/s)
    assert.match(hoverIn(OVERLAYS, 'prod/open.yaml', 'port: w|eb'), /port 7300 in Deployment market\/till/)
  })

  test('the value of a JSON patch is described at the place that it writes to', () =>
    assert.equal(
      hoverIn(REPLACED, 'prod/open.yaml', 'app: t|ill'),
      'The label app must be till. In these files: Deployment till.',
    ))

  test('an overlay that replaces the line has no section, and the other one is named', () =>
    assert.equal(
      hoverIn(REPLACED, POLICY, 'app: st|ock'),
      '**In dev**\n\nThe label app must be stock. In these files: Deployment dev-stock.',
    ))

  test('that also holds if one target applies both overlays', () =>
    assert.deepEqual(listSections(hoverIn(withFiles(REPLACED, APPLICATIONS), POLICY, 'app: st|ock')), [
      'argocd (NetworkPolicy trial/dev-stock)',
    ]))

  test('overlays that agree about a line are not named', () =>
    assert.match(hoverIn(REPLACED, 'base/access.yaml', 've|rbs'), /^(?!\*\*In ).*verb/s))
})

test('an inlay hint does not call a field missing that only the patch lacks', () => {
  const uri = 'prod/open.yaml'
  const range = { start: { line: 0, character: 0 }, end: { line: 20, character: 0 } }
  const listHints = (files: readonly SourceText[]) =>
    runSync(findInlayHints(uri, parseStream(textOf(OVERLAYS, uri)), range, { snapshot: snapshotOfTexts(files) }))
  assert.deepEqual(listHints(OVERLAYS), [])
  assert.equal(listHints(OVERLAYS.filter(file => file.uri === uri))[0]?.label, 'podSelector: all pods')
})

describe('a hover in a chart', () => {
  const TEMPLATE = 'app/templates/policy.yaml'
  const pod = (metadata: string) =>
    `apiVersion: v1\nkind: Pod\nmetadata: {${metadata}, labels: {app: stock}}\nspec: {containers: [{name: a, image: a}]}\n`
  const CHART = withFiles([], {
    'app/Chart.yaml': 'apiVersion: v2\nname: app\nversion: 1.0.0\n',
    'app/values.yaml': 'isolate: true\n',
    'app/templates/pod.yaml': pod('name: "{{ .Release.Name }}-stock"'),
    'app/templates/test.yaml': pod('name: probe, annotations: {helm.sh/hook: test}'),
    [TEMPLATE]: `{{- if .Values.isolate }}\n${textOf(OVERLAYS, POLICY)}{{- end }}\n`,
  })

  test('does not name the pods of `helm test`', () =>
    assert.match(hoverIn(CHART, TEMPLATE, SELECTOR), /In these files: Pod app-stock\./))

  test('describes a disabled template as if it were on', () =>
    assert.match(
      hoverIn(withFiles(CHART, { 'app/values.yaml': 'isolate: false\n' }), TEMPLATE, SELECTOR),
      /In these files: Pod app-stock\./,
    ))

  test('says nothing about other objects if it cannot wait for the chart', () => {
    const markdown = hoverIn(CHART, TEMPLATE, SELECTOR, { skipsCharts: true })
    assert.match(markdown, /Selects pods with app=stock/)
    assert.doesNotMatch(markdown, /In these files/)
  })
})

describe('completion in a base', () => {
  const text = textOf(OVERLAYS, POLICY)

  test('offers the labels of the workloads that its overlays build', () =>
    assert.deepEqual(completeIn(OVERLAYS, POLICY, text.replace('app: stock', 'app: |')), ['stock', 'till']))

  test('offers a label that only kustomize adds', () => {
    const kustomization = 'resources: [../base]\nlabels: [{pairs: {tier: gold}, includeTemplates: true}]\n'
    const files = withFiles(OVERLAYS, { 'prod/kustomization.yaml': kustomization })
    assert.deepEqual(completeIn(files, POLICY, text.replace('app: stock', 'tier: |')), ['gold'])
  })

  test('offers the ports of the selected workload first', () =>
    assert.deepEqual(completeIn(OVERLAYS, POLICY, `${text}      ports:\n        - port: |`).slice(0, 2), [
      '7400',
      'web',
    ]))

  test('offers an account in the namespace of its file, from which kustomize moves both', () => {
    const uri = 'base/access.yaml'
    const access = textOf(OVERLAYS, uri).replace('  name: till\n', '  name: till\n  namespace: system\n')
    const typed = access.replace('    name: till', '    name: |\n    namespace: system')
    const files = withFiles(OVERLAYS, { [uri]: typed.replace('|', '') }).filter(file => !file.uri.startsWith('dev/'))
    assert.deepEqual(completeIn(files, uri, typed), ['till', 'default'])
  })

  test('offers a role as it is written, because kustomize adds the prefix', () => {
    const uri = 'base/access.yaml'
    const labels = completeIn(OVERLAYS, uri, textOf(OVERLAYS, uri).replace('Role\n  name: prices', 'Role\n  name: |'))
    assert.deepEqual(labels, ['prices'])
  })
})
