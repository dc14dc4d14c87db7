/** The line that the entry of an uncompared change points to. */
import { expect, it } from 'vitest'
import { INPUT_LIMITS } from '../../../server/src/base/limits.ts'
import { findEditedLine } from '../../../server/src/workspace/files/changed-lines.ts'
import { diffAfter, linesOf } from './project.ts'

/** Its values start in line 7. */
const release = (name: string, ...values: string[]) => `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: ${name}, namespace: shop }
spec:
  chart: { spec: { chart: ${name} } }
  values:
${values.map(line => `    ${line}\n`).join('')}`

const compare = (before: string[], after: string[]) =>
  diffAfter({ 'apps.yaml': before.join('---\n') }, { 'apps.yaml': after.join('---\n') })

const listEntries = (before: string[], after: string[]) =>
  linesOf(compare(before, after)).map(line => line.split(' | ')[0])

it('is in the baseline for a removed key', () => {
  const { notCompared } = compare(
    [release('db', 'mode: a', 'networkPolicy:', '  enabled: true', '  allowExternal: false')],
    [`# The database\n${release('db', 'mode: a', 'networkPolicy:', '  enabled: true')}`],
  )
  expect(notCompared).toMatchObject([
    {
      change: { removedKeys: ['networkPolicy.allowExternal'] },
      changedLine: { uri: 'file:///project/apps.yaml', range: { start: { line: 9 } }, isRemoved: true },
    },
  ])
})

const [DB, CACHE] = [release('db', 'rbac: false'), release('cache', 'rbac: false')]
const [OPEN_DB, OPEN_CACHE] = [release('db', 'rbac: true'), release('cache', 'rbac: true')]

it.each([
  ['the first', [OPEN_DB, CACHE], ['apps.yaml:7 ? sets rbac of chart db']],
  ['the second', [DB, OPEN_CACHE], ['apps.yaml:15 ? sets rbac of chart cache']],
  ['each', [OPEN_DB, OPEN_CACHE], ['apps.yaml:7 ? sets rbac of chart db', 'apps.yaml:15 ? sets rbac of chart cache']],
])('is in the changed release if %s of two in a file sets a key that both have', (_, after, entries) => {
  expect(listEntries([DB, CACHE], after)).toEqual(entries)
})

it('is in each release if two in a file remove the same key', () => {
  const both = (...values: string[]) => ['db', 'cache'].map(name => release(name, 'mode: a', ...values))
  expect(listEntries(both('rbac: false'), both())).toEqual([
    'apps.yaml:8 ? removes rbac of chart db',
    'apps.yaml:17 ? removes rbac of chart cache',
  ])
})

it('is found in a file with more edits than a line diff searches for', () => {
  const text = (value: string) => `a: 1\n${`- ${value}\n`.repeat(INPUT_LIMITS.editedLines)}rbac: ${value}\n`
  expect(findEditedLine({ before: text('x'), after: text('y') }, 'rbac')).toMatchObject({
    isRemoved: false,
    after: INPUT_LIMITS.editedLines + 1,
  })
})
