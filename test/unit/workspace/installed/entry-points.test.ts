// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are variables of Flux

import assert from 'node:assert/strict'
import { test } from 'vitest'
import { INPUT_LIMITS } from '../../../../server/src/base/limits.ts'
import { runSync } from '../../../../server/src/base/task.ts'
import { describeGap } from '../../../../server/src/cluster/gap.ts'
import { textOfField } from '../../../../server/src/objects/changed-tree.ts'
import { createReader } from '../../../../server/src/objects/struct-reader.ts'
import { fileOfText } from '../../../../server/src/workspace/files/source-file.ts'
import { createSnapshot, type SnapshotSettings } from '../../../../server/src/workspace/snapshot/snapshot.ts'
import { readObjectName } from '../../../../server/src/workspace/targets/resource.ts'
import { isEnabled, isEntryPoint, type Target } from '../../../../server/src/workspace/targets/target.ts'
import { displayText } from '../../../../server/src/yaml/placeholder.ts'
import { isThorough } from '../../../support/amount.ts'
import {
  applicationSet,
  argo,
  binding,
  CHART,
  data,
  type Files,
  flux,
  gitRepository,
  helmRelease,
  join,
  open,
  pod,
  policy,
  textsOf,
  URL,
} from './files.ts'

/** The entry points that are enabled, or all targets if there are none. */
function deployedIn(built: readonly Target[]): readonly Target[] {
  const entryPoints = built.filter(isEntryPoint).filter(isEnabled)
  return entryPoints.length > 0 ? entryPoints : built
}

const snapshotOf = (files: Files, settings?: SnapshotSettings) =>
  createSnapshot(
    textsOf(files).map(one => fileOfText(one)),
    settings,
  )

/** For each entry point: its bindings with their roles, and its gaps. */
function describe(files: Files, settings?: SnapshotSettings): string[] {
  const deployed = deployedIn(runSync(snapshotOf(files, settings).targets()).built)
  return deployed.flatMap(({ source, path, resources, gaps }) => {
    const bindings = resources.flatMap(({ object, optional }) => {
      const { namespace, name } = readObjectName(object)
      const role = displayText(createReader(object.root, []).struct('roleRef')?.text('name') ?? '')
      const isBinding = textOfField(object.root, 'kind') === 'RoleBinding' && optional === undefined
      return isBinding ? `${namespace}/${name}=${role}${object.changedBy === undefined ? '' : '?'}` : []
    })
    return source === 'entry point' ? `${path}: ${[...bindings, ...gaps.map(describeGap)].join(', ')}` : []
  })
}

const APP = { 'apps/web/binding.yaml': binding() }
const OVERLAY = { ...APP, 'apps/web/kustomization.yaml': 'namespace: own\nnamePrefix: own-\nresources: [binding.yaml]' }
const TO_EDIT = '{target: {kind: RoleBinding}, patch: "[{op: replace, path: /roleRef/name, value: edit}]"}'
const sync = (rest: string, files: Files = APP): Files => ({
  ...files,
  'home/sync.yaml': flux('web', './apps/web', rest),
})
const withRole = (role: string, rest: string, more = ''): Files => ({
  'apps/web/binding.yaml': binding('ada', role),
  'home/sync.yaml': join(flux('web', './apps/web', rest), more),
})
const FROM = 'postBuild: {substituteFrom: [{kind: ConfigMap, name: a}, {kind: Secret, name: b}]}'
const A = data('ConfigMap', 'a', 'data: {role: a}')
const release = (rest: string, more = '', chart = './charts/web'): Files => ({
  ...CHART,
  'home/sync.yaml': flux('apps', './apps'),
  'apps/web.yaml': join(helmRelease('web', 'shop', chart, rest), more),
})
const VALUES = data('ConfigMap', 'values', 'data: {values.yaml: "role: from", one: single}', 'shop')
const application = (source: string, files: Files = APP): Files => ({ ...files, 'home/web.yaml': argo('web', source) })
const TEAMS = {
  'teams/a/binding.yaml': binding(),
  'teams/b/binding.yaml': binding(),
  'teams/.c/binding.yaml': binding(),
}
const set = (...parts: Parameters<typeof applicationSet>): Files => ({
  ...TEAMS,
  'home/set.yaml': applicationSet(...parts),
})
const FOLDERS = `{git: {${URL}, directories: [{path: "teams/*"}]}}`
const cluster = (name: string, rest = '') => ({
  [`clusters/${name}/flux-system/sync.yaml`]: join(
    gitRepository('flux-system', 'ssh://git@example.com/cluster'),
    flux('flux-system', `./clusters/${name}`, rest),
  ),
  [`clusters/${name}/web.yaml`]: flux('web', './apps/web', `targetNamespace: ${name}`),
})

