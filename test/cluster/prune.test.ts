/** After `permissions --prune` has cut a role down to a real audit log, the same commands still work, and so does a hook. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { afterAll, beforeAll, test, vi } from 'vitest'
import { CLI } from '../support/cli/shell.ts'
import { ADMINISTRATOR } from './control-plane/api-client.ts'
import { type AuditEvent, auditFlags, readAuditEvents } from './control-plane/audit-log.ts'
import { type Cluster, startCluster } from './control-plane/cluster.ts'

const POLICY = `apiVersion: audit.k8s.io/v1
kind: Policy
rules:
- {level: None, resources: [{group: coordination.k8s.io}]}
- {level: None, verbs: [get], resources: [{group: "", resources: [services], resourceNames: [quiet]}]}
- {level: Request, resources: [{group: authorization.k8s.io}]}
- {level: Metadata}
`

const bind = (name: string) => `apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: ${name}, namespace: default}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: ${name}}
subjects: [{kind: User, name: ${name}}]`

const ACCESS = `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: bot, namespace: default}
rules:
- {apiGroups: [""], resources: [configmaps, secrets, services, pods], verbs: ["*"]}
- {apiGroups: [apps], resources: [deployments], verbs: [get, create, patch, delete]}
- {apiGroups: [apps], resources: [deployments/finalizers], verbs: [update]}
- {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, list, create]}
- {apiGroups: [""], resources: [serviceaccounts], verbs: [impersonate, delete]}
---
${bind('bot')}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: lead, namespace: default}
rules:
- {apiGroups: [rbac.authorization.k8s.io], resources: [roles], verbs: [create]}
- {apiGroups: [""], resources: [pods/log], verbs: [get]}
---
${bind('lead')}
`

const toConfigMap = (name: string, metadata: object = {}) =>
  JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, ...metadata } })

const OWNER = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web', uid: '1', blockOwnerDeletion: true }

type Command = [user: string, command: string, input?: string]

/** Most of them need a permission for which they leave no successful event. In the first round, the applied object exists. */
const listCommands = (round: string): Command[] => [
  ['bot', 'apply --server-side --validate=false -f -', toConfigMap(round)],
  ['bot', `patch configmap ${round} --type merge -p ${JSON.stringify({ metadata: { ownerReferences: [OWNER] } })}`],
  ['bot', 'get secret optional --ignore-not-found'],
  ['bot', 'get service quiet --ignore-not-found'],
  ['bot', 'get leases'],
  ['bot', 'get pods'],
  ['bot', 'auth can-i delete pods'],
  ['bot', 'get --raw /version --as system:serviceaccount:default:helper'],
  ['lead', `create role ${round} --verb get --resource pods/log`],
]

const grantToAccount = (name: string) => `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: ${name}, namespace: default}
rules:
- {apiGroups: [""], resources: [configmaps], verbs: [get]}
- {apiGroups: [""], resources: [secrets], verbs: [delete]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: ${name}, namespace: default}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: ${name}}
subjects: [{kind: ServiceAccount, name: ${name}, namespace: default}]`

/** The two accounts have the same rules, but only "loom" has a hook. */
const ACCESS_WITH_HOOK = `${grantToAccount('loom')}
---
${grantToAccount('spindle')}
---
apiVersion: batch/v1
kind: Job
metadata: {name: tidy, namespace: default, annotations: {helm.sh/hook: pre-delete}}
spec:
  template:
    spec:
      serviceAccountName: loom
      restartPolicy: Never
      containers: [{name: tidy, image: kubectl, args: [delete, secret, loom]}]
`

const ACCESS_OF_POLICY_WRITER = `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: warden}
rules:
- {apiGroups: [admissionregistration.k8s.io], resources: [validatingadmissionpolicies], verbs: [create]}
- {apiGroups: [""], resources: [configmaps], verbs: [get]}
- {apiGroups: [""], resources: [pods], verbs: [list]}
- {apiGroups: [""], resources: [secrets], verbs: [delete]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: warden}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: warden}
subjects: [{kind: User, name: warden}]
`

const toAdmissionPolicy = (name: string) => `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: ${name}}
spec:
  paramKind: {apiVersion: v1, kind: ConfigMap}
  matchConstraints:
    resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [deployments]}]
  validations: [{expression: "true"}]
`

let cluster: Cluster

beforeAll(async () => {
  cluster = await startCluster({
    users: ['bot', 'lead', 'warden'].map(name => ({ name, groups: [] })),
    flags: folder => [...auditFlags(folder, POLICY), '--enable-admission-plugins=OwnerReferencesPermissionEnforcement'],
  })
})

afterAll(() => cluster?.stop())

