// biome-ignore-all lint/suspicious/noTemplateCurlyInString: These are templates of HCL.
import assert from 'node:assert/strict'
import { describe, test } from 'vitest'
import { RenderError } from '../../../server/src/helm/model/failure.ts'
import { fingerprintOf } from '../../../server/src/installers/terraform/hcl/values.ts'
import { PLACEHOLDER } from '../../../server/src/yaml/placeholder.ts'
import { evaluateCase, FAILS, type HclCase, toPlain, UNKNOWN } from '../../support/hcl.ts'

const evaluate = (hclCase: HclCase) => toPlain(evaluateCase(hclCase))

const MANIFEST = '{apiVersion: v1, kind: A, metadata: {}}'

/** The name "u" is unknown. */
const TABLES: Record<string, [expression: string, result: unknown][]> = {
  operators: [
    ['1 + 2 * 3 - 4 / 2 - -1', 6],
    ['true || false && false', true],
    ['true ? 1 : false ? 2 : 3', 1],
    ['false && {}.a', false],
    ['true && {}.a', FAILS],
    ['0.1 + 0.4', UNKNOWN],
    ['9007199254740993', UNKNOWN],
  ],
  conversions: [
    ['true ? 1 : "a"', '1'],
    ['true ? { a = true, b = "x" } : {}', { a: 'true', b: 'x' }],
    ['true ? { a = 1, b = "x" } : { a = 2, b = "y" }', { a: 1, b: 'x' }],
    ['[lookup({ a = "x" }, "b", 1), lookup(tomap({ a = "x" }), "b", 1)]', [1, '1']],
    [
      '[concat([1], ["a"]), concat(range(1), split(",", "a"))]',
      [
        [1, 'a'],
        ['0', 'a'],
      ],
    ],
    ['toset([10, 9, "a"])', ['10', '9', 'a']],
    ['toset([1, true])', UNKNOWN],
  ],
  'splats and loops': [
    ['[{ a = [{ b = 1 }] }][*].a[*].b', [[1]]],
    ['[{ a = [1, 2] }].*.a[0]', [1, 2]],
    ['{ for i, x in ["a", "a"] : x => i... }', { a: [0, 1] }],
    ['{ for x in ["a", "a"] : x => 1 }', FAILS],
  ],
  templates: [
    ['"a ${~ 1 ~} b$${c}%{ if false }d%{ else }e%{ endif }"', 'a1b${c}e'],
    ['<<-E\n    # ü\r\n      ${1}\n    E', '# ü\r\n  1\n'],
    ['<<E\n%{ for x in [1, 2] ~}\n- ${x}\n%{ endfor ~}\nE', '- 1\n- 2\n'],
    ['"e\\u0301"', 'é'],
  ],
  functions: [
    ['formatlist("%s:%s", ["a", "b"], 1)', ['a:1', 'b:1']],
    ['[title("web-app_a b"), dirname("./a/b/c"), dirname("a")]', ['Web-App_a B', 'a/b', '.']],
    ['[regex("(a)(b)", "ab"), regex("(?P<x>[(a])", "ab")]', [['a', 'b'], { x: 'a' }]],
    [`provider::kubernetes::manifest_decode("${MANIFEST}").kind`, 'A'],
    [`provider::kubernetes::manifest_decode_multi("${MANIFEST}\\n---\\n${MANIFEST}")[*].kind`, ['A', 'A']],
    ['yamldecode("a: [yes, 10, 0.5, 10.0.0.0/8]")', { a: [true, 10, 0.5, '10.0.0.0/8'] }],
    ['yamldecode("a: 010")', UNKNOWN],
    ['upper("ß")', UNKNOWN],
    ['format("%s", 1, 2)', FAILS],
    ['try(uuid(), 1)', UNKNOWN],
  ],
  'unknown values': [
    ['"a-${u}"', `a-${PLACEHOLDER}`],
    ['false && tolist([{ a = 1 }, u])', false],
    ['[length([u]), u && false, "a${u}" == ""]', [1, false, false]],
    ['[format("%03d", u), jsonencode(u), coalesce(1, u)]', [UNKNOWN, UNKNOWN, UNKNOWN]],
    ['try("a-${u.b}", "c")', UNKNOWN],
    ['try(u ? {}.a : 1, 2)', UNKNOWN],
    ['try({}.a, [u])', [UNKNOWN]],
    ['can([for x in [{}] : x.a if u])', UNKNOWN],
    ['false ? u : 0', 0],
    ['false ? [u] : [0]', [UNKNOWN]],
  ],
}

for (const [title, rows] of Object.entries(TABLES))
  describe(title, () => {
    for (const [expression, result] of rows)
      test(JSON.stringify(expression), () => assert.deepEqual(evaluate({ expression }), result))
  })

test('a template file loses its byte order mark, and keeps its last line', () =>
  assert.equal(evaluate({ expression: 'templatefile("a", { v = 1 })', template: '\ufeff# ${v}\r\nb' }), '# 1\r\nb'))

test('a variable gets the defaults of its optional attributes', () => {
  const type = 'list(object({ a = optional(string, 5), b = optional(object({ c = optional(bool, true) }), {}) }))'
  assert.deepEqual(evaluate({ expression: '[{ a = null, z = 1 }]', type }), [{ a: '5', b: { c: true } }])
})

test('different expressions with an unknown input have different fingerprints', () => {
  const expressions = [
    '[for k, v in u : k]',
    '[for k, v in u : v]',
    '{ for v in u : v => 1 }',
    '{ for v in u : v => 1... }',
    'u[*].a',
    'u[*].b',
    'yamldecode("{a: ${u}, b: ${u.b}}").a',
    'yamldecode("{a: ${u}, b: ${u.b}}").b',
    'f(toset([1]))',
    'f([1])',
  ]
  const fingerprints = expressions.map(expression => {
    const value = evaluateCase({ expression })
    return value instanceof RenderError ? assert.fail(expression) : fingerprintOf(value)
  })
  assert.equal(new Set(fingerprints).size, expressions.length)
})
