import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { indexPolicies } from '../../../server/src/analyzers/network-policy/evaluate/policies.ts'
import { indexPolicyPlaces } from '../../../server/src/analyzers/network-policy/evaluate/policy-places.ts'
import { resolveEndpoints } from '../../../server/src/analyzers/network-policy/explain/resolve-ends.ts'
import { suggestConnections } from '../../../server/src/analyzers/network-policy/explain/suggested-ends.ts'
import { objectsOfDocument } from '../../../server/src/analyzers/objects.ts'
import { buildManifestIndex, clusterPartOfObjects } from '../../../server/src/cluster/cluster.ts'
import { getRequestFiles } from '../../../server/src/features/query/request-files.ts'
import { parseRequest } from '../../../server/src/request/parse-request.ts'
import { fileOfText } from '../../../server/src/workspace/files/source-file.ts'
import { createSnapshot } from '../../../server/src/workspace/snapshot/snapshot.ts'
import { parseStream } from '../../../server/src/yaml/parse/stream.ts'

const maker = (kind: string, name: string, apiVersion = 'apps/v1') =>
  `{ apiVersion: ${apiVersion}, kind: ${kind}, metadata: { name: ${name}, namespace: shop }, spec: { template: { metadata: { labels: { of: ${name} } } } } }`

const TEXT = [
  maker('Deployment', 'web'),
  maker('StatefulSet', 'db'),
  maker('DaemonSet', 'agent'),
  maker('Job', 'load', 'batch/v1'),
  maker('Deployment', 'report'),
  '{ apiVersion: batch/v1, kind: CronJob, metadata: { name: report, namespace: shop }, spec: { jobTemplate: { spec: { template: { metadata: { labels: { of: night } } } } } } }',
  maker('DaemonSet', 'web-logs'),
  '{ apiVersion: v1, kind: Pod, metadata: { name: debug, namespace: shop, labels: { of: debug } } }',
  '{ apiVersion: v1, kind: Pod, metadata: { name: tools, namespace: shop, labels: { of: tools, tier: ops } } }',
  '{ apiVersion: v1, kind: Service, metadata: { name: data, namespace: shop }, spec: { clusterIP: 10.96.0.9, selector: { of: db }, ports: [{ port: 80 }] } }',
].join('\n---\n')
const cluster = buildManifestIndex(
  parseStream(TEXT).documents.map(at => clusterPartOfObjects(objectsOfDocument('a.yaml', at))),
)
const files = getRequestFiles(createSnapshot([fileOfText({ uri: 'a.yaml', text: TEXT })]))

function anyEnd(text: string) {
  const parsed = parseRequest(`${text} -> 192.0.2.1 TCP 1`, files)
  const [request] = 'requests' in parsed ? parsed.requests : []
  assert(request && 'from' in request, text)
  const [suggestion] = suggestConnections(
    request,
    cluster,
    indexPolicyPlaces(
      [],
      () => assert.fail(),
      indexPolicies(
        () => [],
        () => assert.fail(),
      ),
    ),
  )
  assert(suggestion)
  return resolveEndpoints({ ...suggestion.connection, protocol: 'TCP', port: 1 }, cluster).from
}

function end(text: string) {
  const from = anyEnd(text)
  assert(from.type === 'pod', text)
  return from
}

/** Each row has an endpoint as written in a request, its workload, and whether it names a single pod. */
const ENDS: [text: string, of: string | undefined, one: boolean][] = [
  ['shop/debug', 'debug', true],
  ['shop/web', 'web', false],
  ['deploy/web', 'web', false],
  ['deployment.apps/web', 'web', false],
  ['cronjob/report', 'night', false],
  ['pod/debug', 'debug', true],
  ['db-0.data', 'db', true],
  ['db-0.data.shop', 'db', true],
  ['db-0.data.shop.svc.cluster.local.', 'db', true],
  ['shop/Deployment/web', 'web', false],
  ['shop/deploy/web', 'web', false],
  ['shop/web-6d4cf56db6-x2x9k', 'web', true],
  ['shop/db-0', 'db', true],
  ['shop/agent-7xk2p', 'agent', true],
  ['shop/load-9zq4w', 'load', true],
  ['shop/report-29012345-x2x9k', 'night', true],
  ['shop/report-6d4cf56db6-x2x9k', 'report', true],
  ['shop/web-logs-7xk2p', 'web-logs', true],
  ['shop/db-x', undefined, true],
  ['shop/StatefulSet/web', undefined, false],
  ['other/web', undefined, true],
]

describe('the end of a connection', () => {
  for (const [text, of, one] of ENDS) {
    it(`${text} is ${of === undefined ? 'not known' : `a pod of ${of}`}`, () => {
      const { labels, podName, unknown } = end(text)
      assert.deepEqual(
        { of: labels.get('of'), one: podName !== undefined, unknown },
        { of, one, unknown: of === undefined },
      )
    })
  }

  for (const text of [
    'shop/data',
    'data',
    'svc/data',
    'shop/service/data',
    'data.shop',
    'data.shop.svc',
    'data.shop.svc.cluster.local',
    '10.96.0.9',
  ]) {
    it(`${text} is the pods of the Service`, () => assert.equal(end(text).workload?.name, 'db'))
  }

  for (const text of ['example.com', 'www.example.com', 'data.io', 'web-1.example.dev']) {
    it(`${text} is outside the cluster`, () => assert.equal(anyEnd(text).type, 'address'))
  }

  for (const text of ['data.svc', 'data.cluster.local', '10-1-2-3.shop.pod.cluster.local']) {
    it(`${text} is rejected`, () => assert('problem' in parseRequest(`web -> ${text} 80`, files)))
  }

  it('given by labels has these and no others', () => {
    const { labels, workload, unknown } = end('shop/(tier=ops)')
    assert.deepEqual([...labels], [['tier', 'ops']])
    assert.equal(workload?.name, 'tools')
    assert.equal(unknown, false)
  })
})
