/** Tests in which base, chart or test folder the names of a request are found. */
import assert from 'node:assert/strict'
import { describe, test } from 'vitest'
import { runSync } from '../../../../server/src/base/task.ts'
import { fileOfText } from '../../../../server/src/workspace/files/source-file.ts'
import { createSnapshot } from '../../../../server/src/workspace/snapshot/snapshot.ts'
import { findMeantUser } from '../../../../server/src/workspace/target-selection/account-names.ts'
import { selectTargets } from '../../../../server/src/workspace/target-selection/clusters.ts'
import { denyAll, service, workload } from '../../../support/allow-manifests.ts'
import {
  account,
  ask,
  chart,
  clusterBinding,
  fluxCluster,
  ifValue,
  listRows,
  overlay,
  podClusterRole,
  podGrant,
  remoteRelease,
  toSources,
} from '../../../support/small-projects.ts'
import { snapshotOfTexts } from '../../../support/snapshot.ts'

const AS_WEB = 'list pods -n shop --as system:serviceaccount:shop:web'
const ERROR =
  'pods is forbidden: User "system:serviceaccount:shop:web" cannot list resource "pods" in API group "" in the namespace "shop"'
const WEB_APP = account('shop/web') + podGrant('shop/reader', 'list')
const movedToDemo = (base: string) => ({
  [`${base}-demo/kustomization.yaml`]: `resources: [../${base}]\nnamespace: demo`,
})

describe('a short name', () => {
  test.each(['org/shop/web', 'example.com/web'])('%s is a user, because it cannot be an account', user => {
    assert.deepEqual(
      findMeantUser(user, snapshotOfTexts(toSources(overlay('app', WEB_APP))), () => false),
      { user },
    )
  })

  test('is in "default" if neither the row nor the request has a namespace', () => {
    const grant =
      podClusterRole('reader', 'list') +
      clusterBinding('reader', '{ kind: Group, name: "system:serviceaccounts:default" }')
    const files = { ...fluxCluster('dev', account('shop/web')), ...fluxCluster('local', account('web') + grant) }
    assert.deepEqual(listRows(files, 'list pods -A --as web'), ['Denied: clusters/dev', 'Allowed: clusters/local'])
  })
})

describe('a name that no overlay has', () => {
  test('gets a row for each of two unrelated bases', () => {
    const files = {
      ...overlay('full', WEB_APP),
      ...overlay('lite', account('shop/web') + podGrant('shop/reader', 'get')),
      ...movedToDemo('full'),
      ...movedToDemo('lite'),
    }
    assert.deepEqual(listRows(files, AS_WEB).sort(), ['Allowed: full', 'Denied: lite'])
  })

  test('is found in a base although another overlay has a Service with that name', () => {
    const files = {
      ...overlay('base', workload('shop/db') + denyAll('shop/deny')),
      ...movedToDemo('base'),
      ...overlay('front', workload('shop/web') + service('shop/db', 'db')),
    }
    assert.deepEqual(listRows(files, 'shop/web -> shop/db 8080'), ['Denied: front with base', 'Allowed: front'])
  })

  test('is found in a disabled file before a pasted error moves an overlay', () => {
    const files = {
      ...overlay('demo', account('demo/web')),
      ...overlay('prod', account('shop/db')),
      'prod/kustomization.yaml': 'resources:\n- all.yaml\n# - web.yaml\n',
      'prod/web.yaml': account('shop/web'),
    }
    assert.deepEqual(ask(files, ERROR).targets, ['prod'])
  })

  test('enables the template that has it, and not the first with its kind', () => {
    const grant = podGrant('shop/reader', 'list', '{ kind: ServiceAccount, name: vault-csi, namespace: shop }')
    const files = {
      ...chart('vault', ifValue('agent', account('vault-agent')), 'agent: false\ncsi: false\n'),
      'vault/templates/aborted.yaml': `{{- if false }}\n${account('vault-old')}{{- end }}\n`,
      'vault/templates/csi.yaml': ifValue('csi', account('vault-csi') + grant),
    }
    assert.equal(ask(files, 'list pods -n shop --as shop/vault-csi').word, 'Allowed')
  })

  test('names a release of each chart whose suffix fits', () => {
    const name = '{{ .Release.Name }}-worker'
    const worker = (verb: string) =>
      account(name) + podGrant('reader', verb, `{ kind: ServiceAccount, name: ${name}, namespace: shop }`)
    const files = { ...chart('full', worker('list')), ...chart('lite', worker('get')) }
    assert.deepEqual(listRows(files, 'list pods -n shop --as shop/newsletter-worker'), [
      'Allowed: full',
      'Denied: lite',
    ])
  })

  test('names a release, unless a remote chart of a cluster may have it', () => {
    const files = { ...fluxCluster('prod', remoteRelease('shop')), ...chart('tool', account('{{ .Release.Name }}')) }
    assert.deepEqual(listRows(files, AS_WEB), ['Depends: clusters/prod'])
    assert.match(listRows({ ...files, ...fluxCluster('prod', account('shop/db')) }, AS_WEB).join(), /tool/)
  })
})

describe('test data', () => {
  test('gets a row only while it is open', () => {
    const files = {
      ...overlay('app', account('shop/web') + podGrant('shop/reader', 'get')),
      'testdata/all.yaml': WEB_APP,
    }
    const snapshot = createSnapshot(
      toSources(files).map(file => fileOfText(file)),
      { repository: '' },
    )
    const query = { analyzer: 'rbac', participants: [{ type: 'account', namespace: 'shop', name: 'web' }] } as const
    const countRows = (openFile?: string) => runSync(selectTargets(snapshot, query, { openFile })).clusters.length
    assert.equal(countRows(), 1)
    assert.equal(countRows('testdata/all.yaml'), 2)
  })
})

describe('a user that one overlay binds', () => {
  const DEV = overlay('dev', podGrant('shop/reader', 'list', '{ kind: User, name: marta }'))
  const AS_MARTA = 'list pods -n shop --as marta'

  test('gets no row for a cluster without roles or bindings', () => {
    const files = { ...DEV, ...fluxCluster('edge', denyAll('cdn/deny')) }
    assert.deepEqual(listRows(files, AS_MARTA), ['Allowed: dev'])
  })
})
