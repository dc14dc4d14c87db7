/** A rendering that reuses the runs of templates has the text and the source map of a full one. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { test } from 'vitest'
import { attemptWithBudget, createRenderBudget, RenderError } from '../../../server/src/helm/model/failure.ts'
import type { Traced } from '../../../server/src/helm/model/trace.ts'
import { createEarlierRuns, type RunOnce, runEachTime } from '../../../server/src/helm/render/earlier-runs.ts'
import { planRendering, runTemplate } from '../../../server/src/helm/render/plan.ts'
import { open, shop } from '../../support/helm/charts.ts'

const VALUES =
  'a: {x: 1, "on": true, in: {x: 2}}\nb: {x: 3, in: {}}\nempty: {}\nlist: [{x: 4}, {x: 5}]\ntext: "{{ .Values.b.x }}"\n'
const HELPERS = '{{ define "x" }}{{ .x }}{{ end }}{{ define "all" }}{{ toYaml .map }}{{ end }}'

const MAPS = [
  '$.Values.a',
  '$.Values.b',
  '$.Values.a.in',
  '$.Values.empty',
  '(first $.Values.list)',
  '(index $.Values.list 1)',
  '(index $.Values "a" "in")',
  '(get $.Values "b")',
  '(dig "b" "in" dict $.Values.AsMap)',
  '(default $.Values.a $.Values.empty)',
  '(ternary $.Values.a $.Values.b $.Values.a.on)',
  '(coalesce $.Values.b.in $.Values.a)',
  '(dict "in" $.Values.b)',
  '(pick $.Values.a "in")',
  '(omit $.Values "list" "text")',
  '(deepCopy $.Values.a)',
]

/** M and N stand for maps. */
const STATEMENTS = [
  '{{ M }}',
  '{{ (M).x }}',
  '{{ len M }}',
  '{{ toJson (list M) }}',
  '{{ if M }}yes{{ end }}',
  '{{ empty M }}{{ kindOf (M).in }}',
  '{{ hasKey M "new" }}',
  '{{ keys M }}',
  '{{ keys (dict M 1) }}',
  '{{ range $key, $_ := M }}{{ $key }}{{ end }}',
  '{{ range M }}{{ . }}{{ end }}',
  '{{ range list M N }}{{ .x }}{{ end }}',
  '{{ include "x" M }}',
  '{{ include "all" (dict "map" M) }}',
  '{{ append $.Values.list M }}',
  '{{ tpl $.Values.text $ }}{{ $.Template.Name }}',
  '{{ $_ := set M "x" (N).x }}',
  '{{ $_ := set M "new" 1 }}',
  '{{ $_ := unset M "x" }}',
  '{{ $_ := merge dict M N }}',
  '{{ merge (dict "x" 0) M N | toYaml }}',
  '{{ (merge (dict "in" (dict "y" 0)) M).in.x }}',
  '{{ (merge (dict "a" 0) $).Values.b.x }}',
  '{{ $_ := mergeOverwrite M (deepCopy N) }}',
  '{{ range $.Values.list }}{{ $_ := set . "x" (M).x }}{{ end }}',
  '{{ $_ := set $ "kept" M }}',
  '{{ $.kept }}',
]

const SETTINGS =
  'a.x=1 a.x=9 a.on=false a.in.x=9 a.new=1 b.x=9 b.x=null b.in.x=9 empty.x=9 list[0].x=9,list[1].x=5 text=plain'

const map = fc.constantFrom(...MAPS)
const statement = fc
  .tuple(fc.constantFrom(...STATEMENTS), map, map)
  .map(([text, m, n]) => text.replace(/\b[MN]\b/g, letter => (letter === 'M' ? m : n)))
const template = fc.array(statement, { minLength: 1, maxLength: 3 }).map(statements => statements.join(' '))
const attempts = fc.array(fc.subarray(SETTINGS.split(' '), { maxLength: 2 }), { minLength: 2, maxLength: 6 })

/** Appends the source of each line that comes from the values. */
const withOrigins = ({ text, locate }: Traced): string =>
  text.replace(/\S.*/g, (line, start: number) => {
    const origin = locate({ start, end: start + line.length })
    return origin?.file.path.endsWith('values.yaml') ? `${line} @${origin.start}` : line
  })

/** Returns the output of each attempt, and how many templates have run. */
function search(templates: readonly string[], sets: readonly string[][], runOnce: RunOnce<string>) {
  const files = Object.fromEntries(templates.map((text, i) => [`templates/${i}.yaml`, text]))
  const { chart } = open(shop({ ...files, 'templates/_helpers.tpl': HELPERS, 'values.yaml': VALUES }))
  let runCount = 0
  const outputs = sets.map(settings => {
    const values = settings.map(set => ({ set }))
    const result = attemptWithBudget(createRenderBudget(), () => {
      const plan = planRendering(chart.loaded, { name: 'a', namespace: 'b', kubernetesVersion: '1.34', values })
      return plan.templates
        .filter(({ isPartial }) => !isPartial)
        .map(planned =>
          runOnce(planned, plan.definitions(), (definitions, recorder) => {
            runCount++
            return withOrigins(runTemplate(planned, definitions, { recorder }))
          }),
        )
    })
    return result instanceof RenderError ? result.message : result
  })
  return { outputs, runCount }
}

test('each attempt has the output of a full rendering', () =>
  fc.assert(
    fc.property(fc.array(template, { minLength: 1, maxLength: 4 }), attempts, (templates, sets) =>
      assert.deepEqual(
        search(templates, sets, createEarlierRuns()).outputs,
        search(templates, sets, runEachTime).outputs,
      ),
    ),
    { numRuns: 1_000 },
  ))

test('only the template that reads a changed value runs again', () =>
  assert.deepEqual(search(['{{ .Values.a.x }}', '{{ toJson .Values.b }}'], [[], ['a.x=9'], []], createEarlierRuns()), {
    outputs: ['1', '9', '1'].map(x => ['{"in":{},"x":3}', x]),
    runCount: 3,
  }))

test('a search keeps only a few runs of a template', () => {
  const sets = [1, 2, 3, 4, 5, 1].map(x => [`a.x=${x}`])
  assert.equal(search(['{{ .Values.a.x }}'], sets, createEarlierRuns()).runCount, 6)
})
