/** Helmfiles that install the chart "shop". The cluster tests check the expected releases against the real helmfile. */

export interface HelmfileCase {
  title: string
  /** The first file is the root. */
  files: Record<string, string>
  environment?: string
  /** The values of each release, by "NAMESPACE/NAME". */
  releases: Record<string, object>
}

const shop = (fields = '', name = 'web') => `{name: ${name}, chart: ./shop, ${fields}}`
const PRINTS_STATE = `releases: [${shop('values: [{{ toJson .Values }}]')}]\n`

export const HELMFILE_CASES: readonly HelmfileCase[] = [
  {
    title: 'the order of values',
    files: {
      'helmfile.yaml': `releases:
- name: web
  namespace: prod
  chart: shop
  setString: [{name: e, value: 5}]
  set: [{name: d, value: 4}, {name: e, value: 4}]
  values: [a.yaml, {c: 3, d: 3, list: [3]}]
  valuesTemplate: [{a: "{{ .Release.Name }}", b: 1}]
`,
      'a.yaml': 'b: 2\nc: 2\nlist: [1, 2]\n',
    },
    releases: { 'prod/web': { a: 'web', b: 2, c: 3, d: 4, e: '5', list: [3] } },
  },
  {
    title: 'the forms of set',
    files: {
      'helmfile.yaml': `releases:
- name: web
  chart: ./shop
  set:
  - {name: 'a\\.b', value: "x,y"}
  - {name: "list[0].on", value: true}
  - {name: items, values: [1, "b,c"]}
  - {name: version, value: 1.10}
  - {name: empty, value: ""}
  - {name: both, value: a, file: a.txt}
`,
      'a.txt': 'b',
    },
    releases: {
      'default/web': { 'a.b': 'x,y', list: [{ on: true }], items: [1, 'b,c'], version: '1.10', both: 'a' },
    },
  },
  {
    title: '"yes" is only a boolean in the files that Helm parses',
    files: {
      'helmfile.yaml': `releases: [${shop('values: [{a: yes}, b.yaml, c.yaml.gotmpl]')}]`,
      'b.yaml': 'b: yes',
      'c.yaml.gotmpl': 'c: yes',
    },
    releases: { 'default/web': { a: 'yes', b: true, c: true } },
  },
  {
    title: 'state values, and those of an environment',
    environment: 'prod',
    files: {
      'helmfile.yaml.gotmpl': `values: [{a: 1, b: 1, map: {x: 1}}]
environments:
  dev: {}
  prod: {values: [env/*.yaml, e.yaml.gotmpl, {map: {y: 2}}]}
---
${PRINTS_STATE}`,
      'env/a.yaml': 'b: 2\nc: 2',
      'env/b.yaml': 'c: 3',
      'e.yaml.gotmpl': 'name: {{ .Environment.Name }}\nseen: {{ .Values | get "c" "none" }}',
    },
    releases: { 'default/web': { a: 1, b: 2, c: 3, map: { x: 1, y: 2 }, name: 'prod', seen: 'none' } },
  },
  {
    title: 'bases add to lists, with the paths of the including file',
    files: {
      'helmfile.yaml.gotmpl': `bases: [base/a.yaml, base/b.yaml.gotmpl]\n---\n${PRINTS_STATE}`,
      'base/a.yaml': 'environments: {default: {values: [a.yaml]}}',
      'base/b.yaml.gotmpl': 'environments: {default: {values: [{b: {{ .Values | get "a" "none" }} }]}}',
      'a.yaml': 'a: 1\nb: 1',
    },
    releases: { 'default/web': { a: 1, b: 'none' } },
  },
  {
    title: 'a later part sees the earlier values in its bases and values files',
    files: {
      'helmfile.yaml.gotmpl': `values: [{d: 1}]
environments: {default: {values: [{a: 1}]}}
---
environments: {default: {values: [e.yaml.gotmpl]}}
---
bases: [base.yaml.gotmpl]
`,
      'e.yaml.gotmpl': 'seesA: {{ .Values | get "a" "no!" }}\nseesD: {{ .Values | get "d" "no!" }}',
      'base.yaml.gotmpl': PRINTS_STATE,
    },
    releases: { 'default/web': { a: 1, d: 1, seesA: 1, seesD: 1 } },
  },
  {
    title: 'a later part replaces the releases',
    files: { 'helmfile.yaml': `releases: [${shop('', 'old')}]\n---\nreleases: [${shop()}]` },
    releases: { 'default/web': {} },
  },
  {
    title: 'a base adds releases',
    files: {
      'helmfile.yaml': `bases: [base.yaml]\nreleases: [${shop()}]`,
      'base.yaml': `releases: [${shop('', 'db')}]`,
    },
    releases: { 'default/db': {}, 'default/web': {} },
  },
  {
    title: 'child helmfiles with values',
    environment: 'prod',
    files: {
      'helmfile.yaml': `environments: {prod: {values: [{hidden: 1}]}}
---
helmfiles:
- {path: apps/*/helmfile.yaml.gotmpl, values: [{b: 2}]}
- skipped.yaml
`,
      'apps/a/helmfile.yaml.gotmpl': `environments: {prod: {values: [{a: 1, b: 1}]}}
---
releases: [{name: web, chart: ../../shop, values: [{{ toJson .Values }}]}]`,
      'apps/b/helmfile.yaml.gotmpl': 'releases: [{name: undeclared, chart: ../../shop}]',
      'apps/c/helmfile.yaml.gotmpl': 'environments: {dev: {}}\n---\nreleases: [{name: dev, chart: ../../shop}]',
      'skipped.yaml': `releases: [${shop('', 'skipped')}]`,
    },
    releases: { 'default/web': { a: 1, b: 2 }, 'default/undeclared': {} },
  },
  {
    title: 'anchors, inherit and release templates',
    files: {
      'helmfile.yaml': `templates:
  common: &common
    chart: ./shop
    namespace: "{{ .Release.Name }}-ns"
    missingFileHandler: Warn
    values: ["{{ .Release.Namespace }}.yaml", missing.yaml]
  extra: {values: [{b: 1}], set: [{name: c, value: 1}]}
releases:
- {<<: *common, name: web}
- {name: own, namespace: own, <<: *common}
- {name: db, inherit: [{template: common}, {template: extra, except: [set]}], values: [{d: 1}]}
`,
      'web-ns.yaml': 'a: 1',
    },
    releases: { 'web-ns/web': { a: 1 }, 'own/own': {}, 'db-ns/db': { b: 1, d: 1 } },
  },
  {
    title: 'installed and condition',
    files: {
      'helmfile.yaml': `namespace: top
values: [{a: {enabled: true}, b: {enabled: false}, e: {}}]
releases:
- ${shop('condition: a.enabled, namespace: ignored')}
- ${shop('condition: b.enabled', 'b')}
- ${shop('condition: e.enabled', 'e')}
- ${shop('installed: false', 'c')}
- ${shop('installedTemplate: "{{ .Values.b.enabled }}"', 'd')}
`,
    },
    releases: { 'top/web': {} },
  },
  {
    title: 'the functions of a values template',
    files: {
      'helmfile.yaml': `values: [{big: 10000000, map: {a: 1}}]\nreleases: [${shop('labels: {tier: db}, values: [v/v.yaml.gotmpl]')}]`,
      'v/_helpers.tpl': '{{ define "greet" }}hello {{ .Release.Name }}{{ end }}',
      'v/v.yaml.gotmpl': `big: "{{ .StateValues.big }} {{ eq .Values.map.a 1 }} {{ .Release.Labels.tier }}"
nil: {{ .Values | getOrNil "no.key" | default "none" }}
exists: [{{ isFile "a.yaml" }}, {{ isFile "b.yaml" }}, {{ isDir "../shop" }}]
file: {{ readFile "a.yaml" | fromYaml | toYaml | nindent 2 }}
greeting: {{ include "greet" . }}
tpl: {{ tpl "{{ .a | required \\"a\\" }}" .Values.map }}
yaml: {{ toYaml .Values.map | quote }}
`,
      'v/a.yaml': 'x: {y: 1, z: 1}',
    },
    releases: {
      'default/web': {
        big: '10000000 true db',
        nil: 'none',
        exists: [true, false, true],
        file: { x: { y: 1, z: 1 } },
        greeting: 'hello web',
        tpl: 1,
        yaml: 'a: 1\n',
      },
    },
  },
  {
    title: 'null only replaces a state value of the same list',
    files: {
      'helmfile.yaml.gotmpl': `values: [{a: 1, map: {x: 1}}]
environments: {default: {values: [{a: null, map: {x: null}, b: 1, c: 1}, {b: null}]}}
---
environments: {default: {values: [{c: null}]}}
---
releases: [${shop('values: [{seen: {{ list .Values.a .Values.map.x .Values.b .Values.c | toJson }} }]')}]`,
    },
    releases: { 'default/web': { seen: [1, 1, null, 1] } },
  },
  {
    title: 'defaultInherit',
    files: {
      'helmfile.yaml': `defaultInherit: common
templates: {common: {namespace: prod, values: [{a: 1}]}}
releases:
- ${shop()}
- ${shop('inherit: [{template: common, except: [values]}]', 'db')}
`,
    },
    releases: { 'prod/web': { a: 1 }, 'prod/db': {} },
  },
  {
    title: 'a condition on its name declares the environment',
    environment: 'prod',
    files: {
      'helmfile.yaml.gotmpl': `environments:
{{ if eq .Environment.Name "default" }}
  default: {}
{{ else if hasPrefix "pro" .Environment.Name }}
  prod: {values: [{a: 1}]}
{{ end }}
---
${PRINTS_STATE}`,
    },
    releases: { 'default/web': { a: 1 } },
  },
  {
    title: 'the folder helmfile.d',
    files: {
      'helmfile.d/a.yaml': 'releases: [{name: a, chart: ../shop}]',
      'helmfile.d/b.yaml.gotmpl':
        'releases:\n{{ range list "b" "c" }}\n- {name: {{ . }}, namespace: {{ env "NO_SUCH" | default "x" }}, chart: ../shop}\n{{ end }}',
    },
    releases: { 'default/a': {}, 'x/b': {}, 'x/c': {} },
  },
]

/** What the chart "shop" prints for the expected releases. */
export const printExpected = ({ releases }: Pick<HelmfileCase, 'releases'>): string[] =>
  Object.entries(releases).map(([key, values]) => {
    const [namespace, name] = key.split('/')
    return JSON.stringify({ name, namespace, values })
  })