const OTHER = argo('other', '[{repoURL: "https://example.com/other.git", path: apps/web}]', 'namespace: other')
const generating = (generators: string, files: Files = {}): Files => ({
  ...release('valuesFrom: [{kind: ConfigMap, name: values}]'),
  'apps/kustomization.yaml': `namespace: shop\nresources: [web.yaml]\n${generators}`,
  ...files,
})
const FROM_FILE = 'configMapGenerator: [{name: values, files: [values.yaml=own.yaml]}]'

const CASES: [title: string, files: Files, ...expected: string[]][] = [
  [
    'Flux takes all YAML files below a folder without a kustomization, and a subfolder with one as a whole',
    sync('', {
      'apps/web/a/b/one.yml': binding('one'),
      'apps/web/c/kustomization.yaml': 'resources: [two.yaml]',
      'apps/web/c/two.yaml': binding('two'),
      'apps/web/c/d/three.yaml': binding('three'),
      'apps/web/four.json': binding('four'),
    }),
    'home: /two=view, /one=view',
  ],
  [
    '.sourceignore applies',
    sync('', {
      ...APP,
      'apps/web/old/a.yaml': binding('a'),
      'apps/web/old/b.yaml': binding('b'),
      '.sourceignore': 'old/\n!b.yaml',
    }),
    'home: /ada=view, /b=view',
  ],
  [
    'Namespace and prefix replace those of the kustomization',
    sync('targetNamespace: shop\nnamePrefix: a-\nnameSuffix: -z', OVERLAY),
    'home: shop/a-ada-z=view',
  ],
  [
    'A selector can exclude objects',
    sync(`patches: [${TO_EDIT.replace('kind: RoleBinding', 'labelSelector: "a!=b"')}]`, {
      'apps/web/all.yaml': join(binding('a', 'view', 'labels: {a: b}'), binding('b')),
    }),
    'home: /a=view, /b=edit',
  ],
  ['Patches are appended', sync(`patches: [${TO_EDIT}]`, OVERLAY), 'home: own/own-ada=edit'],
  [
    'Components are relative to the path',
    sync('components: [../edit]', { ...APP, 'apps/edit/kustomization.yaml': `kind: Component\npatches: [${TO_EDIT}]` }),
    'home: /ada=edit',
  ],
  [
    'Later sources of variables win',
    withRole('${role}', FROM.replace('Secret', 'ConfigMap'), join(A, data('ConfigMap', 'b', 'data: {role: b}'))),
    'home: /ada=b',
  ],
  [
    'The value from a Secret is unknown',
    withRole('${role}', FROM, join(A, data('Secret', 'b', 'data: {role: Yg==}'))),
    'home: /ada={{…}}',
  ],
  [
    '"substitute" wins over them',
    withRole('${role}', FROM.replace(']}', '], substitute: {role: own}}'), A),
    'home: /ada=own',
  ],
  [
    'Defaults, escapes and forms of Bash',
    withRole('${x:=d}${x}$${a}${a^^}${a:1:1}${a/b/x}${x:-${a}}', 'postBuild: {substitute: {a: abc}}'),
    'home: /ada=d{{…}}${a}ABCbaxcabc',
  ],
  [
    'If a source is missing, an undefined variable is unknown or has its default',
    withRole('${role}-${x:=d}-${y}', FROM, A),
    'home: /ada=a-d-{{…}}',
  ],
  [
    'Or encrypted',
    withRole('${role}-${x}', FROM, join(A, data('Secret', 'b', 'stringData: {role: "ENC[AES256_GCM,data:x]"}'))),
    'home: /ada={{…}}-{{…}}',
  ],
  ['Without any variable, not even a default is taken', withRole('${role:=view}', ''), 'home: /ada={{…}}'],
  [
    'An annotation switches substitution off',
    sync('postBuild: {substitute: {a: b}}', {
      'apps/web/binding.yaml': binding(
        'ada',
        '${a}',
        'annotations: {kustomize.toolkit.fluxcd.io/substitute: disabled}',
      ),
    }),
    'home: /ada=${a}',
  ],
  [
    'Variables can come from a later Kustomization',
    {
      ...withRole('${role}', FROM, flux('settings', './settings')),
      'settings/a.yaml': join(A, data('Secret', 'b', 'data: {}')),
    },
    'home: /ada=a',
  ],
  [
    'Children inherit nothing, but a parent can patch them',
    {
      ...APP,
      'home/sync.yaml': flux(
        'all',
        './all',
        'namePrefix: x-\npatches: [{target: {kind: Kustomization}, patch: "[{op: add, path: /spec/targetNamespace, value: shop}]"}]',
      ),
      'all/web.yaml': flux('web', './apps/web'),
    },
    'home: shop/ada=view',
  ],
  [
    'An unknown change of a Kustomization is one of its objects',
    {
      ...sync(''),
      'home/kustomization.yaml':
        'resources: [sync.yaml]\nreplacements: [{targets: [{select: {kind: Kustomization}, fieldPaths: [spec.targetNamespace]}]}]',
    },
    'home: /ada=view?, the changes that home makes to Kustomization flux-system/web (not evaluated)',
  ],
  [
    '"kubeConfig" means another cluster',
    {
      ...APP,
      'home/sync.yaml': join(
        flux('a', './apps/web', 'targetNamespace: a'),
        flux('b', './apps/web', 'kubeConfig: {secretRef: {name: edge}}'),
      ),
    },
    'home: a/ada=view',
    'home@edge: /ada=view',
  ],

  ['A HelmRelease has its own name and namespace', release(''), 'home: shop/web=default'],
  ['Or those of its target', release('targetNamespace: blog'), 'home: blog/blog-web=default'],
  [
    '"valuesFiles" replace values.yaml',
    { ...release('releaseName: r', '', './charts/web, valuesFiles: [other.yaml]'), 'other.yaml': 'role: other' },
    'home: shop/r=other',
  ],
  [
    '"valuesFrom" wins over the chart',
    release('valuesFrom: [{kind: ConfigMap, name: values}]', VALUES),
    'home: shop/web=from',
  ],
  [
    '"values" win over it',
    release('valuesFrom: [{kind: ConfigMap, name: values}]\nvalues: {role: own}', VALUES),
    'home: shop/web=own',
  ],
  [
    '"targetPath" wins over them',
    release(
      'valuesFrom: [{kind: ConfigMap, name: values, valuesKey: one, targetPath: role}]\nvalues: {role: own}',
      VALUES,
    ),
    'home: shop/web=single',
  ],
  [
    'Missing values can change any object',
    release('valuesFrom: [{kind: Secret, name: values}]'),
    'home: shop/web=default?, the values of HelmRelease shop/web (unknown: Secret shop/values)',
  ],
  [
    '"postRenderers" are patches',
    release(`postRenderers: [{kustomize: {patches: [${TO_EDIT}]}}]`),
    'home: shop/web=edit',
  ],
  [
    'A chart of a HelmRepository is a gap',
    release('', '', 'web'),
    'home: the chart of HelmRelease shop/web (not in these files)',
  ],

  [
    'The namespace of an Application only fills in',
    application('path: apps/web', { 'apps/web/a.json': join(binding('a'), binding('b', 'view', 'namespace: own')) }),
    'home: shop/a=view, own/b=view',
  ],
  ['Argo CD only enters subfolders on request', application('path: apps'), 'home: '],
  [
    'In "include" and "exclude", "*" also matches "/"',
    application('path: apps, directory: {recurse: true, include: "*.yaml", exclude: "{*old*,x}"}', {
      ...APP,
      'apps/a/old/a.yaml': binding('a'),
      'apps/b.yml': binding('b'),
    }),
    'home: shop/ada=view',
  ],
  [
    'Argo CD edits a kustomization',
    application(`path: apps/web, kustomize: {namePrefix: a-, namespace: blog, patches: [${TO_EDIT}]}`, OVERLAY),
    'home: blog/a-ada=edit',
  ],
  [
    'The release is named like the Application',
    application('path: charts/web, helm: {valueFiles: [b.yaml]}', { ...CHART, 'charts/web/b.yaml': 'role: b' }),
    'home: shop/web=b',
  ],
  [
    '"valuesObject" replaces "values"',
    application('path: charts/web, helm: {releaseName: r, values: "role: a", valuesObject: {role: b}}', CHART),
    'home: shop/r=b',
  ],
  [
    '"parameters" win over them',
    application('path: charts/web, helm: {values: "role: a", parameters: [{name: role, value: "b,c"}]}', CHART),
    'home: shop/web=b,c',
  ],
  [
    '"$ref" names another source, and the last source wins',
    application(
      `[{${URL}, path: apps/web}, {${URL}, path: charts/web, helm: {releaseName: ada, valueFiles: [$top/b.yaml]}}, {${URL}, ref: top}]`,
      { ...APP, ...CHART, 'b.yaml': 'role: b' },
    ),
    'home: shop/ada=b',
  ],
  [
    'A chart and a plugin are gaps',
    application(`[{${URL}, path: apps/web}, {repoURL: example.org, chart: db}, {${URL}, path: apps, plugin: {}}]`),
    'home: shop/ada=view, the chart of Application web (not downloaded), the objects of Application web (not evaluated: its plugin)',
  ],
  [
    'A URL with many paths that exist is this repository, even if the one path of another contains its object',
    {
      ...Object.fromEntries([...'abcd'].map(name => [`apps/${name}/binding.yaml`, binding(name)])),
      'home/all.yaml': join(
        ...[...'abcd'].map(name => argo(name, `path: apps/${name}`)),
        argo('team', '[{repoURL: "https://example.com/team.git", path: home}]'),
      ),
    },
    'home: shop/a=view, shop/b=view, shop/c=view, shop/d=view, the objects of Application team (the source is not in these files: it seems to be another repository)',
  ],
  [
    'Without a proof, only the URL with the most paths is this repository',
    { ...APP, 'root.yaml': argo('root', 'path: home'), 'home/all.yaml': join(argo('web', 'path: apps/web'), OTHER) },
    'root.yaml: shop/ada=view, the objects of Application other (the source is not in these files: it seems to be another repository)',
  ],
  ['In a tie, none is', { ...APP, 'home/all.yaml': join(argo('web', 'path: apps/web'), OTHER) }],
  [
    'The parameters of .argocd-source files replace those of the Application',
    application('path: charts/web, helm: {parameters: [{name: role, value: a}]}', {
      ...CHART,
      'charts/web/.argocd-source.yaml': 'helm: {parameters: [{name: role, value: b}]}',
      'charts/web/.argocd-source-web.yaml': 'helm: {parameters: [{name: role, value: c}]}',
      'charts/web/.argocd-source-other.yaml': 'helm: {releaseName: d}',
    }),
    'home: shop/web=c',
  ],
  [
    'Their other settings are a gap',
    application('path: apps/web', { ...OVERLAY, 'apps/web/.argocd-source.yaml': 'kustomize: {namespace: a}' }),
    'home: the objects of Application web (not evaluated: the settings in .argocd-source.yaml)',
  ],
  [
    'Values can come from a generator',
    generating(`${FROM_FILE}\ngeneratorOptions: {disableNameSuffixHash: true}`, { 'apps/own.yaml': 'role: own' }),
    'home: shop/web=own',
  ],
  [
    'Also with a hash and a prefix',
    generating(`${FROM_FILE}\nnamePrefix: a-\nconfigurations: [names.yaml]`, {
      'apps/own.yaml': 'role: own',
      'apps/names.yaml':
        'nameReference: [{kind: ConfigMap, fieldSpecs: [{kind: HelmRelease, path: spec/valuesFrom/name}]}]',
    }),
    'home: shop/a-web=own',
  ],
  [
    'They are unknown if its file is missing',
    generating(FROM_FILE),
    'home: shop/web=default?, the values of HelmRelease shop/web (unknown: ConfigMap shop/values)',
  ],
  [
    'Variables can come from merged literals and envs',
    {
      ...withRole('${a}${b}${c}', 'postBuild: {substituteFrom: [{kind: ConfigMap, name: a}]}'),
      'base/kustomization.yaml': 'configMapGenerator: [{name: a, literals: [a=1, \'b="2"\', c=old]}]',
      'home/kustomization.yaml':
        'namespace: flux-system\nresources: [sync.yaml, ../base]\nconfigMapGenerator: [{name: a, behavior: merge, envs: [a.env]}]',
      'home/a.env': '# c=comment\nc=x\n',
    },
    'home: /ada=12x',
  ],
  [
    'Each destination is a cluster',
    {
      ...APP,
      'home/web.yaml': join(
        argo('a', 'path: apps/web', 'name: dev, namespace: a'),
        argo('b', 'path: apps/web', 'server: "https://prod", namespace: b'),
      ),
    },
    'home@dev: a/ada=view',
    'home@prod: b/ada=view',
  ],

  [
    'An ApplicationSet skips folders with a dot',
    set(FOLDERS, '{{path.basename}}', '{{ path }}'),
    'home: a/ada=view, b/ada=view',
  ],
  [
    '"exclude" wins in any order',
    set(FOLDERS.replace('[{', '[{path: teams/a, exclude: true}, {'), '{{path[1]}}', '{{path}}'),
    'home: b/ada=view',
  ],
  [
    'Go templates',
    set(FOLDERS, '{{ index .path.segments 1 | printf "x-%s" }}', '{{.path.path}}', 'goTemplate: true'),
    'home: x-a/ada=view, x-b/ada=view',
  ],
  [
    'A matrix',
    set(
      `{matrix: {generators: [{list: {elements: [{env: x}, {env: z}]}}, ${FOLDERS}]}}`,
      '{{env}}{{path.basename}}',
      '{{path}}',
    ),
    'home: xa/ada=view, xb/ada=view, za/ada=view, zb/ada=view',
  ],
  [
    'Files with parameters',
    {
      ...set(`{git: {${URL}, files: [{path: "teams/**/team.json"}]}}`, '{{team.name}}', '{{path}}'),
      'teams/a/team.json': '{"team": {"name": "x"}}',
    },
    'home: x/ada=view',
  ],
  [
    'Other generators are gaps',
    set(`${FOLDERS}, {pullRequest: {}}`, '{{path.basename}}', '{{path}}'),
    'home: a/ada=view, b/ada=view, the objects of ApplicationSet teams (not evaluated: the generator "pullRequest" cannot be computed from these files)',
  ],

  [
    'A cluster is the folder that reaches itself',
    { ...APP, ...cluster('dev'), ...cluster('prod') },
    'clusters/dev: dev/ada=view',
    'clusters/prod: prod/ada=view',
  ],
  [
    'Its patches apply to the Kustomizations next to it',
    {
      ...APP,
      'home/all.yaml': join(
        flux('web', './apps/web'),
        flux(
          'home',
          './home',
          'patches: [{target: {name: web}, patch: "[{op: add, path: /spec/targetNamespace, value: shop}]"}]',
        ),
      ),
    },
    'home: shop/ada=view',
  ],
  [
    'What it does not reach is not deployed',
    { ...APP, ...cluster('dev'), 'old/web.yaml': flux('old', './apps/web') },
    'clusters/dev: dev/ada=view',
  ],
  [
    'An Application that only applies itself hides no other',
    { ...application('path: apps/web'), 'own/all.yaml': join(argo('own', 'path: own'), binding('own')) },
    'own: shop/ada=view, shop/own=view',
  ],
  [
    'A folder next to a cluster is one, even if it does not reach itself',
    { ...APP, ...cluster('dev'), 'clusters/prod/web.yaml': flux('web', './apps/web') },
    'clusters/dev: dev/ada=view',
    'clusters/prod: /ada=view',
  ],
  [
    'Once one URL is proved, the others are remote',
    {
      ...APP,
      ...cluster('dev'),
      'clusters/dev/other.yaml': join(
        gitRepository('other', 'https://example.com/other'),
        flux('other', './apps/web', '', 'other'),
        gitRepository('same', 'https://example.com/cluster.git'),
        flux('same', './apps/web', '', 'same'),
      ),
    },
    'clusters/dev: dev/ada=view, /ada=view, the objects of Kustomization flux-system/other (the source is not in these files: it seems to be another repository)',
  ],
  [
    'The root is a folder above the object',
    { 'a/b/apps/web/binding.yaml': binding(), 'a/b/home/sync.yaml': flux('web', './apps/web') },
    'a/b/home: /ada=view',
  ],
  [
    'An object whose paths are all elsewhere is not an entry point',
    { ...APP, 'home/sync.yaml': join(flux('a', './deploy'), flux('b', './')) },
  ],
  ['Nor is a template', { ...APP, 'home/web.yaml': argo('web', 'path: apps/web', 'namespace: {{ namespace }}') }],
  [
    'The search begins at the outermost kustomization',
    {
      ...APP,
      'base/web.yaml': flux('web', './apps/web'),
      'base/kustomization.yaml': 'resources: [web.yaml]',
      'prod/kustomization.yaml':
        'resources: [../base]\npatches: [{target: {name: web}, patch: "[{op: add, path: /spec/targetNamespace, value: shop}]"}]',
    },
    'prod: shop/ada=view',
  ],
  [
    'Entry points that define no common object share a cluster',
    {
      ...APP,
      'db/binding.yaml': binding('db'),
      'c/dev/web/a.yaml': flux('web', './apps/web'),
      'c/prod/web/a.yaml': flux('web', './apps/web'),
      'c/prod/db/a.yaml': flux('db', './db'),
    },
    'c/dev/web: /ada=view',
    'c/prod: /db=view, /ada=view',
  ],
  [
    'A file that only a comment names is not a second cluster',
    {
      ...sync(''),
      'home/kustomization.yaml': 'resources:\n- sync.yaml\n# - ../old/sync.yaml',
      'old/sync.yaml': flux('web', './apps/web', 'targetNamespace: old'),
    },
    'home: /ada=view',
  ],
  [
    'Kustomizations can apply each other',
    { ...APP, 'a/sync.yaml': flux('b', './b'), 'b/sync.yaml': join(flux('a', './a'), flux('web', './apps/web')) },
    'a: /ada=view',
  ],
]

