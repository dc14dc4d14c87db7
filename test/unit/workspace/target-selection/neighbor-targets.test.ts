/** Tests when the other charts and folders of a repository take part in an answer or a diff. */
import assert from 'node:assert/strict'
import { test } from 'vitest'
import { runSync } from '../../../../server/src/base/task.ts'
import { permissions } from '../../../../server/src/index.ts'
import { toReleaseOptions } from '../../../../server/src/workspace/charts/chart-target.ts'
import { fileOfText } from '../../../../server/src/workspace/files/source-file.ts'
import { createSnapshot } from '../../../../server/src/workspace/snapshot/snapshot.ts'
import { createNamedTargetFinder } from '../../../../server/src/workspace/target-selection/arguments.ts'
import { denyAll, manifest, workload } from '../../../support/allow-manifests.ts'
import {
  account,
  ask,
  chart,
  fluxCluster,
  ingressPolicy,
  listRows,
  overlay,
  podClusterRole,
  podGrant,
  toSources,
} from '../../../support/small-projects.ts'
import { diffAfter, linesOf } from '../../diff/project.ts'

const AS_MARTA = 'list pods -n shop --as marta'
const FROM_WEB = '{ from: [{ podSelector: { matchLabels: { app: web } } }] }'

test('if all roles are in other namespaces, a chart answers for a human user, unlike an overlay', () => {
  const files = { ...overlay('dev', podGrant('wiki/reader', 'get')), ...chart('tool', podGrant('blog/reader', 'list')) }
  assert.deepEqual(listRows(files, AS_MARTA), ['Denied: tool'])
})

test('a Flux cluster with only a Calico policy is no row of an answer about permissions', () => {
  const files = {
    ...overlay('dev', podGrant('shop/marta', 'list', '{ kind: User, name: marta }')),
    ...fluxCluster(
      'prod',
      manifest('projectcalico.org/v3', 'GlobalNetworkPolicy', 'deny', 'spec: { selector: all() }'),
    ),
  }
  assert.deepEqual(listRows(files, AS_MARTA), ['Allowed: dev'])
})

test('a list of permissions leaves out a disabled application', () => {
  const files = {
    ...fluxCluster('prod', account('shop/web') + podGrant('shop/getter', 'get')),
    'clusters/prod/kustomization.yaml': 'resources:\n- apps.yaml\n# - extra.yaml\n',
    'clusters/prod/extra.yaml': manifest(
      'kustomize.toolkit.fluxcd.io/v1',
      'Kustomization',
      'flux-system/extra',
      'spec: { path: ./extra, sourceRef: { kind: GitRepository, name: flux-system } }',
    ),
    ...overlay('extra', podGrant('shop/lister', 'list')),
  }
  assert.deepEqual(ask(files, 'list pods -n shop --as shop/web').notes, ['With clusters/prod/extra.yaml: allowed'])
  const list = JSON.stringify(permissions(toSources(files), { user: 'system:serviceaccount:shop:web' }))
  assert.match(list, /getter/)
  assert.doesNotMatch(list, /lister/)
})

test("a name that a chart has in two namespaces means the pods in the release's namespace", () => {
  const files = chart('shop', workload('db') + workload('blog/db') + denyAll('deny') + denyAll('blog/deny', 'Egress'))
  assert.equal(ask(files, '10.0.0.1 -> db 8080', { targets: [{ helm: 'shop', namespace: 'shop' }] }).word, 'Denied')
})

test('a plain file only shares a cluster with a named overlay if it is named too', () => {
  const files = { ...overlay('dev', account('shop/web')), 'roles/all.yaml': podClusterRole('viewer', 'get') }
  const countSiblings = (...namedPaths: string[]) => {
    const snapshot = createSnapshot(
      toSources(files).map(file => fileOfText(file)),
      { input: 'folders', namedPaths },
    )
    const findNamed = createNamedTargetFinder(snapshot)
    return runSync(snapshot.targets()).built.map(target => findNamed(target, toReleaseOptions({})).length)
  }
  assert.deepEqual(countSiblings('dev'), [0, 0])
  assert.deepEqual(countSiblings('dev', 'roles/all.yaml'), [1, 1])
})

test("a chart's changed policy is not compared with the workloads of another chart", () => {
  const db = (rules: string) => chart('db', workload('db') + ingressPolicy('db', 'db', rules))
  const alone = linesOf(diffAfter(db(''), db(FROM_WEB)))
  assert.notDeepEqual(alone, [])
  assert.deepEqual(linesOf(diffAfter({ ...db(''), ...chart('web', workload('web')) }, db(FROM_WEB))), alone)
})
