import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { describe, it } from 'vitest'
import { runSync } from '../../../server/src/base/task.ts'
import { listConfiguredExpectations } from '../../../server/src/config/expectations.ts'
import { checkConfiguredExpectations } from '../../../server/src/features/check/diagnostics.ts'
import { proposeExpectation } from '../../../server/src/features/query/comments/to-expectation.ts'
import { explainInput } from '../../../server/src/features/query/explain.ts'
import { fileOfText } from '../../../server/src/workspace/files/source-file.ts'
import { createSnapshot } from '../../../server/src/workspace/snapshot/snapshot.ts'
import { parseStream } from '../../../server/src/yaml/parse/stream.ts'

/** The account glazer, the user marta and the group potters can read Secrets in studio. Only glazer can reach ledger. */
const STUDIO = readFileSync(new URL('../../cases/studio.yaml', import.meta.url), 'utf8')

type Files = Record<string, string>

const snapshotOf = (files: Files) =>
  createSnapshot(
    Object.entries(files).map(([uri, text]) => fileOfText({ uri, text })),
    { input: 'folders' },
  )

function findProblems(line: string, files: Files = { 'app.yaml': STUDIO }) {
  const [document] = parseStream(`expect:\n  - ${JSON.stringify(line)}\n`).documents
  assert.ok(document)
  const expectations = listConfiguredExpectations(document.document)
  return runSync(
    checkConfiguredExpectations('.whichrule.yaml', document, expectations, { snapshot: snapshotOf(files) }),
  )
}

const listMessages = (line: string, files?: Files) => findProblems(line, files).map(({ message }) => message)

