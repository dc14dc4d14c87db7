import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { openWorkspace, type TargetDefinition } from '../../../server/src/index.ts'
import { denyAll, workload } from '../../support/allow-manifests.ts'
import { pack, type Texts } from '../../support/helm/charts.ts'
import { type Files, sourcesOf } from '../diff/project.ts'

const LIST_JOBS = 'list jobs.batch -n news --as system:serviceaccount:news:blog-web'

/** The files that the first exact edit writes, and whether any edit has objects to apply. */
function firstEdit(files: Files, request = LIST_JOBS, target?: TargetDefinition) {
  const { edits } = openWorkspace(sourcesOf(files), { targets: target && [target] }).allow(request, {
    exact: true,
  })
  assert.ok(edits[0])
  const texts = Object.fromEntries(edits[0].files.map(({ uri, text }) => [uri.replace('file:///project/', ''), text]))
  return { texts, paths: Object.keys(texts), isPrinted: edits.some(one => one.objects) }
}

const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1'
const PODS = '- apiGroups: [""]\n  resources: [pods]\n  verbs: [get]\n'
const JOBS = '- apiGroups: [batch]\n  resources: [jobs]\n  verbs: [list]\n'
const account = (name: string) => `apiVersion: v1\nkind: ServiceAccount\nmetadata:\n  name: ${name}\n`
const role = (rules: string) => `${RBAC}\nkind: Role\nmetadata:\n  name: web\nrules:\n${rules}`
const binding = (name: string, roleRef = '{kind: Role, name: web}') =>
  `${RBAC}\nkind: RoleBinding\nmetadata:\n  name: web\nroleRef: ${roleRef}\nsubjects:\n- kind: ServiceAccount\n  name: ${name}\n`
const VIEW = '{kind: ClusterRole, name: system:basic-user}'

