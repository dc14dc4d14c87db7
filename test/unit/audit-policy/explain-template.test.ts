import assert from 'node:assert/strict'
import { test } from 'vitest'
import { explainAuditPolicy } from '../../../server/src/analyzers/audit-policy/explain/explain.ts'
import { formatVerdict } from '../../../server/src/features/query/verdict.ts'
import { createKubernetesObject } from '../../../server/src/objects/object.ts'
import { parseDocument } from '../../../server/src/yaml/parse/parse-document.ts'
import { PLACEHOLDER } from '../../../server/src/yaml/placeholder.ts'
import { type PolicyLiteral, policyOf } from './policy-of.ts'

const request = { user: 'alice', groups: ['dev'], verb: 'get', resource: 'pods', namespace: 'shop', name: 'web-0' }

function explained(literal: PolicyLiteral, template = true) {
  const document = { ...parseDocument(''), template }
  const root = { type: 'mapping' as const, flow: false, entries: [], open: true, start: 0, end: 0 }
  const start = { line: 0, character: 0 }
  const object = createKubernetesObject({
    uri: 'policy.yaml',
    index: 0,
    outer: document,
    document,
    root,
    path: [],
    outerPath: [],
    apiVersion: undefined,
    kind: undefined,
    toRange: () => ({ start, end: start }),
  })
  return explainAuditPolicy(policyOf(literal), object, request, 37)
}

interface Case {
  what: string
  policy: PolicyLiteral
  verdict: string
  results: string[]
}

const METADATA = 'Logged at level Metadata: Rule 2 is the first match'
const DEPENDS = 'Depends: Rule 1 may match, depending on template values. Otherwise rule 2 matches, with level Metadata'

const cases: Case[] = [
  {
    what: 'a rule that fails by its verbs fails whatever its users will be',
    policy: { rules: [{ users: [PLACEHOLDER], verbs: ['create'] }, {}] },
    verdict: METADATA,
    results: ['no-match', 'match'],
  },
  {
    what: 'a rule matches by what stands beside a hole',
    policy: { rules: [{ users: [PLACEHOLDER, 'alice'] }, {}] },
    verdict: 'Logged at level Metadata: Rule 1 is the first match',
    results: ['match', 'not-reached'],
  },
  {
    what: 'a URL that is filled in takes no resource request',
    policy: { rules: [{ nonResourceURLs: [PLACEHOLDER] }, {}] },
    verdict: METADATA,
    results: ['no-match', 'match'],
  },
  {
    what: 'a rule whose users are filled in may match',
    policy: { rules: [{ users: [PLACEHOLDER], verbs: ['get'] }, {}] },
    verdict: DEPENDS,
    results: ['depends', 'match'],
  },
  {
    what: 'a resource that is filled in may be any',
    policy: { rules: [{ resources: [{ resources: [`${PLACEHOLDER}/log`] }] }, {}] },
    verdict: DEPENDS,
    results: ['depends', 'match'],
  },
  {
    what: 'a rule that a template may give more conditions may not match',
    policy: { incomplete: true, rules: [{ incomplete: true }, { incomplete: true, verbs: ['list'] }] },
    verdict: 'Depends: Rules 1 and 2 may match, depending on template values. Otherwise no rule matches',
    results: ['depends', 'depends'],
  },
  {
    what: 'a template that may add rules decides too',
    policy: { incomplete: true, rules: [{ verbs: ['list'] }, {}] },
    verdict: `${METADATA}. Template values can change the answer`,
    results: ['no-match', 'match'],
  },
  {
    what: 'the level is filled in',
    policy: { rules: [{ level: PLACEHOLDER }] },
    verdict: 'Depends: The only rule matches, and it has a level from the template',
    results: ['match'],
  },
  {
    what: 'the stages are filled in',
    policy: { omitStages: [PLACEHOLDER], rules: [{}] },
    verdict: 'Logged at level Metadata: The only rule matches, and its stages depend on template values',
    results: ['match'],
  },
]

for (const { what, policy, verdict, results } of cases) {
  test(what, () => {
    const answer = explained(policy)
    assert.equal(formatVerdict(answer).verdict, verdict)
    assert.deepEqual(
      answer.trace().map(step => step.result),
      results,
    )
  })
}

test('of a policy that could not be read whole the verdict says so', () => {
  assert.equal(
    formatVerdict(explained({ incomplete: true, rules: [{}] }, false)).verdict,
    'Logged at level Metadata: The only rule matches. Unreadable text can change the answer',
  )
})

test('a hole is shown as a gap in the text around it', () => {
  const { trace } = explained({ rules: [{ users: [`${PLACEHOLDER}-admin`], verbs: ['list'] }] })
  assert.equal(trace()[0]?.reason, 'matches list, not get')
  const { trace: other } = explained({
    rules: [{ verbs: ['list'], userGroups: [`team-${PLACEHOLDER}`] }, { namespaces: [PLACEHOLDER] }],
  })
  assert.equal(other()[1]?.reason, 'depends on template values in "namespaces"')
})
