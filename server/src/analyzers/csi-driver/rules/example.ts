/**
 * Builds the YAML of a CSIDriver for the examples in the lint rules' documentation. `lines` is the YAML of its spec.
 */
export const exampleDriver = (lines: string, name = 'vault.csi.example.com'): string => `apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: ${name}
spec:
${lines}`

/** The spec of a driver for inline volumes that gets tokens correctly. */
export const TOKEN_SPEC = `  attachRequired: false
  podInfoOnMount: true
  volumeLifecycleModes: [Ephemeral]
  requiresRepublish: true
  serviceAccountTokenInSecrets: true
  tokenRequests:
    - audience: vault
`

/** A DaemonSet that runs the driver, for the examples of rules. */
export const examplePlugin = (driver: string): string => `---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: vault-csi-node
  namespace: kube-system
spec:
  selector:
    matchLabels:
      app: vault-csi-node
  template:
    metadata:
      labels:
        app: vault-csi-node
    spec:
      serviceAccountName: vault-csi-node
      containers:
        - name: driver
          image: registry.example.com/vault-csi:2.0.0
        - name: node-driver-registrar
          image: registry.example.com/csi-node-driver-registrar:2.15.0
          args:
            - --kubelet-registration-path=/var/lib/kubelet/plugins/${driver}/csi.sock
`
