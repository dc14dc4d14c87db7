import assert from 'node:assert/strict'
import { test } from 'vitest'
import { runSync } from '../../../server/src/base/task.ts'
import { applyFixes, createEditedText } from '../../../server/src/features/fix/apply-fixes.ts'
import { fixDocument } from '../../../server/src/features/fix/fix-document.ts'
import { fixTexts } from '../../../server/src/features/fix/fix-texts.ts'
import { check, type SourceText } from '../../../server/src/index.ts'
import { parseDocument } from '../../../server/src/yaml/parse/parse-document.ts'

const HEAD = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nomitStages: [RequestReceived]\nrules:\n'
const LAST = '  - level: Metadata\n'

/** Rules before and after. */
const table: { name: string; rules: string; fixed: string }[] = [
  {
    name: 'a rule that only a dropped condition covers stays when the condition gets its right name',
    rules: '  - level: None\n    verb: ["get"]\n  - level: Metadata\n    resources: [{group: ""}]\n',
    fixed: '  - level: None\n    verbs: ["get"]\n  - level: Metadata\n    resources: [{group: ""}]\n',
  },
  {
    name: 'a dropped condition that nothing is known of keeps the advice on its policy from being followed',
    rules: '  - level: Metadata\n    zzzzzz: ["get"]\n  - level: Metadata\n    resources: [{group: ""}]\n',
    fixed: '  - level: Metadata\n    zzzzzz: ["get"]\n  - level: Metadata\n    resources: [{group: ""}]\n',
  },
  {
    name: 'a group gets its right name; that its value is wrong is then for the author to see',
    rules: '  - level: Metadata\n    resources:\n      - groups: ""\n        resources: ["daemonsets"]\n',
    fixed: '  - level: Metadata\n    resources:\n      - group: ""\n        resources: ["daemonsets"]\n',
  },
  {
    name: 'of two words for one field one becomes it, and the other stays',
    rules:
      '  - level: Metadata\n    resources:\n      - groups: ""\n        apiGroup: ""\n        resources: ["pods"]\n',
    fixed:
      '  - level: Metadata\n    resources:\n      - group: ""\n        apiGroup: ""\n        resources: ["pods"]\n',
  },
  {
    name: 'a rule that records nothing matches no more for a "*"',
    rules: `  - level: None\n    namespaces: ["*"]\n    resources: [{group: ""}]\n${LAST}`,
    fixed: `  - level: None\n    namespaces: ["*"]\n    resources: [{group: ""}]\n${LAST}`,
  },
  {
    name: 'a "*" of verbs goes where other conditions are left',
    rules: `  - level: Metadata\n    verbs: ["*"]\n    resources: [{group: "apps"}]\n  - level: None\n`,
    fixed: `  - level: Metadata\n    resources: [{group: "apps"}]\n  - level: None\n`,
  },
  {
    name: 'the last condition of a rule stays, even if it is a "*"',
    rules: `  - level: Metadata\n    verbs: ["*"]\n  - level: None\n`,
    fixed: `  - level: Metadata\n    verbs: ["*"]\n  - level: None\n`,
  },
  {
    name: 'a rule for namespaces does not begin to match URLs',
    rules: `  - level: Metadata\n    users: [alice]\n    namespaces: ["*"]\n  - level: None\n`,
    fixed: `  - level: Metadata\n    users: [alice]\n    namespaces: ["*"]\n  - level: None\n`,
  },
  {
    name: 'paths below a path that is not recorded go on being recorded',
    rules: `  - level: None\n    nonResourceURLs: ["/logs", "/debug/pprof"]\n${LAST}`,
    fixed: `  - level: None\n    nonResourceURLs: ["/logs", "/debug/pprof"]\n${LAST}`,
  },
  {
    name: 'a level stays what it is',
    rules: '  - level: Request\n    verbs: ["get"]\n    resources: [{group: "apps"}]\n  - level: None\n',
    fixed: '  - level: Request\n    verbs: ["get"]\n    resources: [{group: "apps"}]\n  - level: None\n',
  },
  {
    name: 'a group of service accounts without its namespace stays',
    rules: `  - level: None\n    userGroups: ["system:serviceaccounts:"]\n${LAST}`,
    fixed: `  - level: None\n    userGroups: ["system:serviceaccounts:"]\n${LAST}`,
  },
  {
    name: 'words for the same verbs add each of them once',
    rules:
      '  - level: Metadata\n    verbs: [post, put, logs, apply, write]\n    resources: [{group: apps}]\n  - level: None\n',
    fixed:
      '  - level: Metadata\n    verbs: [create, update, get, patch, delete]\n    resources: [{group: apps}]\n  - level: None\n',
  },
]

