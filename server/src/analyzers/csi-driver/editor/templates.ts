import type { Template } from '../../contract/editing.ts'

const driver = (spec: string): string => `apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: \${1:files.csi.example.com}
spec:
${spec.replaceAll(/^(?=.)/gm, '  ')}
`

const TOKENS = `attachRequired: false
podInfoOnMount: true
volumeLifecycleModes: [Ephemeral]
requiresRepublish: true
tokenRequests:
  - audience: \${2:vault}
    expirationSeconds: 3600`

/** Complete CSIDrivers to start from; snippets/csi-driver.json has the same. */
export const TEMPLATES: readonly Template[] = [
  {
    label: 'CSIDriver with tokens in secrets',
    documentation:
      'A driver that gets pod tokens in the "secrets" field of NodePublishVolume. Needs Kubernetes 1.35 or later, and the driver on every node must read that field.',
    snippet: driver(`${TOKENS}\nserviceAccountTokenInSecrets: true`),
  },
  {
    label: 'CSIDriver with tokens in volume_context',
    documentation:
      'A driver that gets pod tokens in volume_context. Use it until the driver on every node can also read them from the "secrets" field.',
    snippet: driver(TOKENS),
  },
  {
    label: 'CSIDriver without attaching',
    documentation: 'For network file systems: PVC-backed volumes, mounted without being attached.',
    snippet: driver(`attachRequired: false
podInfoOnMount: false
fsGroupPolicy: \${2|File,None|}
volumeLifecycleModes: [Persistent]`),
  },
  {
    label: 'CSIDriver with attaching',
    documentation:
      'For disks: PVC-backed volumes, attached to the node by the external-attacher before they are mounted.',
    snippet: driver(`attachRequired: true
podInfoOnMount: false
fsGroupPolicy: File
storageCapacity: \${2|false,true|}
volumeLifecycleModes: [Persistent]`),
  },
  {
    label: 'CSIDriver for inline volumes',
    documentation: 'For inline volumes, which exist as long as their pod.',
    snippet: driver(`attachRequired: false
podInfoOnMount: true
fsGroupPolicy: None
volumeLifecycleModes: [Ephemeral]`),
  },
]
