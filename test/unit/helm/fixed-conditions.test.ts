import assert from 'node:assert/strict'
import { test } from 'vitest'
import { buildCallGraph } from '../../../server/src/helm/analysis/call-graph.ts'
import { findPossiblePath } from '../../../server/src/helm/analysis/fixed-conditions.ts'
import { open, shop } from '../../support/helm/charts.ts'

const HAS_CONTEXT = '{{ if hasKey . "context" }}'
const WITH_CONTEXT = '{{ include "labels" (dict "context" $) }}'

/** Lists the branches of a helper for which values are searched. */
function listOpenBranches(start: string, call: string, values = ''): string[] {
  const helper = `{{ define "labels" }}${start}body{{ else }}otherwise{{ end }}{{ end }}`
  const { chart } = open(shop({ 'templates/_helpers.tpl': helper, 'templates/a.yaml': call, 'values.yaml': values }))
  const { statements } = buildCallGraph(chart.loaded)
  return statements.flatMap(placed =>
    placed.statement.type === 'text' && findPossiblePath(chart.loaded, placed).templates.size > 0
      ? placed.statement.text
      : [],
  )
}

test.each([
  [HAS_CONTEXT, WITH_CONTEXT, 'body'],
  [HAS_CONTEXT, `${WITH_CONTEXT}{{ include (print $.Template.BasePath "/b.yaml") . }}`, 'body'],
  [HAS_CONTEXT, '{{ include "labels" (dict "name" "context") | indent 2 }}', 'otherwise'],
  [HAS_CONTEXT, '{{ template "labels" (dict "context" $) }}', 'body'],
  ['{{ if and (hasKey . "context") (hasKey . "name") }}', WITH_CONTEXT, 'otherwise'],
  ['{{ if or (hasKey . "context") (hasKey . "name") }}', WITH_CONTEXT, 'body'],
  ['{{ if not (hasKey . "context") }}', WITH_CONTEXT, 'otherwise'],
])('%s with %s only runs "%s"', (start, call, branch) => assert.deepEqual(listOpenBranches(start, call), [branch]))

test.each([
  [HAS_CONTEXT, '{{ include "labels" . }}'],
  [HAS_CONTEXT, `${WITH_CONTEXT}{{ include (printf "la%s" "bels") . }}`],
  [HAS_CONTEXT, `${WITH_CONTEXT}{{ tpl "{{ include \\"labels\\" . }}" . }}`],
  [HAS_CONTEXT, '{{ include "labels" (dict .Values.key $) }}'],
  [HAS_CONTEXT, '{{ include "labels" (dict "name" 1 | merge .Values.more) }}'],
  [HAS_CONTEXT, '{{ include "labels" (dict "context" (include "labels" .)) }}'],
  ['{{ if hasKey .context "name" }}', WITH_CONTEXT],
  ['{{ if and (hasKey . "context") .context.Values.on }}', WITH_CONTEXT],
  [`{{ $_ := unset . .context.Values.key }}${HAS_CONTEXT}`, WITH_CONTEXT],
])('%s with %s can take both branches', (start, call) =>
  assert.deepEqual(listOpenBranches(start, call), ['body', 'otherwise']),
)

test('a value that names the helper can call it through tpl', () => {
  const values = `extra: '{{ include "labels" . }}'`
  assert.deepEqual(listOpenBranches(HAS_CONTEXT, WITH_CONTEXT, values), ['body', 'otherwise'])
})
