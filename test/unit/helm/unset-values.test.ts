import assert from 'node:assert/strict'
import { it } from 'vitest'
import { check } from '../../../server/src/index.ts'

const ACCOUNT = `apiVersion: v1
kind: ServiceAccount
metadata:
  name: backup
  annotations:
    eks.amazonaws.com/role-arn: arn:aws:iam::{{ .Values.account }}:role/backup
`

const rulesFor = (account: string): string[] =>
  check([
    { uri: 'file:///backup/Chart.yaml', text: 'apiVersion: v2\nname: backup\nversion: 1.0.0\n' },
    { uri: 'file:///backup/values.yaml', text: `account: "${account}"\n` },
    { uri: 'file:///backup/templates/account.yaml', text: ACCOUNT },
  ]).map(({ rule }) => rule)

it('a value that a chart leaves empty is not a mistake', () => assert.deepEqual(rulesFor(''), []))

it('a wrong value is a mistake', () => assert.deepEqual(rulesFor('abc'), ['rbac/annotation-value']))
