import assert from 'node:assert/strict'
import { test } from 'vitest'
import { guardedRoleExample } from '../../../../server/src/analyzers/rbac/rules/sdewan/examples.ts'
import { createEditedText } from '../../../../server/src/features/fix/apply-fixes.ts'
import { check, type Problem } from '../../../../server/src/index.ts'
import { sampleOf } from '../../../support/amount.ts'

const GROUP = 'batch.sdewan.akraino.org'

/** Each right key, with ways to write its name. */
const NAMES: Readonly<Record<string, readonly string[]>> = {
  mwan3policies: ['mwan3policies', 'Mwan3Policies', 'mwan3policy', 'Mwan3Policy', 'mwan3 policies'],
  firewallrules: ['firewallrules', 'FIREWALLRULES', 'FirewallRule', 'Firewall Rule', '^firewallrules$'],
  'firewall*': ['firewall*', 'Firewall*', 'firewall.*', '^Firewall.*$', 'Firewall[a-z]*'],
  'mwan3?ules': ['Mwan3?ules', 'mwan3[a-z]ules'],
}

const ADDITIONS: readonly ((name: string) => string)[] = [
  name => name,
  name => `${name}/status`,
  name => `${GROUP}/${name}`,
  name => `${GROUP}/v1alpha1/${name}/status`,
]

/** After a regular expression, the dots of a group would be a part of it. */
const withGroups = (name: string): string[] =>
  name.includes('.') ? [name] : [name, `${name}.${GROUP}`, `${name}.Batch.Sdewan`]

const spellingsOf = (name: string): string[] =>
  withGroups(name)
    .flatMap(one => ADDITIONS.map(add => add(one)))
    .flatMap(one => [one, ` ${one}\t`])

const role = (keys: readonly string[], resources = '[mwan3policies, mwan3rules]'): string =>
  guardedRoleExample(`'{${keys.map(key => `${JSON.stringify(key)}: ["basic"]`).join(', ')}}'`, { resources })

const keyProblems = (text: string): Problem[] =>
  check([{ uri: 'role.yaml', text }]).filter(({ rule }) => rule === 'sdewan/key-matches-nothing')

function fixed(text: string): string {
  const [problem, ...others] = keyProblems(text)
  assert.deepEqual(others, [])
  const edited = createEditedText(text)
  edited.add(problem?.fixes[0]?.edits ?? assert.fail(`no fix: ${problem?.message}\n${text}`))
  assert.deepEqual(keyProblems(edited.result()), [])
  return edited.result()
}

for (const [right, names] of Object.entries(NAMES)) {
  test(`every spelling of ${right} is named and fixed in one step, whatever the role's rules are`, () => {
    const misspellings = names.flatMap(spellingsOf).filter(spelling => spelling !== right)
    for (const key of sampleOf(misspellings)) {
      const { message = '' } = keyProblems(role([key]))[0] ?? {}
      assert.ok(message.endsWith(`Use "${right}".`) || message.endsWith('matched literally.'), message)
      for (const resources of [undefined, '["*"]'])
        assert.equal(fixed(role([key], resources)), role([right], resources))
      assert.equal(fixed(role([key, right])), role([right]))
    }
  })
}

test('a typo is fixed, also for a resource that the rules do not name', () => {
  assert.equal(fixed(role(['firewalrules'])), role(['firewallrules']))
})

test('only the alternatives of a pattern that are missing are added', () => {
  assert.equal(fixed(role(['mwan3{rules,policies}', 'mwan3rules'])), role(['mwan3policies', 'mwan3rules']))
})

test("a fix is only preferred if the key stays within the role's rules", () => {
  const fixOf = (key: string) =>
    keyProblems(role([key])).flatMap(({ fixes }) => fixes.map(fix => [fix.title, fix.preferred]))
  assert.deepEqual(fixOf('Mwan3*'), [['Change to "mwan3*"', true]])
  assert.deepEqual(fixOf('Firewall*'), [[`Change to "firewall*" (allows resources outside this role's rules)`, false]])
})

test('a star next to a slash does not become the key for all resources', () => {
  assert.equal(fixed(role(['*/mwan3rules'])), role(['mwan3rules']))
  assert.deepEqual(keyProblems(role(['pods/*']))[0]?.fixes, [])
})

test('no spelling is named for a resource that the webhook is never called for', () => {
  const problems = check([{ uri: 'role.yaml', text: role(['SdewanApplication'], '[sdewanapplications]') }])
  assert.deepEqual(
    problems.map(({ rule }) => rule),
    ['sdewan/unguarded'],
  )
})
