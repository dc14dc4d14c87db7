import assert from 'node:assert/strict'
import { test } from 'vitest'
import type { RemoteChart } from '../../../server/src/api/download.ts'
import { describeDownload } from '../../../server/src/node/download/report.ts'

const toChart = (name: string): RemoteChart => ({ type: 'chart', repository: 'https://a.io', name, version: '1.0.0' })

test('the report groups failures by cause, names their releases, and lists the entries for assumeEmpty', () => {
  const failed = [
    { source: toChart('clay'), reason: 'The archive is damaged.' },
    ...['kiln', 'glaze'].map(name => ({ source: toChart(name), reason: `helm failed: ${name}: no such host` })),
  ]
  const unread = [
    ...failed.map(({ source }) => ({ name: `HelmRelease shop/${source.name}`, source })),
    { name: 'Kustomization shop/tools', source: undefined },
  ]
  const { details, counts } = describeDownload({ downloaded: [toChart('wheel')], failed, unread })
  assert.deepEqual(details, [
    'Cannot download 2 sources. No such host.',
    '  HelmRelease shop/glaze: https://a.io/glaze 1.0.0',
    '    helm failed: glaze: no such host',
    '  HelmRelease shop/kiln: https://a.io/kiln 1.0.0',
    'Cannot download 1 source. The archive is damaged.',
    '  HelmRelease shop/clay: https://a.io/clay 1.0.0',
    'These sources are of a kind that cannot be downloaded, such as a Git branch, an OCI artifact or a Secret.',
    '  Kustomization shop/tools',
    'If you trust a source to add no roles, bindings, policies or pods, list it in .whichrule.yaml:',
    'assumeEmpty:',
    '  - HelmRelease shop/clay',
    '  - HelmRelease shop/glaze',
    '  - HelmRelease shop/kiln',
    '  - Kustomization shop/tools',
  ])
  assert.equal(counts, 'downloaded 1 source; 3 failed and 1 cannot be downloaded')
})

test.each([
  'helm failed: failed to fetch https://a.io/index.yaml : 503 Service Unavailable',
  'helm failed: response status code 502: Bad Gateway',
  "git failed: unable to access 'https://a.io/x/': The requested URL returned error: 500",
  'helm failed: dial tcp 192.0.2.1:443: i/o timeout',
  'helm did not finish within 120 seconds.',
])('the advice is to try again, and not an entry, after: %s', reason => {
  const source = toChart('clay')
  const unread = [{ name: 'HelmRelease shop/clay', source }]
  const text = describeDownload({ downloaded: [], failed: [{ source, reason }], unread }).details.join('\n')
  assert.match(text, /Try again later\./)
  assert.doesNotMatch(text, /assumeEmpty/)
})