describe('in a chart', () => {
  const NAME = '{{ include "name" . }}'
  const chart = (rbac: string, values = '', folder = 'chart'): Files => ({
    [`${folder}/Chart.yaml`]: 'apiVersion: v2\nname: blog\nversion: 1.0.0\n',
    [`${folder}/values.yaml`]: `create: true\nmore: true\n${values}`,
    [`${folder}/templates/_name.tpl`]: '{{- define "name" }}{{ .Release.Name }}-web{{ end }}',
    [`${folder}/templates/account.yaml`]: account(NAME),
    [`${folder}/templates/rbac.yaml`]: rbac,
  })
  const withRules = (rules: string) => `{{- if .Values.create }}\n${role(rules)}---\n${binding(NAME)}{{- end }}\n`
  const helm = { helm: 'file:///project/chart', release: 'blog', namespace: 'news' }
  const written = (files: Files, request = LIST_JOBS) => firstEdit(files, request, helm).texts
  const optional = (rules: string) => `{{- if .Values.more }}\n${rules}{{- end }}\n`

  it.each([
    ['after the condition of the last item', PODS + optional(PODS)],
    ['after a condition in the last item', PODS + optional('  resourceNames: [a]\n')],
    [
      'and leaves an item with a conditional part alone',
      JOBS.replace('list', 'get').replace('jobs', 'jobs{{ if not .Values.more }}, cronjobs{{ end }}'),
    ],
  ])('adds a rule %s', (_, rules) => {
    assert.deepEqual(written(chart(withRules(rules))), { 'chart/templates/rbac.yaml': withRules(rules + JOBS) })
  })

  it('keeps a new rule inside the condition of the rule for the same resource', () => {
    const conditional = JOBS.replace('list', 'get').replace('jobs', 'jobs, cronjobs')
    assert.deepEqual(written(chart(withRules(optional(conditional) + PODS))), {
      'chart/templates/rbac.yaml': withRules(optional(conditional + JOBS) + PODS),
    })
  })

  it('widens an item without logic next to one with logic', () => {
    const rules = (verbs: string) => withRules(optional(PODS) + JOBS.replace('list', verbs) + optional(PODS))
    assert.deepEqual(written(chart(rules('get'))), { 'chart/templates/rbac.yaml': rules('get, list') })
  })

  it('does not add a peer to a rule with a conditional port', () => {
    const rule =
      '  - from:\n    - podSelector: {matchLabels: {app: a}}\n    ports:\n    - port: 8080\n{{- if not .Values.more }}\n    - port: 22\n{{- end }}\n'
    const policy = denyAll('db').replace('{}', '{matchLabels: {app: db}}')
    const files = chart(`${workload('web')}${workload('db')}${policy}  ingress:\n${rule}`)
    assert.ok(Object.values(written(files, 'news/web -> news/db 8080'))[0]?.includes(`${rule}  - from:`))
  })

  it('prints the policy for a caller of one installation', () => {
    const workspace = openWorkspace(sourcesOf(chart(workload('db') + workload('web') + denyAll('db'))))
    const editsFor = (source: string) => workspace.allow(`${source} -> default/db 8080`).edits
    const [printed] = editsFor('10.1.2.3')
    assert.match(printed?.objects ?? '', /10\.1\.2\.3/)
    assert.match(editsFor('ops/(app=probe)')[0]?.objects ?? '', /app: probe/)
    assert.equal(editsFor('kube-apiserver')[0]?.files.length, 1)
    assert.deepEqual(
      editsFor('web')
        .slice(0, 1)
        .map(({ objects, files }) => [objects, files.length]),
      [[undefined, 1]],
    )
  })

  it('says that an address in an egress rule of a template applies to all users', () => {
    const workspace = openWorkspace(sourcesOf(chart(workload('db') + denyAll('db').replace('Ingress', 'Egress'))))
    assert.match(workspace.allow('db -> 10.1.2.3 8080').edits[0]?.title ?? '', /fixed for every user of the chart/)
  })

  it('adds a template instead of changing all objects of a range', () => {
    const objects = `---\n${role(PODS)}---\n${binding('blog-web')}`
    const files = { ...chart(`{{- range list 1 }}\n${objects}{{- end }}\n`), 'chart/templates/account.yaml': '' }
    assert.deepEqual(Object.keys(written(files)), ['chart/templates/blog-web-jobs.yaml'])
  })

  it('copies a list to the values file that the user has named', () => {
    const files = { ...chart(withRules('{{ toYaml .Values.rules }}\n'), `rules:\n${PODS}`), 'prod.yaml': 'a: 1\n' }
    const { texts, paths } = firstEdit(files, LIST_JOBS, { ...helm, values: ['file:///project/prod.yaml'] })
    assert.deepEqual(paths, ['prod.yaml'])
    assert.match(texts['prod.yaml'] ?? '', /^a: 1\nrules:.*pods.*jobs/s)
  })

  it('says what an allowed request assumes', () => {
    const { notes = [] } = openWorkspace(sourcesOf(chart(withRules(JOBS)))).allow(LIST_JOBS)
    assert.match(notes.join(), /release blog/)
  })

  it('keeps CRLF, and the lack of a final newline', () => {
    const text = (rules: string) => `${binding(NAME)}---\n${role(rules)}`.trimEnd().replaceAll('\n', '\r\n')
    assert.deepEqual(written(chart(text(PODS))), { 'chart/templates/rbac.yaml': text(PODS + JOBS) })
  })

  it('adds a rule to the values if the list comes from there', () => {
    const files = chart(withRules('{{ toYaml .Values.rules }}\n'), `rules:\n${PODS}`)
    assert.deepEqual(Object.keys(written(files)), ['chart/values.yaml'])
  })

  it('adds objects inside the condition of the binding, for any release', () => {
    const files = chart(`{{- if .Values.create }}\n${binding(NAME, VIEW)}{{- end }}\n`)
    const edited = written(files)
    assert.doesNotMatch(Object.values(edited).join(), /blog|news/)
    assert.equal(edited['chart/templates/rbac.yaml']?.split(NAME).length, 3)
    const allowed = (set: string) =>
      openWorkspace(sourcesOf({ ...files, ...edited }), {
        targets: [{ ...helm, release: 'a', namespace: 'b', set: [set] }],
      }).allow('list jobs.batch -n b --as system:serviceaccount:b:a-web').isAllowed
    assert.deepEqual(['create=true', 'create=false'].map(allowed), [true, false])
  })

  it('tells the name of the release from that of the chart', () => {
    const pod = (name: string) =>
      `apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: ${name}\nspec:\n  selector:\n    matchLabels: &labels\n      app: {{ .Chart.Name }}-${name}\n      release: {{ .Release.Name }}\n  template:\n    metadata:\n      labels: *labels\n---\n`
    const policy =
      'apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata:\n  name: a\nspec:\n  podSelector: {}\n'
    const [text = ''] = Object.values(written(chart(pod('web') + pod('db') + policy), 'news/web -> news/db 80'))
    assert.match(text, /app: blog-web\n +release: \{\{ \.Release\.Name \}\}\n/)
  })

  it('does not edit a packaged chart', () => {
    const bytes = pack(chart(withRules(PODS), '', 'blog') as Texts)
    const files = [
      ...sourcesOf({ 'chart/Chart.yaml': 'apiVersion: v2\nname: site\nversion: 1.0.0\n' }),
      { uri: `${helm.helm}/charts/blog-1.0.0.tgz`, text: '', bytes },
    ]
    const { edits } = openWorkspace(files, { targets: [helm] }).allow(LIST_JOBS, { exact: true })
    assert.deepEqual(
      edits.map(({ files, objects }) => [files, objects !== undefined]),
      [[[], true]],
    )
  })

  it('does not edit the unpacked copy of a dependency', () => {
    const files = {
      'chart/Chart.yaml':
        'apiVersion: v2\nname: site\nversion: 1.0.0\ndependencies: [{name: blog, version: 1.0.0, repository: "https://example.com"}]\n',
      ...chart(withRules(PODS), '', 'chart/charts/blog'),
    }
    assert.deepEqual(firstEdit(files, LIST_JOBS, helm), { texts: {}, paths: [], isPrinted: true })
  })
})

