/** Charts with values and subcharts, and the objects that Helm prints. test/cluster/helm.test.ts asks the real Helm. */
import { gzipSync } from 'fflate'
import { chartYaml, inFolder, pack, packEntries, shop, type Texts, tarEntry } from './charts.ts'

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

const IGNORABLE = ['a.txt', 'b.txt', '!.txt', '{a,b}.txt', '€.txt', 'sub/a.txt']

/** A .helmignore, and which of these templates it excludes. */
const IGNORE_RULES: readonly [rules: string, ignored: string[]][] = [
  ['*.{txt,bak}', []],
  ['{a,b}.txt', ['{a,b}.txt']],
  ['[!a].txt', ['a.txt', '!.txt', 'sub/a.txt']],
  ['[^a].txt', ['b.txt', '!.txt', '€.txt']],
  ['[a-b].t?t', ['a.txt', 'b.txt', 'sub/a.txt']],
  ['\\!.txt', ['!.txt']],
  ['templates/*.txt', ['a.txt', 'b.txt', '!.txt', '{a,b}.txt', '€.txt']],
  ['/templates/sub[^x]a.txt', ['sub/a.txt']],
  ['*??.txt', ['{a,b}.txt', '€.txt']],
  ['b*[\nb.txt/\nb*[x-]', []],
  ['\ufeffb.txt\u0085\r\n\ufeffa.txt', ['b.txt']],
]

const IGNORING = IGNORE_RULES.map(([rules, ignored]) => ({
  title: `.helmignore with ${JSON.stringify(rules)}`,
  files: shop({
    '.helmignore': rules,
    ...Object.fromEntries(IGNORABLE.map(name => [`templates/${name}`, `name: "${name}"`])),
  }),
  objects: IGNORABLE.filter(name => !ignored.includes(name)).map(name => ({ name })),
}))

const [MODE, SIZE, TYPE] = [100, 124, 156]
const DB = tarEntry('db/Chart.yaml', chartYaml('db'))
const TEMPLATE = 'db/templates/a.yaml'
const PRINTED = tarEntry(TEMPLATE, 'a: 1')

/** For records of 10 to 99 bytes. */
const pax = (...records: string[]): Buffer =>
  tarEntry('pax', records.map(record => `${record.length + 4} ${record}\n`).join(''), { [TYPE]: 'x' })

/** Entries with which an archive prints "a: 1". */
const ENTRIES: Record<string, Buffer[]> = {
  'a path that is not clean': [tarEntry('db/./x/..//templates/a.yaml', 'a: 1')],
  'another top folder': [tarEntry('./templates/a.yaml', 'a: 1')],
  backslashes: [tarEntry('x/y\\templates\\a.yaml', 'a: 1')],
  'the type 7': [tarEntry(TEMPLATE, 'a: 1', { [TYPE]: '7' })],
  'an unknown type': [tarEntry(TEMPLATE, 'a: 1', { [TYPE]: 'Z' })],
  'the mode of a folder': [PRINTED, tarEntry('db/templates/b.yaml', 'b: 1', { [MODE]: '0040755' })],
  'a folder with a size': [tarEntry('db/x/', '', { [TYPE]: '5', [SIZE]: '00000002000' }), PRINTED],
  'a binary size': [tarEntry(TEMPLATE, 'a: 1', { [SIZE]: `\x80${'\0'.repeat(10)}\x04` })],
  'a name only in a record': [pax(`path=${TEMPLATE}`), tarEntry('', 'a: 1')],
  'a record inside a record': [pax('comment=\n12 path=db/x'), PRINTED],
  'a size in a record': [pax('size=00004'), tarEntry(TEMPLATE, 'a: 12')],
  'a long name before other headers': [
    tarEntry('long', TEMPLATE, { [TYPE]: 'L' }),
    tarEntry('link', 'x', { [TYPE]: 'K' }),
    pax('path=db/other'),
    tarEntry('db/x', 'a: 1'),
  ],
  'the same file twice': [PRINTED, PRINTED],
  'files that a folder would ignore': [tarEntry('db/.helmignore', '*.yaml'), tarEntry('db/templates/.a.yaml', 'a: 1')],
  'a byte order mark before an archive': [
    tarEntry('db/charts/x.tgz', Buffer.concat([Buffer.from('\ufeff'), packEntries([DB, PRINTED])])),
  ],
  'a line break in the name of a CRD': [tarEntry('db/crds/a\n#.yaml', 'a: 1')],
  'a provenance file': [tarEntry('db/charts/a.prov', 'a: 1'), tarEntry(TEMPLATE, '{{ .Files.Get "charts/a.prov" }}')],
}

const ARCHIVES = Object.entries({
  ...Object.fromEntries(Object.entries(ENTRIES).map(([title, entries]) => [title, packEntries([DB, ...entries])])),
  'two gzip streams': Buffer.concat([gzipSync(DB), packEntries([PRINTED])]),
  'a library that requirements.yaml makes an application': pack({
    'db/Chart.yaml': chartYaml('db', 'type: library'),
    'db/requirements.yaml': 'Type: application',
    [TEMPLATE]: 'a: 1',
  }),
}).map(([title, archive]) => ({
  title: `an archive with ${title}`,
  files: shop({ 'charts/db.tgz': archive }),
  objects: [{ a: 1 }],
}))

export const INSTALLATIONS: readonly Installation[] = [
  ...IGNORING,
  ...ARCHIVES,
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
