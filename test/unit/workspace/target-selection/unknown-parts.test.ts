/** Tests when a target that is only partly known joins a row, or is reported as failed. */
import assert from 'node:assert/strict'
import { describe, test } from 'vitest'
import { INPUT_LIMITS } from '../../../../server/src/base/limits.ts'
import { runSync } from '../../../../server/src/base/task.ts'
import { fileOfText } from '../../../../server/src/workspace/files/source-file.ts'
import { createSnapshot } from '../../../../server/src/workspace/snapshot/snapshot.ts'
import { selectTargets } from '../../../../server/src/workspace/target-selection/clusters.ts'
import { denyAll, manifest } from '../../../support/allow-manifests.ts'
import { account, chart, type Files, overlay, podGrant, toSources } from '../../../support/small-projects.ts'

const APP = overlay('app', account('shop/web'))

/** Selects the targets for the permissions of shop/web, and returns their paths. */
function select(files: Files, unreadPath?: string) {
  const sources = toSources(files)
    .map(source => fileOfText(source))
    .map(file => (file.path === unreadPath ? { ...file, unreadReason: 'permission denied' } : file))
  const query = { analyzer: 'rbac', participants: [{ type: 'account', namespace: 'shop', name: 'web' }] } as const
  const { clusters, failed } = runSync(selectTargets(createSnapshot(sources), query, {}))
  return {
    rows: clusters.map(({ targets }) => targets.map(({ path }) => path).join(' + ')),
    failed: failed.map(({ path }) => path),
  }
}

describe('a target without the account', () => {
  test('joins the row if one of its manifests was not read', () => {
    assert.deepEqual(select({ ...APP, ...overlay('ops', '') }, 'ops/all.yaml').rows, ['app + ops', 'app'])
  })

  test('stays out if the unread path is not a manifest', () => {
    const files = {
      ...APP,
      ...overlay('ops', account('ops/agent')),
      'ops/kustomization.yaml': 'resources: [all.yaml, output]',
      'ops/output': '',
    }
    assert.deepEqual(select(files, 'ops/output').rows, ['app'])
  })

  test('joins the row if it is nested too deeply to build', () => {
    const depth = INPUT_LIMITS.kustomizationDepth + 1
    const layers = Array.from({ length: depth }, (_, i) => [
      `layer${i}/kustomization.yaml`,
      `resources: [../layer${i + 1}]`,
    ])
    const files = { ...APP, ...Object.fromEntries(layers), ...overlay(`layer${depth}`, account('ops/agent')) }
    assert.deepEqual(select(files).rows, ['app + layer0', 'app'])
  })

  test.each([
    ['RoleBinding', ['app + ops', 'app']],
    ['NetworkPolicy', ['app']],
  ])('that generates a %s gives the rows %j', (kind, rows) => {
    const rule = `{ name: defaults, generate: { kind: ${kind}, name: defaults, namespace: "{{request.object.metadata.name}}" } }`
    const policy = manifest('kyverno.io/v1', 'ClusterPolicy', 'defaults', `spec: { rules: [${rule}] }`)
    assert.deepEqual(select({ ...APP, ...overlay('ops', policy) }).rows, rows)
  })
})

describe('a chart that cannot be rendered', () => {
  const withBrokenChart = (objects: string) => ({
    ...APP,
    ...chart('ops', objects.replace('agent', '{{ .Values.missing.name }}')),
  })
  const GRANT = podGrant('ops/agent', 'list', '{ kind: User, name: marta }')

  test('is only reported if the broken template can grant permissions', () => {
    const withPolicy = { ...withBrokenChart(denyAll('ops/agent')), 'ops/values.yaml': 'name: web\n' }
    assert.deepEqual(select(withBrokenChart(GRANT)).failed, ['ops'])
    assert.deepEqual(select(withPolicy).failed, [])
  })

  test('is reported if it lacks a name, unless its Chart.yaml is a template', () => {
    const listFailed = (name: string) =>
      select({ ...withBrokenChart(GRANT), 'ops/Chart.yaml': `apiVersion: v2\nversion: 1.0.0\n${name}` }).failed
    assert.deepEqual(listFailed(''), ['ops'])
    assert.deepEqual(listFailed('name: {{ project }}\n'), [])
  })
})
