import assert from 'node:assert/strict'
import { test } from 'vitest'
import { findError } from '../../../client/src/explain/find-error.ts'
import { isErrorText } from '../../../server/src/request/parse-request.ts'

const FLOW = 'shop/web-6d4cf56db6-x2x8q:40112 (ID:1201) <> shop/db-0:5432 (ID:1202)'

const flowInJson = (verdict: string) =>
  `{"flow":{${verdict},"l4":{"TCP":{"destination_port":5432}},"source":{"namespace":"shop","pod_name":"web"},"destination":{"namespace":"shop","pod_name":"db-0"}}}`

/** The link is between « and ». */
const ERRORS = [
  'Error from server (Forbidden): pods is forbidden: «User "alice" cannot list resource "pods" in API group "" in the namespace "shop"»',
  'nodes is forbidden: «User "Jun Li" cannot list resource "nodes" in API group "" at the cluster scope», retrying',
  '{"error":"«User \\"alice\\" cannot get resource \\"pods\\" in API group \\"\\" at the cluster scope»"}',
  'forbidden: «User "system:anonymous" cannot get path "/metrics"»',
  'roles.rbac.authorization.k8s.io "a" is forbidden: user "ci" (groups=["dev"]) «is attempting to grant RBAC permissions not currently held:\\n{APIGroups:[""], Resources:["pods"], Verbs:["get"]}»',
  `Dec  1 10:00:00.000: «${FLOW} Policy denied DROPPED» (TCP Flags: SYN)`,
  `Dec  1 10:00:00.000: «${FLOW} policy-verdict:none EGRESS DENIED» (TCP Flags: SYN)`,
  flowInJson('"verdict":"DROPPED",«"drop_reason_desc":"POLICY_DENIED"»'),
]

test.each(ERRORS)('a line that the server reads as an error has a link: %s', marked => {
  const line = marked.replaceAll(/[«»]/g, '')
  const startIndex = marked.indexOf('«')
  assert.deepEqual(findError(line), { startIndex, length: marked.indexOf('»') - startIndex - 1 })
  assert.ok(isErrorText(line))
})

test.each([
  'HTTP/1.1 403 Forbidden',
  'User alice cannot log in',
  `${FLOW} to-endpoint FORWARDED (TCP Flags: SYN)`,
  `${FLOW} Stale or unroutable IP DROPPED (TCP Flags: SYN)`,
  'main -> origin/main ACCESS DENIED',
  flowInJson('"verdict":"FORWARDED"'),
])('another line has none: %s', line => assert.equal(findError(line), undefined))
