/** Does `explain` give the answer of a SubjectAccessReview? */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { afterEach, beforeEach, onTestFinished, test } from 'vitest'
import { parse, parseAllDocuments } from 'yaml'
import { allow, explain } from '../../server/src/index.ts'
import { ESCALATIONS } from '../cases/escalations.ts'
import { seed } from '../support/amount.ts'
import { type Random, randomFrom } from '../support/random.ts'
import { type Comparison, compare } from './comparison.ts'
import { type Cluster, startCluster } from './control-plane/cluster.ts'
import { kubernetesVersion } from './control-plane/programs.ts'
import type { Difference } from './differences.ts'
import { startAggregationController } from './rbac/aggregation.ts'
import { applyObjects, deleteObjects, type Review, reviewAccess, send, waitForAuthorizer } from './rbac/authorizer.ts'
import { generateAggregatedScenario, generatePlainScenario } from './rbac/generate.ts'
import {
  type AccessRequest,
  CUSTOM_GROUP,
  formatObjects,
  formatRequest,
  MISSING_ROLE,
  NAMESPACES,
  type RbacObject,
  type Scenario,
} from './rbac/scenario.ts'
import { VERB_PAIRS } from './rbac/verb-pairs.ts'

const written: Record<'plain' | 'aggregated', Scenario[]> = parse(
  readFileSync(new URL('rbac/scenarios.yaml', import.meta.url), 'utf8'),
)

let cluster: Cluster

// Each comparison has its own cluster, because the controller and one scenario change the default roles.
beforeEach(async () => {
  cluster = await startCluster()
  for (const name of NAMESPACES)
    await send(cluster, { method: 'POST', path: '/api/v1/namespaces', body: { metadata: { name } } })
})

afterEach(() => cluster?.stop())

compare('access reviews', () =>
  compareScenarios([...generateScenarios(10, generatePlainScenario), ...written.plain, VERB_PAIRS]),
)

compare('access reviews with aggregated roles', async () => {
  const controller = await startAggregationController(cluster)
  onTestFinished(controller.stop)
  const scenarios = [...generateScenarios(5, generateAggregatedScenario), ...written.plain, ...written.aggregated]
  return compareScenarios(scenarios, controller.waitForRules)
})

test('escalation prevention gives the recorded answers', async () => {
  const controller = await startAggregationController(cluster)
  onTestFinished(controller.stop)
  // Older versions of kubectl read a stream that starts with a brace as JSON.
  const input = ESCALATIONS.map(({ text }) => `---\n${text}\n`).join('')
  const created = await cluster.kubectl(['create', '--filename=-'], { input })
  assert.equal(created.status, 0, created.stderr)
  await controller.waitForRules()
  await waitForAuthorizer(cluster)
  for (const { title, user, written, allowed } of ESCALATIONS) {
    const args = ['create', '--filename=-', '--dry-run=server', '--validate=false', `--as=${user}`]
    const { stderr } = await cluster.kubectl(args, { input: written })
    assert.match(stderr, allowed ? /^$/ : /not currently held|must have cluster-admin/, `${title}: ${stderr}`)
  }
})

test('an exact edit allows a denied request, and changes no other answer', async () => {
  const answersTo = async (objects: readonly RbacObject[], requests: readonly AccessRequest[]) => {
    await applyObjects(cluster, objects)
    await waitForAuthorizer(cluster)
    return Promise.all(requests.map(async request => (await reviewAccess(cluster, request)).allowed))
  }
  for (const scenario of generateScenarios(3, generatePlainScenario)) {
    let { objects } = scenario
    const { requests } = scenario
    let answers = await answersTo(objects, requests)
    // The later edits can change the roles that the earlier ones add.
    const denied = requests.filter((request, i) => !answers[i] && isConventional(request)).slice(0, 6)
    assert.ok(denied.length > 0)
    for (const request of denied) {
      if (answers[requests.indexOf(request)]) continue
      const files = [{ uri: 'file:///rbac.yaml', text: formatObjects(objects) }]
      const { edits } = allow(files, { ...request, isNameAuthorized: true }, { kubernetesVersion, exact: true })
      const texts = new Map([...files, ...(edits[0]?.files ?? [])].map(({ uri, text }) => [uri, text]))
      const documents = [...texts.values(), edits[0]?.objects ?? ''].flatMap(text => [...parseAllDocuments(text)])
      objects = documents.map(document => document.toJS())
      const expected = requests.map((other, i) => answers[i] || isPartOf(other, request))
      answers = await answersTo(objects, requests)
      const wrong = requests.filter((_, i) => answers[i] !== expected[i]).map(formatRequest)
      assert.deepEqual(wrong, [], `${formatRequest(request)}: ${edits[0]?.title}\n${formatObjects(objects)}`)
    }
    await deleteObjects(cluster, objects)
  }
})