const uri = 'file:///policy.yaml'
const problemsIn = (text: string) => check([{ uri, text }])

for (const { name, rules, fixed } of table) {
  test(`with --fix ${name}`, () => {
    const { texts, rejected } = fixTexts([{ uri, text: HEAD + rules }], check)
    assert.equal(texts[0]?.text, HEAD + fixed)
    assert.deepEqual(rejected, [])
  })

  test(`on saving ${name}`, () => {
    const edits = runSync(fixDocument(parseDocument(HEAD + rules), problemsIn))
    const edited = createEditedText(HEAD + rules)
    edited.add(edits)
    assert.equal(edited.result(), HEAD + fixed)
  })
}

test('each replacement of a verb is right without the others', () => {
  const rules =
    '  - level: Metadata\n    verbs: [post, put, logs, apply, write]\n    resources: [{group: apps}]\n  - level: Metadata\n'
  const titles = problemsIn(HEAD + rules).flatMap(({ fixes }) => fixes.map(({ title }) => title))
  assert.deepEqual(titles, [
    'Change to "create"',
    'Change to "update"',
    'Change to "get"',
    'Change to "create" and "patch"',
    'Change to "create", "update", "patch" and "delete"',
  ])
})

test('a rule that a dropped condition makes redundant stays, whatever severity the drop is given', () => {
  const text = `${HEAD}  - level: Metadata\n    zzzzzz: ["get"]\n  - level: Metadata\n    resources: [{group: ""}]\n`
  for (const severity of ['off', 'hint'] as const) {
    const lenient = (texts: SourceText[]) => check(texts, { rules: { 'apiserver/unknown-field': severity } })
    assert.equal(fixTexts([{ uri, text }], lenient).texts[0]?.text, text)
  }
})

test('a condition in an entry of resources moves to its rule, and leaves no entry for the whole core group', () => {
  const fixed = (entry: string, verbs = '') => {
    const text = `${HEAD}  - level: None\n${verbs}    resources:\n      - ${entry}\n${LAST}`
    return fixTexts([{ uri, text }], check, { unsafe: true }).texts[0]?.text
  }
  assert.equal(fixed('verbs: ["get", "list"]'), `${HEAD}  - level: None\n    verbs: ["get", "list"]\n${LAST}`)
  const verbs = '    verbs: ["get"]\n'
  assert.equal(
    fixed('username: "system:kube-scheduler"', verbs),
    `${HEAD}  - level: None\n${verbs}    users: ["system:kube-scheduler"]\n${LAST}`,
  )
})

test('a binding is not changed to the name of a service account that the API server rejects', () => {
  const text = `apiVersion: v1
kind: ServiceAccount
metadata: { name: visa_processor, namespace: payments }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: visa, namespace: payments }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
subjects: [{ kind: ServiceAccount, name: visa-processor, namespace: payments }]
`
  const titles = problemsIn(text).flatMap(({ fixes }) => fixes.map(({ title }) => title))
  assert.deepEqual(titles, ['Change to "visa-processor"'])
})

test('of a hundred fixes, those that are not safe are found', () => {
  const rules = Array.from({ length: 100 }, (_, i) => {
    const level = i % 2 === 0 ? 'None' : 'RequestResponse'
    return `  - level: ${level}\n    users: [user-${i}]\n    resources: [{group: "", resources: ["service"]}]\n`
  })
  const fixes = problemsIn(HEAD + rules.join('') + LAST)
    .filter(({ rule }) => rule === 'audit/unknown-resource')
    .flatMap(problem => problem.fixes)
  assert.deepEqual(
    fixes.map(({ safe, risk }) => (safe ? 'safe' : risk)),
    rules.map((_, i) => (i % 2 === 0 ? 'log less' : 'safe')),
  )
})

test('hundreds of rules that never apply can be removed at once', () => {
  const rules = Array.from({ length: 300 }, () => ({ level: 'Metadata' }))
  const text = JSON.stringify({ apiVersion: 'audit.k8s.io/v1', kind: 'Policy', omitStages: ['RequestReceived'], rules })
  const fixes = problemsIn(text).flatMap(problem => problem.fixes)
  const removal = fixes.filter(({ title }) => title === 'Remove rules 2 to 300 (never reached)')
  const after = applyFixes(new Map([[uri, text]]), removal).texts.get(uri) ?? ''
  assert.deepEqual(JSON.parse(after).rules, [{ level: 'Metadata' }])
})
