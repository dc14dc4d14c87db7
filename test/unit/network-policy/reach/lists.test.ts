import assert from 'node:assert/strict'
import { test } from 'vitest'
import { reach } from '../../../../server/src/index.ts'
import { createConnectionLists } from '../../../../server/src/output/connections/lists.ts'
import { formatPeerNames } from '../../../../server/src/output/connections/names.ts'

const pod = (namespace: string, name: string) =>
  `apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}, namespace: ${namespace}, labels: {app: ${name}}}\n`

const deployment = (namespace: string, name: string) =>
  `apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: ${name}, namespace: ${namespace}}\nspec: {template: {metadata: {labels: {app: ${name}}}}}\n`

/** Builds a policy that allows ingress to the pods app=a in namespace s only from `peer`. */
const from = (peer: string) => `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: p, namespace: s}
spec: {podSelector: {matchLabels: {app: a}}, ingress: [{from: [${peer}]}]}
`

const OWN = '{podSelector: {}}'

const rows: [when: string, texts: string[], titles: string[][]][] = [
  [
    'a pod is let in by the others of its namespace: it is none of them',
    [from(OWN), pod('s', 'a'), pod('s', 'b'), pod('s', 'c'), pod('s', 'd'), pod('t', 'e')],
    [
      ['all workloads in s', 'other pods in s'],
      ['t/e', 'pods of other namespaces', 'any address'],
    ],
  ],
  [
    'the pods of a Deployment are let in by their like, too',
    [from(OWN), deployment('s', 'a'), deployment('s', 'b'), deployment('s', 'c'), pod('t', 'e')],
    [
      ['all workloads in s', 'other pods in s'],
      ['t/e', 'pods of other namespaces', 'any address'],
    ],
  ],
  [
    'only one of a namespace is left out',
    [
      from(`{podSelector: {matchExpressions: [{key: app, operator: NotIn, values: [b]}]}}`),
      deployment('s', 'a'),
      deployment('s', 'b'),
      deployment('s', 'c'),
    ],
    [
      ['its own pods', 's/c', 'other pods with app other than b in s'],
      ['s/b', 'pods of other namespaces', 'any address'],
    ],
  ],
  [
    'nearly all of a namespace are named by the exception',
    [
      from(`{podSelector: {matchExpressions: [{key: app, operator: NotIn, values: [b]}]}}`),
      ...['a', 'b', 'c', 'd', 'e'].map(name => deployment('s', name)),
    ],
    [
      ['all workloads in s (except b)', 'other pods with app other than b in s'],
      ['s/b', 'pods of other namespaces', 'any address'],
    ],
  ],
  [
    'two are a namespace, and are named',
    [from('{namespaceSelector: {}}'), pod('s', 'a'), pod('t', 'b'), pod('t', 'c')],
    [['t/{b, c}', 'pods of other namespaces'], ['any address']],
  ],
]
for (const [when, texts, titles] of rows) {
  test(`lists tell what reaches a workload: ${when}`, () => {
    const found = reach(
      texts.map((text, i) => ({ uri: `${i}.yaml`, text })),
      { workload: 's/a' },
    )
    const { groups, listsFor } = createConnectionLists(found)
    assert.deepEqual(
      groups.map(group => listsFor(group).isReachedBy.map(list => formatPeerNames(list.names))),
      [titles.map(row => row.join(', '))],
    )
  })
}
