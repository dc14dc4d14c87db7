import assert from 'node:assert/strict'
import { test } from 'vitest'
import { chooseHeadline, type HeadlineInput, type HeadlineType } from '../../../server/src/features/query/headline.ts'

const DENIAL: HeadlineInput = {
  kind: 'rbac',
  allowed: false,
  conditions: [],
  hasNoTarget: false,
  isFinal: false,
  wasDenied: false,
  hasTable: false,
}

const UNREAD = { reason: 'a remote chart', keepsVerdict: true }
const LIMIT = { reason: 'the remaining combinations' }
const NAMESPACE = { reason: 'the namespace', holdsIf: 'these files are applied to shop' }

const DECISIONS: [title: string, input: Partial<HeadlineInput>, headline: HeadlineType][] = [
  ['a denial', {}, 'evaluated'],
  ['a grant', { allowed: true, isFinal: true }, 'evaluated'],
  ['an uncertain evaluator', { allowed: 'depends' }, 'evaluated'],
  ['an unread source', { conditions: [UNREAD] }, 'leaning'],
  ['an unread source and an uncertain evaluator', { allowed: 'depends', conditions: [UNREAD] }, 'conditional'],
  ['an unread source and an unknown namespace', { conditions: [UNREAD, NAMESPACE] }, 'conditional'],
  ['a limit', { conditions: [LIMIT] }, 'conditional'],
  ['rows that disagree', { hasTable: true }, 'table'],
  ['rows that disagree and an unread source', { hasTable: true, conditions: [UNREAD] }, 'table'],
  ['no target', { hasNoTarget: true, conditions: [UNREAD] }, 'no-target'],
  ['no target for what every account can do', { hasNoTarget: true, allowed: true, isFinal: true }, 'evaluated'],
  ['an error', { wasDenied: true }, 'denied-by-error'],
  ['an error and an unread source', { wasDenied: true, conditions: [UNREAD] }, 'denied-by-error'],
  ['an error and an uncertain evaluator', { wasDenied: true, allowed: 'depends' }, 'denied-by-error'],
  ['an error and rows that disagree', { wasDenied: true, hasTable: true }, 'denied-by-error'],
  ['an error without a target', { wasDenied: true, hasNoTarget: true }, 'denied-by-error'],
  ['an error and a grant', { wasDenied: true, allowed: true }, 'cluster-differs'],
  ['an error and a default grant', { wasDenied: true, allowed: true, hasNoTarget: true }, 'cluster-differs'],
  ['a dropped flow that is allowed', { kind: 'network-policy', wasDenied: true, allowed: true }, 'cluster-differs'],
  [
    'a dropped flow without a target',
    { kind: 'network-policy', wasDenied: true, allowed: true, hasNoTarget: true },
    'denied-by-error',
  ],
]

for (const [title, input, headline] of DECISIONS)
  test(`The headline for ${title} is "${headline}"`, () => {
    assert.equal(chooseHeadline({ ...DENIAL, ...input }), headline)
  })
