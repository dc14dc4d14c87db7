/** A stand-in for kubectl. Its cluster has as many pods as the variable PODS says, each with about 19 kB of indented JSON. */
import { once } from 'node:events'

const range = (length, item) => Array.from({ length }, (_, i) => item(i))
const probe = { httpGet: { path: '/healthz', port: 8080, scheme: 'HTTP' }, periodSeconds: 10, timeoutSeconds: 1 }

const container = (name, app) => ({
  name,
  image: `example.com/${app}:1.2.3`,
  args: range(5, i => `--option-${i}=${app}`),
  env: range(30, i => ({ name: `VARIABLE_${i}`, value: `${app}-${i}` })),
  ports: [{ name, containerPort: name === 'http' ? 8080 : 9090, protocol: 'TCP' }],
  livenessProbe: probe,
  readinessProbe: probe,
  resources: { limits: { memory: '1Gi' }, requests: { cpu: '100m', memory: '1Gi' } },
  volumeMounts: range(4, i => ({ name: `volume-${i}`, mountPath: `/data/${i}`, readOnly: true })),
})

function pod(i) {
  const group = Math.floor(i / 10)
  const app = `app${group}`
  const ip = `10.1.${i >> 8}.${i & 255}`
  const owner = {
    apiVersion: 'apps/v1',
    kind: 'ReplicaSet',
    name: `${app}-5d4f`,
    uid: `uid-${group}`,
    controller: true,
  }
  const labels = { app, 'pod-template-hash': '5d4f', team: 'shop', tier: 'web' }
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: `pod${i}`, namespace: `team${group % 100}`, uid: `pod-${i}`, labels, ownerReferences: [owner] },
    spec: {
      containers: [container('http', app), container('metrics', app)],
      serviceAccountName: app,
      volumes: range(4, i => ({ name: `volume-${i}`, configMap: { name: app, defaultMode: 420 } })),
    },
    status: {
      phase: 'Running',
      podIP: ip,
      podIPs: [{ ip }],
      conditions: range(5, i => ({
        type: `Condition${i}`,
        status: 'True',
        lastTransitionTime: '2026-01-01T00:00:00Z',
      })),
    },
  }
}

const policy = {
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: 'http', namespace: 'team99' },
  spec: { podSelector: {}, policyTypes: ['Ingress'], ingress: [{ ports: [{ port: 'http', protocol: 'TCP' }] }] },
}

async function print(text) {
  if (!process.stdout.write(text)) await once(process.stdout, 'drain')
}

const formatItem = object => JSON.stringify(object, null, 4).replace(/^/gm, '        ')

const [command] = process.argv.slice(2)
if (command === 'api-resources')
  await print('pods po v1 true Pod\nnetworkpolicies netpol networking.k8s.io/v1 true NetworkPolicy\n')
if (command === 'version') await print('{"serverVersion": {"minor": "34"}}')
if (command === 'get') {
  await print('{\n    "apiVersion": "v1",\n    "items": [\n')
  for (let i = 0; i < Number(process.env.PODS); i++) await print(`${formatItem(pod(i))},\n`)
  await print(`${formatItem(policy)}\n    ],\n    "kind": "List"\n}\n`)
}
