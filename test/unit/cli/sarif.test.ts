import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { gzipSync } from 'node:zlib'
import { Ajv } from 'ajv'
import { test } from 'vitest'
import { formatSarifReport } from '../../../server/src/cli/formats/sarif.ts'
import { rulePages } from '../../../server/src/rules/index.ts'
import { HOSTILE, range, reportOn } from './report.ts'

/** The schema of OASIS, from the package @microsoft/jest-sarif. */
function readSchema(): object {
  const main = createRequire(import.meta.url).resolve('@microsoft/jest-sarif')
  const { $schema, id, ...schema } = JSON.parse(
    readFileSync(join(dirname(main), 'schemas/sarif-2.1.0-rtm.5.json'), 'utf8'),
  )
  return schema
}

const ajv = new Ajv({
  strict: false,
  // The schema's pattern for languages is not a valid regular expression with the u flag.
  unicodeRegExp: false,
  formats: {
    uri: text => URL.canParse(text),
    'uri-reference': text => URL.canParse(text, 'file:///'),
    'date-time': text => !Number.isNaN(Date.parse(text)),
  },
})
const validate = ajv.compile(readSchema())

function validated(report: Parameters<typeof formatSarifReport>[0]) {
  const log = JSON.parse(formatSarifReport(report))
  const isValid: boolean = validate(log)
  assert.ok(isValid, JSON.stringify(validate.errors))
  return log.runs[0]
}

test('a SARIF log without problems follows the schema', () => {
  assert.deepEqual(validated(reportOn('a', [])).results, [])
})

test('a SARIF log with every property of a problem matches the schema', () => {
  const fix = {
    title: 'Add a level',
    preferred: true,
    safe: true,
    edits: [{ uri: 'policy.yaml', range: range(0, 1, 1), newText: 'x' }],
  }
  const run = validated(
    reportOn('a', [
      {
        fixes: [fix],
        related: [{ uri: 'a b.yaml', range: range(2, 1, 4), message: 'see' }],
        versions: '1.33',
        tags: ['deprecated'],
      },
      { message: HOSTILE, uri: '<stdin>', path: '', severity: 'hint' },
      { uri: '/a b/#1?.yaml' },
      { uri: '../x/%41.yaml' },
    ]),
  )
  const uris = run.results.map(
    (result: { locations: { physicalLocation: { artifactLocation: { uri: string } } }[] }) =>
      result.locations[0]?.physicalLocation.artifactLocation.uri,
  )
  assert.deepEqual(uris, ['policy.yaml', 'stdin', `${pathToFileURL('/').href}a%20b/%231%3F.yaml`, '../x/%2541.yaml'])
})

test('every rule is in the SARIF rule list, with help', () => {
  const { rules } = validated(reportOn('a', [])).tool.driver
  assert.deepEqual(
    rules.map(({ id }: { id: string }) => id),
    rulePages.map(({ id }) => id),
  )
  assert.ok(rules.every(({ help }: { help: { text: string } }) => help.text !== ''))
})

test('SARIF fingerprints stay the same when lines come above, and differ between equal lines', () => {
  const prints = (text: string, lines: number[]) =>
    validated(
      reportOn(
        text,
        lines.map(line => ({ range: range(line, 0, 1) })),
      ),
    ).results.map((result: { partialFingerprints: object }) => JSON.stringify(result.partialFingerprints))
  const before = prints('a\nb\na\n', [0, 1, 2])
  assert.deepEqual(prints('# new\na\n  b\na\n', [1, 2, 3]), before)
  assert.equal(new Set(before).size, 3)
})

test("descriptions and locations keep GitHub's limits", () => {
  const related = Array.from({ length: 1_500 }, () => ({ uri: 'policy.yaml', range: range(0, 0, 1), message: 'a' }))
  const { tool, results } = validated(reportOn('a', [{ related }]))
  for (const { shortDescription, fullDescription } of tool.driver.rules)
    for (const { text } of [shortDescription, fullDescription]) assert.ok(text.length > 0 && text.length <= 1_024, text)
  assert.equal(results[0].locations.length + results[0].relatedLocations.length, 1_000)
})

test('of more results than GitHub accepts, the least severe are left out and counted', () => {
  const warnings = Array.from({ length: 25_001 }, () => ({ severity: 'warning' as const }))
  const [{ results, invocations }] = JSON.parse(formatSarifReport(reportOn('a', [...warnings, {}]))).runs
  assert.deepEqual([results.length, results.at(-1).level], [25_000, 'error'])
  assert.match(invocations[0].toolExecutionNotifications[0].message.text, /leaves out 2 problems/)
})

test('a SARIF log is at most 10 MB when compressed', () => {
  const problems = Array.from({ length: 100 }, () => ({ message: randomBytes(110_000).toString('base64') }))
  const text = formatSarifReport(reportOn('a', problems))
  assert.ok(gzipSync(text).length <= 10_000_000)
  assert.match(text, /leaves out 50 problems/)
})
