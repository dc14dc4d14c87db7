/** Is every request that the Node authorizer allows to a kubelet safe from the verdict "Denied"? */
import assert from 'node:assert/strict'
import { onTestFinished, test } from 'vitest'
import { explain } from '../../server/src/index.ts'
import { type Cluster, startCluster } from './control-plane/cluster.ts'
import { kubernetesVersion, minor } from './control-plane/programs.ts'
import { reviewAccess, send, waitUntil } from './rbac/authorizer.ts'
import { type AccessRequest, formatObjects, formatRequest } from './rbac/scenario.ts'

/** The node and all its objects have this name, so that every request with it is for one of the kubelet's own objects. */
const name = 'own'
const KUBELET = { user: `system:node:${name}`, groups: ['system:nodes', 'system:authenticated'] }
const VERBS = ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete', 'deletecollection']

/** A kubelet's Lease has to be in this namespace. The other objects can be anywhere. */
const namespace = 'kube-node-lease'

const storage = { storage: '1Gi' }
const accessModes = ['ReadWriteOnce']
const hasDynamicResources = minor >= 34

const POD_SPEC = {
  nodeName: name,
  serviceAccountName: name,
  containers: [{ name, image: name }],
  volumes: [
    { name: 'secret', secret: { secretName: name } },
    { name: 'config', configMap: { name } },
    { name: 'claim', persistentVolumeClaim: { claimName: name } },
  ],
  ...(hasDynamicResources && { resourceClaims: [{ name, resourceClaimName: name }] }),
}

/** The spec to create in each collection. The authorizer follows references, so Secrets and the like need not exist. */
const SPECS = {
  '/api/v1/nodes': {},
  [`/api/v1/namespaces/${namespace}/pods`]: POD_SPEC,
  '/api/v1/persistentvolumes': {
    capacity: storage,
    accessModes,
    claimRef: { namespace, name },
    csi: { driver: name, volumeHandle: name },
  },
  '/apis/storage.k8s.io/v1/volumeattachments': {
    attacher: name,
    nodeName: name,
    source: { persistentVolumeName: name },
  },
  ...(hasDynamicResources && {
    '/apis/resource.k8s.io/v1/resourceslices': { driver: name, nodeName: name, pool: { name, resourceSliceCount: 1 } },
  }),
}

const RELATED_OBJECTS = [
  { resource: 'secrets', namespace },
  { resource: 'persistentvolumes' },
  { apiGroup: 'storage.k8s.io', resource: 'volumeattachments' },
  ...(hasDynamicResources ? [{ apiGroup: 'resource.k8s.io', resource: 'resourceslices' }] : []),
]

test('no request that the Node authorizer allows is denied', async ({ annotate }) => {
  // kube-apiserver adds this mode to RBAC, which every test cluster has.
  const cluster = await startCluster({ flags: () => ['--authorization-mode=Node'] })
  onTestFinished(cluster.stop)
  await createOwnObjects(cluster)
  const requests = await listRequests(cluster)
  const reviews = await Promise.all(requests.map(request => reviewAccess(cluster, request)))
  const allowed = requests.filter((_, i) => reviews[i]?.allowed)
  await annotate(`Kubernetes ${kubernetesVersion} allows ${allowed.length} of ${requests.length} requests`)
  assert.deepEqual(allowed.filter(isDenied).map(formatRequest), [])
})

async function createOwnObjects(cluster: Cluster): Promise<void> {
  for (const [path, spec] of Object.entries(SPECS))
    await send(cluster, { method: 'POST', path, body: { metadata: { name }, spec } })
  for (const object of RELATED_OBJECTS) {
    const isAllowed = async () => (await reviewAccess(cluster, { ...KUBELET, verb: 'get', name, ...object })).allowed
    await waitUntil(`the kubelet can get its ${object.resource}`, isAllowed)
  }
}

/** Every verb on every resource and subresource that the server has, with the kubelet's own name and without a name. */
async function listRequests(cluster: Cluster): Promise<AccessRequest[]> {
  type Groups = { groups: { name: string; preferredVersion: { groupVersion: string } }[] }
  const { groups } = await send<Groups>(cluster, { path: '/apis' })
  const lists = await Promise.all([
    listResources(cluster, '', '/api/v1'),
    ...groups.map(group => listResources(cluster, group.name, `/apis/${group.preferredVersion.groupVersion}`)),
  ])
  return lists
    .flat()
    .flatMap(resource => VERBS.flatMap(verb => [name, ''].map(name => ({ ...KUBELET, ...resource, verb, name }))))
}

async function listResources(cluster: Cluster, apiGroup: string, path: string) {
  const { resources } = await send<{ resources: { name: string; namespaced: boolean }[] }>(cluster, { path })
  return resources.map(({ name, namespaced }) => {
    const [resource = '', subresource = ''] = name.split('/')
    return { apiGroup, resource, subresource, namespace: namespaced ? namespace : '' }
  })
}

const FILES = [
  { uri: 'file:///rbac.yaml', text: formatObjects([{ kind: 'ClusterRole', metadata: { name }, rules: [] }]) },
]

function isDenied(request: AccessRequest): boolean {
  const [answer] = explain(FILES, { ...request, isNameAuthorized: true }, { kubernetesVersion })
  assert(answer?.kind === 'rbac')
  return answer.outcome.allowed === false
}
