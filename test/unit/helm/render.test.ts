import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { completedTask, runSync, type Task } from '../../../server/src/base/task.ts'
import { findArgumentsToEnable } from '../../../server/src/helm/analysis/offered-values.ts'
import type { Rendering } from '../../../server/src/helm/model/types.ts'
import { loadHelmChart } from '../../../server/src/helm/render/chart.ts'
import { PLACEHOLDER } from '../../../server/src/yaml/placeholder.ts'
import {
  chartYaml,
  expressionChart,
  inFolder,
  objectsIn,
  open,
  pack,
  packEntries,
  shop,
  type Texts,
  tarEntry,
} from '../../support/helm/charts.ts'
import { FUNCTIONS, LANGUAGE } from '../../support/helm/expressions.ts'
import { INSTALLATIONS } from '../../support/helm/installations.ts'

const objectsOf = ({ outputs }: Rendering) => objectsIn(outputs.map(({ text }) => text))

const gapsOf = ({ gaps }: Rendering): string[] =>
  gaps.map(
    ({ cause, reason, origin: { file, start, end } }) =>
      `${cause} in ${file.path} at "${file.text().slice(start, end)}": ${reason}`,
  )

describe('expressions', () => {
  for (const [expression, result] of [...LANGUAGE, ...FUNCTIONS]) {
    it(expression, () => {
      const rendering = open(expressionChart(expression)).render()
      assert.deepEqual(
        new Set(rendering.gaps.map(({ cause }) => cause)),
        new Set(result === undefined ? ['failure'] : []),
      )
      // Rendering goes on after "required" and "fail".
      if (rendering.gaps.some(({ continued }) => continued)) return
      assert.deepEqual(objectsOf(rendering), result === undefined ? [] : [JSON.stringify({ result })])
    })
  }

  it('a missing required value is unknown, and each stop is a gap', () => {
    const rendering = open(expressionChart('{{ fail "a" }}x{{ required "b" .Values.b }}')).render()
    assert.deepEqual(objectsOf(rendering), [JSON.stringify({ result: `x${PLACEHOLDER}` })])
    assert.deepEqual(
      rendering.gaps.map(({ reason }) => reason),
      ['a', 'b'],
    )
  })

  for (const expression of [
    'randAlphaNum 16 | b64enc | trunc 8',
    'randAscii 8 | sha256sum',
    '(genSignedCert "a" nil nil 1 (genCA "a" 1)).Cert',
    'now | date "2006"',
    'mod (randNumeric 4 | atoi) 16 | printf "%x"',
    '(split ":" (htpasswd "a" "b"))._1',
  ]) {
    it(`${expression} is unknown`, () =>
      assert.deepEqual(objectsOf(open(expressionChart(`a{{ ${expression} }}b`)).render()), [
        `{"result":"a${PLACEHOLDER}b"}`,
      ]))
  }
})

describe('values and subcharts', () => {
  for (const { title, files, values, objects } of INSTALLATIONS) {
    it(title, () => {
      const { render } = open(files, values)
      assert.deepEqual(gapsOf(render()), [])
      // This second rendering shows that the first one has changed nothing.
      assert.deepEqual(objectsOf(render()), objectsIn(objects.map(object => JSON.stringify(object))))
    })
  }

  it('other files replace values.yaml, and --set-string makes strings', () => {
    const texts = shop({ 'values.yaml': 'a: 1', 'templates/a.yaml': '{{ toYaml .Values }}' })
    const defaults = ['b: 1\nc: 1', 'c: 2'].map(text => ({ path: 'other.yaml', text: () => text }))
    const { render } = open(texts, [], { defaults, values: [{ set: 'd=true', isString: true }] })
    assert.deepEqual(objectsOf(render()), ['{"b":1,"c":2,"d":"true"}'])
  })
})

describe('what cannot be loaded is a gap', () => {
  const withEntries = (...entries: Buffer[]) => ({
    'charts/db.tgz': packEntries([tarEntry('db/Chart.yaml', chartYaml('db')), ...entries]),
  })
  it.each<[string, Texts]>([
    ['a double star in .helmignore', { '.helmignore': '**/a' }],
    ['a malformed pattern in .helmignore', { '.helmignore': 'a[' }],
    ['different files with one path', withEntries(tarEntry('db/crds/a.yaml', 'a'), tarEntry('db/./crds/a.yaml', 'b'))],
    ['a path outside of the chart', withEntries(tarEntry('db/../a', ''))],
    ['a sparse file', withEntries(tarEntry('db/a', '', { 156: 'S' }))],
    ['a single block of zeros', withEntries(Buffer.alloc(512), tarEntry('db/a', ''))],
    ['a subchart with only requirements.yaml', { 'charts/db/requirements.yaml': chartYaml('db') }],
  ])('%s', (_, texts) => assert.equal(open(shop(texts)).render().gaps.length, 1))
})

