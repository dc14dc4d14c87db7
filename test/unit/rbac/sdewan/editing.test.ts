import assert from 'node:assert/strict'
import { describe, test } from 'vitest'
import { runSync } from '../../../../server/src/base/task.ts'
import { completeAtPosition } from '../../../../server/src/features/editor/completion.ts'
import { hoverAt } from '../../../../server/src/features/editor/hover.ts'
import { listRequestExamples } from '../../../../server/src/features/editor/request-examples.ts'
import { openWorkspace } from '../../../../server/src/features/workspace.ts'
import { supportedObjects } from '../../../../server/src/workspace/snapshot/supported-objects.ts'
import { parseStream } from '../../../../server/src/yaml/parse/stream.ts'
import { snapshotOf } from '../../../support/snapshot.ts'
import { chosen } from '../../editing/completing.ts'
import { cursorIn } from '../../editing/cursor.ts'

const role = (annotation: string): string => `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: intents
  namespace: edge
  annotations:
    sdewan-bucket-type-permission: ${annotation}
rules:
  - apiGroups: [batch.sdewan.akraino.org]
    resources: [ipsecsites, mwan3rules]
    verbs: [create, update, patch, delete]
---
apiVersion: batch.sdewan.akraino.org/v1alpha1
kind: Mwan3Rule
metadata:
  name: web
  labels:
    sdewan-bucket-type: app-intent
`

/** Passes the other documents of the file as its surroundings. */
function stream(text: string) {
  const documents = parseStream(text).documents.map(document => ({ uri: 'role.yaml', document }))
  return { stream: parseStream(text), snapshot: snapshotOf(documents) }
}

function hover(annotation: string): string | undefined {
  const { text, position } = cursorIn(role(annotation).replaceAll('|-', '¦-'))
  const own = text.replaceAll('¦-', '|-')
  return runSync(hoverAt('role.yaml', stream(own).stream, position))?.markdown
}

/** Labels, and the text that each would leave. */
function completions(annotation: string): { label: string; text: string }[] {
  const { text, position } = cursorIn(role(annotation))
  const { stream: read, snapshot } = stream(text)
  return completeAtPosition('role.yaml', read, position, { snapshot }).map(({ label, range, newText }) => {
    const line = text.split('\n')[range.start.line] ?? ''
    return { label, text: (line.slice(0, range.start.character) + newText + line.slice(range.end.character)).trim() }
  })
}

const LINE = 'sdewan-bucket-type-permission: '

describe('the hover of a label permission', () => {
  const cases: [name: string, annotation: string, words: RegExp | undefined][] = [
    [
      'a key says what it matches and grants',
      `'{"mw|an3*": ["app-intent"]}'`,
      /matches 2 guarded resources: `mwan3policies`, `mwan3rules`.*app-intent/s,
    ],
    [
      'a plural says what is granted',
      `'{"mw|an3rules": ["*"]}'`,
      /^Objects of `mwan3rules`\.\n\nAllows create, update, patch and delete of objects with any label `sdewan-bucket-type`/,
    ],
    [
      'a value says for which resources',
      `'{"mwan3rules": ["app-|intent"]}'`,
      /^Allows create, update, patch and delete of `mwan3rules` whose label `sdewan-bucket-type` matches `app-intent`/,
    ],
    ['a value in a block', '|-\n      {"mwan3rules":\n       ["app", "k8s-‸*"]}', /`k8s-\*`/],
    ['a value after escapes', String.raw`"{\"mwan3rules\": [\"app-|intent\"]}"`, /`app-intent`/],
    ['a key of no resource', `'{"Mw|an3Rule": ["*"]}'`, /matches no guarded resource/],
    ['a key that comes again', `'{"mw|an3rules": ["a"], "mwan3rules": ["b"]}'`, /only the last one counts/],
    ['an entry of broken JSON', `'{"mw|an3rules": ["a"],}'`, /ignores the whole annotation.*`mwan3rules`/s],
    ['a bracket says nothing', `'{|  "mwan3rules": ["a"]}'`, undefined],
  ]
  for (const [name, annotation, words] of cases) {
    test(name, () => {
      const found = hover(annotation)
      if (words) assert.match(found ?? '', words)
      else assert.equal(found, undefined)
    })
  }
})

test('the name of the annotation shows all its entries as a table', () => {
  const { text, position } = cursorIn(
    role(`'{"mwan3*": ["a", "b"], "Cnf": ["*"]}'`).replace(
      'sdewan-bucket-type-permission:',
      'sdewan-bucket-|type-permission:',
    ),
  )
  const found = runSync(hoverAt('role.yaml', stream(text).stream, position))?.markdown ?? ''
  assert.match(
    found,
    /\| `mwan3\*` \| `mwan3policies`, `mwan3rules` \| `a`, `b` \|\n\| `Cnf` \| no resource \| every label value \|/,
  )
})

