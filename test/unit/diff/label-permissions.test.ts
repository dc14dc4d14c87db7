import { expect, it } from 'vitest'
import { runSync } from '../../../server/src/base/task.ts'
import { diffEdit } from '../../../server/src/features/diff/diff.ts'
import { parseRequest } from '../../../server/src/request/parse-request.ts'
import { snapshotOfTexts } from '../../support/snapshot.ts'
import { diffAfter, linesOf, sourcesOf, withoutNoEffect } from './project.ts'

interface Setup {
  verbs?: string
  resources?: string
  patterns?: readonly string[]
  subject?: string
  /** Who is bound to the role with the annotation. Default: the subject. */
  annotated?: string
  /** The writes are granted in all namespaces. */
  isEverywhere?: boolean
}

const HEAD = 'apiVersion: rbac.authorization.k8s.io/v1\nkind:'
const ALICE = '{ kind: User, name: alice }'
const DEV = '{ kind: Group, name: dev }'

const files = ({
  verbs = 'get, create',
  resources = 'mwan3rules',
  patterns = ['lab'],
  subject = ALICE,
  annotated = subject,
  isEverywhere,
}: Setup) => ({
  'writer.yaml': `${HEAD} ClusterRole
metadata: { name: writer }
rules: [{ apiGroups: [batch.sdewan.akraino.org], resources: [${resources}], verbs: [${verbs}] }]
---
${HEAD} ${isEverywhere ? 'Cluster' : ''}RoleBinding
metadata: { name: writer${isEverywhere ? '' : ', namespace: net'} }
roleRef: { kind: ClusterRole, name: writer }
subjects: [${subject}]`,
  'buckets.yaml': `${HEAD} Role
metadata:
  name: buckets
  namespace: net
  annotations:
    sdewan-bucket-type-permission: '${JSON.stringify({ 'mwan3*': patterns })}'
---
${HEAD} RoleBinding
metadata: { name: buckets, namespace: net }
roleRef: { kind: Role, name: buckets }
subjects: [${annotated}]`,
})

const WRITER = 'writer.yaml:4 User alice, in net'
const ANNOTATION = 'buckets.yaml:7 User alice, in net'
const BINDING = 'buckets.yaml:13 User alice, in net'
const RULES = 'mwan3rules (batch.sdewan.akraino.org)'
const BOB = '{ kind: User, name: bob }'

it.each<[string, Setup, Setup, string[]]>([
  [
    'a new write',
    {},
    { verbs: 'get, create, list, delete' },
    [`${WRITER} + list on ${RULES}`, `${WRITER} + delete on ${RULES}, in the bucket lab`],
  ],
  [
    'a lost write has the old patterns',
    {},
    { verbs: 'get', patterns: ['ward'] },
    [`${WRITER} - create on ${RULES}, in the bucket lab`],
  ],
  [
    'a write without patterns',
    { verbs: 'get', patterns: [] },
    { patterns: [] },
    [`${WRITER} + create on ${RULES}, only without a bucket`],
  ],
  [
    'another pattern',
    { patterns: ['lab', 'ward'] },
    { patterns: ['ward', 'icu', 'x*'] },
    [
      `${ANNOTATION} + create on ${RULES}, in the buckets icu and x*`,
      `${ANNOTATION} - create on ${RULES}, in the bucket lab`,
    ],
  ],
  ['a wider pattern', {}, { patterns: ['la*'] }, [`${ANNOTATION} + create on ${RULES}, in the bucket la*`]],
  [
    'a question mark does not cover a star',
    { patterns: ['la?'] },
    { patterns: ['la?', 'la*'] },
    [`${ANNOTATION} + create on ${RULES}, in the bucket la*`],
  ],
  ['covered patterns', { patterns: ['l*'] }, { patterns: ['lab', 'l*', 'l?b*'] }, []],
  ['a user who cannot write', { verbs: 'get' }, { verbs: 'get', patterns: ['*'] }, []],
  ['a group, which the webhook ignores', { subject: DEV }, { subject: DEV, patterns: ['*'] }, []],
  [
    'a resource that is not guarded',
    { resources: 'sdewanapplications' },
    { resources: 'sdewanapplications', patterns: ['*'] },
    [],
  ],
  [
    'the binding that the webhook reads',
    { annotated: BOB },
    {},
    [`${BINDING} + create on ${RULES}, in the bucket lab`],
  ],
  [
    'writes through a group',
    { subject: '{ kind: Group, name: "system:authenticated" }', annotated: BOB },
    { subject: '{ kind: Group, name: "system:authenticated" }', annotated: ALICE },
    [
      `${BINDING} + create on ${RULES}, in the bucket lab`,
      `${BINDING.replace('alice', 'bob')} - create on ${RULES}, in the bucket lab`,
    ],
  ],
  [
    'a wildcard',
    { resources: '"*"' },
    { resources: '"*"', patterns: [] },
    [`${ANNOTATION} - create on mwan3policies and ${RULES}, in the bucket lab`],
  ],
  [
    'writes everywhere, and patterns in one namespace',
    { verbs: 'get', isEverywhere: true },
    { isEverywhere: true },
    [
      `writer.yaml:4 User alice, in all namespaces + create on ${RULES}, only without a bucket`,
      `${WRITER} + create on ${RULES}, in the bucket lab`,
    ],
  ],
])('%s', (_, before, after, lines) => {
  expect(linesOf(withoutNoEffect(diffAfter(files(before), files(after))))).toEqual(lines)
})

it.each([
  ['net', 'prod', []],
  ['net', 'test', [['prod']]],
  ['edge', 'prod', [['prod']]],
])('an edit for a write in %s to the bucket %s has the further buckets %j', (namespace, bucket, buckets) => {
  const open = (patterns: string[]) => snapshotOfTexts(sourcesOf(files({ patterns, isEverywhere: true })))
  const parsed = parseRequest(
    `create mwan3rules.batch.sdewan.akraino.org -n ${namespace} -l sdewan-bucket-type=${bucket} --as alice`,
  )
  const requests = 'requests' in parsed ? parsed.requests : []
  const { enabled } = runSync(diffEdit({ before: open(['lab']), after: open(['lab', 'prod']) }, [], requests, {}))
  expect(enabled.permissions.map(change => change.buckets)).toEqual(buckets)
})
