/** Does a question with a star mean what it means to kubectl auth can-i? */
import assert from 'node:assert/strict'
import { afterAll, beforeAll, vi } from 'vitest'
import { openWorkspace, type Workspace } from '../../server/src/index.ts'
import { compare } from './comparison.ts'
import { auditFlags, readAuditEvents } from './control-plane/audit-log.ts'
import { type Cluster, startCluster } from './control-plane/cluster.ts'
import { kubernetesVersion } from './control-plane/programs.ts'
import type { Difference } from './differences.ts'
import { applyObjects, type Review, send, waitForAuthorizer } from './rbac/authorizer.ts'
import { formatObjects, NAMESPACES, type RbacObject, type Rule } from './rbac/scenario.ts'

const rule = (verb: string, apiGroup: string, resource: string, name?: string): Rule => ({
  verbs: [verb],
  apiGroups: [apiGroup],
  resources: [resource],
  ...(name && { resourceNames: [name] }),
})

/** Each rule has two users: NAME has it in the namespace shop, and NAME-everywhere in the whole cluster. */
const RULES: Record<string, Rule> = {
  all: rule('*', '*', '*'),
  reader: rule('get', '*', '*'),
  core: rule('*', '', '*'),
  apps: rule('*', 'apps', '*'),
  custom: rule('*', 'fruit.example.com', '*'),
  pods: rule('*', '', 'pods'),
  'pods-of-any-group': rule('get', '*', 'pods'),
  'one-pod': rule('*', '', 'pods', 'web'),
  'pod-named-star': rule('get', '', 'pods', '*'),
  'pods-slash-star': rule('*', '', 'pods/*'),
  'star-slash-star': rule('*', '*', '*/*'),
  logs: rule('get', '', '*/log'),
  scales: rule('*', '*', '*/scale'),
  urls: { verbs: ['*'], nonResourceURLs: ['*'] },
  'some-urls': { verbs: ['get'], nonResourceURLs: ['/logs/*'] },
}

/** These mean the same without "kubectl auth can-i". */
const SHARED_QUESTIONS = [
  '* * -n shop',
  '* * -n lab',
  '* * -A',
  'get * -n shop',
  'list * -A',
  '* pods -n shop',
  '* pods -A',
  '* deploy -n shop',
  '* pods/web -n shop',
  'get pods/* -n shop',
  'get */web -n shop',
  '* */* -n shop',
  'get * --subresource=log -n shop',
  '* * --subresource=scale -n shop',
  '* pods --subresource=log -n shop',
  'get pods --subresource=* -n shop',
  'get namespaces/* -A',
  '* nodes -A',
  '* nodes -n shop',
]

const KUBECTL_QUESTIONS = [
  'get *.apps -n shop',
  '* *.v1.apps -n shop',
  '* *.fruit.example.com -n shop',
  '* *.* -n shop',
  '* *.* -A',
  'get pods.* -n shop',
  '* *.apps --subresource=scale -n shop',
  'get pods -n *',
  '* /logs/a',
  'get /logs/*',
  '* /*',
]

const OBJECTS = Object.entries(RULES).flatMap(([name, rule]): RbacObject[] => {
  const bind = (user: string) => ({ roleRef: { kind: 'ClusterRole', name }, subjects: [{ kind: 'User', name: user }] })
  return [
    { kind: 'ClusterRole', metadata: { name }, rules: [rule] },
    { kind: 'RoleBinding', metadata: { name, namespace: 'shop' }, ...bind(name) },
    { kind: 'ClusterRoleBinding', metadata: { name }, ...bind(`${name}-everywhere`) },
  ]
})

const USERS = Object.keys(RULES).flatMap(name => [name, `${name}-everywhere`])

const POLICY = `
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - {level: Request, resources: [{group: authorization.k8s.io, resources: [selfsubjectaccessreviews]}]}
`

let cluster: Cluster

beforeAll(async () => {
  cluster = await startCluster({ flags: folder => auditFlags(folder, POLICY) })
  for (const name of NAMESPACES)
    await send(cluster, { method: 'POST', path: '/api/v1/namespaces', body: { metadata: { name } } })
  await applyObjects(cluster, OBJECTS)
  await waitForAuthorizer(cluster)
})

afterAll(() => cluster?.stop())

compare('kubectl auth can-i with stars', async () => {
  const input = formatObjects(OBJECTS)
  const workspace = openWorkspace([{ uri: 'file:///rbac.yaml', text: input }])
  const differences: Difference[] = []
  let cases = 0
  for (const question of [...SHARED_QUESTIONS, ...KUBECTL_QUESTIONS]) {
    const lines = [`kubectl auth can-i ${question}`, ...(SHARED_QUESTIONS.includes(question) ? [question] : [])]
    const answers = new Set<string>()
    const review = await captureReview(question)
    for (const user of USERS) {
      const real = await answerReview(review, user)
      answers.add(real)
      for (const [command, whichrule] of lines.flatMap(line => predictAnswers(workspace, line, user))) {
        cases++
        if (whichrule !== real) differences.push({ case: command, whichrule, real, input })
      }
    }
    assert.deepEqual([...answers].sort(), ['no', 'yes'], question)
  }
  return { cases, differences }
})

/** Runs kubectl, and returns the spec of the access review that it sends. That is the same for every user. */
async function captureReview(question: string): Promise<object> {
  const count = readAuditEvents(cluster.folder).length
  const { stdout, stderr } = await cluster.kubectl(['auth', 'can-i', ...question.split(' ')])
  assert.match(stdout, /^yes/, stderr)
  const event = await vi.waitUntil(() => readAuditEvents(cluster.folder)[count], { timeout: 60_000 })
  return (event.requestObject as { spec: object }).spec
}

async function answerReview(review: object, user: string): Promise<string> {
  const path = '/apis/authorization.k8s.io/v1/subjectaccessreviews'
  const body = { spec: { ...review, user, groups: ['system:authenticated'] } }
  return formatAnswer((await send<{ status: Review }>(cluster, { method: 'POST', path, body })).status.allowed)
}

/** The answers of `explain` and `permissions`, each with its command. */
function predictAnswers(workspace: Workspace, line: string, user: string): [string, string][] {
  const [explanation] = workspace.explain(`${line} --as ${user}`, { kubernetesVersion })
  const allowed = explanation?.kind === 'rbac' ? explanation.outcome.allowed : 'no answer'
  const isHolder = workspace.whoMay(line, { kubernetesVersion }).holders.some(({ name }) => name === user)
  return [
    [`explain ${line} --as ${user}`, typeof allowed === 'string' ? allowed : formatAnswer(allowed)],
    [`permissions ${line} for ${user}`, formatAnswer(isHolder)],
  ]
}

const formatAnswer = (isAllowed: boolean): string => (isAllowed ? 'yes' : 'no')
