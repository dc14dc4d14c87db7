/** Tests which charts, overlays and folders become the rows of an answer. */
import assert from 'node:assert/strict'
import { describe, test } from 'vitest'
import { runSync } from '../../../../server/src/base/task.ts'
import { type ExplainOptions, permissions, reach } from '../../../../server/src/index.ts'
import { parseRequest } from '../../../../server/src/request/parse-request.ts'
import { toReleaseOptions } from '../../../../server/src/workspace/charts/chart-target.ts'
import { fileOfText } from '../../../../server/src/workspace/files/source-file.ts'
import { createSnapshot } from '../../../../server/src/workspace/snapshot/snapshot.ts'
import { createNamedTargetFinder } from '../../../../server/src/workspace/target-selection/arguments.ts'
import { selectTargets } from '../../../../server/src/workspace/target-selection/clusters.ts'
import { listParticipants } from '../../../../server/src/workspace/target-selection/participants.ts'
import { isAboutEverything } from '../../../../server/src/workspace/target-selection/query.ts'
import { denyAll, manifest, workload } from '../../../support/allow-manifests.ts'
import {
  account,
  ask,
  chart,
  clusterBinding,
  EVERYONE,
  type Files,
  fluxCluster,
  ingressPolicy,
  listRows,
  overlay,
  podClusterRole,
  podGrant,
  remoteRelease,
  toSources,
} from '../../../support/small-projects.ts'
import { snapshotOfTexts } from '../../../support/snapshot.ts'

const AS_WEB = 'list pods -n shop --as system:serviceaccount:shop:web'
const AS_MARTA = 'list pods -n shop --as marta'
const TO_DB = 'shop/web -> shop/db 8080'
const PODS = workload('shop/web') + workload('shop/db')
const PUBLIC_GRANT = podGrant('shop/reader', 'list', EVERYONE)
const WEB_APP = account('shop/web') + podGrant('shop/reader', 'list')

/** Returns each selected cluster by its folders, as "prod + policies". */
function listClusters(files: Files, line: string, options: ExplainOptions = {}): string[] {
  const parsed = parseRequest(line)
  const [request] = 'requests' in parsed ? parsed.requests : []
  assert.ok(request)
  const analyzer = 'verb' in request ? 'rbac' : 'network-policy'
  const query = { analyzer, request, participants: listParticipants(request) } as const
  const { clusters, isEmpty } = runSync(selectTargets(snapshotOfTexts(toSources(files)), query, options))
  return isEmpty
    ? []
    : clusters.map(({ targets }) => targets.map(({ path }) => path.replace('/all.yaml', '')).join(' + '))
}

describe('for a human user', () => {
  test.each(["-n '*'", '-A'])('an overlay with only namespaced roles is a row of a request with %s', scope => {
    const files = {
      ...overlay('dev', PUBLIC_GRANT),
      ...overlay('prod', podGrant('shop/reader', 'get') + podClusterRole('viewer', 'get')),
    }
    assert.deepEqual(listClusters(files, `list pods ${scope} --as marta`), ['dev', 'prod'])
  })

  test('an overlay with roles in other namespaces is only a row if it has the open file', () => {
    const files = {
      ...overlay('shop', podClusterRole('viewer', 'get')),
      ...overlay('blog', podGrant('blog/reader', 'list')),
    }
    assert.deepEqual(listClusters(files, AS_MARTA), ['shop'])
    assert.match(listClusters(files, AS_MARTA, { openFile: 'blog/all.yaml' }).join(), /blog/)
  })

  test('a Flux cluster that does not bind the user is a row', () => {
    const files = {
      ...overlay('dev', podGrant('shop/marta', 'list', '{ kind: User, name: marta }')),
      ...fluxCluster('prod', WEB_APP),
    }
    assert.deepEqual(listRows(files, AS_MARTA), ['Denied: clusters/prod', 'Allowed: dev'])
  })

  test('a picked overlay is evaluated without the plain files', () => {
    const files = { ...overlay('dev', podGrant('shop/web', 'get')), 'extra/all.yaml': PUBLIC_GRANT }
    assert.deepEqual(listClusters(files, AS_MARTA, { target: 'dev' }), ['dev'])
  })
})

