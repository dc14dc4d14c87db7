import type { Problem } from '../../api/problem.ts'
import { escapeXml } from '../../base/escape-xml.ts'
import {
  type CheckReport,
  describeAssumedSources,
  formatExpectationTitle,
  hasSeverityAtLeast,
  type View,
} from '../check/report.ts'

/**
 * JUnit XML: a suite for each file, and a case for each expectation and each other problem. Errors are failures, and so
 * are warnings with --fail-on warning. Other problems are the output of a passing case. A file without either has one
 * passing case.
 */
export function formatJunitReport(
  { problems, files, failOn, expectations, assumedEmpty }: CheckReport,
  { nameObject }: View = { color: false },
): string {
  const view = {
    nameObject,
    assumptions: describeAssumedSources({ assumedEmpty }),
    isFailure: hasSeverityAtLeast(failOn === 'warning' ? 'warning' : 'error'),
  }
  const ofExpectations = expectations.map(expectation => ({
    ...expectation,
    name: formatExpectationTitle(expectation),
  }))
  const listed = new Set(ofExpectations.map(({ problem }) => problem))
  const ofProblems = problems.flatMap(problem => (listed.has(problem) ? [] : { uri: problem.uri, problem }))
  const casesByFile = Map.groupBy<string, TestCase>([...ofExpectations, ...ofProblems], ({ uri }) => uri)
  const suites = Array.from(new Set([...files, ...casesByFile.keys()]), uri => ({
    uri,
    cases: casesByFile.get(uri) ?? [{ uri, name: 'no problems' }],
  }))
  const tests = suites.reduce((sum, { cases }) => sum + cases.length, 0)
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    element('testsuites', { name: 'whichrule', tests, failures: problems.filter(view.isFailure).length }),
    ...suites.flatMap(({ uri, cases }) => suite(uri, cases, view)),
    '</testsuites>',
    '',
  ].join('\n')
}

interface TestCase {
  uri: string
  /** Default: the problem's rule and place. */
  name?: string
  problem?: Problem | undefined
  skipReason?: string | undefined
}

interface JunitView extends Pick<View, 'nameObject'> {
  /** Each suite states them, because JUnit has no output for a whole run. */
  assumptions: readonly string[]
  isFailure(problem: Problem): boolean
}

function suite(uri: string, cases: readonly TestCase[], view: JunitView): string[] {
  const failures = cases.filter(({ problem }) => problem && view.isFailure(problem)).length
  const skipped = cases.filter(({ skipReason }) => skipReason !== undefined).length
  const head = element('testsuite', { name: uri, tests: cases.length, failures, errors: 0, skipped })
  const output = view.assumptions.map(text => `<system-out>${escapeXml(text)}</system-out>`)
  const lines = [...cases.flatMap(each => testCase(each, view)), ...output]
  return [`  ${head}`, ...lines.map(line => `    ${line}`), '  </testsuite>']
}

function testCase({ uri, name, problem, skipReason }: TestCase, { nameObject, isFailure }: JunitView): string[] {
  const attributes = { name: name ?? '', classname: uri }
  if (skipReason !== undefined)
    return [element('testcase', attributes), `  ${element('skipped', { message: skipReason }, '/')}`, '</testcase>']
  if (!problem) return [element('testcase', attributes, '/')]
  const { rule, severity, message, range } = problem
  const object = nameObject?.(uri, range)
  const place = object ?? `${range.start.line + 1}:${range.start.character + 1}`
  const details = escapeXml(`${object ?? `${uri}:${place}`}: ${severity}: ${message} [${rule}]`)
  const inner = isFailure(problem)
    ? `${element('failure', { type: rule, message })}${details}</failure>`
    : `<system-out>${details}</system-out>`
  return [element('testcase', { name: name ?? `${rule} at ${place}`, classname: uri }), `  ${inner}`, '</testcase>']
}

function element(name: string, attributes: Record<string, string | number>, close: '/' | '' = ''): string {
  const list = Object.entries(attributes).map(([key, value]) => ` ${key}="${escapeXml(String(value))}"`)
  return `<${name}${list.join('')}${close}>`
}
