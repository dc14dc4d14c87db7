import { expect, it } from 'vitest'
import { diffAfter, linesOf } from './project.ts'

const driver = (spec: string | null) => ({
  'a.yaml':
    spec && `apiVersion: storage.k8s.io/v1\nkind: CSIDriver\nmetadata: { name: disk.example.com }\nspec:\n  ${spec}\n`,
})

it.each<[string | null, string | null, RegExp[]]>([
  ['{}', '{ attachRequired: true, volumeLifecycleModes: [Persistent] }', []],
  [
    'tokenRequests: [{ audience: a }, { audience: b }]',
    'tokenRequests: [{ audience: b, expirationSeconds: 3600 }, { audience: a }]',
    [],
  ],
  [
    '{}',
    'podInfoOnMount: true',
    [/^a.yaml:5 CSIDriver disk.example.com ~ podInfoOnMount: The driver gets the pod's name.*inline\.$/],
  ],
  ['attachRequired: false', '{}', [/attachRequired: PVC-backed volumes are attached first.* created again\.$/]],
  ['storageCapacity: true', 'storageCapacity: false', [/^a.yaml:5 .* storageCapacity: Has no effect now\.$/]],
  [null, '{}', [/~ New\. Mounts PVC-backed volumes\./]],
  ['{}', null, [/~ Removed\./]],
  ['{}', 'fsGroupPolicy: file', [/^a.yaml:5 \? changes CSIDriver disk.example.com \| kube-apiserver rejects/]],
  ['{}', 'podInfoOnMount: {{ .Values.info }}', [/^a.yaml:5 \? changes CSIDriver disk.example.com \| .*template/]],
])('a CSIDriver from %s to %s', (before, after, lines) => {
  expect(linesOf(diffAfter(driver(before), driver(after)))).toEqual(lines.map(line => expect.stringMatching(line)))
})

it('podInfoOnMount is immutable before Kubernetes 1.30', () => {
  const { drivers } = diffAfter(driver('{}'), driver('podInfoOnMount: true'), { kubernetesVersion: '1.29' })
  expect(drivers).toMatchObject([{ mustRecreate: true }])
})
