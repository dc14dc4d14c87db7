import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { it } from 'vitest'
import { type AllowEdit, type Diff, openWorkspace, type TargetDefinition } from '../../../server/src/index.ts'
import { isThorough } from '../../support/amount.ts'
import { type Files, sourcesOf } from '../diff/project.ts'
import { meaningOf, permissionFacts } from './meaning.ts'

type Need = Partial<
  Record<'subject' | 'verb' | 'group' | 'resource' | 'namespace' | 'name' | 'path' | 'from' | 'to' | 'protocol', string>
> & { port?: number; bucket?: string }

interface Row extends Partial<Record<'partOfRequest' | 'mayOpen', Need[]>> {
  id: string
  files: Files
  request?: string
  log?: string[]
  args?: string[]
  targets?: TargetDefinition[]
  needs: Need[]
  maxLines: number
  expect?: 'already allowed' | 'edit or none'
}

const ROOT = 'file:///project/'
const rows: Row[] = JSON.parse(readFileSync(new URL('../../cases/changes/allow.json', import.meta.url), 'utf8')).cases

const factOf = ({ subject, namespace = '', verb, path, group, resource, name, from, to = '', protocol, port }: Need) =>
  subject
    ? `${subject} in ${namespace}: ${verb} ${path ?? `${group}/${resource} ${name}`}`
    : `${from} -> ${to} ${protocol} ${port}`

/** Checks whether a fact is covered. A permission without a resource name covers the same permission for any name. */
const isAmong = (fact: string, facts: Iterable<string>): boolean =>
  [...facts].some(one => one === fact || (one.endsWith(' ') && fact.startsWith(one)))

const factsIn = ({ permissions, connections }: Diff): string[] => [
  ...permissions.flatMap(({ subject: { kind, namespace: own, name }, namespace, rule }) =>
    permissionFacts(kind === 'ServiceAccount' ? `system:serviceaccount:${own}:${name}` : name, namespace, rule),
  ),
  ...connections.flatMap(({ from, to, after }) =>
    after.map(port => `${from.name} -> ${to.name} ${port.protocol} ${'name' in port ? port.name : port.first}`),
  ),
]

const textsOf = ({ files }: AllowEdit): Record<string, string> =>
  Object.fromEntries(files.map(({ uri, text }) => [uri.slice(ROOT.length), text]))

/** The lines of `text` that `other` does not have as often. */
function linesOnlyIn(text: string, other: string): string[] {
  const rest = other.split('\n')
  return text.split('\n').filter(line => !rest.includes(line) || rest.splice(rest.indexOf(line), 1).length === 0)
}

function judgeText(row: Row, edit: AllowEdit, isFirst: boolean): void {
  const pairs = Object.entries(textsOf(edit)).map(([path, text]) => ({ old: row.files[path] ?? '', text }))
  assert.ok(pairs.flatMap(({ old, text }) => linesOnlyIn(old, text)).length <= 3)
  assert.ok(!isFirst || pairs.flatMap(({ old, text }) => linesOnlyIn(text, old)).length <= row.maxLines)
  for (const { old, text } of pairs) {
    for (const comment of old.match(/#.*/g) ?? []) assert.ok(text.includes(comment))
    if (old !== '') assert.doesNotMatch(text, old.includes('\r\n') ? /[^\r]\n/ : /\r/)
  }
}

function judgeMeaning(row: Row, edit: AllowEdit, isFirst: boolean, targets: readonly TargetDefinition[]): void {
  const { needs, partOfRequest = [], mayOpen = [] } = row
  const ports = [1, ...(JSON.stringify(row).match(/\b\d{2,5}\b/g) ?? []).flatMap(port => [+port, +port + 1])]
  const asked = [...needs, ...partOfRequest].map(factOf)
  const opened = (targets.length > 0 ? targets : [undefined]).flatMap((target, i) => {
    const before = meaningOf(row.files, target, ports)
    const after = meaningOf({ ...row.files, ...textsOf(edit) }, target, ports)
    const errorsIn = ({ workspace }: typeof after) => workspace.check().filter(one => one.severity === 'error').length
    assert.ok(errorsIn(after) <= errorsIn(before))
    assert.deepEqual(
      before.objects.filter(one => !after.objects.includes(one)),
      [],
    )
    assert.deepEqual(
      [...before.facts].filter(one => !isAmong(one, after.facts)),
      [],
    )
    // The first edit has the scope of the request. A further one may grant in all namespaces, if its title says so.
    const isWider = !isFirst && edit.title.includes('for all namespaces')
    const isGranted = (need: Need) =>
      isMet(need, row, after) || (isWider && isMet({ ...need, namespace: '' }, row, after))
    if (i === 0) for (const need of needs) assert.ok(isGranted(need), factOf(need))
    return [...after.facts].filter(one => !isAmong(one, before.facts) && !(i === 0 && asked.includes(one)))
  })
  assert.deepEqual(new Set(factsIn(edit.alsoOpens).filter(one => !asked.includes(one))), new Set(opened))
  const otherNames = needs.filter(one => one.name && one.resource !== 'secrets').map(one => ({ ...one, name: '' }))
  if (isFirst)
    assert.deepEqual(
      opened.filter(one => !isAmong(one, [...mayOpen, ...otherNames].map(factOf))),
      [],
    )
}

/** Buckets are not among the facts. */
function isMet(need: Need, { request = '' }: Row, { facts, workspace }: ReturnType<typeof meaningOf>): boolean {
  if (!need.bucket) return isAmong(factOf(need), facts)
  const results = [...workspace.explain(request)].map(({ outcome }) => 'allowed' in outcome && outcome.allowed)
  return results.length > 0 && results.every(one => one === true)
}

/** Judging the edits of these rows takes several seconds. */
const EXPENSIVE = ['source-is-not-isolated', 'dns']

it.each(rows)('$id', row => {
  const targets = (row.targets ?? []).map(one =>
    one.helm ? { ...one, helm: ROOT + one.helm } : { kustomize: ROOT + one.kustomize },
  )
  const workspace = openWorkspace(sourcesOf(row.files), { targets: row.args && targets.slice(0, 1) })
  const { edits, isAllowed, remaining } = workspace.allow(
    row.request ?? row.log?.filter(line => line.includes('forbidden')) ?? [],
    { exact: true },
  )
  assert.equal(isAllowed, row.expect === 'already allowed')
  if (row.expect !== 'edit or none') assert.equal(edits.length === 0, isAllowed)
  if (row.id === 'denied-by-the-administrator') {
    assert.deepEqual(edits, [])
    assert.match(remaining[0]?.reason ?? '', /rule 1 of ClusterNetworkPolicy protect-shop \(Admin tier, priority 20\)/)
  }
  for (const [i, edit] of edits.slice(0, isThorough ? 3 : 1).entries()) {
    judgeText(row, edit, i === 0)
    if (isThorough || !EXPENSIVE.includes(row.id)) judgeMeaning(row, edit, i === 0, targets)
  }
})
