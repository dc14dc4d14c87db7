/** Does kube-apiserver give the answers of test/cases/admission.ts, and the groups that Whichrule gives to kubectl --as? */
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { afterAll, beforeAll, test, vi } from 'vitest'
import { mainRequest, parseRequest } from '../../server/src/request/parse-request.ts'
import { ADMISSIONS, FILES, formatRoles, STORED } from '../cases/admission.ts'
import { auditFlags, readAuditEvents } from './control-plane/audit-log.ts'
import { type Cluster, startCluster } from './control-plane/cluster.ts'
import { kubernetesVersion } from './control-plane/programs.ts'
import { findObject } from './kubectl/objects.ts'
import { waitForAuthorizer } from './rbac/authorizer.ts'

const POLICY = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: Metadata, nonResourceURLs: [/livez/ping]}]'

let cluster: Cluster

beforeAll(async () => {
  const plugin = '--enable-admission-plugins=OwnerReferencesPermissionEnforcement'
  cluster = await startCluster({ flags: folder => [plugin, ...auditFlags(folder, POLICY)] })
})

afterAll(() => cluster?.stop())

async function create(input: string): Promise<void> {
  const { status, stderr } = await cluster.kubectl(['create', '--filename=-'], { input })
  assert.equal(status, 0, stderr)
}

test('admission plugins give the recorded answers', async () => {
  for (const [name, text] of Object.entries(FILES)) writeFileSync(`${cluster.folder}/${name}`, `---\n${text}`)
  await create(`---\n${STORED}\n${ADMISSIONS.map((row, i) => formatRoles(row, `user${i}`)).join('')}`)
  await waitForAuthorizer(cluster)
  for (const [i, { line, lacks }] of ADMISSIONS.entries()) {
    // A request can only be approved once, and the command has no dry run.
    const isApproval = line.startsWith('certificate')
    if (isApproval) await create(JSON.stringify(findObject('csr')))
    const args = [...line.split(' '), `--as=user${i}`, ...(isApproval ? [] : ['--dry-run=server'])]
    const { status, stderr } = await cluster.kubectl(args, { cwd: cluster.folder })
    if (lacks) assert.match(stderr, /cannot set (blockOwnerDeletion|an ownerRef)|not permitted to approve/, line)
    else assert.equal(status, 0, `${line}: ${stderr}`)
    if (isApproval) await cluster.kubectl(['delete', 'csr', '--all'])
  }
})

test.each(['system:node:a', 'system:bootstrap:abcdef', 'system:serviceaccount:shop:web', 'system:anonymous', 'alice'])(
  'the groups of kubectl --as %s',
  async user => {
    const line = `get --raw /livez/ping --as ${user}`
    await cluster.kubectl(line.split(' '))
    const find = () => readAuditEvents(cluster.folder).find(event => event.impersonatedUser?.username === user)
    const event = await vi.waitFor(() => find() ?? assert.fail('The event is not written yet.'), 10_000)
    const request = mainRequest(parseRequest(`kubectl ${line}`, undefined, undefined, kubernetesVersion))
    assert.deepEqual(request?.actingAs?.groups, event.impersonatedUser?.groups)
  },
)
