import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { type ApiRequest, explain, whoMay } from '../../../server/src/index.ts'

const [SHOP, EDIT] = [{ namespace: 'shop' }, 'edit']

const bound = (role: string, kind = 'ClusterRole', namespace = 'shop') => ({
  uri: 'file:///binding.yaml',
  text: `apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: b, namespace: ${namespace}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ${kind}, name: "${role}"}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: alice}]
`,
})

function isAllowed(role: string, request: ApiRequest, kubernetesVersion?: string): boolean | 'depends' | undefined {
  const [answer] = explain([bound(role)], { ...SHOP, ...request }, { kubernetesVersion })
  return answer?.kind === 'rbac' ? answer.outcome.allowed : undefined
}

const on = (verb: string, resource: string, apiGroup = ''): ApiRequest => ({ user: 'alice', verb, resource, apiGroup })

/** From bootstrappolicy of the releases. */
const rows: [role: string, request: ApiRequest, allowed: boolean | 'depends', version?: string][] = [
  ['view', on('list', 'pods'), true],
  ['view', on('get', 'secrets'), false],
  ['view', on('get', 'roles', 'rbac.authorization.k8s.io'), false],
  ['view', on('list', 'events', 'events.k8s.io'), true, '1.35'],
  ['view', on('list', 'events', 'events.k8s.io'), false, '1.34'],
  ['view', on('list', 'certificates', 'cert-manager.io'), 'depends'],
  [EDIT, on('list', 'pods'), true],
  [EDIT, on('get', 'secrets'), true],
  [EDIT, on('update', 'endpoints'), false],
  [EDIT, on('create', 'rolebindings', 'rbac.authorization.k8s.io'), false],
  [EDIT, on('create', 'leases', 'coordination.k8s.io'), false, '1.24'],
  [EDIT, on('create', 'leases', 'coordination.k8s.io'), true, '1.25'],
  [EDIT, on('create', 'resourceclaims', 'resource.k8s.io'), false, '1.33'],
  [EDIT, on('create', 'resourceclaims', 'resource.k8s.io'), true, '1.34'],
  ['admin', on('create', 'rolebindings', 'rbac.authorization.k8s.io'), true],
  ['admin', on('get', 'secrets'), true],
  ['admin', on('update', 'resourcequotas'), false],
  ['system:controller:statefulset-controller', on('list', 'persistentvolumeclaims'), false, '1.30'],
  ['system:controller:statefulset-controller', on('list', 'persistentvolumeclaims'), true, '1.31'],
  ['system:controller:node-controller', on('list', 'leases', 'coordination.k8s.io'), false, '1.36'],
  ['system:controller:node-controller', on('list', 'leases', 'coordination.k8s.io'), true, '1.37'],
  ['system:node', on('create', 'podcertificaterequests', 'certificates.k8s.io'), false, '1.36'],
  ['system:node', on('create', 'podcertificaterequests', 'certificates.k8s.io'), true, '1.37'],
  ['system:kube-dns', on('list', 'services'), true],
]

describe('the default roles of a cluster', () => {
  for (const [role, request, allowed, version] of rows) {
    const what = `${request.verb} ${request.resource}`
    it(`${role} and ${what}${version ? ` in ${version}` : ''}: ${allowed}`, () => {
      assert.equal(isAllowed(role, request, version), allowed)
    })
  }

  it('include those of kube-system', () => {
    const reader = bound('extension-apiserver-authentication-reader', 'Role', 'kube-system')
    const asked = { user: 'alice', namespace: 'kube-system', verb: 'get', resource: 'configmaps' }
    const answers = ['extension-apiserver-authentication', 'other'].flatMap(name =>
      explain([reader], { ...asked, name }),
    )
    assert.deepEqual(
      answers.map(answer => answer.kind === 'rbac' && answer.outcome.allowed),
      [true, false],
    )
  })

  it('are granted to the same users in every cluster', () => {
    const { byDefault } = whoMay([bound('view')], 'create pods/binding -n shop')
    assert.deepEqual(byDefault, [
      'Group system:masters has ClusterRole cluster-admin',
      'User system:kube-scheduler has ClusterRole system:kube-scheduler',
    ])
  })
})
