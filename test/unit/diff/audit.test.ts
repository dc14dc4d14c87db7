import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { loadAuditPolicy } from '../../../server/src/features/audit-policy-file.ts'
import { diffAfter, type Files, linesOf } from './project.ts'

const { pairs }: { pairs: { title: string; before: object; after: object; same: boolean }[] } = JSON.parse(
  readFileSync(new URL('../../cases/audit-policy/changes.json', import.meta.url), 'utf8'),
)

it.each(pairs)('$title', ({ same, ...policies }) => {
  const [before, after] = [JSON.stringify(policies.before), JSON.stringify(policies.after)]
  const { audit, notCompared } = diffAfter({ 'policy.json': before }, { 'policy.json': after })
  assert.deepEqual([audit.length === 0, notCompared], [same, []])
  for (const entry of audit) {
    const [was, is] = [before, after].map(text => loadAuditPolicy(text).evaluate?.(entry.request))
    assert.deepEqual(
      [entry.before, entry.after],
      [was, is].map(one => ({ level: one?.level, rule: one?.ruleIndex })),
    )
  }
})

const policy = (...rules: string[]) =>
  `apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n${rules.map(rule => `- ${rule}\n`).join('')}`
const [ALL, MORE, NO_READS] = ['{ level: Metadata }', '{ level: Request }', '{ level: None, verbs: [get] }']
const inConfigMap = (text: string) =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: audit }\ndata:\n  policy.yaml: |\n${text.replace(/^(?=.)/gm, '    ')}`
const chart = (template: string) => ({
  'chart/Chart.yaml': 'apiVersion: v2\nname: audit\nversion: 1.0.0\n',
  'chart/values.yaml': 'level: Metadata\n',
  'chart/templates/policy.yaml': template,
})
const FROM_VALUES = policy('level: {{ .Values.level }}')
const FLUX = {
  'cluster/sync.yaml': `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: { name: flux-system, namespace: flux-system }
spec: { path: ./cluster, sourceRef: { kind: GitRepository, name: flux-system } }`,
}

it.each<[string, Files, Files, RegExp[]]>([
  [
    'a new rule',
    { 'a.yaml': policy(ALL) },
    { 'a.yaml': policy(NO_READS, ALL) },
    [/^a.yaml:4 Audit log - requests such as get .*: Metadata \(rule 1\) before, not logged \(rule 1\) now$/],
  ],
  [
    'a removed rule',
    { 'a.yaml': policy(NO_READS, ALL) },
    { 'a.yaml': policy(ALL) },
    [/^a.yaml:3 Audit log \+ requests such as get /],
  ],
  [
    'an omitted stage',
    { 'a.yaml': policy(ALL) },
    { 'a.yaml': `${policy(ALL)}omitStages: [RequestReceived]` },
    [/^a.yaml:5 Audit log - .*with no event at RequestReceived$/],
  ],
  ['a new policy', {}, { 'a.yaml': policy(ALL) }, [/^a.yaml:4 Audit log \+ .*not logged \(no rule\) before/]],
  ['a removed policy', { 'a.yaml': policy(ALL) }, { 'a.yaml': null }, [/^a.yaml:4 Audit log - /]],
  [
    'renamed files',
    { 'a.yaml': policy(ALL), 'b.yaml': policy(MORE) },
    { 'a.yaml': null, 'b.yaml': null, 'c.yaml': policy(MORE), 'd.yaml': policy(ALL) },
    [],
  ],
  [
    'a renamed and changed file',
    { 'a.yaml': policy(ALL) },
    { 'a.yaml': null, 'b/c.yaml': policy(MORE) },
    [/^b\/c.yaml:4 Audit log \+ .*Metadata .* Request /],
  ],
  [
    'the second policy of a file',
    { 'a.yaml': `${policy(ALL)}---\n${policy(ALL)}` },
    { 'a.yaml': `${policy(ALL)}---\n${policy(MORE)}` },
    [/^a.yaml:9 Audit log \+ /],
  ],
  [
    'an embedded policy',
    { 'a.yaml': inConfigMap(policy(MORE)) },
    { 'a.yaml': inConfigMap(policy(ALL)) },
    [/^a.yaml:9 Audit log - /],
  ],
  [
    'a policy that Flux does not reach',
    { ...FLUX, 'a.yaml': policy(ALL) },
    { 'a.yaml': policy(MORE) },
    [/^a.yaml:4 Audit log \+ /],
  ],
  [
    'a value of a chart',
    chart(FROM_VALUES),
    { 'chart/values.yaml': 'level: Request\n' },
    [/^chart\/templates\/policy.yaml:4 Audit log \+ /],
  ],
  [
    'a value of a chart for an embedded policy',
    chart(inConfigMap(FROM_VALUES)),
    { 'chart/values.yaml': 'level: Request\n' },
    [/^chart\/.* Audit log \+ /],
  ],
  [
    'a rejected policy',
    { 'a.yaml': policy(ALL) },
    { 'a.yaml': policy('{ level: metadata }') },
    [/^a.yaml:4 \? changes an audit policy \| kube-apiserver rejects it/],
  ],
  [
    'template code',
    { 'a.yaml': FROM_VALUES },
    { 'a.yaml': FROM_VALUES.replace('.level', '.other') },
    [/^a.yaml:\d \? changes an audit policy \| .*template code/],
  ],
])('%s', (_, before, edits, lines) => {
  expect(linesOf(diffAfter(before, edits))).toEqual(lines.map(line => expect.stringMatching(line)))
})
