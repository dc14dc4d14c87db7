/** A change in one target only has an effect together with the objects of another. */
import { expect, test } from 'vitest'
import { diff, type SourceText } from '../../../server/src/index.ts'
import {
  ADMIT_HTTP,
  ADMIT_TEAM,
  clusterBinding,
  clusterRole,
  namespaceOf,
  pod,
  policy,
  toFolder,
} from '../workspace/target-selection/random-repositories.ts'
import { singleConnections, singlePermissions } from './meaning.ts'

/** The chart changes, and the other files stay the same. */
function diffChart(before: string[], after: string[], others: SourceText[]) {
  const withChart = (texts: string[]) => [...toFolder('chart', 'changed', texts), ...others]
  return diff(withChart(after), withChart(before))
}

const WEB = pod('web', 'shop', 'web')
const EDGES = { ends: ['shop/web', 'shop/db'], ports: [80, 8080] }

test('a named port moves, and a policy in another folder allows it', () => {
  const policies = toFolder('files', 'policies', [policy('db', 'shop', ADMIT_HTTP)])
  const { connections } = diffChart([WEB, pod('db', 'shop', 'db', 8080)], [WEB, pod('db', 'shop', 'db', 80)], policies)
  expect(singleConnections(connections, EDGES)).toEqual(['+ shop/web shop/db TCP 80', '- shop/web shop/db TCP 8080'])
})

test('a Namespace gets a label that a policy in another folder selects', () => {
  const apps = toFolder('files', 'apps', [WEB, pod('db', 'shop', 'db'), policy('db', 'shop', ADMIT_TEAM)])
  const { connections } = diffChart([namespaceOf('shop', 'other')], [namespaceOf('shop', 'sales')], apps)
  expect(singleConnections(connections, EDGES)).toContain('+ shop/web shop/db TCP 80')
})

test('a ClusterRole gains a verb, and two conflicting folders bind it to different groups', () => {
  const stages = ['staging', 'production'].flatMap(stage =>
    toFolder('kustomization', stage, [clusterBinding('readers', 'reader', `{kind: Group, name: ${stage}}`)]),
  )
  const { permissions } = diffChart([clusterRole('reader', 'list')], [clusterRole('reader', 'list, get')], stages)
  expect(singlePermissions(permissions)).toEqual([
    'gained Group /production in : get /pods ',
    'gained Group /staging in : get /pods ',
  ])
})
