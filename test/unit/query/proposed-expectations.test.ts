import assert from 'node:assert/strict'
import { test } from 'vitest'
import { runSync } from '../../../server/src/base/task.ts'
import { proposeExpectation, toExpectation } from '../../../server/src/features/query/comments/to-expectation.ts'
import { parseStream } from '../../../server/src/yaml/parse/stream.ts'
import { manifest, workload } from '../../support/allow-manifests.ts'
import { ask, ingressPolicy, podGrant, remoteRelease, toSources } from '../../support/small-projects.ts'
import { snapshotOfTexts } from '../../support/snapshot.ts'

const POLICY = ingressPolicy('shop/db', 'db') + remoteRelease('shop')
const PODS = ['shop/web', 'shop/db', 'blog/web', 'blog/db'].map(place => workload(place)).join('')

test.each([
  ['a definite answer', 'blog/web -> blog/db 8080', ['Expect this answer: allowed']],
  ['an answer that depends on an unread chart', 'shop/web -> shop/db 8080', []],
  ['a misspelled label', 'blog/db -> blog/(app=wbe) 8080', []],
])('the refactorings for %s', (_, request, titles) => {
  const text = POLICY.replace('---', `# explain: ${request}`) + PODS
  const [document] = parseStream(text).documents
  assert.ok(document)
  const snapshot = snapshotOfTexts(toSources({ 'all.yaml': text }))
  const refactorings = toExpectation('all.yaml', document, { line: 0, character: 0 }, { snapshot })
  assert.deepEqual(
    refactorings.map(({ title }) => title),
    titles,
  )
})

test('a command with several requests is not reduced to its first one', () => {
  const files = { 'all.yaml': podGrant('shop/reader', 'list', '{ kind: Group, name: "system:authenticated" }') }
  const request = 'kubectl get pods,secrets -n shop'
  const proposal = runSync(proposeExpectation(request, ask(files, request), snapshotOfTexts(toSources(files)), {}))
  assert.match(proposal && 'error' in proposal ? proposal.error : '', /the answer to "list secrets/)
})

test('a flow keeps its meaning if a workload has its labels and more', () => {
  const files = {
    'all.yaml':
      workload('shop/web').replaceAll('app: web', 'app: web, tier: front') +
      workload('shop/db') +
      manifest(
        'networking.k8s.io/v1',
        'NetworkPolicy',
        'shop/db',
        'spec: { podSelector: {}, ingress: [{ from: [{ podSelector: { matchLabels: { tier: front } } }] }] }',
      ),
  }
  const endOf = (app: string) => ({ namespace: 'shop', pod_name: `${app}-debug`, labels: [`k8s:app=${app}`] })
  const flow = JSON.stringify({
    flow: {
      verdict: 'DROPPED',
      IP: { source: '10.0.0.1', destination: '10.0.0.2' },
      l4: { TCP: { source_port: 40000, destination_port: 8080 } },
      source: endOf('web'),
      destination: endOf('db'),
    },
  })
  const proposal = runSync(proposeExpectation(flow, ask(files, flow), snapshotOfTexts(toSources(files)), {}))
  assert.deepEqual(proposal, { expectation: 'shop/(app=web,other=other) -> shop/(app=db) TCP 8080 => denied' })
  assert.equal(ask(files, 'shop/(app=web) -> shop/(app=db) 8080').word, 'Allowed')
})
