/** Charts with values and subcharts, and the objects that Helm prints. test/cluster/helm.test.ts asks the real Helm. */
import { chartYaml, inFolder, pack, shop, type Texts } from './charts.ts'

interface Installation {
  title: string
  files: Texts
  values?: string[]
  /** In any order. */
  objects: object[]
}

const PRINT_VALUES = { 'templates/values.yaml': '{{ .Chart.Name }}: {{ toJson .Values }}' }
const PRINT_NAME = { 'templates/name.yaml': 'chart: {{ .Chart.Name }}' }

const subchart = (name: string, texts: Texts, rest = ''): Texts =>
  inFolder(`charts/${name}`, { 'Chart.yaml': chartYaml(name, rest), ...texts })

const dependencies = (...entries: string[]): string =>
  `dependencies:\n${entries.map(entry => `- {version: 1.x, ${entry}}\n`).join('')}`

const dependingOn = (...entries: string[]): Texts => ({ 'Chart.yaml': chartYaml('shop', dependencies(...entries)) })

export const INSTALLATIONS: readonly Installation[] = [
  {
    title: 'maps merge, lists replace, and null deletes',
    files: shop({
      ...PRINT_VALUES,
      'values.yaml':
        'a: {b: 1, c: 2, d: 3}\nlist: [1, 2]\ngone: 1\nnothing: null\nbase: &base {k: 1}\nother: {<<: *base}',
      'one.yaml': 'a: {b: 4, c: null}\nlist: [3]\n---\ngone: null',
      'two.yaml': 'a: {b: 5}\nnew: null',
    }),
    values: ['shop/one.yaml', 'shop/two.yaml'],
    objects: [{ shop: { a: { b: 5, d: 3 }, list: [3], new: null, base: { k: 1 }, other: { k: 1 } } }],
  },
  {
    title: 'the syntax of --set',
    files: shop({ ...PRINT_VALUES, 'values.yaml': 'gone: 1' }),
    values: ['a.b=1,a.c=TRUE,gone=null', 'list={x,2},text=01', 'k\\.e=a\\,b=c', 'items[1].v=1.5,grid[0][0]=-3,empty='],
    objects: [
      {
        shop: {
          a: { b: 1, c: true },
          list: ['x', 2],
          text: '01',
          'k.e': 'a,b=c',
          items: [null, { v: '1.5' }],
          grid: [[-3]],
          empty: '',
        },
      },
    ],
  },
  {
    title: 'numbers from --set are integers',
    files: shop({ 'values.yaml': 'a: 10000000', 'templates/a.yaml': 'v: "{{ .Values.a }} {{ .Values.b }}"' }),
    values: ['b=10000000'],
    objects: [{ v: '1e+07 10000000' }],
  },
  {
    title: 'a subchart sees its key and the globals, and its parent sees its defaults',
    files: shop({
      ...PRINT_VALUES,
      'values.yaml': 'global: {a: 1, m: {p: 1}}\ndb: {size: 2}',
      ...subchart('db', {
        ...PRINT_VALUES,
        'values.yaml': 'global: {a: 0, b: 0, m: {q: 0}}\nsize: 1\nport: 5\ngone: 1',
      }),
    }),
    values: ['db.gone=null'],
    objects: [
      { db: { global: { a: 1, b: 0, m: { p: 1, q: 0 } }, size: 2, port: 5 } },
      {
        shop: {
          global: { a: 1, m: { p: 1 } },
          db: { global: { a: 1, b: 0, m: { p: 1, q: 0 } }, size: 2, port: 5 },
        },
      },
    ],
  },
  {
    title: 'a chart has several aliases, but only if its version matches',
    files: shop({
      'Chart.yaml': chartYaml(
        'shop',
        `${dependencies('name: db, alias: a', 'name: db, alias: b')}- {name: mq, alias: c, version: 2.x}`,
      ),
      'values.yaml': 'a: {size: 2}',
      ...subchart('db', { ...PRINT_VALUES, 'values.yaml': 'size: 1' }),
      ...subchart('mq', PRINT_NAME),
    }),
    objects: [{ a: { global: {}, size: 2 } }, { b: { global: {}, size: 1 } }, { chart: 'mq' }],
  },
  {
    title: 'the first boolean of a condition wins over tags',
    files: shop({
      ...dependingOn(
        'name: db, alias: a, condition: "text,a.enabled", tags: [front]',
        'name: db, alias: b, condition: missing, tags: [back]',
        'name: db, alias: c, tags: [back, front]',
        'name: db, alias: d, condition: d.enabled, tags: [back]',
      ),
      'values.yaml': 'text: x\ntags: {front: true, back: false}\nd: {enabled: true}',
      ...subchart('db', { ...PRINT_NAME, 'values.yaml': 'enabled: false' }),
    }),
    objects: [{ chart: 'c' }, { chart: 'd' }],
  },
  {
    title: 'a condition in a subchart is below its key',
    files: shop({
      ...dependingOn('name: db'),
      ...subchart(
        'db',
        { ...subchart('a', PRINT_NAME), ...subchart('b', PRINT_NAME) },
        dependencies('name: a, condition: a.use', 'name: b, condition: b.use'),
      ),
    }),
    values: ['db.a.use=false,b.use=false'],
    objects: [{ chart: 'b' }],
  },
  {
    title: 'import-values does not replace own values',
    files: shop({
      ...dependingOn('name: db, import-values: [data, {child: net, parent: from.db}]'),
      'values.yaml': 'from: {db: {port: 1}}',
      'templates/a.yaml': '{{ omit .Values "db" | toYaml }}',
      ...subchart('db', { 'values.yaml': 'exports: {data: {user: u}}\nnet: {port: 2, host: h}' }),
    }),
    objects: [{ user: 'u', from: { db: { port: 1, host: 'h' } } }],
  },
  {
    title: 'requirements.yaml lists dependencies',
    files: shop({
      'Chart.yaml': 'apiVersion: v1\nname: shop\nversion: 1.0.0',
      'requirements.yaml': dependencies('name: db, alias: store'),
      ...subchart('db', PRINT_NAME),
    }),
    objects: [{ chart: 'store' }],
  },
  {
    title: 'a library only defines, and the definition of the parent or of the first file wins',
    files: shop({
      'templates/_a.tpl': '{{ define "x" }}a{{ end }}{{ define "y" }} {{ end }}ignored: 1',
      'templates/_b.tpl': '{{ define "x" }}b{{ end }}',
      'templates/a.txt': 'v: {{ include "x" . }} {{ include "y" . }} {{ .Subcharts.lib.Chart.Name }}',
      'templates/NOTES.txt': 'notes: 1',
      'templates/.hidden.yaml': 'hidden: 1',
      ...subchart(
        'lib',
        { ...PRINT_NAME, 'templates/_a.tpl': '{{ define "x" }}lib{{ end }}{{ define "y" }}lib{{ end }}' },
        'type: library',
      ),
    }),
    objects: [{ v: 'a lib lib' }],
  },
  {
    title: 'templates run in reverse order, and change the values for later ones',
    files: shop({
      'templates/a.yaml': 'a: {{ .Values.seen }}',
      'templates/b.yaml': '{{ $_ := set .Values "seen" 1 }}',
      'templates/c.yaml': 'c: {{ .Values.seen }}',
    }),
    objects: [{ a: 1 }, { c: null }],
  },
  {
    title: 'archives, also in archives and with long names',
    files: shop({
      ...dependingOn('name: db'),
      'charts/db-1.0.0.tgz': pack({
        'db/Chart.yaml': chartYaml('db'),
        [`db/templates/${'long/'.repeat(20)}a.yaml`]: 'chart: db',
        'db/charts/disk.tgz': pack(inFolder('disk', { 'Chart.yaml': chartYaml('disk'), ...PRINT_NAME })),
      }),
    }),
    objects: [{ chart: 'db' }, { chart: 'disk' }],
  },
  {
    title: 'crds/ is not a template, and .helmignore applies',
    files: shop({
      'crds/a.yaml': 'text: "{{ 1 }}"',
      'crds/README.md': 'Text',
      '.helmignore': '/templates/old-*\ndraft/',
      'templates/old-a.yaml': 'a: 1',
      'templates/draft/a.yaml': 'a: 2',
    }),
    objects: [{ text: '{{ 1 }}' }],
  },
  {
    title: 'documents are split and trimmed',
    files: shop({ 'templates/a.yaml': '  a: |\n  x  \n\n---b: 1\n---\nc: |\n  x' }),
    objects: [{ a: 'x\n' }, { b: 1 }, { c: 'x\n' }],
  },
]