describe('dependencies outside of charts/', () => {
  const chart = (folder: string, name: string, version = '1.0.0', rest = ''): Texts =>
    inFolder(folder, { 'Chart.yaml': chartYaml(name, rest, version), 'templates/a.yaml': `from: ${folder}` })
  const needs = (entry: string) => `dependencies: [{name: db, version: 1.x, ${entry}}]`

  it('file:// names a folder', () => {
    const {
      chart: loaded,
      files,
      render,
    } = open({
      ...chart('shop', 'shop', '1.0.0', needs('alias: store, repository: "file://../lib/db"')),
      ...chart('lib/db', 'db'),
      ...chart('other', 'db', '1.5.0'),
    })
    assert.deepEqual([objectsOf(render()), render().borrowed], [['{"from":"lib/db"}', '{"from":"shop"}'], []])
    assert.deepEqual(
      [loaded.subchartFolders, loaded.dependencies, loaded.files.length],
      [['lib/db'], ['db', 'store'], 4],
    )
    assert.equal(loadHelmChart('lib', files), undefined)
  })

  it('the highest matching version is borrowed, but not a wrapper of the same name', () => {
    const { chart: loaded, render } = open({
      ...chart('shop', 'shop', '1.0.0', needs('repository: "oci://example.com"')),
      ...chart('old', 'db', '1.1.0'),
      ...chart('new', 'db', '1.2.0'),
      ...chart('next', 'db', '2.0.0'),
      ...chart('wrapper', 'db', '1.3.0', needs('')),
    })
    assert.deepEqual([render().borrowed, loaded.subchartFolders], [[{ name: 'db', folder: 'new' }], []])
  })

  it.each(['repository: "oci://example.com"', 'repository: "file://../../../db"'])(
    'a subchart in charts/ is installed without its own dependency from %s',
    entry => {
      const subchart = (folder: string) => chart(folder, 'web', '1.0.0', needs(entry))
      for (const bundled of [subchart('shop/charts/web'), { 'shop/charts/web.tgz': pack(subchart('web')) }]) {
        const rendering = open({ ...chart('shop', 'shop'), ...bundled, ...chart('db', 'db') }).render()
        assert.deepEqual([objectsOf(rendering).length, rendering.gaps, rendering.borrowed], [2, [], []])
      }
    },
  )

  it('a template that needs the defaults of a missing one is not at fault', () => {
    const templates = {
      'shop/templates/b.yaml': '{{ .Values.db.service.port }}',
      'shop/templates/c.yaml': '{{ .Values.a.b }}',
    }
    const { gaps } = open({ ...chart('shop', 'shop', '1.0.0', needs('')), ...templates }).render()
    assert.deepEqual(
      gaps.map(({ cause, template }) => [cause, template?.text()]),
      [
        ['dependency', undefined],
        ['failure', '{{ .Values.a.b }}'],
        ['dependency', '{{ .Values.db.service.port }}'],
      ],
    )
  })

  it('a missing one is a gap, unless it is disabled', () => {
    const texts = {
      ...chart('shop', 'shop', '1.0.0', needs('condition: db.enabled')),
      'shop/templates/b.yaml': '{{ include "db.name" . }}',
    }
    const undefinedName = 'in shop/templates/b.yaml at "{{ include "db.name" . }}": no template "db.name" is defined'
    const rendering = open(texts).render()
    assert.deepEqual(gapsOf(rendering), [
      'dependency in shop/Chart.yaml at "db": no chart db 1.x is in these files',
      `dependency ${undefinedName}`,
    ])
    assert.deepEqual([objectsOf(rendering), rendering.gaps[0]?.dependency], [['{"from":"shop"}'], 'db'])
    assert.deepEqual(gapsOf(open(texts, ['db.enabled=false']).render()), [`failure ${undefinedName}`])
  })
})