describe('with kustomize', () => {
  const files = {
    'base/kustomization.yaml': 'resources: [rbac.yaml]\n',
    'base/rbac.yaml': [account('web'), role(PODS), binding('web')].join('---\n'),
    'prod/kustomization.yaml': 'namespace: news\nnamePrefix: blog-\nresources: [../base]\n',
  }

  it('edits a base that has no other overlay', () => {
    assert.deepEqual(firstEdit(files).paths, ['base/rbac.yaml'])
  })

  it('prefers the overlay if others were not read, and leaves the prefix to it', () => {
    const { texts, paths } = firstEdit(files, LIST_JOBS, { kustomize: 'file:///project/prod' })
    assert.deepEqual(paths, ['prod/web-jobs.yaml', 'prod/kustomization.yaml'])
    assert.match(texts['prod/web-jobs.yaml'] ?? '', /name: web-jobs/)
  })

  it('prefers the named overlay to a base in its folder', () => {
    const nested = { ...files, 'prod/kustomization.yaml': null, 'all/kustomization.yaml': 'resources: [base]\n' }
    const inner = { 'all/base/kustomization.yaml': 'resources: [a.yaml]\n', 'all/base/a.yaml': account('blog-web') }
    const { texts, paths } = firstEdit({ ...nested, ...inner }, LIST_JOBS, { kustomize: 'file:///project/all' })
    assert.deepEqual(paths, ['all/blog-web-jobs.yaml', 'all/kustomization.yaml'])
    assert.doesNotMatch(texts['all/blog-web-jobs.yaml'] ?? '', /^ {2}namespace: news\nrules/m)
  })

  it.each(['dev', 'prod'])('writes to %s if it has the subject or is chosen', name => {
    const overlays = ['dev', 'prod'].map(one => [
      `${one}/kustomization.yaml`,
      `namespace: ${one}\nresources: [../base]\n`,
    ])
    const workspace = openWorkspace(sourcesOf({ ...files, ...Object.fromEntries(overlays) }))
    for (const { edits } of [
      workspace.allow(`list nodes --as ${name}/web`),
      workspace.allow('list nodes --as alice', { target: name }),
    ])
      assert.equal(edits[0]?.files.at(-1)?.uri, `file:///project/${name}/kustomization.yaml`)
  })

  it('does not write the labels of an overlay', () => {
    const pod = (app: string) =>
      `apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: ${app}}\nspec:\n  selector: {matchLabels: {app: ${app}}}\n  template: {metadata: {labels: {app: ${app}}}}\n---\n`
    const policy = `apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: db}\nspec:\n  podSelector: {matchLabels: {app: db}}\n`
    const labeled = {
      ...files,
      'base/rbac.yaml': pod('web') + pod('db') + policy,
      'prod/kustomization.yaml': 'namespace: news\ncommonLabels: {env: prod}\nresources: [../base]\n',
    }
    const { texts, paths } = firstEdit(labeled, 'news/web -> news/db 80')
    assert.deepEqual(paths, ['base/rbac.yaml'])
    assert.doesNotMatch(texts['base/rbac.yaml'] ?? '', /prod/)
  })
})

