import assert from 'node:assert/strict'
import { test } from 'vitest'
import { check } from '../../../server/src/index.ts'

const DRIVER = 'apiVersion: storage.k8s.io/v1\nkind: CSIDriver\nmetadata: {name: a.example.com}\nspec: {}\n'

const deployment = (name: string, containers: string): string =>
  `---\napiVersion: apps/v1\nkind: Deployment\nmetadata: {name: ${name}}\nspec: {template: {spec: {containers: [${containers}]}}}\n`

const rulesOf = (text: string, uri = 'other.yaml'): string[] =>
  check([
    { uri: 'driver.yaml', text: DRIVER },
    { uri, text },
  ]).map(({ severity, rule }) => `${severity} ${rule}`)

test('sidecars are recognized by their images, not by the names of containers and workloads', () => {
  const controller = (sidecar: string) => deployment('controller', `{args: [a.example.com]}, ${sidecar}`)
  const provisioner = controller('{image: registry.k8s.io/sig-storage/csi-provisioner}')
  assert.deepEqual(rulesOf(controller('{name: csi-provisioner, image: other}')), [])
  assert.deepEqual(rulesOf(provisioner + deployment('attacher', '{name: attacher, image: other}')), [
    'warning csi/attach-without-attacher',
  ])
  assert.deepEqual(rulesOf(provisioner + deployment('b', '{image: registry.k8s.io/sig-storage/csi-attacher}')), [])
  assert.deepEqual(rulesOf(provisioner + deployment('b', '{image: "{{ .Values.image }}"}')), [])
})

test('an inline volume counts in any folder, unless another version of the driver supports it', () => {
  const pod =
    'apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec: {volumes: [{name: a, csi: {driver: a.example.com}}]}\n'
  assert.deepEqual(rulesOf(pod, 'examples/pod.yaml'), ['warning csi/inline-mode-missing'])
  assert.deepEqual(rulesOf(`${pod}---\n${DRIVER.replace('{}', '{volumeLifecycleModes: [Ephemeral]}')}`), [])
})
