import assert from 'node:assert/strict'
import { it } from 'vitest'
import { parseRequest } from '../../../server/src/index.ts'

const event = (decision: string): string =>
  JSON.stringify({
    apiVersion: 'audit.k8s.io/v1',
    kind: 'Event',
    verb: 'get',
    requestURI: '/metrics',
    user: { username: 'alice' },
    responseStatus: { code: 403 },
    annotations: { 'authorization.k8s.io/decision': decision },
  })

const CASES: Record<string, [text: string, wasDenied?: true]> = {
  'a 403 for a resource': [
    'pods is forbidden: User "alice" cannot list resource "pods" in API group "" at the cluster scope',
    true,
  ],
  'a 403 for a path': ['forbidden: User "alice" cannot get path "/metrics"', true],
  'an event with the decision forbid': [event('forbid'), true],
  'an event that admission rejected': [event('allow')],
  'an escalation': [
    'roles.rbac.authorization.k8s.io "a" is forbidden: user "alice" (groups=["b"]) is attempting to grant RBAC permissions not currently held:\n{APIGroups:[""], Resources:["pods"], Verbs:["get"]}',
  ],
  'a typed request': ['list pods as alice'],
}

for (const [title, [text, wasDenied]] of Object.entries(CASES))
  it(`${title} ${wasDenied ? 'shows' : 'does not show'} that the authorizer denied the request`, () => {
    const parsed = parseRequest(text)
    assert.ok('requests' in parsed)
    assert.deepEqual(
      parsed.requests.map(request => 'verb' in request && request.wasDenied),
      [wasDenied],
    )
  })
