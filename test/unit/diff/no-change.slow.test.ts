/** "No change" is only the answer to an edit of a role, binding or network policy that a table here calls equal. */

import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { it } from 'vitest'
import { listDiffEntries } from '../../../server/src/output/diff/plan.ts'
import { parseStream } from '../../../server/src/yaml/parse/stream.ts'
import { nodeToValue } from '../../../server/src/yaml/value.ts'
import { sampleOf } from '../../support/amount.ts'
import { diffAfter } from './project.ts'

type Path = readonly (string | number)[]
type Tree = { [key: string | number]: unknown }

const isTree = (value: unknown): value is Tree => typeof value === 'object' && value !== null

const valueAt = (root: unknown, path: Path): unknown =>
  path.reduce((value, step) => (isTree(value) ? value[step] : undefined), root)

const listPaths = (value: unknown): Path[] =>
  Object.entries(isTree(value) ? value : {}).flatMap(([key, child]) => {
    const step = Array.isArray(value) ? Number(key) : key
    return [[step], ...listPaths(child).map(path => [step, ...path])]
  })

/** Returns a copy in which the node at `path` is replaced, or deleted if `replacement` is undefined. */
function replaceAt(root: unknown, [step, ...rest]: Path, replacement: unknown): unknown {
  if (step === undefined || !isTree(root)) return replacement
  const child = replaceAt(root[step], rest, replacement)
  if (!Array.isArray(root)) return { ...root, [step]: child }
  return child === undefined ? root.toSpliced(Number(step), 1) : root.with(Number(step), child)
}

const EXAMPLES = new URL('../../../examples/', import.meta.url)

/** A policy with a mistake can count as missing, so that any edit of it is equal. */
const policies = readdirSync(EXAMPLES, { recursive: true, encoding: 'utf8' })
  .filter(file => file.endsWith('.yaml') && !/templates|mistakes/.test(file))
  .flatMap(file => {
    const { documents } = parseStream(readFileSync(new URL(file.replaceAll('\\', '/'), EXAMPLES), 'utf8'))
    const objects = documents.map(({ document }) => nodeToValue(document.root)).filter(isTree)
    return objects.flatMap((object, index) =>
      /Role|NetworkPolicy/.test(String(object.kind)) ? { file, objects, object, index } : [],
    )
  })

type Policy = (typeof policies)[number]

function isNoChange({ objects, index }: Policy, edited: unknown): boolean {
  const toFiles = (all: readonly unknown[]) => ({ 'a.yaml': all.map(each => JSON.stringify(each)).join('\n---\n') })
  const diff = diffAfter(toFiles(objects), toFiles(objects.with(index, edited as Tree)))
  return listDiffEntries(diff).length + diff.notCompared.length === 0
}

interface Edit {
  object: Tree
  /** "Role rules.0.verbs" */
  place: string
  /** The old value. */
  value: unknown
  isDeleted: boolean
}

const hasEgressRules = (object: Tree): boolean => valueAt(object, ['spec', 'egress', 0]) !== undefined

const DEFAULTS: Record<string, string> = {
  'ClusterRole rules': '[]',
  'NetworkPolicy spec': '{"podSelector":{},"policyTypes":["Ingress"]}',
  'NetworkPolicy spec.podSelector': '{}',
}

/** The edits without a meaning. The defaults are from the API reference of Kubernetes. */
const EQUAL_EDITS: Record<string, (edit: Edit) => boolean> = {
  'a name that nothing refers to': ({ place }) => /^(?:\w*Binding|NetworkPolicy) metadata\.name$/.test(place),
  'a label or annotation that nothing reads': ({ place, value }) =>
    / metadata\.(?:labels|annotations)/.test(place) && !/aggregate|sdewan/.test(place + JSON.stringify(value)),
  'the default protocol': ({ place, value, isDeleted }) => isDeleted && place.endsWith('.protocol') && value === 'TCP',
  'the default API group': ({ place, isDeleted }) => isDeleted && /(?:roleRef|subjects\.\d+)\.apiGroup$/.test(place),
  "the binding's namespace": ({ place, value, object, isDeleted }) =>
    isDeleted && /subjects\.\d+\.namespace$/.test(place) && value === valueAt(object, ['metadata', 'namespace']),
  'a field that has its default': ({ place, value, isDeleted }) =>
    isDeleted && DEFAULTS[place] === JSON.stringify(value),
  'the default policy types': ({ place, object, isDeleted }) =>
    isDeleted &&
    /^NetworkPolicy spec\.policyTypes(?:\.0)?$/.test(place) &&
    String(valueAt(object, ['spec', 'policyTypes'])) === (hasEgressRules(object) ? 'Ingress,Egress' : 'Ingress'),
}

function changeScalar(value: unknown): unknown[] {
  if (typeof value === 'number') return [value + 1]
  return typeof value === 'string' ? [`${value}x`] : []
}

const mutations = policies.flatMap(policy =>
  listPaths(policy.object).flatMap(path =>
    [undefined, ...changeScalar(valueAt(policy.object, path))].map(replacement => ({ policy, path, replacement })),
  ),
)

it('a changed or deleted node is only "No change" if it means nothing', { timeout: 600_000 }, () => {
  assert.ok(mutations.length > 500)
  const unprovedEdits = sampleOf(mutations).flatMap(({ policy, path, replacement }) => {
    const { file, object } = policy
    const place = `${object.kind} ${path.join('.')}`
    const edit = { object, place, value: valueAt(object, path), isDeleted: replacement === undefined }
    const isEqual = Object.values(EQUAL_EDITS).some(matches => matches(edit))
    if (isEqual || !isNoChange(policy, replaceAt(object, path, replacement))) return []
    return `${file} ${valueAt(object, ['metadata', 'name'])} ${place}: ${JSON.stringify(edit.value)} → ${replacement}`
  })
  assert.deepEqual(unprovedEdits, [])
})

it('a reversed list is "No change", unless the rules are ordered', () => {
  const lists = policies
    .filter(({ object }) => /^(?:\w*Role\w*|NetworkPolicy)$/.test(String(object.kind)))
    .flatMap(policy =>
      listPaths(policy.object).flatMap(path => {
        const list = valueAt(policy.object, path)
        return Array.isArray(list) && list.length > 1 ? { policy, path, reversed: list.toReversed() } : []
      }),
    )
  assert.ok(lists.length > 10)
  for (const { policy, path, reversed } of lists)
    assert.ok(isNoChange(policy, replaceAt(policy.object, path, reversed)), `${policy.file} ${path.join('.')}`)
})