for (const [title, files, ...expected] of CASES) test(title, () => assert.deepEqual(describe(files), expected))

test('An optional ConfigMap that is missing is assumed to be absent', () => {
  const [home] = open(release('valuesFrom: [{kind: ConfigMap, name: values, optional: true}]')).targets()
  assert.deepEqual([home?.gaps, home?.assumptions], [[], ['no optional ConfigMap shop/values']])
})

test('Unknown values only concern the answers that their release can change', () => {
  const workspace = open({
    ...release('valuesFrom: [{kind: Secret, name: values}]', join(pod('a', 'blog'), pod('b', 'blog'), pod('db'))),
    'charts/web/values.yaml': 'role: view',
    'charts/web/templates/policy.yaml': policy('all', 'ingress: [{}]'),
  })
  const depends = (request: string) => workspace.explain(request)[0]?.outcome.dependsOn.join()
  assert.deepEqual(['get pods -n blog --as bob', 'blog/a -> blog/b 80'].map(depends), ['', ''])
  assert.match(depends('get pods -n shop --as bob') ?? '', /^the values of HelmRelease/)
  for (const request of ['get pods -n shop --as ada', 'blog/a -> shop/db 80'])
    assert.match(depends(request) ?? '', /Secret shop\/values/)
})

test('A definition follows the entry point of a folder without a kustomization', () => {
  const files = { ...APP, ...cluster('dev'), ...cluster('prod') }
  assert.deepEqual(describe(files, { targets: [{ kustomize: 'clusters/prod/', name: 'live' }], only: 'selected' }), [
    'live: prod/ada=view',
  ])
})

