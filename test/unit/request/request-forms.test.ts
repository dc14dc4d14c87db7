import assert from 'node:assert/strict'
import { test } from 'vitest'
import { parseRequest } from '../../../server/src/request/parse-request.ts'
import { REQUEST_FORMS } from '../../support/request-forms.ts'

for (const request of REQUEST_FORMS) {
  test(`${request.split('\n')[0]} is read`, () => {
    const parsed = parseRequest(request)
    assert.ok('requests' in parsed && parsed.requests.length > 0, JSON.stringify(parsed))
  })
}
