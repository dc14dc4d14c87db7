/** Tests which answers depend on objects that are only partly known. */
import assert from 'node:assert/strict'
import { describe, test } from 'vitest'
import { reach } from '../../../../server/src/index.ts'
import { denyAll, manifest, workload } from '../../../support/allow-manifests.ts'
import {
  account,
  ask,
  chart,
  clusterBinding,
  fluxCluster,
  ingressPolicy,
  podClusterRole,
  podGrant,
  toSources,
  uncertainOverlay,
} from '../../../support/small-projects.ts'

const PODS = workload('shop/web') + workload('shop/db')
const CONNECTION = 'shop/web -> shop/db 8080'

describe('an unknown patch', () => {
  const objects = PODS + denyAll('shop/deny') + manifest('v1', 'Namespace', 'shop')

  test.each(['Deployment', 'Namespace'])('of a %s is a condition of the list of connections', kind =>
    assert.match(
      reach(toSources(uncertainOverlay(objects, `kind: ${kind}`))).dependsOn.join(),
      /changes that prod makes/,
    ),
  )

  test('of a Namespace is a condition for pods that are named without one', () =>
    assert.equal(ask(uncertainOverlay(objects, 'kind: Namespace'), 'web -> db 8080').word, 'Depends'))
})

describe('a chart in the namespace blog with values from a Secret', () => {
  const release = manifest(
    'helm.toolkit.fluxcd.io/v2',
    'HelmRelease',
    'blog/blog',
    `spec:
  chart: { spec: { chart: ./blog, sourceRef: { kind: GitRepository, name: flux-system } } }
  valuesFrom: [{ kind: Secret, name: values }]`,
  )
  const withTemplate = (template: string) => ({
    ...fluxCluster(
      'prod',
      release + PODS + account('shop/web') + podGrant('shop/reader', 'get') + denyAll('shop/deny'),
    ),
    ...chart('blog', template),
  })

  test.each([
    ['web', 'Depends'],
    ['worker', 'Denied'],
  ])('that binds the account %s in all namespaces gives "%s" for web', (name, word) => {
    const binding = clusterBinding('lister', `{ kind: ServiceAccount, name: ${name}, namespace: shop }`)
    const files = withTemplate(podClusterRole('lister', 'list') + binding)
    assert.equal(ask(files, 'delete pods -n shop --as shop/web').word, word)
  })

  test.each([
    ['shop', 'Depends'],
    ['blog', 'Denied'],
  ])('that has a policy in %s gives "%s" in shop', (namespace, word) =>
    assert.equal(ask(withTemplate(ingressPolicy(`${namespace}/cache`, 'cache')), CONNECTION).word, word),
  )
})

test('the branches of a template do not matter to a connection that another policy decides', () => {
  const branch = (app: string) => `{% if ${app} %}\n${ingressPolicy(`shop/${app}`, app)}{% endif %}\n`
  const files = { 'all.yaml': PODS + ingressPolicy('shop/db', 'db'), 'more.yaml.j2': branch('cache') + branch('queue') }
  assert.equal(ask(files, CONNECTION).word, 'Denied')
})
