import assert from 'node:assert/strict'
import { test } from 'vitest'
import { exampleProblems } from '../../../scripts/generate/examples.ts'
import { analyzers } from '../../../server/src/analyzers/index.ts'
import type { Problem } from '../../../server/src/api/problem.ts'
import { ruleIds, rulePages } from '../../../server/src/rules/index.ts'

const told = (problems: readonly Problem[]) =>
  problems.map(({ rule, severity, message }) => `${severity} ${rule}: ${message}`)

for (const rule of rulePages) {
  const { bad, good } = rule.docs
  if (bad !== undefined) {
    test(`the bad example of ${rule.id} is reported, and no other error is in it`, () => {
      const problems = exampleProblems(rule, bad)
      assert.ok(
        problems.some(problem => problem.rule === rule.id),
        told(problems).join('\n'),
      )
      assert.deepEqual(told(problems.filter(({ severity, rule: id }) => severity === 'error' && id !== rule.id)), [])
    })
  }
  if (good !== undefined) {
    test(`the good example of ${rule.id} is right`, () => {
      const problems = exampleProblems(rule, good)
      assert.deepEqual(told(problems.filter(({ severity }) => severity === 'error' || severity === 'warning')), [])
    })
  }
}

test('every rule of a kind has a bad and a good example', () => {
  const rules = analyzers.flatMap(analyzer => analyzer.rules)
  assert.deepEqual(
    rules.filter(({ docs }) => docs.bad === '' || docs.good === ''),
    [],
  )
})

test('no two rules have the same id', () => {
  assert.equal(ruleIds.size, rulePages.length)
})

test('the summary of each rule is one sentence of at most 22 words', () => {
  const isOneSentence = (text: string) => text.endsWith('.') && !/\n|[.?!:;] /.test(text)
  const summaries = rulePages.map(({ docs }) => docs.finds)
  assert.deepEqual(
    summaries.filter(summary => !isOneSentence(summary) || summary.split(' ').length > 22),
    [],
  )
})

test('each exception of a rule starts like a sentence and ends with a period', () => {
  // The names of these programs stay lowercase at the start of a sentence.
  const sentenceStart = /^(?:[A-Z"]|(?:kube-apiserver|kubectl|kubelet|kustomize|controller-gen) )/
  const exceptions = rulePages.flatMap(({ docs }) => docs.exceptions ?? [])
  assert.deepEqual(
    exceptions.filter(text => !sentenceStart.test(text) || !text.endsWith('.')),
    [],
  )
})
