/** What hovers and answers say about a plain file with one typing mistake. */
import assert from 'node:assert/strict'
import { test } from 'vitest'
import { runSync } from '../../../server/src/base/task.ts'
import { hoverAt } from '../../../server/src/features/editor/hover.ts'
import { explain, type TraceStep } from '../../../server/src/index.ts'
import { parseStream } from '../../../server/src/yaml/parse/stream.ts'
import { AUDIT_POLICY, CSI_DRIVER, NETWORK_POLICY, ROLE } from '../../cases/repairs.ts'

const uri = 'policy.yaml'

const BINDING = `apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: reader
  namespace: shop
roleRef:
  kind: Role
  name: reader
subjects:
  - kind: User
    name: carol
`

const RBAC_REQUESTS = [
  'list pods -n shop --as carol',
  'get deployments -n shop --as carol',
  'get secrets -n shop --as carol',
]

const FILES = [
  { name: 'a role', text: ROLE, other: BINDING, requests: RBAC_REQUESTS },
  { name: 'a binding', text: BINDING, other: ROLE, requests: RBAC_REQUESTS },
  {
    name: 'a NetworkPolicy',
    text: NETWORK_POLICY,
    requests: ['8080', '22'].map(port => `(team=sales)/(app=till) -> shop/(app=web) ${port}`),
  },
  { name: 'an audit policy', text: AUDIT_POLICY, requests: RBAC_REQUESTS },
  { name: 'a CSIDriver', text: CSI_DRIVER, requests: ['mount files.csi.example.com PVC'] },
]

/** What to replace in a line to make a mistake. */
const MISTAKES: [RegExp, string][] = [
  [/:(?= |$)/, ''],
  [/^( *)- /, '$1  '],
  [/^( *)(?=\w)/, '$1- '],
  [/^ /, ''],
  [/^/, '  '],
  [/\]$/, ''],
  [/\[(.*)\]/, '$1'],
]

function listBrokenTexts(text: string): string[] {
  const lines = text.trimEnd().split('\n')
  return MISTAKES.flatMap(([pattern, replacement]) =>
    lines.flatMap((line, index) =>
      pattern.test(line) ? lines.with(index, line.replace(pattern, replacement)).join('\n') : [],
    ),
  )
}

const hoverText = (text: string, line: number, character: number): string =>
  runSync(hoverAt(uri, parseStream(text), { line, character }))?.markdown ?? ''

/** Lists the hovers at the start of each word. */
const listHovers = (text: string): string[] =>
  text
    .split('\n')
    .flatMap((lineText, line) => Array.from(lineText.matchAll(/\S+/g), ({ index }) => hoverText(text, line, index)))

const listStepTexts = ({ reason, brief = '', steps = [] }: TraceStep): string[] => [
  reason,
  brief,
  ...steps.flatMap(listStepTexts),
]

const aboutTemplates = (texts: readonly string[]): string[] => [...new Set(texts.filter(text => /templat/i.test(text)))]

test.each(FILES)('No hover in $name speaks of a template', ({ text }) => {
  const fieldDocs = listHovers(text)
  const hovers = listBrokenTexts(text).flatMap(listHovers)
  assert.deepEqual(aboutTemplates(hovers.filter(hover => !fieldDocs.includes(hover))), [])
})

test.each(FILES)('No answer about $name speaks of a template', ({ text, other = '', requests }) => {
  const answers = listBrokenTexts(text).flatMap(brokenText => {
    const files = [
      { uri, text: brokenText },
      { uri: 'other.yaml', text: other },
    ]
    return requests.flatMap(request => explain(files, request))
  })
  assert.ok(answers.length > 0)
  const texts = answers.flatMap(({ sentences, trace }) => [
    ...sentences.map(sentence => sentence.text),
    ...trace.flatMap(listStepTexts),
  ])
  assert.deepEqual(aboutTemplates(texts), [])
})

test('From a syntax error on, a hover only explains the field', () => {
  const text = `${AUDIT_POLICY}- level: Request\n`
  assert.match(hoverText(text, 4, 5), /Rule 1 · None/)
  assert.doesNotMatch(hoverText(text, 10, 3), /Rule \d/)
  assert.match(
    hoverText(AUDIT_POLICY.replace('  - level: Metadata', '  - level: [Metadata'), 9, 5),
    /^\*\*level\*\* · string/,
  )
})
