/** Compares the evaluator of Terraform's expressions with OpenTofu. No provider is used, so nothing is downloaded. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { onTestFinished, test } from 'vitest'
import { RenderError } from '../../server/src/helm/model/failure.ts'
import {
  COLLECTION_FUNCTIONS,
  SHALLOW_FUNCTIONS,
} from '../../server/src/installers/terraform/hcl/collection-functions.ts'
import { PATTERN_FUNCTIONS, TEXT_FUNCTIONS } from '../../server/src/installers/terraform/hcl/text-functions.ts'
import { fingerprintOf } from '../../server/src/installers/terraform/hcl/values.ts'
import { canBecomeText, hasPlaceholder } from '../../server/src/yaml/placeholder.ts'
import { runsOf } from '../support/amount.ts'
import { evaluateCase, FAILS, type HclCase, hasBranchWithoutType, toPlain, UNKNOWN } from '../support/hcl.ts'
import { findProgram } from './control-plane/programs.ts'
import { FORMS, fill, removeMarks, templateFiles, variables } from './opentofu/expressions.ts'

const tofu = await findProgram('tofu')

/** One process evaluates all cases. */
function evaluateWithTofu(cases: readonly HclCase[]): unknown[] {
  const cwd = mkdtempSync(join(tmpdir(), 'whichrule-opentofu-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  const blocks = cases.map(({ type, expression }, i) =>
    type ? `variable "v${i}" {\ntype = ${type}\ndefault = ${expression}\n}\n` : '',
  )
  const results = cases.map(({ type, expression, template }, i) => {
    if (template !== undefined) writeFileSync(join(cwd, `${i}.tpl`), template)
    const value = type ? `var.v${i}` : removeMarks(expression).replace('FILE', `"${i}.tpl"`)
    return `try(jsonencode(${value}), jsonencode("${FAILS}")),\n`
  })
  writeFileSync(join(cwd, 'main.tf'), `${blocks.join('')}locals {\nresults = [\n${results.join('')}]\n}\n`)
  const { status, stdout, stderr } = spawnSync(tofu, ['console', '-no-color'], {
    cwd,
    env: { HOME: cwd, CHECKPOINT_DISABLE: '1' },
    input: 'base64encode(jsonencode(local.results))',
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
    timeout: 300_000,
  })
  assert.equal(status, 0, stderr.slice(0, 3000))
  // Warnings come before the result.
  const texts: string[] = JSON.parse(
    Buffer.from(JSON.parse(stdout.trim().split('\n').at(-1) ?? ''), 'base64').toString(),
  )
  return texts.map(text => JSON.parse(text))
}

/** Whether each known part of our result is in the real result. */
function isConsistent(ours: unknown, real: unknown): boolean {
  if (ours === UNKNOWN) return true
  // yamlencode and jsonencode quote an unknown value of any type, format can escape these quotes, and trimspace can remove more than the known spaces.
  if (typeof ours === 'string' && hasPlaceholder(ours))
    return typeof real === 'string' && canBecomeText(ours.replace(/\s*(?:\\*")?\ue000(?:\\*")?\s*/g, '\ue000'), real)
  if (typeof ours !== 'object' || typeof real !== 'object' || !ours || !real) return Object.is(ours, real)
  const items = new Map(Object.entries(real))
  return (
    Array.isArray(ours) === Array.isArray(real) &&
    Object.keys(ours).length === items.size &&
    Object.entries(ours).every(([key, item]) => items.has(key) && isConsistent(item, items.get(key)))
  )
}

const evaluate = (hclCase: HclCase): unknown =>
  toPlain(evaluateCase({ ...hclCase, expression: removeMarks(hclCase.expression) }))

function assertNone(differences: readonly { expression: string }[]): void {
  const lines = differences
    .filter(({ expression }) => !hasBranchWithoutType(removeMarks(expression)))
    .map(difference => removeMarks(JSON.stringify(difference)))
    .sort((a, b) => a.length - b.length)
  assert.ok(lines.length === 0, `${lines.length} differences:\n${[...new Set(lines)].slice(0, 45).join('\n')}`)
}

const isKnown = (result: unknown) => result !== FAILS && !JSON.stringify(result).includes(UNKNOWN)

/** `comparesErrors` also requires that no result is known where OpenTofu fails. */
function compare(cases: readonly HclCase[], comparesErrors = true): void {
  const reals = evaluateWithTofu(cases)
  const results = cases.map((hclCase, i) => ({ ...hclCase, real: reals[i], ours: evaluate(hclCase) }))
  // The error can be in an unknown part of our result. Then "can" must not be true.
  const isDifferent = (result: (typeof results)[number]) =>
    result.real === FAILS
      ? comparesErrors && evaluate({ ...result, expression: `can(${result.expression})` }) === true
      : !isConsistent(result.ours, result.real)
  assertNone(results.filter(isDifferent))
  const valid = results.filter(({ real }) => real !== FAILS)
  const known = valid.filter(({ ours }) => isKnown(ours))
  assert.ok(known.length > 0.85 * valid.length && valid.length > 0.7 * cases.length, `${known.length} are known`)
}

const ALL_FORMS = Object.values(FORMS).flat()

async function sampleEachForm(depth: number, numRuns: number): Promise<HclCase[]> {
  const samples = await fc.sample<string[]>(fc.tuple(...ALL_FORMS.map(form => fill(form, depth))), {
    numRuns,
    plugins: [fc.unbiased()],
  })
  return samples.flat().map(expression => ({ expression }))
}

test('each function is generated', () => {
  const names = Object.keys({ ...COLLECTION_FUNCTIONS, ...SHALLOW_FUNCTIONS, ...PATTERN_FUNCTIONS, ...TEXT_FUNCTIONS })
  const missing = names.filter(name => !ALL_FORMS.some(form => new RegExp(`\\b${name}\\(`).test(form)))
  assert.deepEqual(
    missing.filter(name => !name.startsWith('provider::')),
    [],
  )
})

test('single operations', async () => compare(await sampleEachForm(0, runsOf(300))))
// The type of an empty list is not tracked, so some errors in nested expressions are missed.
test('nested expressions', async () => compare(await sampleEachForm(2, runsOf(150)), false))
test('template files', async () => compare(await fc.sample(templateFiles, { numRuns: runsOf(2000) })))
test('the types of variables', async () => compare(await fc.sample(variables, { numRuns: runsOf(2000) })))

const replaceLeaf = (expression: string, at: number, text: string): string => {
  const leaves = [...expression.matchAll(/«.*?»/g)]
  const leaf = leaves[at % leaves.length]
  return leaf
    ? `${expression.slice(0, leaf.index)}«${text}»${expression.slice(leaf.index + leaf[0].length)}`
    : expression
}

test('what is known without a subexpression is also true with it', async () => {
  const cases = await sampleEachForm(1, runsOf(150))
  const results = evaluateWithTofu(cases).map((real, i) => {
    const written = cases[i]?.expression ?? ''
    const expression = replaceLeaf(written, i, 'unknown')
    return { written, expression, real, ours: evaluate({ expression }) }
  })
  assertNone(results.filter(({ ours, real }) => real !== FAILS && !isConsistent(ours, real)))
  assert.ok(results.filter(({ ours }) => ours !== UNKNOWN && ours !== FAILS).length > 0.1 * cases.length)
})

test('a change that alters a result also alters its fingerprint if another input is unknown', async () => {
  const identify = (expression: string) => {
    const value = evaluateCase({ expression: removeMarks(expression) })
    return value instanceof RenderError ? FAILS : fingerprintOf(value)
  }
  const pairs = (await sampleEachForm(1, runsOf(150)))
    .filter(({ expression }) => expression.split('«').length > 2)
    .map(({ expression }, i) => {
      const versions = [expression, replaceLeaf(expression, i + 1, ['"b"', '2', 'false', '["z"]'][i % 4] ?? '')]
      const withUnknown = versions.map(version => replaceLeaf(version, i, 'unknown'))
      return { expression: `[${withUnknown}]`, versions, withUnknown }
    })
    .filter(({ versions }) => versions.every(expression => isKnown(evaluate({ expression }))))
  const isSame = (versions: readonly string[]) => new Set(versions.map(identify)).size === 1
  assertNone(pairs.filter(({ versions, withUnknown }) => !isSame(versions) && isSame(withUnknown)))
})
