import assert from 'node:assert/strict'
import { test } from 'vitest'
import { explain } from '../../../server/src/index.ts'

const policy = {
  uri: 'file:///audit/policy.yaml',
  text: 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: None, users: [bob]}, {level: Metadata}]\n',
}

const serverWith = (flags: string) => ({
  uri: 'file:///kubeadm.yaml',
  text: `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
apiServer:
  extraArgs:
    - {name: audit-policy-file, value: /etc/kubernetes/pki/policy.yaml}
${flags}  extraVolumes:
    - {name: logs, hostPath: /srv/audit, mountPath: /var/log/audit}
`,
})

/** Returns the trace steps that say where an audit event is sent. */
const destinations = (flags: string, request = 'get pods --as alice') =>
  explain([policy, serverWith(flags)], request).flatMap(({ trace }) =>
    trace.flatMap(({ uri, reason }) => (uri === policy.uri ? [] : [reason])),
  )

const LOG = '    - {name: audit-log-path, value: /var/log/audit/audit.log}\n'
const WEBHOOK = '    - {name: audit-webhook-config-file, value: /etc/kubernetes/pki/hook.yaml}\n'

test('an answer says where the event is written, on the node', () => {
  assert.deepEqual(destinations(LOG), ['written to /srv/audit/audit.log on the node'])
  assert.deepEqual(destinations(LOG + WEBHOOK), [
    'written to /srv/audit/audit.log on the node',
    'sent to the server in /etc/kubernetes/pki/hook.yaml, in batches',
  ])
})

test('an answer says why an event is lost', () => {
  assert.deepEqual(destinations(''), ['nothing is written: --audit-log-path is missing'])
  assert.deepEqual(destinations(LOG.replace('/var/log', '/tmp')), [
    'written to /tmp/audit/audit.log in the container, and lost with the pod',
  ])
})

test('an answer does not invent a place for the event', () => {
  assert.deepEqual(destinations(LOG.replace('/var/log', '$(LOGS)')), ['written to {{…}}/audit/audit.log'])
  assert.deepEqual(destinations(LOG.replace('/var/log', '/etc/ssl/certs')), ['nothing is written'])
})

test('a request that is not logged goes nowhere, and other servers have other policies', () => {
  assert.deepEqual(destinations(LOG, 'get pods --as bob'), [])
  const other = { ...policy, uri: 'file:///audit/other.yaml' }
  const [answer] = explain([other, serverWith(LOG)], 'get pods --as alice')
  assert.ok(answer?.trace.every(({ uri }) => uri === other.uri))
})