test('after the first edit, a program that writes in all namespaces can go on working', async () => {
  const [home = '', tenant = ''] = NAMESPACES
  const user = `system:serviceaccount:${home}:manager`
  const header = 'apiVersion: rbac.authorization.k8s.io/v1\nmetadata: {name: manager}'
  let text = [
    `${header}\nkind: ClusterRole\nrules:\n- {apiGroups: [""], resources: [pods], verbs: [get, patch]}\n`,
    `${header}\nkind: ClusterRoleBinding\nroleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: manager}`,
  ].join('---\n')
  text += `\nsubjects: [{kind: ServiceAccount, name: manager, namespace: ${home}}]\n`
  const ask = (verb: string, resource: string, namespace: string, name = ''): AccessRequest => ({
    ...{ user, groups: [], isResourceRequest: true },
    ...{ verb, apiGroup: '', resource, subresource: '', namespace, name },
  })
  const steps = [
    { denied: ask('delete', 'pods', tenant, 'a'), next: ask('delete', 'pods', home, 'b') },
    { denied: ask('list', 'services', tenant), next: ask('watch', 'services', '') },
    { denied: ask('create', 'events', tenant), next: ask('patch', 'events', home, 'a') },
  ]
  for (const { denied, next } of steps) {
    text = allow([{ uri: 'file:///rbac.yaml', text }], denied, { kubernetesVersion }).edits[0]?.files[0]?.text ?? text
    await applyObjects(
      cluster,
      [...parseAllDocuments(text)].map(document => document.toJS()),
    )
    await waitForAuthorizer(cluster)
    for (const request of [denied, next])
      assert.ok((await reviewAccess(cluster, request)).allowed, formatRequest(request))
  }
  assert.equal((await reviewAccess(cluster, ask('delete', 'services', tenant, 'a'))).allowed, false)
})

/** Clients send no request for nodes in a namespace. */
const isConventional = ({ resource, namespace }: AccessRequest): boolean => resource !== 'nodes' || !namespace

/** A request without a name is for all names, and one without a namespace is for all namespaces. */
const isPartOf = (part: AccessRequest, whole: AccessRequest): boolean =>
  (['user', 'verb', 'path', 'apiGroup', 'resource', 'subresource'] as const).every(key => part[key] === whole[key]) &&
  (['name', 'namespace'] as const).every(key => !whole[key] || part[key] === whole[key])

function generateScenarios(count: number, generate: (random: Random) => Scenario): Scenario[] {
  const random = randomFrom(seed)
  return Array.from({ length: count }, () => generate(random))
}

async function compareScenarios(
  scenarios: readonly Scenario[],
  waitForRules?: () => Promise<void>,
): Promise<Comparison> {
  const differences: Difference[] = []
  let [cases, allowed] = [0, 0]
  for (const { objects, requests } of scenarios) {
    await applyObjects(cluster, objects)
    await waitForRules?.()
    await waitForAuthorizer(cluster)
    const input = formatObjects(objects)
    const reviewed = requests.map(async request => ({ request, review: await reviewAccess(cluster, request) }))
    for (const { request, review } of await Promise.all(reviewed)) {
      cases++
      if (review.allowed) allowed++
      const whichrule = predictAnswer(input, request)
      if (whichrule === (review.allowed ? 'allowed' : 'denied')) continue
      differences.push({ case: formatRequest(request), whichrule, real: await describeReview(request, review), input })
    }
    await deleteObjects(cluster, objects)
  }
  assert(Math.min(allowed, cases - allowed) > cases / 10, `${allowed} of ${cases} requests are allowed.`)
  return { cases, differences }
}

function predictAnswer(text: string, request: AccessRequest): string {
  const explanations = explain(
    [{ uri: 'file:///rbac.yaml', text }],
    { ...request, isNameAuthorized: true },
    { kubernetesVersion },
  )
  const outcome = explanations.find(explanation => explanation.kind === 'rbac')?.outcome
  if (!outcome) return 'no answer'
  if (outcome.allowed !== 'depends') return outcome.allowed ? 'allowed' : 'denied'
  const { dependsOn } = outcome
  const isDenied = dependsOn.length > 0 && dependsOn.every(text => isAbsentFromCluster(text, request))
  return isDenied ? 'denied' : `depends on ${dependsOn.join(', ')}`
}

/** No file can know that the cluster also lacks the missing role, and has no operator for the custom resources. */
const isAbsentFromCluster = (dependency: string, { apiGroup }: AccessRequest): boolean =>
  dependency.includes(`Role ${MISSING_ROLE}`) || (apiGroup === CUSTOM_GROUP && dependency.includes('operators'))

/** Adds what decides the answer, so that a known difference can be limited to its cause. */
async function describeReview(request: AccessRequest, review: Review): Promise<string> {
  const nameless = await reviewAccess(cluster, { ...request, name: '' })
  return nameless.allowed === review.allowed ? formatReview(nameless) : `${formatReview(review)} because of the name`
}

const formatReview = ({ allowed, reason = '' }: Review): string =>
  allowed ? `allowed by ${/ of (\w+ "[^"]+")/.exec(reason)?.[1] ?? 'no role'}` : 'denied'
