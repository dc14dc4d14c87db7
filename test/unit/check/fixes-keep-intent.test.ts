/** A fix moves or converts a misplaced field. It never removes one if the policy would then allow more. */
import assert from 'node:assert/strict'
import { test } from 'vitest'
import { check } from '../../../server/src/index.ts'
import { withEdits } from '../../support/ranges.ts'

const header = (apiVersion: string, kind: string) =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: a, namespace: shop}\n`
const ingress = (rule: string) =>
  `${header('networking.k8s.io/v1', 'NetworkPolicy')}spec:\n  podSelector: {}\n  ingress:\n${rule}`
const ciliumPeer = (lines: string) =>
  `${header('cilium.io/v2', 'CiliumNetworkPolicy')}spec:\n  endpointSelector: {}\n  ingress:\n    - fromEndpoints:\n        - matchLabels:\n            app: web\n${lines}`
const role = (lines: string) =>
  `${header('rbac.authorization.k8s.io/v1', 'Role')}rules:\n  - apiGroups: [""]\n    resources: [pods]\n    verbs: [get]\n${lines}`
const AUDIT = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n'
const HEALTH = '  - level: None\n    nonResourceURLs: [/healthz]\n'

/** `fixed` is the text after the first fix. */
const MISTAKES: { name: string; text: string; message?: RegExp; fixes: string[]; fixed?: string }[] = [
  {
    name: 'a namespace as a peer',
    text: ingress('    - from:\n        - namespace: office\n'),
    fixes: ['Change to a namespaceSelector for office'],
    fixed: ingress(
      '    - from:\n        - namespaceSelector:\n            matchLabels:\n              kubernetes.io/metadata.name: office\n',
    ),
  },
  {
    name: 'a rule that denies',
    text: ingress('    - action: Deny\n      ports: [{port: 80}]\n'),
    message: /cannot deny/,
    fixes: [],
  },
  {
    name: 'a rule that says that it allows',
    text: ingress('    - action: Allow\n      ports: [{port: 80}]\n'),
    fixes: ['Remove "action"'],
  },
  { name: 'an unknown condition', text: ingress('    - weekdays: [monday]\n      ports: [{port: 80}]\n'), fixes: [] },
  {
    name: 'ports in a selector of Cilium',
    text: ciliumPeer('          toPorts: [{ports: [{port: "80"}]}]\n'),
    fixes: ['Move "toPorts" up, next to "fromEndpoints"'],
    fixed: ciliumPeer('      toPorts: [{ports: [{port: "80"}]}]\n'),
  },
  {
    name: 'a label next to matchLabels',
    text: ciliumPeer('          tier: front\n'),
    fixes: ['Move it under matchLabels'],
    fixed: ciliumPeer('            tier: front\n'),
  },
  {
    name: 'a misspelled restriction of a role',
    text: role('    resourceName: [web]\n'),
    fixes: ['Rename to "resourceNames"'],
  },
  { name: 'a field outside of the rules', text: role('description: Reads pods\n'), fixes: ['Remove "description"'] },
  {
    name: 'a catch-all audit rule at the top',
    text: `${AUDIT}  - level: Metadata\n${HEALTH}`,
    fixes: ['Move rule 1 to the end', 'Remove rule 2 (never reached)'],
    fixed: `${AUDIT}${HEALTH}  - level: Metadata\n`,
  },
]

test.each(MISTAKES)('The fixes for $name', ({ text, message = /./, fixes, fixed }) => {
  const [problem, ...others] = check([{ uri: 'policy.yaml', text }]).filter(({ severity }) => severity !== 'hint')
  assert.deepEqual(others, [])
  assert.match(problem?.message ?? '', message)
  assert.deepEqual(problem?.fixes?.map(({ title }) => title) ?? [], fixes)
  if (fixed) assert.equal(withEdits(text, problem?.fixes?.[0]?.edits ?? []), fixed)
})
