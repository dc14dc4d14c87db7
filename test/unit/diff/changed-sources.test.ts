/** Tests changes to sources that are remote, downloaded or vendored. */
import assert from 'node:assert/strict'
import { describe, test } from 'vitest'
import type { FindDownload } from '../../../server/src/api/download.ts'
import { openWorkspace } from '../../../server/src/index.ts'
import {
  account,
  chart,
  type Files,
  fluxCluster,
  overlay,
  podClusterRole,
  podGrant,
  remoteRelease,
  toSources,
} from '../../support/small-projects.ts'
import { diffAfter } from './project.ts'

const joinReasons = (...change: Parameters<typeof diffAfter>) =>
  diffAfter(...change)
    .notCompared.map(({ reason }) => reason)
    .join()

const dependency = (name: string, repository: string) =>
  `dependencies: [{ name: ${name}, version: 1.0.0, repository: "${repository}" }]\n`

describe('if only version 1.0.0 of a chart is downloaded, its permissions', () => {
  const files = Object.entries(chart('web', podGrant('reader', 'get'))).map(([path, text]) => ({
    path: path.replace('web/', ''),
    read: () => new TextEncoder().encode(text),
  }))
  const findDownload: FindDownload = source =>
    source.type === 'chart' && source.version === '1.0.0' ? { uri: 'cache/web', files } : undefined
  const release = (namespace: string, version: string) => remoteRelease(namespace).replace('1.0.0', version)
  const cluster = (objects: string) => toSources(fluxCluster('prod', objects))
  const downloaded = release('shop', '1.0.0')
  const listChanges = (before: string, after: string) =>
    openWorkspace(cluster(after), { findDownload })
      .diff(cluster(before))
      .permissions.map(({ change }) => change)

  test('are not lost by an upgrade', () => assert.deepEqual(listChanges(downloaded, release('shop', '2.0.0')), []))

  test('are lost if another release replaces it', () =>
    assert.deepEqual(listChanges(downloaded, release('blog', '2.0.0')), ['lost']))

  test('are lost if it is removed while another release is upgraded to it', () => {
    const before = downloaded + release('blog', '0.9.0')
    assert.deepEqual(listChanges(before, release('blog', '1.0.0')), ['lost'])
  })

  test('are gained if it is added while another release is upgraded', () =>
    assert.deepEqual(listChanges(release('blog', '2.0.0'), release('blog', '3.0.0') + downloaded), ['gained']))

  test('are lost if it is removed while a plugin is added', () => {
    const after = {
      ...fluxCluster('prod', account('shop/web')),
      'apps/prod/kustomization.yaml': 'resources: [all.yaml]\ngenerators: [plugin.yaml]',
      'apps/prod/plugin.yaml': 'apiVersion: example.com/v1\nkind: Mill\nmetadata: { name: mill }\n',
    }
    const { permissions } = openWorkspace(toSources(after), { findDownload }).diff(cluster(downloaded))
    assert.deepEqual(
      permissions.map(({ change }) => change),
      ['lost'],
    )
  })
})

describe('a new repository of a vendored dependency', () => {
  const requirements = (host: string) => ({ 'shop/requirements.yaml': dependency('redis', `https://${host}`) })
  const files = {
    ...chart('shop', account('web')),
    ...chart('blog', account('blog')),
    'shop/charts/redis/Chart.yaml': 'apiVersion: v2\nname: redis\nversion: 1.0.0',
    ...requirements('example.com'),
  }

  test.each([{}, { target: 'shop' }])('is listed with the options %j', options =>
    assert.match(joinReasons(files, requirements('example.net'), options), /redis 1\.0\.0 from https:\/\/example\.net/),
  )

  test('is not listed for another target', () =>
    assert.equal(joinReasons(files, requirements('example.net'), { target: 'blog' }), ''))
})

describe('no download is suggested for', () => {
  const withDependency = (repository: string): Files => {
    const files = chart('shop', account('web'))
    return { ...files, 'shop/Chart.yaml': files['shop/Chart.yaml'] + dependency('redis', repository) }
  }
  const listNeedsDownload = (name: string, before: Files, edit: Files) =>
    diffAfter(before, edit)
      .notCompared.filter(({ reason }) => reason.includes(name))
      .map(({ needsDownload }) => needsDownload)

  test('a template that needs a missing local dependency', () => {
    const edit = { 'shop/templates/role.yaml': podClusterRole('{{ include "redis.name" . }}', 'get') }
    assert.deepEqual(listNeedsDownload('cannot be rendered', withDependency('file://../redis'), edit), [undefined])
  })

  test('a missing resource next to a chart with a remote dependency', () => {
    const settings = 'helmGlobals: { chartHome: .. }\nhelmCharts: [{ name: shop, releaseName: shop }]'
    const before = { ...withDependency('https://example.com'), ...overlay('prod', account('shop/db'), settings) }
    const edit = { 'prod/kustomization.yaml': `resources: [all.yaml, gone.yaml]\n${settings}` }
    assert.deepEqual(listNeedsDownload('gone.yaml', before, edit), [undefined])
  })
})