test('the label of a guarded object says what it is for', () => {
  const { text, position } = cursorIn(role(`'{}'`).replace('sdewan-bucket-type: ', 'sdewan-bucket-|type: '))
  assert.match(runSync(hoverAt('role.yaml', stream(text).stream, position))?.markdown ?? '', /the object's bucket/)
})

describe('the completion of a label permission', () => {
  const first = (annotation: string, count = 2) => completions(annotation).slice(0, count)

  test('offers the resources of the role first where a key is written', () => {
    assert.deepEqual(first(`'{"|"}'`), [
      { label: 'mwan3rules', text: `${LINE}'{"mwan3rules": [""]}'` },
      { label: 'ipsecsites', text: `${LINE}'{"ipsecsites": [""]}'` },
    ])
  })
  test('offers nothing where a comma or bracket is missing', () => {
    for (const json of [
      '{"mwan3rules": ["a"] |}',
      '{"mwan3rules": ["a" |]}',
      '{"mwan3rules": "|"}',
      '{| "cnfnats": []}',
    ])
      assert.deepEqual(completions(`'${json}'`), [], json)
  })
  test.each([
    ['\n    sdewan-b‸', '|-\n  {\n    "ipsecsites": ["my-bucket"],\n    "mwan3rules": ["my-bucket"]\n  }'],
    [' {sdewan-b‸}', `'{"ipsecsites": ["my-bucket"],"mwan3rules": ["my-bucket"]}'`],
  ])('starts with the resources of the role, and has no problem: %j', (typed, value) => {
    const { text, position } = cursorIn(role('').replace(`\n    ${LINE}`, typed))
    const found = completeAtPosition('role.yaml', parseStream(text), position).find(({ label }) =>
      LINE.startsWith(label),
    )
    assert.equal(found?.newText, LINE + value)
    assert.match(found.snippet ?? '', /"ipsecsites": \["\$\{1:my-bucket\}"\]/)
    const after = openWorkspace([{ uri: 'role.yaml', text: chosen(text, found, found.newText) }])
    assert.deepEqual(after.check(), [])
  })
  test('adds a list after a new key', () => {
    assert.deepEqual(first(`'{"mwan3rules": ["a"], |}'`, 1), [
      { label: 'ipsecsites', text: `${LINE}'{"mwan3rules": ["a"], "ipsecsites": [""]}'` },
    ])
  })
  test('writes the braces of an empty annotation', () => {
    assert.deepEqual(first(`'|'`, 1), [{ label: 'mwan3rules', text: `${LINE}'{"mwan3rules": [""]}'` }])
  })
  test('escapes quotes in a double-quoted string', () => {
    assert.deepEqual(first('"|"', 1), [{ label: 'mwan3rules', text: String.raw`${LINE}"{\"mwan3rules\": [\"\"]}"` }])
  })
  test('offers buckets that objects have and roles allow', () => {
    assert.deepEqual(
      completions(`'{"mwan3rules": ["|"], "ipsecsites": ["k8s-service"]}'`).map(({ label }) => label),
      ['app-intent', 'k8s-service', '*'],
    )
  })
  test('puts a value into a list that is not there yet', () => {
    assert.deepEqual(first(`'{"mwan3rules": |}'`, 1), [
      { label: 'app-intent', text: `${LINE}'{"mwan3rules": ["app-intent"]}'` },
    ])
  })
  test('offers what is not in the list yet', () => {
    assert.deepEqual(
      completions(`'{"mwan3rules": ["app-intent", "|"]}'`).map(({ label }) => label),
      ['*'],
    )
  })
  test('closes an open quote in a block', () => {
    assert.deepEqual(first('¦-\n      {"mwan3rules": ["app|\n'.replace('|', '‸').replace('¦', '|'), 1), [
      { label: 'app-intent', text: '{"mwan3rules": ["app-intent"' },
    ])
  })
})

test('the example request of a role writes a bucket that its annotation allows', () => {
  const text = role(`'{"ipsec*": ["team-*"]}'`).replace('[create', '[get, create')
  const [example] = listRequestExamples(parseStream(text).documents.flatMap(one => supportedObjects('role.yaml', one)))
  assert.match(example ?? '', /^create ipsecsites\S+ -n edge -l sdewan-bucket-type=team-example$/)
})

for (const rule of [
  '{apiGroups: [batch.sdewan.akraino.org], resources: [mwan3policies, mwan3rules], verbs: [get, create]}',
  '{apiGroups: ["*"], resources: ["*"], verbs: ["*"]}',
]) {
  test(`the first example has a bucket for the rule ${rule}`, () => {
    const [header] = role(`'{"mwan3rules": ["team"]}'`).split('rules:\n')
    const text = `${header}rules: [{apiGroups: [""], resources: [pods], verbs: [get]}, ${rule}]\n`
    const objects = parseStream(text).documents.flatMap(document => supportedObjects('role.yaml', document))
    assert.match(listRequestExamples(objects)[0] ?? '', /^create mwan3rules\S+ -n edge -l sdewan-bucket-type=team$/)
  })
}

test('a request that only JSON can express is not an example', () => {
  const [header] = role(`'{}'`).split('rules:\n')
  const text = `${header}rules: [{apiGroups: [""], resources: [pods], verbs: [read]}]\n`
  const objects = parseStream(text).documents.flatMap(document => supportedObjects('role.yaml', document))
  assert.deepEqual(listRequestExamples(objects), [])
})

test('the hover of a cloud annotation describes it', () => {
  const { text, position } = cursorIn(
    'apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: web, annotations: {eks.amazonaws.com/to|ken-expiration: "60"}}\n',
  )
  assert.equal(
    runSync(hoverAt('account.yaml', stream(text).stream, position))?.markdown,
    "The lifetime of the pods' tokens in seconds. Default: 86400.\n\nIt belongs on a ServiceAccount or a Pod.\n\nHas no effect without `eks.amazonaws.com/role-arn`.",
  )
})
