import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { describe, it } from 'vitest'
import type { DriverChange, GrantedRule, TargetDefinition } from '../../../server/src/index.ts'
import { listDiffEntries } from '../../../server/src/output/diff/plan.ts'
import { type Connection, edgesOf, type Permission, singleConnections, singlePermissions } from './meaning.ts'
import { diffAfter, type Files, sourcesOf, withoutNoEffect } from './project.ts'

const table = (name: string) =>
  JSON.parse(readFileSync(new URL(`../../cases/changes/${name}.json`, import.meta.url), 'utf8'))

type InTarget<T> = T & { target?: string }

interface Project {
  id: string
  before: Files
  after: Files
  targets?: TargetDefinition[]
  /** An object changes without an entry. */
  showsNoEffect?: true
  failOn?: { opened?: number; danger?: number }
  expect: {
    permissions: InTarget<Permission>[]
    connections: InTarget<Connection>[]
    drivers: Pick<DriverChange, 'driver' | 'field' | 'mustRecreate'>[]
  }
}

describe('projects before and after a change', () => {
  it.each<Project>(table('diff-projects').cases)(
    '$id',
    ({ before, after, targets, showsNoEffect = false, failOn = {}, expect }) => {
      const chart = targets?.find(one => one.helm)
      const found = diffAfter(before, after, { target: chart && { ...chart, helm: `file:///project/${chart.helm}` } })
      assert.deepEqual(singlePermissions(found.permissions), singlePermissions(expect.permissions))
      const edges = edgesOf([...found.connections, ...expect.connections])
      assert.deepEqual(singleConnections(found.connections, edges), singleConnections(expect.connections, edges))
      const fieldsOf = (all: typeof expect.drivers) =>
        all.map(one => `${one.driver} ${one.field} ${one.mustRecreate}`).sort()
      assert.deepEqual(fieldsOf(found.drivers), fieldsOf(expect.drivers))
      assert.deepEqual([found.audit, withoutNoEffect(found).notCompared], [[], []])
      assert.equal(found.notCompared.length > 0, showsNoEffect)

      const entries = listDiffEntries(found)
      const expected = [...expect.permissions, ...expect.connections]
      assert.equal(entries.length > 0, expected.length + expect.drivers.length > 0)
      const uris = [before, after].flatMap(sourcesOf).map(({ uri }) => uri)
      for (const { location, target, dependsOn } of entries) {
        assert.ok(uris.includes(location.uri) && dependsOn === undefined)
        assert.ok(target.includes(expected[0]?.target ?? ''))
      }
      const opened =
        found.permissions.some(one => one.change === 'gained') || found.connections.some(one => one.after.length > 0)
      const statuses = { opened: Number(opened), danger: Number(entries.some(one => one.danger)) }
      assert.deepEqual({ ...statuses, ...failOn }, statuses)
    },
  )
})

const boundToAlice = (rules: GrantedRule[]): Files => ({
  'role.yaml': [
    { kind: 'ClusterRole', rules },
    {
      kind: 'ClusterRoleBinding',
      roleRef: { kind: 'ClusterRole', name: 'a' },
      subjects: [{ kind: 'User', name: 'alice' }],
    },
  ]
    .map(one => JSON.stringify({ apiVersion: 'rbac.authorization.k8s.io/v1', metadata: { name: 'a' }, ...one }))
    .join('\n---\n'),
})

/** No client can send these. */
const NOT_SERVED = / (?:apps\/jobs|batch\/deployments) /

describe('rules that the escalation check of kube-apiserver has compared', () => {
  type Row = { id: string } & Record<'before' | 'after' | 'gained' | 'lost', GrantedRule[]>
  it.each<Row>(table('rbac-diff-cases'))('$id', row => {
    const expected = (['gained', 'lost'] as const).flatMap(change =>
      row[change].map(
        (rule): Permission => ({ change, subject: { kind: 'User', name: 'alice' }, namespace: '', rule }),
      ),
    )
    assert.deepEqual(
      singlePermissions(diffAfter(boundToAlice(row.before), boundToAlice(row.after)).permissions),
      singlePermissions(expected).filter(one => !NOT_SERVED.test(one)),
    )
  })
})