describe('a chart that has nothing about the user', () => {
  const tool = chart('tool', podClusterRole('viewer', 'get'))
  const ownRoles = PUBLIC_GRANT + podClusterRole('viewer', 'list')

  test.each([{ target: 'tool' }, { openFile: 'tool/templates/all.yaml' }])('is rendered with %j', options => {
    assert.deepEqual(listClusters({ ...tool, ...chart('blog', podGrant('blog', 'get')) }, AS_MARTA, options), ['tool'])
  })

  test('is left out if an overlay has the open file', () => {
    assert.deepEqual(listClusters({ ...tool, ...overlay('dev', ownRoles) }, AS_MARTA, { openFile: 'dev/all.yaml' }), [
      'dev',
    ])
  })

  test('is left out next to a Flux cluster', () => {
    assert.deepEqual(listClusters({ ...tool, ...fluxCluster('prod', ownRoles) }, AS_MARTA), ['clusters/prod'])
  })
})

describe('for a service account', () => {
  test.each([
    [`{ kind: Group, name: "\${TEAM}" }`, true],
    ['{ kind: Group, name: admins }', false],
    [`{ kind: User, name: "\${OWNER}" }`, false],
    ['{ kind: User, name: "system:authenticated" }', false],
    ['{ kind: ServiceAccount, name: db, namespace: shop }', false],
  ])('a folder that binds %s joins the row: %s', (subject, isJoined) => {
    const files = { 'app/all.yaml': WEB_APP, 'extra/all.yaml': clusterBinding('view', subject) }
    assert.deepEqual(listClusters(files, AS_WEB), [isJoined ? 'app + extra' : 'app'])
  })

  test('a Flux cluster comes first, even if only another overlay binds the account', () => {
    const files = { ...overlay('dev', WEB_APP), ...fluxCluster('prod', account('shop/web')) }
    assert.equal(listClusters(files, AS_WEB).at(-1), 'dev')
  })

  test('roles without a namespace decide about an unknown account, except in a chart', () => {
    assert.deepEqual(listClusters(overlay('dev', podGrant('reader', 'list', EVERYONE)), AS_WEB), ['dev'])
    assert.deepEqual(listClusters(chart('tool', podGrant('reader', 'list', EVERYONE)), AS_WEB), [])
  })

  test('a commented-out file stays disabled if another target has the account', () => {
    const files = {
      ...overlay('prod', account('shop/web')),
      'dev/kustomization.yaml': 'resources:\n- db.yaml\n# - web.yaml\n',
      'dev/db.yaml': account('shop/db'),
      'dev/web.yaml': WEB_APP,
    }
    assert.deepEqual(listClusters(files, AS_WEB), ['prod'])
  })

  test('a picked folder is joined by a configured target that has its role', () => {
    const files = {
      'app/all.yaml': account('shop/web') + clusterBinding('reader'),
      ...overlay('roles', podClusterRole('reader', 'list')),
    }
    assert.equal(
      ask(files, AS_WEB, { target: 'app/all.yaml', targets: [{ name: 'platform', kustomize: 'roles' }] }).word,
      'Allowed',
    )
  })
})

describe('for a connection', () => {
  test('labels alone do not make a base an installation of its own', () => {
    const files = { ...overlay('base', PODS, 'namespace: shop'), 'prod/kustomization.yaml': 'resources: [../base]' }
    assert.deepEqual(listClusters(files, 'shop/(app=web) -> shop/(app=db) 8080'), ['prod'])
  })

  test.each(['projectcalico.org/v3', 'crd.projectcalico.org/v1'])(
    'a global policy of %s joins the row, even with another namespace',
    apiVersion => {
      const policy = manifest(apiVersion, 'GlobalNetworkPolicy', 'deny', 'spec: { selector: all() }')
      assert.deepEqual(
        listClusters({ 'app/all.yaml': PODS, ...overlay('calico', policy, 'namespace: calico') }, TO_DB),
        ['app + calico'],
      )
    },
  )

  test('a Namespace only joins the row if it has labels', () => {
    const withNamespace = (labels: string) => ({
      'app/all.yaml': PODS,
      'namespaces/all.yaml': manifest('v1', 'Namespace', 'shop', '', labels),
    })
    assert.deepEqual(listClusters(withNamespace(''), TO_DB), ['app'])
    assert.deepEqual(listClusters(withNamespace('  labels: { team: shop }'), TO_DB), ['app + namespaces'])
  })
})