describe('gaps', () => {
  const cases: [texts: Texts, gap: string][] = [
    [
      { 'templates/a.yaml': 'a: {{ toCue . }}' },
      'unsupported in shop/templates/a.yaml at "{{ toCue . }}": the function "toCue" is not supported',
    ],
    [
      { 'templates/a.yaml': '{{ if lt (randInt 1 9) 5 }}{{ end }}' },
      'unsupported in shop/templates/a.yaml at "{{ if lt (randInt 1 9) 5 }}": computing with a random value or the time is not supported',
    ],
    [
      { 'templates/NOTES.txt': '{{ fail "set\\n  a host" }}' },
      'failure in shop/templates/NOTES.txt at "{{ fail "set\\n  a host" }}": set a host',
    ],
    [{ 'templates/_a.tpl': 'a {{ else }}' }, 'failure in shop/templates/_a.tpl at "{{ else }}": unexpected {{else}}'],
    [
      { 'templates/a.yaml': '{{ include "x" . }}{{ define "x" }}{{ .a.b }}{{ end }}' },
      'failure in shop/templates/a.yaml at "{{ .a.b }}": nil pointer evaluating interface {}.b',
    ],
    [
      { 'charts/db.tgz': new Uint8Array([1, 2, 3]) },
      'dependency in shop/Chart.yaml at "": shop/charts/db.tgz is damaged',
    ],
    [
      {
        'Chart.yaml': chartYaml('shop', 'dependencies: [{name: db, version: 1.x}]'),
        'charts/db-1.0.0.tgz': pack({ 'db/Chart.yaml': chartYaml('db'), 'db/templates/a.yaml': '{{ fail "no" }}' }),
      },
      'failure in shop/Chart.yaml at "db": no',
    ],
  ]
  for (const [texts, gap] of cases) {
    it(gap, () => {
      const rendering = open(
        shop({ ...texts, 'templates/other.yaml': 'a: {{ if false }}{{ toCue . }}{{ end }}1' }),
      ).render()
      assert.deepEqual([gapsOf(rendering), objectsOf(rendering)], [[gap], ['{"a":1}']])
    })
  }

  it('invalid values stop the whole chart', () => {
    const gapsFor = (text: string, set: string[] = []) =>
      gapsOf(open(shop({ 'values.yaml': text }), set).render()).join()
    assert.match(gapsFor('a: [1'), /^failure in shop\/values.yaml at .*: invalid YAML: /)
    assert.match(gapsFor('- a'), /must contain a mapping$/)
    assert.match(gapsFor('', ['a']), /an argument of --set is not in the form KEY=VALUE$/)
  })
})

describe('switchOn', () => {
  const values = 'a: {enabled: false}\nb: {enabled: false}\nskip: true\nready: true\nextra: {}\nname: ""\nlist: []'
  const helper = '{{ define "wanted" }}{{ if and .Values.ready .Values.b.enabled }}true{{ end }}{{ end }}'
  const cases: [template: string, toggles: string[] | undefined][] = [
    ['# Comment\n---\n{{ if .Values.a.enabled }}a: 1{{ end }}', ['a.enabled=true']],
    [
      '{{ if and .Values.a.enabled (not .Values.skip) }}{{ if .Values.b.enabled }}a: 1{{ end }}{{ end }}',
      ['a.enabled=true', 'skip=false', 'b.enabled=true'],
    ],
    ['{{ if or (and .Values.a.enabled .Values.b.enabled) (not .Values.ready) }}a: 1{{ end }}', ['ready=false']],
    ['{{ if include "wanted" . }}a: 1{{ end }}', ['b.enabled=true']],
    ['{{ with .Values.a }}{{ $use := .enabled }}{{ if $use }}a: 1{{ end }}{{ end }}', ['a.enabled=true']],
    ['{{ if index .Values.extra "x.y" }}a: 1{{ end }}', ['extra.x\\.y=true']],
    ['{{ if .Values.extra.host }}a: {{ .Values.extra.host }}{{ end }}', undefined],
    ['{{ if .Values.name }}a: 1{{ end }}{{ range .Values.list }}a: 1{{ end }}', undefined],
    ['{{ if .Values.a.enabled }}a: {{ required "x" .Values.name }}{{ end }}', undefined],
  ]
  const togglesOf = (texts: Texts) => {
    const { chart, release, render } = open(shop(texts))
    return render().silent.map(file => runSync(findArgumentsToEnable(chart, release, file)))
  }
  for (const [template, toggles] of cases)
    it(template, () =>
      assert.deepEqual(
        togglesOf({ 'values.yaml': values, 'templates/a.yaml': template, 'templates/helper.tpl': helper }),
        [toggles],
      ),
    )

  it('does not repeat a search that has used up its budget', () => {
    const endlessLoop = '{{ range until 5000 }}{{ range until 5000 }}{{ end }}{{ end }}'
    const texts = { 'values.yaml': values, 'templates/a.yaml': `{{ if .Values.a.enabled }}${endlessLoop}a: 1{{ end }}` }
    const countSteps = (addsGap?: () => Task<boolean>) => {
      const { chart, release, render } = open(shop(texts))
      const toggles = render().silent.map(file => runSync(findArgumentsToEnable(chart, release, file, addsGap)))
      assert.deepEqual(toggles, [undefined])
      return chart.budget.spentSteps()
    }
    assert.equal(
      countSteps(() => completedTask(false)),
      countSteps(),
    )
  })

  it('in a subchart', () => {
    const template = '{{ if and .Values.use .Values.global.use }}a: 1{{ end }}'
    const texts = inFolder('charts/db', { 'Chart.yaml': chartYaml('db'), 'templates/a.yaml': template })
    assert.deepEqual(togglesOf(texts), [['db.use=true', 'global.use=true']])
  })
})