test('Endless names end in a gap', () => {
  const endless = {
    'home/kustomization.yaml': 'resources: [sync.yaml]',
    'home/sync.yaml': flux('"a${v}"', './home', 'postBuild:\n  substitute:\n    v: x${v}'),
  }
  assert.match(describe(endless).join(), /too large: more than 50 levels of applications/)
})

test.runIf(isThorough)('Huge fan-out ends in a gap', () => {
  const many = (level: number) =>
    join(
      ...Array.from({ length: 30 }, (_, i) =>
        flux(`"\${v}${i}"`, `./level${level + 1}`, `postBuild: {substitute: {v: "\${v}${i}-"}}`),
      ),
    )
  assert.ok(30 ** 3 > INPUT_LIMITS.applications)
  const levels = {
    'level0/a.yaml': many(0),
    'level1/a.yaml': many(1),
    'level2/a.yaml': many(2),
    'level3/a.yaml': binding(),
  }
  assert.match(describe(levels).join(), /too large: more than 10,000 applications/)
  const list = `{list: {elements: [${'{a: b},'.repeat(1000)}]}}`
  const matrix = `{matrix: {generators: [${list}, ${list}]}}`
  assert.match(
    describe(set(`${FOLDERS}, ${matrix}`, '{{path.basename}}', '{{path}}')).join(),
    /too many to follow: more than 5,000,000 steps/,
  )
})