describe('A denial does not pass', () => {
  it.each([
    ['list secrets -n stuido --as studio/glazer', /namespace stuido.* Did you mean studio\?.*"-n other"/],
    ['list secrets --as studio/glazer', /names no namespace/],
    ['kubectl get secrets --as marta', /names no namespace/],
    ["list secrets -n '*' --as glazer", /answer is "Allowed/],
    ['list secrets in any namespace --as marta', /answer is "Allowed/],
    ['create pods/exce -n studio --as glazer', /Did you mean pods\/exec\?/],
    ['create pods/shell -n studio --as glazer', /pods\/shell.*"pods shell"/],
    ['kubectl auth can-i get pods/exec -n studio --as marta', /--subresource=exec/],
    ['get nodes/prxy node-1 --as glazer', /Did you mean nodes\/proxy\?/],
    ['patch deployments.app -n studio --as glazer', /Did you mean deployments\.apps\?/],
    ['patch workloads.apps -n studio --as glazer', /resource workloads\.apps/],
    ['delete kilns.kiln.example.org -n studio --as glazer', /Did you mean kilns\.kiln\.example\.com\?/],
    ['delete kiln.kiln.example.com -n studio --as glazer', /answer is "Allowed/],
    ['list secrets -n studio', /names no user.*"--as other"/],
    ['list secrets -n studio --as glazre', /Did you mean system:serviceaccount:studio:glazer\?/],
    ['list secrets -n studio --as studio:glazer', /Did you mean system:serviceaccount:studio:glazer\?/],
    ['kubectl get secrets -n studio --as studio/glazer', /user studio\/glazer/],
    ['list secrets -n studio --as martha', /Did you mean marta\?.*"--as other"/],
    ['list secrets -n studio --as potters', /user potters/],
    ['list secrets -n studio --as bob --as-group poters', /Did you mean potters\?/],
    ['list secrets -n studio --as bob --as-group system:serviceaccounts:stuido', /namespace stuido/],
    ['list secrets -n studio --as stuido/glazer', /Did you mean studio\/glazer\?/],
    ['list secrets -n studio --as stuido/default', /namespace stuido/],
    ['staging/(app=glazer) -> studio/ledger 5432', /namespace staging.*"other\/\(app=glazer\)"/],
    ['stuido/* -> studio/ledger 5432', /Did you mean studio\?/],
    ['studio/(app=glazre) -> studio/ledger 5432', /Did you mean app=glazer\?/],
    ['studio/(name=glazer) -> studio/ledger 5432', /Did you mean app=glazer\?/],
    ['patch deployments.workloads -n studio --as glazer', /API group workloads/],
    ['staging/(app=glazer,tier=front) -> studio/ledger 5432', /namespace staging/],
    ['studio/glazer.v2 -> studio/ledger 5432', /workload studio\/glazer\.v2/],
    ['list secrets -n default --as glazre', /Did you mean system:serviceaccount:studio:glazer\?/],
    ['studio/glazr -> studio/ledger 5432', /Did you mean studio\/glazer\?/],
  ])('for %s', (request, message) => {
    assert.match(listMessages(`${request} => denied`).join(), message)
  })
})

it('An allowed connection with a misspelled label does not pass', () => {
  assert.match(listMessages('studio/glazer -> studio/(app=legder) 80 => allowed').join(), /Did you mean app=ledger\?/)
})

it('An RBAC request that is no longer allowed is reported as broken, not as a typo', () => {
  const [problem] = findProblems('list secrets -n studio --as bob => allowed')
  assert.equal(problem?.rule, 'expect/unmet')
})

it.each([
  ['', 'Add "=> denied"'],
  [' => denid', 'Change to "denied"'],
])('"REQUEST%s" only gets the fix %s if the request tests something', (answer, title) => {
  const listFixes = (request: string) => findProblems(request + answer).map(({ fixes }) => fixes.map(fix => fix.title))
  assert.deepEqual(listFixes('list secrets -n other --as glazer'), [[title]])
  assert.deepEqual(listFixes('list secrets -n stuido --as glazer'), [[]])
})

describe('A true line passes', () => {
  it.each([
    'list secrets -A --as glazer => denied',
    'list secrets -n other --as glazer => denied',
    'list secrets -n default --as glazer => denied',
    'delete secrets -n tenant --as glazer => denied',
    'delete secrets --as glazer => denied',
    "delete secrets/token -n '*' --as marta => denied",
    'delete deploy/ledger -n studio --as marta => denied',
    'delete ovens.kiln.example.com -n studio --as marta => denied',
    'delete ovens.bakery.example.net -n studio --as marta => denied',
    'get nodes/proxy --as marta => denied',
    'get requests.custom.metrics.k8s.io -n studio --as marta => denied',
    'delete pods/other -n studio --as marta => denied',
    'delete pods/* -n studio --as marta => denied',
    "delete '*' -n studio --as marta => denied",
    'studio/other -> studio/ledger 80 => denied',
    'impersonate users --as marta => denied',
    'GET /metrics --as marta => denied',
    'list secrets -n studio --as other => denied',
    'list secrets -n studio --as anonymous => denied',
    'list secrets -n studio --as studio/other => denied',
    'list secrets -n studio --as studio/default => denied',
    'list secrets -n studio --as other/glazer => denied',
    'list secrets -n studio --as bob --as-group other => denied',
    'delete secrets -n studio --as bob --as-group potters => denied',
    'list secrets -n studio --as bob --as-group potters => allowed',
    "list secrets -n '*' --as marta => allowed",
    'other/(app=glazer) -> studio/ledger 5432 => denied',
    'studio/(app=other) -> studio/ledger 5432 => denied',
    'monitoring/(app=prometheus) -> studio/ledger 5432 => denied',
  ])('%s', line => assert.deepEqual(listMessages(line), []))

  it('with the namespace of another application', () => {
    const files = { 'studio/app.yaml': STUDIO, 'shop/app.yaml': STUDIO.replaceAll('studio', 'shop') }
    assert.deepEqual(listMessages('list secrets -n shop --as studio/glazer => denied', files), [])
  })

  it('with "other", which is never the namespace that files are applied to', () => {
    const files = { 'app.yaml': STUDIO.replaceAll(', namespace: studio', '') }
    assert.deepEqual(listMessages('other/(app=glazer) -> studio/ledger 5432 => denied', files), [])
    assert.deepEqual(listMessages('list secrets -n other --as marta => denied', files), [])
  })
})

describe('With a source that was not read', () => {
  const files = {
    'app.yaml': STUDIO,
    'kustomization.yaml': 'namespace: studio\nresources: [app.yaml, "https://example.com/kiln.yaml"]\n',
  }
  it.each([
    'delete secrets -n studio --as glazer => denied',
    "delete secrets -n '*' --as glazer => denied",
    'delete secrets -n studio --as studio/kiln => denied',
    'studio/kiln -> studio/ledger 5432 => denied',
  ])('%s names it and its remedy, and has no fix', line => {
    const [problem] = findProblems(line, files)
    assert.match(problem?.message ?? '', /example\.com\/kiln\.yaml.*"whichrule download"/)
    assert.doesNotMatch(problem?.message ?? '', /tests nothing/)
    assert.deepEqual(problem?.fixes, [])
  })
})

it("A target's expectation is not met by another target", () => {
  const files = {
    'studio/kustomization.yaml': 'resources: [app.yaml]\n',
    'studio/app.yaml': STUDIO,
    'annex/kustomization.yaml': 'namespace: annex\nnamePrefix: annex-\nresources: [../studio]\n',
  }
  const targets = ['studio', 'annex'].map(name => ({ name, kustomize: name }))
  const snapshot = snapshotOf(files).withDefinitions(targets)
  const expect = ['list secrets -n studio --as studio/glazer => allowed']
  const [document] = parseStream(JSON.stringify({ targets: { studio: { expect }, annex: { expect } } })).documents
  assert.ok(document)
  const expectations = listConfiguredExpectations(document.document)
  const problems = runSync(checkConfiguredExpectations('.whichrule.yaml', document, expectations, { snapshot }))
  assert.deepEqual(
    problems.map(({ target }) => target),
    ['annex'],
  )
})

describe('The line that is proposed as a test', () => {
  const forbidden =
    'pods is forbidden: User "system:serviceaccount:studio:glazer" cannot list resource "pods" in API group "" in the namespace "studio"'
  it.each([
    ['list secrets -n studio --as glazer', 'list secrets -n studio --as glazer => allowed'],
    ['list secrets -n studio', 'list secrets -n studio --as other => denied'],
    ['studio/* -> studio/ledger 80', 'studio/(app=other) -> studio/ledger TCP 80 => denied'],
    [forbidden, 'list pods -n studio --as studio/glazer => denied'],
    ['studio/* -> studio/ledger 5432', undefined],
    ['list secrets -n studio --as martha', undefined],
  ])('for %s', (request, line) => {
    const snapshot = snapshotOf({ 'app.yaml': STUDIO })
    const [shown] = explainInput(request, snapshot, {})
    assert.ok(shown)
    const proposal = runSync(proposeExpectation(request, shown, snapshot, {}))
    assert.equal(proposal && 'expectation' in proposal ? proposal.expectation : undefined, line)
  })
})
