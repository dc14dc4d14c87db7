/** Apart from the request, `alsoOpens` has everything that `diff` shows in the answer's targets, however the objects are spread over folders. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { test } from 'vitest'
import type { TraceStep } from '../../../server/src/api/explanation.ts'
import { type AllowEdit, type Diff, diff, explain, openWorkspace, type SourceText } from '../../../server/src/index.ts'
import { runsOf } from '../../support/amount.ts'
import { edgesOf, singleConnections, singlePermissions } from '../diff/meaning.ts'
import {
  account,
  anyLayout,
  binding,
  clusterBinding,
  clusterRole,
  FURTHER_FILE,
  identityOf,
  namespaceOf,
  pod,
  policy,
  role,
  SPECS,
  subjectIn,
  toFolder,
} from '../workspace/target-selection/random-repositories.ts'

/** Without this, `allow` installs a chart in the namespace of the request, and `diff` in "default". */
const OPTIONS = { namespace: 'shop' }

const VISITORS = '{kind: Group, name: visitors}'

const anyRoles = fc
  .tuple(
    fc.constantFrom(
      binding('a', 'shop', 'a'),
      binding('a', 'shop', 'a', 'ClusterRole'),
      clusterBinding('a', 'a', subjectIn('shop')),
    ),
    fc.subarray([
      binding('b', 'shop', 'a', 'Role', VISITORS),
      binding('b', 'blog', 'a', 'ClusterRole'),
      clusterBinding('b', 'a', VISITORS),
    ]),
  )
  .map(([own, others]) => [account('web', 'shop'), role('a', 'shop', 'list'), clusterRole('a', 'list'), own, ...others])

const anyPolicies = fc
  .tuple(
    fc.subarray(SPECS, { minLength: 1, maxLength: 2 }),
    fc.subarray([pod('twin', 'shop', 'tool'), pod('replica', 'shop', 'db'), pod('web', 'shop', 'web')]),
  )
  .map(([specs, otherPods]) => [
    namespaceOf('shop', 'other'),
    pod('tool', 'shop', 'tool'),
    pod('db', 'shop', 'db', 8080),
    ...specs.map((spec, i) => policy(`p${i}`, 'shop', spec)),
    ...otherPods,
  ])

/** `asked` is the request in the format of `findUnlisted`. */
const REQUESTS = [
  {
    request: 'get pods -n shop --as shop/web',
    asked: 'gained ServiceAccount shop/web in shop: get /pods ',
    objects: anyRoles,
  },
  { request: 'get pods -A --as shop/web', asked: 'gained ServiceAccount shop/web in : get /pods ', objects: anyRoles },
  { request: 'shop/tool -> shop/db 80', asked: '+ shop/tool shop/db TCP 80', objects: anyPolicies },
]

const applyEdit = (files: readonly SourceText[], edit: AllowEdit): SourceText[] => [
  ...new Map([...files, ...edit.files].map(file => [file.uri, file])).values(),
]

/** The single permissions and connections of `shown` that `listed` lacks. The two may group them differently. */
function findUnlisted(shown: Diff, listed: Diff): string[] {
  const edges = edgesOf([...shown.connections, ...listed.connections])
  const listChanges = ({ permissions, connections }: Diff) => [
    ...singlePermissions(permissions),
    ...singleConnections(connections, edges),
  ]
  const listedChanges = new Set(listChanges(listed))
  return listChanges(shown).filter(change => !listedChanges.has(change))
}

const listCitedFiles = (steps: readonly TraceStep[] = []): string[] =>
  steps.flatMap(step => [step.uri, ...listCitedFiles(step.steps)])

/**
 * Copies the objects of the answer's targets into one folder. The name of a target starts with its folder. An answer only names
 * the targets that decide, so those of the other policies in its trace are added.
 */
function mergeTargets(request: string, files: readonly SourceText[], texts: readonly string[]): SourceText[] {
  const folderOf = (path: string) => path.split('/')[0]
  const [answer] = explain(files, request, OPTIONS)
  const folders = [...(answer?.targets ?? []), ...listCitedFiles(answer?.trace)].map(folderOf)
  const identities = files
    .filter(({ uri }) => folders.includes(folderOf(uri)))
    .flatMap(({ text }) => text.split('\n---\n').map(identityOf))
  const objects = texts.filter(text => identities.includes(identityOf(text)))
  return [...toFolder('files', 'cluster', objects), FURTHER_FILE]
}

/** `diff` also compares a kustomization alone. A connection that it opens there may already be open in the answer's cluster. */
function isAlreadyOpen(change: string, cluster: readonly SourceText[]): boolean {
  const [sign, from, to, protocol, port] = change.split(' ')
  return sign === '+' && explain(cluster, `${from} -> ${to} ${protocol} ${port}`, OPTIONS)[0]?.word === 'Allowed'
}

test.each(REQUESTS)('each edit for $request lists what diff shows', async ({ request, asked, objects }) => {
  const anyRepository = fc
    .tuple(anyLayout, objects)
    .map(([layOut, texts]) => ({ texts, files: [...layOut(texts), FURTHER_FILE] }))
  await fc.assert(
    fc.property(anyRepository, ({ texts, files }) => {
      // Objects that are only printed change no file, so there is no diff to compare them with.
      const edits = [true, false]
        .flatMap(exact => openWorkspace(files).allow(request, { ...OPTIONS, exact }).edits)
        .filter(edit => edit.objects === undefined)
      fc.pre(edits.length > 0)
      for (const edit of edits) {
        const unlisted = findUnlisted(diff(applyEdit(files, edit), files, OPTIONS), edit.alsoOpens).filter(
          change => change !== asked && !isAlreadyOpen(change, mergeTargets(request, files, texts)),
        )
        assert.deepEqual(unlisted, [], `"${edit.title}" does not list: ${unlisted.join(', ')}`)
      }
    }),
    { numRuns: runsOf(200) },
  )
})