describe('the release of a chart', () => {
  const redis = chart('redis', workload('{{ .Release.Name }}-redis'))
  const toRedis = '10.0.0.1 -> shop/blog-redis 8080'

  test('stays in the given namespace, even if the request names another', () => {
    const subject = '{ kind: ServiceAccount, name: web, namespace: {{ .Release.Namespace }} }'
    const files = chart('web', account('web') + podGrant('reader', 'list', subject))
    assert.equal(ask(files, AS_WEB).word, 'Allowed')
    assert.notEqual(ask(files, AS_WEB, { namespace: 'blog' }).word, 'Allowed')
  })

  test("is in the pods' namespace if the chart has no pods", () => {
    assert.equal(
      ask(chart('locks', denyAll('deny')), '10.0.0.1 -> shop/(app=db) 80', { target: 'locks' }).word,
      'Denied',
    )
  })

  test("is first guessed for the chart that the pod's name mentions", () => {
    assert.deepEqual(listClusters({ ...redis, ...chart('tool', workload('{{ .Release.Name }}')) }, toRedis), ['redis'])
  })

  test('is not guessed if the whole name fits several charts', () => {
    const pod = workload('{{ .Release.Name }}')
    assert.deepEqual(listClusters({ ...chart('tool', pod), ...chart('wiki', pod) }, toRedis), [])
  })

  test('is joined by a chart whose policy selects the guessed labels', () => {
    assert.deepEqual(listClusters({ ...redis, ...chart('locks', ingressPolicy('lock', 'blog-redis')) }, toRedis), [
      'redis + locks',
      'redis',
    ])
  })

  test('is missing if the configured folder has no chart', () => {
    assert.equal(ask({ 'app/all.yaml': WEB_APP }, AS_WEB, { targets: [{ helm: 'removed' }] }).word, 'Allowed')
  })
})

test('a list of connections names a chart that no Flux cluster installs', () => {
  const files = { ...fluxCluster('prod', PODS + denyAll('shop/deny')), ...chart('tool', workload('tool')) }
  assert.deepEqual(
    reach(toSources(files)).workloadsElsewhere?.map(({ installations }) => installations),
    [['tool']],
  )
})

test('a list for a namespace is about all targets, unlike a list for a workload', () => {
  assert.equal(isAboutEverything({ participants: [{ type: 'pods', namespace: 'shop' }] }), true)
  assert.equal(isAboutEverything({ participants: [{ type: 'pods', namespace: 'shop', name: 'web' }] }), false)
})

test('only the targets that arguments name share a cluster, apart from alternatives', () => {
  const files = {
    ...overlay('blog', account('blog/web')),
    ...overlay('dev', WEB_APP),
    ...overlay('prod', account('shop/web') + PUBLIC_GRANT),
    ...overlay('roles', podClusterRole('viewer', 'get')),
  }
  const snapshot = createSnapshot(
    toSources(files).map(file => fileOfText(file)),
    { input: 'folders', namedPaths: ['dev', 'prod', 'roles'] },
  )
  const findNamed = createNamedTargetFinder(snapshot)
  const siblings = runSync(snapshot.targets()).built.map(target => [
    target.path,
    findNamed(target, toReleaseOptions({})).map(({ path }) => path),
  ])
  assert.deepEqual(Object.fromEntries(siblings), { blog: [], dev: ['roles'], prod: ['roles'], roles: ['dev', 'prod'] })
})

describe("an account's short name", () => {
  const tool = chart('tool', podClusterRole('viewer', 'get'))
  const runner = (name: string, namespace: string) =>
    account(`${namespace}/${name}`) +
    podClusterRole('reader', 'list') +
    clusterBinding('reader', `{ kind: ServiceAccount, name: ${name}, namespace: ${namespace} }`)

  test('is found in the chart that it mentions, and keeps its written namespace', () => {
    assert.equal(
      ask({ ...tool, ...chart('wiki', runner('wiki-runner', 'jobs')) }, 'list pods -n shop --as wiki-runner').word,
      'Allowed',
    )
  })

  test('is found in a configured chart, and keeps the configured namespace', () => {
    const files = { ...tool, ...chart('wiki', runner('runner', '{{ .Release.Namespace }}')) }
    const targets = [{ helm: 'tool' }, { helm: 'wiki', namespace: 'jobs' }]
    assert.equal(ask(files, 'list pods -n shop --as runner', { targets }).word, 'Allowed')
  })
})

test('an account that no file has gets a list of permissions without any target', () => {
  const files = { ...overlay('dev', WEB_APP), ...overlay('prod', WEB_APP) }
  assert.deepEqual(permissions(toSources(files), { user: 'system:serviceaccount:blog:wiki' }).targets, [])
})