/** Applies the roles, and waits until the authorizer gives this answer for the user's deletion of Secrets. */
async function applyAccess(user: string, canDeleteSecrets: boolean): Promise<void> {
  const { status, stderr } = await cluster.kubectl(['apply', '-f', `${cluster.folder}/access.yaml`])
  assert.equal(status, 0, stderr)
  await vi.waitFor(async () => {
    const spec = { user, resourceAttributes: { namespace: 'default', verb: 'delete', resource: 'secrets' } }
    const body = { apiVersion: 'authorization.k8s.io/v1', kind: 'SubjectAccessReview', spec }
    const path = '/apis/authorization.k8s.io/v1/subjectaccessreviews'
    assert.match(
      (await cluster.request({ method: 'POST', path, body })).text,
      new RegExp(`"allowed": ?${canDeleteSecrets}`),
    )
  }, 10_000)
}

async function runCommands(commands: readonly Command[]): Promise<void> {
  for (const [user, command, input] of commands) {
    const { status, stderr } = await cluster.kubectl(command.split(' '), { user, input })
    assert.equal(status, 0, `kubectl ${command}: ${stderr}`)
  }
}

/** Runs the commands, prunes the roles by their events, and applies the result. `user` must lose the deletion of Secrets. */
async function pruneAfter(commands: readonly Command[], access: string, user: string): Promise<string> {
  writeFileSync(`${cluster.folder}/access.yaml`, access)
  await applyAccess(user, true)
  const start = readAuditEvents(cluster.folder).length
  await runCommands(commands)
  // An event can be written after its response, so the test waits for the event of a later request.
  await cluster.request({ method: 'GET', path: '/version?last' })
  const readEvents = () => readAuditEvents(cluster.folder).slice(start)
  const isLast = ({ requestURI, stage }: AuditEvent) => requestURI === '/version?last' && stage === 'ResponseComplete'
  await vi.waitUntil(() => readEvents().some(isLast), 10_000)
  // The reviews with which this test waits for the role are no use of it.
  const events = readEvents().filter(({ objectRef }) => objectRef?.resource !== 'subjectaccessreviews')
  writeFileSync(`${cluster.folder}/recorded.log`, events.map(event => `${JSON.stringify(event)}\n`).join(''))
  const options = ['--log', 'recorded.log', '--min-period', '0', '--prune', '--write']
  const args = [CLI, 'permissions', ...options, 'access.yaml', 'audit-policy.yaml']
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: cluster.folder, encoding: 'utf8' })
  assert.equal(status, 0, stdout + stderr)
  await applyAccess(user, false)
  return stdout
}

test('no command breaks, and the unused permissions are gone', async () => {
  await cluster.kubectl(['create', 'configmap', 'first'])
  assert.match(await pruneAfter(listCommands('first'), ACCESS, 'bot'), /^-.*resources: \[deployments\]/m)
  await runCommands(listCommands('second'))
})

test('a hook that has not run keeps its permission', async () => {
  const toUser = (account: string) => `system:serviceaccount:default:${account}`
  const commands = ['loom', 'spindle'].map(
    (account): Command => [ADMINISTRATOR, `get configmap optional --ignore-not-found --as ${toUser(account)}`],
  )
  assert.match(
    await pruneAfter(commands, ACCESS_WITH_HOOK, toUser('spindle')),
    /the hook Job tidy can have the account/,
  )
  await runCommands([
    ...commands,
    [ADMINISTRATOR, 'create secret generic loom'],
    [ADMINISTRATOR, `delete secret loom --wait=false --as ${toUser('loom')}`],
  ])
})

test('the writer of an admission policy can still get its paramKind', async ({ skip }) => {
  const path = '/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies'
  skip((await cluster.request({ method: 'GET', path })).status === 404, 'needs Kubernetes 1.30 or later')
  const create = 'create --validate=false -f -'
  const listWrites = (name: string): Command[] => [
    ['warden', 'get pods'],
    ['warden', create, toAdmissionPolicy(name)],
  ]
  await pruneAfter(listWrites('first'), ACCESS_OF_POLICY_WRITER, 'warden')
  await runCommands(listWrites('second'))

  // Without the permission that has no event, kube-apiserver rejects the policy.
  const patch = JSON.stringify([{ op: 'remove', path: '/rules/1' }])
  await runCommands([[ADMINISTRATOR, `patch clusterrole warden --type json -p ${patch}`]])
  await vi.waitFor(async () => {
    const args = [...create.split(' '), '--dry-run=server']
    const { stderr } = await cluster.kubectl(args, { user: 'warden', input: toAdmissionPolicy('third') })
    assert.match(stderr, /must have "get" permission/)
  }, 10_000)
})
