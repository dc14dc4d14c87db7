import assert from 'node:assert/strict'
import { test } from 'vitest'
import { NOWHERE } from '../../../server/src/helm/model/trace.ts'
import { executeTemplate } from '../../../server/src/helm/template/execute.ts'
import { parseTemplate } from '../../../server/src/helm/template/parse.ts'
import { APPLICATION_SET_FUNCTIONS } from '../../../server/src/workspace/installed/set-functions.ts'

test.each([
  ['"_Team A.eu_" | normalize', 'team-a.eu'],
  ['"feat/New_login.page" | slugify', 'feat-new-login-page'],
  ['"feat/new-login-page" | slugify 12', 'feat-new'],
  ['"feat/new-login-page" | slugify 12 false', 'feat-new-log'],
  ['"authentication" | slugify 4', 'auth'],
])('in an ApplicationSet, %s is %s', (pipeline, expected) => {
  const { body } = parseTemplate(`{{ ${pipeline} }}`)
  const environment = { find: () => undefined, functions: APPLICATION_SET_FUNCTIONS, depth: 0 }
  assert.equal(executeTemplate({ body, source: NOWHERE }, undefined, environment).text, expected)
})