describe('in other files', () => {
  const metadata = { name: 'web', namespace: 'news' }
  const header = { apiVersion: 'rbac.authorization.k8s.io/v1', metadata }
  const subjects = [{ kind: 'ServiceAccount', name: 'blog-web', namespace: 'news' }]
  const bound = (kind: string, name: string) => ({ ...header, kind: 'RoleBinding', roleRef: { kind, name }, subjects })
  const own = { ...header, kind: 'Role', rules: [{ apiGroups: [''], resources: ['pods'], verbs: ['get'] }] }
  const list = (...items: object[]) => JSON.stringify({ apiVersion: 'v1', kind: 'List', items }, null, 2)

  it('edits an item of a List, and JSON stays JSON', () => {
    const { texts, isPrinted } = firstEdit({ 'all.json': list(own, bound('Role', 'web')) })
    assert.deepEqual([JSON.parse(texts['all.json'] ?? '').items[0].rules.length, isPrinted], [2, false])
  })

  it('adds a file next to one that can have no further document', () => {
    const { texts } = firstEdit({ 'all.json': list(bound('ClusterRole', 'system:basic-user')) })
    assert.match(texts['blog-web-jobs.yaml'] ?? '', /^apiVersion: rbac/)
  })

  it('keeps another namespace out of a file that names none', () => {
    const files = { 'a.yaml': `${account('blog-web')}---\n${binding('blog-web', VIEW)}` }
    assert.deepEqual(firstEdit(files, LIST_JOBS.replace('-n news', '-n ops')).paths, ['blog-web-jobs.yaml'])
  })

  const ENTRY_POINTS = {
    Flux: 'apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: a, namespace: flux-system}\nspec: {path: ./apps, targetNamespace: news, sourceRef: {kind: GitRepository, name: flux-system}}\n',
    'Argo CD':
      'apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: a, namespace: argocd}\nspec: {source: {repoURL: https://example.com/a.git, path: apps}, destination: {namespace: news}}\n',
  }
  it('prints objects that Flux would move to another namespace, instead of using a file of another application', () => {
    const files = {
      'clusters/prod/apps.yaml': ENTRY_POINTS.Flux,
      'clusters/prod/ops.yaml': 'apiVersion: v1\nkind: Namespace\nmetadata:\n  name: ops\n',
      'apps/rbac.yaml': `${account('blog-web')}---\n${binding('blog-web', VIEW)}`,
    }
    assert.deepEqual(firstEdit(files, LIST_JOBS.replace('-n news', '-n ops')), {
      texts: {},
      paths: [],
      isPrinted: true,
    })
  })

  it.each(Object.entries(ENTRY_POINTS))('adds objects where %s finds them', (_, entry) => {
    const files = {
      'clusters/prod/apps.yaml': entry,
      'apps/rbac.yaml': `${account('blog-web')}---\n${binding('blog-web', VIEW)}`.trimEnd().replaceAll('\n', '\r\n'),
    }
    for (const listed of [null, 'resources: [rbac.yaml]\n']) {
      const { texts, paths, isPrinted } = firstEdit({ ...files, 'apps/kustomization.yaml': listed })
      assert.deepEqual([paths, isPrinted], [['apps/rbac.yaml'], false])
      assert.doesNotMatch(texts['apps/rbac.yaml'] ?? '', /[^\r]\n/)
    }
  })
})
