import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { shouldStartServer } from '../../../client/src/server/activation-words.ts'
import { analyzers } from '../../../server/src/analyzers/index.ts'
import { check } from '../../../server/src/index.ts'
import { applyFixes } from '../../support/fixture.ts'

const uri = 'file:///a.yaml'
const unserved = (text: string) => check([{ uri, text }]).filter(({ apiServer }) => apiServer?.type === 'NoKindMatch')

const VERSIONS: Readonly<Record<string, string>> = {
  'networking.k8s.io': 'networking.k8s.io/v1',
  'rbac.authorization.k8s.io': 'rbac.authorization.k8s.io/v1',
  'storage.k8s.io': 'storage.k8s.io/v1',
}

describe('an object under an apiVersion of Kubernetes that does not have its kind', () => {
  const served = analyzers.filter(({ storage }) => storage)
  for (const { group, kinds: names } of served) {
    for (const kind of names) {
      for (const wrong of ['v1', 'apps/v1', `${group.replace('.k8s', '.k8')}/v1`]) {
        it(`${kind} of ${wrong} is rejected, whatever else it contains, and corrected`, () => {
          const text = `apiVersion: ${wrong}\nkind: ${kind}\nmetadata:\n  name: a\n`
          const found = unserved(text)
          assert.equal(found.length, 1)
          assert.match(applyFixes(text, found), new RegExp(`^apiVersion: ${VERSIONS[group]}\nkind: ${kind}\n`))
        })
      }
    }
  }

  const others: [what: string, header: string][] = [
    ['a kind of the same name in another project', 'apiVersion: iam.example.com/v1\nkind: Role\n'],
    ['a kind of the same name in an unknown group of Kubernetes SIGs', 'apiVersion: iam.k8s.io/v1\nkind: Role\n'],
    ['a Policy that configures the scheduler', 'apiVersion: v1\nkind: Policy\npredicates: []\n'],
  ]
  for (const [what, header] of others) {
    it(`nothing is said about ${what}`, () =>
      assert.deepEqual(check([{ uri, text: `${header}metadata:\n  name: a\n` }]), []))
  }

  it('starts the extension', () => {
    assert(shouldStartServer('/a.yaml', 'apiVersion: v1\nkind: Role\nrules:\n  - apiGroups: [""]\n'))
    assert(shouldStartServer('/a.yaml', 'apiVersion: v1\nkind: RoleBinding\nroleRef: { kind: Role, name: a }\n'))
  })
})
