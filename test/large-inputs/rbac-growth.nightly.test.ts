/** Duplicate entries grant nothing new, and processing them takes linear time. */
import assert from 'node:assert/strict'
import { describe, test } from 'vitest'
import { check, diff, explain, permissions } from '../../server/src/index.ts'
import { assertLinearGrowth } from '../support/growth.ts'
import { sourcesOf } from '../unit/diff/project.ts'

const HEADER = '---\napiVersion: rbac.authorization.k8s.io/v1\n'
const SUBJECT = '- {kind: User, name: alice}\n'

const role = (rules: string): string => `${HEADER}kind: ClusterRole\nmetadata: {name: app}\nrules:\n${rules}`
const rule = (verbs: string): string => `- {apiGroups: ["*"], resources: ["*"], verbs: [${verbs}]}\n`
const binding = (name: string, subjects = SUBJECT): string => `${HEADER}kind: ClusterRoleBinding
metadata: {name: ${name}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: app}
subjects:
${subjects}`

/** Each grants a verb to alice `count` times. */
const REPETITIONS: Record<string, (count: number, verb: string) => string> = {
  'a subject in one binding': (count, verb) => role(rule(verb)) + binding('app', SUBJECT.repeat(count)),
  'a subject in many bindings': (count, verb) =>
    role(rule(verb)) + Array.from({ length: count }, (_, i) => binding(`app-${i}`)).join(''),
  'a rule': (count, verb) => role(rule(verb).repeat(count)) + binding('app'),
  'a verb': (count, verb) => role(rule(`${verb}, `.repeat(count))) + binding('app'),
}

for (const [name, write] of Object.entries(REPETITIONS))
  describe(`repeating ${name} takes linear time`, () => {
    // Some dangers of the wildcard depend on the user's other rules, so these are searched too.
    const filesOf = (count: number, verb = '"*"') => sourcesOf({ 'rbac.yaml': write(count, verb) })
    const changesOf = (count: number) =>
      diff(filesOf(count), filesOf(count, 'list')).permissions.map(({ change, rule }) => `${change} ${rule.verbs}`)
    const commands: Record<string, (count: number) => void> = {
      diff: count => assert.deepEqual(changesOf(count).sort(), ['gained *']),
      check: count => check(filesOf(count)),
      permissions: count => permissions(filesOf(count), { user: 'alice' }),
      explain: count => explain(filesOf(count), 'update secrets a -n shop --as alice'),
    }
    for (const [command, run] of Object.entries(commands)) test(command, () => assertLinearGrowth(600, run))
  })