test('Values above the limit are unknown', () => {
  const half = 'x'.repeat(INPUT_LIMITS.substitutedLength / 2 + 1)
  assert.deepEqual(describe(withRole('${a}-${a}', `postBuild: {substitute: {a: ${half}}}`)), [
    `home: /ada=${half}-{{…}}`,
  ])
})

const placesOf = (
  steps: readonly { uri: string; range: { start: { line: number } }; steps?: typeof steps }[],
): string[] => steps.flatMap(({ uri, range, steps = [] }) => [`${uri}:${range.start.line + 1}`, ...placesOf(steps)])

test('A port becomes a number, and its place is still in the file', () => {
  const files = sync('postBuild: {substitute: {port: "5432"}}', {
    'apps/web/all.yaml': join(policy('db', 'ingress:\n- ports:\n  - port: "${port}"'), pod('db'), pod('web')),
  })
  const [answer] = open(files).explain('shop/web -> shop/db 5432')
  assert.match(answer?.verdict ?? '', /^Allowed/)
  assert.deepEqual([answer?.outcome.dependsOn, answer?.targets, answer?.assumptions], [[], ['home'], []])
  assert.ok(placesOf(answer?.trace ?? []).includes('apps/web/all.yaml:7'))
  assert.match(open(files).explain('shop/web -> shop/db 80')[0]?.verdict ?? '', /^Denied: .*[Ii]ngress/)
})