describe('a chart that the request does not mention', () => {
  const app = { 'app/all.yaml': PODS }

  test('is left out if a template fails that cannot print a policy of the request', () => {
    assert.equal(
      ask(
        {
          ...overlay('prod', PODS + denyAll('shop/deny')),
          ...chart('tool', workload('web-2') + podClusterRole('{{ fail "no" }}', 'get')),
        },
        TO_DB,
      ).omissions,
      undefined,
    )
  })

  test('does not have a named workload only because its policy selects all pods', () => {
    assert.deepEqual(listClusters({ ...app, ...chart('locks', denyAll('deny')) }, TO_DB), ['app'])
  })

  test('joins the row if it is configured for the namespace', () => {
    const { table = [], word } = ask({ ...app, ...chart('locks', denyAll('deny')) }, TO_DB, {
      targets: [{ helm: 'locks', namespace: 'shop' }],
    })
    assert.deepEqual([word, table], ['Denied', []])
  })

  test('is not rendered if another target binds the user', () => {
    const dev = overlay(
      'dev',
      podClusterRole('viewer', 'list') + clusterBinding('viewer', '{ kind: User, name: marta }') + account('shop/web'),
    )
    assert.deepEqual(
      listClusters({ ...dev, ...chart('tool', podGrant('tool', 'get') + workload('shop/web')) }, AS_MARTA),
      ['dev'],
    )
  })
})

test('roles in a namespace with a placeholder can be about an unknown account', () => {
  assert.deepEqual(listClusters(overlay('dev', podGrant(`\${TEAM}/reader`, 'list', EVERYONE)), AS_WEB), ['dev'])
})

test('a remote chart of a Flux cluster may have an account, so no local chart is named after it', () => {
  const files = { ...fluxCluster('prod', remoteRelease('shop')), ...chart('tool', account('{{ .Release.Name }}')) }
  assert.deepEqual(listClusters(files, AS_WEB), ['clusters/prod'])
})

test('the output of a build is selected, and the plain files next to it are not', () => {
  const output = fileOfText({ uri: '<helm template>', text: WEB_APP, outputOf: { name: 'shop', assumptions: [] } })
  const snapshot = createSnapshot([output, fileOfText({ uri: 'pods.yaml', text: PODS })])
  assert.deepEqual(
    runSync(selectTargets(snapshot, { participants: [] }, {})).selected.map(({ source }) => source),
    ['output'],
  )
})

test('of the commented-out files, only the open one is enabled', () => {
  const files = {
    'dev/kustomization.yaml': 'resources:\n- web.yaml\n# - get.yaml\n# - list.yaml\n',
    'dev/web.yaml': account('shop/web'),
    'dev/get.yaml': podGrant('shop/getter', 'get'),
    'dev/list.yaml': podGrant('shop/lister', 'list'),
  }
  assert.equal(ask(files, AS_WEB, { openFile: 'dev/list.yaml' }).word, 'Allowed')
  assert.equal(ask(files, AS_WEB, { openFile: 'dev/get.yaml' }).word, 'Denied')
})

test.each([
  ['a kustomization with one such account', overlay('dev', WEB_APP), true],
  ['a kustomization with two such accounts', overlay('dev', WEB_APP + account('wiki/web')), false],
  ['plain files', { 'dev/web.yaml': WEB_APP, 'dev/pods.yaml': PODS }, false],
])("whether a pasted error moves %s to the account's namespace", (_, files, isMoved) => {
  const error =
    'pods is forbidden: User "system:serviceaccount:blog:web" cannot delete resource "pods" in API group "" in the namespace "blog"'
  assert.equal(ask(files, error).assumptions.includes('namespace blog in place of shop'), isMoved)
})

test('a version in a path only orders the rows that have the same prefix', () => {
  const order = (first: string, second: string) =>
    listClusters(
      { ...overlay(first, WEB_APP), ...overlay(second, podGrant('shop/reader', 'get') + account('shop/web')) },
      AS_WEB,
    )
  assert.deepEqual(order('app-v1.2', 'app-v1.3'), ['app-v1.3', 'app-v1.2'])
  assert.deepEqual(order('app-v1.2', 'lab-v1.3'), ['app-v1.2', 'lab-v1.3'])
  assert.deepEqual(order('app-v1.2', 'lab'), ['app-v1.2', 'lab'])
  assert.deepEqual(order('app', 'lab-v1.3'), ['app', 'lab-v1.3'])
})
