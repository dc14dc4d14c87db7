import assert from 'node:assert/strict'
import fc from 'fast-check'
import { test } from 'vitest'
import { runSync } from '../../../server/src/base/task.ts'
import { diffEverything } from '../../../server/src/features/diff/diff.ts'
import { type Diff, diff, type SourceText } from '../../../server/src/index.ts'
import { createSnapshot } from '../../../server/src/workspace/snapshot.ts'
import { fileOfText } from '../../../server/src/workspace/source-file.ts'
import { runsOf } from '../../amount.ts'

const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1'
const namespace = fc.constantFrom('shop', 'blog', 'wiki')
const rules = fc
  .constantFrom('pods', 'secrets', 'services')
  .map(resource => `rules: [{apiGroups: [""], resources: [${resource}], verbs: [get, create]}]`)
const subject = fc.oneof(
  fc.constantFrom('{kind: User, name: ada}', '{kind: Group, name: "system:authenticated"}'),
  namespace.map(home => `{kind: ServiceAccount, name: web, namespace: ${home}}`),
)
const roleName = fc.constantFrom('view', 'role0', 'role1', 'role2')

/** The file with this number. Its objects are named after it, so no two files are alternatives. */
const objectFor = (i: number) =>
  fc.oneof(
    fc
      .tuple(namespace, rules)
      .map(([place, body]) => `${RBAC}\nkind: Role\nmetadata: {name: role${i}, namespace: ${place}}\n${body}`),
    rules.map(body => `${RBAC}\nkind: ClusterRole\nmetadata: {name: role${i}}\n${body}`),
    {
      weight: 4,
      arbitrary: fc
        .tuple(namespace, fc.constantFrom('Role', 'ClusterRole'), roleName, subject)
        .map(
          ([place, kind, name, who]) =>
            `${RBAC}\nkind: RoleBinding\nmetadata: {name: b${i}, namespace: ${place}}\nroleRef:\n  kind: ${kind}\n  name: ${name}\nsubjects: [${who}]`,
        ),
    },
    fc
      .tuple(roleName, subject)
      .map(
        ([name, who]) =>
          `${RBAC}\nkind: ClusterRoleBinding\nmetadata: {name: b${i}}\nroleRef: {kind: ClusterRole, name: ${name}}\nsubjects: [${who}]`,
      ),
    namespace.map(
      place =>
        `apiVersion: v1\nkind: Pod\nmetadata: {name: pod${i}, namespace: ${place}}\nspec: {containers: [{name: a}]}`,
    ),
    namespace.map(
      place =>
        `apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: p${i}, namespace: ${place}}\nspec: {podSelector: {}}`,
    ),
  )

const COUNT = 8
const repository = fc.tuple(...Array.from({ length: COUNT }, (_, i) => objectFor(i)))
const toFiles = (texts: readonly string[]): SourceText[] => texts.map((text, i) => ({ uri: `folder${i}/a.yaml`, text }))

/** Subjects are listed in the order in which a cluster first names them, which can be in a file that the change does not concern. */
const inFixedOrder = (result: Diff) => ({
  ...result,
  permissions: result.permissions.map(entry => JSON.stringify(entry)).sort(),
})

test('the diff that starts from the changed files equals the diff of everything', () => {
  fc.assert(
    fc.property(repository, repository, fc.nat(COUNT - 1), (texts, others, changed) => {
      const [before, after] = [toFiles(texts), toFiles(texts.with(changed, others[changed] ?? ''))]
      // Snapshots that share nothing, so that every object is compared.
      const snapshots = {
        before: createSnapshot(before.map(file => fileOfText(file))),
        after: createSnapshot(after.map(file => fileOfText(file))),
      }
      assert.deepEqual(inFixedOrder(diff(after, before)), inFixedOrder(runSync(diffEverything(snapshots, {}))))
    }),
    { numRuns: runsOf(300) },
  )
})
