/** Inputs at the limits. They can be slow, but they have to end, and above a limit the result has to say so. */

import assert from 'node:assert/strict'
import { afterAll, describe, it } from 'vitest'
import { INPUT_LIMITS } from '../../server/src/base/limits.ts'
import { PRESETS } from '../../server/src/rules/presets.ts'
import { closeEditor } from '../fuzz/editor.ts'
import { checkOrThrow } from '../support/strict-check.ts'
import { askEverything } from './editor.ts'

const rulesFound = (text: string): string[] =>
  checkOrThrow([{ uri: 'file:///large.yaml', text }], { presets: PRESETS }).map(({ rule }) => rule)

const repeat = (copies: number, piece: (i: number) => string): string =>
  Array.from({ length: Math.floor(copies) }, (_, i) => piece(i)).join('')

const AUDIT = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n'
const ROLE = 'apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata: {name: a, namespace: shop}\nrules:\n'

const networkPolicy = (name: string): string => `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: ${name}, namespace: shop}
spec:
  podSelector: {matchLabels: {app: ${name}}}
`

/** Objects with about this many values, whose parts the rules compare with each other. */
const OBJECTS: Record<string, (values: number) => string> = {
  'an audit policy with many rules': values =>
    AUDIT + repeat(values / 4.6, i => `- {level: None, users: [user${i}]}\n`),
  'a role with many rules': values =>
    ROLE + repeat(values / 7.6, i => `- {apiGroups: [""], resources: [p${i}], verbs: [get]}\n`),
  'a rule with many resources of another group': values =>
    `${ROLE}- apiGroups: [apps]\n  verbs: [get]\n  resources:\n${repeat(values / 1.2, () => '  - pods\n')}`,
  'a NetworkPolicy with many rules': values =>
    `${networkPolicy('web')}  egress:\n${repeat(values / 8.2, i => `  - to: [{ipBlock: {cidr: 10.0.0.0/8, except: [10.${i >> 8}.${i & 255}.0/24]}}]\n`)}`,
  'a NetworkPolicy with many peers': values =>
    `${networkPolicy('web')}  ingress:\n${`  - from:\n${repeat(values / 8.7, i => `    - podSelector: {matchLabels: {app: web${i}}}\n`)}`.repeat(2)}`,
}

describe('the rules run below the limit for values, and not above it', () => {
  for (const [name, write] of Object.entries(OBJECTS))
    it(name, () => {
      assert.ok(!rulesFound(write(0.95 * INPUT_LIMITS.objectValues)).includes('yaml/too-large'))
      assert.ok(rulesFound(write(1.1 * INPUT_LIMITS.objectValues)).includes('yaml/too-large'))
    })
})

it('a List of a megabyte of invalid objects is checked up to the limit for problems', () => {
  const found = rulesFound(
    `apiVersion: networking.k8s.io/v1\nkind: NetworkPolicyList\nitems:\n${'- {}\n'.repeat(200_000)}`,
  )
  assert.ok(found.includes('yaml/too-many-problems'))
  assert.ok(found.length < 1.1 * INPUT_LIMITS.documentProblems)
})

it('thousands of policies that each have an expectation are all checked', () => {
  const text = repeat(
    3_000,
    i => `# expect: shop/(app=a) -> shop/(app=web${i}) 80 => allowed\n${networkPolicy(`web${i}`)}---\n`,
  )
  assert.equal(rulesFound(text).filter(rule => rule === 'expect/unmet').length, 3_000)
})

describe('an editor gets all its answers', () => {
  afterAll(closeEditor)
  for (const [name, write] of Object.entries(OBJECTS))
    it(`about ${name} above the limit`, () =>
      assert.doesNotReject(askEverything(write(1.1 * INPUT_LIMITS.objectValues))))
})