test('A problem of a patch or of values is reported where they are written', () => {
  const problemsIn = (files: Files) =>
    open(files)
      .check()
      .map(({ uri, range, rule }) => `${uri}:${range.start.line + 1} ${rule}`)
  const patch = 'patches:\n- target: {name: db}\n  patch: "[{op: add, path: /spec/policyTypes, value: [In]}]"'
  assert.deepEqual(problemsIn(sync(patch, { 'apps/web/db.yaml': policy('db', '') })), [
    'home/sync.yaml:8 apiserver/not-supported',
  ])
  const template = {
    'charts/web/templates/binding.yaml': policy('db', 'policyTypes: {{- toYaml .Values.types | nindent 4 }}'),
  }
  assert.deepEqual(problemsIn({ ...release('values:\n  types:\n  - In'), ...template }), [
    'apps/web.yaml:8 apiserver/not-supported',
  ])
  assert.deepEqual(problemsIn(generating(FROM_FILE, { ...template, 'apps/own.yaml': 'types:\n- In' })), [
    'apps/own.yaml:2 apiserver/not-supported',
  ])
  const renderer = `[{kustomize: {patches: [{target: {name: db}, patch: '[{op: add, path: /spec/policyTypes, value: [In]}]'}]}}]`
  const patched = `patches:\n- target: {name: web}\n  patch: "[{op: add, path: /spec/postRenderers, value: ${renderer}}]"`
  assert.deepEqual(problemsIn(generating(patched, { ...release('values: {types: [Ingress]}'), ...template })), [
    'apps/kustomization.yaml:4 apiserver/not-supported',
  ])
})

