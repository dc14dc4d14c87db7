import type { Template } from '../../../contract/editing.ts'

/** Complete policies to start from; snippets/network-policy.json has the same ones. */
export const TEMPLATES: readonly Template[] = [
  {
    label: 'CiliumNetworkPolicy, deny ingress by default',
    documentation: 'Blocks all traffic to pods in the namespace, unless another policy allows it.',
    snippet: `apiVersion: cilium.io/v2
kind: CiliumNetworkPolicy
metadata:
  name: default-deny-ingress
  namespace: \${1:shop}
spec:
  endpointSelector: {}
  ingress:
    - {}
`,
  },
  {
    label: 'CiliumNetworkPolicy, allow egress to a DNS name',
    documentation: 'Allows an app to connect to one name. Cilium learns its addresses through the dns rule.',
    snippet: `apiVersion: cilium.io/v2
kind: CiliumNetworkPolicy
metadata:
  name: \${2:web}-egress
  namespace: \${1:shop}
spec:
  endpointSelector:
    matchLabels:
      app: \${2:web}
  egress:
    - toEndpoints:
        - matchLabels:
            io.kubernetes.pod.namespace: kube-system
            k8s-app: kube-dns
      toPorts:
        - ports:
            - port: "53"
              protocol: ANY
          rules:
            dns:
              - matchPattern: "*"
    - toFQDNs:
        - matchName: \${3:api.example.com}
      toPorts:
        - ports:
            - port: "\${4:443}"
              protocol: TCP
`,
  },
]