test('What no entry point reaches is a target of its own, and is the first row if it is open', () => {
  const workspace = open({ ...release(''), 'old/binding.yaml': binding('old', 'edit', 'namespace: blog') })
  assert.deepEqual(
    workspace.targets().map(({ name, source }) => `${name}: ${source}`),
    ['home: entry point', 'old/binding.yaml: files'],
  )
  const verdicts = [{}, { openFile: 'old/binding.yaml' }, { target: 'old/binding.yaml' }].map(options => {
    const [answer] = workspace.explain('get pods -n blog --as ada', options)
    return answer?.table?.map(({ word }) => word) ?? answer?.word
  })
  assert.deepEqual(verdicts, [['Denied', 'Allowed'], ['Allowed', 'Denied'], 'Allowed'])
})

test('An edit builds and renders nothing that it does not touch', () => {
  const before = snapshotOf({
    ...release(''),
    'home/more.yaml': join(flux('a', './a', 'targetNamespace: a'), argo('b', 'path: b')),
    'a/one.yaml': binding('one'),
    'a/two.yaml': binding('two'),
    'b/binding.yaml': binding(),
  })
  const objectsOf = (snapshot: typeof before) =>
    deployedIn(runSync(snapshot.targets()).built).flatMap(({ resources }) => resources.map(({ object }) => object))
  const known = new Set(objectsOf(before))
  const after = before.withFiles([['a/one.yaml', fileOfText({ uri: 'a/one.yaml', text: binding('renamed') })]])
  assert.deepEqual(
    objectsOf(after).flatMap(one => (known.has(one) ? [] : readObjectName(one).name)),
    ['renamed'],
  )
})

test('The files can have URIs, and be of several repositories', () => {
  const below = (top: string, files: Files) => Object.entries(files).map(([path, text]) => [`${top}/${path}`, text])
  const files = [
    ...below('file:///a%20b', { ...APP, ...cluster('dev') }),
    ...below('file:///c', application('path: apps/web')),
  ]
  assert.deepEqual(describe(Object.fromEntries(files)), [
    'file:///a b/clusters/dev: dev/ada=view',
    'file:///c/home: shop/ada=view',
  ])
})

test('Editor features get the namespace that Flux sets', () => {
  const namespaceWith = (rest: string) =>
    snapshotOf(sync(rest, OVERLAY)).findKustomizeUse('apps/web/binding.yaml')?.namespace
  assert.deepEqual(['', 'targetNamespace: shop'].map(namespaceWith), ['own', 'shop'])
})
